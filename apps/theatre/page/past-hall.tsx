import { computed, type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { client } from "@lockstep/web/page/session/session.ts";
import { queryPast } from "@lockstep/web/page/time-machine/ask-past.ts";
import { moment } from "@lockstep/web/page/time-machine/moment.ts";
import type { PastStateProps, PastView } from "@lockstep/web/page/time-machine/past-view.ts";
import { hallOf, NO_HALL, seatsOf } from "./box-office/hall/hall.ts";
import { SeatMap } from "./box-office/hall/seat-map.tsx";
import { QuotaTable } from "./box-office/products/quota-table.tsx";
import { ShowFeed, type ShowSummary } from "./box-office/show-feed.ts";
import "./box-office/box-office.css";
import { showingFailure, unlessRefused } from "@lockstep/web/page/session/failed-loads.ts";
import { allShows } from "../client/whole-lists.ts";

const shows: Signal<readonly ShowSummary[]> = signal([]);
const hall: Signal<ShowFeed | undefined> = signal();

/** Halls in the time machine of an application that has one. */
export const pastHall: PastView = {
  kind: "show",
  choices: computed(() =>
    shows.value.map(({ showId, chartId, name }) => ({
      id: showId,
      label: `${chartId === NO_HALL ? "Quotas" : "Hall"} of ${name}`,
    })),
  ),
  async loadChoices() {
    const from = client.peek();
    if (from !== undefined) shows.value = await allShows(from);
  },
  State: PastHall,
};

function PastHall({ id, position }: PastStateProps): JSX.Element | null {
  useEffect(() => void showingFailure("the hall at this moment", loadHall(position, id)), [position, id]);
  if (hall.value === undefined) return null;
  return hall.value.hasHall ? <SeatMap feed={hall.value} /> : <QuotaTable feed={hall.value} />;
}

async function loadHall(position: number, showId: number): Promise<void> {
  const from = client.peek()!;
  try {
    const show = await queryPast(position, "ticketing.show", { showId });
    const built = new ShowFeed(show, await hallOf(from, show.chartId));
    if (!built.hasHall) built.catalogue.value = await queryPast(position, "ticketing.products", { showId });
    await Promise.all(
      built.sections.map(async (section) => {
        const { number, seatCount } = section.section;
        if (seatCount > 0) section.seats.value = await seatsOf(from, built.hall, section.section);
        section.take(
          await queryPast(position, "ticketing.seat-map", { showSectionId: 1_000 * showId + number }),
        );
      }),
    );
    if (moment.peek()?.position === position) hall.value = built;
  } catch (error) {
    hall.value = unlessRefused(error); // The show was not announced yet.
  }
}
