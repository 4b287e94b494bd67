import { rejectionSentence } from "@lockstep/domain/contract/errors/rejection-sentence";
import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { ticketingRejections } from "@lockstep/domain/ticketing/messages/ticketing-rejections";
import { newIdempotencyKey } from "@lockstep/gateway/client/requests/credentials";
import type { LockstepError, ticketing } from "../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { type Hall, knownHalls, NO_HALL } from "../box-office/hall/hall.ts";
import { beginningOf, shows } from "../box-office/show-feed.ts";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { http } from "@lockstep/web/page/session/http.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { isUnanswered } from "@lockstep/web/page/session/unanswered.ts";
import { momentText } from "@lockstep/web/page/units/time.ts";
import {
  claimsOf,
  type CodedTicket,
  DoorList,
  type DoorRefusal,
  type KnownTicket,
  NOT_LISTED,
} from "./door-list.ts";
import { type Entrances, MAIN_DOOR, type Passage } from "./door-entrances.ts";
import { ANY_SHOW, doorShowId, isOnAnotherDay, nearbyShows } from "./door-shows.ts";
import {
  type ChosenDoor,
  storeChanges,
  storedChanges,
  storedChosenDoor,
  storedChosenShow,
  storedDoor,
} from "./door-storage.ts";
import { hasKeptScan, keepScan, type KeptScan, reportScans } from "./kept-scans.ts";

type Scanned = ticketing.TicketScanned;

interface Answer {
  /** Undefined for a scan that has no verdict yet, and for news. */
  readonly isGood?: boolean;
  readonly text: string;
  /** What else the guest has booked, such as a shirt to hand out. */
  readonly addOns?: string;
}

const KEPT_MAX = 20;
/** Time for which a code has to be out of the camera's picture before it counts again. */
const SAME_CODE_MS = 4_000;
/** Longest wait for the ticket office at the door. */
const SCAN_TIMEOUT_MS = 3_000;

export const direction: Signal<"in" | "out"> = signal("in");
/** Show of this door; undefined until it is chosen. */
export const chosenShowId: Signal<number | undefined> = signal(storedChosenShow());
export const chosenDoor: Signal<ChosenDoor | undefined> = signal(storedChosenDoor());
export const entrancesByShow: Signal<ReadonlyMap<number, Entrances>> = signal(new Map());
/** Results, newest first. */
export const answers: Signal<readonly Answer[]> = signal([]);
/** The one list of this door. It has every verdict, of the ticket office or of the door alone. */
export const list: DoorList = new DoorList();
/** Number of tickets in the loaded list of each show. */
export const listedCounts: Signal<ReadonlyMap<number, number>> = signal(new Map());
let restored: Promise<void> | undefined;
let last = { text: "", atMs: 0 };

/** Fills the list with what the device has stored, once. */
export function restoreList(): Promise<void> {
  return (restored ??= restore().catch(({ message }: Error) =>
    note({ isGood: false, text: `The list for offline scans could not be read: ${message}` }),
  ));
}

export function showAtDoor(): number {
  return doorShowId(shows.value, chosenShowId.value, clusterNowUs());
}

/** Returns the quota that this door admits to, or `MAIN_DOOR`. */
export function entranceOfDoor(): number {
  return chosenDoor.value?.showId === showAtDoor() ? chosenDoor.value.sectionNumber : MAIN_DOOR;
}

export function takeEntrances(showId: number, entrances: Entrances): void {
  list.takeEntrances(showId, entrances);
  entrancesByShow.value = new Map(entrancesByShow.peek()).set(showId, entrances);
}

/** Lists the shows whose guests may come to this door. */
export function showsAtDoor(): readonly number[] {
  const showId = showAtDoor();
  return showId === ANY_SHOW ? nearbyShows(shows.value, clusterNowUs()).map((show) => show.showId) : [showId];
}

export function scanPicture(text: string): void {
  const atMs = performance.now();
  const isRepeated = text === last.text && atMs - last.atMs < SAME_CODE_MS;
  last = { text, atMs };
  if (!isRepeated) void scan(text);
}

export async function scan(text: string): Promise<void> {
  const [code, isLeaving] = [text.trim(), direction.peek() === "out"];
  const once = { idempotencyKey: newIdempotencyKey() };
  await judge(async () => {
    await restoreList();
    // Until the shows are listed, the door would accept a ticket for any of them.
    if (shows.peek().length === 0) await inTime(showsListed());
    const showId = showAtDoor();
    const passage = passageNow(isLeaving);
    const request = { code, isLeaving, ...(showId === ANY_SHOW ? {} : { showId }), ...fieldsOf(passage) };
    const otherShowId = showId === ANY_SHOW && !isLeaving ? showOfAnotherDay(code) : undefined;
    if (otherShowId !== undefined) return { isGood: false, text: reasonText("OTHER_SHOW", otherShowId) };
    const coded = await list.read(code);
    // A browser without any network can still reach a node on its own machine.
    const isReachable = http.peek() !== undefined && (navigator.onLine || isOnline.peek());
    // The ticket office would admit a ticket again whose offline scan it does not have yet.
    const mayAsk = isReachable && !(coded !== undefined && hasKeptScan(coded.ticketId));
    const asked = mayAsk ? http.peek()!.command("ticketing.scan", request, once) : undefined;
    const scanned = asked && (await inTime(noted(asked as unknown as Promise<Scanned>, coded, passage)));
    return scanned === undefined
      ? scanAlone({ ...request, ...once }, coded)
      : welcome(namedBy(scanned), isLeaving);
  });
}

