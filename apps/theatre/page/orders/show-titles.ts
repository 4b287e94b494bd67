import { type LockstepClient, LockstepError } from "../../client/index.ts";
import { signal } from "@preact/signals";
import { type Hall, knownHalls } from "../box-office/hall/hall.ts";
import { beginningOf, shows } from "../box-office/show-feed.ts";
import { hallDateText } from "../hall-date.ts";
import { formatTime } from "@lockstep/web/page/units/time.ts";

/** Titles of shows that have left memory. */
const pastTitles = signal<ReadonlyMap<number, string>>(new Map());

/** Returns the name and date of a show, which may have left memory. */
export function showTitle(showId: number): string {
  const show = shows.value.find((one) => one.showId === showId);
  if (show === undefined) return pastTitles.value.get(showId) ?? `show ${showId}`;
  return [show.name, beginningOf(show)].filter(Boolean).join(", ");
}

export const isCancelled = (showId: number): boolean =>
  shows.value.find((show) => show.showId === showId)?.phase === "cancelled";

/** Formats the end of a reservation by the clock of the show's hall, as its invoice does. */
export function deadlineText(showId: number, deadline: number): string {
  return hallDateText(deadline, hallOf(showId)?.timeZone);
}

/** Names a ticket's place: `Stalls A 12`, or its product. The hall of a show that has left memory is unknown. */
export function placeText(ticket: {
  readonly showId: number;
  readonly sectionNumber: number;
  readonly rowName: string;
  readonly label: string;
  readonly productName?: string;
}): string {
  if (ticket.productName) return ticket.productName;
  const { showId, sectionNumber, rowName, label } = ticket;
  const section = hallOf(showId)?.sections[sectionNumber - 1]?.name ?? "";
  return `${section} ${rowName} ${label}`.trim() || "General admission";
}

const hallOf = (showId: number): Hall | undefined =>
  knownHalls.value.get(shows.value.find((show) => show.showId === showId)?.chartId ?? -1);

/** Loads the titles of those shows that have left memory. */
export async function loadPastTitles(from: LockstepClient, showIds: readonly number[]): Promise<void> {
  const isKnown = (showId: number): boolean =>
    pastTitles.peek().has(showId) || shows.peek().some((show) => show.showId === showId);
  const titles = [...new Set(showIds)]
    .filter((showId) => !isKnown(showId))
    .map(async (showId): Promise<[number, string][]> => {
      const show = await from.query("ticketing.past-show", { showId }).catch(unless("UNKNOWN_SHOW"));
      if (show === undefined) return []; // The list of shows is still loading.
      const day = { day: "numeric", month: "long", year: "numeric" } as const;
      return [
        [showId, [show.name, show.startsAt && formatTime(day, show.startsAt)].filter(Boolean).join(", ")],
      ];
    });
  const loaded = (await Promise.all(titles)).flat();
  if (loaded.length > 0) pastTitles.value = new Map([...pastTitles.peek(), ...loaded]);
}

/** Returns a handler that turns the named rejections into `undefined`, and throws any other error again. */
export const unless =
  (...codes: readonly string[]) =>
  (error: unknown): undefined => {
    if (error instanceof LockstepError && codes.includes(error.code)) return undefined;
    throw error;
  };
