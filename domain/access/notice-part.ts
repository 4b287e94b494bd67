import { Role } from "../contract/context.ts";
import { group, u32, utf8 } from "../contract/fields.ts";
import { NOTICE_ADDRESSES as since } from "./access-versions.ts";

/** Most principals in a query of addresses: a reply has 64 KiB. */
export const ADDRESSES_MAX = 200;

const principalId = u32("the principal");

/** Part of the contract: where a principal's emails go. */
export const noticePart = {
  commands: {
    SetNoticeAddress: {
      id: 14,
      since,
      doc: "Sends a principal's notices to this address, until it is unlinked. It does not let anybody sign in.",
      roles: Role.Operator,
      grantsAccess: true,
      reply: "PrincipalStored",
      fields: {
        principalId,
        mail: utf8(254, "the email address; empty for the oldest one with which the principal signs in"),
      },
    },
  },
  queries: {
    NoticeAddresses: {
      id: 28,
      since,
      doc: "Lists the email addresses for notices of those principals that have one.",
      roles: Role.Operator,
      reply: "NoticeAddressList",
      fields: {
        principals: group(ADDRESSES_MAX, "the principals", { principalId }),
        words: utf8(1_000, "lists only addresses that contain one of these words; empty for all"),
      },
    },
  },
  replies: {
    NoticeAddressList: {
      id: 67,
      since,
      doc: "Email addresses for notices.",
      fields: {
        addresses: group(ADDRESSES_MAX, "in the order of the query", {
          principalId,
          mail: utf8(254, "the email address"),
        }),
      },
    },
  },
} as const;
