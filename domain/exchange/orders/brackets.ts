import { number, numbers, oneOf, type StateOf } from "../../contract/services/state/stored-entity.ts";
import type { Message, SelfTradePrevention, Side } from "../exchange-messages.ts";

/** Fields of a bracket, in the order of snapshots. */
export const bracketFields = {
  accountId: number,
  marketId: number,
  /** Side of the bracket legs. */
  side: oneOf<Side>(),
  selfTradePrevention: oneOf<SelfTradePrevention>(),
  stopPriceTicks: number,
  /** One more than the side of the book whose best price triggers the stop; 0 for the last trade. */
  stopTriggerSide: number,
  /** Price as the client has last amended it. */
  takeProfitPriceTicks: number,
  /** Bought lots, without those of busted trades. */
  bought: number,
  sold: number,
  /** Ids of the entry, then of all its bracket legs, of which the last two may be open. */
  orderIds: numbers("orderId", "ordersCount"),
};

/**
 * An entry and its bracket legs, which protect the lots that it has bought: a limit order takes the profit,
 * and a stop limits the loss.
 */
export type Bracket = StateOf<typeof bracketFields>;

/** Client's id and name of an order. */
export type ClientIds = Pick<Message<"PlaceOrder">, "clientOrderId" | "clientOrderName">;

export interface LegIds {
  readonly takeProfit: ClientIds;
  readonly stop: ClientIds;
}

/** The legs of a bracket, as the client requests them. */
export interface BracketExits {
  readonly takeProfitPriceTicks: number;
  readonly stopPriceTicks: number;
  readonly stopTriggerSide?: Side | undefined;
  readonly ids: LegIds;
}

/** Number of noted ids after which the exchange looks for brackets to forget. */
const SWEPT_AT = 4_096;

/**
 * Brackets by the ids of their orders, including closed ones: a busted trade changes the quantity to protect.
 * Cold.
 */
export class Brackets {
  private readonly byOrder = new Map<number, Bracket>();

  /** Returns the bracket of an order; undefined if it has none, or if its client has ended the protection. */
  of(orderId: number): Bracket | undefined {
    return this.byOrder.get(orderId);
  }

  /** Notes a bracket, or its new orders. @returns true if it is time to forget some */
  add(bracket: Bracket): boolean {
    const { size } = this.byOrder;
    for (const orderId of bracket.orderIds) this.byOrder.set(orderId, bracket);
    return Math.floor(size / SWEPT_AT) < Math.floor(this.byOrder.size / SWEPT_AT);
  }

  /** Forgets the brackets whose orders are all over. */
  forget(isOver: (orderId: number) => boolean): void {
    for (const bracket of this.all()) if (bracket.orderIds.every(isOver)) this.end(bracket);
  }

  /** Removes a bracket whose protection the client has ended for good. */
  end({ orderIds }: Bracket): void {
    for (const orderId of orderIds) this.byOrder.delete(orderId);
  }

  /** Lists the brackets in the order of their entries. */
  all(): Bracket[] {
    return [...new Set(this.byOrder.values())].toSorted((a, b) => a.orderIds[0] - b.orderIds[0]);
  }

  /** Copies the brackets, so that no later command changes the copy. */
  copyState(): Bracket[] {
    return this.all().map((each) => ({ ...each, orderIds: [...each.orderIds] }));
  }

  adoptState(brackets: readonly Bracket[]): void {
    for (const bracket of brackets) this.add(bracket);
  }
}
