// Books statements until version 6 of the ticket office is active.
import { invoicesOfTransferMax } from "@lockstep/domain/ticketing/bank/bank-part";
import { RejectedError } from "@lockstep/gateway/problem";
import { type Awaited, matchAmount } from "@lockstep/domain/ticketing/bank/transfer-match";
import type { accounts, ticketing } from "../client/index.ts";
import { type Office, unlessInactive } from "../site/office.ts";
import type { BankEntry, StatementLine } from "@lockstep/host/features/bank/bank-entry";
import { identityOf, paymentsOf, withOccurrences } from "@lockstep/host/features/bank/transfer-identity";
import { amountIn, minorUnitsOf } from "@lockstep/host/features/bank/written-amount";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { asReleased } from "@lockstep/host/features/bank/fingerprints/released-line";
import type { StatementReport } from "@lockstep/host/features/bank/statement-report";
import type { BookedStatement } from "../payments/bank/statement-upload.ts";
import { type MatchedTransfer, mismatchOf, type TransferResult } from "../payments/bank/transfer-results.ts";
import { dueOn, openTransfers } from "../payments/bank/open-transfers.ts";

type Asset = accounts.AssetList["assets"][number];
type Invoice = ticketing.InvoiceDetails;

export async function uploadBeforeJournal(
  office: Office,
  report: StatementReport,
  isPreview: boolean,
): Promise<BookedStatement> {
  const transfers = await (isPreview ? previewTransfers : matchTransfers)(office, report.incoming);
  const counts: Partial<Record<MatchedTransfer["status"], number>> = {};
  for (const { status } of transfers) counts[status] = (counts[status] ?? 0) + 1;
  return { ...report, transfers, counts };
}

/**
 * Pays invoices with the transfers that name them and have their exact amount, and records the others for a clerk.
 * Reading a file again changes nothing.
 *
 * @param office requests of an operator
 */
export async function matchTransfers(
  office: Office,
  entries: readonly BankEntry[],
): Promise<MatchedTransfer[]> {
  return (await Matcher.open(office, false)).matchAll(entries);
}

/** Tells what `matchTransfers` would do, and changes nothing. */
async function previewTransfers(office: Office, entries: readonly BankEntry[]): Promise<MatchedTransfer[]> {
  return (await Matcher.open(office, true)).matchAll(entries);
}

class Matcher {
  /** Transfers and invoices that this statement has already dealt with. A preview finds neither in the office. */
  private readonly seen = new Set<string>();
  private readonly awaited = new Map<string, Awaited>();

  private constructor(
    private readonly office: Office,
    private readonly isPreview: boolean,
    private readonly assets: readonly Asset[],
    /** Asset of transfers that name neither a currency nor an invoice. */
    private readonly usualAssetId: number | undefined,
    private readonly waiting: ticketing.TransferList | undefined,
    /** Undefined until version 5. */
    private readonly settings: ticketing.VenueSettingsDetails | undefined,
  ) {}

  static async open(office: Office, isPreview: boolean): Promise<Matcher> {
    const [assets, { invoices }, waiting, settings] = await Promise.all([
      allAssets(office),
      office.query("ticketing.open-invoices", {}),
      openTransfers(office),
      unlessInactive(office.query("ticketing.venue-settings", {})),
    ]);
    const [assetId, other] = new Set((invoices.length > 0 ? invoices : assets).map((each) => each.assetId));
    return new Matcher(
      office,
      isPreview,
      assets,
      other === undefined ? assetId : undefined,
      waiting,
      settings,
    );
  }

  async matchAll(entries: readonly BankEntry[]): Promise<MatchedTransfer[]> {
    const matched: MatchedTransfer[] = [];
    for (const entry of withOccurrences(entries)) matched.push({ ...entry, ...(await this.match(entry)) });
    return matched;
  }

