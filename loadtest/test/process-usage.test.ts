import { expect, test } from "vitest";
import { parseCpuSeconds, readProcessUsage, usageBetween, usageDuring } from "../bench/process-usage.ts";

test("processor time is user and system time, whatever the process is called", () => {
  const stat = "42 (a) b (c) S 1 42 42 0 -1 4194304 100 0 0 0 150 50 0 0 20 0 11 0 1000 0 0";
  expect(parseCpuSeconds(stat)).toBe(2);
});

test.skipIf(process.platform !== "linux")("this process has used some", () => {
  const usage = readProcessUsage(process.pid);
  expect(usage!.cpuSeconds).toBeGreaterThan(0);
});

test("a process that has ended has no usage", () => {
  expect(readProcessUsage(2 ** 30)).toBeUndefined();
  expect(usageBetween(undefined, { cpuSeconds: 1, diskBytes: 1 })).toBeUndefined();
});

test("usage between two readings is their difference, or unknown if one is missing", () => {
  const before = { cpuSeconds: 1, diskBytes: 100 };
  expect(usageBetween(before, { cpuSeconds: 3, diskBytes: 150 })).toEqual({ cpuSeconds: 2, diskBytes: 50 });
  expect(usageBetween(before, { cpuSeconds: 3, diskBytes: undefined })!.diskBytes).toBeUndefined();
});

test("a run is measured with its duration and what each process used", async () => {
  burnCpu(0.1); // Before the run, so it must not count.
  const [usedBefore, beganMs] = [cpuSeconds(), performance.now()];
  let runSeconds = 0;
  const { wallSeconds, usages } = await usageDuring([process.pid, 2 ** 30], async () => {
    const runBeganMs = performance.now();
    burnCpu(0.1);
    runSeconds = (performance.now() - runBeganMs) / 1_000;
  });
  expect(wallSeconds).toBeGreaterThanOrEqual(runSeconds);
  expect(wallSeconds).toBeLessThanOrEqual((performance.now() - beganMs) / 1_000);
  // /proc rounds user and system time down to 10 ms each.
  expect(usages[0]!.cpuSeconds).toBeGreaterThan(0.1 - 0.03);
  expect(usages[0]!.cpuSeconds).toBeLessThan(cpuSeconds() - usedBefore + 0.03);
  expect(usages[1]).toBeUndefined();
});

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function burnCpu(seconds: number): void {
  const end = cpuSeconds() + seconds;
  while (cpuSeconds() < end);
}
