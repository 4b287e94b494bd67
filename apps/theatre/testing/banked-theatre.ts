import assert from "node:assert/strict";
import { type RelayedRequests, relayedRequests } from "@lockstep/host/features/bank/relayed-requests";
import { sepaText } from "@lockstep/host/features/bank/sepa-text";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import type { Ask } from "@lockstep/host/node/workers/worker-pool";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { Transfer } from "@lockstep/test-kit/providers/bank/bookings";
import { ibanOf } from "@lockstep/test-kit/providers/bank/payment-file";
import {
  BANK_DAY_US,
  type BankReport,
  type ListedEntry,
  type Payer,
  PAYER_NAMES,
  type Venue,
} from "@lockstep/test-kit/reconciliation/bank-week";
import { JsonRun } from "@lockstep/test-kit/reconciliation/json-run";
import { application } from "../application.ts";
import type { LockstepApi, ticketing } from "../client/index.ts";
import { type BookedStatement, uploadStatement } from "../payments/bank/statement-upload.ts";
import type { Office } from "../site/office.ts";
import { refundFileText } from "../staff/refund-file.ts";
import { openVenue } from "./season.ts";

const start = JsonRun.of(application);
const ACCOUNT = { iban: "DE89370400440532013000", holder: "Theatre" };
const DAY_US = 86_400_000_000;

export interface School extends Payer {
  readonly orderId: string;
}

/** A theatre with four invoices of 120.00, whose clerks work through the requests of the money pages. */
export class BankedTheatre implements Venue {
  readonly iban: string = ACCOUNT.iban;
  readonly payers: School[] = [];
  readonly lastingCauses: readonly string[] = [];
  readonly staff: RelayedRequests<LockstepApi>;

  private constructor(readonly run: JsonRun) {
    this.staff = relayedRequests(run.ask);
  }

  static async open(version?: number): Promise<BankedTheatre> {
    const theatre = new BankedTheatre(start(version === undefined ? {} : { ticketing: version }));
    const [{ command }, { nowUs }] = [theatre.staff, theatre.run];
    const venue = await openVenue(theatre.staff as Office);
    await command("ticketing.set-bank-account", ACCOUNT);
    const show = {
      showId: 1,
      name: "Othello",
      startsAt: nowUs + 60 * DAY_US,
      prices: [{ category: 1, price: 3_000 }],
    };
    await command("ticketing.create-show", { ...venue, ...show });
    for (const [at, name] of PAYER_NAMES.entries()) {
      const seats = { showId: 1, accountId: venue.payeeAccountId, seatCount: 4, together: "row" } as const;
      const { holdId } = await command("ticketing.hold-best-available", seats);
      const { paymentId: id, orderId } = await command("ticketing.write-invoice", {
        holdId,
        payBy: nowUs + (3 + 4 * at) * BANK_DAY_US,
        recipient: name,
      });
      theatre.payers.push({
        id,
        orderId: orderId!,
        name,
        iban: ibanOf("DE", `50010517000000010${at}`),
        reference: referenceOf(id),
      });
    }
    return theatre;
  }

  async upload(text: string, ask: Ask = this.run.ask, isPreview: boolean = false): Promise<BookedStatement> {
    const { assets } = await this.staff.query("accounts.assets", {});
    const statement = await uploadStatement(
      { bytes: Buffer.from(text), layouts: {}, isPreview, assets, nowUs: this.run.nowUs },
      ask,
    );
    assert.equal(statement.problem, undefined);
    return statement;
  }

  readonly entries: Venue["entries"] = (cursor) => this.staff.query("ticketing.bank-entries", cursor);
  readonly undo: Venue["undo"] = (entryId) => this.staff.command("ticketing.undo-bank-entry", { entryId });
  readonly decide: Venue["decide"] = (entryId, isDuplicate) =>
    this.staff.command("ticketing.decide-bank-duplicate", { entryId, isDuplicate });

  async report(): Promise<BankReport> {
    const { currencies, differenceCount, ...first } = await this.staff.query(
      "ticketing.bank-reconciliation",
      {},
    );
    const differences = [...first.differences];
    while (differences.length < differenceCount) {
      const next = await this.staff.query("ticketing.bank-reconciliation", { skipCount: differences.length });
      differences.push(...next.differences);
    }
    return { bankAmount: 0, ledgerAmount: 0, acceptedAmount: 0, ...currencies.at(0), differences };
  }

