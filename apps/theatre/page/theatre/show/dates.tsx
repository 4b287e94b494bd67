import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { catalogueOf } from "../../box-office/products/catalogue.ts";
import { type ShowFeed, zoneOf } from "../../box-office/show-feed.ts";
import { submitted } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { act } from "../../tickets/office.ts";
import { chosenHallTime } from "../../hall-time.ts";
import { renameMovedQuotas } from "../products/moved-quotas.ts";

/** Form that announces a show on more dates, with the same seats, prices and terms. */
export function Dates({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, name } = feed.show;
  const typed = useSignal<readonly string[]>([""]);
  const times = typed.value.filter((text) => text !== "");
  const type = (text: string, at: number): void => {
    const next = typed
      .peek()
      .with(at, text)
      .filter((each) => each !== "");
    typed.value = [...next, ""]; // There is always an empty field for one more date.
  };
  const submit = (): Promise<void> =>
    act(async () => {
      const { showId: first } = await client.peek()!.query("ticketing.next-show-id", {});
      const dates = times.map((text, at) => ({
        showId: first + at,
        startsAt: chosenHallTime(text, zoneOf(feed))!,
      }));
      const before = await catalogueOf(client.peek()!, showId);
      await client.peek()!.command("ticketing.repeat-show", { showId, dates });
      typed.value = [""];
      await renameMovedQuotas(
        client.peek()!,
        before,
        dates.map((date) => date.showId),
        zoneOf(feed),
      );
      return `${name} has ${dates.length === 1 ? "one more date" : `${dates.length} more dates`}.`;
    });
  return (
    <form class="form-column" aria-label="More dates" onSubmit={submitted(submit)}>
      {typed.value.map((text, at) => (
        <TextField
          key={at}
          label={`Date ${at + 1}`}
          type="datetime-local"
          value={text}
          onInput={(value) => type(value, at)}
        />
      ))}
      <ActionButton type="submit" class="quiet" disabled={times.length === 0 || !isOnline.value}>
        Announce {times.length > 1 ? `${times.length} dates` : "this date"}
      </ActionButton>
    </form>
  );
}
