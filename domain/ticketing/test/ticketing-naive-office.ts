import { SalePhase, SaleSwitch, SeatAttributes, SeatState } from "../ticketing-messages.ts";
import type { SeatRequest } from "../holds/best-available.ts";
import { NaiveHall, type NaiveSeat } from "./ticketing-naive.ts";
import type { Caller, Message } from "./ticketing-host.ts";

export interface NaiveShow {
  readonly id: number;
  readonly seats: readonly Omit<NaiveSeat, "state">[];
  /** Number of places by section; 0 for seated sections. */
  readonly capacities: readonly number[];
  /** Prices by category. */
  readonly prices: readonly number[];
  readonly placeCategory: number;
  readonly onSaleAt: number;
  readonly holdDurationUs: number;
  readonly extensionUs: number;
  readonly accountSeatsMax: number;
  phase: number;
}

interface NaiveHold {
  readonly id: number;
  readonly show: NaiveShow;
  readonly accountId: number;
  seats: number[];
  readonly area: number;
  places: number;
  deadline: number;
  isExtended: boolean;
  status: "pending" | "posted" | "voided" | "timed out";
  firstTicketId: number;
}

interface NaiveTicket {
  readonly hold: NaiveHold;
  readonly seat: number | undefined;
  readonly price: number;
  isRefunded: boolean;
}

const no = (message: string, value?: number): Message =>
  value === undefined ? { message } : { message, value };

/** A box office that follows the rules with lists and maps, and stores nothing that it can look up. */
export class NaiveBoxOffice {
  readonly shows = new Map<number, NaiveShow>();
  readonly suspended = new Set<number>();
  readonly tickets: NaiveTicket[] = [];
  readonly holds = new Map<number, NaiveHold>();
  private lastHoldId = 0;

  constructor(
    public now: number,
    readonly money: Map<number, number>,
    readonly payee: number,
    private readonly holdsMax: number,
    private readonly ticketsMax: number,
  ) {}

  advanceTo(now: number): void {
    this.now = now;
    for (const hold of this.pending()) if (hold.deadline <= now) hold.status = "timed out";
    for (const show of this.shows.values()) {
      if (show.phase === SalePhase.Announced && show.onSaleAt <= now) show.phase = SalePhase.OnSale;
    }
  }

  changeSale(showId: number, sale: number): Message {
    const show = this.shows.get(showId);
    if (show === undefined) return no("UnknownShow", showId);
    if (show.phase === SalePhase.Closed) return no("SaleClosed", showId);
    if (sale === SaleSwitch.Open) {
      show.phase = this.now < show.onSaleAt ? SalePhase.Announced : SalePhase.OnSale;
    } else show.phase = sale === SaleSwitch.Pause ? SalePhase.Paused : SalePhase.Closed;
    return { message: "ShowChanged", showId, phase: show.phase };
  }

  holdSeats(showId: number, accountId: number, picked: readonly number[], caller: Caller): Message {
    const show = this.shows.get(showId);
    if (show === undefined) return no("UnknownShow", showId);
    const seats = picked.toSorted((a, b) => a - b);
    const rejection =
      this.customerRejection(show, accountId, seats.length, caller) ??
      this.seatsRejection(show, seats, caller) ??
      this.roomRejection();
    return rejection ?? this.place(show, accountId, seats, -1, 0);
  }

  holdBestAvailable(showId: number, accountId: number, wish: SeatRequest, caller: Caller): Message {
    const show = this.shows.get(showId);
    if (show === undefined) return no("UnknownShow", showId);
    const rejection = this.customerRejection(show, accountId, wish.count, caller) ?? this.roomRejection();
    if (rejection !== undefined) return rejection;
    if (wish.section >= 0 && show.capacities[wish.section] !== 0) {
      return no("UnknownSection", wish.section + 1);
    }
    const hall = this.hallOf(show);
    const free = hall.seats.filter(
      ({ state, section }) => state === SeatState.Free && (wish.section < 0 || section === wish.section),
    );
    if (free.length < wish.count) return no("SoldOut", free.length);
    const seats = hall.best(wish);
    return seats === undefined ? no("NotTogether", free.length) : this.place(show, accountId, seats, -1, 0);
  }

  holdPlaces(showId: number, accountId: number, area: number, places: number, caller: Caller): Message {
    const show = this.shows.get(showId);
    if (show === undefined) return no("UnknownShow", showId);
    const rejection = this.customerRejection(show, accountId, places, caller) ?? this.roomRejection();
    if (rejection !== undefined) return rejection;
    if (!(show.capacities[area] > 0)) return no("UnknownSection", area + 1);
    const free = this.placesFree(show, area);
    return free < places ? no("SoldOut", free) : this.place(show, accountId, [], area, places);
  }

