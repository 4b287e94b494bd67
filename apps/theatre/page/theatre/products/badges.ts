import type { Attendee } from "../../../client/attendees.ts";
import { answerDraftOf } from "../../box-office/products/answers.ts";
import { type Catalogue, nameOf, productIn } from "../../box-office/products/catalogue.ts";

export interface Badge {
  readonly ticketId: string;
  /** Empty if nobody has entered it, so that it can be written by hand. The buyer is often someone else. */
  readonly name: string;
  /** Answer to the product's first text question, usually the company. */
  readonly company: string;
  readonly product: string;
}

/** Chooses the type size of a name, so that it fits beside the code in about the height of two lines of a short one. */
export function nameSizePx({ length }: string): number {
  return length <= 24 ? 22 : Math.max(10, Math.floor(22 * Math.sqrt(24 / length)));
}

/** Makes a badge for each ticket but add-ons, in the order of the names, and those without one last. */
export function badgesOf(attendees: readonly Attendee[], catalogue: Catalogue): Badge[] {
  return attendees
    .filter(({ parentTicketId }) => parentTicketId === undefined)
    .map(({ ticketId, productNumber, productName, attendeeName, answers }) => {
      const product = productIn(catalogue, productNumber);
      // No later answer stands in for a missing one, because it may be private, such as an allergy.
      const { questionNumber = 0 } = product?.questions.find(({ kind }) => kind === "text") ?? {};
      return {
        ticketId,
        name: attendeeName,
        company: answerDraftOf(answers)[questionNumber] ?? "",
        product: productName || (product === undefined ? "" : nameOf(product)),
      };
    })
    .toSorted(
      (one, other) =>
        Number(one.name === "") - Number(other.name === "") || one.name.localeCompare(other.name),
    );
}
