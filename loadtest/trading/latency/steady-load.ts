import { pause } from "@lockstep/test-kit/until";
import { deviceWritesDuring } from "../../bench/device-writes.ts";
import { LatencyRecorder, type LatencySummary } from "../../bench/latency.ts";
import { usageDuring } from "../../bench/process-usage.ts";
import { measuredPeriod } from "../../bench/measured-period.ts";

export interface SteadyOptions {
  /** Commands a second. */
  readonly rate: number;
  readonly seconds: number;
  readonly warmupSeconds: number;
}

/** Servers that take one command at a time, and answer in order. */
export interface SteadyTarget {
  /** Processes of the servers, the leader first. */
  readonly pids: readonly number[];
  /** Directory in which they write. */
  readonly directory: string;
  /** Sends a command in a write of its own. @returns false if it cannot be sent now */
  send(): boolean;
  /** Set by the load; called once for each answer. */
  onAnswer: () => void;
}

/** Costs of a command; `undefined` where the system does not report them. */
export interface SteadyMeasurement {
  readonly commands: number;
  readonly latencyUs: LatencySummary;
  /** CPU time of a server with all its threads: the mean of all, and each, the leader first. */
  readonly cpuUs: number | undefined;
  readonly cpuUsByServer: readonly number[];
  /** At the device, for one server. */
  readonly deviceBytes: number | undefined;
  readonly deviceWrites: number | undefined;
}

const DRAIN_SECONDS_MAX = 30;

/**
 * Offers commands at a steady rate, whether or not answers arrive. Latency counts from the timer that found a command
 * due: the timer's own lateness would add the same to both sides of a ratio, and flatter it.
 *
 * @throws Error if commands stay without an answer
 */
export async function measureSteadyLoad(
  target: SteadyTarget,
  { rate, seconds, warmupSeconds }: SteadyOptions,
): Promise<SteadyMeasurement> {
  const latency = new LatencyRecorder();
  const dueAtMs: number[] = [];
  let sent = 0;
  let answered = 0;
  /** Earlier commands have waited for the sync of the file system with which the measurement begins. */
  let firstMeasured = Infinity;
  target.onAnswer = () => {
    if (answered >= firstMeasured) latency.record((performance.now() - dueAtMs[answered]) * 1_000, 1);
    answered++;
  };
  const startMs = performance.now();
  const timer = setInterval(() => {
    const nowMs = performance.now();
    while (dueAtMs.length < ((nowMs - startMs) * rate) / 1_000) dueAtMs.push(nowMs);
    while (sent < dueAtMs.length && target.send()) sent++;
  }, 1);

  await pause(warmupSeconds);
  let timed!: Omit<SteadyMeasurement, "deviceBytes" | "deviceWrites">;
  let answeredBefore = 0;
  const device = await deviceWritesDuring(target.directory, async () => {
    answeredBefore = answered;
    firstMeasured = dueAtMs.length;
    const { usages } = await usageDuring(target.pids, () => measuredPeriod(seconds, () => answered));
    const commands = answered - answeredBefore;
    const cpuUsByServer = usages.flatMap((usage) => (usage ? [(usage.cpuSeconds * 1e6) / commands] : []));
    const cpuUs = cpuUsByServer.reduce((sum, each) => sum + each, 0) / target.pids.length;
    timed = { commands, latencyUs: latency.summary(), cpuUs: cpuUs || undefined, cpuUsByServer };
  }).finally(() => clearInterval(timer));
  const copies = (answered - answeredBefore) * target.pids.length;

  const giveUpMs = performance.now() + DRAIN_SECONDS_MAX * 1_000;
  while (answered < sent) {
    if (performance.now() > giveUpMs) throw new Error(`${sent - answered} commands got no answer`);
    await pause(0.01);
  }
  return {
    ...timed,
    deviceBytes: device && device.bytes / copies,
    deviceWrites: device && device.writes / copies,
  };
}
