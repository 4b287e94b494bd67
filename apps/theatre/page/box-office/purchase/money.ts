import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { amountText } from "@lockstep/web/page/units/decimal.ts";
import type { ShowFeed } from "../show-feed.ts";

/** Formats an amount in the show's asset: `65.00 USD`. */
export function moneyText({ show }: ShowFeed, minorUnits: number): string {
  const asset = assets.value.get(show.assetId);
  return asset === undefined ? "" : `${amountText(minorUnits, asset)} ${asset.code}`;
}

const COLOURS = 4;

/** Selects a category's colour; with more categories than colours, the colours repeat. */
export const priceColour = (category: number): number => 1 + ((category - 1) % COLOURS);
