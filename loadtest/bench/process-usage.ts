import { existsSync, readdirSync, readFileSync } from "node:fs";

/** Resources that a process has used since it began. */
export interface ProcessUsage {
  /** Processor time of all its threads, in user and system mode. */
  readonly cpuSeconds: number;
  /** Bytes written to the disk; `undefined` where the system does not report them. */
  readonly diskBytes: number | undefined;
}

/** Clock ticks of /proc, on every Linux that Node runs on. */
const TICKS_PER_SECOND = 100;

/** @returns `undefined` where there is no /proc, or no such process */
export function readProcessUsage(pid: number): ProcessUsage | undefined {
  try {
    return {
      cpuSeconds: parseCpuSeconds(readFileSync(`/proc/${pid}/stat`, "utf8")),
      diskBytes: readDiskBytes(pid),
    };
  } catch {
    return undefined; // There is no /proc, or the process has ended.
  }
}

/** @param stat line of /proc/PID/stat; the name in it is in parentheses and may hold any character */
export function parseCpuSeconds(stat: string): number {
  const fields = fieldsOf(stat);
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
}

/** Reads the CPU time of each running thread of a process, by thread id. It is exact, unlike the ticks of the whole process. */
export function cpuMsOfThreads(pid: number): Map<string, number> {
  const msOf = (threadId: string): [string, number][] => {
    try {
      return [
        [threadId, Number.parseInt(readFileSync(`/proc/${pid}/task/${threadId}/schedstat`, "latin1")) / 1e6],
      ];
    } catch (error) {
      if (existsSync(`/proc/${pid}/task/${threadId}`)) throw error;
      return []; // The thread has just ended.
    }
  };
  return new Map(readdirSync(`/proc/${pid}/task`).flatMap(msOf));
}

/** Reads the CPU time of all programs that this process has run to their end. */
export function cpuMsOfEndedChildren(): number {
  const fields = fieldsOf(readFileSync("/proc/self/stat", "utf8"));
  return ((Number(fields[13]) + Number(fields[14])) * 1_000) / TICKS_PER_SECOND;
}

const fieldsOf = (stat: string): string[] => stat.slice(stat.lastIndexOf(")") + 2).split(" ");

function readDiskBytes(pid: number): number | undefined {
  try {
    const found = /^write_bytes: (\d+)$/m.exec(readFileSync(`/proc/${pid}/io`, "utf8"));
    return found === null ? undefined : Number(found[1]);
  } catch {
    return undefined; // Only the owner of a process may see this.
  }
}

/**
 * Reads the memory of a process, with the mapped pages of its files.
 *
 * @param line `VmHWM` for the highest value so far; `RssAnon` leaves out files, whose pages the system can drop
 * @returns 0 where the system does not report it
 */
export function residentBytesOf(pid: number, line: "VmRSS" | "VmHWM" | "RssAnon" = "VmRSS"): number {
  const path = `/proc/${pid}/status`;
  const status = existsSync(path) ? readFileSync(path, "utf8") : "";
  return Number(new RegExp(`^${line}:\\s+(\\d+) kB$`, "m").exec(status)?.[1] ?? 0) * 1_024;
}

/** Duration of a run, and what processes used meanwhile. */
export interface RunUsage {
  readonly wallSeconds: number;
  /** By process; `undefined` where the system does not report it. */
  readonly usages: readonly (ProcessUsage | undefined)[];
}

export async function usageDuring(pids: readonly number[], run: () => Promise<unknown>): Promise<RunUsage> {
  const before = pids.map(readProcessUsage);
  const beganMs = performance.now();
  await run();
  const wallSeconds = (performance.now() - beganMs) / 1_000;
  return { wallSeconds, usages: pids.map((pid, at) => usageBetween(before[at], readProcessUsage(pid))) };
}

/** Returns the resources used between two readings. */
export function usageBetween(
  before: ProcessUsage | undefined,
  after: ProcessUsage | undefined,
): ProcessUsage | undefined {
  if (before === undefined || after === undefined) return undefined;
  const knowsDisk = before.diskBytes !== undefined && after.diskBytes !== undefined;
  return {
    cpuSeconds: after.cpuSeconds - before.cpuSeconds,
    diskBytes: knowsDisk ? after.diskBytes - before.diskBytes : undefined,
  };
}
