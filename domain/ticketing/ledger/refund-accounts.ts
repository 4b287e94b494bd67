import type { Context } from "../../contract/context.ts";
import { key, StoredEntity, text } from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { personOf } from "../../contract/values/personal.ts";
import type { BoxOffice } from "../office/box-office.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { ORDER_LEDGER } from "../ticketing-versions.ts";

export interface RefundAccount {
  readonly iban: string;
  readonly holder: string;
}

/**
 * Bank accounts to which the refunds of orders go. An account is encrypted with a key of its own, because a transfer names
 * it before its order is known. The key is destroyed as soon as no order and no unsettled transfer has the account.
 */
export class RefundAccounts {
  readonly byOrder: Map<number, RefundAccount> = new Map();

  constructor(private readonly office: Pick<BoxOffice, "transfers">) {}

  of(orderId: number): RefundAccount {
    return this.byOrder.get(orderId) ?? { iban: "", holder: "" };
  }

  /** @param account undefined to remove it */
  set(orderId: number, account: RefundAccount | undefined, context: Context): void {
    const former = this.of(orderId);
    if (account === undefined || account.iban === "") this.byOrder.delete(orderId);
    else this.byOrder.set(orderId, { iban: account.iban, holder: account.holder });
    this.release(former, context);
  }

  /** Destroys the key of an account, unless it is still in use. */
  release({ iban }: RefundAccount, context: Context): void {
    if (iban === "") return;
    const person = personOf(iban);
    const users = [...this.byOrder.values(), ...this.office.transfers.open.values()];
    if (!users.some((each) => personOf(each.iban) === person)) context.erase?.(iban);
  }
}

export const refundAccountsPart: StatePart<TicketingState> = partOf(
  new StoredEntity("refundAccount", { orderId: key, iban: text, holder: text }),
  ({ office }) =>
    Array.from(office.refundAccounts.byOrder, ([orderId, account]) => ({ orderId, ...account })),
  ({ office }, { orderId, ...account }) => office.refundAccounts.byOrder.set(orderId, account),
  { since: ORDER_LEDGER },
);
