import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import { protocol } from "@lockstep/domain/contract/protocol";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingHistoryContract } from "@lockstep/domain/ticketing/ticketing-history-contract";
import {
  type Message,
  ticketingHistoryCodecs,
  TicketStatus,
} from "@lockstep/domain/ticketing/ticketing-history-messages";
import { SectionKind, ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/test-kit";
import { expect, test } from "vitest";
import { application } from "../application.ts";

/** The services' snapshots have tests of their own: here, one after each step would take most of the time. */
const scenario = testKit(
  {
    ...application,
    version: 2,
    protocols: [
      protocol(accountsContract, accountsCodecs),
      protocol(ticketingContract, ticketingCodecs),
      protocol(ticketingHistoryContract, ticketingHistoryCodecs),
    ],
  },
  { variants: ["twice", "duplicates"] },
);
type OfficeScenario = ScenarioOf<typeof scenario>;

const operator = { name: "the operator", principalId: 1, roles: Role.Operator };
const alice = { name: "alice", principalId: 11, roles: Role.Trader, accountId: 2 };
const bob = { name: "bob", principalId: 12, roles: Role.Trader, accountId: 3 };
const [showId, standing] = [7, 2];

/** A show with two rows of four seats at 50 and 30, and standing room at 10. */
function show({ given }: OfficeScenario): void {
  given(operator, "CreateAsset", { code: "MONEY", decimals: 0 });
  given(operator, "OpenAccount", { ownerPrincipalId: operator.principalId });
  for (const { principalId, accountId } of [alice, bob]) {
    given(operator, "OpenAccount", { ownerPrincipalId: principalId });
    given(operator, "Deposit", { accountId, assetId: 1, amount: 1_000 });
  }
  const chartId = 1;
  given(operator, "CreateChart", { chartId, focalX: 0, focalY: 0, name: "the hall" });
  given(operator, "AddSection", {
    chartId,
    sectionNumber: 1,
    sectionKind: SectionKind.Seated,
    name: "stalls",
  });
  for (const [row, rowName] of ["A", "B"].entries()) {
    const seats = [1, 2, 3, 4].map((label) => ({
      label: `${label}`,
      x: label,
      y: row,
      category: row + 1,
      attributes: 0,
      besidePrevious: label > 1,
    }));
    given(operator, "AddSeats", {
      chartId,
      firstSeat: row * 4,
      rowNumber: row + 1,
      sectionNumber: 1,
      rowName,
      seats,
    });
  }
  const area = { sectionKind: SectionKind.GeneralAdmission, category: 3, capacity: 100 };
  given(operator, "AddSection", { chartId, sectionNumber: standing, ...area, name: "standing" });
  given(operator, "SealChart", { chartId });
  given(operator, "CreateShow", {
    showId,
    chartId,
    assetId: 1,
    payeeAccountId: 1,
    onSaleAt: 0,
    holdDurationUs: 600_000_000,
    extensionUs: 0,
    accountSeatsMax: 10,
    prices: [50, 30, 10].map((price, at) => ({ category: at + 1, price })),
    name: "an evening",
  });
}

function buy({ given }: OfficeScenario, { accountId, ...buyer }: typeof alice, seats: number[]): number {
  const picked = seats.map((seat) => ({ seat }));
  const { holdId } = given(buyer, "HoldSeats", { showId, accountId, seats: picked });
  return given(buyer, "BuyHold", { holdId }).firstTicketId;
}

test("the door list has each valid ticket by its place, and a seat knows all of its buyers", () =>
  scenario((play) => {
    const { given, ask, answer } = play;
    show(play);
    const first = buy(play, bob, [4, 5]);
    buy(play, alice, [0, 1]);
    given(operator, "RefundTickets", { ticketId: first, ticketCount: 2 });
    buy(play, alice, [4, 5]);
    const places = (status?: TicketStatus): string[] =>
      answer(operator, "SoldTickets", { showId, ...(status === undefined ? {} : { status }) }).tickets.map(
        ({ rowName, label, accountId, price }) => `${rowName} ${label} ${accountId} ${price}`,
      );
    expect(places(TicketStatus.Valid)).toEqual(["A 1 2 50", "A 2 2 50", "B 1 2 30", "B 2 2 30"]);
    expect(places()).toHaveLength(6);
    ask(operator, "SoldTickets", { showId, rowName: "B", label: "2" }).expect("TicketPage", {
      tickets: [
        { accountId: bob.accountId, status: TicketStatus.Refunded },
        { accountId: alice.accountId, status: TicketStatus.Valid },
      ],
    });
    ask(alice, "SoldTickets", { showId }).expectRejection("Forbidden");
    ask(operator, "SoldTickets", { showId: 99 }).expectRejection("UnknownShow", 99);
    ask(operator, "ShowSales", { showId: 99 }).expectRejection("UnknownShow", 99);
  }));

test("the door list follows tickets to other accounts and places", () =>
  scenario((play) => {
    const { given, answer } = play;
    show(play);
    const first = buy(play, alice, [0, 1]);
    given(alice, "TransferTickets", { toAccountId: bob.accountId, tickets: [{ ticketId: first }] });
    const wish = { showId, tickets: [{ ticketId: first + 1 }], seats: [{ seat: 4 }] };
    given(alice, "ExchangeTickets", wish);
    const { tickets } = answer(operator, "SoldTickets", { showId, status: TicketStatus.Valid });
    expect(tickets.map(({ rowName, label, accountId }) => `${rowName} ${label} ${accountId}`)).toEqual([
      "A 1 3",
      "B 1 2",
    ]);
    expect(answer(alice, "AccountTickets", { accountId: alice.accountId }).tickets).toHaveLength(1);
    given(operator, "RefundTickets", { ticketId: first, ticketCount: 1 });
    const left = answer(operator, "SoldTickets", { showId, status: TicketStatus.Valid }).tickets;
    expect(left.map(({ ticketId }) => ticketId)).toEqual([first + 1]);
    expect(answer(operator, "ShowSales", { showId })).toMatchObject({ takings: 30 });
  }));

test("an account's tickets come page by page, the newest first", () =>
  scenario((play) => {
    show(play);
    const tickets = [0, 2].map((seat) => buy(play, alice, [seat, seat + 1]));
    const ids: number[] = [];
    for (let cursor: string | undefined = ""; cursor !== undefined;) {
      const query = { accountId: alice.accountId, pageSize: 3, ...(cursor === "" ? {} : { cursor }) };
      const page: Message<"TicketPage"> = play.answer(alice, "AccountTickets", query);
      ids.push(...page.tickets.map(({ ticketId }) => ticketId));
      cursor = page.cursor;
    }
    expect(ids).toEqual([tickets[1] + 1, tickets[1], tickets[0] + 1, tickets[0]]);
    play.ask(alice, "AccountTickets", { accountId: 2, cursor: "x" }).expectRejection("BadCursor");
  }));

test("takings are told by day and category, as the clocks of the place go", () =>
  scenario((play) => {
    const { given, after, answer } = play;
    show(play); // Midnight in Greenwich is one o'clock in Berlin.
    const first = buy(play, alice, [0, 1]);
    const { holdId } = given(bob, "HoldPlaces", {
      showId,
      accountId: bob.accountId,
      sectionNumber: standing,
      seatCount: 3,
    });
    given(bob, "BuyHold", { holdId });
    after("23h 30m");
    given(operator, "RefundTickets", { ticketId: first, ticketCount: 1 });
    given(bob, "HoldSeats", { showId, accountId: bob.accountId, seats: [{ seat: 6 }, { seat: 7 }] });

    const days = (timeZone?: string): number[][] => {
      const report = answer(operator, "ShowSales", { showId, ...(timeZone && { timeZone }) });
      expect(report).toMatchObject({ heldCount: 2, soldCount: 5, refundedCount: 1, takings: 80 });
      return report.days.map((day) => [day.category, day.soldCount, day.refundedCount, day.takings]);
    };
    expect(days()).toEqual([
      [1, 2, 1, 50],
      [3, 3, 0, 30],
    ]);
    expect(days("Europe/Berlin")).toEqual([
      [1, 0, 1, -50],
      [3, 3, 0, 30],
      [1, 2, 0, 100],
    ]);
    after("10m"); // The hold has expired.
    expect(answer(operator, "ShowSales", { showId })).toMatchObject({ heldCount: 0 });
    play.ask(operator, "ShowSales", { showId, timeZone: "Paris" }).expectRejection("BadTimeZone");
  }));
