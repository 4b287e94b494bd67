// One number for an account and an asset, as snapshots and timers need it. From the highest bit on, it has 19 bits
// of the asset's id, 26 for the account's, and the lowest 8 of the asset's. So the first 255 assets have the keys
// that versions 1 to 4 stored.

/** Upper bounds of the ids that a key has room for, exclusive. */
export const ACCOUNT_IDS_END: number = 2 ** 26;
export const ASSET_IDS_END: number = 2 ** 27;

const LOW = 256;
const HIGH = LOW * ACCOUNT_IDS_END;

export function balanceKey(accountId: number, assetId: number): number {
  return Math.floor(assetId / LOW) * HIGH + accountId * LOW + (assetId % LOW);
}

export function accountInKey(key: number): number {
  return Math.floor((key % HIGH) / LOW);
}

export function assetInKey(key: number): number {
  return Math.floor(key / HIGH) * LOW + (key % LOW);
}
