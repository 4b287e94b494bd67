import { pause } from "@lockstep/test-kit/until";
import { mainThreadSeconds } from "./watches/main-thread.ts";
import { LatencyRecorder, type LatencySummary } from "./latency.ts";
import { measuredPeriod } from "./measured-period.ts";
import { type ProcessUsage, usageDuring } from "./process-usage.ts";

/** Connection whose window is full while it runs. */
export interface ClosedLoop {
  /** Number of answered commands. */
  readonly answered: number;
  start(): void;
  /** Waits for the commands under way, and closes the connection. */
  stop(): Promise<void>;
}

/** Place in which all loops of a measurement note their answers. */
export interface Answers {
  readonly latency: LatencyRecorder;
  /** Numbers of refusals by their reasons. */
  readonly refused: Map<string, number>;
}

export const noAnswers = (): Answers => ({ latency: new LatencyRecorder(), refused: new Map() });

export interface LoopsMeasurement {
  readonly commands: number;
  readonly wallSeconds: number;
  readonly commandsPerSecond: number;
  readonly latencyUs: LatencySummary;
  readonly refused: Readonly<Record<string, number>>;
  readonly serverUsage: ProcessUsage | undefined;
  /** Processor time of the server's main thread, which bounds the rate. */
  readonly mainThreadSeconds: number;
  readonly generatorUsage: ProcessUsage | undefined;
}

interface Duration {
  readonly warmupSeconds: number;
  /** Time of the measurement, or a function that waits for its end. */
  readonly seconds: number | (() => Promise<void>);
}

/** Runs loops against a server, and measures them after the warm-up. */
export async function measureLoops(
  loops: readonly ClosedLoop[],
  { latency, refused }: Answers,
  server: { readonly pid: number },
  { seconds, warmupSeconds }: Duration,
): Promise<LoopsMeasurement> {
  const answered = (): number => loops.reduce((sum, loop) => sum + loop.answered, 0);
  for (const loop of loops) loop.start();
  if (warmupSeconds > 0) await pause(warmupSeconds);
  latency.reset();
  refused.clear();
  const [answeredBefore, threadBefore] = [answered(), mainThreadSeconds(server.pid)];
  const { wallSeconds, usages } = await usageDuring([server.pid, process.pid], () =>
    typeof seconds === "number" ? measuredPeriod(seconds, answered) : seconds(),
  );
  const commands = answered() - answeredBefore;
  const threadSeconds = mainThreadSeconds(server.pid) - threadBefore;
  const latencyUs = latency.summary();
  await Promise.all(loops.map((loop) => loop.stop()));
  return {
    commands,
    wallSeconds,
    commandsPerSecond: commands / wallSeconds,
    latencyUs,
    refused: Object.fromEntries(refused),
    serverUsage: usages[0],
    mainThreadSeconds: threadSeconds,
    generatorUsage: usages[1],
  };
}
