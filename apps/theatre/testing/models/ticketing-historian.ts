import type { AnyModel } from "@lockstep/test-kit/checkers/history-check";
import type { AskedMessage, Historian, Part } from "@lockstep/test-kit/simulator/history/historian";
import { protocol } from "@lockstep/domain/contract/protocol";
import type { HallPlan } from "@lockstep/domain/ticketing/halls/hall-plan";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { type Message, SeatState, ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { type ReadMessage, readMessage } from "@lockstep/test-kit/models/messages";
import { holdName, type SeatInput, seatMapModel, type SeatOutput } from "./seat-map-model.ts";

const ticketing = protocol(ticketingContract, ticketingCodecs);

interface Section {
  /** Number in the chart, from 1. */
  readonly number: number;
  readonly firstSeat: number;
  readonly seatCount: number;
}

/** Seats of one section, counted within it. */
interface Picked {
  readonly object: string;
  readonly seats: readonly number[];
}

/** Rejections that mean that a hold has ended. */
const NOT_PENDING = ["HoldPosted", "HoldVoided", "HoldTimedOut", "UnknownHold"];
const LETTERS: Readonly<Record<SeatState, string>> = {
  [SeatState.Free]: "f",
  [SeatState.Held]: "h",
  [SeatState.Sold]: "s",
  // Free, although not every customer may hold them.
  [SeatState.House]: "f",
  [SeatState.Blocked]: "f",
};

/**
 * Converts the ticket office's messages into operations on seat maps, one for each seated section of each show in one
 * hall. Areas without seats are ignored.
 */
export class TicketingHistorian implements Historian {
  private readonly sections: readonly Section[];
  private readonly holds = new Map<number, readonly Picked[]>();
  private readonly accounts = new Map<number, number>();
  private readonly tickets = new Map<number, string>();
  /** Deadlines of open holds. */
  private readonly deadlines = new Map<number, number>();
  /** Hold and seats of each payment. */
  private readonly paid = new Map<number, { readonly holdId: number; readonly picked: readonly Picked[] }>();
  private readonly showIds: readonly number[];

  /** @param showIds shows whose seats are followed; other shows have commands that change seats unobserved */
  constructor(hall: HallPlan, showIds: readonly number[]) {
    this.showIds = showIds;
    const sections: Section[] = [];
    let firstSeat = 0;
    for (const [index, section] of hall.sections.entries()) {
      if (!("rows" in section)) continue;
      const seatCount = section.rows.reduce((sum, row) => sum + row.seats.length, 0);
      sections.push({ number: index + 1, firstSeat, seatCount });
      firstSeat += seatCount;
    }
    this.sections = sections;
  }

  modelOf(object: string): AnyModel {
    const number = Number(object.slice(object.lastIndexOf(" ")));
    const { seatCount } = this.sections.find((one) => one.number === number)!;
    return seatMapModel(seatCount, { holdsTimeOut: false }) as AnyModel;
  }

  partsOf({ message, nowUs }: AskedMessage, reply: Uint8Array): Part[] {
    const asked = readMessage(ticketing, message);
    const answer = readMessage(ticketing, reply);
    if (asked === undefined || answer === undefined) return [];
    if (answer.name === "Rejected" && answer.rejection === undefined) return []; // The code is an extension's.
    this.noteDeadline(asked, answer);
    const parts = this.parts(asked, answer, nowUs);
    return parts.map(([object, input, output]) => {
      return { object, input: { ...input, section: object, nowUs }, output };
    });
  }

  private parts(
    { name, fields }: ReadMessage,
    answer: ReadMessage,
    nowUs: number,
  ): [string, object, SeatOutput][] {
    switch (name) {
      case "HoldSeats":
      case "HoldBestAvailable":
        return this.hold(fields, answer);
      case "ReleaseHold":
        return this.change("release", fields, answer);
      case "BuyHold":
        return this.buy(fields, answer);
      case "ExtendHold":
        return this.change("extend", fields, answer);
      case "RefundTickets":
        return answer.rejection === undefined ? this.refund(ticketsFrom(fields)) : [];
      case "ReturnTickets":
        return answer.rejection === undefined ? this.refund(ticketsNamed(fields)) : [];
      case "ExchangeHold":
        return answer.rejection === undefined ? this.exchangeHold(answer) : [];
      case "ExchangeTickets":
        return answer.rejection === undefined ? this.exchangeTickets(fields) : [];
      case "BuyHolds":
        return answer.rejection === undefined ? this.buyAll(answer) : [];
      case "SellHold":
        return this.buy(fields, answer);
      case "RequestPayment":
        if (answer.rejection === undefined) this.requestPayment(fields, answer);
        return [];
      case "ReportPayment":
        return answer.rejection === undefined ? this.capture(fields, answer, nowUs) : [];
      case "SeatMap":
        return answer.rejection === undefined ? this.map(fields, answer) : [];
      default:
        return [];
    }
  }

  private noteDeadline({ name, fields }: ReadMessage, { fields: told, rejection }: ReadMessage): void {
    if (rejection !== undefined) return;
    const holdId = (told["holdId"] ?? fields["holdId"]) as number;
    if (told["deadline"] !== undefined) this.deadlines.set(holdId, told["deadline"] as number);
    else if (["ReleaseHold", "BuyHold", "SellHold"].includes(name)) this.deadlines.delete(holdId);
  }

  private hold(fields: ReadMessage["fields"], answer: ReadMessage): [string, object, SeatOutput][] {
    const { rejection } = answer;
    if (rejection === "SeatTaken") {
      const seat = answer.fields["value"] as number;
      return this.picked(fields["showId"] as number, [seat]).map(({ object, seats }) => {
        return [object, { kind: "hold", seats }, { kind: "taken" }];
      });
    }
    if (rejection !== undefined) return [];
    const { holdId, accountId, deadline, seats } = answer.fields as unknown as Message<"HoldPlaced">;
    const showId = fields["showId"] as number;
    const held = this.picked(showId, seatsOf(seats));
    const wanted = "seats" in fields ? this.picked(showId, seatsOf(fields["seats"] as Seats)) : held;
    this.takeFromOthers(accountId, held);
    this.holds.set(holdId, held);
    this.accounts.set(holdId, accountId);
    return wanted.map(({ object, seats: within }) => {
      const told = held.find((one) => one.object === object)?.seats ?? [];
      const output: SeatOutput = { kind: "held", holdId, deadlineUs: deadline, seats: told };
      return [object, { kind: "hold", seats: within, accountId }, output];
    });
  }

  /** Moves seats that an account selects again to its new hold. */
  private takeFromOthers(accountId: number, picked: readonly Picked[]): void {
    for (const [holdId, held] of this.holds) {
      if (this.accounts.get(holdId) !== accountId) continue;
      const left = held.map(({ object, seats }) => {
        const moved = picked.find((one) => one.object === object)?.seats ?? [];
        return { object, seats: seats.filter((seat) => !moved.includes(seat)) };
      });
      this.holds.set(holdId, left);
    }
  }

  private change(
    kind: (SeatInput & { readonly holdId: number })["kind"],
    fields: ReadMessage["fields"],
    { rejection, fields: told }: ReadMessage,
  ): [string, object, SeatOutput][] {
    const holdId = fields["holdId"] as number;
    const deadlineUs = told["deadline"] as number | undefined;
    const picked = this.holds.get(holdId) ?? [];
    if (rejection !== undefined && !NOT_PENDING.includes(rejection)) return [];
    const done: SeatOutput = { kind: "done", ...(deadlineUs === undefined ? {} : { deadlineUs }) };
    const output: SeatOutput = rejection === undefined ? done : { kind: "taken" };
    const concerned = rejection === undefined ? picked.filter(hasSeats) : picked;
    return concerned.map(({ object }) => [object, { kind, holdId }, output]);
  }

  /** Numbers the tickets in the order of the seats, across all sections. */
  private buy(fields: ReadMessage["fields"], answer: ReadMessage): [string, object, SeatOutput][] {
    if (answer.rejection !== undefined) return this.change("buy", fields, answer);
    const holdId = fields["holdId"] as number;
    let ticket = answer.fields["firstTicketId"] as number;
    return (this.holds.get(holdId) ?? []).filter(hasSeats).map(({ object, seats }) => {
      const tickets = seats.map(() => ticket++);
      for (const one of tickets) this.tickets.set(one, object);
      return [object, { kind: "buy", holdId }, { kind: "done", tickets }];
    });
  }

  private buyAll({ fields }: ReadMessage): [string, object, SeatOutput][] {
    const purchases = fields["purchases"] as readonly ReadMessage["fields"][];
    return purchases.flatMap((purchase) => {
      return this.buy(purchase, { name: "HoldBought", fields: purchase, rejection: undefined });
    });
  }

  private exchangeHold({ fields }: ReadMessage): [string, object, SeatOutput][] {
    const { holdId, showId, accountId, deadline, seats } = fields as unknown as Message<"HoldPlaced">;
    const before = this.holds.get(holdId) ?? [];
    const picked = this.picked(showId, seatsOf(seats));
    this.holds.set(holdId, picked);
    const holder = holdName(holdId, accountId, deadline);
    return this.replace(before, [`h${holdId}`], picked, () => holder);
  }

  /** Assigns new seats to the tickets, both in ascending order. */
  private exchangeTickets(fields: ReadMessage["fields"]): [string, object, SeatOutput][] {
    const tickets = ticketsNamed(fields);
    const picked = this.picked(fields["showId"] as number, seatsOf(fields["seats"] as Seats));
    const before = tickets.flatMap((ticket) => {
      const object = this.tickets.get(ticket);
      return object === undefined ? [] : [{ object, seats: [] }];
    });
    const freed = tickets.map((ticket) => `s${ticket}`);
    let nth = 0;
    const parts = this.replace(before, freed, picked, () => `s${tickets[nth++]}`);
    for (const ticket of tickets) this.tickets.delete(ticket);
    nth = 0;
    for (const { object, seats } of picked) for (const _ of seats) this.tickets.set(tickets[nth++]!, object);
    return parts;
  }

  private requestPayment(fields: ReadMessage["fields"], { fields: told }: ReadMessage): void {
    const holdId = fields["holdId"] as number;
    this.paid.set(told["paymentId"] as number, { holdId, picked: this.holds.get(holdId) ?? [] });
  }

  /**
   * Handles a payment: a pending hold keeps its present seats; otherwise the paid seats are free and are assigned
   * again.
   */
  private capture(
    fields: ReadMessage["fields"],
    { fields: told }: ReadMessage,
    nowUs: number,
  ): [string, object, SeatOutput][] {
    const paymentId = fields["paymentId"] as number;
    const payment = this.paid.get(paymentId);
    let ticket = told["firstTicketId"] as number | undefined;
    if (ticket === undefined || payment === undefined) return [];
    this.paid.delete(paymentId); // A repeated report changes nothing.
    const { holdId } = payment;
    const held = this.holds.get(holdId) ?? [];
    const isPending = (this.deadlines.get(holdId) ?? 0) > nowUs && held.some(({ seats }) => seats.length > 0);
    const picked = isPending ? held : payment.picked;
    return this.replace(picked, [`h${holdId}`], picked, (object) => {
      this.tickets.set(ticket!, object);
      return `s${ticket!++}`;
    });
  }

  private replace(
    before: readonly Picked[],
    freed: readonly string[],
    after: readonly Picked[],
    holderIn: (object: string) => string,
  ): [string, object, SeatOutput][] {
    const holders = new Map(after.map(({ object, seats }) => [object, seats.map(() => holderIn(object))]));
    const objects = new Set([...before, ...after].map(({ object }) => object));
    return [...objects].map((object) => {
      const seats = after.find((one) => one.object === object)?.seats ?? [];
      const input = { kind: "replace", freed, seats, holders: holders.get(object) ?? [] };
      return [object, input, { kind: "done" }];
    });
  }

  private refund(tickets: readonly number[]): [string, object, SeatOutput][] {
    const byObject = new Map<string, number[]>();
    for (const ticket of tickets) {
      const object = this.tickets.get(ticket);
      if (object !== undefined) byObject.set(object, [...(byObject.get(object) ?? []), ticket]);
    }
    return [...byObject].map(([object, own]) => [object, { kind: "refund", tickets: own }, { kind: "done" }]);
  }

  private map(asked: ReadMessage["fields"], { fields }: ReadMessage): [string, object, SeatOutput][] {
    const showSectionId = asked["showSectionId"] as number;
    const { runs } = fields as unknown as Message<"SeatMapImage">;
    const number = showSectionId % 1_000;
    const isFollowed = this.showIds.includes(Math.floor(showSectionId / 1_000));
    if (!isFollowed || !this.sections.some((one) => one.number === number)) return [];
    const seats = runs.map(({ seatCount, state }) => LETTERS[state].repeat(seatCount)).join("");
    const object = objectOf(Math.floor(showSectionId / 1_000), number);
    return [[object, { kind: "map" }, { kind: "map", seats }]];
  }

  /** Groups ascending seats of the chart by section. */
  private picked(showId: number, seats: readonly number[]): Picked[] {
    if (!this.showIds.includes(showId)) return [];
    return this.sections.flatMap(({ number, firstSeat, seatCount }) => {
      const own = seats.filter((seat) => seat >= firstSeat && seat < firstSeat + seatCount);
      const within = own.map((seat) => seat - firstSeat);
      return own.length === 0 ? [] : [{ object: objectOf(showId, number), seats: within }];
    });
  }
}

/** False if other holds have taken all of the hold's seats in this section. */
const hasSeats = ({ seats }: Picked): boolean => seats.length > 0;

type Seats = readonly { readonly seat: number }[];

function ticketsFrom({ ticketId, ticketCount }: ReadMessage["fields"]): number[] {
  return Array.from({ length: Number(ticketCount) }, (_, nth) => Number(ticketId) + nth);
}

function ticketsNamed({ tickets }: ReadMessage["fields"]): number[] {
  return (tickets as { ticketId: number }[]).map(({ ticketId }) => ticketId).sort((a, b) => a - b);
}

function seatsOf(seats: Seats): number[] {
  return seats.map(({ seat }) => seat).sort((a, b) => a - b);
}

function objectOf(showId: number, sectionNumber: number): string {
  return `show ${showId} section ${sectionNumber}`;
}
