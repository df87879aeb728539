// Alerting without receivers. Only the rules run, so that the first receiver hears of an outage that is under way,
// whether a reload or a restart adds it.
import * as v from "valibot";
import { emptyEvaluation, evaluateAlerts } from "../../alerting/rules/evaluation.ts";
import { mergeEvaluations, restoreEvaluation, saveEvaluation } from "../../alerting/rules/saved.ts";
import { parseSavedParts } from "../../journal/saved-state.ts";
import type { Change } from "../../state/quorum/change.ts";
import type { State } from "../../state/quorum/state.ts";
import type { ExporterView, Part, RestoreOptions } from "../part.ts";

/** Delivery loads within a moment. This bound is for a disk that is stuck. */
const MAX_HELD_CHANGES = 1_000;

/** What both the standby and delivery do. */
export type AlertingStage = Required<Pick<Part, "update" | "saved" | "restore" | "facts">>;

interface Standby extends AlertingStage {
  /** Stops evaluating, and holds all changes for `handOver`. */
  readonly pause: () => void;
  /** Lets delivery continue from here, as it would after a restart. */
  readonly handOver: (delivery: AlertingStage) => void;
}

const noCauses = { whyMissing: () => [], whyReset: () => [] };

export function createStandby({ now, save }: ExporterView): Standby {
  let evaluation = emptyEvaluation;
  /** What the journal had, if it was read during the pause. It is handed over as it is. */
  let heldJournal: { readonly saved: unknown; readonly options: RestoreOptions } | undefined;
  let heldChanges: readonly Change[] | undefined;
  let latestState: State | undefined;

  function evaluate(changes: readonly Change[], state: State): void {
    const before = evaluation;
    ({ evaluation } = evaluateAlerts(before, {
      changes,
      state,
      now: now(),
      explainer: noCauses,
      externalLabels: {},
      exporterUrl: "",
      hasAlertmanagers: false,
      isStandIn: false,
    }));
    if (evaluation.alerts !== before.alerts || evaluation.routes !== before.routes) save();
  }

  const savedRules = () => ({ alert: saveEvaluation(evaluation) });

  return {
    update(changes, state) {
      latestState = state;
      if (heldChanges === undefined) evaluate(changes, state);
      else heldChanges = [...heldChanges, ...changes].slice(-MAX_HELD_CHANGES);
    },
    saved: () => (heldJournal === undefined ? savedRules() : { ...(heldJournal.saved as object | undefined) }),
    restore(saved, options) {
      if (heldChanges !== undefined) {
        heldJournal = { saved, options };
        return;
      }
      const restored = restoreEvaluation(parseSavedParts(saved).alert, now());
      // In a stale journal, an alert that was never sent may be long over.
      const alerts = restored.alerts.filter(({ acceptedLabels }) => !options.isStale || acceptedLabels !== undefined);
      evaluation = mergeEvaluations(evaluation, { ...restored, alerts });
    },
    facts: () => ({ missed: () => (heldJournal === undefined ? evaluation.missed : undefined) }),
    pause: () => void (heldChanges ??= []),
    handOver(delivery) {
      if (evaluation !== emptyEvaluation) delivery.restore(savedRules(), { isStale: false });
      if (heldJournal !== undefined) delivery.restore(heldJournal.saved, heldJournal.options);
      if (latestState !== undefined) delivery.update(heldChanges ?? [], latestState);
    },
  };
}

const recordsSchema = v.fallback(v.record(v.string(), v.unknown()), {});
const savedRecordsSchema = v.object({ webhooks: recordsSchema, alertmanagers: recordsSchema, messages: recordsSchema });

/** Whether the journal has the record of a receiver, which may still be owed a "resolved" when it is back. */
export function hasReceiverRecords(saved: unknown): boolean {
  const parsed = v.safeParse(savedRecordsSchema, parseSavedParts(saved).alert);
  return parsed.success && Object.values(parsed.output).some((records) => Object.keys(records).length > 0);
}
