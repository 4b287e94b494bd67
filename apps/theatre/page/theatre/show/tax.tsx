import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { Tick } from "@lockstep/web/page/controls/tick.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { nameOf, productIn } from "../../box-office/products/catalogue.ts";
import { comingShows, type ShowFeed } from "../../box-office/show-feed.ts";
import { act } from "../../tickets/office.ts";
import { percentText, readPercent } from "../price-rows.ts";

/** In place of a product's number. */
const USUAL_RATE = 0;

/** Corrects the tax rate of a show, of one product, or of all upcoming dates of its production. */
export function Tax({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, name, taxPpm: usual = 0 } = feed.show;
  const catalogue = feed.catalogue.value;
  const productNumber = useSignal(USUAL_RATE);
  const rateOf = (number: number): number => productIn(catalogue, number)?.taxPpm ?? usual;
  const before = rateOf(productNumber.value);
  const rate = useSignal(percentText(before));
  const choose = (number: number): void => {
    // On another date, the number may be that of another product.
    [productNumber.value, rate.value, isForAll.value] = [number, percentText(rateOf(number)), false];
  };
  const ofProduct = productNumber.value === USUAL_RATE ? {} : { productNumber: productNumber.value };
  const isForAll = useSignal(false);
  const dates = comingShows().filter((show) => show.name === name && show.phase !== "cancelled");
  const correct = (): void =>
    void act(async () => {
      const taxPpm = readPercent(rate.peek());
      if (taxPpm === undefined || taxPpm > 1_000_000) {
        throw new Error("The tax is a percentage, such as 7 or 5.5.");
      }
      let count = 0;
      for (const show of isForAll.peek() ? dates : [{ showId }]) {
        count += (
          await client.peek()!.command("ticketing.correct-tax", { showId: show.showId, taxPpm, ...ofProduct })
        ).ticketCount;
      }
      const receipts = count === 1 ? "1 sold ticket has" : `${count} sold tickets have`;
      return `The tax is now ${taxPpm / 10_000} %.${count === 0 ? "" : ` ${receipts} corrected receipts.`}`;
    });
  return (
    <form class="form-column" aria-label="Tax" onSubmit={submitted(() => undefined)}>
      {catalogue.products.length > 1 && (
        <Choice
          label="For"
          options={[
            [USUAL_RATE, "all without a rate of their own"],
            ...catalogue.products.map((product) => [product.productNumber, nameOf(product)] as const),
          ]}
          value={productNumber.value}
          onChange={choose}
        />
      )}
      <TextField
        label="Tax rate (included)"
        unit="%"
        inputMode="decimal"
        placeholder="0"
        {...typedInto(rate)}
      />
      {dates.length > 1 && productNumber.value === USUAL_RATE && (
        <Tick label={`For all ${dates.length} upcoming dates`} value={isForAll} />
      )}
      <p class="dim">
        Prices stay the same. Sold tickets get corrected receipts, dated today. An invoice keeps its rate:
        cancel an unpaid one and issue a new one.
      </p>
      <ConfirmButton
        look={ActionButton}
        type="submit"
        class="quiet"
        disabled={!isOnline.value || (readPercent(rate.value) === before && !isForAll.value)}
        text="Correct tax rate"
        question="Correct the receipts of sold tickets too?"
        onConfirm={correct}
      />
    </form>
  );
}
