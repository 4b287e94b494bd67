import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { priceColour } from "../box-office/purchase/money.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { type PriceRow, ROWS_MAX } from "./price-rows.ts";

interface PriceTableProps {
  readonly rows: Signal<readonly PriceRow[]>;
  readonly categories: readonly number[];
  readonly currency: string;
}

/** Table of prices: a row for each price type, a column for each category of the hall. */
export function PriceTable({ rows, categories, currency }: PriceTableProps): JSX.Element {
  const change = (priceType: number, changed: Partial<PriceRow>): void => {
    rows.value = rows.peek().map((row) => (row.priceType === priceType ? { ...row, ...changed } : row));
  };
  const add = (): void => {
    const priceType = 1 + Math.max(...rows.peek().map((row) => row.priceType));
    rows.value = [...rows.peek(), { priceType, name: "", amounts: {} }];
  };
  const hasTypes = rows.value.length > 1;
  return (
    <>
      <table class="price-table">
        <thead>
          <tr>
            <th scope="col">Prices in {currency}</th>
            {categories.map((category) => (
              <th key={category} scope="col">
                <i class="price-mark" data-status="free" data-price={priceColour(category)} />
                Category {category}
              </th>
            ))}
            {hasTypes && <th scope="col">Staff only</th>}
          </tr>
        </thead>
        <tbody>
          {rows.value.map(({ priceType, name, amounts, isStaffOnly = false }) => (
            <tr key={priceType}>
              <th scope="row">
                {priceType === 1 ? (
                  "Full price"
                ) : (
                  <input
                    aria-label="Price type"
                    placeholder="child"
                    value={name}
                    onInput={({ currentTarget }) => change(priceType, { name: currentTarget.value })}
                  />
                )}
              </th>
              {categories.map((category) => (
                <td key={category}>
                  <input
                    aria-label={`${priceType === 1 ? "Full" : name || "Concession"} price for category ${category}`}
                    inputMode="decimal"
                    value={amounts[category] ?? ""}
                    onInput={({ currentTarget }) =>
                      change(priceType, { amounts: { ...amounts, [category]: currentTarget.value } })
                    }
                  />
                </td>
              ))}
              {hasTypes && (
                <td>
                  {priceType !== 1 && (
                    <input
                      type="checkbox"
                      aria-label={`${name || "Concession"} is for staff only`}
                      checked={isStaffOnly}
                      onChange={() => change(priceType, { isStaffOnly: !isStaffOnly })}
                    />
                  )}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.value.length < ROWS_MAX && (
        <p>
          <SmallButton onClick={add}>Add a price type</SmallButton>
        </p>
      )}
    </>
  );
}
