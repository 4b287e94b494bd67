import {
  ACCOUNTS_HOOKS,
  type AccountsHooks,
  type AccountsRequests,
  offeredWithAccounts,
} from "../../accounts/accounts-hooks.ts";
import type { CustomValues } from "../../contract/contract.ts";
import type { Refusal } from "../../contract/services/declaration/declaration.ts";
import type { Extensible } from "../../contract/services/extensions/extension-declaration.ts";
import type { RequestsOf } from "../../contract/services/extensions/product-requests.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { exchangeCodecs } from "../exchange-messages.ts";
import { EXTENSIONS } from "../exchange-versions.ts";

/** Hooks of the exchange. Amounts are minor units of the market's quote asset. */
export interface ExchangeHooks extends AccountsHooks {
  /** Runs when an order that enters or grows has passed the exchange's own checks, before it trades. */
  beforeOrder(order: IncomingOrder): Refusal;
  /** Returns the fee of one side of a trade, or nothing to keep `feeAmount`. A negative fee is a rebate. */
  fee(fill: Fill): number;
  afterTrade(trade: Trade<Party & WithCustomFields>): void;
  afterBust(trade: Trade): void;
  /** Runs when an order is filled, cancelled or expired. */
  afterClose(order: ClosedOrder): void;
}

export type ExchangeRequests = AccountsRequests & RequestsOf<typeof exchangeContract>;

export const exchangeExtensible: Extensible<ExchangeHooks, ExchangeRequests> = {
  services: ["exchange", "accounts"],
  hooks: ["beforeOrder", "fee", "afterTrade", "afterBust", "afterClose", ...ACCOUNTS_HOOKS],
  needs: { exchange: EXTENSIONS },
  requests: offeredWithAccounts(exchangeContract, exchangeCodecs, [
    "exchange.market",
    "exchange.top-of-book",
    "exchange.open-orders",
    "exchange.account-terms",
  ]),
};

/** Way in which an order enters or grows. An order that waits is seen when it is placed, and again as "trigger". */
export type OrderCause = "place" | "amend" | "replace" | "quote" | "bracket" | "algo" | "trigger";
export type SideName = "buy" | "sell";

interface InMarket {
  readonly marketId: number;
  readonly symbol: string;
  /** Asset in which the amounts are counted. */
  readonly quoteAssetId: number;
}

interface WithCustomFields {
  readonly customFields: CustomValues;
}

export interface IncomingOrder extends InMarket, WithCustomFields {
  readonly cause: OrderCause;
  /** Undefined for a new order. */
  readonly orderId: number | undefined;
  readonly accountId: number;
  readonly side: SideName;
  /** Limit price; undefined for a market order. */
  readonly priceTicks: number | undefined;
  /** Open quantity, after the amendment if there is one. */
  readonly quantityLots: number;
  /** Part of `quantityLots` that this request adds: 0 for a trigger, negative if an amendment also shrinks the order. */
  readonly addedLots: number;
  /** Price times open quantity. A market order counts at the prices in the book, or at its trigger price while it waits. */
  readonly notional: number;
  /** True if it waits for a trigger or for another order, and cannot trade yet. */
  readonly isWaiting: boolean;
  /** True for the stop loss and the take profit of a bracket: rejecting them leaves a position unprotected. */
  readonly isBracketLeg: boolean;
}

interface Executed extends InMarket {
  readonly priceTicks: number;
  readonly quantityLots: number;
  /** Price times quantity. */
  readonly notional: number;
}

export interface Party {
  readonly accountId: number;
  readonly orderId: number;
  readonly side: SideName;
  /** Negative for a rebate. */
  readonly feeAmount: number;
}

/** One side of a trade. `feeAmount` is the fee at the account's rate, or the result of an earlier extension. */
export interface Fill extends Executed, Party, WithCustomFields {
  readonly liquidity: "maker" | "taker";
}

export interface Trade<Side = Party> extends Executed {
  readonly tradeId: number;
  readonly maker: Side;
  readonly taker: Side;
}

export interface ClosedOrder extends InMarket, WithCustomFields {
  readonly orderId: number;
  readonly accountId: number;
  readonly side: SideName;
  readonly status: "filled" | "cancelled" | "expired";
  /** Limit price; undefined for a market order. */
  readonly priceTicks: number | undefined;
  readonly quantityLots: number;
  readonly executedLots: number;
  /** Sum of price times quantity of its fills. */
  readonly executedNotional: number;
}
