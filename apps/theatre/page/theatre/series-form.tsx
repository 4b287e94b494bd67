import { type Signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { NO_HALL } from "../box-office/hall/hall.ts";
import { comingShows, titleOf } from "../box-office/show-feed.ts";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { act } from "../tickets/office.ts";
import { readPercent } from "./price-rows.ts";
import { allSeries } from "../../client/whole-lists.ts";

type SeriesEntry = Reply<"ticketing.series-list">["series"][number];

/** Form for a series of shows, which guests book together as a subscription. */
export function SeriesForm(): JSX.Element {
  const [name, discount] = [useSignal(""), useSignal("")];
  const chosen: Signal<ReadonlySet<number>> = useSignal(new Set());
  const series: Signal<readonly SeriesEntry[]> = useSignal([]);
  const load = async (): Promise<void> => {
    series.value = await allSeries(client.peek()!);
  };
  useEffect(() => void showingFailure("the series", load()), [isOnline.value]);
  const toggle = (showId: number): void => {
    const next = new Set(chosen.peek());
    if (!next.delete(showId)) next.add(showId);
    chosen.value = next;
  };
  const submit = (): Promise<void> =>
    act(async () => {
      const discountPpm = readPercent(discount.peek());
      if (discountPpm === undefined) throw new Error("The discount is a percentage, such as 10.");

      const shows = [...chosen.peek()].map((showId) => ({ showId }));
      const title = name.peek().trim();
      await client
        .peek()!
        .command("ticketing.store-series", { seriesId: 0, name: title, discountPpm, shows });
      await load();
      name.value = "";
      chosen.value = new Set();
      return `Guests can subscribe to “${title}”.`;
    });
  return (
    <>
      <ul class="plain-list">
        {series.value.map(({ seriesId, name: title, showCount }) => (
          <li key={seriesId}>
            {title} <span class="dim">{showCount} shows</span>
          </li>
        ))}
      </ul>
      <form class="form-column" aria-label="Series" onSubmit={submitted(submit)}>
        <TextField label="Series name" {...typedInto(name)} />
        <TextField label="Discount" unit="%" placeholder="0" {...typedInto(discount)} />
        <fieldset class="plain-list">
          <legend>Shows in one hall</legend>
          {comingShows()
            .filter(({ chartId }) => chartId !== NO_HALL)
            .filter(({ phase }) => phase !== "cancelled")
            .map((show) => (
              <label key={show.showId} class="check">
                <input
                  type="checkbox"
                  checked={chosen.value.has(show.showId)}
                  onChange={() => toggle(show.showId)}
                />
                {titleOf(show)}
              </label>
            ))}
        </fieldset>
        <ActionButton
          type="submit"
          disabled={name.value.trim() === "" || chosen.value.size < 2 || !isOnline.value}
        >
          Create series
        </ActionButton>
      </form>
    </>
  );
}
