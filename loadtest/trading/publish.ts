import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { PostgresServer } from "@lockstep/test-kit/processes/postgres-server";
import { pause } from "@lockstep/test-kit/until";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { measureLoops, noAnswers } from "../bench/closed-loops.ts";
import { exchangeNode, startCluster, untilCaughtUp } from "../bench/cluster-processes.ts";
import { machineLine } from "../bench/machine.ts";
import { readProcessUsage, residentBytesOf } from "../bench/process-usage.ts";
import { thousands } from "../bench/report.ts";
import { table } from "../bench/table.ts";
import { JsonFormat } from "./gateway/socket-frames.ts";
import { SocketGenerator } from "./gateway/socket-generator.ts";
import { OrderFlow } from "./orders/order-flow.ts";
import { standardLap } from "./orders/standard-flow.ts";
import { setUpVenue } from "./orders/venue-setup.ts";

export interface PublishOptions {
  readonly seconds: number;
  readonly warmupSeconds: number;
  readonly rounds: number;
  /** Commands sent and not answered, of one connection. */
  readonly window: number;
  /** True if the database is down for the measured time. */
  readonly outage?: boolean | undefined;
  readonly nodeFlags: readonly string[];
}

export interface PublishRun {
  readonly isPublishing: boolean;
  readonly commandsPerSecond: number;
  /** CPU time of all threads of the node, until the copy is complete. */
  readonly cpuUsPerCommand: number;
  /** Highest of the samples, without mapped files. */
  readonly residentBytes: number;
  readonly lagSecondsMax: number;
  /** Time from the end of the load until the copy is complete. */
  readonly catchUpSeconds: number;
}

export interface PublishReport extends Report<PublishOptions> {
  readonly runs: readonly PublishRun[];
}

/** The defaults of `ws`. */
const LOAD = { mix: "realistic", markets: 100, accounts: 1_000, connections: 4 } as const;
const SAMPLES = 10;

/** Sends the JSON load of `ws` to new nodes, by turns without and with a copy in PostgreSQL. */
export async function measurePublish(
  options: PublishOptions,
  bench: Bench,
): Promise<FiguresOf<PublishReport>> {
  const runs: PublishRun[] = [];
  for (let round = 1; round <= options.rounds; round++) {
    bench.tell(`round ${round}`);
    runs.push(await measureRun(options, bench, undefined));
    const database = await PostgresServer.start({ directory: bench.workplace.directory });
    runs.push(await measureRun(options, bench, database));
    await database.stop();
  }
  return { runs };
}

async function measureRun(
  { nodeFlags, outage = false, seconds, warmupSeconds, window }: PublishOptions,
  { workplace }: Bench,
  database: PostgresServer | undefined,
): Promise<PublishRun> {
  const args = [...exchangeNode.args, ...(database === undefined ? [] : [`--publish=${database.url}`])];
  const cluster = await startCluster(workplace, 1, nodeFlags, { ...exchangeNode, args });
  const venue = await setUpVenue(cluster.client(), LOAD);
  const [server, answers, lap] = [cluster.programOf(1), noAnswers(), standardLap(LOAD.mix)];
  const load = {
    url: `${cluster.urlOf(1).replace("http", "ws")}/v1/ws`,
    headers: { "x-lockstep-key": DEVELOPMENT_KEY },
    format: new JsonFormat(venue, "decimals"),
    isEcho: false,
    window,
    ...answers,
  };
  const loops = await Promise.all(
    Array.from({ length: LOAD.connections }, (_, index) =>
      SocketGenerator.open(load, new OrderFlow(lap, venue, { index, of: LOAD.connections })),
    ),
  );
  const cpuSeconds = (): number => readProcessUsage(server.pid)?.cpuSeconds ?? NaN;
  const cpuSecondsBefore = cpuSeconds();
  let [residentBytes, lagSecondsMax] = [0, 0];
  const sample = async (): Promise<void> => {
    if (outage) await database?.crash();
    for (let nth = 0; nth < SAMPLES; nth++) {
      await pause(seconds / SAMPLES);
      residentBytes = Math.max(residentBytes, residentBytesOf(server.pid, "RssAnon"));
      lagSecondsMax = Math.max(lagSecondsMax, (await cluster.status(1))?.publishing?.lagSeconds ?? 0);
    }
  };
  const { commandsPerSecond } = await measureLoops(loops, answers, server, {
    warmupSeconds,
    seconds: sample,
  });
  if (outage) await database?.startAgain();
  const endedMs = performance.now();
  if (database !== undefined) await untilCaughtUp(cluster, "publishing");
  const catchUpSeconds = (performance.now() - endedMs) / 1_000;
  await untilCaughtUp(cluster, "history");
  const commands = loops.reduce((sum, { answered }) => sum + answered, 0);
  const cpuUsPerCommand = (1e6 * (cpuSeconds() - cpuSecondsBefore)) / commands;
  await cluster.stop();
  const isPublishing = database !== undefined;
  return { isPublishing, commandsPerSecond, cpuUsPerCommand, residentBytes, lagSecondsMax, catchUpSeconds };
}

export function publishText({ machine, runs }: PublishReport): string {
  const rows = runs.map((run) => [
    run.isPublishing ? "with --publish" : "without",
    thousands(run.commandsPerSecond),
    run.cpuUsPerCommand.toFixed(1),
    thousands(run.residentBytes / 2 ** 20),
    run.lagSecondsMax.toFixed(1),
    run.catchUpSeconds.toFixed(1),
  ]);
  const head = ["", "commands/s", "node's CPU µs", "memory MiB", "highest lag s", "catch-up s"];
  return `${machineLine(machine)}\n${table(head, rows)}`;
}
