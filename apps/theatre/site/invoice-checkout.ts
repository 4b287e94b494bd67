import { utf8Length } from "@lockstep/domain/contract/values/text";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { type Html, html } from "@lockstep/host/features/pages/html";
import type { ticketing } from "../client/index.ts";
import type { Guest } from "./guests.ts";
import type { Visit } from "./layout.ts";
import { unlessInactive, unlessUnknown } from "./office.ts";
import type { HeldPerformance } from "./pages/cart.ts";
import { type Contact, textOf } from "./pages/contact.ts";
import { startOfLines } from "./products/catalogue.ts";
import type { Site } from "./site.ts";

/** A transfer shows in the next day's statement at the earliest. */
const TRANSFER_US = DAY_US;
/** Room for the recipient of an invoice in the log. */
const RECIPIENT_BYTES_MAX = 400;

/** Returns the time by which a transfer for a cart would have to arrive; undefined if it cannot be paid that way. */
export function transferDeadline(
  { venue, nowUs }: Visit,
  held: readonly HeldPerformance[],
): number | undefined {
  const shows = held.map(({ performance, hold }) => ({
    ...performance.show,
    startsAt: startOfLines(performance, hold.lines),
  }));
  const isOffered = shows.every(
    ({ payLaterUs, startsAt = Infinity, payeeAccountId }) =>
      payLaterUs !== undefined &&
      startsAt - nowUs >= TRANSFER_US &&
      payeeAccountId === shows[0]!.payeeAccountId,
  );
  if (venue.bankAccount === undefined || !isOffered) return undefined;
  return Math.min(
    ...shows.map(({ payLaterUs, startsAt = Infinity }) => Math.min(nowUs + payLaterUs!, startsAt)),
  );
}

/** Fields for the payment method, and for the recipient of an invoice. */
export function paymentWayFields(
  { language }: Visit,
  typed: URLSearchParams = new URLSearchParams(),
  { takesMoney, payBy }: { readonly takesMoney: boolean; readonly payBy: string },
): Html {
  const isTransfer = typed.get("way") === "transfer";
  const optional = html`<small>(${language.say("optional")})</small>`;
  return html`<fieldset class="ways">
    <legend>${language.say("paymentWay")}</legend>
    <label class="ticked">
      <input type="radio" name="way" value="usual" ${!isTransfer && "checked"} />
      ${language.say(takesMoney ? "wayCard" : "wayBoxOffice")}
    </label>
    <label class="ticked">
      <input type="radio" name="way" value="transfer" ${isTransfer && "checked"} />
      ${language.say("wayInvoice")}
    </label>
    <div class="if-transfer">
      <p class="hint">${language.say("transferTerms", { time: payBy })}</p>
      <label>
        <span>${language.say("company")} ${optional}</span>
        <input
          name="company"
          value="${textOf(typed, "company")}"
          maxlength="100"
          autocomplete="organization"
        />
      </label>
      <label>
        ${language.say("billingAddress")}
        <textarea name="address" rows="4" maxlength="300" autocomplete="street-address">
${textOf(typed, "address")}</textarea>
      </label>
    </div>
  </fieldset>`;
}

/** Reads the recipient of an invoice: the company with its address, or else the buyer. */
export function recipientIn(
  form: URLSearchParams,
  { name }: Contact,
): { readonly recipient: string; readonly complaint: "addressNeeded" | "addressTooLong" | undefined } {
  const oneLine = (text: string): string => text.replaceAll(/[\s\p{Cc}]+/gu, " ").trim();
  const company = oneLine(textOf(form, "company"));
  const address = textOf(form, "address").split("\n").map(oneLine).filter(Boolean);
  const recipient = [company || name, ...address].join("\n");
  if (company !== "" && address.length === 0) return { recipient, complaint: "addressNeeded" };
  return { recipient, complaint: utf8Length(recipient) > RECIPIENT_BYTES_MAX ? "addressTooLong" : undefined };
}

/** Reserves the holds of a cart for as long as their shows allow, and issues their invoice. */
export async function writeInvoice(
  { guests, staff }: Site,
  guest: Guest,
  held: readonly HeldPerformance[],
  contact: Contact,
  recipient: string,
): Promise<ticketing.InvoiceDetails> {
  // An earlier attempt with a card has opened the order, maybe with a mistyped address.
  for (const orderId of new Set(held.flatMap(({ hold }) => hold.orderId ?? []))) {
    const { tickets, mail } = await staff.query("ticketing.order", { orderId });
    if (tickets.length === 0 && mail !== contact.mail) {
      await staff.command("ticketing.change-order", { orderId, ...contact });
    }
  }
  const [first, ...others] = held.map(({ hold: { holdId } }) => ({ holdId }));
  return guests
    .asOwnClerk(guest)
    .command("ticketing.write-invoice", { ...first!, others, payBy: 0, recipient });
}

/** True if the pending payment of a hold is an invoice. Such a hold has left the cart. */
export async function isInvoiced(
  { staff }: Site,
  { paymentId }: { readonly paymentId?: string | undefined },
): Promise<boolean> {
  if (paymentId === undefined) return false;
  return (await unlessInactive(unlessUnknown(staff.query("ticketing.invoice", { paymentId })))) !== undefined;
}
