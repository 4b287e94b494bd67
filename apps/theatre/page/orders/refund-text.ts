import type { ticketing } from "../../client/index.ts";
import { money } from "./order-texts.ts";

export type RefundParts = ticketing.RefundMade["parts"];

const INSTRUCTIONS: Readonly<Record<ticketing.PaymentWay, string>> = {
  cash: "in cash: pay it from the drawer",
  terminal: "to the card: enter it at the terminal",
  card: "to the card that paid",
  transfer: "by bank transfer: it waits under Accounting",
  account: "to the customer's account",
  prepaid: "to the gift card",
};

/** Divides a refund by payment method. Before version 5, a reply names only its cash and one other method. */
export function partsOf({
  parts,
  amount,
  way = "account",
  cashAmount = 0,
}: ticketing.RefundMade): RefundParts {
  if (parts.length > 0) return parts;
  return [
    { way, amount: amount - cashAmount },
    ...(cashAmount > 0 ? [{ way: "cash", amount: cashAmount } as const] : []),
  ];
}

/** Tells the clerk what to pay, and how. */
export function refundText(parts: RefundParts, assetId: number | undefined): string {
  const sums = new Map<ticketing.PaymentWay, number>();
  for (const { way, amount } of parts) sums.set(way, (sums.get(way) ?? 0) + amount);
  if (parts.length > 0 && parts.every(({ amount }) => amount === 0)) {
    return "The tickets are returned. There is nothing to pay back.";
  }
  return Array.from(sums, ([way, amount]) => `Refunded ${money(amount, assetId)} ${INSTRUCTIONS[way]}.`).join(
    " ",
  );
}
