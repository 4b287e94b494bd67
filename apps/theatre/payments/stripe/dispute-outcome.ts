import type { Stripe } from "stripe";
import type { ticketing } from "../../client/index.ts";

/** The values that the SDK names in one of its open enums. */
export type Named<Value> = Value extends unknown ? (string extends Value ? never : Value) : never;

/** What a dispute or a refund means for the guest's money. */
export interface Reading {
  /** An inquiry has moved no money, and a refund is what ends it. `disputed` makes the charge's refunds wait. */
  readonly status: ticketing.ReversalStatus | "inquiry";
  /** Minor units. */
  readonly amount: number;
  /** Why the outcome is unclear, although the bank is not known to be deciding. */
  readonly doubt?: string;
}

type Transaction = Pick<Stripe.BalanceTransaction, "amount" | "currency" | "type">;

export interface DisputeFacts extends Pick<Stripe.Dispute, "status" | "amount" | "currency"> {
  readonly balance_transactions?: readonly Transaction[];
  readonly payment_method_details?: { readonly card?: { readonly case_type: string } };
}

/** A status that a new SDK adds breaks the build here. */
const STAGES: Readonly<
  Record<Named<Stripe.Dispute.Status>, "inquiry" | "open" | "won" | "lost" | "prevented">
> = {
  warning_needs_response: "inquiry",
  warning_under_review: "inquiry",
  warning_closed: "won",
  needs_response: "open",
  under_review: "open",
  appeal_needs_response: "open",
  appeal_under_review: "open",
  won: "won",
  lost: "lost",
  prevented: "prevented",
};

/**
 * The status says whether a dispute is over, and its balance transactions how much the guest has got: `prevented` may be a refund,
 * and `lost` a partial win. The log never takes `void` back, so a dispute stays open while the two disagree.
 */
export function readDispute(dispute: DisputeFacts): Reading {
  const { status, amount, currency } = dispute;
  const stage = STAGES[status as keyof typeof STAGES] as (typeof STAGES)[keyof typeof STAGES] | undefined;
  const unclear = (doubt: string): Reading => ({ status: "disputed", amount, doubt });
  const transactions = transactionsOf(dispute);
  if (stage === undefined) {
    return unclear(`has the unknown status ${status}`);
  }
  if (stage === "inquiry" || stage === "open") {
    return { status: stage === "inquiry" && transactions.length === 0 ? "inquiry" : "disputed", amount };
  }
  if (transactions.length === 0) {
    const isResolution =
      stage === "prevented" && dispute.payment_method_details?.card?.case_type === "resolution";
    return isResolution
      ? unclear("is resolved by a refund, but shows no withdrawal")
      : { status: stage === "lost" ? "chargedBack" : "void", amount };
  }
  const isReinstated = transactions.some((each) => each.amount > 0);
  if (stage === "won" && !isReinstated) {
    return unclear(`is ${status}, but its money has not come back`);
  }
  if (transactions.some((each) => each.currency !== currency)) {
    // Exchange rates move, so the sum in the account's currency says nothing exact.
    return isReinstated && stage !== "won"
      ? unclear("has come back in part, in another currency")
      : { status: isReinstated ? "void" : "chargedBack", amount };
  }
  const withdrawn = -transactions.reduce((sum, each) => sum + each.amount, 0);
  return withdrawn > 0 ? { status: "chargedBack", amount: withdrawn } : { status: "void", amount };
}

/** Leaves out fees, which the guest does not get. */
export function transactionsOf({ balance_transactions: all = [] }: DisputeFacts): readonly Transaction[] {
  return all.filter(({ amount, type }) => amount !== 0 && type !== "stripe_fee");
}
