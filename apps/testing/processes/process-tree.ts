import { readdirSync, readFileSync } from "node:fs";
import { until } from "../until.ts";

/** Lists the processes that a process has started, and theirs. Without Linux's /proc, it finds none. */
export function descendantsOf(pid: number): number[] {
  const children = unlessGone(() => readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8")) ?? "";
  return (children.match(/\d+/g) ?? []).map(Number).flatMap((child) => [child, ...descendantsOf(child)]);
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
    if (code === "ENOENT" || code === "ESRCH") return undefined;
    throw error;
  }
}
