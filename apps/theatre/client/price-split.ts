import type { LockstepApi, Requester, ticketing } from "./index.ts";

/** What a gift card pays of some holds, and what is left, in minor units. */
export interface PriceSplit {
  /** Money of the card, which may exceed the price. */
  readonly balance: number;
  readonly prepaidAmount: number;
  /** The rest, after the card and the order's deposits. */
  readonly dueAmount: number;
  /** False before version 6, when only a card payment uses the split, and no command takes `minimumAmount` or `dueAmount`. */
  readonly isBinding: boolean;
}

type Holds = readonly Pick<ticketing.HoldDetails, "holdId" | "amount">[];

/**
 * Asks how the office would divide the price of a cart or of a sale at the counter.
 *
 * @param minimumAmount smallest charge of the payment service, if that pays the rest
 * @throws the rejection that a payment would get, such as for an unknown card
 */
export async function priceSplitOf(
  office: Pick<Requester<LockstepApi>, "query">,
  held: Holds,
  minimumAmount?: number,
): Promise<PriceSplit> {
  const holds = held.map(({ holdId }) => ({ holdId }));
  try {
    const {
      balance,
      prepaidAmount = 0,
      dueAmount,
    } = await office.query("ticketing.prepayment", { holds, minimumAmount });
    return dueAmount === undefined
      ? estimatedSplit(held, balance)
      : { balance, prepaidAmount, dueAmount, isBinding: true };
  } catch (error) {
    const { code } = error as { readonly code?: string };
    if (code !== "UNSUPPORTED" && code !== "INVALID_MESSAGE") throw error;
    return minimumAmount === undefined ? estimatedSplit(held) : priceSplitOf(office, held);
  }
}

/** Stands in for a split that the office has not made. */
export function estimatedSplit(held: Holds, balance: number = 0): PriceSplit {
  const price = held.reduce((sum, { amount }) => sum + amount, 0);
  const prepaidAmount = Math.min(price, balance);
  return { balance, prepaidAmount, dueAmount: price - prepaidAmount, isBinding: false };
}
