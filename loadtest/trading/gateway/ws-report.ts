import { machineLine } from "../../bench/machine.ts";
import { latencyHeads, loopsCells, refusedLines, thousands, usageHeads } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { mixName } from "../orders/order-mix.ts";
import { FORM_TEXTS } from "../orders/place-order.ts";
import type { WsReport } from "./ws.ts";

/** Formats the report of a WebSocket load for display. */
export function wsText({ machine, options, formats }: WsReport): string {
  const { connections, window, commandsPerFrame, markets, accounts, warmupSeconds } = options;
  const rows = formats.flatMap(({ format, exchange, echo }) =>
    [["exchange", exchange] as const, ["echo", echo] as const].map(([name, measured]) => [
      `${format}, ${name}`,
      ...loopsCells(measured),
    ]),
  );
  return [
    `machine    ${machineLine(machine)}`,
    `method     one node with its gateway in one process, ${connections} connections in another, each a closed loop with at most`,
    `           ${window} commands in flight; binary: ${commandsPerFrame} commands in a message, JSON: one; ${warmupSeconds} s of warm-up;`,
    `           ${mixName(options.mix)} in ${markets} markets for ${accounts} accounts.`,
    `           A JSON order has ${FORM_TEXTS[options.form]}.`,
    `           echo: a WebSocket server that sends every message back.`,
    `latency    from sending a command's message to its reply`,
    "",
    table(["", "commands/s", ...latencyHeads, "refused", ...usageHeads("server"), "generator ns"], rows),
    ...formats.flatMap(({ exchange }) => refusedLines(exchange.refused)),
    "",
    ...formats.map(
      ({ format, exchange, ratioToEcho }) =>
        `${format.padEnd(6)} ${thousands(exchange.commandsPerSecond)} commands/s, ratio to echo ${ratioToEcho.toFixed(2)}`,
    ),
  ].join("\n");
}
