import type { ticketing } from "../../../client/index.ts";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { catalogueOf } from "../../box-office/products/catalogue.ts";
import { type ShowFeed, zoneOf } from "../../box-office/show-feed.ts";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { act } from "../../tickets/office.ts";
import { hallTimeValue, chosenHallTime } from "../../hall-time.ts";
import { hallDateText } from "../../hall-date.ts";
import { renameMovedQuotas } from "../products/moved-quotas.ts";

const SALE_TEXTS: Readonly<Record<ticketing.SaleSwitch, string>> = {
  open: "The sale has resumed.",
  pause: "The sale is paused. Customers can still pay for held seats.",
  close: "The sale is closed.",
};

/** Changes the sale and the times of an announced show, or cancels it. */
export function Sale({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, name, phase } = feed.show;
  const change = (sale: ticketing.SaleSwitch): Promise<void> =>
    act(async () => {
      await client.peek()!.command("ticketing.change-sale", { showId, sale });
      return SALE_TEXTS[sale];
    });
  const cancel = (): Promise<void> =>
    act(async () => {
      await client.peek()!.command("ticketing.cancel-show", { showId });
      return `${name} is cancelled. Refunds go to the original payment method. Cash is refunded at the box office.`;
    });
  const isStopped = phase === "paused" || phase === "closed";
  return (
    <>
      <p class="button-row">
        {isStopped && (
          <ConfirmButton text="Resume the sale" question="Resume?" onConfirm={() => void change("open")} />
        )}
        {!isStopped && (
          <ConfirmButton text="Pause the sale" question="Pause?" onConfirm={() => void change("pause")} />
        )}
        {phase !== "closed" && (
          <ConfirmButton text="Close the sale" question="Close?" onConfirm={() => void change("close")} />
        )}
        <ConfirmButton
          text={`Cancel the ${feed.noun}`}
          question="Refund all tickets?"
          onConfirm={() => void cancel()}
        />
      </p>
      <Times key={feed.show.startsAt} feed={feed} />
    </>
  );
}

/** Form for the times of a show, by the clock of its hall. */
function Times({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, name, startsAt, onSaleAt, saleEndsAt } = feed.show;
  const timeZone = zoneOf(feed);
  const shown = (timeUs: number | undefined): string => (timeUs ? hallTimeValue(timeUs, timeZone) : "");
  const [begins, onSale, ends] = [
    useSignal(shown(startsAt)),
    useSignal(shown(onSaleAt)),
    useSignal(shown(saleEndsAt)),
  ];
  const changed = (
    [
      ["startsAt", begins.value, startsAt],
      ["onSaleAt", onSale.value, onSaleAt],
      ["saleEndsAt", ends.value, saleEndsAt],
    ] as const
  ).filter(([, text, before]) => text !== shown(before));
  const submit = (): void =>
    void act(async () => {
      const changes = Object.fromEntries(
        changed.map(([field, text]) => [field, chosenHallTime(text, timeZone) ?? 0]),
      );
      const before = await catalogueOf(client.peek()!, showId);
      await client.peek()!.command("ticketing.change-show", { showId, ...changes });
      const moved = changes["startsAt"];
      if (moved === undefined) return `The times of ${name} are saved.`;
      await renameMovedQuotas(client.peek()!, before, [showId], timeZone);
      const date = moved === 0 ? "has no date now" : `now begins ${hallDateText(moved, timeZone)}`;
      return `${name} ${date}. All tickets stay valid, and their guests get an email.`;
    });
  return (
    <form class="form-column" aria-label="Times" onSubmit={submitted(submit)}>
      <TextField label="Begins" type="datetime-local" {...typedInto(begins)} />
      <TextField label="On sale from" type="datetime-local" {...typedInto(onSale)} />
      <TextField label="Sale ends" type="datetime-local" {...typedInto(ends)} />
      {feed.catalogue.value.quotas.some(({ opensAt }) => opensAt !== undefined) && (
        <p class="dim">A new beginning moves the opening times of all quotas along.</p>
      )}
      {changed.some(([field]) => field === "startsAt") ? (
        <ConfirmButton
          look={ActionButton}
          type="submit"
          class="quiet"
          disabled={!isOnline.value}
          text="Save times"
          question="Reschedule, and email all guests?"
          onConfirm={submit}
        />
      ) : (
        <ActionButton type="submit" class="quiet" disabled={changed.length === 0 || !isOnline.value}>
          Save times
        </ActionButton>
      )}
    </form>
  );
}
