import { readFileSync } from "node:fs";
import { parseCpuSeconds } from "../process-usage.ts";

/** @returns processor time of the process's main thread alone; NaN where there is no /proc, or no such process */
export function mainThreadSeconds(pid: number): number {
  try {
    return parseCpuSeconds(readFileSync(`/proc/${pid}/task/${pid}/stat`, "utf8"));
  } catch {
    return NaN; // There is no /proc, or the process has ended.
  }
}
