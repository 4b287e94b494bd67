import { csvOfCells } from "@lockstep/gateway/http/csv";
import { allAttendees } from "../client/attendees.ts";
import type { Office } from "../site/office.ts";
import type { VenueClock } from "./venue-clock.ts";

const COLUMNS = [
  "ticket",
  "order",
  "product",
  "add-on to ticket",
  "add-ons",
  "admitted",
  "buyer",
  "buyer’s email",
];

/** Writes the valid tickets of a show as a table, with a column for each question. Products that ask the same share one. */
export async function attendeeFile(office: Office, showId: number, clock: VenueClock): Promise<string> {
  const attendees = await allAttendees(office, showId);
  const { products } = await office.query("ticketing.products", { showId });
  const { chartId } = await office.query("ticketing.show", { showId });
  const { sections, timeZone } = await office.query("ticketing.chart", { chartId });
  const labels = [...new Set(products.flatMap(({ questions }) => questions.map(({ label }) => label)))];
  const addOns = Map.groupBy(attendees, ({ parentTicketId }) => parentTicketId);
  const rows = attendees.map((ticket) => {
    const { ticketId, productNumber, sectionNumber, enteredAt, answers } = ticket;
    const { name = "", questions = [] } = products.find((each) => each.productNumber === productNumber) ?? {};
    const answerTo = (label: string): string | undefined => {
      const question = questions.find((each) => each.label === label);
      return answers.find(({ questionNumber }) => questionNumber === question?.questionNumber)?.text;
    };
    return [
      ticketId,
      ticket.orderId,
      ticket.productName || [sections[sectionNumber - 1]?.name, name].filter(Boolean).join(", "),
      ticket.parentTicketId,
      addOns
        .get(ticketId)
        ?.map(({ productName }) => productName)
        .join(" + "),
      enteredAt && clock.text(enteredAt, timeZone),
      ticket.buyerName,
      ticket.buyerMail,
      ...labels.map(answerTo),
    ];
  });
  return csvOfCells([[...COLUMNS, ...labels], ...rows]);
}
