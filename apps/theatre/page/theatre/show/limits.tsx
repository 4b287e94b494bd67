import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { act } from "../../tickets/office.ts";
import { readPayLater, readTicketLimit } from "../more-terms.tsx";

/** Changes how many tickets a guest may have, which also bounds a group's product, and how long a transfer may take. */
export function Limits({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, name, accountSeatsMax, payLaterUs = 0 } = feed.show;
  const storedDays = payLaterUs === 0 ? "" : String(Math.ceil(payLaterUs / DAY_US));
  const [limit, days] = [useSignal(String(accountSeatsMax)), useSignal(storedDays)];
  const submit = (): Promise<void> =>
    act(async () => {
      await client.peek()!.command("ticketing.change-show", {
        showId,
        accountSeatsMax: readTicketLimit(limit.peek()),
        // A period that was set in hours stays as it is.
        ...(days.peek() !== storedDays && { payLaterUs: readPayLater(days.peek()) }),
      });
      return `The limits of ${name} are saved.`;
    });
  return (
    <form class="form-column" aria-label="Limits" onSubmit={submitted(submit)}>
      <TextField label="Ticket limit per guest" {...typedInto(limit)} />
      <TextField label="Days to pay by bank transfer" placeholder="not offered" {...typedInto(days)} />
      <ActionButton type="submit" class="quiet" disabled={!isOnline.value}>
        Save limits
      </ActionButton>
    </form>
  );
}
