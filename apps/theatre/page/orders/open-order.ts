import type { LockstepClient, ticketing, ticketingHistory } from "../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import type { Answer } from "@lockstep/web/page/session/answered.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { place } from "@lockstep/web/page/shell/shell.tsx";
import {
  type Catalogue,
  catalogueOf,
  NO_CATALOGUE,
  productIn,
  type Question,
} from "../box-office/products/catalogue.ts";
import { refusalText } from "../refusal-text.ts";
import { loadPastTitles, unless } from "./show-titles.ts";
import { wholeOrder } from "../../client/whole-lists.ts";

export type LiveTicket = ticketing.OrderDetails["tickets"][number];

/** An order as the history and the ticket office know it. It has at least one of the two. */
export interface OpenOrder {
  readonly orderId: string;
  /** Undefined on a node without history. */
  readonly record: ticketingHistory.OrderRecordDetails | undefined;
  /** Undefined once the order's shows have left memory; nothing can be changed then. */
  readonly live: ticketing.OrderDetails | undefined;
  /** Empty before version 6. */
  readonly payments: ticketing.OrderPaymentList["payments"];
}

/** The order that the address names, or the reason why it cannot be shown. */
export const opened: Signal<OpenOrder | string | undefined> = signal();
export const selectedIds: Signal<ReadonlySet<string>> = signal(new Set());
/** Result of the last action. */
export const answer: Signal<Answer | undefined> = signal();
export const isBusy: Signal<boolean> = signal(false);
/** Number of actions so far. The search runs again after each. */
export const changeCount: Signal<number> = signal(0);

/** Catalogues of the shows for which the open order has valid tickets. */
const catalogues: Signal<ReadonlyMap<number, Catalogue>> = signal(new Map());

let lastLoad = 0;

export function questionsOf({ showId, priceType }: LiveTicket): readonly Question[] {
  return productIn(catalogues.value.get(showId) ?? NO_CATALOGUE, priceType)?.questions ?? [];
}

/** Opens the order that the address names, and loads it again when it changes. */
export function followOrder(): () => void {
  let shownId = "";
  return effect(() => {
    const [from, orderId] = [client.value, place.value];
    if (orderId !== shownId) {
      [opened.value, answer.value, selectedIds.value] = [undefined, undefined, new Set()];
      lastLoad++;
    }
    shownId = orderId;
    if (from === undefined || !isOnline.value || orderId === "") return undefined;
    if (!/^\d{1,16}$/.test(orderId)) return void (opened.value = "There is no such order.");
    const reload = (): void => void load(from, orderId);
    reload();
    // The subscription to an order that has left memory is refused, and `load` explains any other trouble.
    const handlers = { onImage: reload, onEvent: reload, onError: () => undefined };
    const subscription = from.subscribe({ channel: "ticketing.orders", key: orderId }, handlers);
    return () => subscription.close();
  });
}

/** Runs an action on the open order, and shows its result. @returns true if it succeeded */
export async function act(work: (from: LockstepClient) => Promise<string>): Promise<boolean> {
  const [from, orderId] = [client.peek()!, place.peek()];
  isBusy.value = true;
  const result = await work(from).then(
    (text) => ({ isRefusal: false, text }),
    (error: unknown) => ({ isRefusal: true, text: refusalText(error) }),
  );
  changeCount.value++;
  if (place.peek() === orderId) await load(from, orderId);
  isBusy.value = false;
  if (place.peek() !== orderId) return false;
  answer.value = result;
  if (!result.isRefusal) selectedIds.value = new Set();
  return !result.isRefusal;
}

/** Shows why a part of the order could not be loaded. */
export function complain(error: unknown): void {
  answer.value = { isRefusal: true, text: (error as Error).message };
}

async function load(from: LockstepClient, orderId: string): Promise<void> {
  const nth = ++lastLoad;
  try {
    const [live, record, ledger] = await Promise.all([
      wholeOrder(from, orderId).catch(unless("UNKNOWN_ORDER")),
      from.query("ticketing.order-record", { orderId }).catch(unless("UNKNOWN_ORDER", "NOT_FOUND")),
      from.query("ticketing.order-payments", { orderId }).catch(unless("UNSUPPORTED", "INVALID_MESSAGE")),
    ]);
    const showIds = record?.timeline.flatMap(({ showId }) => showId ?? []) ?? [];
    await loadPastTitles(from, showIds);
    const validIds = new Set(
      live?.tickets.flatMap(({ showId, status }) => (status === "valid" ? showId : [])),
    );
    const loaded = await Promise.all(
      Array.from(validIds, async (showId) => [showId, await catalogueOf(from, showId)] as const),
    );
    const isKnown = live !== undefined || record !== undefined;
    if (nth === lastLoad) {
      catalogues.value = new Map(loaded);
      opened.value = isKnown
        ? { orderId, live, record, payments: ledger?.payments ?? [] }
        : "There is no such order.";
    }
  } catch (error) {
    if (nth === lastLoad) opened.value = (error as Error).message;
  }
}
