// Reads and books an uploaded statement, in the statement thread.
import { lastBookingDay } from "@lockstep/domain/bank/days";
import { BankFileError, isIncoming, type StatementLine } from "@lockstep/host/features/bank/bank-entry";
import { readStatement, type Statement, type Upload } from "@lockstep/host/features/bank/bank-file";
import type { JournalPort } from "@lockstep/host/features/bank/journal/journal-port";
import {
  listsOf,
  marksOf,
  mayBeOf,
  type Row,
  signedMinorUnits,
} from "@lockstep/host/features/bank/journal/rows";
import {
  inBatches,
  isWaiting,
  type JournalUpload,
  type Outcome,
  uploadToJournal,
} from "@lockstep/host/features/bank/journal/upload";
import { type RelayedRequests, relayedRequests } from "@lockstep/host/features/bank/relayed-requests";
import { reportOf, type StatementReport } from "@lockstep/host/features/bank/statement-report";
import { dayReader } from "@lockstep/host/features/bank/written-days";
import type { Ask } from "@lockstep/host/node/workers/worker-pool";
import type { accounts, LockstepApi, ticketing } from "../../client/index.ts";
import { invoiceIdsOf, rowOf } from "./statement-rows.ts";
import { type MatchedTransfer, mismatchOf, type TransferResult } from "./transfer-results.ts";
import { allOpenInvoices } from "../../client/whole-lists.ts";

export { reportStatement } from "@lockstep/host/features/bank/statement-report"; // Until version 6 is active.

type Result = Pick<MatchedTransfer, "result" | "status" | "transferId">;
type Asset = accounts.AssetList["assets"][number];

export interface StatementTask extends Upload {
  readonly isPreview: boolean;
  /** True if the file comes from a preview, which has warned of another account. */
  readonly wasPreviewed?: boolean;
  readonly assets: readonly Asset[];
  readonly nowUs: number;
}

export interface BookedStatement extends Omit<StatementReport, "incoming"> {
  /** Money in that may pay an invoice. */
  readonly transfers: readonly MatchedTransfer[];
  /** Money out, returns and sums; the first 1,000. Undefined until version 6, which books them. */
  readonly others?: readonly MatchedTransfer[];
  /** Counts both. */
  readonly counts: Readonly<Partial<Record<MatchedTransfer["status"], number>>>;
  /** An account that the upload names, and that is not the venue's. */
  readonly otherAccount?: string | undefined;
}

/** Half of what the journal keeps. */
const ENTRIES_MAX = 50_000;
const OTHERS_LISTED_MAX = 1_000;

export async function uploadStatement(task: StatementTask, ask: Ask): Promise<BookedStatement> {
  const statement = readStatement(task);
  const { incoming: _incoming, ...report } = reportOf(statement);
  try {
    if (report.problem !== undefined) throw new BankFileError(report.problem);
    return {
      ...report,
      ...(await new OfficeUpload(relayedRequests<LockstepApi>(ask), task, statement).run()),
    };
  } catch (error) {
    if (!(error instanceof BankFileError)) throw error;
    return { ...report, problem: error.message, transfers: [], counts: {} };
  }
}

class OfficeUpload {
  /** The named invoices as they were before the upload; undefined for an unknown one. */
  private readonly invoices = new Map<string, ticketing.InvoiceDetails | undefined>();
  private readonly matched = new Map<StatementLine, Result>();
  /** What earlier rows have paid. A preview does not find that in the office. */
  private readonly paid = new Set<string>();
  private readonly lines: readonly StatementLine[];

  constructor(
    private readonly office: RelayedRequests<LockstepApi>,
    private readonly task: StatementTask,
    private readonly statement: Statement,
  ) {
    this.lines = statement.lines.filter(({ kind }) => kind !== "pending");
  }

  async run(): Promise<Pick<BookedStatement, "transfers" | "others" | "counts" | "otherAccount">> {
    const { lines, office } = this;
    if (lines.length > ENTRIES_MAX) {
      throw new BankFileError(
        `The statement has more than ${ENTRIES_MAX} entries. Download a shorter period.`,
      );
    }
    await inBatches([...new Set(lines.filter(isIncoming).flatMap(invoiceIdsOf))], (id) =>
      this.loadInvoice(id),
    );
    const { iban } = await office.query("ticketing.venue-settings", {});
    const otherAccount =
      iban === "" ? undefined : this.statement.accounts?.find((each) => !mayBeOf(iban, each))?.name;
    if (otherAccount !== undefined && !this.task.isPreview && this.task.wasPreviewed !== true) {
      throw new BankFileError(
        `This statement is of ${otherAccount}, which is not the account in your settings. To book it anyway, upload it on the Accounting screen.`,
      );
    }
    for (const upload of this.uploadsOf(iban, await this.defaultAsset())) await this.book(upload);

    const resultOf = (line: StatementLine): Result =>
      this.matched.get(line) ?? { result: this.reasonFor(line, undefined), status: "skipped" };
    const described = (line: StatementLine): MatchedTransfer => this.describe(line, resultOf(line));
    const byStatus = Map.groupBy(lines, (line) => resultOf(line).status);
    return {
      transfers: lines.filter(isIncoming).map(described),
      others: lines
        .filter((line) => !isIncoming(line))
        .slice(0, OTHERS_LISTED_MAX)
        .map(described),
      counts: Object.fromEntries(Array.from(byStatus, ([status, { length }]) => [status, length])),
      otherAccount,
    };
  }

