import type { Context } from "../../contract/context.ts";
import { key, StoredEntity, text } from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { personOf } from "../../contract/values/personal.ts";
import type { BoxOffice } from "../office/box-office.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { ORDER_LEDGER } from "../ticketing-versions.ts";
import { type LedgerPayment, noAccount, type PayerAccount } from "./ledger-payment.ts";

/**
 * Changes and erases the bank accounts of payers. An account is encrypted with a key of its own, because a transfer names
 * it before its order is known. The key is destroyed as soon as nothing has the account.
 */
export class RefundAccounts {
  /** Accounts that were named before the order had a payment to put them on. Version 5 has every order's here. */
  readonly byOrder: Map<number, PayerAccount> = new Map();

  constructor(private readonly office: Pick<BoxOffice, "transfers" | "bank" | "ledgerBook">) {}

  of(orderId: number): PayerAccount {
    return this.byOrder.get(orderId) ?? noAccount;
  }

  /** Hands an order's account to a new payment that has none. */
  take(orderId: number): PayerAccount {
    const account = this.of(orderId);
    this.byOrder.delete(orderId);
    return account;
  }

  /** @param account undefined to remove it */
  set(orderId: number, account: PayerAccount | undefined, context: Context): void {
    const former = this.take(orderId);
    const { iban, holder } = account ?? noAccount;
    if (iban !== "") this.byOrder.set(orderId, { iban, holder });
    this.release(former, context);
  }

  /** Refunds that are filed or paid keep the account that they were sent to. */
  save(payments: readonly LedgerPayment[], account: PayerAccount, context: Context): void {
    const changes = { ...(account.iban === "" ? noAccount : account), isAccountRefused: false };
    for (const payment of payments) this.office.ledgerBook.change(payment, changes);
    for (const payment of payments) this.release(payment, context);
  }

  setRefused(orderId: number, account: PayerAccount, isAccountRefused: boolean): void {
    const { ledgerBook } = this.office;
    for (const payment of ledgerBook.of(orderId)) {
      if (isSameAccount(payment, account)) ledgerBook.change(payment, { isAccountRefused });
    }
  }

  /** Removes every account of an order. */
  erase(orderId: number, context: Context): void {
    const { ledgerBook } = this.office;
    this.set(orderId, undefined, context);
    for (const payment of ledgerBook.of(orderId)) {
      ledgerBook.change(payment, {
        ...noAccount,
        refunds: payment.refunds.map((each) => ({ ...each, ...noAccount })),
      });
      for (const account of [payment, ...payment.refunds]) this.release(account, context);
    }
  }

  /** Destroys the key of an account, unless it is still in use. */
  release({ iban }: Pick<PayerAccount, "iban"> & Partial<PayerAccount>, context: Context): void {
    if (iban === "" || this.office.ledgerBook.hasAccount(iban) || this.office.bank.hasAccount(iban)) return;
    const person = personOf(iban);
    const users = [
      ...this.byOrder.values(),
      // @before ticketing 6
      ...this.office.transfers.open.values(),
    ];
    if (!users.some((each) => personOf(each.iban) === person)) context.erase?.(iban);
  }
}

export const isSameAccount = (one: PayerAccount, other: PayerAccount): boolean =>
  personOf(one.iban) === personOf(other.iban);

export const refundAccountsPart: StatePart<TicketingState> = mapPartOf(
  new StoredEntity("refundAccount", { orderId: key, iban: text, holder: text }),
  ({ office }) => office.refundAccounts.byOrder,
  (orderId, account) => ({ orderId, ...account }),
  ({ office }, { orderId, ...account }) => office.refundAccounts.byOrder.set(orderId, account),
  { since: ORDER_LEDGER },
);
