import { defineExtension, table, u16, u53 } from "lockstep";
import { describe, expect, test } from "vitest";
import { theatre } from "../feature.ts";
import {
  atConference,
  DAY,
  EARLY,
  HOUR_US,
  line,
  nameQuestion,
  PASS,
  RUST,
  SATURDAY,
  shirt,
  showId,
  SMALL,
  SUNDAY,
  workshop,
} from "./conference.ts";
import { ann, ben, named, operator, ticketsOf } from "./extended-office.ts";

const answers = (text: string): object[] => [{ questionNumber: 1, text }];

describe("answers", () => {
  test("those for the lines of a hold go to its tickets, and later ones replace them", () =>
    atConference((conference, { given, ask, when }) => {
      conference.hold(ann, line(PASS, 2));
      given(ann, "SetAnswers", { holdId: 1, lineNumber: 2, answers: answers("Grace") });
      ask(ann, "Hold", { holdId: 1 }).expect("HoldDetails", {
        lineAnswers: [{ lineNumber: 2, answers: answers("Grace") }],
      });
      given(ann, "BuyHold", { holdId: 1 });
      given(ann, "SetAnswers", { ticketId: 1, answers: answers("Ada") });
      ask(operator, "Attendees", { showId }).expect("AttendeeList", {
        tickets: [{ attendeeName: "Ada" }, { attendeeName: "Grace" }],
      });

      when(ben, "SetAnswers", { ticketId: 1, answers: answers("Ben") }).expectRejection("UnknownTicket");
      when(ann, "SetAnswers", { ticketId: 1, answers: [{ questionNumber: 2, text: "?" }] }).expectRejection(
        "UnknownQuestion",
        2,
      );
      ask(ben, "Attendees", { showId }).expectRejection("Forbidden");
    }));

  test("a customer answers a required question before the purchase, and cannot remove the answer", () =>
    atConference((conference, { given, when }) => {
      conference.change(PASS, { questions: [{ ...nameQuestion, questionNumber: 1, isRequired: true }] });
      conference.hold(ann, line(PASS, 2));
      given(ann, "SetAnswers", { holdId: 1, lineNumber: 1, answers: answers("Ada") });
      when(ann, "RequestPayment", { holdId: 1 }).expectRejection("AnswerMissing", 2);
      given(ann, "SetAnswers", { holdId: 1, lineNumber: 2, answers: answers("Grace") });
      when(ann, "BuyHold", { holdId: 1 }).expect("HoldBought");
      when(ann, "SetAnswers", { ticketId: 1, answers: answers(" ") }).expectRejection("AnswerMissing");
    }));

  test.each([
    ["an erasure of the order", "EraseOrders", { orders: [{ orderId: 1 }] }],
    ["a refund", "ReturnTickets", { tickets: ticketsOf(1) }],
    ["a transfer", "TransferTickets", { toAccountId: 3, tickets: ticketsOf(1) }],
  ])("they go with %s", (_, command, fields) =>
    atConference((conference, { given, ask }) => {
      conference.buy(line(PASS));
      given(ann, "SetAnswers", { ticketId: 1, answers: answers("Ada") });
      given(operator, command, fields);
      expect(ask(operator, "TicketsOfShow", { showId }).reply).toMatchObject({
        tickets: [{ guestName: "" }],
      });
    }),
  );
});

