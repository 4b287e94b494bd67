import type { LockstepApi, Requester, ticketing } from "./index.ts";

/** A request for the best places, from the public site or the counter. */
export interface Party {
  readonly showId: number;
  readonly accountId: number;
  readonly seatCount: number;
  readonly wheelchairCount: number;
}

interface Section {
  readonly number: number;
  /** True for general admission. */
  readonly isArea: boolean;
}

/**
 * Holds the best places for a party: seats with a clear view, else any seats, else places in the first general-admission
 * area with room. A party with a wheelchair gets an area only if there are no seated sections to choose from, because no
 * plan says whether an area is accessible.
 *
 * @param chosenNumber the only section to search; any other number stands for the whole hall
 * @throws the office's rejection; if nothing has room, the one that names the most free places
 */
export async function holdBestPlaces(
  office: Pick<Requester<LockstepApi>, "command">,
  { wheelchairCount, ...party }: Party,
  hall: readonly Section[],
  chosenNumber: number,
): Promise<ticketing.HoldPlaced> {
  const chosen = hall.find(({ number }) => number === chosenNumber);
  const sections = chosen === undefined ? hall : [chosen];
  const areas = sections.filter(({ isArea }) => isArea);
  const hasSeats = areas.length < sections.length;
  const inSeats = (attributesAllowed: "restrictedView"[]) => () =>
    office.command("ticketing.hold-best-available", {
      ...party,
      wheelchairCount,
      attributesAllowed,
      together: "section",
      sectionNumber: chosen?.number,
    });
  const inArea =
    ({ number }: Section) =>
    () =>
      office.command("ticketing.hold-places", { ...party, sectionNumber: number });
  const attempts = [
    ...(hasSeats ? [inSeats([]), inSeats(["restrictedView"])] : []),
    ...(hasSeats && wheelchairCount > 0 ? [] : areas.map(inArea)),
  ];
  let nearest: NoRoom | undefined;
  for (const attempt of attempts) {
    try {
      return await attempt();
    } catch (error) {
      if (!isNoRoom(error)) throw error;
      if (nearest === undefined || freeIn(error) >= freeIn(nearest)) nearest = error;
    }
  }
  throw nearest!;
}

type NoRoom = Error & { readonly problem: { readonly value?: unknown } };

const isNoRoom = (error: unknown): error is NoRoom =>
  ["SOLD_OUT", "NOT_TOGETHER"].includes((error as { readonly code?: string }).code ?? "");

const freeIn = ({ problem }: NoRoom): number => Number(problem.value ?? 0);
