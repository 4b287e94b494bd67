import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { BOOKS, customersScenario } from "./customers.ts";
import { SHARED_ACCOUNTS_MUTANTS, sharedAccountsScenario } from "./shared-accounts.ts";

export const system: SystemSimulation = {
  scenarios: [customersScenario, sharedAccountsScenario],
  mutants: [
    ...SHARED_ACCOUNTS_MUTANTS,
    {
      name: "a statement whose second equal transfer of a day passes as known",
      scenario: "customers",
      invariant: BOOKS,
      edits: [{ module: "/journal/pairing.js", from: "this.paired.add(entry);", to: "" }],
    },
  ],
};
