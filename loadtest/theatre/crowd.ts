import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { type AnswerListener, Outcome } from "@lockstep/domain/contract/cluster-port";
import {
  decodeTicketingReply,
  encoders,
  RejectionCode,
  type TicketingReply,
  Together,
} from "@lockstep/domain/ticketing/ticketing-messages";
import { LatencyRecorder } from "../bench/latency.ts";
import { callerOf, PARTY_MAX, ROWS_PER_SECTION, SEATS_PER_ROW, SHOW_ID } from "./arena.ts";

/** Most places that a customer looks at before it decides: six on average. */
const LOOKS_MAX = 11;
/** Longest time from an answer to the next click. */
const THINK_MS_MAX = 800;
/** Percentage of customers with seats that leave without paying: their holds time out. */
const UNPAID_PERCENT = 40;
const TIMEOUT_MS = 60_000;

interface Customer {
  readonly accountId: number;
  readonly party: number;
  readonly isPaying: boolean;
  looksLeft: number;
  /** Hold of the customer; 0 without seats. */
  holdId: number;
  seats: readonly number[];
  deed: "look" | "take the best" | "buy";
  /** Time at which the command under way was due. */
  dueMs: number;
}

export interface CrowdTally {
  /** Requests for seats that were granted or refused. */
  decisions: number;
  /** Requests refused because another customer had the seats already. */
  taken: number;
  bought: number;
  boughtSeats: number;
  /** Customers that left without paying. */
  unpaid: number;
  /** Customers that left without seats. */
  emptyHanded: number;
  /** Seats that two customers have bought by the replies they got. */
  soldTwice: number;
  /** Commands whose outcome is unknown. */
  unknown: number;
  /** Refusals by code. */
  readonly refused: Record<string, number>;
}

/**
 * Admitted customers. Each clicks on places, mostly in front, and holds them instead of the earlier ones; then it pays,
 * or leaves without paying. Latency counts from the moment when a click was due.
 */
export class Crowd implements AnswerListener {
  readonly tally: CrowdTally = {
    decisions: 0,
    taken: 0,
    bought: 0,
    boughtSeats: 0,
    unpaid: 0,
    emptyHanded: 0,
    soldTwice: 0,
    unknown: 0,
    refused: {},
  };
  readonly decided: LatencyRecorder = new LatencyRecorder();
  /** Latencies of commands that no election delayed. */
  readonly calm: LatencyRecorder = new LatencyRecorder();
  readonly purchases: LatencyRecorder = new LatencyRecorder();
  answeredAtMs = 0;
  /** Time from which commands were due after the last election. */
  calmSinceMs = 0;
  /** Number of customers that have not left yet. */
  insideCount = 0;
  private readonly customers: Customer[] = [];
  private readonly isSold: Uint8Array;
  private readonly message = new MessageBuffer();

  constructor(
    private readonly client: ClusterClient,
    private readonly sections: number,
    private readonly random: (below: number) => number,
  ) {
    this.isSold = new Uint8Array(sections * ROWS_PER_SECTION * SEATS_PER_ROW);
  }

  admit(accountId: number): void {
    const { random } = this;
    const customer: Customer = {
      accountId,
      party: 1 + random(PARTY_MAX),
      isPaying: random(100) >= UNPAID_PERCENT,
      looksLeft: 1 + random(LOOKS_MAX),
      holdId: 0,
      seats: [],
      deed: "look",
      dueMs: 0,
    };
    const number = this.customers.push(customer) - 1;
    this.insideCount++;
    this.later(number, "look");
  }

  onAnswer(number: number, outcome: Outcome, bytes: Uint8Array): void {
    const customer = this.customers[number];
    if (outcome !== Outcome.Replied) {
      this.tally.unknown++;
      this.insideCount--;
      return;
    }
    const nowMs = performance.now();
    this.answeredAtMs = nowMs;
    const latencyUs = (nowMs - customer.dueMs) * 1_000;
    if (customer.deed === "buy") this.purchases.record(latencyUs, 1);
    else {
      this.tally.decisions++;
      this.decided.record(latencyUs, 1);
      if (customer.dueMs >= this.calmSinceMs) this.calm.record(latencyUs, 1);
    }
    const answer = decodeTicketingReply(bytes);
    if (answer.template === "Rejected") this.noteRefusal(answer.code);
    if (answer.template === "HoldPlaced") {
      customer.holdId = answer.holdId;
      customer.seats = answer.seats.map(({ seat }) => seat);
    }
    this.goOn(number, customer, answer);
  }

  private goOn(number: number, customer: Customer, answer: TicketingReply): void {
    const { tally } = this;
    const { deed, looksLeft, holdId, isPaying } = customer;
    if (deed === "buy") {
      if (answer.template === "HoldBought") this.noteSold(customer);
      this.insideCount--;
    } else if (looksLeft > 0) this.later(number, "look");
    else if (holdId !== 0 && isPaying) this.later(number, "buy");
    else if (holdId === 0 && deed === "look") this.later(number, "take the best");
    else {
      if (holdId === 0) tally.emptyHanded++;
      else tally.unpaid++;
      this.insideCount--;
    }
  }

  private later(number: number, deed: Customer["deed"]): void {
    const thinkMs = this.random(THINK_MS_MAX);
    const customer = this.customers[number];
    customer.deed = deed;
    customer.dueMs = performance.now() + thinkMs;
    setTimeout(() => this.act(number, customer), thinkMs);
  }

  private act(number: number, customer: Customer): void {
    const { message } = this;
    const { accountId, party, holdId, deed } = customer;
    if (deed === "buy") new encoders.BuyHold().claim(message).set({ holdId });
    else if (deed === "take the best") {
      const request = { seatCount: party, attributesAllowed: 0, together: Together.Section };
      new encoders.HoldBestAvailable().claim(message).set({ showId: SHOW_ID, accountId, ...request });
    } else {
      customer.looksLeft--;
      const seats = this.pick(party);
      if (holdId !== 0) new encoders.ExchangeHold().claim(message).set({ holdId, seats });
      else new encoders.HoldSeats().claim(message).set({ showId: SHOW_ID, accountId, seats });
    }
    this.client.submit(callerOf(accountId), message.message(), { timeoutMs: TIMEOUT_MS }, this, number);
  }

  /** Picks seats side by side; seats further in front are picked more often. */
  private pick(party: number): { seat: number }[] {
    const { random, sections } = this;
    const section = Math.floor((random(sections) * random(sections)) / sections);
    const row = section * ROWS_PER_SECTION + random(ROWS_PER_SECTION);
    const first = row * SEATS_PER_ROW + random(SEATS_PER_ROW - party + 1);
    return Array.from({ length: party }, (_, at) => ({ seat: first + at }));
  }

  private noteSold({ seats }: Customer): void {
    const { tally, isSold } = this;
    tally.bought++;
    tally.boughtSeats += seats.length;
    for (const seat of seats) {
      if (isSold[seat] === 1) tally.soldTwice++;
      isSold[seat] = 1;
    }
  }

  private noteRefusal(code: number): void {
    const { tally } = this;
    const name = nameOf.get(code) ?? `${code}`;
    tally.refused[name] = (tally.refused[name] ?? 0) + 1;
    if (code === RejectionCode.SeatTaken) tally.taken++;
  }
}

const nameOf: ReadonlyMap<number, string> = new Map(
  Object.entries(RejectionCode).map(([name, code]) => [code, name]),
);
