import { flag, number, since, type StateOf, text } from "../../contract/services/state/stored-entity.ts";
import { WIDER_STATE } from "../exchange-versions.ts";
import { PRICE_TICKS_MAX } from "./price-ladder.ts";

const MILLION = 1_000_000;
/** A tenth. With this bound, the fee of a sale never exceeds the sale, whatever rounding carries over. */
export const FEE_PPM_MAX = 100_000;
/** Longest interruption: one day. */
const INTERRUPTION_US_MAX = 86_400_000_000;
export const QUANTITY_LOTS_MAX = 0x7fff_ffff;
/** Maximum number of orders that one command cancels and one reply lists. */
export const OPEN_ORDERS_MAX = 10_000;

/**
 * Rules of a market, which commands change, in the order of the contract and of snapshots. Units and meanings are those of the
 * contract.
 */
export const ruleFields = {
  symbol: text,
  baseAssetId: number,
  quoteAssetId: number,
  feeAccountId: number,
  lotSize: number,
  tickSize: number,
  referencePriceTicks: number,
  priceBandPpm: number,
  minimumQuantityLots: number,
  maximumQuantityLots: number,
  minimumNotional: number,
  maximumNotional: number,
  openOrdersMax: number,
  makerFeePpm: number,
  takerFeePpm: number,
  /** Rules that only some markets have; messages of other markets leave them out. */
  interruptionUs: since(WIDER_STATE, number, 0),
  maximumPositionLots: since(WIDER_STATE, number, 0),
  showsOrders: since(WIDER_STATE, flag, false),
  unfilledOrdersMax: since(WIDER_STATE, number, 0),
};
export type MarketRules = StateOf<typeof ruleFields>;

const noLaterRules = { interruptionUs: 0, maximumPositionLots: 0, showsOrders: false, unfilledOrdersMax: 0 };
type LaterRules = typeof noLaterRules;
const laterRuleNames = Object.keys(noLaterRules) as (keyof LaterRules)[];

/** Rules in the form that messages have. */
export type ToldRules = Omit<MarketRules, keyof LaterRules> & {
  [Name in keyof LaterRules]?: LaterRules[Name] | undefined;
};

/**
 * Copies the rules of a message. Every field is named, so that the rules of all markets have one shape: V8
 * looks up fields by name in objects of many shapes.
 */
export function rulesFrom(told: ToldRules): MarketRules {
  return {
    symbol: told.symbol,
    baseAssetId: told.baseAssetId,
    quoteAssetId: told.quoteAssetId,
    feeAccountId: told.feeAccountId,
    lotSize: told.lotSize,
    tickSize: told.tickSize,
    referencePriceTicks: told.referencePriceTicks,
    priceBandPpm: told.priceBandPpm,
    minimumQuantityLots: told.minimumQuantityLots,
    maximumQuantityLots: told.maximumQuantityLots,
    minimumNotional: told.minimumNotional,
    maximumNotional: told.maximumNotional,
    openOrdersMax: told.openOrdersMax,
    makerFeePpm: told.makerFeePpm,
    takerFeePpm: told.takerFeePpm,
    interruptionUs: told.interruptionUs ?? 0,
    maximumPositionLots: told.maximumPositionLots ?? 0,
    showsOrders: told.showsOrders ?? false,
    unfilledOrdersMax: told.unfilledOrdersMax ?? 0,
  };
}

export function toldRules(rules: MarketRules): ToldRules {
  const told: Partial<MarketRules> = { ...rules };
  for (const name of laterRuleNames) if (rules[name] === noLaterRules[name]) delete told[name];
  return told as ToldRules;
}

/**
 * Finds an invalid rule. The caller checks accounts and assets.
 * @returns the index of the rule in `ruleFields`; -1 if all are valid
 */
export function wrongRule(rules: MarketRules): number {
  const wrong: Partial<Record<keyof MarketRules, boolean>> = {
    symbol: rules.symbol === "",
    quoteAssetId: rules.baseAssetId === rules.quoteAssetId,
    lotSize: rules.lotSize === 0,
    tickSize: rules.tickSize === 0,
    referencePriceTicks: rules.referencePriceTicks > PRICE_TICKS_MAX,
    priceBandPpm: rules.priceBandPpm > MILLION,
    minimumQuantityLots: rules.minimumQuantityLots === 0,
    maximumQuantityLots:
      rules.maximumQuantityLots < rules.minimumQuantityLots || rules.maximumQuantityLots > QUANTITY_LOTS_MAX,
    maximumNotional: rules.maximumNotional < rules.minimumNotional,
    openOrdersMax: rules.openOrdersMax > OPEN_ORDERS_MAX,
    makerFeePpm: rules.makerFeePpm > FEE_PPM_MAX,
    takerFeePpm: rules.takerFeePpm > FEE_PPM_MAX,
    interruptionUs: rules.interruptionUs > INTERRUPTION_US_MAX,
  };
  return Object.keys(ruleFields).findIndex((name) => wrong[name as keyof MarketRules] === true);
}