const passageNow = (isLeaving: boolean): Passage => ({
  door: entranceOfDoor(),
  isLeaving,
  nowUs: clusterNowUs(),
});

const fieldsOf = ({ door }: Passage): { sectionNumber?: number } =>
  door === MAIN_DOOR ? {} : { sectionNumber: door };

function showsListed(): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  return promise.finally(shows.subscribe(({ length }) => length > 0 && resolve()));
}

/** Returns the show of a code if it is not on today. */
function showOfAnotherDay(code: string): number | undefined {
  const showIds = claimsOf(code).map(({ showId }) => showId);
  const claimed = shows.peek().filter(({ showId }) => showIds.includes(showId));
  return claimed.every((show) => isOnAnotherDay(show, clusterNowUs())) ? claimed[0]?.showId : undefined;
}

/** Puts the ticket office's verdict into the list, also one that comes too late for the guest. */
async function noted(
  asked: Promise<Scanned>,
  coded: CodedTicket | undefined,
  passage: Passage,
): Promise<Scanned> {
  try {
    const scanned = await asked;
    if (!hasKeptScan(scanned.ticketId)) list.takeAnswer(scanned, coded, passage.door, passage.isLeaving);
    return scanned;
  } catch (error) {
    if (coded !== undefined) list.takeRefusal(coded, refusalOf(error as LockstepError), passage);
    throw error;
  } finally {
    storeChanges(list.changes());
  }
}

function refusalOf({ code, problem }: LockstepError): DoorRefusal {
  const value = Number(problem?.["value"]);
  return Number.isNaN(value) ? { code } : { code, value };
}

/**
 * Shows the verdict of one scan. It takes the first place at once and keeps its place, so the large verdict is never that of
 * another guest, however late or in whichever order the answers come.
 */
async function judge(check: () => Promise<Answer>): Promise<void> {
  const waiting = { text: "Checking…" };
  answers.value = [waiting, ...answers.peek()].slice(0, KEPT_MAX);
  const verdict = await check().catch((error: LockstepError) => ({
    isGood: false,
    text: refusedText(error),
  }));
  answers.value = answers.peek().map((each) => (each === waiting ? verdict : each));
}

/** Checks a ticket in or out without its code. */
export async function passByHand({ ticketId, showId }: Pick<Scanned, "ticketId" | "showId">): Promise<void> {
  const [from, isLeaving] = [client.peek()!, direction.peek() === "out"];
  await judge(async () => {
    await syncScans();
    const passage = passageNow(isLeaving);
    const asked = isLeaving
      ? from.command("ticketing.check-out", { ticketId, ...fieldsOf(passage) })
      : from.command("ticketing.check-in", { ticketId, showId, ...fieldsOf(passage) });
    return welcome(namedBy(await noted(asked, list.get(ticketId), passage)), isLeaving);
  });
}

/** Waits for the ticket office as long as a guest can wait. @returns undefined if no node answers */
async function inTime<Answer>(asked: Promise<Answer>): Promise<Answer | undefined> {
  const late = new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), SCAN_TIMEOUT_MS));
  const answered = asked.catch((error: unknown) => {
    if (isUnanswered(error)) return undefined;
    throw error;
  });
  return Promise.race([answered, late]);
}

/** Checks a code without the ticket office, and keeps the scan for a later report. */
function scanAlone(request: Omit<KeptScan, "scannedAt">, coded: CodedTicket | undefined): Answer {
  if (coded === undefined) {
    return { isGood: false, text: "Refused: this is not a ticket code, or this page has never been online." };
  }
  if (shows.peek().some(({ showId, phase }) => showId === coded.showId && phase === "cancelled")) {
    return { isGood: false, text: reasonText("SHOW_CANCELLED", coded.showId) };
  }
  const scannedAt = Math.round(clusterNowUs());
  const passed = list.pass(
    coded,
    request.showId ?? ANY_SHOW,
    request.isLeaving,
    scannedAt,
    request.sectionNumber,
  );
  if ("code" in passed) return { isGood: false, text: reasonText(passed.code, passed.value) };
  keepScan({ ...request, scannedAt, ticketId: coded.ticketId, usedTicketId: passed.ticketId });
  storeChanges(list.changes());
  return welcome({ ...passed, addOns: list.addOnsOf(passed.ticketId) }, request.isLeaving);
}

