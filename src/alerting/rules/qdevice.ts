import { MEMBER } from "../../state/quorum/corosync-event.ts";
import { isQdeviceVoting } from "../../state/quorum/flags.ts";
import { nodeName } from "../../state/quorum/names.ts";
import { clusterHasQdevice } from "../../state/quorum/qdevice.ts";
import type { State } from "../../state/quorum/state.ts";

/** Names of the members that lack the vote of the quorum device. Each has its own connection to it. */
export function membersWithoutQdeviceVote({ infos, config }: State): readonly string[] {
  return infos
    .filter(({ state, flags }) => state === MEMBER && !isQdeviceVoting(flags))
    .map(({ nodeId }) => nodeName(config, nodeId));
}

export function anyMemberLacksQdevice(state: State): boolean {
  return clusterHasQdevice(state) && membersWithoutQdeviceVote(state).length > 0;
}

export function anyPeerHasQdeviceVote({ infos: [, ...peers] }: State): boolean {
  return peers.some(({ state, flags }) => state === MEMBER && isQdeviceVoting(flags));
}
