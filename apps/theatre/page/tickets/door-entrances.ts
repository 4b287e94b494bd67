import { type Catalogue, isPriceType, type Quota } from "../box-office/products/catalogue.ts";
import type { DoorRefusal, KnownTicket } from "./door-list.ts";

// The rules of `domain/ticketing/door/entrances.ts`, for a door without network. A test compares the verdicts of both.

/** In place of a quota's number. */
export const MAIN_DOOR = 0;

/** What a door knows of a show's quotas. */
export interface Entrances {
  readonly hasHall: boolean;
  /** The show's own quotas. */
  readonly quotas: readonly Pick<Quota, "sectionNumber" | "name" | "opensAt" | "closesAt">[];
  /** Quotas that can have a door: those with opening times, and desks that hand something out. */
  readonly doors: readonly number[];
}

/** What a scan uses: a ticket, and the quotas into which it is checked. None for a ticket that is simply inside or not. */
export interface Entry {
  readonly ticket: KnownTicket;
  readonly quotas: readonly number[];
}

/** A scan at one door. */
export interface Passage {
  readonly door: number;
  readonly isLeaving: boolean;
  readonly nowUs: number;
}

export function entrancesOf({ quotas, products }: Catalogue, hasHall: boolean): Entrances {
  const own = quotas.filter(({ isOfHall }) => !isOfHall);
  const admits = (sectionNumber: number): boolean =>
    own.some((quota) => quota.sectionNumber === sectionNumber && quota.opensAt !== undefined);
  const desks = products
    .filter(
      (product) =>
        !isPriceType(product) && !product.quotas.some(({ sectionNumber }) => admits(sectionNumber)),
    )
    // A quota over all sizes is one desk for them.
    .flatMap((product) => (product.quotas.length > 0 ? product.quotas : product.options))
    .map(({ sectionNumber }) => sectionNumber);
  return {
    hasHall,
    quotas: own.map(({ sectionNumber, name, opensAt, closesAt }) => ({
      sectionNumber,
      name,
      ...(opensAt !== undefined && { opensAt, closesAt: closesAt! }),
    })),
    doors: own
      .map(({ sectionNumber }) => sectionNumber)
      .filter((each) => admits(each) || desks.includes(each)),
  };
}

/** Finds what a scan uses. A guest may leave at any time. @param addOns the valid ones of the scanned ticket */
export function entryOf(
  entrances: Entrances | undefined,
  scanned: KnownTicket,
  addOns: readonly KnownTicket[],
  { door, isLeaving, nowUs }: Passage,
): Entry | DoorRefusal {
  const quotaAt = (number: number): Entrances["quotas"][number] | undefined =>
    entrances?.quotas.find(({ sectionNumber }) => sectionNumber === number);
  const admits = (number: number): boolean => quotaAt(number)?.opensAt !== undefined;
  const found =
    door === MAIN_DOOR
      ? atMainDoor(entrances, scanned, admits)
      : atQuota([scanned, ...addOns], door, isLeaving, admits);
  if (found === undefined) return { code: "WRONG_ENTRANCE" };
  if (isLeaving || found.quotas.length === 0) return found;

  const open = found.quotas.filter(
    (each) => quotaAt(each)!.opensAt! <= nowUs && nowUs < quotaAt(each)!.closesAt!,
  );
  if (open.length > 0) return { ticket: found.ticket, quotas: open };
  const later = found.quotas.map((each) => quotaAt(each)!.opensAt!).filter((opensAt) => opensAt > nowUs);
  return { code: "ENTRANCE_CLOSED", ...(later.length > 0 && { value: Math.min(...later) }) };
}

export function isInsideOf({ ticket, quotas }: Entry): boolean {
  return quotas.length === 0 ? ticket.isInside : quotas.some((each) => ticket.insideOf?.includes(each));
}

/** Returns the ticket of an entry after its guest has come in, or left. */
export function passed({ ticket, quotas }: Entry, isLeaving: boolean): KnownTicket {
  const { insideOf = [] } = ticket;
  // The main door uses only the first open quota, so that the door of a second one still admits.
  if (!isLeaving) {
    return { ...ticket, isInside: true, insideOf: [...new Set([...insideOf, ...quotas.slice(0, 1)])] };
  }
  const left = quotas.length === 0 ? [] : insideOf.filter((each) => !quotas.includes(each));
  return { ...ticket, isInside: left.length > 0, insideOf: left };
}

function atMainDoor(
  entrances: Entrances | undefined,
  ticket: KnownTicket,
  admits: (quota: number) => boolean,
): Entry | undefined {
  if (ticket.quotas === undefined || entrances === undefined) return { ticket, quotas: [] };
  if (ticket.parentTicketId !== undefined) return undefined;
  const quotas = ticket.quotas.filter(admits);
  const isInHall = ticket.quotas.some(
    (each) => !entrances.quotas.some(({ sectionNumber }) => sectionNumber === each),
  );
  const hasNoEntrances = !entrances.hasHall && entrances.quotas.every(({ opensAt }) => opensAt === undefined);
  return quotas.length > 0 || isInHall || hasNoEntrances ? { ticket, quotas } : undefined;
}

function atQuota(
  family: readonly KnownTicket[],
  door: number,
  isLeaving: boolean,
  admits: (quota: number) => boolean,
): Entry | undefined {
  // A desk never admits a pass that its quota merely counts.
  const entries = family
    .filter(({ quotas = [] }) => quotas.includes(door) && (admits(door) || !quotas.some(admits)))
    .map((ticket) => ({ ticket, quotas: admits(door) ? [door] : [] }));
  return entries.find((entry) => isInsideOf(entry) === isLeaving) ?? entries[0];
}
