import type { HttpMeasurement } from "../../bench/http-target.ts";
import { machineLine } from "../../bench/machine.ts";
import { diskLine, httpHeads, httpRow, thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { FORM_TEXTS } from "../orders/place-order.ts";
import type { HttpReport } from "./http.ts";

/** Formats the report of an HTTP load for display. */
export function httpText(report: HttpReport): string {
  const { machine, options, diskSyncUs, exchange, binanceRoute, bareRoute, plainRoute } = report;
  const { behindGateways } = report;
  const { nodes, connections, seconds, rounds, warmupSeconds } = options;
  const rows: (readonly [name: string, measured: HttpMeasurement])[] = [
    ["exchange", exchange],
    ...(behindGateways === undefined
      ? []
      : [[`with --gateways ${options.gateways}`, behindGateways] as const]),
    ...(binanceRoute === undefined ? [] : [["Binance's route", binanceRoute] as const]),
    ["bare route", bareRoute],
    ["plain route", plainRoute],
  ];
  return [
    `machine    ${machineLine(machine)}`,
    `method     autocannon, ${connections} connections without pipelining, each server in a process of its own; ${seconds} s each`,
    `           in ${rounds} alternating rounds, after ${warmupSeconds} s of warm-up. Every request places an order; every second one trades.`,
    `           An order has ${FORM_TEXTS[options.form]}.`,
    `           plain route: Fastify without a plugin, which validates the same JSON and answers at once; bare route:`,
    `           the same with the gateway's plugins and authentication. What lies between them is what the plugins cost.`,
    ...(nodes > 1
      ? [`           ${nodes} nodes: the leader is asked, and "server" is the leader alone.`]
      : []),
    `latency    corrected for coordinated omission: a connection that waited for a late answer counts the requests`,
    `           that it would have sent meanwhile, each with its own delay`,
    diskLine(diskSyncUs),
    "",
    table(
      httpHeads,
      rows.map(([name, measured]) => httpRow(name, measured, measured.correctedLatencyUs)),
    ),
    "",
    "as the connections saw it, without correction:",
    table(
      httpHeads,
      rows.map(([name, measured]) => httpRow(name, measured, measured.latencyUs)),
    ),
    ...rows.flatMap(([name, { statuses, non2xx }]) =>
      non2xx === 0
        ? []
        : [
            `${name}: ${Object.entries(statuses)
              .map(([s, n]) => `${n} x ${s}`)
              .join(", ")}`,
          ],
    ),
    "",
    `requests per second    ${thousands(exchange.requestsPerSecond)}`,
    `ratio to plain route   ${report.ratioToPlainRoute.toFixed(2)}`,
    `ratio to bare route    ${report.ratioToBareRoute.toFixed(2)}`,
    ...(report.binanceRatio === undefined
      ? []
      : [`Binance's to its own   ${report.binanceRatio.toFixed(2)}`]),
    `CPU time               ${httpCosts(report)}`,
    "",
    "CPU time of the server's main thread, which on a node also does everything else:",
    table(
      ["", "us a request", "ratio to plain route"],
      rows.map(([name, { mainThreadUs }]) => [
        name,
        mainThreadUs.toFixed(0),
        (mainThreadUs / plainRoute.mainThreadUs).toFixed(2),
      ]),
    ),
  ].join("\n");
}

/** Formats the cost of an order beyond that of the simpler routes. */
function httpCosts({ exchange, bareRoute, plainRoute }: HttpReport): string {
  const [all, bare, plain] = [exchange, bareRoute, plainRoute].map(
    ({ serverUsage, requests }) => (serverUsage.cpuSeconds / requests) * 1e6,
  );
  const parts = `${plain.toFixed(0)} Fastify, ${(bare - plain).toFixed(0)} the gateway's plugins`;
  return `${all.toFixed(0)} us an order: ${parts}, ${(all - bare).toFixed(0)} contract, cluster, log and history`;
}
