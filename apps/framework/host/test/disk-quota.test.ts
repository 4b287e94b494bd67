import { tmpdir } from "node:os";
import { setImmediate as turn } from "node:timers/promises";
import { expect, test } from "vitest";
import type { KeptRows } from "../history/rows/kept-rows.ts";
import { DiskQuota } from "../history/rows/disk-quota.ts";

test("rows that were closed while the disk was looked at are not touched again", async () => {
  let sizes = 0;
  const size = (): object => ({ usedBytes: sizes++, fileBytes: 0 });
  const rows = { size } as unknown as KeptRows;
  const options = { rows, directory: tmpdir(), size: undefined, diskReserve: undefined, notice: () => {} };

  await new DiskQuota({ ...options, goOn: () => undefined }).make();
  expect(sizes).toBe(1);

  await new Promise<void>((stopped) => {
    const goOn = (): Promise<void> => {
      stopped();
      return new Promise(() => {});
    };
    void new DiskQuota({ ...options, goOn }).make();
  });
  await turn();
  expect(sizes).toBe(1);
});
