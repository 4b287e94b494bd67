import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { type Html, html } from "@lockstep/host/features/pages/html";
import { NO_DEFAULT_BUTTON } from "../site/confirmation.ts";
import type { Office } from "../site/office.ts";
import { moneyText } from "./money-text.ts";
import type { VenueClock } from "./venue-clock.ts";

interface InvoiceTerms {
  readonly holdId: string;
  /** Today, such as `2027-03-02`. */
  readonly day: string;
  readonly hasBankAccount: boolean;
  readonly clock: VenueClock;
}

/** Page on which a clerk writes the invoice for the seats that are held at the counter. */
export async function invoiceForm(
  office: Office,
  { holdId, day, hasBankAccount, clock }: InvoiceTerms,
): Promise<Html> {
  const { showId, status, seats, seatCount, sectionNumber, lines, amount, paymentId } = await office.query(
    "ticketing.hold",
    { holdId },
  );
  const counter = `/staff/#office/${showId}`;
  if (status !== "pending" || paymentId !== undefined) {
    const state = paymentId === undefined ? "are no longer held" : "have an invoice or a payment already";
    return html`<p role="alert">These seats ${state}.</p>
      <p><a href="${counter}">Back to the counter</a></p>`;
  }
  const { name, startsAt, assetId, chartId } = await office.query("ticketing.show", { showId });
  const [assets, { sections, timeZone }] = await Promise.all([
    allAssets(office),
    office.query("ticketing.chart", { chartId }),
  ]);
  const sectionOf = (seat: number): string =>
    sections.findLast((each) => each.seatCount > 0 && each.firstSeat <= seat)!.name;
  const products = Array.from(
    Map.groupBy(lines, ({ productName }) => productName),
    ([productName, { length }]) => `${length} × ${productName}`,
  );
  const places =
    products.length > 0
      ? products.join("; ")
      : sectionNumber === undefined
        ? seats.map(({ seat, rowName, label }) => `${sectionOf(seat)} ${rowName} ${label}`).join(", ")
        : `${seatCount} × ${sections[sectionNumber - 1]!.name}`;
  const date = startsAt === undefined ? "" : `, ${clock.text(startsAt, timeZone || undefined)}`;
  const held = lines.length > 0 ? "tickets" : "seats";
  return html`<section>
    <h2>${name}${date}</h2>
    <p>${places}: <b>${moneyText(assets, assetId, amount)}</b></p>
    <form id="invoice" method="post" action="/staff/money/invoices">
      ${NO_DEFAULT_BUTTON}
      <input type="hidden" name="hold" value="${holdId}" />
      ${!hasBankAccount && html`<p role="alert">The invoice will name no bank account. An operator enters it in the theatre’s settings.</p>`}
      <label>Hold the ${held} until <input type="date" name="until" min="${day}" required /></label>
      <p class="dim">The ${held} are held at most until the ${chartId === 0 ? "event" : "show"} begins.</p>
      <label>Name and address <textarea name="recipient" rows="4" maxlength="200" required></textarea></label>
      <label>Email (optional) <input type="email" name="mail" /></label>
      <button>Create invoice</button>
    </form>
    <p><a href="${counter}">Back to the counter, to change or release the ${held}</a></p>
  </section>`;
}
