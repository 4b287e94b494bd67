import type { JSX } from "preact";
import type { MarketUnits } from "../../market-units.ts";
import type { BookRow } from "./book-rows.ts";

interface BookSideProps {
  readonly units: MarketUnits;
  readonly side: "buy" | "sell";
  readonly rows: readonly BookRow[];
  /** Lots that fill the whole width. */
  readonly deepest: number;
  /** Prices at which the account has orders. */
  readonly own?: ReadonlySet<number>;
  /** Absent if the rows cannot be selected. */
  readonly onPick?: (priceTicks: number) => void;
}

/** One side of a book, as a list: the arrow keys move, and Enter copies the price into the order. */
export function BookSide({ units, side, rows, deepest, own, onPick }: BookSideProps): JSX.Element {
  return (
    <ul
      class={`levels ${side === "buy" ? "bids" : "offers"}`}
      aria-label={side === "buy" ? "Bids" : "Offers"}
      onKeyDown={moveFocus}
    >
      {rows.map(({ priceTicks, quantityLots, totalLots }, at) => {
        const look = {
          class: "ladder-row",
          style: { "--depth": `${((totalLots / deepest) * 100).toFixed(1)}%` },
        };
        const cells = (
          <>
            <span class={side}>
              {own?.has(priceTicks) === true && <i class="own-order" role="img" aria-label="your order" />}
              {units.priceText(priceTicks)}
            </span>
            <span>{units.quantityText(quantityLots)}</span>
            <span class="dim">{units.quantityText(totalLots)}</span>
          </>
        );
        return (
          <li key={at}>
            {onPick === undefined ? (
              <div {...look}>{cells}</div>
            ) : (
              <button type="button" {...look} tabIndex={at === 0 ? 0 : -1} onClick={() => onPick(priceTicks)}>
                {cells}
              </button>
            )}
          </li>
        );
      })}
    </ul>
  );
}

export function BookNames({ units }: { readonly units: MarketUnits }): JSX.Element {
  return (
    <div class="ladder-row ladder-names" aria-hidden="true">
      <span>Price {units.quote}</span>
      <span>Size {units.base}</span>
      <span>Total</span>
    </div>
  );
}

function moveFocus(event: KeyboardEvent): void {
  const list = event.currentTarget as HTMLElement;
  // Offers are drawn from the bottom up.
  const down = list.classList.contains("offers") ? -1 : 1;
  const step = { ArrowDown: down, ArrowUp: -down }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const buttons = [...list.querySelectorAll("button")];
  buttons[buttons.indexOf(document.activeElement as HTMLButtonElement) + step]?.focus();
}
