import type { exchange, Market } from "@lockstep/trading/client";
import type { Fields } from "../codec/message.ts";
import { type FieldName, Tag } from "../dictionary/fields.ts";
import { OrdType } from "../dictionary/values.ts";
import {
  checkCurrencies,
  OrderRefusal,
  readCustomFields,
  readLots,
  readSide,
  readTicks,
  UNSUPPORTED,
} from "./order-terms.ts";

type Twap = Omit<exchange.PlaceTwap, "accountId">;
type Ladder = Omit<exchange.PlaceLadder, "accountId">;

/** Values of TargetStrategy. */
const TWAP = "1000";
const LADDER = "1001";

/** Fields that only an algo order has. */
export const CHILD_TERMS: readonly number[] = [
  Tag.TargetStrategy,
  Tag.PartCount,
  Tag.DurationSeconds,
  Tag.LastPartPx,
];
/** Fields of an algo order that its reports repeat. */
export const ALGO_TERMS: ReadonlySet<number> = new Set([
  Tag.Side,
  Tag.OrdType,
  Tag.OrderQty,
  Tag.CustomFields,
  Tag.Price,
  ...CHILD_TERMS,
]);

/** Terms that the exchange sets itself for the parts, or does not allow. */
const OF_SINGLE_ORDERS: readonly FieldName[] = [
  "ExecInst",
  "MaxFloor",
  "CashOrderQty",
  "StopPx",
  "PegOffsetValue",
  "TrailsFromPx",
  "TriggerPriceType",
  "ExpireTime",
  "ExpireDate",
  "SelfTradePrevention",
];

export const isTwap = <Given extends Twap | Ladder>(terms: Given): terms is Given & Twap =>
  "durationUs" in terms;

/** Reads the terms of a TWAP or ladder. @throws OrderRefusal, UnitError */
export function readAlgoTerms(message: Fields, market: Market): Twap | Ladder {
  const strategy = message.get(Tag.TargetStrategy);
  if (strategy !== TWAP && strategy !== LADDER) {
    throw new OrderRefusal(UNSUPPORTED, "an algo order needs TargetStrategy 1000 (TWAP) or 1001 (ladder)");
  }
  const [kind, own, other] =
    strategy === TWAP
      ? (["a TWAP", ["DurationSeconds"], "LastPartPx"] as const)
      : (["a ladder", ["Price", "LastPartPx"], "DurationSeconds"] as const);
  const missing = (["OrderQty", "PartCount", ...own] as const).find(
    (name) => message.get(Tag[name]) === undefined,
  );
  if (missing !== undefined) throw new OrderRefusal(UNSUPPORTED, `${kind} needs ${missing}`);
  const surplus = [...OF_SINGLE_ORDERS, other].find((name) => message.get(Tag[name]) !== undefined);
  if (surplus !== undefined) throw new OrderRefusal(UNSUPPORTED, `${kind} has no ${surplus}`);
  // Order systems send Day with every order, which a TWAP's duration replaces.
  if (!["1", strategy === TWAP ? "0" : "1"].includes(message.get(Tag.TimeInForce) ?? "1")) {
    throw new OrderRefusal(UNSUPPORTED, `${kind} has no TimeInForce ${message.get(Tag.TimeInForce)}`);
  }
  checkCurrencies(message, market);
  const priceTicks = readTicks(message, Tag.Price, market);
  if (message.get(Tag.OrdType) !== (priceTicks === undefined ? OrdType.Market : OrdType.Limit)) {
    throw new OrderRefusal(UNSUPPORTED, `${kind} has OrdType 2 with a Price, and 1 without`);
  }
  const customFields = readCustomFields(message);
  const terms = {
    marketId: market.marketId,
    side: readSide(message),
    quantityLots: readLots(message, Tag.OrderQty, market)!,
    partCount: Number(message.get(Tag.PartCount)),
    ...(customFields && { customFields }),
  };
  if (strategy !== TWAP) {
    return { ...terms, priceTicks: priceTicks!, toPriceTicks: readTicks(message, Tag.LastPartPx, market)! };
  }
  const durationUs = Number(message.get(Tag.DurationSeconds)) * 1_000_000;
  return { ...terms, durationUs, ...(priceTicks === undefined ? {} : { priceTicks }) };
}
