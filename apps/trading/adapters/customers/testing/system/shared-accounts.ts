import type { SystemMutant, SystemScenario } from "@lockstep/test-kit/system/scenario";
import { BLOCKS, DEBTS, PAYOUTS, simulateSharedAccounts } from "../shared-accounts/simulation.ts";

const scenario = "shared-accounts";

export const sharedAccountsScenario: SystemScenario = {
  name: scenario,
  isInProcess: true,
  play: async (world) => simulateSharedAccounts(world.newRandom(), world),
};

export const SHARED_ACCOUNTS_MUTANTS: readonly SystemMutant[] = [
  {
    name: "a paid debt that lifts an operator's halt",
    scenario,
    invariant: BLOCKS,
    edits: [
      {
        module: "/blocks/block-table.js",
        from: "nameOf(each) !== nameOf(block)",
        to: 'nameOf(each) !== nameOf(block) && (isSet || each.reason !== "operator")',
      },
    ],
  },
  {
    name: "a liquidation that forgets what the insurance fund has paid",
    scenario,
    invariant: DEBTS,
    foundBy: 2,
    edits: [
      {
        module: "/extensions/margin-lending.js",
        from: "charge(accountId, insuranceAccountId, covered, context);",
        to: "",
      },
    ],
  },
  {
    name: "an export that trusts the approval",
    scenario,
    invariant: PAYOUTS,
    foundBy: 8,
    edits: [
      {
        module: "/service/payment-files.js",
        from: 'obstacleTo(context, withdrawalId, row) === ""',
        to: "true",
      },
    ],
  },
];
