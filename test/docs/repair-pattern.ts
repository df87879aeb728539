// Recognizes a text that orders a repair, in the code as well as in alerts and dashboards.

const CLAUSE_START = String.raw`(?:^|[.,:;}]\s+|\b(?:and|or|then|so|now|first|must|should|(?:has|have|needs?) to) )(?<!\bnot \w+ or |\bcan then )`;
const PART_OF_CLUSTER = String.raw`(?:it|them|X|corosync|Pacemaker|SBD|(?:\w+'?s? ){0,3}(?:nodes?|cluster|services|partitions?|side))\b`;

const repairPatterns = [
  String.raw`${CLAUSE_START}(?:(?:re)?start|stop|kill|reboot|reset|power|shut|switch|turn|fence|reload|reconnect|disconnect|unplug|remove|delete|discard|bring back|move)(?: off| on| down)? ${PART_OF_CLUSTER}`,
  String.raw`${CLAUSE_START}(?:keep|put) [^.]*\b(?:off|back)\b`,
  String.raw`${CLAUSE_START}(?:force quorum|add (?:nodes|a quorum device)|plan a downtime)`,
  String.raw`${CLAUSE_START}(?:set|remove|lower|raise|correct|copy|use|make)\b[^.]*(?:corosync\.conf|the same file|auto_tie_breaker|crypto_|token_coefficient|config_version|SBD_|stonith)`,
  String.raw`${CLAUSE_START}(?:make sure[^.]* off\b|repair (?:\w+ ){0,2}(?:network|ring|link)|(?:delete|discard) (?:\w+ ){0,3}data)`,
  String.raw`\b(?:must|should|(?:has|have|needs?) to) be (?:fenced|(?:re)?started|stopped|killed|rebooted|reset|powered|shut|forced|reloaded|removed)`,
  String.raw`systemctl (?:(?:re)?start|stop|kill|reload|enable)\b(?![^"]*(?:votequorum-exporter|X))`,
  String.raw`\b(?:pcs|crm) (?:cluster|node|quorum|stonith (?:confirm|fence)|resource)|corosync-cfgtool -[RrHk]|\brm /`,
  String.raw`\brun "?(?:pvecm|corosync-quorumtool -[ev])`,
].map((pattern) => new RegExp(pattern, "im"));

export const isRepair = (text: string): boolean => repairPatterns.some((pattern) => pattern.test(text));
