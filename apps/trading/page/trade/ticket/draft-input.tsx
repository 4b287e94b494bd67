import type { JSX } from "preact";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import type { Market } from "../../markets.ts";
import type { CheckedOrder } from "./order-check.ts";
import { draft, type DraftField, type DraftValues } from "./order-draft.ts";

const LABELS: Readonly<Record<DraftField, string>> = {
  price: "Price",
  quantity: "Quantity",
  amount: "Amount",
  trigger: "Trigger",
  distance: "Distance",
  trailsFrom: "Begins at",
  visible: "Show only",
  takeProfit: "Take profit at",
  stopLoss: "Stop loss at",
};

interface DraftInputProps {
  readonly field: DraftField;
  readonly market: Market;
  readonly values: DraftValues;
  readonly checked: CheckedOrder;
}

/** A field of the order form with its complaint. */
export function DraftInput({ field, market, values, checked }: DraftInputProps): JSX.Element {
  const { units } = market;
  const isOfBase = field === "quantity" || field === "visible";
  /** Changes the value by ticks or lots; an amount of money has no steps. */
  const step = (steps: number): void => {
    const value = checked.values[field];
    if (value === undefined || field === "amount") return;
    const next = Math.max(1, value + steps);
    draft.write(field, isOfBase ? units.plainQuantity(next) : units.plainPrice(next));
  };
  return (
    <TextField
      label={LABELS[field]}
      unit={isOfBase ? units.base : units.quote}
      inputMode="decimal"
      placeholder={emptyText(field, market, values)}
      value={values.texts[field] ?? ""}
      complaint={checked.complaints[field]}
      onInput={(text) => draft.write(field, text)}
      onStep={step}
    />
  );
}

/** Returns the text of an empty field: its default or its least value. */
function emptyText(field: DraftField, { units, minimumQuantityLots }: Market, { type }: DraftValues): string {
  if (field === "price" && type === "stop") return "at market";
  if (field === "visible") return "all";
  if (field === "trailsFrom") return "at once";
  return field === "quantity" ? `from ${units.plainQuantity(minimumQuantityLots)}` : "";
}
