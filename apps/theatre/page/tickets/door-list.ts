import type { LockstepApi, Requester, ticketing } from "../../client/index.ts";
import { scannedTexts } from "@lockstep/domain/ticketing/door/scanned-texts";
import { type Catalogue, isPriceType, productIn } from "../box-office/products/catalogue.ts";
import {
  type Entrances,
  type Entry,
  entryOf,
  isInsideOf,
  MAIN_DOOR,
  type Passage,
  passed,
} from "./door-entrances.ts";

/** Ticket as a door without network knows it. */
export interface KnownTicket extends Pick<
  ticketing.ShowTicketList["tickets"][number],
  "ticketId" | "status" | "isInside" | "issue" | "enteredAt" | "sectionNumber" | "rowName" | "label"
> {
  readonly showId: number;
  /** Name of the price type, such as child; empty for the normal price. */
  readonly priceName: string;
  /** For a product: the quotas from which it has a place. Undefined for a place in the hall, and if the list lacks it. */
  readonly quotas?: readonly number[];
  /** Those of them into which it is checked in. */
  readonly insideOf?: readonly number[];
  readonly productName?: string;
  readonly parentTicketId?: string;
  /** Code of a refusal by the ticket office that holds for every code of the ticket. */
  readonly refusal?: string;
}

/** Content of a ticket's code. */
export interface CodedTicket {
  readonly showId: number;
  readonly ticketId: string;
  readonly issue: number;
}

type Scan = Pick<KnownTicket, "ticketId" | "showId" | "isInside" | "enteredAt" | "insideOf">;

/** Reason for which a door without network refuses a ticket. The value is that of the ticket office's refusal. */
export interface DoorRefusal {
  readonly code: string;
  readonly value?: number;
}

/** The door's own refusal of a ticket whose product it does not know. */
export const NOT_LISTED = "NOT_LISTED";

/** Size of a code's content, which the signature follows. */
const SIGNED_BYTES = 17;
const SIGNATURE_BYTES = 64;
/** Number of characters in a code. */
export const CODE_LENGTH: number = ((SIGNED_BYTES + SIGNATURE_BYTES) * 4) / 3;

/** Tickets and key with which a page checks codes while the network is away. Every verdict of the door changes it. */
export class DoorList {
  /** Tickets as they were loaded. */
  readonly #listed = new Map<string, KnownTicket>();
  /** Tickets that have had a verdict since. */
  readonly #changed = new Map<string, KnownTicket>();
  /** Highest ticket id in the complete list of each show. */
  readonly #listedUpTo = new Map<number, number>();
  readonly #entrances = new Map<number, Entrances>();
  /** Ids of the listed add-ons, by their ticket. */
  readonly #addOnIds = new Map<string, Set<string>>();
  #key: CryptoKey | undefined;

  /** @param publicKey 32 bytes in base64url, as `ticketing/ticket-key` has them */
  async trust(publicKey: string): Promise<void> {
    this.#key = await crypto.subtle.importKey("raw", bytesOf(publicKey)!, "Ed25519", false, ["verify"]);
  }

  get(ticketId: string): KnownTicket | undefined {
    return this.#changed.get(ticketId) ?? this.#listed.get(ticketId);
  }

  /** Lists the valid add-ons of a ticket. */
  addOnsOf(ticketId: string): KnownTicket[] {
    return Array.from(this.#addOnIds.get(ticketId) ?? [], (each) => this.get(each)!).filter(
      ({ status }) => status === "valid",
    );
  }

  takeEntrances(showId: number, entrances: Entrances): void {
    this.#entrances.set(showId, entrances);
  }

  /** Lists the tickets that have had a verdict since their list was loaded. */
  changes(): KnownTicket[] {
    return [...this.#changed.values()];
  }

  /** Forgets the verdicts of other shows than these, which would pile up on the device. */
  keepChangesOf(showIds: readonly number[]): void {
    for (const { ticketId, showId } of this.changes()) {
      if (!showIds.includes(showId)) this.#changed.delete(ticketId);
    }
  }

  /** Takes the news about some tickets. */
  take(tickets: readonly KnownTicket[]): void {
    for (const ticket of tickets) this.#changed.set(ticket.ticketId, ticket);
  }

  /**
   * Takes all tickets that a show has now.
   *
   * @param included those of `changes` that the ticket office knew before it listed the tickets. Later ones stay.
   */
  takeAll(showId: number, tickets: readonly KnownTicket[], included: readonly KnownTicket[] = []): void {
    const includedSet = new Set(included);
    for (const ticket of tickets) {
      this.#listed.set(ticket.ticketId, ticket);
      const { ticketId, parentTicketId } = ticket;
      if (parentTicketId !== undefined) {
        this.#addOnIds.set(
          parentTicketId,
          (this.#addOnIds.get(parentTicketId) ?? new Set<string>()).add(ticketId),
        );
      }
      const change = this.#changed.get(ticket.ticketId);
      if (change !== undefined && includedSet.has(change)) this.#changed.delete(ticket.ticketId);
    }
    this.#listedUpTo.set(
      showId,
      tickets.reduce((last, { ticketId }) => Math.max(last, Number(ticketId)), 0),
    );
  }

