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

export function parseEnvironmentFile(text: string): Readonly<Record<string, string>> {
  const assignments = [...text.matchAll(ASSIGNMENT)].map(({ groups = {} }) => {
    const { name = "", quoted = "", rest = "" } = groups;
    const start = quoted.replace(
      QUOTED_STRING,
      (_match, single?: string, double?: string) => single ?? (double ?? "").replace(/\\(?:\n|(["\\`$]))/g, "$1"),
    );
    return [name, start + rest.trim().replace(/\\(?:\n|(.))/g, "$1")] as const;
  });
  return Object.fromEntries(assignments);
}

/** As `$ARGS` in ExecStart=: split at white space outside of quotes, which are then removed. */
export function splitWords(value: string): readonly string[] {
  const words = value.match(/(?:'[^']*'|"[^"]*"|\\.|[^ \t\r\n])+/gs) ?? [];
  return words.map((word) => word.replace(/'([^']*)'|"([^"]*)"|\\(.)/gs, "$1$2$3"));
}