  /** Reads all rows before any is booked. */
  private uploadsOf(iban: string, usual: Asset | undefined): JournalUpload[] {
    const { assets, isPreview, nowUs } = this.task;
    const { accounts: stated = [], table } = this.statement;
    const assetOf = ({ currency }: Pick<StatementLine, "currency">): Asset | undefined =>
      currency === undefined ? usual : assets.find(({ code }) => code === currency);
    const readDay = dayReader(
      this.lines.map(({ bookedOn }) => bookedOn),
      table?.corrections.dateOrder,
      lastBookingDay(nowUs),
    );
    const byAsset = Map.groupBy(this.lines, assetOf);
    const named = new Set([...byAsset.keys(), ...stated.map(({ closing }) => closing && assetOf(closing))]);
    return assets
      .filter((asset) => named.has(asset))
      .map((asset) => {
        const rows = (byAsset.get(asset) ?? []).flatMap(
          (line) => rowOf(line, readDay(line.bookedOn), asset, iban) ?? [],
        );
        const lists = listsOf(stated, rows, (balance, account) => {
          const amount = signedMinorUnits(balance.decimal, asset.decimals);
          const isOurs = assetOf(balance) === asset && (iban === "" || mayBeOf(iban, account));
          return isOurs && amount !== undefined ? { day: readDay(balance.day), amount } : undefined;
        });
        return { assetId: asset.assetId, lists, isPreview };
      });
  }

  private async book(upload: JournalUpload): Promise<void> {
    const { command, query } = this.office;
    const { assetId, isPreview } = upload;
    const port: JournalPort<ticketing.BankEntryStatus> = {
      overtakenCode: "BANK_UPLOAD_OVERTAKEN",
      known: (page) => query("ticketing.known-bank-entries", page),
      recordEntry: (entry) => command("ticketing.record-bank-entry", entry),
      recordBalance: (balance) => command("ticketing.record-bank-balance", balance),
    };
    const outcomes = await inBatches([...(await uploadToJournal(port, upload))], async ([row, outcome]) => {
      const { day, amount, named, line } = row;
      if (!isPreview || !outcome.isNew || outcome.state !== "open" || named.length === 0) {
        return { row, outcome };
      }
      const match = await query("ticketing.bank-match", {
        assetId,
        day,
        amount,
        named,
        ...marksOf(line),
      });
      return { row, outcome: { ...outcome, ...match } };
    });
    for (const { row, outcome } of outcomes) this.matched.set(row.line, this.resultOf(row, outcome, assetId));
  }

  private resultOf(
    { line, amount, named }: Row,
    outcome: Outcome<ticketing.BankEntryStatus>,
    assetId: number,
  ): Result {
    const { entryId, isNew, state, target, isLate = false } = outcome;
    const { isPreview } = this.task;
    const subjects = named.map((each) => subjectOf(each.target, each.targetId, amount));
    if (isNew && target !== undefined && !(isPreview && subjects.some((each) => this.paid.has(each)))) {
      for (const each of subjects) this.paid.add(each);
      if (target === "claim") return { result: "recorded", status: "known" };
      const [ofCredit, ofDebit] =
        target === "payout" ? (["returned", "refund"] as const) : (["paid", "recalled"] as const);
      return {
        result: isLate ? "late" : amount > 0 ? ofCredit : ofDebit,
        status: "booked",
      };
    }
    if (!isWaiting(outcome)) return { result: "known", status: "known" };
    return {
      result: state === "held" ? "possibleDuplicate" : this.reasonFor(line, assetId),
      status: isNew ? "waiting" : "known",
      ...(!(isPreview && isNew) && { transferId: entryId }),
    };
  }

  private reasonFor(line: StatementLine, assetId: number | undefined): TransferResult {
    if (!isIncoming(line)) return line.kind === "collective" ? "collective" : "unexpected";
    const named = invoiceIdsOf(line).map((id) => this.invoices.get(id));
    return mismatchOf(
      named,
      assetId,
      ({ paymentId, dueAmount }) => dueAmount === 0 || this.paid.has(subjectOf("payment", paymentId, 1)),
    );
  }

  private describe(line: StatementLine, result: Result): MatchedTransfer {
    const { released: _released, ...shown } = line;
    const [only, other] = invoiceIdsOf(line);
    const invoice = other === undefined ? this.invoices.get(only ?? "") : undefined;
    return Object.assign(shown, result, invoice && { invoice });
  }

  /** Finds the asset of a file that names no currency: that of its invoices, of the open ones, of the journal, or the only one. */
  private async defaultAsset(): Promise<Asset | undefined> {
    const { assets } = this.task;
    if (this.lines.every(({ currency }) => currency !== undefined)) {
      return assets.find(({ code }) => code === this.lines[0]?.currency);
    }
    const { invoices } = await allOpenInvoices(this.office);
    const { entries } = await this.office.query("ticketing.bank-entries", {});
    const named = [...this.invoices.values()].flatMap((each) => each ?? []);
    const users = [named, invoices, entries, assets].find(({ length }) => length > 0) ?? [];
    const [assetId, other] = new Set(users.map((each) => each.assetId));
    return other === undefined ? assets.find((each) => each.assetId === assetId) : undefined;
  }

  private async loadInvoice(paymentId: string): Promise<void> {
    try {
      this.invoices.set(paymentId, await this.office.query("ticketing.invoice", { paymentId }));
    } catch (error) {
      if ((error as { readonly code?: string }).code !== "UNKNOWN_PAYMENT") throw error;
    }
  }
}

const subjectOf = (target: string, id: string, amount: number): string =>
  `${target} ${id} ${Math.sign(amount)}`;
