// Counters that survive restarts and reboots.
import { unobservedMs } from "../state/quorum/current.ts";
import type { MetricSection } from "./section.ts";

export const countersSection: MetricSection = {
  title: "Changes",
  absent:
    "Absent until the journal has been read, or reading it has failed. They survive restarts and reboots. If the exporter ends without quorum, the next seconds count as time without quorum too, so that the counter does not fall: at most 18, with the default flags.",
  metrics: {
    votequorum_quorum_changes_total: {
      help: "How often quorum was gained or lost; starting without quorum is not a loss (quorum callback, votequorum_getinfo).",
      read: ({ counters }) =>
        counters && [
          { labels: { to: "quorate" }, value: counters.quorumGained },
          { labels: { to: "inquorate" }, value: counters.quorumLost },
        ],
      labelNames: ["to"],
    },
    votequorum_inquorate_seconds_total: {
      help: "Time without quorum (votequorum_getinfo).",
      read: ({ counters }) => counters && counters.inquorateMs / 1000,
    },
    votequorum_unobserved_seconds_total: {
      help: "Time in which corosync did not answer or the exporter did not run (votequorum_getinfo).",
      read: ({ counters, state, at }) => counters && unobservedMs(state, at) / 1000,
    },
    votequorum_expected_votes_changes_total: {
      help: "How often expected votes settled on another value than before, even across restarts; those of a starting corosync settle when it has quorum and expects its quorum device, or when somebody sets them (expected votes callback, votequorum_getinfo).",
      read: ({ counters }) =>
        counters && [
          { labels: { direction: "up" }, value: counters.expectedVotesUp },
          { labels: { direction: "down" }, value: counters.expectedVotesDown },
        ],
      labelNames: ["direction"],
    },
    votequorum_total_votes_changes_total: {
      help: "How often total votes changed; values during a sync count too, so one join can add more than 1 (votequorum_getinfo).",
      read: ({ counters }) =>
        counters && [
          { labels: { direction: "up" }, value: counters.totalVotesUp },
          { labels: { direction: "down" }, value: counters.totalVotesDown },
        ],
      labelNames: ["direction"],
    },
    corosync_crashes_total: {
      help: "How often corosync crashed or was killed while the exporter was connected to it (shared memory, PID file).",
      read: ({ counters }) => counters?.crashes,
    },
    votequorum_last_quorum_loss_timestamp_seconds: {
      help: "When quorum was last lost, as Unix time; 0 if never (quorum callback).",
      read: ({ counters }) => counters && counters.lastQuorumLossMs / 1000,
    },
    votequorum_last_quorum_gain_timestamp_seconds: {
      help: "When quorum was last gained, as Unix time; 0 if never (quorum callback).",
      read: ({ counters }) => counters && counters.lastQuorumGainMs / 1000,
    },
    votequorum_last_reset_timestamp_seconds: {
      help: "When this host was last reset, as Unix time, at most 10 s too early; 0 if never (boot ID, journal).",
      read: ({ counters }) => counters && counters.lastResetMs / 1000,
    },
  },
};
