import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { shownPrice } from "@lockstep/domain/ticketing/prices/shown-price";
import type { LockstepClient, ticketing } from "../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import { keepTrying } from "@lockstep/web/page/session/keep-trying.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { isOpen, place, writePlace } from "@lockstep/web/page/shell/shell.tsx";
import { hallDateText } from "../hall-date.ts";
import { type Hall, hallOf, knownHalls, NO_HALL, type Seat, seatsOf, type Section } from "./hall/hall.ts";
import { nextShow } from "./next-show.ts";
import { type Catalogue, catalogueOf, NO_CATALOGUE } from "./products/catalogue.ts";
import { type PriceType, priceTypesIn } from "./purchase/price-types.ts";
import { allShows } from "../../client/whole-lists.ts";

/** Largest hall that is drawn at once; larger ones are drawn section by section. */
const SEATS_AT_ONCE_MAX = 8_000;
/** Each section is a subscription, of which a connection has a limited number. */
const SECTIONS_AT_ONCE_MAX = 40;
/** Time between updates of the seats. Each paints the whole plan again, so a large hall gets fewer. */
const intervalMsOf = ({ seatCount }: Hall): number => Math.min(500, Math.max(50, Math.round(seatCount / 12)));
/** Interval at which the free places of a larger hall's sections are read. */
const COUNTS_MS = 5_000;

export type ShowSummary = ticketing.ShowList["shows"][number];

export const shows: Signal<readonly ShowSummary[]> = signal([]);
export const areShowsListed: Signal<boolean> = signal(false);
export const selectedShowId: Signal<number> = signal(0);
export const showFeed: Signal<ShowFeed | undefined> = signal();

/** A section on sale with its present state. */
export class SectionFeed {
  readonly section: Section;
  /** Seats of the section; empty until the page shows it. */
  readonly seats: Signal<readonly Seat[]> = signal([]);
  /** Undefined while it is loading. */
  readonly freeCount: Signal<number | undefined> = signal();
  /** States by the seat's place in its section. */
  readonly states: Signal<readonly ticketing.SeatState[]> = signal([]);
  private subscription: { close(): void } | undefined;

  constructor(section: Section) {
    this.section = section;
  }

  open(from: LockstepClient, showId: number, hall: Hall): void {
    if (this.subscription !== undefined) return;
    const { number, seatCount } = this.section;
    if (seatCount > 0) {
      void keepTrying(from, async () => {
        this.seats.value = await seatsOf(from, hall, this.section);
      });
    }
    this.subscription = from.subscribe(
      { channel: "ticketing.seats", key: 1_000 * showId + number, intervalMs: intervalMsOf(hall) },
      {
        onImage: (image) => this.take(image),
        onEvent: ({ body }) => this.take(body, this.states.peek()),
      },
    );
  }

  get isFollowed(): boolean {
    return this.subscription !== undefined;
  }

  close(): void {
    this.subscription?.close();
    this.subscription = undefined;
  }

  /** @param before states that the runs change; an image has all seats */
  take(
    { freeCount, runs }: Pick<ticketing.SeatMapImage, "freeCount" | "runs">,
    before: readonly ticketing.SeatState[] = [],
  ): void {
    const states = [...before];
    for (const { seat, seatCount, state } of runs) {
      for (let at = 0; at < seatCount; at++) states[seat - this.section.firstSeat + at] = state;
    }
    this.states.value = states;
    this.freeCount.value = freeCount;
  }
}

/** A show with its hall and the state of all seats and places. */
export class ShowFeed {
  readonly show: ticketing.ShowDetails;
  readonly hall: Hall;
  readonly sections: readonly SectionFeed[];
  readonly isDrawnWhole: boolean;
  /** As it was when the show was opened, unless `useFreshCatalogue` follows it. */
  readonly catalogue: Signal<Catalogue>;
  private timer: ReturnType<typeof setInterval> | undefined;

  constructor(show: ticketing.ShowDetails, hall: Hall, catalogue: Catalogue = NO_CATALOGUE) {
    this.catalogue = signal(catalogue);
    this.show = show;
    this.hall = hall;
    this.sections = hall.sections.map((section) => new SectionFeed(section));
    this.isDrawnWhole = hall.seatCount <= SEATS_AT_ONCE_MAX && hall.sections.length <= SECTIONS_AT_ONCE_MAX;
  }

  get hasHall(): boolean {
    return this.show.chartId !== NO_HALL;
  }

  /** What the screens call it. */
  get noun(): "show" | "event" {
    return this.hasHall ? "show" : "event";
  }

  /** Reads the free places of all sections. Those that are followed know them better. */
  private async countPlaces(from: LockstepClient): Promise<void> {
    const { sections } = await from.query("ticketing.free-places", { showId: this.show.showId });
    for (const [at, { freeCount }] of sections.entries()) {
      const section = this.sections[at];
      if (section?.isFollowed === false) section.freeCount.value = freeCount;
    }
  }

  /** Follows all sections, or only the visible ones if there are too many seats. */
  open(from: LockstepClient): void {
    const { showId } = this.show;
    if (this.isDrawnWhole) {
      for (const section of this.sections) section.open(from, showId, this.hall);
      return;
    }
    // After a failure, the next round reads them again.
    const count = (): void => void this.countPlaces(from).catch(() => undefined);
    count();
    this.timer = setInterval(() => !document.hidden && count(), COUNTS_MS);
  }

