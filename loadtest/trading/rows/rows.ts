import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { EventStretch } from "@lockstep/cluster/history/event-taker";
import { GATHERED_BYTES_MAX, History } from "@lockstep/cluster/history/history";
import { LmdbHistoryStore } from "@lockstep/cluster/history/lmdb-history-store";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { keptEvents, type Projection } from "@lockstep/domain/contract/projection";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistory } from "@lockstep/domain/exchange/exchange-history";
import { positions } from "@lockstep/domain/exchange/positions/positions";
import { statementOf } from "@lockstep/domain/accounts/statement/statement";
import { exchangeStatementLines } from "@lockstep/domain/exchange/history/statement-lines";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { machineLine } from "../../bench/machine.ts";
import { median } from "../../bench/median.ts";
import { thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import { type FlowSize, recordFlow, replayFlow } from "./recorded-flow.ts";

export interface RowsOptions extends FlowSize {
  readonly rounds: number;
}

/** Processor time of a command, in all threads, with the system's time. */
export interface RowsReport extends Report<RowsOptions> {
  /** Medians of the rounds. */
  readonly rowsNs: number;
  readonly baselineNs: number;
  readonly ratioToBaseline: number;
  /** Time in which a history that has missed events makes them anew from the log. */
  readonly replayNs: number;
}

/** Writer of events into a store. */
interface Writer {
  readonly gatheredBytes: number;
  take(stretch: EventStretch): void;
  commit(): void;
}

/** Share of the flow's commands that is not timed, because V8 still compiles. */
const WARMUP_SHARE = 0.25;

/** The projections that the order flow gives work. */
export const flowProjections: readonly Projection[] = [
  exchangeHistory,
  statementOf([exchangeStatementLines]),
  positions,
];

const definition = {
  projections: flowProjections,
  kept: keptEvents([accountsContract, exchangeContract]),
  clockOf: () => undefined,
};

/** Measures the history's work for the events of the order flow, beside plain puts of these events. */
export async function measureRows(
  options: RowsOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<RowsReport>> {
  tell(`a node records ${thousands(options.commands)} commands`);
  const flow = await recordFlow(workplace, options);
  const stretches: EventStretch[] = [];
  await replayFlow(flow, (stretch) => stretches.push({ ...stretch, records: stretch.records.slice() }));
  const beganNs = cpuNs();
  await replayFlow(flow, () => {});
  const replayNs = (cpuNs() - beganNs) / flow.lastPosition;

  const timedAfter = flow.lastPosition - (1 - WARMUP_SHARE) * options.commands;
  const time = async (open: (store: LmdbHistoryStore) => Writer, format?: "unchecked"): Promise<number> => {
    const directory = mkdtempSync(join(workplace.directory, "rows-"));
    const store = new LmdbHistoryStore(directory, "write", format);
    const ns = timeWriter(open(store), stretches, timedAfter);
    await store.close();
    rmSync(directory, { recursive: true });
    return ns;
  };
  const rounds: { rows: number; baseline: number }[] = [];
  for (let round = 1; round <= options.rounds; round++) {
    tell(`round ${round} of ${options.rounds}`);
    const rows = await time((store) => new History(store, definition, () => {}));
    rounds.push({ rows, baseline: await time((store) => new PlainPuts(store), "unchecked") });
  }
  return {
    rowsNs: median(rounds.map(({ rows }) => rows)),
    baselineNs: median(rounds.map(({ baseline }) => baseline)),
    ratioToBaseline: median(rounds.map(({ rows, baseline }) => rows / baseline)),
    replayNs,
  };
}

/** Commits as a history does under full load. @returns the time for each command behind a position */
function timeWriter(writer: Writer, stretches: readonly EventStretch[], timedAfter: number): number {
  const write = (some: readonly EventStretch[]): number => {
    for (const stretch of some) {
      writer.take(stretch);
      if (writer.gatheredBytes > GATHERED_BYTES_MAX) writer.commit();
    }
    writer.commit();
    return some.at(-1)!.through!.position;
  };
  const first = stretches.findIndex(({ through }) => through!.position > timedAfter);
  const from = write(stretches.slice(0, first));
  const beganNs = cpuNs();
  const commands = write(stretches.slice(first)) - from;
  return (cpuNs() - beganNs) / commands;
}

/** The baseline: it puts each batch's events into LMDB as one value, without reading them. */
class PlainPuts implements Writer {
  gatheredBytes = 0;
  private readonly gathered: EventStretch[] = [];

  constructor(private readonly store: LmdbHistoryStore) {}

  take(stretch: EventStretch): void {
    this.gathered.push(stretch);
    this.gatheredBytes += stretch.records.length;
  }

  commit(): void {
    this.store.transaction(() => {
      for (const { records, through } of this.gathered) this.store.events.set([through!.position], records);
    });
    this.gathered.length = 0;
    this.gatheredBytes = 0;
  }
}

function cpuNs(): number {
  const { user, system } = process.cpuUsage();
  return 1_000 * (user + system);
}

/** Formats the report for display. */
export function rowsText({
  machine,
  options,
  rowsNs,
  baselineNs,
  ratioToBaseline,
  replayNs,
}: RowsReport): string {
  return [
    `machine    ${machineLine(machine)}`,
    `method     the events of ${thousands(options.commands)} commands of the order flow, ${options.markets} markets, ${thousands(options.accounts)} accounts, in one process;`,
    `           CPU time of all threads; rows and baseline alternate, the median of ${options.rounds} rounds`,
    "",
    table(
      ["", "ns a command", "ratio to baseline"],
      [
        [
          "the history makes rows of the events and commits them",
          thousands(rowsNs),
          ratioToBaseline.toFixed(1),
        ],
        ["baseline: LMDB stores the same events, a put for each batch", thousands(baselineNs), ""],
        [
          "a history that is behind first replays the log",
          thousands(replayNs),
          (replayNs / baselineNs).toFixed(1),
        ],
      ],
    ),
  ].join("\n");
}
