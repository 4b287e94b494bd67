import { describe, expect, test } from "vitest";
import type { Context } from "../../contract/context.ts";
import { chartCommands } from "../halls/hall-plan.ts";
import { PaymentHandlers } from "../deprecated/handlers.ts";
import { HoldChecks } from "../deprecated/hold-checks.ts";
import { Till } from "../deprecated/money.ts";
import { type ReleasedOffice, Ticketing } from "../deprecated/office.ts";
import { checkHolds, OfficeChange } from "../deprecated/office-change.ts";
import { WHEELCHAIRS_UNSPECIFIED } from "../seating/kept-seats.ts";
import { encoders, RefundWay, RejectionCode, TicketStatus } from "../ticketing-messages.ts";
import { BoxOfficeHost, type Caller, customer, type Message, operator } from "./ticketing-host.ts";
import { buy, given, hall, holdSeats, seatPrice, showTerms } from "./ticketing-office.ts";

type Program = (office: ReleasedOffice, context: Context) => void;

/** An old program's service, which has replaced the handler of one command. */
class OldService extends Ticketing {
  program: Program | undefined;

  override onExchangeTickets(_command: unknown, context: Context): void {
    const nothing = { ticketCount: 0, paidAmount: 0, refundedAmount: 0 };
    new encoders.TicketsExchanged().reply(context).set({ showId: 7, accountId: 2, ...nothing });
    this.program?.(this.office, context);
  }
}

/** Runs a program as a command. @returns its events */
function run(host: BoxOfficeHost, caller: Caller, program: Program): Message[] {
  (host.ticketing as OldService).program = program;
  const [reply, ...events] = host.send("ExchangeTickets", { showId: 7, tickets: [{ ticketId: 1 }] }, caller);
  expect(reply.message).toBe("TicketsExchanged");
  return events;
}

describe.each([2, 5])("in version %i", (version) => {
  /** Two equal offices, in which customer 2 has seats 0 and 1 in hold 1. */
  function offices(): Record<"old" | "present", BoxOfficeHost> {
    const old = new BoxOfficeHost({}, undefined, OldService).activate(version);
    for (const command of chartCommands(hall)) old.send(command);
    old.send("CreateShow", showTerms);
    const present = given({}, hall, version);
    expect(holdSeats(old, [0, 1])).toEqual(holdSeats(present, [0, 1]));
    return { old, present };
  }

  test("a hold placed and changed through wrappers has the events of the commands", () => {
    const { old, present } = offices();
    const placed = run(old, customer(2), ({ holdLifecycle, events, change }, context) => {
      expect(
        holdLifecycle.holdSeats(7, 2, Int32Array.of(2, 1, 9), 2, WHEELCHAIRS_UNSPECIFIED, "", context),
      ).toBe(0);
      events.seats(context);
      for (const { slot } of [change, ...holdLifecycle.ownSeats.givers]) events.hold(slot, context);
    });
    expect(placed).toEqual(holdSeats(present, [2, 1]).slice(1));
    const changed = run(old, customer(2), ({ holdChanges, events, change }, context) => {
      expect(holdChanges.exchangeSeats(2, Int32Array.of(7, 6, 0), 2, context)).toBe(0);
      events.seats(context);
      events.hold(change.slot, context);
    });
    const seats = [{ seat: 7 }, { seat: 6 }];
    expect(changed).toEqual(present.send("ExchangeHold", { holdId: 2, seats }, customer(2)).slice(1));
  });

  test("a purchase and a refund through wrappers have the events of the commands", () => {
    const { old, present } = offices();
    const bought = run(old, customer(2), (office, context) => {
      const till = new Till(office);
      expect(till.reserve(1, 0, context)).toBe(0);
      till.unreserve(1);
      expect([till.buyHold(1, context), office.change.paidAmount]).toEqual([0, 2 * seatPrice]);
      office.events.purchase(context);
    });
    expect(bought).toEqual(buy(present, 1).slice(1));
    const refunded = run(old, operator, ({ refunds, events }, context) => {
      expect(refunds.refundTickets(1, 2, context)).toBe(0);
      events.refund(context);
    });
    expect(refunded).toEqual(present.send("RefundTickets", { ticketId: 1, ticketCount: 2 }).slice(1));
  });

  test("functions and handlers accept the office with wrappers", () => {
    const { old, present } = offices();
    const sold = run(old, operator, (office, context) => {
      expect(checkHolds(office, [1, 9], context)).toBe(RejectionCode.UnknownHold);
      new PaymentHandlers(office).sellAtWindow([1], false, "", context);
    });
    expect(sold).toEqual(present.send("SellHold", { holdId: 1 }).slice(1));
  });

  test("members of the office take and return slots", () => {
    const { old } = offices();
    old.send("RequestPayment", { holdId: 1, others: [] }, customer(2));
    run(old, customer(2), (office, context) => {
      const { holds, deadlines, ledger, outageWatch, payments, paymentHandlers, reservationNotices } = office;
      const slot = holds.find(1);
      const later = holds.deadline[slot] + 1;
      deadlines.keepUntil(slot, later, context);
      expect([holds.deadline[slot], ledger.dueFor(0, [slot])]).toEqual([later, 2 * seatPrice]);
      expect(ledger.unpaidOf(holds.noteOf(slot).orderId, 2).slots).toEqual([slot]);
      expect(paymentHandlers.takePlaces(payments.get(1)!, context)).toEqual([slot]);
      expect([outageWatch.mayKeep(slot, context), outageWatch.look(context)]).toEqual([false, []]);
      expect(reservationNotices.orderOf(holds.find(99), context)).toBe(0);
      office.emailHandlers.seatsHeld(slot, context);
    });
  });

  test("the table of tickets answers by id", () => {
    const { old } = offices();
    buy(old, 1);
    const { tickets } = (old.ticketing as OldService).office;
    expect([tickets.has(3), tickets.ofShow(7), tickets.accountOf(2), tickets.holdOf(2)]).toEqual([
      false,
      [1, 2],
      2,
      1,
    ]);
    tickets.notePaymentMethod(2, RefundWay.Terminal, 0);
    expect([tickets.statusOf(2), tickets.refundMethodOf(2)]).toEqual([
      TicketStatus.Valid,
      RefundWay.Terminal,
    ]);
  });

  test("HoldChecks remembers the caller, and the service does not use that", () => {
    const { old } = offices();
    run(old, operator, ({ checks, shows }, context) => {
      expect(checks.owner(2, context) || checks.customer(shows.get(7)!, 2, 7, context)).toBe(0);
      expect(checks.isForVenue).toBe(true);
    });
    expect(holdSeats(old, [2, 3, 4, 5, 6, 7, 8])).toEqual([{ message: "AccountLimit", value: 6 }]);
  });

  test("HoldChecks needs only the parts that it always did, and notes a refusal's value", () => {
    run(offices().old, customer(2), ({ accounts, shows, holds, payments, proofs, hooks }, context) => {
      const change = new OfficeChange();
      const checks = new HoldChecks({ accounts, shows, holds, payments, proofs, hooks, change });
      const code = checks.pending(1, context) || checks.customer(change.show, 2, 7, context);
      expect([code, change.refusedValue]).toEqual([RejectionCode.AccountLimit, 6]);
    });
  });
});
