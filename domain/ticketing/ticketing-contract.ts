import { accountsRejections } from "../accounts/accounts-rejections.ts";
import { defineContract } from "../contract/define-contract.ts";
import { afterSalePart } from "./after-sale/after-sale-part.ts";
import { bankPart } from "./bank/bank-part.ts";
import { journalPart } from "./bank/journal-part.ts";
import { booksPart } from "./books/books-part.ts";
import { erasurePart } from "./customers/erasure-part.ts";
import { correctionsPart } from "./counter/corrections-part.ts";
import { counterPart } from "./counter/counter-part.ts";
import { customersPart } from "./customers/customers-part.ts";
import { doorPart } from "./door/door-part.ts";
import { fairnessPart } from "./fairness/fairness-part.ts";
import { vouchersPart } from "./fairness/vouchers-part.ts";
import { hallsPart } from "./halls/halls-part.ts";
import { holdsPart } from "./holds/holds-part.ts";
import { emailsPart } from "./emails/emails-part.ts";
import { joinParts } from "./messages/contract-part.ts";
import { ticketingRejections } from "./messages/ticketing-rejections.ts";
import { paymentsPart } from "./payments/payments-part.ts";
import { seriesPart } from "./series/series-part.ts";
import { salePart } from "./shows/sale-part.ts";
import { showQueriesPart } from "./shows/show-queries-part.ts";
import { showsPart } from "./shows/shows-part.ts";
import { sitePart } from "./site/site-part.ts";
import { ticketsPart } from "./tickets/tickets-part.ts";
import { customFieldsPart } from "./extensions/custom-fields-part.ts";
import { ordersPart } from "./orders/orders-part.ts";
import { settingsPart } from "./site/settings-part.ts";
import { ledgerPart } from "./ledger/ledger-part.ts";
import { documentsPart } from "./documents/documents-part.ts";
import { productsPart } from "./products/products-part.ts";
import { attendeesPart } from "./attendees/attendees-part.ts";

/** Contract of the box office: charts, shows, holds, payments and tickets. */
export const ticketingContract = defineContract({
  name: "ticketing",
  schemaId: 3,
  version: 9,
  firstVersion: 0,
  doc: "A box office: seating charts, shows and their sale, seat holds, and tickets.",
  ...joinParts(
    hallsPart,
    salePart,
    holdsPart,
    ticketsPart,
    showsPart,
    showQueriesPart,
    doorPart,
    customersPart,
    emailsPart,
    afterSalePart,
    paymentsPart,
    booksPart,
    documentsPart,
    bankPart,
    fairnessPart,
    vouchersPart,
    seriesPart,
    sitePart,
    settingsPart,
    customFieldsPart,
    ordersPart,
    ledgerPart,
    journalPart,
    counterPart,
    correctionsPart,
    erasurePart,
    productsPart,
    attendeesPart,
  ),
  rejections: { ...accountsRejections, ...ticketingRejections },
});
