import type { exchange, LockstepError } from "../../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { QUESTION_MS } from "@lockstep/web/page/controls/repeated-presses.ts";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import type { Market } from "../../markets.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { readDateTime } from "@lockstep/web/page/units/time.ts";
import type { CheckedOrder, Prices } from "./order-check.ts";
import { orderRefusal } from "./order-refusal.ts";
import { draft } from "./order-draft.ts";

export interface Outcome {
  /** A refusal has the colour of all complaints. */
  readonly tone: "buy" | "complaint" | "dim";
  readonly text: string;
}

/** Outcome of the last order. */
export const outcome: Signal<Outcome | undefined> = signal();
export const isSending: Signal<boolean> = signal(false);

/** Time at which the form last asked about a far price. */
let askedMs = 0;

const farPrice = import("./far-price.ts");
const customFields = import("./order-fields.ts");

/**
 * Sends the order of the form; does nothing while it is incomplete. An order far from the market is sent the second
 * time.
 */
export async function sendOrder(market: Market, checked: CheckedOrder, prices: Prices): Promise<void> {
  const from = client.peek();
  if (!checked.isComplete || isSending.peek() || from === undefined) return;
  const doubt = (await farPrice).farPriceText(draft.values, checked, prices, market);
  const question = doubt && `${doubt} Send it again to confirm it.`;
  const isAnswer = outcome.peek()?.text === question && performance.now() - askedMs >= QUESTION_MS;
  if (question !== undefined && !isAnswer) {
    askedMs = performance.now();
    outcome.value = { tone: "complaint", text: question };
    return;
  }
  const order = { ...orderOf(market, checked), ...(await customFields).orderFields.request };
  if (order.timeInForce === "goodTillDate" && Number.isNaN(order.expiresAtUs)) {
    outcome.value = { tone: "complaint", text: "Enter the date until which the order is valid." };
    return;
  }
  isSending.value = true;
  outcome.value = { tone: "dim", text: "Sending…" };
  try {
    const { takeProfit, stopLoss } = checked.values;
    const text =
      takeProfit === undefined || stopLoss === undefined
        ? placedText(market, order, await from.command("exchange.place-order", order))
        : bracketText(
            market,
            order,
            await from.command("exchange.place-bracket", {
              ...order,
              takeProfitPriceTicks: takeProfit,
              stopPriceTicks: stopLoss,
            }),
          );
    outcome.value = { tone: "buy", text };
    draft.ocoOrderId.value = "";
  } catch (error) {
    outcome.value = { tone: "complaint", text: orderRefusal(error as LockstepError, market, order.side) };
  } finally {
    isSending.value = false;
  }
}

function orderOf({ marketId }: Market, { values }: CheckedOrder): exchange.PlaceOrder {
  const { price, quantity = 0, amount, trigger, distance, trailsFrom, visible } = values;
  const isMarket = price === undefined;
  const lasting = isMarket ? "immediateOrCancel" : draft.lasting.peek();
  const isPart = lasting === "day" || lasting === "opening" || lasting === "closing";
  const ocoOrderId = draft.ocoOrderId.peek();
  const waiting = draft.waiting.peek();
  const triggerSide = draft.type.peek() === "stop" ? draft.triggerSide.peek() : "";
  return {
    accountId: accountId.peek(),
    marketId,
    side: draft.side.peek(),
    type: isMarket ? "market" : "limit",
    timeInForce: isPart ? "goodTillCancelled" : lasting,
    selfTradePrevention: "cancelNewest",
    postOnly: draft.type.peek() === "limit" && draft.postOnly.peek(),
    quantityLots: quantity,
    ...(price !== undefined && { priceTicks: price }),
    ...(amount !== undefined && { quoteAmount: amount }),
    ...(visible !== undefined && { visibleLots: visible }),
    ...(trigger !== undefined && {
      trigger: waiting === "takeProfit" ? waiting : "stop",
      triggerPriceTicks: trigger,
    }),
    ...(distance !== undefined && { trigger: "stop", trailingTicks: distance }),
    ...(trailsFrom !== undefined && { trailsFromPriceTicks: trailsFrom }),
    ...(triggerSide !== "" && { triggerSide }),
    ...(isPart && { validFor: lasting }),
    ...(lasting === "goodTillDate" && {
      expiresAtUs: readDateTime(draft.expiresAt.peek()),
    }),
    ...(ocoOrderId !== "" && { insteadOfOrderId: ocoOrderId }),
  };
}

function placedText(market: Market, { side }: exchange.PlaceOrder, placed: exchange.OrderPlaced): string {
  const { units } = market;
  const { remainingLots, status } = placed;
  const rest = `${units.quantityText(remainingLots)} ${units.base}`;
  if (status === "waiting") return `Waits for its price: ${rest}.`;
  if (status === "open") return `In the book: ${rest}.`;
  const done = doneText(market, side, placed);
  if (status === "filled") return `${done}.`;
  if (status === "partlyFilled") return `${done}; ${rest} in the book.`;
  return placed.executedLots > 0
    ? `${done}; the rest was cancelled.`
    : "Cancelled: nothing is on offer at this price now.";
}

function bracketText(market: Market, { side }: exchange.PlaceOrder, placed: exchange.BracketPlaced): string {
  const { status, executedLots } = placed;
  if (status === "cancelled") return "Cancelled: nothing is on offer at this price now.";
  const done = executedLots === 0 ? "In the book" : doneText(market, side, placed);
  return `${done}, with a take-profit and a stop-loss order behind it.`;
}

function doneText(
  { units }: Market,
  side: exchange.Side,
  { executedLots, quoteAmount }: Pick<exchange.OrderPlaced, "executedLots" | "quoteAmount">,
): string {
  const verb = side === "buy" ? "Bought" : "Sold";
  return `${verb} ${units.quantityText(executedLots)} ${units.base} for ${units.amountText(quoteAmount)} ${units.quote}`;
}
