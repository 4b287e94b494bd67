import { Role } from "../../contract/context.ts";
import type { ContractDefinition } from "../../contract/contract.ts";
import { ascii, bool, group, u32 } from "../../contract/fields.ts";
import { OWNED_BLOCKS } from "../accounts-versions.ts";
import { extensionName } from "../custody/custody-definitions.ts";

const since = OWNED_BLOCKS;

const accountId = u32("the account");

/** Part of the accounts contract: who has blocked an account. */
export const blocks = {
  commands: {
    SetBlock: {
      id: 110,
      since,
      doc: "Sets or lifts a block of the sending extension. Operators can only lift those of a removed extension.",
      roles: Role.Operator,
      reply: "AccountSuspension",
      fields: {
        accountId,
        isSet: bool("false to lift it"),
        reason: ascii(32, "tells the extension's blocks apart"),
        extension: extensionName("the removed extension; absent for the sender"),
      },
    },
  },
  queries: {
    AccountBlocks: {
      id: 111,
      since,
      doc: "Lists the blocks of an account. It is suspended while it has any.",
      reply: "AccountBlockList",
      fields: { accountId },
    },
  },
  replies: {
    AccountBlockList: {
      id: 112,
      since,
      doc: "Blocks of an account.",
      fields: {
        accountId,
        blocks: group(1_000, "blocks, by extension and reason", {
          extension: extensionName("the extension that owns it"),
          reason: ascii(32, "the extension's own word; without an extension: operator, debt or unowned"),
        }),
      },
    },
  },
  rejections: {
    ForeignBlock: {
      code: 140,
      doc: "Only its extension can change this block. Operators use suspend-account for their own.",
    },
    TooManyBlockReasons: {
      code: 141,
      doc: "The limit of[ {value}] different reasons for blocks is reached.",
    },
  },
} as const satisfies Partial<ContractDefinition>;
