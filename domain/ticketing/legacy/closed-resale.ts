import type { Context } from "../../contract/context.ts";
import type { HoldChecks } from "../holds/hold-checks.ts";
import type { Refusal } from "../office/refusal.ts";
import type { Buyer } from "../office/permissions.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Show } from "../halls/show.ts";

/** Before version 6, a resale ignored `SaleClosed`, and with it the proof and the ticket limit, which are checked later. */
export function checkResaleUntilClosed(
  checks: HoldChecks,
  show: Show,
  buyer: Buyer,
  context: Context,
): Refusal | undefined {
  const refusal = checks.sale(show, buyer, 1, context);
  return refusal?.code === RejectionCode.SaleClosed ? undefined : refusal;
}
