import type { accounts, LockstepApi } from "../lockstep-api.ts";
import type { Requester } from "../requests/requester.ts";
import { allAssets } from "./all-rows.ts";
import { writeDecimal } from "./decimals.ts";
import { Grid } from "./grid.ts";
import { findNamed } from "./names.ts";

/** An asset that accounts can hold; its amounts are counted in minor units. */
export type Asset = accounts.AssetList["assets"][number];

/** All assets of a cluster, by code or id. */
export class Assets {
  constructor(readonly all: readonly Asset[]) {}

  static async load(client: Pick<Requester<LockstepApi>, "query">): Promise<Assets> {
    return new Assets(await allAssets(client));
  }

  /** @throws LockstepError UNKNOWN_ASSET with the known codes */
  asset(name: string | number): Asset {
    return findNamed("asset", name, this.all, ({ assetId, code }) => [assetId, code]);
  }
}

/** Writes an amount in minor units as a decimal, such as `250.00`. */
export function writeAmount(asset: Pick<Asset, "decimals">, minorUnits: number): string {
  return writeDecimal(minorUnits, asset.decimals);
}

/** Reads a program's decimal, such as `10.50`, as minor units. @throws UnitError */
export function readAmount(
  asset: Pick<Asset, "code" | "decimals"> & Partial<Asset>,
  text: string | number,
): number {
  return gridOf(asset).read(text);
}

/** Reads what a person has typed, such as `1 250,50 EUR`, as minor units. @throws UnitError, also if it is ambiguous */
export function readTypedAmount(
  asset: Pick<Asset, "code" | "decimals"> & Partial<Asset>,
  text: string,
): number {
  return gridOf(asset).readTyped(text);
}

const gridOf = ({ decimals, code }: Pick<Asset, "code" | "decimals">): Grid =>
  new Grid("amount", 1n, 1n, decimals, code);
