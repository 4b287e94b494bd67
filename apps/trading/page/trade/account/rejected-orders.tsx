import type { JSX } from "preact";
import { RejectionList } from "@lockstep/web/page/rejections/rejection-list.tsx";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import type { exchange } from "../../../client/index.ts";
import { markets } from "../../markets.ts";

/** The account's rejected orders, amendments and cancels. */
export function RejectedOrders(): JSX.Element {
  return <RejectionList accountId={accountId.value} describe={orderText} />;
}

/** Writes `buy 0.25 BTC-USD at 64,500.00`, as far as the command has these terms. */
function orderText({ marketId, side, quantityLots, priceTicks }: Partial<exchange.PlaceOrder>): string {
  const { symbol, units } = markets.value.find((market) => market.marketId === marketId) ?? {};
  const quantity = quantityLots ? units?.quantityText(quantityLots) : undefined;
  const price = priceTicks && units && `at ${units.priceText(priceTicks)}`;
  return [side, quantity, symbol, price].filter(Boolean).join(" ");
}