  extendHold(holdId: number, caller: Caller): Message {
    const hold = this.find(holdId, caller);
    if ("message" in hold) return hold;
    const rejection = this.phaseRejection(hold.show);
    if (rejection !== undefined) return rejection;
    if (hold.show.extensionUs === 0) return no("NotExtendable");
    if (hold.isExtended) return no("HoldAlreadyExtended", hold.deadline);
    hold.isExtended = true;
    hold.deadline += hold.show.extensionUs;
    return { message: "HoldExtended", holdId, deadline: hold.deadline };
  }

  releaseHold(holdId: number, caller: Caller): Message {
    const hold = this.find(holdId, caller);
    if ("message" in hold) return hold;
    hold.status = "voided";
    return { message: "HoldReleased", holdId };
  }

  exchangeHold(holdId: number, picked: readonly number[], caller: Caller): Message {
    const hold = this.find(holdId, caller);
    if ("message" in hold) return hold;
    if (hold.area >= 0) return no("NotExchangeable");
    const old = hold.seats;
    const seats = picked.toSorted((a, b) => a - b);
    hold.seats = [];
    const rejection =
      this.customerRejection(hold.show, hold.accountId, seats.length, caller) ??
      this.seatsRejection(hold.show, seats, caller);
    hold.seats = rejection === undefined ? seats : old;
    return rejection ?? this.placed(hold);
  }

  buyHold(holdId: number, caller: Caller): Message {
    const hold = this.find(holdId, caller);
    if ("message" in hold) return hold;
    const { accountId, show, seats, area, places } = hold;
    const amount = this.amountOf(hold);
    const balance = this.money.get(accountId)!;
    if (this.suspended.has(accountId)) return no("AccountSuspended", accountId);
    if (this.tickets.length + seats.length + places > this.ticketsMax) {
      return no("LimitReached", this.ticketsMax);
    }
    if (balance < amount) return no("InsufficientFunds", balance);
    this.money.set(accountId, balance - amount);
    this.money.set(this.payee, this.money.get(this.payee)! + amount);
    hold.status = "posted";
    hold.firstTicketId = this.tickets.length + 1;
    for (const seat of seats) {
      this.tickets.push({ hold, seat, price: show.prices[show.seats[seat].category], isRefunded: false });
    }
    for (let i = 0; i < places && area >= 0; i++) {
      this.tickets.push({ hold, seat: undefined, price: show.prices[show.placeCategory], isRefunded: false });
    }
    const ticketCount = seats.length + places;
    return { message: "HoldBought", holdId, firstTicketId: hold.firstTicketId, amount, ticketCount };
  }

  refundTickets(ticketId: number, ticketCount: number): Message {
    if (ticketCount < 1 || ticketCount > 32) return no("CountOutOfRange", ticketCount);
    let amount = 0;
    for (let id = ticketId; id < ticketId + ticketCount; id++) {
      const ticket = this.tickets[id - 1];
      if (ticket === undefined) return no("UnknownTicket", id);
      if (ticket.hold !== this.tickets[ticketId - 1].hold) return no("NotOnePurchase", id);
      if (ticket.isRefunded) return no("TicketRefunded", id);
      amount += ticket.price;
    }
    const { accountId } = this.tickets[ticketId - 1].hold;
    const balance = this.money.get(this.payee)!;
    if (balance < amount) return no("RefundNotCovered", balance);
    this.money.set(this.payee, balance - amount);
    this.money.set(accountId, this.money.get(accountId)! + amount);
    for (let id = ticketId; id < ticketId + ticketCount; id++) this.tickets[id - 1].isRefunded = true;
    return { message: "RefundMade", ticketId, amount, ticketCount };
  }

  /** Returns the hall with the current state of each seat. */
  hallOf(show: NaiveShow): NaiveHall {
    const held = new Set(this.pending().flatMap((hold) => (hold.show === show ? hold.seats : [])));
    const sold = new Set(this.valid(show).map(({ seat }) => seat));
    return new NaiveHall(
      show.seats.map((seat) => {
        let state: number = SeatState.Free;
        if ((seat.attributes & SeatAttributes.House) !== 0) state = SeatState.House;
        if ((seat.attributes & SeatAttributes.Blocked) !== 0) state = SeatState.Blocked;
        if (held.has(seat.index)) state = SeatState.Held;
        if (sold.has(seat.index)) state = SeatState.Sold;
        return { ...seat, state };
      }),
    );
  }

  placesFree(show: NaiveShow, area: number): number {
    const held = this.pending().filter((hold) => hold.show === show && hold.area === area);
    const sold = this.valid(show).filter((ticket) => ticket.hold.area === area);
    return show.capacities[area] - held.reduce((sum, hold) => sum + hold.places, 0) - sold.length;
  }

