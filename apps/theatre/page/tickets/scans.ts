import { rejectionSentence } from "@lockstep/domain/contract/errors/rejection-sentence";
import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { ticketingRejections } from "@lockstep/domain/ticketing/messages/ticketing-rejections";
import { newIdempotencyKey } from "@lockstep/gateway/client/requests/credentials";
import type { LockstepError, ticketing } from "../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import { type Hall, hallOf } from "../box-office/hall/hall.ts";
import { beginningOf, shows, type ShowSummary } from "../box-office/show-feed.ts";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { http } from "@lockstep/web/page/session/http.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { isUnanswered } from "@lockstep/web/page/session/unanswered.ts";
import { momentText } from "@lockstep/web/page/units/time.ts";
import { DoorList, ticketsForDoor } from "./door-list.ts";
import { keepScan, type KeptScan, reportScans } from "./kept-scans.ts";

type Scanned = ticketing.TicketScanned;

interface Answer {
  /** Undefined for a scan that has no verdict yet, and for news. */
  readonly isGood?: boolean;
  readonly text: string;
}

const KEPT_MAX = 20;
/** Time for which a code has to be out of the camera's picture before it counts again. */
const SAME_CODE_MS = 4_000;
/** Longest distance between now and a show at this door: doors open hours earlier, and guests also arrive late. */
const NEARBY_US = 12 * 3_600_000_000;

/** Longest wait for the ticket office at the door. */
const SCAN_TIMEOUT_MS = 3_000;
/** Interval at which the list for a time without network is loaded anew. */
const LIST_MS = 300_000;

/** Accepts tickets of any show. */
export const ANY_SHOW = 0;

export const direction: Signal<"in" | "out"> = signal("in");
/** Show of this door; undefined until it is chosen. */
export const chosenShowId: Signal<number | undefined> = signal();
/** Results, newest first. */
export const answers: Signal<readonly Answer[]> = signal([]);
/** Number of tickets that the page can check without a network; undefined until it has loaded them. */
export const knownCount: Signal<number | undefined> = signal();
let last = { text: "", atMs: 0 };
const list = new DoorList();

/** Returns the show at this door: the chosen one, else today's. */
export function showAtDoor(): number {
  return chosenShowId.value ?? nearbyShows()[0]?.showId ?? ANY_SHOW;
}

/** Lists the shows whose guests may come to this door. */
export function showsAtDoor(): readonly number[] {
  const showId = showAtDoor();
  return showId === ANY_SHOW ? nearbyShows().map((show) => show.showId) : [showId];
}

/** Lists the shows that begin or have begun within some hours, the nearest first. */
function nearbyShows(): readonly ShowSummary[] {
  const distanceOf = ({ startsAt = Infinity }: ShowSummary): number => Math.abs(startsAt - clusterNowUs());
  return shows.value
    .filter((show) => distanceOf(show) < NEARBY_US)
    .toSorted((one, other) => distanceOf(one) - distanceOf(other));
}

export function scanPicture(text: string): void {
  const atMs = performance.now();
  const isRepeated = text === last.text && atMs - last.atMs < SAME_CODE_MS;
  last = { text, atMs };
  if (!isRepeated) void scan(text);
}

