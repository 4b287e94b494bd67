import { RejectedError } from "@lockstep/gateway/problem";
import type { Office } from "../site/office.ts";

/** A show as the books name it. */
export interface NamedShow {
  readonly name: string;
  /** Microseconds since 1970; undefined for a show without a date. */
  readonly startsAt: number | undefined;
  /** Zone of the hall; undefined if it has none, or the show has left memory. */
  readonly timeZone: string | undefined;
}

/** Finds the names and dates of shows, also of those that have left memory. */
export async function showNames(
  office: Office,
  showIds: readonly number[],
): Promise<ReadonlyMap<number, NamedShow>> {
  const names = new Map<number, NamedShow>();
  for (const showId of new Set(showIds)) names.set(showId, await nameOf(office, showId));
  return names;
}

async function nameOf(office: Office, showId: number): Promise<NamedShow> {
  const show = await office.query("ticketing.show", { showId }).catch(ifUnknown);
  const hall = show && (await office.query("ticketing.chart", { chartId: show.chartId }));
  const found = show ?? (await office.query("ticketing.past-show", { showId }).catch(ifUnknown));
  return {
    name: found?.name || `#${showId}`,
    startsAt: found?.startsAt,
    timeZone: hall?.timeZone || undefined,
  };
}

function ifUnknown(error: unknown): undefined {
  if (error instanceof RejectedError && error.code === "UNKNOWN_SHOW") return undefined;
  throw error;
}