describe("the door", () => {
  test("one code opens each day once, and the booked workshop", () =>
    atConference((conference, { when, after }) => {
      conference.buy(line(PASS, 1, workshop), line(PASS));
      when(operator, "CheckIn", { ticketId: 1 }).expectRejection("EntranceClosed", conference.startsAt);
      after("102h");
      when(operator, "CheckIn", { ticketId: 1 }).expect("TicketScanned", {
        entranceNumber: SATURDAY,
        addOns: [{ productName: "Workshop" }],
      });
      when(operator, "CheckIn", { ticketId: 1 }).expectRejection("TicketInside");
      when(operator, "CheckIn", { ticketId: 1, sectionNumber: SUNDAY }).expectRejection(
        "EntranceClosed",
        conference.startsAt + 24 * HOUR_US,
      );
      when(operator, "CheckIn", { ticketId: 2, sectionNumber: RUST }).expectRejection("WrongEntrance");
      when(operator, "CheckIn", { ticketId: 1, sectionNumber: RUST }).expect("TicketScanned", {
        ticketId: 3,
      });
      when(operator, "CheckIn", { ticketId: 3, sectionNumber: RUST }).expectRejection("TicketInside");
      after("24h");
      when(operator, "CheckIn", { ticketId: 1 }).expect("TicketScanned", { entranceNumber: SUNDAY });
      when(operator, "CheckOut", { ticketId: 1 }).expect("TicketScanned", { isInside: false });
      when(operator, "CheckIn", { ticketId: 1 }).expect("TicketScanned", { isInside: true });
    }));

  test("a second scan on the second day is not refused with the time of the first day", () =>
    atConference((conference, scenario) => {
      conference.buy(line(PASS));
      const scan = (): ReturnType<typeof scenario.when> =>
        scenario.when(operator, "CheckIn", { ticketId: 1 });
      scenario.after("102h");
      scan().expect("TicketScanned");
      scan().expectRejection("TicketInside", scenario.now);
      scenario.after("24h");
      scan().expect("TicketScanned");
      expect(scan().expectRejection("TicketInside").reply).not.toHaveProperty("value", expect.any(Number));
    }));

  test("the main door admits no add-on, and no ticket for another day", () =>
    atConference((conference, { when, after }) => {
      conference.buy(line(PASS, 1, workshop), { ...line(DAY), sectionNumber: SUNDAY });
      after("102h");
      when(operator, "CheckIn", { ticketId: 3 }).expectRejection("WrongEntrance");
      when(operator, "CheckIn", { ticketId: 2 }).expectRejection("EntranceClosed");
    }));

  test("a desk hands out a shirt once, and a quota that only counts passes admits nobody", () =>
    atConference((conference, { when }) => {
      conference.buy(line(9, 1, shirt));
      when(operator, "CheckIn", { ticketId: 1, sectionNumber: SMALL }).expect("TicketScanned", {
        productName: "T-shirt, S",
      });
      when(operator, "CheckIn", { ticketId: 1, sectionNumber: SMALL }).expectRejection("TicketInside");
      when(operator, "CheckIn", { ticketId: 1, sectionNumber: EARLY }).expectRejection("WrongEntrance");
    }));
});

test("an extension's own limit counts held places, and gets them back when a hold ends", () => {
  const places = { placeCount: u16("held or sold places") };
  const limit = defineExtension(theatre, {
    ...named("three-places"),
    state: { holds: table(u53("the hold"), places) },
    rejections: { Full: "Only three places." },
    beforeHold({ holdId, tickets }, { state, reject }) {
      const others = [...state.holds.keys()].filter((each) => each !== holdId);
      const taken = others.reduce((sum, each) => sum + state.holds.get(each)!.placeCount, 0);
      if (taken + tickets.length > 3) return reject("Full");
    },
    afterHold({ holdId, status, tickets }, { state }) {
      if (status === "pending") state.holds.set(holdId, { placeCount: tickets.length });
      else if (status !== "bought") state.holds.delete(holdId);
    },
  });
  atConference(
    (conference, { given, after }) => {
      conference.hold(ann, line(PASS, 2)).expect("HoldPlaced");
      conference.hold(ben, line(PASS, 2)).expectRejection("Full");
      given(ann, "ChangeProducts", { holdId: 1, lines: [line(PASS)] });
      given(ann, "BuyHold", { holdId: 1 });
      conference.hold(ben, line(PASS, 2)).expect("HoldPlaced");
      after("10m");
      conference.hold(ann, line(PASS, 3)).expectRejection("Full");
      conference.hold(ann, line(PASS, 2)).expect("HoldPlaced");
    },
    [limit],
  );
});
