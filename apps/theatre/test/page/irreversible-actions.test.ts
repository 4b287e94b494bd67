import { expect, test } from "vitest";
import { expectQuestions, found, sourceOf } from "../../../framework/web/test/page-commands.ts";

/** Commands of the web UI that cannot be undone, with the question that each asks first. */
const QUESTIONS: Readonly<Record<string, string>> = {
  "ticketing.cancel-show": "Refund all tickets?",
  "ticketing.change-show": "Reschedule, and email all guests?",
  "ticketing.correct-tax": "Correct the receipts of sold tickets too?",
  "ticketing.refund-tickets": "Refund it?",
  "ticketing.cancel-order": "Release the seats?",
  "ticketing.cancel-invoice": "Release the seats?",
  "ticketing.exchange-tickets": "Exchange now?",
  "ticketing.reverse-payment": "Take out of the books: ",
  "ticketing.pay-order": "Received ",
  "ticketing.return-tickets": "Refund, and put back on sale?",
  "ticketing.void-sale": "Undo it, and put back on sale?",
  "ticketing.settle-show": "Pay the company?",
  "ticketing.withdraw-voucher": "Deactivate it?",
  "ticketing.write-to-guests": "Send it now?",
};

/** Commands that another one undoes or replaces, and the sales for which a form was filled in. */
const WITHOUT_QUESTION = `
  access: add-user change-principal
  accounts: create-asset open-account
  ticketing: buy-hold change-order check-in check-out resend-order reserve-hold exchange-hold apply-voucher waive-fee
  ticketing: assign-seats build-chart change-capacity change-prices change-sale choose-price-types create-show
    create-voucher hold-best-available hold-places hold-seats name-price-bands open-queue release-hold repeat-show scan
    sell-hold set-time-zone store-series set-bank-account set-return-policy set-venue-payee
    set-quota set-product hold-products change-products set-answers
    set-custom-fields set-site-text upload-site-picture reset-site-item`;

/** Forms of the pages without scripts that cannot be undone, by the end of their address. */
const CONFIRMED_FORMS = [
  "/give-up",
  "/refunds/:id",
  "/sepa-files/:id",
  "/discarded-files/:id",
  "/accounts/:id",
  "/invoices/:id",
  "/forget",
  "/dismissal",
  "/dismissals",
  "/undo",
  "/duplicate",
  "/gaps",
  "/order",
];
/** The other forms. Purchases, returns and exchanges have a page of their own that names the price. */
const OTHER_FORMS = `/bank /assignment /balances /invoices /hold /code /queue /release/:id /extend/:id /guests /pay /send /sign-out /offer
  /withdraw /withdraw-links /return /exchange /gift /gifts/* /buy-offer /series/:seriesId /join-list /leave-list /answers
  /sepa-files /products /drop/:id /refunds/:orderId /refund-accounts/:id`;

test("every command of the web UI asks a question first, or is known to need none", () => {
  expectQuestions(new URL("../../page/", import.meta.url), QUESTIONS, WITHOUT_QUESTION);
});

test("every form of the public site and the staff pages is behind a question, or is known to need none", () => {
  const source =
    sourceOf(new URL("../../site/", import.meta.url)) + sourceOf(new URL("../../staff/", import.meta.url));
  const paths = found(source, /(?:\bpost(?:<\w+>)?|\bchange)\(\s*"([^"]+)"/g).map((path) => `/${path}`);
  const known = [...CONFIRMED_FORMS, ...OTHER_FORMS.split(/\s+/)];
  expect(paths.filter((path) => !known.some((end) => path.endsWith(end)))).toEqual([]);
  expect(source.match(/(?<!function )\bconfirmed\(/g)).toHaveLength(CONFIRMED_FORMS.length);
});