  /**
   * Notes that the ticket office has checked a ticket in or out. It keeps no attendee's name, because the device stores the list.
   *
   * @param issue of the scanned code; 0 without one
   */
  takeScan({ ticketId, showId, isInside, enteredAt, insideOf }: Scan, issue = 0): void {
    const known = this.#known({ ticketId, showId, issue });
    const news = { isInside, ...(enteredAt !== undefined && { enteredAt }), ...(insideOf && { insideOf }) };
    this.take([{ ...known, ...news, issue: Math.max(issue, known.issue) }]);
  }

  /** Notes the ticket office's answer to a scan at this door, which may have used an add-on of the scanned ticket. */
  takeAnswer(
    scanned: ticketing.TicketScanned,
    coded: CodedTicket | undefined,
    door: number,
    isLeaving: boolean,
  ): void {
    const { ticketId, isInside, entranceNumber } = scanned;
    const before = this.get(ticketId)?.insideOf ?? [];
    const insideOf = isLeaving
      ? before.filter((each) => isInside && each !== door)
      : [...new Set([...before, entranceNumber ?? []].flat())];
    this.takeScan({ ...scanned, insideOf }, coded?.ticketId === ticketId ? coded.issue : 0);
  }

  /** Notes why the ticket office has refused a code, so that `pass` refuses it too. */
  takeRefusal(coded: CodedTicket, { code, value }: DoorRefusal, passage?: Passage): void {
    const known = this.#known(coded);
    if (known.quotas !== undefined && ["TICKET_INSIDE", "TICKET_NOT_INSIDE"].includes(code)) {
      const entry = passage && this.#entryOf(known, passage);
      if (entry === undefined || "code" in entry) return;
      return this.take([
        {
          ...passed(entry, passage!.isLeaving),
          ...(code === "TICKET_INSIDE" && value !== undefined && { enteredAt: value }),
        },
      ]);
    }
    const replaced = { issue: Math.max(known.issue, coded.issue + 1) };
    const changes: Partial<Record<string, Partial<KnownTicket> | false>> = {
      TICKET_REFUNDED: { status: "refunded" },
      TICKET_INSIDE: { isInside: true, ...(value !== undefined && { enteredAt: value }) },
      TICKET_NOT_INSIDE: { isInside: false },
      CODE_REPLACED: replaced,
      OTHER_SHOW: value !== coded.showId && replaced, // The ticket was exchanged.
      UNKNOWN_TICKET: { refusal: code },
      SHOW_CANCELLED: { refusal: code },
    };
    const change = changes[code];
    if (change) this.take([{ ...known, ...change }]);
  }

