import type { FastifyBaseLogger } from "fastify";
import type { Stripe } from "stripe";
import type { ticketing } from "../../client/index.ts";
import type { Office } from "../../site/office.ts";
import { NOT_KNOWN } from "../payment-runner.ts";
import { readDispute, type Reading, transactionsOf } from "./dispute-outcome.ts";

type Reversal = Stripe.Dispute | Stripe.Refund;

interface Report {
  readonly reversalId: string;
  readonly status: ticketing.ReversalStatus;
}

export const hasFailed = ({ status }: Stripe.Refund): boolean => status === "failed" || status === "canceled";

/** Reads the id in a field that Stripe may have expanded; empty for none. */
export const idOf = (field: string | { readonly id: string } | null): string =>
  typeof field === "string" ? field : (field?.id ?? "");

/** Writes a dispute, or a refund that was made in Stripe's dashboard, into the log. */
export async function recordReversal(
  { office, log }: { readonly office: Office; readonly log: Pick<FastifyBaseLogger, "warn"> },
  paymentId: string,
  reversal: Reversal,
): Promise<void> {
  const { id, object, payment_intent: intent } = reversal;
  const warn = (cause: string): void =>
    log.warn(`Stripe's ${object} ${id} of payment ${paymentId} is not recorded: ${cause}`);
  const { status, amount, doubt } =
    reversal.object === "refund" ? readRefund(reversal) : readDispute(reversal);
  if (status === "inquiry") {
    return log.warn(
      `the guest's bank asks about payment ${paymentId}: answer inquiry ${id} in Stripe's dashboard`,
    );
  }
  // @before ticketing 4
  const { usesEffects } = await office.query("ticketing.due-payments", {});
  // @before ticketing 4
  if (!usesEffects) return warn("version 4 of ticketing is not active");
  if (doubt !== undefined) {
    log.warn(
      `Stripe's ${object} ${id} of payment ${paymentId} ${doubt}, so refunds of ${idOf(intent)} wait. ` +
        "If that lasts, look it up in Stripe's dashboard, and send report-reversal",
    );
  }
  try {
    for (const report of reportsOf(reversal, status)) {
      await office.command("ticketing.report-reversal", {
        paymentId,
        reference: idOf(intent),
        amount,
        ...report,
      });
    }
  } catch (error) {
    if ((error as { readonly code?: string }).code !== "UNKNOWN_PAYMENT") throw error;
    warn(NOT_KNOWN);
  }
}

function readRefund(refund: Stripe.Refund): Reading {
  const { status, amount } = refund;
  if (hasFailed(refund)) {
    return { status: "void", amount };
  }
  return status === "succeeded" || status === "pending" || status === "requires_action"
    ? { status: "refunded", amount }
    : { status: "disputed", amount, doubt: `has the unknown status ${status}` };
}

/**
 * The log keeps the first amount of a chargeback, but the bank may give a part back later. So each further balance transaction
 * makes a revision with an id of its own, which voids the earlier ones. Events may then come in any order.
 */
function reportsOf(reversal: Reversal, status: ticketing.ReversalStatus): Report[] {
  const { id } = reversal;
  if (reversal.object === "refund" || status === "disputed") {
    return [{ reversalId: id, status }];
  }
  const later = transactionsOf(reversal).slice(1);
  const earlierIds = [id, ...later.map((_, index) => `${id}-${index + 2}`)];
  const reversalId = earlierIds.pop()!;
  const voided = earlierIds.map((each): Report => ({ reversalId: each, status: "void" }));
  // The new amount comes first, or a refund that waits would be paid in full.
  return status === "void" && voided.length > 0 ? voided : [{ reversalId, status }, ...voided];
}
