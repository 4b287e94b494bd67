import { type Signal, signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { chosenInto, submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { Segments } from "@lockstep/web/page/controls/segments.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { knownHalls, NO_HALL } from "../../box-office/hall/hall.ts";
import { selectedShowId } from "../../box-office/show-feed.ts";
import { hallDateText } from "../../hall-date.ts";
import { chosenHallTime } from "../../hall-time.ts";
import { refusalText } from "../../refusal-text.ts";
import { act } from "../../tickets/office.ts";
import { useEarnings } from "../earnings-fields.tsx";
import { hasMoreTerms, MoreTermsFields, readMoreTerms } from "../more-terms.tsx";
import {
  announceShow,
  currencyNamed,
  missingForOrganiser,
  offeredCurrencies,
  usualCurrency,
} from "../new-show.ts";
import { readPercent } from "../price-rows.ts";
import { type EventPlan, FilledForm, type TemplateName, TEMPLATES } from "./templates.ts";
import { typedName } from "./typed-terms.ts";

const [name, onSale, tax, chosenCode] = [signal(""), signal(""), signal(""), signal("")];
const fee: Signal<string> = signal("");
const templateName: Signal<TemplateName> = signal("conference");
const texts: Signal<Readonly<Record<string, string>>> = signal({});

/** Form that announces an event without a hall, with the quotas and products of a template. */
export function NewEventForm({ onAnnounced }: { readonly onAnnounced: () => void }): JSX.Element {
  const [isUnusual] = useState(() => hasMoreTerms(fee));
  const { fields: earningsFields, read: readEarnings } = useEarnings();
  const complaint = useSignal("");
  const timeZone = knownHalls.value.get(NO_HALL)?.timeZone;
  if (timeZone === undefined) return <p>Loading…</p>;
  const missing = missingForOrganiser();
  if (missing !== undefined) return <p>{missing}</p>;
  const code = chosenCode.value || usualCurrency();
  const currency = currencyNamed(code);
  const template = TEMPLATES[templateName.value];
  const form = new FilledForm(texts.value, currency, timeZone);
  /** Reads the whole form before the first command, so that a mistake leaves no half of an event. */
  const read = (): [Parameters<typeof announceShow>[0], EventPlan] => {
    const named = {
      name: typedName("The event’s name", name.peek()),
      chartId: NO_HALL,
      currency,
      prices: [],
    };
    const plan = template.plan(form);
    const onSaleAt = chosenHallTime(onSale.peek(), timeZone) ?? clusterNowUs();
    const [taxPpm, terms, earnings] = [readPercent(tax.peek()), readMoreTerms(currency, fee), readEarnings()];
    if (taxPpm === undefined || taxPpm > 1_000_000) {
      throw new RangeError("The tax is a percentage up to 100, such as 7 or 5.5.");
    }
    if (typeof terms === "string") throw new RangeError(terms);
    if (typeof earnings === "string") throw new RangeError(earnings);
    return [{ ...named, ...terms, ...earnings, startsAt: plan.startsAt, onSaleAt, taxPpm }, plan];
  };
  const submit = async (): Promise<void> => {
    let show: ReturnType<typeof read>[0];
    let plan: EventPlan;
    try {
      [show, plan] = read();
    } catch (error) {
      return void (complaint.value = (error as Error).message);
    }
    complaint.value = "";
    await act(async () => {
      const showId = await announceShow(show);
      try {
        await storePlan(showId, plan);
      } finally {
        // The event exists either way, and a second submission would make another.
        selectedShowId.value = showId;
        [name.value, fee.value, texts.value] = ["", "", {}];
        onAnnounced();
      }
      return `${show.name} is announced for ${hallDateText(plan.startsAt, timeZone)}. Change it under “Quotas” and “Products”.`;
    });
  };
  return (
    <form class="form-column" aria-label="New event" onSubmit={submitted(submit)}>
      <Segments
        label="Template"
        options={Object.entries(TEMPLATES).map(([key, { title }]) => [key as TemplateName, title] as const)}
        {...chosenInto(templateName)}
      />
      <p class="dim">
        {template.summary} Times are in the venue’s time zone, {timeZone}.
      </p>
      <TextField label="Name of the event" {...typedInto(name)} />
      <Choice
        label="Currency"
        options={offeredCurrencies().map((each) => [each, each] as const)}
        value={code}
        onChange={(each) => (chosenCode.value = each)}
      />
      {template.fields
        .filter(({ partOf }) => partOf === undefined || form.has(partOf))
        .map(({ label, kind }) => (
          <TextField
            key={label}
            label={label}
            {...(kind === "time" ? { type: "datetime-local" } : { inputMode: "decimal" })}
            {...((kind === "price" || kind === "extra") && { unit: code })}
            placeholder={kind === "extra" ? "not sold" : ""}
            value={texts.value[label] ?? ""}
            onInput={(text) => (texts.value = { ...texts.peek(), [label]: text })}
          />
        ))}
      <TextField
        label="Tax rate (included)"
        unit="%"
        inputMode="decimal"
        placeholder="0"
        {...typedInto(tax)}
      />
      <TextField label="On sale from (optional)" type="datetime-local" {...typedInto(onSale)} />
      {earningsFields}
      <details class="fold" open={isUnusual}>
        <summary>Fee and limits</summary>
        <div class="form-column">
          <MoreTermsFields currency={code} fee={fee} />
        </div>
      </details>
      {complaint.value !== "" && (
        <p role="alert" class="complaint">
          {complaint.value}
        </p>
      )}
      <ActionButton type="submit" disabled={name.value.trim() === "" || !isOnline.value}>
        Announce the event
      </ActionButton>
    </form>
  );
}

async function storePlan(showId: number, { quotas, products }: EventPlan): Promise<void> {
  const from = client.peek()!;
  try {
    for (const quota of quotas) await from.command("ticketing.set-quota", { showId, ...quota });
    for (const product of products) await from.command("ticketing.set-product", { showId, ...product });
  } catch (error) {
    const advice = "Add the rest under “Quotas” and “Products”.";
    throw new Error(`The event is announced, but not complete. ${refusalText(error)} ${advice}`, {
      cause: error,
    });
  }
}
