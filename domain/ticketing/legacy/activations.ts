import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { isCardPayment } from "../payments/payment-book.ts";
import {
  BANK_JOURNAL,
  CHECKS_PER_PAYMENT,
  EMAIL_EFFECTS,
  GUARDED_ERASURES,
  ISSUED_DOCUMENTS,
  ORDER_LEDGER,
  ORDERS,
  PAYMENT_CHECKS,
  PAYMENT_LEDGER,
  RECEIPT_SUMS,
  REFUND_EFFECTS,
  UNPAID_ORDER_EMAILS,
} from "../ticketing-versions.ts";
import { migrateToJournal } from "./journal-migration.ts";
import { migrateToLedger } from "./ledger-migration.ts";
import { migrateToReceiptSums } from "./receipt-sums-migration.ts";

/** Most reservations that get a reminder at the activation, because one command sets a limited number of timers. */
const remindersMax = 30_000;

/** Hands what the version before has left open to the mechanisms of the version that has just become active. */
export function takeOverOpenWork(office: Office, context: Context): void {
  const { emails, payments } = office;
  const { version } = context;
  if (version === ORDERS) office.orderMigration.migrate(context);
  if (version === EMAIL_EFFECTS) {
    // Each effect waits for a sender that has taken its email.
    for (const email of emails.due.values()) emails.start(email, context);
    office.emailHandlers.goOn(context);
  }
  if (version === REFUND_EFFECTS) {
    // Refused refunds start again too: until now, "refused" could mean "unknown".
    for (const refundId of payments.refunds.keys()) office.refundHandlers.start(refundId, context);
  }
  if (version === PAYMENT_CHECKS) office.paymentPolling.pollOpen(context);
  if (version === ORDER_LEDGER) office.promisedParts.migrate(context);
  if (version === PAYMENT_LEDGER) migrateToLedger(office, context);
  if (version === BANK_JOURNAL) migrateToJournal(office, context);
  if (version === RECEIPT_SUMS) migrateToReceiptSums(office);
  if (version === UNPAID_ORDER_EMAILS) {
    const unpaid = office.holds
      .allPending()
      .filter((hold) => office.reservationNotices.orderOf(hold, context) !== 0);
    for (const hold of unpaid.slice(-remindersMax)) office.reservationNotices.planReminder(hold, context);
  }
  if (version === ISSUED_DOCUMENTS) office.documentMigration.migrate(context);
  if (version === CHECKS_PER_PAYMENT) {
    const open = [...payments.open.values()].filter(isCardPayment);
    for (const { paymentId } of open) office.paymentChecks.start(paymentId, context);
  }
  if (version === GUARDED_ERASURES) office.archivedInvoices.migrate(context);
}
