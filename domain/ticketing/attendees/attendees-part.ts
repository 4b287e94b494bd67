import {
  bool,
  group,
  id,
  optional,
  personal,
  since,
  u16,
  u32,
  u53,
  u8,
  utf8,
} from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import { emailAddress, guestName } from "../messages/personal-fields.ts";
import {
  ofOrder,
  parentTicketId,
  productName,
  productNumber,
  sectionNumber,
  showId,
} from "../messages/ticketing-fields.ts";
import { questionsMax, seatsPerHoldMax } from "../ticketing-limits.ts";
import { buyers, organisers } from "../ticketing-roles.ts";
import { PRODUCTS } from "../ticketing-versions.ts";

export const attendeesListedMax = 200;

const answerText = (doc: string) => personal(utf8(500, doc));
const answer = {
  questionNumber: u16("the question of the product"),
  text: answerText("the answer; empty for none"),
};
const answers = group(questionsMax, "answers to the questions of its product", answer);

export const ticketAnswers = since(PRODUCTS, answers);
export const lineAnswers = since(
  PRODUCTS,
  group(seatsPerHoldMax, "answers for the tickets that a pending hold will become", {
    lineNumber: u8("position among the hold's lines, seats or places, from 1"),
    answers,
  }),
);
export const attendeeName = since(
  PRODUCTS,
  answerText("answer to the product's question for a name; empty without one"),
);

/** Attendees part of the contract: who comes with each ticket. */
export const attendeesPart = addedIn(PRODUCTS, {
  commands: {
    SetAnswers: {
      id: 2120,
      doc: "Replaces the answers for one ticket, or for one line of a hold. They are erased with the order, when the ticket is refunded or changes hands, and when the show leaves memory.",
      example: { ticketId: "1", answers: [{ questionNumber: 1, text: "Ann Lee" }] },
      roles: buyers | organisers,
      reply: "AnswersStored",
      fields: {
        ticketId: optional(id("the ticket; absent before the purchase")),
        holdId: optional(id("or a pending hold")),
        // It names the key of the answers, and encryption reads no shorter number than a u32.
        lineNumber: optional(u32("position among the hold's lines, seats or places, from 1")),
        answers,
      },
    },
  },
  queries: {
    Attendees: {
      id: 2121,
      doc: "Lists the valid tickets of a show with their buyers and answers, in the order of their ids.",
      roles: organisers,
      reply: "AttendeeList",
      fields: {
        showId,
        afterTicketId: optional(id("lists tickets after this one; absent for the first page")),
      },
    },
  },
  replies: {
    AnswersStored: {
      id: 2122,
      doc: "The answers are stored.",
      fields: { answerCount: u8("number of answers") },
    },
    AttendeeList: {
      id: 2123,
      doc: "Tickets of a show with their attendees.",
      fields: {
        showId,
        isLast: bool("true if there are no tickets after these"),
        tickets: group(attendeesListedMax, "the tickets", {
          ticketId: id("the ticket"),
          productNumber,
          sectionNumber,
          enteredAt: optional(u53("time of the first scan; absent before", "microseconds since 1970")),
          orderId: ofOrder,
          parentTicketId,
          answers,
          buyerName: guestName("name on the order; may be empty"),
          buyerMail: emailAddress("email address of the order; may be empty"),
          productName,
          attendeeName,
        }),
      },
    },
  },
});
