import { Role } from "../../contract/context.ts";
import type { ContractDefinition } from "../../contract/contract.ts";
import { ascii, group, optional, u32, u53 } from "../../contract/fields.ts";
import { ACTOR_NAME_MAX } from "../../contract/services/extensions/extensions.ts";
import { ACTING_EXTENSIONS } from "../accounts-versions.ts";

/** Most holds of one account: one for each asset and extension. */
export const HOLDS_MAX = 1_000;

export const extensionName = (doc: string) => optional(ascii(ACTOR_NAME_MAX, doc));

const accountId = u32("the account");
const assetId = u32("the asset");
const amount = u53("more than zero", "minor units of the asset");
const since = ACTING_EXTENSIONS;
const movement = {
  since,
  roles: Role.Operator,
  movesMoney: true,
  reversible: true,
  reply: "BalanceMoved",
  fields: { accountId, assetId, amount },
} as const;

/** Part of the accounts contract: money that an extension holds, and assets that it issues. */
export const custody = {
  commands: {
    HoldFunds: {
      ...movement,
      id: 100,
      doc: "Holds free money in its account, until the sender releases it.",
    },
    ReleaseFunds: {
      ...movement,
      id: 101,
      doc: "Frees money that the sender holds. Operators can also free that of an extension, such as a removed one.",
      fields: {
        ...movement.fields,
        extension: extensionName("the extension that holds it; absent for the sender"),
      },
    },
    IssueAsset: {
      ...movement,
      id: 102,
      doc: "Adds units of an asset to an account. Only the extension that has created the asset may.",
    },
    RedeemAsset: {
      ...movement,
      id: 103,
      doc: "Destroys free units of an asset. Only the extension that has created the asset may.",
    },
  },
  queries: {
    Balance: {
      id: 104,
      since,
      doc: "Returns an account's balance of one asset.",
      reply: "BalanceState",
      fields: { accountId, assetId },
    },
    HeldFunds: {
      id: 105,
      since,
      doc: "Lists the money that extensions and operators hold in an account.",
      reply: "HeldFundsList",
      fields: { accountId },
    },
  },
  replies: {
    BalanceState: {
      id: 106,
      since,
      doc: "Balance of one asset.",
      fields: {
        accountId,
        assetId,
        free: u53("the free balance", "minor units of the asset"),
        held: u53("the held balance", "minor units of the asset"),
      },
    },
    HeldFundsList: {
      id: 107,
      since,
      doc: "Holds of an account, without those of orders and withdrawals.",
      fields: {
        accountId,
        holds: group(HOLDS_MAX, "holds, the last changed last", {
          assetId,
          amount,
          extension: extensionName("the extension that holds it; absent for operators"),
        }),
      },
    },
  },
  rejections: {
    NotHeld: { code: 130, doc: "[Only {value:amount}|Less than this] is held." },
    NotIssuer: { code: 131, doc: "Only the extension that has created an asset can issue and redeem it." },
    TooManyHolds: { code: 132, doc: "An account has at most 1,000 holds." },
  },
} as const satisfies Partial<ContractDefinition>;