  pending(): NaiveHold[] {
    return [...this.holds.values()].filter((hold) => hold.status === "pending");
  }

  private valid(show: NaiveShow): NaiveTicket[] {
    return this.tickets.filter(({ hold, isRefunded }) => hold.show === show && !isRefunded);
  }

  private phaseRejection(show: NaiveShow): Message | undefined {
    if (show.phase === SalePhase.Announced) return no("NotOnSale", show.onSaleAt);
    if (show.phase === SalePhase.Paused) return no("SalePaused");
    return show.phase === SalePhase.Closed ? no("SaleClosed") : undefined;
  }

  private ownerRejection(accountId: number, caller: Caller): Message | undefined {
    if (!this.money.has(accountId)) return no("UnknownAccount", accountId);
    const mayAct = caller.principalId === accountId || (caller.roles & 4) !== 0;
    return mayAct ? undefined : no("NotOwner", accountId);
  }

  private customerRejection(
    show: NaiveShow,
    accountId: number,
    count: number,
    caller: Caller,
  ): Message | undefined {
    const rejection = this.ownerRejection(accountId, caller);
    if (rejection !== undefined) return rejection;
    if (this.suspended.has(accountId)) return no("AccountSuspended", accountId);
    const notOnSale = this.phaseRejection(show);
    if (notOnSale !== undefined) return notOnSale;
    if (count < 1 || count > 32) return no("CountOutOfRange", count);
    const held = this.pending().filter((hold) => hold.show === show && hold.accountId === accountId);
    const bought = this.valid(show).filter(({ hold }) => hold.accountId === accountId);
    const has = held.reduce((sum, hold) => sum + hold.seats.length + hold.places, 0) + bought.length;
    return has + count > show.accountSeatsMax ? no("AccountLimit", show.accountSeatsMax - has) : undefined;
  }

  private seatsRejection(show: NaiveShow, seats: readonly number[], caller: Caller): Message | undefined {
    const hall = this.hallOf(show);
    for (const [i, seat] of seats.entries()) {
      if (seat >= hall.seats.length) return no("UnknownSeat", seat);
      if (seats[i - 1] === seat) return no("SeatRepeated", seat);
      const { state } = hall.seats[seat];
      if (state === SeatState.Held || state === SeatState.Sold) return no("SeatTaken", seat);
      const isKept = state === SeatState.House && (caller.roles & 4) === 0;
      if (state === SeatState.Blocked || isKept) return no("SeatNotForSale", seat);
    }
    const [alone] = hall.leftAlone(seats);
    return alone === undefined ? undefined : no("LeavesSingleSeat", alone);
  }

  private roomRejection(): Message | undefined {
    const bound = this.holdsMax * 0.75;
    return this.pending().length >= bound ? no("LimitReached", bound) : undefined;
  }

  private place(show: NaiveShow, accountId: number, seats: number[], area: number, places: number): Message {
    // Hold ids form a ring; an id that a pending hold blocks is left out.
    const isInTheWay = (id: number): boolean =>
      this.pending().some((hold) => (id - hold.id) % this.holdsMax === 0);
    do this.lastHoldId++;
    while (isInTheWay(this.lastHoldId));
    this.holds.delete(this.lastHoldId - this.holdsMax);
    const hold: NaiveHold = {
      id: this.lastHoldId,
      show,
      accountId,
      seats,
      area,
      places,
      deadline: this.now + show.holdDurationUs,
      isExtended: false,
      status: "pending",
      firstTicketId: 0,
    };
    this.holds.set(hold.id, hold);
    return this.placed(hold);
  }

  private placed(hold: NaiveHold): Message {
    const { id, deadline, seats } = hold;
    return {
      message: "HoldPlaced",
      holdId: id,
      deadline,
      amount: this.amountOf(hold),
      seats: seats.map((seat) => ({ seat, price: hold.show.prices[hold.show.seats[seat].category] })),
    };
  }

  private amountOf({ show, seats, places }: NaiveHold): number {
    const seated = seats.reduce((sum, seat) => sum + show.prices[show.seats[seat].category], 0);
    return seated + places * show.prices[show.placeCategory];
  }

  private find(holdId: number, caller: Caller): NaiveHold | Message {
    const hold = this.holds.get(holdId);
    if (hold === undefined) return no("UnknownHold", holdId);
    const rejection = this.ownerRejection(hold.accountId, caller);
    if (rejection !== undefined) return rejection;
    if (hold.status === "posted") return no("HoldPosted", hold.firstTicketId);
    if (hold.status === "voided") return no("HoldVoided");
    return hold.status === "timed out" ? no("HoldTimedOut", hold.deadline) : hold;
  }
}
