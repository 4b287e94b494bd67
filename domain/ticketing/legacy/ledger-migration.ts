import type { Context } from "../../contract/context.ts";
import { BY_TRANSFER, type Deposit, methodOf } from "../ledger/deposits.ts";
import { accountIn, owedRefund } from "../ledger/ledger-payment.ts";
import { depositFor } from "../ledger/order-ledger.ts";
import type { Office } from "../office/office.ts";
import { newPayment } from "../payments/ticket-charges.ts";
import { LedgerState, PaymentWay, RefundState } from "../ticketing-messages.ts";
import { emptyFile } from "../ledger/refund-files.ts";

/**
 * Makes payments of what version 5 has stored apart: charges, refunds, deposits, expected transfers and refund accounts. It
 * moves no money and issues no receipt. That version did not tell the transfers of an invoice apart, so they become one
 * payment with the order's account.
 */
export function migrateToLedger(office: Office, context: Context): void {
  const { ledgerBook, refundAccounts, storedDeposits, funding } = office;
  const accounts = new Map(refundAccounts.byOrder);
  enterTickets(office, context);
  enterRefunds(office);
  for (const deposit of storedDeposits.all()) enterDeposit(office, deposit);
  for (const orderId of storedDeposits.orderIds()) storedDeposits.set(orderId, []);
  for (const payment of ledgerBook.all()) {
    const account = accounts.get(payment.orderId);
    ledgerBook.change(payment, {
      ...(payment.iban === "" && account),
      state: LedgerState.Confirmed,
      changedAt: payment.method === PaymentWay.Transfer ? context.now : 0,
      refunds: payment.refunds.map((refund) =>
        refund.fileId === 0 ? refund : { ...refund, ...account, state: RefundState.Filed },
      ),
    });
    refundAccounts.set(payment.orderId, undefined, context);
  }
  enterFiles(office, context);
  markClaims(office, context);
  for (const orderId of office.deposits.orderIds()) funding.settle(orderId, context);
}

function enterTickets({ tickets, charges, payments }: Office, { version }: Context): void {
  const invoiceIds = new Set(Array.from(payments.invoices(), ({ paymentId }) => paymentId));
  for (const { id, paymentId } of tickets.all()) {
    const isInvoiced = invoiceIds.has(paymentId);
    if (isInvoiced || charges.byTicket.has(id)) charges.set(id, charges.keptOf(id), version);
  }
  charges.byTicket.clear();
}

function enterRefunds({ payments, ledgerBook, charges, shows }: Office): void {
  for (const due of [...payments.refunds.values()].sort((a, b) => a.refundId - b.refundId)) {
    const { paymentId, reference, orderId, ...terms } = due;
    const showId = payments.showOf(due);
    const request = payments.get(paymentId);
    const { payeeAccountId = 0, assetId = 0 } = shows.get(showId)?.terms ?? request ?? {};
    const charge = {
      way: BY_TRANSFER,
      accountId: request?.accountId ?? 0,
      paymentId,
      reference,
      orderId,
      amount: due.amount,
    };
    const payment = ledgerBook.get(charges.enter(charge, { showId, payeeAccountId, assetId }).ledgerId)!;
    ledgerBook.setRefund(payment, owedRefund({ ...terms, method: payment.method }));
  }
  payments.refunds.clear();
}

function enterDeposit({ ledgerBook, charges, transfers }: Office, deposit: Deposit): void {
  const { refundId, amount, showId, fileId, transferId } = deposit;
  const method = methodOf(deposit);
  const transfer = transfers.open.get(transferId);
  const payment =
    charges.methodOf(deposit) === PaymentWay.Transfer && transfer === undefined
      ? ledgerBook.get(charges.enter(deposit, deposit).ledgerId)!
      : ledgerBook.add({
          ...newPayment(deposit, method, deposit),
          ...(transfer && accountIn(transfer)),
          entryId: transferId,
          receivedAt: unknownTime,
        });
  if (fileId === 0) ledgerBook.change(payment, { surplusId: refundId });
  else {
    ledgerBook.setRefund(payment, owedRefund({ refundId, amount, method, showId, fileId, isDeposit: true }));
  }
}

/** Deposits had no time, and 0 would mark a payment that came with a sale. */
const unknownTime = 1;

function enterFiles({ payouts, refundFiles }: Office, { now }: Context): void {
  for (const { fileId, payoutId } of payouts.all().filter((payout) => payout.fileId !== 0)) {
    const file = refundFiles.get(fileId) ?? emptyFile(fileId, now);
    refundFiles.set(fileId, { ...file, payoutIds: [...file.payoutIds, payoutId] });
  }
}

function markClaims({ transfers, payments, charges, ledgerBook, funding }: Office, { now }: Context): void {
  for (const [paymentId, amount] of [...transfers.expected].sort(([a], [b]) => a - b)) {
    const none = depositFor(payments.get(paymentId)!, { way: BY_TRANSFER, amount: 0, transferId: 0 });
    const whole = ledgerBook.get(charges.enter(none, none).ledgerId)!;
    if (whole.amount > amount) funding.split(whole, whole.amount - amount);
    // The office has already paid back what is missing.
    else ledgerBook.change(whole, { amount, repaidAmount: amount - whole.amount });
    ledgerBook.change(whole, { state: LedgerState.Unconfirmed, receivedAt: now, changedAt: now });
  }
  transfers.expected.clear();
}
