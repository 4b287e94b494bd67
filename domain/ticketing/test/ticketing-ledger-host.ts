import { type Context, Role } from "../../contract/context.ts";
import { principalOf, schemaIdFor } from "../../contract/services/extensions/extension-numbers.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import { chartCommands } from "../halls/hall-plan.ts";
import type { Office } from "../office/office.ts";
import type { Message } from "../ticketing-messages.ts";
import { Ticketing } from "../ticketing-service.ts";
import { BoxOfficeHost, type Caller, type Message as Answer, operator, payee } from "./ticketing-host.ts";
import { hall, showTerms } from "./ticketing-office.ts";

export const clerk: Caller = { principalId: 20, roles: Role.Clerk };
export const giftCards: Caller = {
  principalId: principalOf({ schemaId: schemaIdFor("gift-cards") }),
  roles: Role.Clerk,
};
export const VENUE = { iban: "DE89370400440532013000", holder: "Venue" } as const;
/** Shows by their price. Each ticket has a booking fee of 50 too. */
export const PRICES: ReadonlyMap<number, number> = new Map([
  [7, 1_000],
  [8, 1_400],
]);

export interface Sale {
  readonly accountId: number;
  readonly orderId: number;
  readonly holdId: number;
  /** Its invoice; 0 for a reservation. */
  readonly paymentId: number;
}

/** Lends a command to tests, which call the ledger as the bank's journal does. */
class OpenTicketing extends Ticketing {
  work: (context: Context) => void = () => undefined;

  override onConfirmCustomer(...[command, context]: Parameters<Ticketing["onConfirmCustomer"]>): void {
    super.onConfirmCustomer(command, context);
    this.work(context);
  }
}

/** A box office that keeps every event, with the steps of clerks and of the bank. */
export class LedgerHost {
  readonly host: BoxOfficeHost = new BoxOfficeHost({}, undefined, OpenTicketing);
  readonly events: Answer[] = [];
  private entryCount = 0;

  constructor(version = 6) {
    this.host.activate(version);
    for (const command of chartCommands({
      ...hall,
      sections: [{ name: "Floor", category: 1, capacity: 40 }],
    })) {
      this.host.send(command);
    }
    for (const [showId, price] of PRICES) {
      const terms = {
        startsAt: (showId - 6) * 100 * DAY_US,
        taxPpm: 70_000,
        feeAmount: 50,
        feeAccountId: payee,
      };
      this.host.send("CreateShow", { ...showTerms, ...terms, showId, prices: [{ category: 1, price }] });
    }
  }

  get office(): Office {
    return this.host.ticketing.office;
  }

  send(name: string, fields: object = {}, caller: Caller = clerk): Answer {
    const [reply, ...events] = this.host.send(name, fields, caller);
    this.events.push(...events);
    this.wait(0);
    return reply;
  }

  ask<Reply>(name: string, fields: object = {}): Reply {
    return this.host.send(name, fields)[0] as Reply;
  }

  wait(days: number): void {
    this.events.push(...this.host.advanceTo(this.host.now + days * DAY_US));
  }

  asBank<Result>(work: (office: Office, context: Context) => Result): Result {
    let result!: Result;
    (this.host.ticketing as OpenTicketing).work = (context) => void (result = work(this.office, context));
    this.send("ConfirmCustomer", { accountId: payee }, operator);
    return result;
  }

  /** Reserves two places for four days, for a new customer. */
  reserve(isInvoiced = true, showId = 7): Sale {
    const accountId = this.host.ledger.openAccount(2);
    const { holdId } = this.send("HoldPlaces", { showId, accountId, sectionNumber: 1, seatCount: 2 });
    const terms = { holdId, payBy: this.host.now + 4 * DAY_US };
    const { paymentId = 0 } = isInvoiced
      ? this.send("WriteInvoice", { ...terms, recipient: "School" })
      : this.send("ReserveHold", terms);
    return { accountId, holdId, paymentId, orderId: this.send("Hold", { holdId })["orderId"] } as Sale;
  }

  entry(iban: string): { entryId: number; iban: string; holder: string } {
    return { entryId: ++this.entryCount, iban, holder: `Holder of ${iban}` };
  }

  /** Books a transfer that a statement shows. @returns its id in the ledger */
  transfer({ paymentId }: Sale, amount: number, iban: string): number {
    return this.asBank(({ incoming, payments }, context) =>
      incoming.receive(payments.get(paymentId)!, amount, this.entry(iban), context),
    ).ledgerId;
  }

  order({ orderId }: Sale): Message<"OrderDetails"> {
    return this.ask("Order", { orderId });
  }

  payments({ orderId }: Sale): Message<"OrderPaymentList">["payments"] {
    return this.ask<Message<"OrderPaymentList">>("OrderPayments", { orderId }).payments;
  }

  get owed(): Message<"OwedMoneyList">["refunds"] {
    return this.ask<Message<"OwedMoneyList">>("OwedMoney").refunds;
  }

  file(owed: Message<"OwedMoneyList">["refunds"] = this.owed): Answer {
    const refunds = owed.map(({ refundId, amount, iban, holder }) => ({ refundId, amount, iban, holder }));
    return this.send("CreateRefundFile", { ...VENUE, refunds });
  }

  /** Sums the receipts that pass a test, refunds below 0. */
  booked(isMeant: (receipt: Answer) => boolean): number {
    return this.events
      .filter((each) => each.message === "ReceiptIssued" && isMeant(each))
      .reduce((sum, { isRefund, amount }) => sum + (isRefund === true ? -1 : 1) * (amount as number), 0);
  }
}