  /** Reads a scanned or typed code. @returns undefined if the venue has not signed it */
  async read(typed: string): Promise<CodedTicket | undefined> {
    if (this.#key === undefined) return undefined;
    for (const bytes of readingsOf(typed)) {
      const [signed, signature] = [bytes.subarray(0, SIGNED_BYTES), bytes.subarray(SIGNED_BYTES)];
      if (await crypto.subtle.verify("Ed25519", this.#key, signature, signed)) return contentOf(bytes);
    }
    return undefined;
  }

  /**
   * Checks a guest in or out. A ticket that was sold after the list was loaded has a signature, and the main door admits
   * it. No other door does, because a code does not name its product.
   *
   * @param showId show at this door; 0 for any
   * @param door the quota that this door admits to
   * @returns the ticket or add-on that the scan has used, as it is now, or the reason of the refusal
   */
  pass(
    coded: CodedTicket,
    showId: number,
    isLeaving: boolean,
    nowUs: number,
    door: number = MAIN_DOOR,
  ): KnownTicket | DoorRefusal {
    const ticket = this.#known(coded, isLeaving);
    if (showId !== 0 && coded.showId !== showId) return { code: "OTHER_SHOW", value: coded.showId };
    // An older ticket that the list lacks was lost in a restore, unless it came to this show by an exchange.
    const isOlder = coded.issue === 0 && Number(coded.ticketId) < (this.#listedUpTo.get(coded.showId) ?? 0);
    if (isOlder && this.get(coded.ticketId) === undefined) return { code: "UNKNOWN_TICKET" };
    if (ticket.refusal !== undefined) return { code: ticket.refusal };
    if (ticket.status === "refunded") return { code: "TICKET_REFUNDED" };
    if (coded.issue < ticket.issue) return { code: "CODE_REPLACED" };
    if (door !== MAIN_DOOR && !this.#listed.has(coded.ticketId)) return { code: NOT_LISTED };
    const entry = this.#entryOf({ ...ticket, issue: coded.issue }, { door, isLeaving, nowUs });
    if ("code" in entry) return entry;
    const { enteredAt = nowUs, insideOf = [] } = entry.ticket;
    if (!isLeaving && isInsideOf(entry)) {
      // With several entries, the time may be that of another day.
      return { code: "TICKET_INSIDE", ...(insideOf.length <= 1 && { value: enteredAt }) };
    }
    if (isLeaving && !isInsideOf(entry)) return { code: "TICKET_NOT_INSIDE" };
    const used = { ...passed(entry, isLeaving), enteredAt };
    this.take([used]);
    return used;
  }

  #entryOf(ticket: KnownTicket, passage: Passage): Entry | DoorRefusal {
    return entryOf(this.#entrances.get(ticket.showId), ticket, this.addOnsOf(ticket.ticketId), passage);
  }

  /** Returns what the list has of a ticket, or else what its code says. */
  #known({ showId, ticketId, issue }: CodedTicket, isInside = false): KnownTicket {
    const place = { sectionNumber: 0, rowName: "", label: "", priceName: "" };
    return this.get(ticketId) ?? { showId, ticketId, issue, status: "valid", isInside, ...place };
  }
}

/** Lists what a text claims to be on each keyboard layout, without checking its signature; empty if it is no code. */
export function claimsOf(typed: string): CodedTicket[] {
  return readingsOf(typed).map(contentOf);
}

/** Loads the tickets of a show, with the names of their price types and without their guests, because the device stores them. */
export async function ticketsForDoor(
  from: Pick<Requester<LockstepApi>, "query">,
  showId: number,
  catalogue: Catalogue,
): Promise<KnownTicket[]> {
  const { prices } = await from.query("ticketing.show", { showId });
  const nameOf = (type: number): string => {
    const { name, priceName = "" } = prices.find(({ priceType = 1 }) => priceType === type) ?? {};
    return type === 1 ? "" : name || priceName;
  };
  const list: KnownTicket[] = [];
  for (let isLast = false; !isLast;) {
    const after = list.at(-1)?.ticketId;
    const fields = after === undefined ? { showId } : { showId, afterTicketId: after };
    const page = await from.query("ticketing.tickets-of-show", fields);
    const inside = Map.groupBy(page.entrances, ({ ticketId }) => ticketId);
    for (const { guestName: _name, accountId: _account, orderId: _order, ...ticket } of page.tickets) {
      const product = productIn(catalogue, ticket.priceType);
      const places = product !== undefined &&
        !isPriceType(product) && {
          quotas: [...new Set([...product.quotas, ticket].map(({ sectionNumber }) => sectionNumber))],
          insideOf: inside.get(ticket.ticketId)?.map(({ sectionNumber }) => sectionNumber) ?? [],
        };
      list.push({ ...ticket, ...places, showId, priceName: nameOf(ticket.priceType) });
    }
    ({ isLast } = page);
  }
  return list;
}

function readingsOf(typed: string): Uint8Array<ArrayBuffer>[] {
  return [...scannedTexts(typed)].flatMap((text) => {
    const bytes = bytesOf(text);
    return bytes?.length === SIGNED_BYTES + SIGNATURE_BYTES ? [bytes] : [];
  });
}

function contentOf({ buffer, byteOffset }: Uint8Array): CodedTicket {
  const view = new DataView(buffer, byteOffset);
  return {
    showId: view.getUint32(1, true),
    ticketId: String(view.getBigUint64(5, true)),
    issue: view.getUint32(13, true),
  };
}

/** Decodes base64url. @returns undefined for another text */
function bytesOf(text: string): Uint8Array<ArrayBuffer> | undefined {
  if (!/^[\w-]+$/.test(text)) return undefined;
  try {
    return Uint8Array.fromBase64(text, { alphabet: "base64url" });
  } catch {
    return undefined; // No base64 text has this length.
  }
}