/** Reports the scans that the door has judged alone, and names each ticket that the ticket office would have refused. */
export async function syncScans(): Promise<void> {
  const { count, conflicts } = await reportScans();
  if (count > 0) note({ text: `${count} offline ${count === 1 ? "scan" : "scans"} synced.` });
  for (const { scan: kept, refusal } of conflicts) {
    const coded = await list.read(kept.code);
    const ticket = coded && list.get(coded.ticketId);
    if (coded !== undefined) {
      list.takeRefusal(coded, refusalOf(refusal), {
        door: kept.sectionNumber ?? MAIN_DOOR,
        isLeaving: kept.isLeaving,
        nowUs: kept.scannedAt,
      });
    }
    const name = ticket === undefined ? "A ticket" : ticketText(ticket);
    const done = kept.isLeaving ? "checked out" : "admitted";
    note({ isGood: false, text: `Conflict: ${name} was ${done} offline. ${refusal.message}` });
  }
  if (conflicts.length > 0) storeChanges(list.changes());
}

async function restore(): Promise<void> {
  list.take(storedChanges());
  const door = isSecureContext ? await storedDoor() : undefined;
  if (door === undefined) return;
  await list.trust(door.publicKey);
  for (const { showId, tickets, entrances } of door.lists) {
    list.takeAll(showId, tickets);
    if (entrances !== undefined) takeEntrances(showId, entrances);
  }
  if (shows.peek().length === 0) shows.value = door.shows;
  listedCounts.value = new Map(door.lists.map(({ showId, tickets }) => [showId, tickets.length]));
  knownHalls.value = new Map([
    ...door.halls.map((hall) => [hall.chartId, hall] as const),
    ...knownHalls.peek(),
  ]);
}

interface NamedTicket extends Pick<
  KnownTicket,
  "showId" | "sectionNumber" | "rowName" | "label" | "priceName" | "ticketId" | "productName"
> {
  /** Only the ticket office knows it. */
  readonly attendeeName?: string;
  readonly addOns?: readonly Pick<KnownTicket, "productName">[];
}

/** The answer has one field for the long name of a price type and for a product, whose section is none of the hall's seats. */
function namedBy({ productName, ...scanned }: Scanned): NamedTicket {
  const isInHall = hallOfShow(scanned.showId)?.sections[scanned.sectionNumber - 1] !== undefined;
  return isInHall ? { ...scanned, priceName: productName || scanned.priceName } : { ...scanned, productName };
}

function welcome(ticket: NamedTicket, isLeaving: boolean): Answer {
  const addOns = ticket.addOns?.map(({ productName }) => productName).join(" · ") ?? "";
  const text = `${isLeaving ? "Goodbye" : "Welcome"}: ${ticketText(ticket)}`;
  return { isGood: true, text, ...(addOns !== "" && !isLeaving && { addOns }) };
}

/** Names a ticket by the place to which the usher sends the guest: `Stalls F 12 (child), ticket 7`, or `Ann Lee, Pass, ticket 8`. */
function ticketText(ticket: NamedTicket): string {
  const { showId, sectionNumber, rowName, label, priceName, productName, attendeeName, ticketId } = ticket;
  const parts = [
    hallOfShow(showId)?.sections[sectionNumber - 1]?.name,
    rowName,
    label,
    priceName && `(${priceName})`,
  ];
  return [attendeeName, productName || parts.filter(Boolean).join(" "), `ticket ${ticketId}`]
    .filter(Boolean)
    .join(", ");
}

const hallOfShow = (showId: number): Hall | undefined =>
  knownHalls.peek().get(shows.peek().find((show) => show.showId === showId)?.chartId ?? NO_HALL);

function refusedText(error: LockstepError): string {
  const { code, message } = error;
  // The gateway's sentence has the time in UTC.
  if (code === "TICKET_INSIDE" || code === "ENTRANCE_CLOSED") return reasonText(code, refusalOf(error).value);
  const isUnreadable = ["OUT_OF_RANGE", "INVALID_PARAMETER"].includes(code);
  return `Refused: ${isUnreadable ? "this is not a ticket code." : message}`;
}

/** Writes the verdict of the door's own list with the contract's sentence, because no gateway is reachable. */
function reasonText(code: string, value: number | undefined): string {
  if (code === NOT_LISTED) {
    return "Refused: this ticket is newer than the offline list. Check its add-ons by hand.";
  }
  const [, rejection] = Object.entries(ticketingRejections).find(([name]) => upperSnake(name) === code) ?? [];
  if (rejection === undefined) return "Refused: this is not a ticket code.";
  const show = shows.peek().find(({ showId }) => showId === value);
  const showName = show?.startsAt === undefined ? show?.name : `${show.name}, ${beginningOf(show)}`;
  const word = (term: string): string | undefined => {
    if (term === "time") return momentText(value!);
    return term === "ticketShow" ? (showName ?? "another show") : showName;
  };
  return `Refused: ${rejectionSentence(rejection.doc, value, word)}`;
}

/** Shows news to the usher, below the verdict for the guest at the door. */
export function note(answer: Answer): void {
  answers.value = answers.peek().toSpliced(1, 0, answer).slice(0, KEPT_MAX);
}
