import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { knownHalls } from "../box-office/hall/hall.ts";
import { selectedShowId, showFeed } from "../box-office/show-feed.ts";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { act } from "../tickets/office.ts";
import { hallDateText } from "../hall-date.ts";
import { readHallTime } from "../hall-time.ts";
import { useEarnings } from "./earnings-fields.tsx";
import { areHallsListed, categoriesOf, GIFT_CARD_HALL, halls } from "./halls.ts";
import { hasMoreTerms, MoreTermsFields, readMoreTerms } from "./more-terms.tsx";
import {
  announceShow,
  currencyNamed,
  missingForOrganiser,
  offeredCurrencies,
  usualCurrency,
} from "./new-show.ts";
import { NORMAL_ROW, percentText, type PriceRow, readPercent, readPrices, rowsOf } from "./price-rows.ts";
import { PriceTable } from "./price-table.tsx";

const [name, begins, onSale, tax] = [signal(""), signal(""), signal(""), signal("")];
const chosenChartId = signal(0);
const chosenCode = signal("");
/** Prices that the form begins with: those of the selected show, if it is in the same hall. */
let suggested: readonly PriceRow[] = [NORMAL_ROW];
/** Tax rate that the form begins with: that of the selected show, in any hall. */
let suggestedTax = "";
const rows: Signal<readonly PriceRow[]> = signal(suggested);
const complaint: Signal<string | undefined> = signal();

/** Form that announces a show in one of the theatre's halls. */
export function NewShowForm({ onAnnounced }: { readonly onAnnounced: () => void }): JSX.Element {
  const hall =
    halls.value.find(({ chartId }) => chartId === chosenChartId.value) ??
    halls.value.findLast((each) => each.name !== GIFT_CARD_HALL) ??
    halls.value.at(-1);
  const [isUnusual] = useState(() => hasMoreTerms());
  const { fields: earningsFields, read: readEarnings } = useEarnings();
  const like = showFeed.value?.show;
  useEffect(() => {
    const asset = assets.peek().get(like?.assetId ?? 0);
    if (rows.peek() !== suggested || asset === undefined) return; // The organiser has typed prices.
    suggested = like!.chartId === hall?.chartId ? rowsOf(like!.prices, asset) : [NORMAL_ROW];
    rows.value = suggested;
  }, [like, hall]);
  useEffect(() => {
    if (like === undefined || tax.peek() !== suggestedTax) return; // The organiser has typed a rate.
    tax.value = suggestedTax = percentText(like.taxPpm);
  }, [like]);
  if (hall === undefined) {
    return (
      <p>
        {areHallsListed.value ? "First create a hall under “Halls”. “New event” needs none." : "Loading…"}
      </p>
    );
  }
  const missing = missingForOrganiser();
  if (missing !== undefined) return <p>{missing}</p>;
  const { timeZone = "UTC" } = knownHalls.value.get(hall.chartId) ?? {};
  const code = chosenCode.value || usualCurrency();
  const currency = currencyNamed(code);
  const categories = categoriesOf(hall);
  const submit = async (): Promise<void> => {
    const prices = readPrices(rows.peek(), categories, currency);
    const startsAt = readHallTime(begins.peek(), timeZone);
    const onSaleAt = onSale.peek() === "" ? clusterNowUs() : readHallTime(onSale.peek(), timeZone);
    const taxPpm = readPercent(tax.peek());
    const terms = readMoreTerms(currency);
    const earnings = readEarnings();
    complaint.value = undefined;
    if (typeof prices === "string") complaint.value = prices;
    else if (typeof terms === "string") complaint.value = terms;
    else if (typeof earnings === "string") complaint.value = earnings;
    else if (startsAt === undefined || onSaleAt === undefined) {
      complaint.value = "Enter a date and time in the hall’s time zone.";
    } else if (taxPpm === undefined) complaint.value = "The tax is a percentage, such as 7 or 5.5.";
    else {
      const show = {
        ...terms,
        ...earnings,
        name: name.peek().trim(),
        chartId: hall.chartId,
        startsAt,
        onSaleAt,
        taxPpm,
        currency,
        prices,
      };
      await act(async () => {
        selectedShowId.value = await announceShow(show);
        name.value = "";
        onAnnounced();
        return `${show.name} is announced for ${hallDateText(startsAt, timeZone)}.`;
      });
    }
  };
  return (
    <form class="form-column" aria-label="New show" onSubmit={submitted(submit)}>
      <TextField label="Name of the show" {...typedInto(name)} />
      <Choice
        label="Hall"
        options={halls.value.map((each) => [each.chartId, each.name] as const)}
        value={hall.chartId}
        onChange={(chartId) => (chosenChartId.value = chartId)}
      />
      <TextField label="Begins" type="datetime-local" {...typedInto(begins)} />
      <TextField label="On sale from (optional)" type="datetime-local" {...typedInto(onSale)} />
      <p class="dim">Times are in the hall’s time zone, {timeZone}.</p>
      <Choice
        label="Currency"
        options={offeredCurrencies().map((each) => [each, each] as const)}
        value={code}
        onChange={(each) => (chosenCode.value = each)}
      />
      <PriceTable rows={rows} categories={categories} currency={code} />
      <TextField
        label="Tax rate (included)"
        unit="%"
        inputMode="decimal"
        placeholder="0"
        {...typedInto(tax)}
      />
      {earningsFields}
      <details class="fold" open={isUnusual}>
        <summary>Fee and limits</summary>
        <div class="form-column">
          <MoreTermsFields currency={code} />
        </div>
      </details>
      {complaint.value !== undefined && (
        <p role="alert" class="complaint">
          {complaint.value}
        </p>
      )}
      <ActionButton type="submit" disabled={name.value.trim() === "" || !isOnline.value}>
        Announce the show
      </ActionButton>
    </form>
  );
}
