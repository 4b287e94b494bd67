import { setTimeout as delay } from "node:timers/promises";
import type { Office } from "../site/office.ts";
import type { ChargeOutcome, FailedRefund, PaymentProvider, Refund } from "./payment-provider.ts";

const INTERVAL_MS = 200;
/** Time after which a refund that failed is tried again. */
const REFUND_AGAIN_MS = 60_000;
/** Begins the ids of refunds whose payments the office has forgotten. */
const FORGOTTEN = "unknown";

/**
 * Carries out the ticket office's payments and refunds at a payment service, and reports the outcomes. The log has the open
 * payments, so that a restarted runner continues, and repeats a lost report.
 *
 * @param office requests of an operator
 * @param isActive false while another node's runner has the work; outcomes are reported all the same
 * @returns a function that ends the runner
 */
export function runPayments(
  office: Office,
  provider: PaymentProvider,
  isActive: () => boolean = () => true,
): () => void {
  const ending = new AbortController();
  const { signal } = ending;
  const failedRefunds = new Map<string, number>();
  provider.onOutcome((outcome) => report(office, provider, outcome, signal));
  provider.onFailedRefund?.((refund) => reopen(office, refund));

  /** Pays refunds one by one: the failure of one must not keep the others. */
  async function payBack(refund: Refund): Promise<void> {
    const { refundId } = refund;
    if ((failedRefunds.get(refundId) ?? 0) > performance.now()) return;
    const isPaid = await provider.refund(refund).catch(() => false);
    if (isPaid) failedRefunds.delete(refundId);
    else failedRefunds.set(refundId, performance.now() + REFUND_AGAIN_MS);
    await office.command("ticketing.report-refund", { refundId, isPaid });
  }

  async function step(): Promise<void> {
    const { payments, refunds } = await office.query("ticketing.due-payments", {});
    for (const { paymentId, assetId, amount, cardToken } of payments) {
      // The next round asks again.
      await provider.charge({ paymentId, assetId, amount, cardToken }).catch(() => undefined);
    }
    for (const refund of refunds) await payBack(refund);
  }

  async function run(): Promise<void> {
    while (!signal.aborted) {
      // The cluster has no leader, or does not answer; the next round reads the open payments again.
      if (isActive()) await step().catch(() => undefined);
      await delay(INTERVAL_MS, undefined, { signal }).catch(() => undefined);
    }
  }
  void run();
  return () => ending.abort();
}

/** Makes a refund due again. @returns false if the office has forgotten its payment */
async function reopen(office: Office, refund: FailedRefund): Promise<boolean> {
  if (refund.refundId.startsWith(FORGOTTEN)) return false;
  try {
    await office.command("ticketing.reopen-refund", refund);
    return true;
  } catch (error) {
    if ((error as { readonly code?: string }).code === "UNKNOWN_PAYMENT") return false;
    throw error;
  }
}

/** Reports an outcome until the log has it: otherwise money would be taken and not recorded. */
async function report(
  office: Office,
  provider: PaymentProvider,
  outcome: ChargeOutcome,
  signal: AbortSignal,
): Promise<void> {
  const { paymentId, reference, amount } = outcome;
  while (!signal.aborted) {
    try {
      await office.command("ticketing.report-payment", outcome);
      return;
    } catch (error) {
      if ((error as { readonly code?: string }).code === "UNKNOWN_PAYMENT") {
        // The office has removed the payment with its show, so money that was taken since is refunded.
        const refundId = `${FORGOTTEN} ${reference}`;
        if (amount !== undefined) await provider.refund({ refundId, paymentId, reference, amount });
        return;
      }
      await delay(INTERVAL_MS, undefined, { signal }).catch(() => undefined);
    }
  }
}