  private async match(entry: BankEntry): Promise<Omit<MatchedTransfer, keyof BankEntry>> {
    const named = await Promise.all(
      paymentsOf(entry)
        .slice(0, invoicesOfTransferMax)
        .map((id) => this.invoiceOf(id)),
    );
    const invoice = named.length === 1 ? named[0] : undefined;
    const about = invoice === undefined ? {} : { invoice };
    const identity = identityOf(asReleased(entry as StatementLine));
    const state = this.waiting && (await this.office.query("ticketing.transfer", identity));
    const isSettled = state?.wasKnown === true && state.openAmount === 0;
    if (isSettled || this.seen.has(identity.transferId) || invoice?.reference === entry.id) {
      return { ...about, ...outcome("known") };
    }
    this.seen.add(identity.transferId);

    const asset = this.assetOf(entry, named[0]);
    const amount = asset && minorUnitsIn(entry, asset);
    const parts = matchAmount(
      amount ?? 0,
      named.map((each) => this.awaitedBy(each, asset)),
    );
    const result =
      parts === undefined
        ? mismatchOf(named, asset?.assetId, (each) => this.awaitedBy(each, each).due === 0)
        : parts.some(({ due }) => due > 0)
          ? "paid"
          : "recorded";
    // A transfer that waits for a clerk pays nothing by itself later.
    if (state?.wasKnown === true) {
      return {
        ...about,
        result: parts === undefined ? result : "known",
        status: "known",
        ...assignable(state),
      };
    }
    if (asset === undefined || !amount) return { ...about, result, status: "skipped" };
    for (const [at, part] of (parts ?? []).entries()) {
      const { due, expected } = this.awaitedBy(named[at], asset);
      this.awaited.set(named[at]!.paymentId, { due: due - part.due, expected: expected - part.expected });
    }
    if (this.isPreview) return { ...about, ...outcome(result) };
    if (this.waiting === undefined) {
      return { ...about, ...outcome(result === "paid" ? await this.report(entry, named) : result) };
    }
    const { iban } = entry;
    const recorded = await this.office.command("ticketing.record-transfer", {
      ...identity,
      invoices: parts === undefined ? [] : named.map((each) => ({ paymentId: each!.paymentId })),
      assetId: asset.assetId,
      amount,
      bookedOn: cut(entry.bookedOn, 30),
      // The log needs no purpose of a transfer that no clerk will look at.
      payer: parts === undefined ? cut(entry.payer, 140) : "",
      purpose: parts === undefined ? cut(entry.purpose || entry.text, 400) : "",
      // Some tables have only the venue's own IBAN.
      ...(iban !== undefined &&
        this.settings !== undefined &&
        iban !== this.settings.iban && { iban, holder: cut(entry.payer, 140) }),
    });
    return { ...about, ...outcome(resultAfter(recorded, result)), ...assignable(recorded) };
  }

  private awaitedBy(invoice: Invoice | undefined, asset: Pick<Asset, "assetId"> | undefined): Awaited {
    if (invoice === undefined || invoice.assetId !== asset?.assetId) return { due: 0, expected: 0 };
    const due = invoice.status === "requested" ? dueOn(invoice, this.waiting) : 0;
    const expected =
      this.waiting?.expected?.find(({ paymentId }) => paymentId === invoice.paymentId)?.amount ?? 0;
    return this.awaited.get(invoice.paymentId) ?? { due, expected };
  }

  /** Pays invoices as version 3 does, which keeps no transfers. */
  private async report(
    { id: reference }: BankEntry,
    invoices: readonly (Invoice | undefined)[],
  ): Promise<TransferResult> {
    let result: TransferResult = "paid";
    for (const { paymentId, amount } of invoices as readonly Invoice[]) {
      const report = { paymentId, outcome: "captured", reference, amount } as const;
      if ((await this.office.command("ticketing.report-payment", report)).status !== "bought") {
        result = "late";
      }
    }
    return result;
  }

  private assetOf({ currency }: BankEntry, invoice: Invoice | undefined): Asset | undefined {
    const assetId = invoice?.assetId ?? this.usualAssetId;
    return this.assets.find((asset) =>
      currency === undefined ? asset.assetId === assetId : asset.code === currency,
    );
  }

  private async invoiceOf(paymentId: string): Promise<Invoice | undefined> {
    if (!Number.isSafeInteger(Number(paymentId))) return undefined;
    try {
      return await this.office.query("ticketing.invoice", { paymentId });
    } catch (error) {
      if (error instanceof RejectedError && error.code === "UNKNOWN_PAYMENT") return undefined;
      throw error;
    }
  }
}

function outcome(result: TransferResult): Pick<MatchedTransfer, "result" | "status"> {
  if (result === "known" || result === "recorded") return { result, status: "known" };
  return { result, status: result === "paid" || result === "late" ? "booked" : "waiting" };
}

/** Another clerk may have been faster than this statement. */
function resultAfter(
  { wasKnown, isLate, openAmount }: ticketing.TransferState,
  expected: TransferResult,
): TransferResult {
  if (wasKnown) return "known";
  if (isLate) return "late";
  return (expected === "paid" || expected === "recorded") && openAmount > 0 ? "paidBefore" : expected;
}

const assignable = ({ transferId, openAmount }: ticketing.TransferState): { transferId?: string } =>
  openAmount > 0 ? { transferId } : {};

const minorUnitsIn = ({ amount, decimal }: BankEntry, { decimals }: Asset): number | undefined =>
  decimal === undefined ? amountIn(amount, decimals) : minorUnitsOf(decimal, decimals);

/** Shortens a text to whole characters in so many bytes. */
function cut(text: string, bytesMax: number): string {
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(bytesMax)).read);
}
