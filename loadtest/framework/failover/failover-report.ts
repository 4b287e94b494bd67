import { type FailoverReport, summary } from "./failover.ts";
import { machineLine } from "../../bench/machine.ts";
import { table } from "../../bench/table.ts";

const COUNTS = ["sent", "acknowledged", "lost", "appliedTwice", "rejected", "unknown", "unasked"] as const;

/** Formats the report for display. */
export function failoverText(report: FailoverReport): string {
  const { options, kills, counts, digests, reads } = report;
  const ms = (value: number): string => `${value.toFixed(0)} ms`;
  const taken =
    options.pause === true
      ? "paused with SIGSTOP for three seconds"
      : "killed with SIGKILL and started again a second later";
  const latencies = kills.map(({ latencyMsMax }) => latencyMsMax);
  const times = {
    "service gap": kills.map(({ gapMs }) => gapMs),
    "until the sockets close": kills.flatMap(({ closeMs }) => closeMs ?? []),
    "after that": kills.flatMap(({ gapMs, closeMs }) => (closeMs === undefined ? [] : gapMs - closeMs)),
    "until the node is back": kills.map(({ rejoinSeconds }) => 1_000 * rejoinSeconds),
  };
  const rows = Object.entries(times)
    .filter(([, values]) => values.length > 0)
    .map(([name, values]) => [name, ...Object.values(summary(values)).map(ms)]);
  return [
    `machine    ${machineLine(report.machine)}`,
    `load       average of a minute before ${report.loadBefore.toFixed(1)}, after ${report.loadAfter.toFixed(1)}`,
    `method     ${options.nodes} nodes with their gateways, a process each, and a client that offers ${options.rate} deposits a second`,
    `           whatever the answers do. ${options.kills} times the leader is ${taken}.`,
    `gap        the longest time without a reply around the failure; the system frees a process's memory before it closes the sockets`,
    `reads      of the balance, linearizable, from every node: stale ones miss what was acknowledged before they were asked`,
    ``,
    table(["", "min", "median", "p99", "max"], rows),
    `the command that waited longest: ${ms(Math.max(...latencies))}`,
    ``,
    table(
      ["recount by", "sent", "acked", "lost", "twice", "rejected", "unknown", "unasked"],
      counts.map((count) => [`node ${count.nodeId}`, ...COUNTS.map((each) => `${count[each]}`)]),
    ),
    ``,
    table(
      ["reads", "answered", "unanswered", "stale", "invented"],
      [["", ...[reads.answered, reads.unanswered, reads.stale, reads.invented].map(String)]],
    ),
    ``,
    ...digests.map(
      ({ position, stateHash, outputDigest }, at) =>
        `node ${counts[at].nodeId}     state ${stateHash}, output ${outputDigest} at position ${position}`,
    ),
  ].join("\n");
}