export async function scan(text: string): Promise<void> {
  const isLeaving = direction.peek() === "out";
  const showId = showAtDoor();
  const request = { code: text.trim(), isLeaving, ...(showId === ANY_SHOW ? {} : { showId }) };
  const once = { idempotencyKey: newIdempotencyKey() };
  await judge(async () => {
    // A browser without any network can still reach a node on its own machine.
    const isReachable = navigator.onLine || isOnline.peek();
    const answer = isReachable
      ? await inTime(http.peek()!.command("ticketing.scan", request, once))
      : undefined;
    return answer === undefined
      ? scanAlone({ ...request, ...once })
      : welcome(answer as unknown as Scanned, isLeaving);
  });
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
    const scanned = isLeaving
      ? await from.command("ticketing.check-out", { ticketId })
      : await from.command("ticketing.check-in", { ticketId, showId });
    return welcome(scanned, isLeaving);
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
async function scanAlone(request: Omit<KeptScan, "scannedAt">): Promise<Answer> {
  const coded = await list.read(request.code);
  if (coded === undefined) {
    return { isGood: false, text: "Refused: this is not a ticket code, or this page has never been online." };
  }
  const scannedAt = Math.round(clusterNowUs());
  const passed = list.pass(coded, request.showId ?? ANY_SHOW, request.isLeaving, scannedAt);
  if ("code" in passed) return { isGood: false, text: reasonText(passed.code, passed.value) };
  keepScan({ ...request, scannedAt });
  return welcome(passed, request.isLeaving);
}

async function welcome(
  ticket: Pick<Scanned, "showId" | "sectionNumber" | "rowName" | "label" | "priceName" | "ticketId">,
  isLeaving: boolean,
): Promise<Answer> {
  const priceType = ticket.priceName === "" ? "" : ` (${ticket.priceName})`;
  const place = [`${await placeOf(ticket)}${priceType}`, `ticket ${ticket.ticketId}`];
  const text = place.filter((part) => part !== "").join(", ");
  return { isGood: true, text: `${isLeaving ? "Goodbye" : "Welcome"}: ${text}` };
}

/**
 * Keeps the list of tickets for the time without network, and reports scans from such a time.
 */
export function followDoor(): () => void {
  return effect(() => {
    const from = client.value;
    const showIds = showsAtDoor();
    if (from === undefined || !isOnline.value) return undefined;
    knownCount.value = undefined;
    let isOver = false;
    const load = async (): Promise<void> => {
      const reported = await reportScans();
      const text = `${reported.count} offline scans synced.`;
      if (reported.count > 0) note({ text });
      for (const refusal of reported.refusals) note({ isGood: false, text: refusedText(refusal) });
      const key = (await http.peek()!.query("ticketing.ticket-key", {})) as unknown as { publicKey: string };
      await list.trust(key.publicKey);
      let count = 0;
      for (const showId of showIds) {
        const tickets = await ticketsForDoor(from, showId);
        list.takeAll(showId, tickets);
        count += tickets.length;
        await hallAt(showId); // The usher reads the names of places without a network too.
      }
      if (!isOver) knownCount.value = count; // Otherwise the usher has chosen another show meanwhile.
    };
    // A failure leaves the earlier list; the next round loads the new one.
    const begin = (): void => void load().catch(() => undefined);
    begin();
    const timer = setInterval(begin, LIST_MS);
    return () => {
      isOver = true;
      clearInterval(timer);
    };
  });
}

/** Loads the hall of a show. @returns undefined if the show or the network is away */
async function hallAt(showId: number): Promise<Hall | undefined> {
  const chartId = shows.peek().find((show) => show.showId === showId)?.chartId;
  // The door also works offline, where a scan then names no seat.
  return chartId === undefined ? undefined : hallOf(client.peek()!, chartId).catch(() => undefined);
}

/** Names the place to which the usher sends the guest: `Stalls F 12`. */
async function placeOf({
  showId,
  sectionNumber,
  rowName,
  label,
}: Pick<Scanned, "showId" | "sectionNumber" | "rowName" | "label">): Promise<string> {
  const hall = await hallAt(showId);
  return `${hall?.sections[sectionNumber - 1]?.name ?? ""} ${rowName} ${label}`.trim();
}

function refusedText({ code, message }: LockstepError): string {
  const isUnreadable = ["OUT_OF_RANGE", "INVALID_PARAMETER"].includes(code);
  return `Refused: ${isUnreadable ? "this is not a ticket code." : message}`;
}

/** Writes the verdict of the door's own list with the contract's sentence, because no gateway is reachable. */
function reasonText(code: string, value: number | undefined): string {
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
