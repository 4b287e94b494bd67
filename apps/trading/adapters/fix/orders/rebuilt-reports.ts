import type { PrivateTags } from "../dictionary/fields.ts";
import { isClosed } from "@lockstep/domain/exchange/order-life";
import type { MarketDirectory } from "../markets/market-directory.ts";
import type { KeptReference } from "../session/event-references.ts";
import type { AccountEvents } from "./account-events.ts";
import { acceptedOrder, type EventReport, type OrderEvent, ReportBody, reportOf } from "./event-report.ts";
import type { ReportedOrder } from "./reported-order.ts";

export interface RebuiltReport {
  readonly reference: KeptReference;
  readonly orderId: string;
  readonly isOpen: boolean;
  readonly body: ReportBody;
}

/** Writes what an order's first report has beyond its event. @param timeInForce as the client has sent it */
export function acceptanceNote(clientOrderId: string | undefined, clientId = "", timeInForce = ""): string {
  return `${clientId === clientOrderId ? "" : clientId}\t${timeInForce}`.trimEnd();
}

/** Writes what a later report has beyond its event. @returns undefined if a note cannot hold that */
export function changeNote(before: ReportedOrder, { request }: EventReport): string | undefined {
  if (request === undefined) return "";
  const { clientId, originalId, changes } = request;
  if (changes?.expiresAtUs !== undefined || !fitsNote(clientId)) return undefined;
  if (originalId === before.clientId) return clientId;
  return fitsNote(originalId) ? `${clientId}\t${originalId}` : undefined;
}

/** True for a text without control characters, among which are the separators of notes. */
function fitsNote(text: string): boolean {
  for (let at = 0; at < text.length; at++) if (text.charCodeAt(at) < SPACE) return false;
  return true;
}

const SPACE = 32;

/**
 * Builds reports of one account again, by the functions that built them first.
 *
 * @returns no report for an event that the cluster no longer has, nor for an order whose acceptance is not among them
 */
export async function rebuildReports(
  references: readonly KeptReference[],
  source: AccountEvents,
  markets: MarketDirectory,
  hasPrivateTags: PrivateTags,
): Promise<RebuiltReport[]> {
  if (references.length === 0) return [];
  const events = await source.past(references[0]!.place, references.at(-1)!.place);
  const orders = new Map<string, ReportedOrder>();
  const reports: RebuiltReport[] = [];
  for (const reference of references) {
    const event = events.get(reference.place);
    const report =
      event && (await reportAgain(event, reference.note, orders.get(event.body.orderId), markets));
    if (report === undefined) continue;
    const { order } = report;
    orders.set(order.orderId, order);
    const body = new ReportBody(report, reference.accountId, reference.place, hasPrivateTags);
    reports.push({ reference, orderId: order.orderId, isOpen: !isClosed(order), body });
  }
  return reports;
}

async function reportAgain(
  event: OrderEvent,
  note: string,
  before: ReportedOrder | undefined,
  markets: MarketDirectory,
): Promise<EventReport | undefined> {
  const [clientId, second] = note.split("\t");
  if (event.event === "order-accepted") {
    const market = await markets.byId(event.body.marketId);
    return market && acceptedOrder(event.body, market, clientId || event.body.clientOrderId, second);
  }
  if (before === undefined) return undefined;
  const request = clientId
    ? { clientId, originalId: second ?? before.clientId!, changes: undefined }
    : undefined;
  return reportOf(event, before, request);
}
