import { execFileSync } from "node:child_process";
import { mkdtempSync, rmdirSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { makeDeposits, statementAt } from "@lockstep/test-kit/processes/deposits";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { expect, test } from "vitest";

const MIB = 2 ** 20;
/** Free space that is too small for the rows, but enough for the log. */
const FREE_BYTES = 40 * MIB;

/** Mounts a small disk; undefined if this user may not mount one. */
function mountDisk(): string | undefined {
  const disk = mkdtempSync(join(tmpdir(), "lockstep-disk-"));
  try {
    execFileSync("mount", ["-t", "tmpfs", "-o", "size=500m", "tmpfs", disk], { stdio: "ignore" });
    return disk;
  } catch {
    rmdirSync(disk);
    return undefined;
  }
}

test("while the disk is full commands are answered, and their rows come when there is room", async (context) => {
  const disk = mountDisk();
  if (disk === undefined) return context.skip("only root may mount a disk");
  try {
    const node = await NodeProcess.start({ data: disk, args: ["--disk-reserve", "10M"] });
    await makeDeposits(node, [3]);
    expect(await statementAt(node)).toHaveLength(2); // With the deposit of the demo.
    const { bavail, bsize } = statfsSync(disk);
    writeFileSync(join(disk, "filler"), new Uint8Array(bavail * bsize - FREE_BYTES));
    await makeDeposits(node, [1, 2]);
    rmSync(join(disk, "filler"));
    await until(async () => (await statementAt(node)).length === 4, "the rows of the full disk");
  } finally {
    await stopProcesses();
    execFileSync("umount", [disk]);
    rmdirSync(disk);
  }
});
