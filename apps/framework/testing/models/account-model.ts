import type { DeterministicModel } from "../checkers/linearizability/sequential-model.ts";

/** Commands and queries about an account's balance in one asset, in minor units. */
export type AccountInput =
  | { readonly kind: "deposit" | "withdraw"; readonly amount: number }
  | { readonly kind: "balance" };

/** The resulting balance, or a refusal because it is too low. */
export type AccountOutput = number | "too little";

/** Models deposits, withdrawals within the balance, and queries. The balance is zero at first. */
export const accountModel: DeterministicModel<number, AccountInput, AccountOutput> = {
  initial: 0,
  apply(balance, input) {
    if (input.kind === "balance") return { state: balance, output: balance };
    if (input.kind === "deposit") return { state: balance + input.amount, output: balance + input.amount };
    if (input.amount > balance) return { state: balance, output: "too little" };
    return { state: balance - input.amount, output: balance - input.amount };
  },
  isSame: (expected, actual) => expected === actual,
  identify: String,
  identifyInput: (input) => (input.kind === "balance" ? input.kind : `${input.kind} ${input.amount}`),
};
