import type { Context } from "../../contract/context.ts";
import type { Rejection } from "../../contract/rejection.ts";
import type { HoldChecks } from "../holds/hold-checks.ts";
import type { Buyer } from "../office/permissions.ts";
import { RejectionCode } from "../ticketing-messages.ts";
import type { Show } from "../halls/show.ts";

/** Before version 6, a resale ignored `SaleClosed`, and with it the proof and the ticket limit, which are checked later. */
export function checkResaleUntilClosed(
  checks: HoldChecks,
  show: Show,
  buyer: Buyer,
  context: Context,
): Rejection | undefined {
  const rejection = checks.sale(show, buyer, 1, context);
  return rejection?.code === RejectionCode.SaleClosed ? undefined : rejection;
}
