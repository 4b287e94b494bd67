import { HOUR_US } from "@lockstep/domain/contract/values/wall-clock";
import type { ticketing } from "../../client/index.ts";

type ShowSummary = ticketing.ShowList["shows"][number];

/** Accepts tickets of any show that is on today, or has no date. */
export const ANY_SHOW = 0;

/** Longest distance between now and a show of today: doors open hours earlier, and guests also arrive late. */
const NEARBY_US = 12 * HOUR_US;

export function isOnAnotherDay(show: ShowSummary, nowUs: number): boolean {
  return show.startsAt !== undefined && distanceOf(show, nowUs) >= NEARBY_US;
}

/** Lists the shows that are played within some hours of now, the nearest first. */
export function nearbyShows(shows: readonly ShowSummary[], nowUs: number): ShowSummary[] {
  return shows
    .filter((show) => show.phase !== "cancelled" && distanceOf(show, nowUs) < NEARBY_US)
    .toSorted((one, other) => distanceOf(one, nowUs) - distanceOf(other, nowUs));
}

/** Lists the shows among which the usher chooses. */
export function offeredShows(shows: readonly ShowSummary[], nowUs: number): ShowSummary[] {
  return shows.filter(
    ({ phase, startsAt = Infinity, endsAt = startsAt }) =>
      phase !== "cancelled" && endsAt > nowUs - 2 * NEARBY_US,
  );
}

/** Returns the show at a door: the chosen one while it is offered, else today's, else the next. @param shows by date */
export function doorShowId(
  shows: readonly ShowSummary[],
  chosenId: number | undefined,
  nowUs: number,
): number {
  const offered = offeredShows(shows, nowUs);
  const isAlwaysOffered = chosenId === ANY_SHOW || shows.length === 0;
  if (chosenId !== undefined && (isAlwaysOffered || offered.some(({ showId }) => showId === chosenId))) {
    return chosenId;
  }
  const next = offered.find(({ startsAt = 0 }) => startsAt > nowUs);
  return (nearbyShows(shows, nowUs)[0] ?? next)?.showId ?? ANY_SHOW;
}

/** Returns the time until a show begins, or since it has ended; 0 while an event of several hours or days lasts. */
function distanceOf({ startsAt = Infinity, endsAt = startsAt }: ShowSummary, nowUs: number): number {
  return Math.max(0, startsAt - nowUs, nowUs - endsAt);
}
