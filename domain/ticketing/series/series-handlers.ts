import type { Context } from "../../contract/context.ts";
import {
  key,
  number,
  numbers,
  StoredEntity,
  type StoredIn,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import type { Show } from "../halls/show.ts";
import { type Decoder, encoders, RejectionCode, SalePhase } from "../ticketing-messages.ts";
import { ASSIGNED_SERIES_IDS, SHORTER_SERIES } from "../ticketing-versions.ts";
import type { Office } from "../office/office.ts";

/** Shows that belong together. */
export const storedSeries = new StoredEntity("series", {
  seriesId: key,
  name: text,
  /** Millionths taken off each price of a subscription; 0 for none. */
  discountPpm: number,
  showIds: numbers("showId", "showCount"),
});
export type Series = Unchanged<StoredIn<typeof storedSeries>>;

const million = 1_000_000;
const listMax = 100;

/** Series of shows. Cold path. */
export class SeriesHandlers {
  constructor(private readonly office: Pick<Office, "shows" | "series" | "permissions">) {}

  onStoreSeries(command: Decoder<"StoreSeries">, context: Context): void {
    const { seriesId: givenId, name, discountPpm = 0, shows: given } = command.toObject();
    const { shows, series, permissions } = this.office;
    const showIds = [...new Set(given.map(({ showId }) => showId))];
    const seriesId = givenId === 0 && context.version >= ASSIGNED_SERIES_IDS ? freeId(series) : givenId;
    const mayChange = [...showIds, ...(series.get(seriesId)?.showIds ?? [])].every((showId) => {
      return permissions.mayRun(shows.get(showId), context);
    });
    if (!mayChange) return context.reject(RejectionCode.Forbidden);
    if (seriesId < 1 || seriesId > million) return context.reject(RejectionCode.IdOutOfRange, seriesId);
    if (showIds.length === 0) return context.reject(RejectionCode.CountOutOfRange, 0);
    if (name.trim() === "") return context.reject(RejectionCode.NameEmpty);
    if (discountPpm > million) return context.reject(RejectionCode.PriceOutOfRange, discountPpm);
    const unknown = showIds.find((showId) => !shows.has(showId));
    if (unknown !== undefined) return context.reject(RejectionCode.UnknownShow, unknown);
    const first = shows.get(showIds[0])!;
    const other = showIds.find((showId) => {
      const { plan, terms } = shows.get(showId)!;
      return plan !== first.plan || terms.assetId !== first.terms.assetId;
    });
    if (other !== undefined) return context.reject(RejectionCode.OtherShow, other);
    series.set(seriesId, { seriesId, name, discountPpm, showIds });
    new encoders.SeriesStored().reply(context).set({ seriesId, showCount: showIds.length });
  }

  onSeries({ seriesId }: Decoder<"Series">, context: Context): void {
    const series = this.office.series.get(seriesId);
    if (series === undefined) return context.reject(RejectionCode.UnknownSeries, seriesId);
    const { name, discountPpm } = series;
    const shows = showsOf(series, this.office.shows, context.version).map(({ terms }) => ({
      showId: terms.id,
    }));
    const discount = discountPpm === 0 ? {} : { discountPpm };
    new encoders.SeriesDetails().reply(context).set({ seriesId, name, shows, ...discount });
  }

  onSeriesList(query: Decoder<"SeriesList">, context: Context): void {
    const after = query.hasAfterSeriesId ? query.afterSeriesId : 0;
    const found = seriesInOrder(this.office.series).filter(({ seriesId }) => seriesId > after);
    new encoders.SeriesPage().reply(context).set({
      series: found.slice(0, listMax).map((series) => {
        const { seriesId, name, showIds } = series;
        const isCounted = (showId: number): boolean =>
          !isLeftOut(this.office.shows.get(showId), context.version);
        return { seriesId, name, showCount: showIds.filter(isCounted).length };
      }),
    });
  }
}

/** Lists the shows of a series that are in memory and not cancelled, in the order of their dates. */
export function showsOf({ showIds }: Series, shows: ReadonlyMap<number, Show>, version = 1): Show[] {
  const found = showIds
    .flatMap((showId) => shows.get(showId) ?? [])
    .filter((show) => !isLeftOut(show, version));
  return found.sort((a, b) => a.terms.startsAt - b.terms.startsAt || a.terms.id - b.terms.id);
}

const isLeftOut = (show: Show | undefined, version: number): boolean =>
  version >= SHORTER_SERIES && show?.phase === SalePhase.Cancelled;

/** Removes a past show from its series, and a series without other shows. */
export function leaveSeries(series: Map<number, Series>, showId: number): void {
  for (const one of series.values()) {
    if (!one.showIds.includes(showId)) continue;
    const showIds = one.showIds.filter((id) => id !== showId);
    if (showIds.length === 0) series.delete(one.seriesId);
    else series.set(one.seriesId, { ...one, showIds });
  }
}

/** Returns the id after the highest one, or the lowest free one if that is the last. */
function freeId(series: ReadonlyMap<number, Series>): number {
  let seriesId = ((seriesInOrder(series).at(-1)?.seriesId ?? 0) % million) + 1;
  while (series.has(seriesId)) seriesId++;
  return seriesId;
}

function seriesInOrder(series: ReadonlyMap<number, Series>): Series[] {
  return [...series.values()].sort((a, b) => a.seriesId - b.seriesId);
}
