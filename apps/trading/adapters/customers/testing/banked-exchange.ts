import assert from "node:assert/strict";
import type { LockstepApi } from "@lockstep/gateway/client";
import { type RelayedRequests, relayedRequests } from "@lockstep/host/features/bank/relayed-requests";
import { access, accounts, defineApplication } from "@lockstep/host/index";
import type { Ask } from "@lockstep/host/node/workers/worker-pool";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { ibanOf } from "@lockstep/test-kit/providers/bank/payment-file";
import {
  type BankReport,
  type ListedEntry,
  type Payer,
  PAYER_NAMES,
  type Venue,
} from "@lockstep/test-kit/reconciliation/bank-week";
import { JsonRun } from "@lockstep/test-kit/reconciliation/json-run";
import { trading } from "@lockstep/trading/feature";
import type { CustomersApi, UploadedStatement } from "../api.ts";
import { paymentFile } from "../routes/payment-file-route.ts";
import { uploadStatement } from "../routes/statement-upload.ts";
import { customersExtension } from "../service/extension.ts";
import { depositReference } from "../service/references.ts";
import { VENUE_IBAN } from "./bank-account.ts";

const features = [accounts, trading, access, customersExtension];
const start = JsonRun.of(
  defineApplication({ name: "test", description: "", module: import.meta.url, features }),
);
const assetId = 1;
const EURO = { assetId, code: "EUR", decimals: 2, iban: VENUE_IBAN };

/** An exchange with customers, whose staff work through the requests of the back office. */
export class BankedExchange implements Venue {
  readonly iban: string = VENUE_IBAN;
  readonly payers: Payer[] = [];
  readonly lastingCauses: readonly string[] = ["debt"];
  readonly staff: RelayedRequests<CustomersApi & LockstepApi>;

  private constructor(
    readonly run: JsonRun,
    // @before customers 2
    private hasJournal: boolean,
  ) {
    this.staff = relayedRequests(run.ask);
  }

  static async open(version?: number, names: readonly string[] = PAYER_NAMES): Promise<BankedExchange> {
    const venue = new BankedExchange(
      start(version === undefined ? {} : { customers: version }),
      // @before customers 2
      version !== 1,
    );
    const { command } = venue.staff;
    await command("accounts.create-asset", { code: "EUR", decimals: 2 });
    await command("customers.set-funding-method", { assetId, iban: VENUE_IBAN, holder: "Venue" });
    const rights = { mayDeposit: true, mayTrade: true, mayWithdraw: true, isTrusted: true };
    await command("customers.define-level", { level: 1, name: "Trusted", ...rights, limits: [] });
    for (const [at, name] of names.entries()) {
      const { accountId } = await command("accounts.open-account", { ownerPrincipalId: 10 + at });
      await command("customers.enrol-customer", { accountId, name, level: 1 });
      venue.payers.push({
        id: `${accountId}`,
        name,
        iban: ibanOf("DE", `500105170000000${100 + at}`),
        reference: depositReference(accountId),
      });
    }
    return venue;
  }

  // @before customers 2
  activateJournal(): void {
    this.run.play({ kind: "activate", version: 2, service: "customers" });
    this.hasJournal = true;
  }

  async upload(text: string, ask: Ask = this.run.ask): Promise<UploadedStatement> {
    const upload = { assetId, file: Buffer.from(text).toString("base64") };
    const statement = await uploadStatement(
      {
        upload,
        account: EURO,
        nowUs: this.run.nowUs,
        // @before customers 2
        hasJournal: this.hasJournal,
      },
      ask,
    );
    assert.equal(statement.problem, undefined);
    return statement;
  }

  readonly entries: Venue["entries"] = (cursor) => this.staff.query("customers.journal-entries", cursor);
  readonly undo: Venue["undo"] = (entryId) => this.staff.command("customers.undo-entry", { entryId });
  readonly decide: Venue["decide"] = (entryId, isDuplicate) =>
    this.staff.command("customers.decide-duplicate", { entryId, isDuplicate });

  async report(): Promise<BankReport> {
    const report = await this.staff.query("customers.reconciliation", { assetId, day: "2099-01-01" });
    return { ...report, ledgerAmount: report.owedAmount };
  }

  assign({ entryId }: ListedEntry, target: string, id: string): Promise<unknown> {
    const differenceId = `entry-${entryId}`;
    if (target === "own") {
      return this.staff.command("customers.accept-difference", { assetId, differenceId, note: "Ours" });
    }
    const to =
      target === "payment"
        ? { accountId: Number(id) }
        : target === "file"
          ? { batchId: id }
          : { withdrawalId: id };
    return this.staff.command("customers.assign-entry", { differenceId, ...to });
  }

  async work(random: Random): Promise<string | undefined> {
    const paid = [];
    for (const payer of this.payers) {
      if (random.chance(0.5) && (await this.netOf(payer, "free")) >= 3_000) paid.push(payer);
    }
    return paid.length > 0 && random.chance(0.6) ? this.payOut(paid, 3_000) : undefined;
  }

  /** @returns the payment file */
  async payOut(payers: readonly Payer[], amount: number): Promise<string> {
    const { command, query } = this.staff;
    for (const { id, iban } of payers) {
      await command("customers.start-withdrawal", { accountId: Number(id), assetId, amount, address: iban });
    }
    const { batchId } = await command("customers.export-withdrawals", { assetId });
    const requests = { ask: query, methodOf: async () => ({ ...EURO, holder: "Venue" }) };
    return (await paymentFile(requests as never, assetId, batchId)).xml;
  }

  async netOf({ id }: Payer, part: "free" | "all" = "all"): Promise<number> {
    const accountId = Number(id);
    const { free, held } = await this.staff.query("accounts.balance", { accountId, assetId });
    const { debts } = await this.staff.query("customers.customer", { accountId });
    return debts.reduce((net, { amount }) => net - amount, part === "free" ? free : free + held);
  }
}
