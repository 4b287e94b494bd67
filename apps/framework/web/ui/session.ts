import { type Asset, readTypedAmount } from "@lockstep/gateway/client";
import { accountId, assets, isOperator, roles } from "@lockstep/web/page/session/reference-data.ts";
import { shortAmountText } from "@lockstep/web/page/units/decimal.ts";
import { momentText } from "@lockstep/web/page/units/time.ts";

export interface Session {
  /** Account that the user has selected; 0 for a user without one. */
  readonly accountId: number;
  readonly isOperator: boolean;
  readonly roles: readonly string[];
  readonly assets: ReadonlyMap<number, Asset>;
}

/** Describes the signed-in user, and renders the component again when that changes. */
export function useSession(): Session {
  return {
    accountId: accountId.value,
    isOperator: isOperator.value === true,
    roles: roles.value ?? [],
    assets: assets.value,
  };
}

/** Formats minor units with their asset: `1,250.00 USD`. */
export function formatAmount(minorUnits: number, assetId: number): string {
  const asset = assets.value.get(assetId);
  return asset === undefined ? "–" : `${shortAmountText(minorUnits, asset)} ${asset.code}`;
}

/** Converts a typed decimal to minor units. @throws an error that a `Form` shows to the user */
export function parseAmount(text: string, assetId: number): number {
  const asset = assets.peek().get(assetId);
  if (asset === undefined) throw new RangeError(`There is no asset ${assetId}.`);
  return readTypedAmount(asset, text);
}

/** Formats cluster time as local time or UTC, as the user has chosen. */
export function formatTime(timeUs: number): string {
  return momentText(timeUs);
}
