import { machineLine } from "../../bench/machine.ts";
import { latencyCells, milliseconds, thousands } from "../../bench/report.ts";
import type { ProcessUsage } from "../../bench/process-usage.ts";
import { table } from "../../bench/table.ts";
import type { MarketDataMeasurement, MarketDataReport } from "./market-data.ts";
import { DELAY_ORDERS_PER_SECOND } from "./update-delay.ts";

/** Formats the report of market data for many subscribers. */
export function marketDataText({ machine, options, measurements, delay }: MarketDataReport): string {
  const { form, rate, intervalMs, markets, seconds, warmupSeconds } = options;
  return [
    `machine    ${machineLine(machine)}`,
    `method     one node with its gateway in one process, the subscribers in another, a WebSocket each, and the generator in a`,
    `           third; ${seconds} s after ${warmupSeconds} s of warm-up. Each subscriber listens to the book of one of ${markets} markets, updated every`,
    `           ${intervalMs} ms, keeps a copy, and checks that the sequence numbers have no gap. After the load, each copy`,
    `           is compared with the book. ${thousands(rate)} order commands are offered a second, open loop. Meanwhile transfers between accounts, which`,
    `           change no book, run in a closed loop: their lost throughput is what the subscribers cost the core.`,
    `channel    ${form === "decimals" ? "book, to a depth that has all levels" : "exchange.book"}`,
    "",
    table(
      [
        "subscribers",
        "book changes/s",
        "orders p50",
        "p90",
        "p99",
        "p99.9",
        "max",
        "transfers/s",
        "ratio to none",
        "refused",
      ],
      measurements.map((measured) => [
        thousands(measured.subscribers),
        thousands(measured.bookChangesPerSecond),
        ...latencyCells(measured.orderLatencyUs),
        thousands(measured.transfersPerSecond),
        measured.ratioToNone.toFixed(2),
        thousands(measured.refused),
      ]),
    ),
    "",
    table(
      [
        "subscribers",
        "messages/s",
        "changes/s",
        "levels/s",
        "MB/s",
        "interval p50",
        "p99",
        "gaps",
        "resyncs",
        "closed",
        "wrong copies",
        "node CPU",
        "subscribers CPU",
        "generator CPU",
      ],
      measurements.flatMap((measured) => heardRow(measured)),
    ),
    "",
    "changes: book changes covered by the messages, over all subscribers; levels: sent after conflation. CPU: cores busy",
    "",
    table(
      [
        `from an order, at ${thousands(DELAY_ORDERS_PER_SECOND)} a second`,
        "p50",
        "p90",
        "p99",
        "p99.9",
        "max",
      ],
      [
        ["to its reply", ...latencyCells(delay.replyUs)],
        ["to its book update", ...latencyCells(delay.updateUs)],
      ],
    ),
  ].join("\n");
}

function heardRow(measured: MarketDataMeasurement): string[][] {
  const { heard, wallSeconds, subscribers, wrongCopies, nodeUsage, subscribersUsage, generatorUsage } =
    measured;
  const busy = (usage: ProcessUsage | undefined): string =>
    usage === undefined ? "-" : (usage.cpuSeconds / wallSeconds).toFixed(2);
  const cpu = [nodeUsage, subscribersUsage, generatorUsage].map(busy);
  if (heard === undefined) {
    return [[thousands(subscribers), ...Array.from({ length: 10 }, () => "-"), ...cpu]];
  }
  const { messages, changes, levels, bytes, intervalUs, gaps, resyncs, closed } = heard;
  return [
    [
      thousands(subscribers),
      ...[messages, changes, levels].map((count) => thousands(count / wallSeconds)),
      (bytes / 1e6 / wallSeconds).toFixed(1),
      milliseconds(intervalUs.p50),
      milliseconds(intervalUs.p99),
      ...[gaps, resyncs, closed, wrongCopies].map(thousands),
      ...cpu,
    ],
  ];
}
