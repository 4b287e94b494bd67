import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { basename } from "node:path";
import { until } from "../until.ts";

const CLOCK_TICKS_PER_SECOND = 100;

/** Lists the processes that a process has started. Without Linux's /proc, it finds none. */
export function childrenOf(pid: number): number[] {
  const children = unlessGone(() => readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8")) ?? "";
  return (children.match(/\d+/g) ?? []).map(Number);
}

export function descendantsOf(pid: number): number[] {
  return childrenOf(pid).flatMap((child) => [child, ...descendantsOf(child)]);
}

/** Returns the name of a process's executable, and the CPU time of its threads; undefined if it has ended. */
export function usageOf(pid: number): { program: string; cpuSeconds: number } | undefined {
  return unlessGone(() => {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    // proc(5): `utime` and `stime` are the 12th and 13th fields after the command, which may contain spaces.
    const [user, system] = stat
      .slice(stat.lastIndexOf(")") + 2)
      .split(" ")
      .slice(11, 13)
      .map(Number);
    const program = basename(readlinkSync(`/proc/${pid}/exe`));
    return { program, cpuSeconds: (user + system) / CLOCK_TICKS_PER_SECOND };
  });
}

/** Kills a process that is not a child of this one, and waits until none of its threads runs. */
export async function killDescendant(pid: number): Promise<void> {
  unlessGone(() => process.kill(pid, "SIGKILL"));
  await until(() => unlessGone(() => isZombie(pid)) ?? true, `process ${pid} has ended`);
}

/** In a container, nothing may collect an orphan. */
function isZombie(pid: number): boolean {
  const isLastThread = readdirSync(`/proc/${pid}/task`).length <= 1;
  return isLastThread && /^State:\s+[ZX]/m.test(readFileSync(`/proc/${pid}/status`, "utf8"));
}

function unlessGone<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ESRCH" || code === "EACCES") return undefined;
    throw error;
  }
}