  /** Takes what the entry's page offers. */
  async assign(
    { entryId, openAmount }: ListedEntry,
    target: ticketing.Target,
    targetId: string,
  ): Promise<unknown> {
    const { command, query } = this.staff;
    if (target === "own") return command("ticketing.dismiss-transfer", { transferId: entryId });
    if (target === "payment" && openAmount > 0) {
      return command("ticketing.assign-transfer", {
        transferId: entryId,
        paymentId: targetId,
        amount: openAmount,
        assignedAs: "overpayment",
      });
    }
    const { candidates } = await query("ticketing.bank-candidates", { entryId });
    const { amount } = candidates.find((each) => each.target === target && each.targetId === targetId) ?? {};
    assert(
      amount === openAmount,
      `${target} ${targetId} is offered with ${amount} for an entry of ${openAmount}`,
    );
    return command("ticketing.assign-bank-entry", { entryId, target, targetId, amount });
  }

  async work(random: Random, arrived: readonly Transfer[]): Promise<string | undefined> {
    const { command, query } = this.staff;
    for (const school of this.payers) {
      const { orderId, iban, name } = school;
      const { dueAmount, tickets } = await query("ticketing.order", { orderId });
      const phoned = arrived.find((each) => each.iban === iban);
      if (phoned !== undefined && dueAmount > 0 && random.chance(0.3)) {
        await command("ticketing.pay-order", {
          orderId,
          way: "transfer",
          amount: phoned.cents + random.pick([0, 0, 9_000, -1_800]),
        });
      }
      if (tickets.some(({ status }) => status === "valid") && random.chance(0.5)) await this.refund(school);
      if (random.chance(0.3)) await command("ticketing.set-refund-account", { orderId, iban, holder: name });
    }
    for (const entry of (await this.entries({})).entries.filter(
      ({ state, amount }) => state === "open" && amount > 0,
    )) {
      const school = this.payers.find(({ reference }) => entry.purpose.includes(reference));
      if (school !== undefined && random.chance(0.5)) await this.assign(entry, "payment", school.id);
    }
    return random.chance(0.6) ? this.fileRefunds(random.chance(0.5)) : undefined;
  }

  /** Takes back one ticket. */
  async refund({ orderId }: School): Promise<void> {
    const { tickets } = await this.staff.query("ticketing.order", { orderId });
    const { ticketId } = tickets.find(({ status }) => status === "valid")!;
    await this.staff.command("ticketing.return-tickets", { tickets: [{ ticketId }] });
  }

  /** @param isRecorded true if the clerk records the file as paid before a statement shows it @returns the file, if there is one */
  async fileRefunds(isRecorded: boolean): Promise<string | undefined> {
    const { command, query } = this.staff;
    const refunds = (await query("ticketing.owed-money", {})).refunds
      .filter((each) => each.iban && !each.fileId && !each.isUnconfirmed && !each.isAccountRefused)
      .map(({ refundId, amount, iban, holder }) => ({
        refundId,
        amount,
        iban: iban!,
        holder: sepaText(holder!, 70),
      }));
    if (refunds.length === 0) return undefined;
    const { fileId } = await command("ticketing.create-refund-file", { refunds, ...ACCOUNT });
    if (isRecorded) for (const { refundId } of refunds) await command("ticketing.pay-refund", { refundId });
    return refundFileText(await query("ticketing.refund-file", { fileId }), ACCOUNT);
  }

  /** Reverses what clerks have recorded and the bank has not shown. */
  async tidy(): Promise<void> {
    for (const { orderId } of this.payers) {
      for (const { ledgerId, state } of (await this.staff.query("ticketing.order-payments", { orderId }))
        .payments) {
        if (state === "unconfirmed") {
          await this.staff.command("ticketing.reverse-payment", { orderId, ledgerId: ledgerId! });
        }
      }
    }
  }

  async netOf(payer: Payer): Promise<number> {
    const { payments } = await this.staff.query("ticketing.order-payments", {
      orderId: (payer as School).orderId,
    });
    return payments.reduce(
      (net, { state, amount, refundedAmount }) => net + (state === "reversed" ? 0 : amount) - refundedAmount,
      0,
    );
  }
}
