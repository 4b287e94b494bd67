import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { BOOKS, customersScenario } from "./customers.ts";
import { UNREADABLE } from "./leavers.ts";
import { SHARED_ACCOUNTS_MUTANTS, sharedAccountsScenario } from "./shared-accounts.ts";

export const system: SystemSimulation = {
  scenarios: [customersScenario, sharedAccountsScenario],
  mutants: [
    ...SHARED_ACCOUNTS_MUTANTS,
    {
      name: "an erasure that leaves a customer's key",
      scenario: "customers",
      invariant: UNREADABLE,
      edits: [
        { module: "/service/closure.js", from: "context.erase({ [OWNER_KEY]: principalId });", to: "" },
      ],
    },
    {
      name: "a statement whose second equal transfer of a day passes as known",
      scenario: "customers",
      invariant: BOOKS,
      edits: [{ module: "/journal/pair-up.js", from: "free.delete(partner);", to: "" }],
    },
  ],
};
