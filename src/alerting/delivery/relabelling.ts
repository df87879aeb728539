// Applies `alert_relabel_configs` for one Alertmanager. The rest of the program sees only the labels before relabelling.
import { relabel, type RelabelRule } from "../../config/receivers/relabel.ts";
import type { Labels } from "../rules/alert.ts";

/** The labels of the alerts that are open in an Alertmanager, for the journal. */
export type OpenAlertLabels = Readonly<Record<string, Labels>>;

export interface Relabelling {
  /** The labels after relabelling, or undefined if the rules drop the alert. */
  readonly labelsOf: (own: Labels) => Labels | undefined;
  /** Like `labelsOf`, but leaves out the label `name`, and every label that the rules derive from that label. */
  readonly labelsExcept: (own: Labels, name: string) => Labels | undefined;
  /**
   * Call when Alertmanager has accepted an open alert. Until `unpin`, the alert keeps the labels in `sent`, even if the
   * relabelling rules change. If its labels changed, Alertmanager would treat it as a new alert and page again, and the
   * original alert would never get its "resolved".
   */
  readonly pin: (own: Labels, sent: Labels) => void;
  /** Call when the alert is no longer open in Alertmanager. */
  readonly unpin: (own: Labels) => void;
  readonly unpinAll: () => void;
  readonly saved: () => OpenAlertLabels;
  readonly restore: (saved: OpenAlertLabels) => void;
}

/** `rules` is a function, because a reload can replace the rules. */
export function createRelabelling(rules: () => readonly RelabelRule[]): Relabelling {
  let pinned = new Map<string, Labels>();

  function labelsOf(own: Labels): Labels | undefined {
    return pinned.get(alertKeyFromLabels(own)) ?? relabel(own, rules());
  }

  function labelsExcept(own: Labels, name: string): Labels | undefined {
    const labels = labelsOf(own);
    if (labels === undefined) return undefined;
    // To find the labels that the rules derive from the label `name`, give it another value and see which labels
    // change.
    const before = relabel(own, rules()) ?? {};
    const after = relabel({ ...own, [name]: "?" }, rules()) ?? before;
    return Object.fromEntries(Object.entries(labels).filter(([each]) => each !== name && before[each] === after[each]));
  }

  return {
    labelsOf,
    labelsExcept,
    pin: (own, sent) => void pinned.set(alertKeyFromLabels(own), sent),
    unpin: (own) => void pinned.delete(alertKeyFromLabels(own)),
    unpinAll: () => pinned.clear(),
    saved: () => Object.fromEntries(pinned),
    restore(saved) {
      pinned = new Map([...Object.entries(saved), ...pinned]);
    },
  };
}

/** A node has at most one open alert with the same name and peers. */
function alertKeyFromLabels({ alertname, peer_name }: Labels): string {
  return [alertname, peer_name].filter(Boolean).join("/");
}
