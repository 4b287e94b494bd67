import { setTimeout as delay } from "node:timers/promises";
import { poll } from "../polling.ts";
import type { Office } from "../site/office.ts";
import type { ChargeOutcome, FailedRefund, PaymentProvider, Refund } from "./payment-provider.ts";

const INTERVAL_MS = 200;
/** Time after which a refund that failed is tried again. */
const REFUND_AGAIN_MS = 60_000;
/** Begins the ids of refunds whose payments the office has forgotten. */
const FORGOTTEN = "unknown";

interface RunnerOptions {
  /** True if effects pay the refunds, once the cluster has activated version 4. */
  readonly hasRefundEffect?: boolean;
  readonly onError?: (error: unknown) => void;
}

/**
 * Connects a payment service with the ticket office: passes on the open payments, and reports the outcomes. It also pays the
 * refunds that no effect pays: before version 4, and for a service that runs outside of the nodes.
 *
 * @param office requests of an operator
 * @param isActive false while another node's runner has the work; outcomes are reported all the same
 * @returns a function that ends the runner
 */
export function runPayments(
  office: Office,
  provider: PaymentProvider,
  isActive: () => boolean = () => true,
  { hasRefundEffect = false, onError = console.error }: RunnerOptions = {},
): () => void {
  const ending = new AbortController();
  const warn = (error: unknown): void => void (ending.signal.aborted || onError(error));
  const failedRefunds = new Map<string, number>();
  provider.onOutcome((outcome) => report(office, provider, outcome, ending.signal));
  provider.onFailedRefund?.((refund) => reopen(office, refund));

  /** Reports nothing if the provider throws: the office would pay a refund that may be under way. */
  async function payBack(refund: Refund): Promise<void> {
    const { refundId } = refund;
    if ((failedRefunds.get(refundId) ?? 0) > performance.now()) return;
    failedRefunds.set(refundId, performance.now() + REFUND_AGAIN_MS);
    const isPaid = await provider.refund(refund);
    if (isPaid) failedRefunds.delete(refundId);
    await office.command("ticketing.report-refund", { refundId, isPaid });
  }

  async function step(): Promise<void> {
    if (!isActive()) return;
    const { payments, refunds, usesEffects } = await office.query("ticketing.due-payments", {});
    for (const { paymentId, assetId, amount, cardToken } of payments) {
      await provider.charge({ paymentId, assetId, amount, cardToken }).catch(warn);
    }
    if (usesEffects && hasRefundEffect) return;
    for (const refund of refunds) await payBack(refund).catch(warn);
  }

  const polling = poll(INTERVAL_MS, step, onError);
  return () => {
    ending.abort();
    polling.stop();
  };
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
