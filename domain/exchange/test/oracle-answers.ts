import { Role } from "../../contract/context.ts";
import type { Message, Outcome, Scenario } from "../../contract/test/scenario.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { OrderType, SelfTradePrevention, type Side, TimeInForce } from "../exchange-messages.ts";
import { CHECKED_LINKS, WHOLE_REPLIES } from "../exchange-versions.ts";
import { opposite } from "../orders/order.ts";
import type { CoverageCount } from "./coverage-count.ts";
import type { NaiveExchange } from "./naive-exchange/naive-exchange.ts";
import { crosses, isShown, type NaiveOrder } from "./naive-exchange/naive-order.ts";
import type { Fields } from "./naive-exchange/naive-reply.ts";
import { OPERATOR } from "./oracle-commands.ts";
import { same } from "./order-follower.ts";

const checkedFields = Object.keys(exchangeContract.queries.CheckOrder.fields);

/**
 * Compares the reply to an order with its forecast before, and with its retries afterwards. The naive exchange gets neither, so they
 * must change no state.
 */
export class OracleAnswers {
  /** Orders that can be retried, by id. */
  private readonly placed = new Map<number, { readonly fields: Fields; readonly reply: Message }>();

  constructor(
    private readonly scenario: Scenario,
    private readonly naive: NaiveExchange,
    private readonly coverage: CoverageCount,
  ) {}

  /** Sends `PlaceOrder`, before the naive exchange gets it. */
  place(fields: Fields): Outcome {
    // In a check, a parent of 0 stands for an order that is to come.
    const isChecked = this.naive.version >= CHECKED_LINKS && fields["afterOrderId"] !== 0;
    const outcome = isChecked ? this.checkAndPlace(fields) : this.scenario.when("PlaceOrder", fields);
    const isNew = outcome.all("OrderAccepted").length > 0;
    if (isNew && fields["clientOrderId"] !== undefined && this.naive.version >= WHOLE_REPLIES) {
      this.placed.set(outcome.reply!["orderId"] as number, { fields, reply: outcome.reply! });
    }
    return outcome;
  }

  /** Retries an order, unless the exchange need not know it. */
  retry(orderId: number, serial: number): void {
    const { fields, reply } = this.placed.get(orderId) ?? {};
    const order = fields && this.naive.knownOrder(serial);
    if (order === undefined) return void this.placed.delete(orderId);
    const again = this.scenario.as(OPERATOR, Role.Operator).when("PlaceOrder", fields!);
    const isForgotten = (again.reply!["fills"] as unknown[] | undefined)?.length === 0; // Busted, or too old.
    same(again.reply, isForgotten ? { ...reply, fills: [] } : reply, "a retry differs from the first reply");
    same(again.events, [], "a retry publishes events");
    if (reply!["feeAmount"] !== 0 && order.executed !== reply!["executedLots"]) {
      this.coverage.add("retry", "after further fees");
    }
  }

  private checkAndPlace(fields: Fields): Outcome {
    const { naive, scenario } = this;
    const asked = Object.fromEntries(Object.entries(fields).filter(([name]) => checkedFields.includes(name)));
    const told = scenario.ask("CheckOrder", asked).reply!;
    const others = naive.resting(fields["marketId"] as number, opposite(fields["side"] as Side));
    const hiding = others.find((other) => !isShown(other) || other.shown < other.remaining);
    if (hiding !== undefined) this.probe(hiding, fields["accountId"]);
    const outcome = scenario.when("PlaceOrder", fields);
    if (hiding !== undefined) return outcome; // A check sees only what the book shows.
    const reply = outcome.reply!;
    same(resultOf(told), resultOf(reply), "check-order differs from the order's reply");
    if ((reply["fills"] as unknown[] | undefined)?.[1] !== undefined) {
      this.coverage.add("forecast", "several fills");
    }
    const changes = ["OrderFilled", "SelfTradePrevented", "OrderTriggered"].flatMap((name) =>
      outcome.all(name),
    );
    if (outcome.all("OrderAccepted").length === 1 && reply["remainingLots"] !== 0 && changes.length === 0) {
      const state = scenario.ask("Order", {
        accountId: fields["accountId"],
        orderId: reply["orderId"],
      }).reply!;
      same(told["heldAmount"], state["heldAmount"], "check-order differs from the order's hold");
    }
    return outcome;
  }

  /** Checks an order for one lot more than the book shows, up to the price of an order that hides some. */
  private probe({ marketId, price, side }: NaiveOrder, accountId: unknown): void {
    const reached = this.naive
      .shown(marketId, side)
      .filter((other) => crosses(opposite(side), price, other.price));
    const shownLots = reached.reduce((sum, other) => sum + other.shown, 0);
    const { executedLots = 0 } = this.scenario.ask("CheckOrder", {
      accountId,
      marketId,
      side: opposite(side),
      type: OrderType.Limit,
      timeInForce: TimeInForce.ImmediateOrCancel,
      selfTradePrevention: SelfTradePrevention.None,
      postOnly: false,
      priceTicks: price,
      quantityLots: shownLots + 1,
    }).reply!;
    same(
      executedLots,
      Math.min(executedLots as number, shownLots),
      "check-order tells of lots that the book does not show",
    );
  }
}

function resultOf({ template, rejection, value, executedLots, quoteAmount, feeAmount }: Message): object {
  return template === "Rejected" ? { rejection, value } : { executedLots, quoteAmount, feeAmount };
}