  close(): void {
    clearInterval(this.timer);
    for (const section of this.sections) section.close();
  }

  /** Follows the section of a seat, in a hall that is too large to follow completely. */
  look(from: LockstepClient, index: number): void {
    this.sectionOf(index)?.open(from, this.show.showId, this.hall);
  }

  /** Price for most guests, in minor units of the show's asset. */
  priceOf(category: number): number {
    return shownPrice(this.show, category);
  }

  priceTypesOf(category: number): readonly PriceType[] {
    return priceTypesIn(this.show, category);
  }

  seatAt(index: number): { readonly section: Section; readonly seat: Seat | undefined } | undefined {
    const found = this.sectionOf(index);
    return found && { section: found.section, seat: found.seats.value[index - found.section.firstSeat] };
  }

  stateOf(index: number): ticketing.SeatState | undefined {
    const found = this.sectionOf(index);
    return found?.states.value[index - found.section.firstSeat];
  }

  /** Names a seat, such as `Stalls A 12`. */
  nameOf(index: number): string {
    const { section, seat } = this.seatAt(index) ?? {};
    return seat === undefined ? `seat ${index}` : `${section!.name} ${seat.rowName} ${seat.label}`;
  }

  private sectionOf(index: number): SectionFeed | undefined {
    return this.sections.findLast(({ section }) => section.seatCount > 0 && section.firstSeat <= index);
  }
}

/** Returns the time zone of a show's hall; that of this machine if the hall has none. */
export const zoneOf = ({ hall }: ShowFeed): string =>
  hall.timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Lists future shows and the selected one; past shows stay in the cluster's list for some weeks. */
export function comingShows(): readonly ShowSummary[] {
  const yesterday = clusterNowUs() - DAY_US;
  return shows.value.filter(
    ({ showId, startsAt = Infinity, endsAt = startsAt }) =>
      endsAt > yesterday || showId === selectedShowId.value,
  );
}

/** Returns the show's name, with the date if it is played several times. */
export function titleOf({ showId, name, chartId, startsAt }: ShowSummary): string {
  const isRepeated = shows.value.some((show) => show.name === name && show.showId !== showId);
  return isRepeated && startsAt !== undefined ? `${name}, ${beginningOf({ chartId, startsAt })}` : name;
}

/** Formats the beginning of a show by the clock of its hall; empty for a show without a date. */
export function beginningOf({ chartId, startsAt }: Pick<ShowSummary, "chartId" | "startsAt">): string {
  return startsAt === undefined ? "" : hallDateText(startsAt, knownHalls.value.get(chartId)?.timeZone);
}

/** Selects the show that the address names, and names the selected one there. */
export function followAddress(): () => void {
  let known = "";
  return effect(() => {
    // A link to another screen changes the address before this screen is closed.
    if (!["theatre", "office"].some(isOpen)) return;
    const [named, selected] = [place.value, String(selectedShowId.value)];
    const isNew = named !== known && Number(named) > 0;
    known = isNew || selected === "0" ? named : selected;
    if (isNew) selectedShowId.value = Number(named);
    else if (named !== known) writePlace(known);
  });
}

/** Lists the shows, and selects the next one. */
export function followShows(): () => void {
  return effect(() => {
    const from = client.value;
    if (from === undefined) return undefined;
    const load = async (): Promise<void> => {
      const list = await allShows(from);
      shows.value = list.toSorted((one, other) => (one.startsAt ?? 0) - (other.startsAt ?? 0));
      areShowsListed.value = true;
      // Their time zones are those of the shows.
      await Promise.all(
        [...new Set(list.map(({ chartId }) => chartId))].map((chartId) => hallOf(from, chartId)),
      );
      const first = nextShow(list, clusterNowUs());
      const isKnown = list.some(({ showId }) => showId === selectedShowId.peek());
      if (!isKnown && first !== undefined) selectedShowId.value = first.showId;
    };
    const reload = (): void => void keepTrying(from, load);
    reload();
    const subscription = from.subscribe(
      { channel: "ticketing.shows" },
      { onEvent: reload, onResync: reload },
    );
    return () => subscription.close();
  });
}

/** Follows the selected show, and opens it again when the phase of its sale changes. */
export function followSelectedShow(): () => void {
  return effect(() => {
    const [from, showId] = [client.value, selectedShowId.value];
    void shows.value.find((show) => show.showId === showId)?.phase;
    if (from === undefined || showId === 0) return undefined;
    // Closed first, so that a quick click does not apply to the previous show.
    if (showFeed.peek()?.show.showId !== showId) closeShow();
    return openShow(from, showId, (opened) => {
      closeShow();
      showFeed.value = opened;
    });
  });
}

/** Loads a show and follows its seats. The receiver closes the feed. @returns a function that gives up loading */
export function openShow(from: LockstepClient, showId: number, onOpen: (feed: ShowFeed) => void): () => void {
  let isWanted = true;
  void keepTrying(from, async () => {
    const show = await from.query("ticketing.show", { showId });
    const [hall, catalogue] = await Promise.all([hallOf(from, show.chartId), catalogueOf(from, showId)]);
    if (!isWanted) return;
    const opened = new ShowFeed(show, hall, catalogue);
    onOpen(opened);
    opened.open(from);
  });
  return () => void (isWanted = false);
}

export function closeShow(): void {
  showFeed.peek()?.close();
  showFeed.value = undefined;
}
