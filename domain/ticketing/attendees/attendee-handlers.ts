import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Office } from "../office/office.ts";
import type { Product } from "../products/product.ts";
import { describeProduct } from "../products/line-replies.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import { type Answer, destroyKeys } from "./answer-book.ts";
import { attendeesListedMax } from "./attendees-part.ts";

/** A ticket or a line that the caller may answer for. */
interface Answered {
  readonly product: Product;
  readonly before: readonly Answer[];
  /** True if a required answer may be replaced, but not removed. */
  readonly keepsRequired: boolean;
  readonly store: (answers: readonly Answer[]) => void;
}

/** Stores and lists answers. They are encrypted before the log, so no rule here can judge their text. Cold path. */
export class AttendeeHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      "shows" | "tickets" | "orders" | "answers" | "permissions" | "checks"
    >,
  ) {}

  onSetAnswers(command: Decoder<"SetAnswers">, context: Context): void {
    const { ticketId, holdId, lineNumber = 0, answers: given } = command.toObject();
    if ((ticketId === undefined) === (holdId === undefined)) return context.reject(RejectionCode.UnknownLine);
    const answered =
      ticketId === undefined
        ? this.findLine(holdId!, lineNumber, context)
        : this.findTicket(ticketId, context);
    if (answered instanceof Rejection) return reject(answered, context);

    const answers = given.filter(({ text }) => text.trim() !== "");
    const rejection = checkAnswers(answered, answers);
    if (rejection) {
      destroyKeys(answers, answered.before, context); // The log has them all the same.
      return reject(rejection, context);
    }
    answered.store(answers);
    new encoders.AnswersStored().reply(context).set({ answerCount: answers.length });
  }

  onAttendees(query: Decoder<"Attendees">, context: Context): void {
    const { showId, afterTicketId = 0 } = query.toObject();
    const { shows, tickets, orders, answers, permissions } = this.office;
    const show = shows.get(showId);
    if (!permissions.maySell(show, context)) return context.reject(RejectionCode.Forbidden);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);

    const found = tickets
      .of("showId", showId, afterTicketId)
      .filter(({ isValid }) => isValid)
      .take(attendeesListedMax + 1)
      .toArray();
    new encoders.AttendeeList().reply(context).set({
      showId,
      isLast: found.length <= attendeesListedMax,
      tickets: found.slice(0, attendeesListedMax).map((ticket) => ({
        ticketId: ticket.id,
        orderId: ticket.orderId || undefined,
        productNumber: ticket.priceType,
        sectionNumber: ticket.section + 1,
        enteredAt: ticket.enteredAt || undefined,
        ...describeProduct(show, ticket),
        ...answers.describe(ticket, show),
        buyerName: orders.get(ticket.orderId)?.name ?? "",
        buyerMail: orders.get(ticket.orderId)?.mail ?? "",
      })),
    });
  }

  private findTicket(ticketId: number, context: Context): Answered | Rejection {
    const { shows, tickets, answers, permissions } = this.office;
    const ticket = tickets.get(ticketId);
    const show = ticket && shows.get(ticket.showId)!;
    const isSeller = permissions.maySell(show, context);
    // Tickets of other customers look like unknown ones.
    if (ticket === undefined || !(isSeller || permissions.isOwn(ticket.accountId, context))) {
      return new Rejection(RejectionCode.UnknownTicket, ticketId);
    }
    if (!ticket.isValid) return new Rejection(RejectionCode.TicketRefunded, ticketId);
    // Otherwise a used pass could go on under another name.
    if (ticket.isUsed && !isSeller) return new Rejection(RejectionCode.TicketUsed, ticketId);
    return {
      product: show!.productOf(ticket.priceType),
      before: answers.ofTicket(ticketId),
      keepsRequired: !isSeller,
      store: (given) => answers.setTicket(ticketId, given, context),
    };
  }

  private findLine(holdId: number, lineNumber: number, context: Context): Answered | Rejection {
    const { answers, checks } = this.office;
    const pending = checks.pending(holdId, context);
    if (pending instanceof Rejection) return pending;
    const productNumber: number | undefined = pending.hold.productNumbers[lineNumber - 1];
    if (productNumber === undefined) return new Rejection(RejectionCode.UnknownLine, lineNumber);
    return {
      product: pending.show.productOf(productNumber),
      before: answers.ofLine(holdId, lineNumber),
      keepsRequired: false,
      store: (given) => answers.setLine(holdId, { lineNumber, productNumber, answers: given }, context),
    };
  }
}

function checkAnswers(
  { product: { questions }, before, keepsRequired }: Answered,
  answers: readonly Answer[],
): Rejection | undefined {
  const given = answers.map(({ questionNumber }) => questionNumber);
  const unknown = given.find(
    (each, nth) =>
      given.indexOf(each) !== nth || !questions.some(({ questionNumber }) => questionNumber === each),
  );
  if (unknown !== undefined) return new Rejection(RejectionCode.UnknownQuestion, unknown);
  const isRemoved = ({ questionNumber }: Answer): boolean =>
    !given.includes(questionNumber) &&
    questions.some((each) => each.questionNumber === questionNumber && each.isRequired);
  return keepsRequired && before.some(isRemoved) ? new Rejection(RejectionCode.AnswerMissing) : undefined;
}
