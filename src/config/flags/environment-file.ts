// Where the packaged service gets its flags: ARGS in an EnvironmentFile= of its unit. The syntax is that of systemd.exec(5),
// which is not the shell's.

export const SERVICE_NAME = "votequorum-exporter";

export interface SystemdUnit {
  readonly name: string;
  /** The subcommand in the unit's ExecStart=, such as ["qnetd"]. It is empty for the exporter of a node. */
  readonly command: readonly string[];
  readonly user: string;
  /** The unit's EnvironmentFile= paths, in order: a later file overrides the variables of an earlier one. */
  readonly environmentFiles: readonly string[];
}

export const nodeUnit = defineUnit(SERVICE_NAME, [], SERVICE_NAME);
export const qnetdUnit = defineUnit(`${SERVICE_NAME}-qnetd`, ["qnetd"], "coroqnetd");

function defineUnit(name: string, command: readonly string[], user: string): SystemdUnit {
  return { name, command, user, environmentFiles: [`/etc/default/${name}`, `/etc/sysconfig/${name}`] };
}

const QUOTED_STRING = /[ \t]*(?:'([^']*)'|"((?:[^"\\]|\\.)*)")/gs;

/** Matches NAME=VALUE. Quotes are special only at the start of the value, and a backslash continues a line. */
const ASSIGNMENT = new RegExp(
  String.raw`^[ \t]*(?<name>\w+)[ \t]*=(?<quoted>(?:${QUOTED_STRING.source})*)(?<rest>(?:[^\\\n]|\\.)*)`,
  "gms",
);

const COMMENT_ADVICE = "systemd allows no comment after a value, so put it on a line of its own";

interface Assignment {
  readonly name: string;
  readonly value: string;
  /** Whether a shell would read the end of the line as a comment. systemd makes it a part of the value. */
  readonly hasComment: boolean;
}

export function parseEnvironmentFile(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(parseAssignments(text).map(({ name, value }) => [name, value]));
}

export interface EnvironmentFile {
  readonly path: string;
  readonly text: string;
}

/**
 * Where systemd reads ARGS otherwise than its author meant. The messages quote no flag, because it can be a secret.
 * @param files in the order of the unit
 */
export function environmentFileMistakes(files: readonly EnvironmentFile[]): readonly string[] {
  // The .rpm has one file under both names.
  const distinct = files.filter(({ text }, index) => text !== files[index + 1]?.text);
  return [...distinct.flatMap(mistakesInFile), ...overriddenFiles(distinct)];
}

function overriddenFiles(files: readonly EnvironmentFile[]): readonly string[] {
  const argsOf = ({ text }: EnvironmentFile) => parseEnvironmentFile(text)["ARGS"];
  const last = files.findLast((file) => argsOf(file) !== undefined);
  if (last === undefined) return [];
  const inForce = splitWords(argsOf(last) ?? "");
  return files
    .filter((file) => splitWords(argsOf(file) ?? "").some((word) => !inForce.includes(word)))
    .map(
      ({ path }) => `systemd ignores the flags in ${path}, because ${last.path} sets ARGS too: all flags belong there.`,
    );
}

function mistakesInFile({ path, text }: EnvironmentFile): readonly string[] {
  const starts = text.match(/^[^#;\n]*\bARGS\s*=/gm) ?? [];
  const assignments = parseAssignments(text).filter(({ name }) => name === "ARGS");
  const mistakes: string[] = [];
  if (starts.some((start) => !/^[ \t]*ARGS\s*=$/.test(start)))
    mistakes.push(`systemd ignores a line of ${path}: it must begin with ARGS=`);
  if (assignments.slice(0, -1).some(({ value }) => value !== ""))
    mistakes.push(`${path} sets ARGS ${assignments.length} times: only the last one counts.`);
  if (assignments.at(-1)?.hasComment) mistakes.push(`${path} has a # after ARGS: ${COMMENT_ADVICE}.`);
  return mistakes;
}

/** For a service that refuses its flags: the likely reason, if ARGS seems to end with a comment. */
export function explainCommentInArgs({ environmentFiles }: SystemdUnit, args = ""): string | undefined {
  if (!/(?:^|\s)#|#(?:\s|$)/.test(args)) return undefined;
  return `ARGS in ${environmentFiles.join(" or ")} has a #: ${COMMENT_ADVICE}`;
}

function parseAssignments(text: string): readonly Assignment[] {
  return [...text.matchAll(ASSIGNMENT)].map(({ groups = {} }) => {
    const { name = "", quoted = "", rest = "" } = groups;
    const start = quoted.replace(
      QUOTED_STRING,
      (_match, single?: string, double?: string) => single ?? (double ?? "").replace(/\\(?:\n|(["\\`$]))/g, "$1"),
    );
    const value = start + rest.trim().replace(/\\(?:\n|(.))/g, "$1");
    return { name, value, hasComment: /[ \t]#/.test(rest) };
  });
}

/** As `$ARGS` in ExecStart=: split at white space outside of quotes, which are then removed. */
export function splitWords(value: string): readonly string[] {
  const words = value.match(/(?:'[^']*'|"[^"]*"|\\.|[^ \t\r\n])+/gs) ?? [];
  return words.map((word) => word.replace(/'([^']*)'|"([^"]*)"|\\(.)/gs, "$1$2$3"));
}
