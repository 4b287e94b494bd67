import { expect, test } from "vitest";
import { type DisputeFacts, readDispute } from "../payments/stripe/dispute-outcome.ts";

const disputeOf = (status: string, moves: readonly number[], currency = "eur"): DisputeFacts => ({
  status,
  amount: 4_000,
  currency: "eur",
  balance_transactions: moves.map((amount) => ({ type: "adjustment", amount, currency })),
});

test.each([
  ["warning_needs_response", [], "inquiry", 4_000],
  ["warning_closed", [], "void", 4_000],
  ["needs_response", [-4_000], "disputed", 4_000],
  ["appeal_under_review", [-4_000], "disputed", 4_000],
  ["lost", [-4_000], "chargedBack", 4_000],
  ["lost", [-4_000, 1_500], "chargedBack", 2_500],
  ["lost", [-4_000, 4_000], "void", 4_000],
  ["lost", [], "chargedBack", 4_000],
  ["won", [-4_000, 4_000], "void", 4_000],
  ["won", [-4_000, 1_000], "chargedBack", 3_000],
  ["won", [-4_000], "disputed", 4_000],
  ["prevented", [], "void", 4_000],
  ["prevented", [-1_000], "chargedBack", 1_000],
  ["unheard_of", [], "disputed", 4_000],
  ["unheard_of", [-4_000], "disputed", 4_000],
])(
  "a dispute that is %s, with the transactions %j, counts as %s with %i",
  (stripeStatus, moves, status, amount) => {
    expect(readDispute(disputeOf(stripeStatus, moves))).toMatchObject({ status, amount });
  },
);

test.each([
  ["lost", [-4_400], "chargedBack"],
  ["won", [-4_400, 4_310], "void"],
  ["lost", [-4_400, 1_000], "disputed"],
])("one that is %s, with %j in the account's other currency, counts as %s", (stripeStatus, moves, status) => {
  expect(readDispute(disputeOf(stripeStatus, moves, "usd"))).toMatchObject({ status, amount: 4_000 });
});

test("a resolution waits for its withdrawal", () => {
  const dispute = {
    ...disputeOf("prevented", []),
    payment_method_details: { card: { case_type: "resolution" } },
  };
  expect(readDispute(dispute)).toMatchObject({ status: "disputed", doubt: expect.any(String) as unknown });
});
