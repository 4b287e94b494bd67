import { Role } from "../../contract/context.ts";
import type { ContractDefinition } from "../../contract/contract.ts";
import { bool } from "../../contract/fields.ts";
import { DEMO_MARK } from "../accounts-versions.ts";

const since = DEMO_MARK;

/** Part of the accounts contract: whether the ledger's money is invented. */
export const demo = {
  commands: {
    BeginDemo: {
      id: 130,
      since,
      doc: "Marks an empty ledger as a demo's, for ever: simulators may then pay, and production refuses the log.",
      roles: Role.Operator,
      movesMoney: true,
      reply: "DemoState",
      fields: {},
    },
  },
  queries: {
    Demo: {
      id: 131,
      since,
      doc: "Tells whether the log began as a demo.",
      roles: Role.Operator,
      reply: "DemoState",
      fields: {},
    },
  },
  replies: {
    DemoState: {
      id: 132,
      since,
      doc: "Whether the log began as a demo.",
      fields: {
        isDemo: bool("true if its money is invented"),
        isEmpty: bool("true if the ledger has had no asset and no account"),
      },
    },
  },
  rejections: {
    LedgerInUse: { code: 160, doc: "A ledger that has assets or accounts cannot become a demo." },
  },
} as const satisfies Partial<ContractDefinition>;
