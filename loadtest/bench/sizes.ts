import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { EXTERNAL_ACCOUNT } from "@lockstep/domain/accounts/accounts";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { table } from "./table.ts";

/** Functions that measure the memory that each of many equal objects takes in a node, by the objects' name. */
export type Sizes = Readonly<Record<string, (count: number) => number>>;

export function bytesOfAccount(count: number): number {
  return bytesOfEach(count, () => {
    const ledger = new Ledger();
    ledger.createAsset({ code: "SHARE", decimals: 0 });
    ledger.createAsset({ code: "MONEY", decimals: 2 });
    for (let n = 0; n < count; n++) {
      const accountId = ledger.openAccount(n);
      ledger.transfer(EXTERNAL_ACCOUNT, accountId, 1, 1_000);
      ledger.transfer(EXTERNAL_ACCOUNT, accountId, 2, 1_000);
    }
    return ledger;
  });
}

export function sizesText(sizes: Readonly<Record<string, number>>): string {
  return table(
    ["in memory", "bytes each"],
    Object.entries(sizes).map(([name, bytes]) => [name, `${Math.round(bytes)}`]),
  );
}

/** @param make returns an object that holds the measured ones, so that they exist when the memory is read */
export function bytesOfEach(count: number, make: () => unknown): number {
  const before = usedBytes();
  const made = make();
  const bytes = usedBytes() - before;
  if (made === undefined) throw new Error("nothing was made");
  return bytes / count;
}

function usedBytes(): number {
  // The memory of arrays that one collection finds to be garbage is released with the next one.
  for (let n = 0; n < 3; n++) collectGarbage();
  const { arrayBuffers, heapUsed } = process.memoryUsage();
  return arrayBuffers + heapUsed;
}

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;
