import type { exchange, LockstepError } from "../../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { chosenInto, submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { CustomFieldInputs } from "@lockstep/web/page/controls/custom-fields.tsx";
import { optionsOf, Segments } from "@lockstep/web/page/controls/segments.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import type { Market } from "../../markets.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { readCount } from "@lockstep/web/page/controls/typed-number.ts";
import { feed } from "../market/market-feed.ts";
import { orderFields } from "../ticket/order-fields.ts";
import { orderRefusal } from "../ticket/order-refusal.ts";

const ALGORITHMS = optionsOf({ twap: "Over time", ladder: "Over prices" });
const SIDES = optionsOf({ buy: "Buy", sell: "Sell" });
const MINUTE_US = 60_000_000;

const algorithm: Signal<"twap" | "ladder"> = signal("twap");
const side: Signal<exchange.Side> = signal("buy");
const texts = {
  quantity: signal(""),
  childOrders: signal("10"),
  minutes: signal("60"),
  limit: signal(""),
  from: signal(""),
  to: signal(""),
};
const complaint: Signal<string | undefined> = signal();

/** Form for an algo order, a TWAP or a ladder, in the selected market. */
export function AlgoOrderForm(): JSX.Element | null {
  const market = feed.value?.market;
  if (market === undefined) return null;
  const { base, quote } = market.units;
  return (
    <form class="list-form" aria-label="Order in parts" onSubmit={submitted(() => void send(market))}>
      <Segments label="Parts" options={ALGORITHMS} {...chosenInto(algorithm)} />
      <Segments label="Side" options={SIDES} tone={side.value} {...chosenInto(side)} />
      <TextField label="Quantity" unit={base} inputMode="decimal" {...typedInto(texts.quantity)} />
      <TextField label="Orders" inputMode="decimal" {...typedInto(texts.childOrders)} />
      {algorithm.value === "twap" ? (
        <>
          <TextField label="Within" unit="minutes" inputMode="decimal" {...typedInto(texts.minutes)} />
          <TextField
            label="Limit"
            unit={quote}
            inputMode="decimal"
            placeholder="market price"
            {...typedInto(texts.limit)}
          />
        </>
      ) : (
        <>
          <TextField label="From" unit={quote} inputMode="decimal" {...typedInto(texts.from)} />
          <TextField label="To" unit={quote} inputMode="decimal" {...typedInto(texts.to)} />
        </>
      )}
      <CustomFieldInputs draft={orderFields} />
      <SmallButton type="submit" disabled={!isOnline.value}>
        {side.value === "buy" ? "Buy" : "Sell"} in parts
      </SmallButton>
      {complaint.value !== undefined && (
        <p role="alert" class="complaint">
          {complaint.value}
        </p>
      )}
    </form>
  );
}

async function send(market: Market): Promise<void> {
  const { units, marketId } = market;
  const from = client.peek()!;
  try {
    const order = {
      accountId: accountId.peek(),
      marketId,
      side: side.peek(),
      quantityLots: typed("quantity", units.lotsOf.bind(units)),
      partCount: typed("childOrders", readCount),
      ...orderFields.request,
    };
    if (algorithm.peek() === "twap") {
      const durationUs = typed("minutes", readCount) * MINUTE_US;
      const priceTicks = texts.limit.peek() === "" ? undefined : typed("limit", units.ticksOf.bind(units));
      const limit = priceTicks === undefined ? {} : { priceTicks };
      await from.command("exchange.place-twap", { ...order, durationUs, ...limit });
    } else {
      const priceTicks = typed("from", units.ticksOf.bind(units));
      const toPriceTicks = typed("to", units.ticksOf.bind(units));
      await from.command("exchange.place-ladder", { ...order, priceTicks, toPriceTicks });
    }
    complaint.value = undefined;
    texts.quantity.value = "";
  } catch (error) {
    const isTyped = error instanceof RangeError;
    complaint.value = isTyped ? error.message : orderRefusal(error as LockstepError, market, side.peek());
  }
}

const NAMES: Readonly<Record<keyof typeof texts, string>> = {
  quantity: "quantity",
  childOrders: "number of orders",
  minutes: "time",
  limit: "limit price",
  from: "first price",
  to: "last price",
};

/** @throws RangeError with a sentence about the mistake */
function typed(field: keyof typeof texts, read: (text: string) => number): number {
  try {
    return read(texts[field].peek());
  } catch (error) {
    throw new RangeError(`The ${NAMES[field]} ${(error as RangeError).message}.`, { cause: error });
  }
}
