import { printInvoice } from "../documents/printed-tickets.ts";
import { codePicture } from "../documents/code-picture.ts";
import type { Order } from "../site/guest-orders.ts";
import type { Language } from "../site/language.ts";
import { owedRefundOf } from "../site/owed-refunds.ts";
import { reservationsIn } from "../site/reservations.ts";
import type { Site } from "../site/site.ts";
import type { Written } from "./email-page.ts";
import { reservedSections } from "./email-sections.ts";

/**
 * Completes an email with the money of its order as it is now: what is due and how to pay it, what is owed back and how it
 * comes, and the invoice with its credit notes.
 */
export async function withBalance(
  site: Site,
  language: Language,
  order: Order,
  email: Written,
): Promise<Written> {
  const [reservation] = await reservationsIn(site, language, [order]);
  const { notes } = await owedRefundOf(site, language, order);
  const { text = "", code } = reservation?.transfer ?? {};
  const invoice = await printInvoice(site, language, order);
  return {
    ...email,
    paragraphs: [...email.paragraphs, reservation?.request ?? "", text, ...notes].filter(
      (each) => each !== "",
    ),
    sections: reservation === undefined ? email.sections : reservedSections(language, reservation),
    codeCaption: code && language.say("scanToPay"),
    button: {
      text: language.say("mailOpenOrder"),
      url: `${site.origin}/guests/${site.orderLinks.keyFor(order, "one")}/tickets`,
    },
    attachments: [
      ...(email.attachments ?? []),
      ...(invoice === undefined
        ? []
        : [{ filename: "invoice.pdf", content: invoice, contentType: "application/pdf" }]),
      ...(code === undefined
        ? []
        : [
            { filename: "payment-qr.png", content: codePicture(code), contentType: "image/png", cid: "code" },
          ]),
    ],
  };
}
