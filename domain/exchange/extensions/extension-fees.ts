import type { Accounts } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { EXTENSIONS } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { fillOf } from "./hook-subjects.ts";
import type { OrderHooks } from "./order-hooks.ts";

/**
 * Corrects the fees of a trade that is settled at the accounts' rates, to those that extensions return. Each correction is a
 * transfer between the trader and the fee account, from a free balance: no hook can create money, overdraw an account or
 * touch the holds of other orders.
 */
export class ExtensionFees {
  constructor(
    private readonly accounts: Accounts,
    private readonly pool: OrderPool,
    private readonly hooks: OrderHooks,
  ) {}

  /** @param amounts the notional, the maker's fee and the taker's fee. It gets the fees that were paid; a rebate is negative */
  correct(
    maker: number,
    taker: number,
    priceTicks: number,
    quantityLots: number,
    amounts: Float64Array,
    market: Market,
    context: Context,
  ): void {
    const executed = { priceTicks, quantityLots, notional: amounts[0] };
    const ask = (slot: number, liquidity: "maker" | "taker", standard: number): number => {
      const fill = fillOf({ ...this.hooks.partyOf(slot, standard), liquidity }, executed, market);
      this.hooks.fee.tell(fill, context);
      return boundedFee(fill.feeAmount, standard, executed.notional, context);
    };
    const sides = [
      { slot: maker, at: 1, wanted: ask(maker, "maker", amounts[1]) },
      { slot: taker, at: 2, wanted: ask(taker, "taker", amounts[2]) },
    ];
    // Higher fees come first, so that they can pay for the other side's rebate.
    if (sides[0].wanted < amounts[1]) sides.reverse();
    for (const { slot, at, wanted } of sides) amounts[at] = this.move(slot, amounts[at], wanted, market);
  }

  /** @returns the fee that the order has paid in the end */
  private move(slot: number, standard: number, wanted: number, { rules }: Market): number {
    const { accounts, pool } = this;
    const { feeAccountId, quoteAssetId } = rules;
    const [from, to] =
      wanted > standard ? [pool.account(slot), feeAccountId] : [feeAccountId, pool.account(slot)];
    const amount = Math.min(Math.abs(wanted - standard), accounts.freeOf(from, quoteAssetId));
    if (amount === 0) return standard;
    const code = accounts.transfer(from, to, quoteAssetId, amount);
    invariant(code === 0);
    const fee = wanted > standard ? standard + amount : standard - amount;
    pool.addFee(slot, Math.max(0, fee) - standard, pool.feeResidual(slot));
    return fee;
  }
}

/** Bounds a fee and a rebate by the notional. Older versions have no field for a rebate. */
export function boundedFee(wanted: number, standard: number, notional: number, { version }: Context): number {
  return Math.max(version < EXTENSIONS ? 0 : -notional, Math.min(wanted, Math.max(notional, standard)));
}
