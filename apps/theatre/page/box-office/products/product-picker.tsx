import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { seatsPerHoldMax } from "@lockstep/domain/ticketing/ticketing-limits";
import { submitted } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton, SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { ticketsText } from "../../orders/order-texts.ts";
import { moneyText } from "../purchase/money.ts";
import type { ShowFeed } from "../show-feed.ts";
import { optionsIn, type Product, productIn } from "./catalogue.ts";
import { useFreshCatalogue } from "./fresh-catalogue.ts";
import {
  addOnsFor,
  mainProducts,
  newLine,
  requiredCountOf,
  type WantedLine,
  type WantedProduct,
} from "./wanted-lines.ts";

interface ProductPickerProps {
  readonly feed: ShowFeed;
  /** Lines of the hold that is changed; undefined for a new one. */
  readonly held?: readonly WantedLine[];
  readonly onSubmit: (lines: readonly WantedLine[]) => Promise<unknown>;
}

/** Most add-ons of one product that the list offers for a ticket, unless the product has a bound. */
const ADD_ONS_OFFERED = 10;
const NONE = 0;

/** Form in which a clerk puts together products, with their options and add-ons. */
export function ProductPicker({ feed, held, onSubmit }: ProductPickerProps): JSX.Element {
  const catalogue = useFreshCatalogue(feed);
  const lines = useSignal<readonly WantedLine[]>(held ?? []);
  const add = (product: Product): void =>
    void (lines.value = [...lines.peek(), newLine(catalogue, product, clusterNowUs())]);
  const count = lines.value.reduce((sum, { ticketCount }) => sum + ticketCount, 0);
  const isValid = count > 0 && lines.value.every(({ ticketCount }) => ticketCount > 0);
  return (
    <form class="form-column" aria-label="Products" onSubmit={submitted(() => onSubmit(lines.peek()))}>
      <ul class="product-list">
        {mainProducts(catalogue).map((product) => (
          <li key={product.productNumber}>
            <span>
              <b>{product.name}</b> {priceText(feed, product)} <span class="dim">{stateText(product)}</span>
            </span>
            <SmallButton
              aria-label={`Add ${product.name}`}
              disabled={product.freeCount === 0}
              onClick={() => add(product)}
            >
              Add
            </SmallButton>
          </li>
        ))}
      </ul>
      {lines.value.map((line, at) => (
        <LineFields
          key={at}
          feed={feed}
          line={line}
          onChange={(changed) => (lines.value = lines.peek().with(at, changed))}
          onRemove={() => (lines.value = lines.peek().toSpliced(at, 1))}
        />
      ))}
      {lines.value.length > 0 && (
        <ActionButton type="submit" disabled={!isValid || !isOnline.value}>
          {held === undefined ? `Hold ${ticketsText(count)}` : "Save the products"}
        </ActionButton>
      )}
    </form>
  );
}

const priceText = (feed: ShowFeed, { price = 0, feeAmount = 0 }: Product): string =>
  moneyText(feed, price + feeAmount);

/** Staff may sell what guests cannot buy, so they are told which products those are. */
function stateText({ freeCount = 0, status, allocation }: Product): string {
  const notes = {
    announced: "not on public sale yet",
    waiting: "not on public sale yet",
    ended: "public sale ended",
  } as Partial<Record<Product["status"], string>>;
  const free = freeCount === 0 ? "sold out" : `${freeCount.toLocaleString("en")} free`;
  return [free, notes[status], allocation !== undefined && "for holders of a code"]
    .filter(Boolean)
    .join(" · ");
}

interface LineFieldsProps {
  readonly feed: ShowFeed;
  readonly line: WantedLine;
  readonly onChange: (line: WantedLine) => void;
  readonly onRemove: () => void;
}

function LineFields({ feed, line, onChange, onRemove }: LineFieldsProps): JSX.Element {
  const catalogue = feed.catalogue.value;
  const product = productIn(catalogue, line.productNumber)!;
  const type = (text: string): void => {
    if (/^\d{0,3}$/.test(text) && Number(text) <= seatsPerHoldMax) {
      onChange({ ...line, ticketCount: Number(text) });
    }
  };
  const offered = addOnsFor(catalogue, line.productNumber);
  const chosenOf = ({ productNumber }: Product): WantedProduct[] =>
    line.addOns.filter((each) => each.productNumber === productNumber);
  return (
    <fieldset class="form-column">
      <legend>{product.name}</legend>
      <TextField label="Tickets" inputMode="decimal" value={String(line.ticketCount || "")} onInput={type} />
      {line.sectionNumber !== undefined && (
        <Choice
          label="Option"
          options={optionsIn(catalogue, product)}
          value={line.sectionNumber}
          onChange={(sectionNumber) => onChange({ ...line, sectionNumber })}
        />
      )}
      {offered.map((addOn) => (
        <AddOnFields
          key={addOn.productNumber}
          feed={feed}
          addOn={addOn}
          chosen={chosenOf(addOn)}
          onChange={(chosen) =>
            onChange({
              ...line,
              addOns: offered.flatMap((each) => (each === addOn ? chosen : chosenOf(each))),
            })
          }
        />
      ))}
      {line.ticketCount > 1 && line.addOns.length > 0 && (
        <p class="dim">Each of these tickets gets the add-ons. For other ones, add the product again.</p>
      )}
      <p>
        <SmallButton onClick={onRemove}>Remove</SmallButton>
      </p>
    </fieldset>
  );
}

interface AddOnFieldsProps {
  readonly feed: ShowFeed;
  readonly addOn: Product;
  readonly chosen: readonly WantedProduct[];
  readonly onChange: (chosen: readonly WantedProduct[]) => void;
}

/** A number of add-ons, or for one with options a choice for each, and an empty choice while there may be more. */
function AddOnFields({ feed, addOn, chosen, onChange }: AddOnFieldsProps): JSX.Element {
  const {
    productNumber,
    name,
    options,
    countMin = 1,
    countMax = Math.max(countMin, ADD_ONS_OFFERED),
  } = addOn;
  const label = `${name}, ${priceText(feed, addOn)}`;
  const none = requiredCountOf(addOn) === 0 ? [[NONE, "none"] as const] : [];
  if (options.length === 0) {
    const counts = Array.from({ length: countMax - countMin + 1 }, (_, nth) => countMin + nth);
    return (
      <Choice
        label={label}
        options={[...none, ...counts.map((count) => [count, String(count)] as const)]}
        value={chosen.length}
        onChange={(length) => onChange(Array.from({ length }, () => ({ productNumber })))}
      />
    );
  }
  return (
    <>
      {Array.from({ length: Math.min(countMax, chosen.length + 1) }, (_, at) => (
        <Choice
          key={at}
          label={at === 0 ? label : `Another ${label}`}
          options={[
            ...(at < requiredCountOf(addOn) ? [] : [[NONE, "none"] as const]),
            ...optionsIn(feed.catalogue.value, addOn),
          ]}
          value={chosen[at]?.sectionNumber ?? NONE}
          onChange={(sectionNumber) =>
            onChange(
              chosen.toSpliced(at, 1, ...(sectionNumber === NONE ? [] : [{ productNumber, sectionNumber }])),
            )
          }
        />
      ))}
    </>
  );
}
