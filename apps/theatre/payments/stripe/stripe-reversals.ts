import type { FastifyBaseLogger } from "fastify";
import type { Stripe } from "stripe";
import type { ticketing } from "../../client/index.ts";
import type { Office } from "../../site/office.ts";
import { NOT_KNOWN } from "../payment-runner.ts";

type Reversal = Stripe.Dispute | Stripe.Refund;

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
  const { id: reversalId, amount, object, payment_intent: intent } = reversal;
  const warn = (cause: string): void =>
    log.warn(`Stripe's ${object} ${reversalId} of payment ${paymentId} is not recorded: ${cause}`);
  if (isInquiry(reversal)) {
    return log.warn(
      `the guest's bank asks about payment ${paymentId}: answer inquiry ${reversalId} in Stripe's dashboard`,
    );
  }
  const { usesEffects } = await office.query("ticketing.due-payments", {});
  if (!usesEffects) return warn("version 4 of ticketing is not active");
  try {
    const fields = { paymentId, reference: idOf(intent), reversalId, status: statusOf(reversal), amount };
    await office.command("ticketing.report-reversal", fields);
  } catch (error) {
    if ((error as { readonly code?: string }).code !== "UNKNOWN_PAYMENT") throw error;
    warn(NOT_KNOWN);
  }
}

/** An open inquiry has moved no money, and a refund is what ends it. If it becomes a chargeback, its status changes. */
const isInquiry = ({ status }: Reversal): boolean =>
  status === "warning_needs_response" || status === "warning_under_review";

function statusOf(reversal: Reversal): ticketing.ReversalStatus {
  if (reversal.object === "refund") return hasFailed(reversal) ? "void" : "refunded";
  if (reversal.status === "lost") return "chargedBack";
  return ["won", "warning_closed", "prevented"].includes(reversal.status) ? "void" : "disputed";
}
