import type { LatencySummary } from "../bench/latency.ts";
import { machineLine } from "../bench/machine.ts";
import { latencyCells, latencyHeads, thousands } from "../bench/report.ts";
import { table } from "../bench/table.ts";
import type { OnsaleReport } from "./onsale.ts";

/** Formats the report for display. */
export function onsaleText(report: OnsaleReport): string {
  const { machine, options, arena, admitted, tally, decisionsPerSecond, sold } = report;
  const share = (part: number): string => `${((100 * part) / tally.decisions).toFixed(0)} %`;
  const row = (name: string, latency: LatencySummary): string[] => [
    name,
    thousands(latency.count),
    ...latencyCells(latency),
  ];
  const withSeats = tally.unpaid + tally.bought;
  return [
    `machine    ${machineLine(machine)}`,
    `method     three nodes, and a crowd in another process. ${thousands(arena.customers)} customers are in the queue of a show with ${thousands(arena.seats)} seats in`,
    `           ${arena.sections} sections; ${arena.admissionsPerSecond} a second are admitted for ${options.seconds} s, and the leader is killed in the middle; it comes back after the`,
    `           sale. Each wants 1 to 4 seats, preferably at the front, tries up to eleven holds in a row, and pays or leaves. Latency counts from when a click was due.`,
    "",
    table(
      ["", "count", ...latencyHeads],
      [
        row("hold decisions", report.decidedUs),
        row("… with a leader", report.calmUs),
        row("purchases", report.purchasesUs),
      ],
    ),
    "",
    table(
      [
        "hold decisions/s",
        "seats taken",
        "holds expired",
        "gap",
        "admitted",
        "sold",
        "oversold",
        "orphaned",
        "created",
      ],
      [
        [
          thousands(decisionsPerSecond),
          share(tally.taken),
          `${((100 * tally.unpaid) / withSeats).toFixed(0)} %`,
          `${report.gapMs.toFixed(0)} ms`,
          ...[admitted, sold, report.oversold, report.orphaned, report.created].map(thousands),
        ],
      ],
    ),
    "",
    `CPU time   ${thousands(report.nodesUsPerDecision)} us for each decision, in all three nodes together`,
    `refused    ${
      Object.entries(tally.refused)
        .map(([code, count]) => `${thousands(count)} x ${code}`)
        .join(", ") || "nothing"
    }; ${thousands(tally.emptyHanded)} customers left without seats, ${tally.unknown} without an answer`,
    "checked    seats sold are those that customers were told of, no money appeared, and all nodes have the same figures",
  ].join("\n");
}
