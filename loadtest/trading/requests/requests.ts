import { buildOf } from "../against/released-build.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { machineLine } from "../../bench/machine.ts";
import { median } from "../../bench/median.ts";
import { usageDuring } from "../../bench/process-usage.ts";
import { thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { measureHistoryLag } from "../binary/history-lag.ts";
import { PROJECT } from "../../workplace.ts";
import { BID_TICKS, callOf, nameOf, REQUEST_ROWS, type RequestRow } from "./request-rows.ts";
import { BATCH_COMMANDS, CONNECTIONS, senders, WINDOW } from "./request-senders.ts";
import { BOOK_LEVELS, disconnect, openStage, type Stage, type StageKind } from "./request-stage.ts";

export interface RequestsOptions {
  /** Regular expressions, one of which a row's name must match; by default all rows. */
  readonly rows?: readonly string[];
  /** Commit whose nodes and client library run; by default this build's. */
  readonly commit?: string;
  /** Duration of each row, in all rounds together. */
  readonly seconds: number;
  readonly warmupSeconds: number;
  readonly rounds: number;
  readonly nodeFlags: readonly string[];
}

export interface RequestCost {
  readonly name: string;
  /** CPU time of all nodes with all their threads for a request: the median of the rounds. */
  readonly cpuUs: number;
  readonly cpuUsByRound: readonly number[];
  readonly requestsPerSecond: number;
  /** `cpuUs` divided by that of the cheapest accepted form of the request on its transport, if one was measured. */
  readonly ratio: number | undefined;
}

export interface RequestsReport extends Report<RequestsOptions> {
  readonly rows: readonly RequestCost[];
}

/** Measurement of one burst. */
export interface Turn {
  readonly cpuUs: number;
  readonly requestsPerSecond: number;
}

/** Below the venue's limit of open orders for an account. */
const ORDER_CHANGES_MAX = 9_000;
/** Rows share most of their code, so a node with few of them warms up as long as one with so many. */
const WARMUP_ROWS_MIN = 15;
/** Rate that sizes a row's first burst. */
const FIRST_RATE = 2_000;

export async function measureRequests(
  options: RequestsOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<RequestsReport>> {
  const rows = selectRows(options.rows);
  const build = options.commit === undefined ? PROJECT : await buildOf(options.commit, tell);
  const stages = new Map<StageKind, Stage>();
  const turns = new Map<RequestRow, Turn[]>(rows.map((row) => [row, []]));
  const runRound = async (order: readonly RequestRow[], seconds: number): Promise<void> => {
    for (const row of order) {
      const own = turns.get(row)!;
      const rate = own.at(-1)?.requestsPerSecond ?? FIRST_RATE;
      own.push(await takeTurn(row, stages.get(stageKindOf(row))!, rate * seconds));
    }
  };
  try {
    for (const kind of new Set(rows.map(stageKindOf))) {
      tell(`starting ${kind}`);
      stages.set(kind, await openStage(kind, build, options.nodeFlags, workplace));
    }
    const turnSeconds = options.seconds / options.rounds;
    for (const kind of stages.keys()) {
      const own = rows.filter((row) => stageKindOf(row) === kind);
      const seconds = options.warmupSeconds * Math.max(own.length, WARMUP_ROWS_MIN);
      tell(`warming up ${kind} for ${seconds.toFixed(0)} s`);
      // In rounds too, so that V8 has seen every row before it settles on its code.
      const endMs = performance.now() + seconds * 1_000;
      while (performance.now() < endMs) await runRound(own, Math.min(turnSeconds, options.warmupSeconds));
    }
    for (let round = 1; round <= options.rounds; round++) {
      tell(`round ${round} of ${options.rounds}`);
      // A row inherits the garbage of the one before it, so the order alternates.
      await runRound(round % 2 === 0 ? rows.toReversed() : rows, turnSeconds);
    }
    return { rows: costsOf(rows, (row) => turns.get(row)!.slice(-options.rounds)) };
  } finally {
    for (const stage of stages.values()) disconnect(stage);
  }
}

/** @throws RangeError if a pattern matches no row */
export function selectRows(patterns: readonly string[] = [""]): RequestRow[] {
  const matches = (pattern: string, row: RequestRow): boolean => new RegExp(pattern).test(nameOf(row));
  const unused = patterns.find((pattern) => !REQUEST_ROWS.some((row) => matches(pattern, row)));
  if (unused !== undefined) {
    throw new RangeError(`no row matches ${unused}. The rows are:\n${REQUEST_ROWS.map(nameOf).join("\n")}`);
  }
  return REQUEST_ROWS.filter((row) => patterns.some((pattern) => matches(pattern, row)));
}

export function costsOf(
  rows: readonly RequestRow[],
  turnsOf: (row: RequestRow) => readonly Turn[],
): RequestCost[] {
  const byRound = (row: RequestRow): number[] => turnsOf(row).map(({ cpuUs }) => cpuUs);
  return rows.map((row) => {
    const cpuUs = median(byRound(row));
    // A rejected order does less work, so it is no baseline for an accepted one.
    const formsUs = rows
      .filter(
        ({ request, transport, variant }) =>
          request === row.request && transport === row.transport && variant !== "rejected",
      )
      .map((form) => median(byRound(form)));
    return {
      name: nameOf(row),
      cpuUs,
      cpuUsByRound: byRound(row),
      requestsPerSecond: median(turnsOf(row).map(({ requestsPerSecond }) => requestsPerSecond)),
      ratio: formsUs.length === 0 ? undefined : cpuUs / Math.min(...formsUs),
    };
  });
}

export function requestsText({ machine, options, rows }: RequestsReport): string {
  const { commit = "this build", seconds, rounds, warmupSeconds } = options;
  return [
    `machine    ${machineLine(machine)}`,
    `method     nodes of ${commit}; each row for ${seconds} s in ${rounds} interleaved rounds, after ${warmupSeconds} s of warm-up.`,
    `           http: ${CONNECTIONS} connections. cluster: the same to three nodes, whose times are added. ws, client: ${WINDOW} commands`,
    `           in flight. batch: ws with ${BATCH_COMMANDS} orders in a message, per order. No order trades; the book has ${BOOK_LEVELS} levels a side.`,
    "CPU time   of the node with all its threads for a request: the median of the rounds, and their range",
    "ratio      to the cheapest accepted form of the same request on the same transport",
    "",
    table(
      ["", "CPU us", "ratio", "lowest us", "highest us", "requests/s"],
      rows.map(({ name, cpuUs, cpuUsByRound, ratio, requestsPerSecond }) => [
        name,
        cpuUs.toFixed(1),
        ratio?.toFixed(2) ?? "-",
        Math.min(...cpuUsByRound).toFixed(1),
        Math.max(...cpuUsByRound).toFixed(1),
        thousands(requestsPerSecond),
      ]),
    ),
  ].join("\n");
}

function stageKindOf({ transport, variant }: RequestRow): StageKind {
  if (transport === "cluster") return "three nodes";
  return variant === "signed" ? "one production node" : "one node";
}

/**
 * Measures a burst of about so many requests. It has a count instead of a duration, because each amendment and cancel
 * needs an order that was placed outside the measurement.
 *
 * @throws Error if an answer is wrong or missing
 */
async function takeTurn(row: RequestRow, stage: Stage, requests: number): Promise<Turn> {
  const { cluster, client, accountId, marketId } = stage;
  const changesOrders = row.request === "amend" || row.request === "cancel";
  const wanted = changesOrders ? Math.min(requests, ORDER_CHANGES_MAX) : requests;
  const count = Math.ceil(wanted / BATCH_COMMANDS) * BATCH_COMMANDS;
  const orderIds = changesOrders ? await placeBids(stage, count) : [];
  const [leaderId, followerId] = await cluster.leaderAndFollowers();
  const url = cluster.urlOf(row.variant === "follower" ? followerId : leaderId);
  const call = callOf(row);
  const next = (): object => call.fields({ accountId, marketId, orderId: orderIds.pop() ?? "" });
  let [right, wrongAnswer, sendingMs] = [0, "no answer", 0];
  const onAnswer = (text: string): void => {
    if (text.includes(call.expected)) right++;
    else wrongAnswer = text;
  };
  const pids = cluster.nodeIds.map((nodeId) => cluster.programOf(nodeId).pid);
  // The history writes in the background: a row pays for its own commands, and for no earlier ones.
  await measureHistoryLag(cluster);
  const { usages } = await usageDuring(pids, async () => {
    const beganMs = performance.now();
    await senders[row.transport]({ row, call, stage, url, count, next, onAnswer });
    sendingMs = performance.now() - beganMs;
    await measureHistoryLag(cluster);
  });
  if (right !== count) {
    throw new Error(
      `${nameOf(row)}: ${count - right} of ${count} answers lack ${call.expected}: ${wrongAnswer}`,
    );
  }
  if (changesOrders) await client.command("exchange.cancel-all-orders", { accountId });
  const cpuSeconds = usages.reduce((sum, usage) => sum + (usage?.cpuSeconds ?? NaN), 0);
  return { cpuUs: (cpuSeconds / count) * 1e6, requestsPerSecond: (count / sendingMs) * 1_000 };
}

/** @returns the ids of the orders, which rest in the book */
async function placeBids({ client, accountId, marketId }: Stage, count: number): Promise<string[]> {
  const bid = { accountId, marketId, side: "buy", priceTicks: BID_TICKS, quantityLots: 1 };
  const place = async (): Promise<string> =>
    ((await client.command("exchange.place-order", bid)) as { orderId: string }).orderId;
  const orderIds: string[] = [];
  while (orderIds.length < count) {
    orderIds.push(...(await Promise.all(Array.from({ length: WINDOW }, place))));
  }
  return orderIds;
}
