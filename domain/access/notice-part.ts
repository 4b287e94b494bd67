import { Role } from "../contract/context.ts";
import { group, u32, utf8 } from "../contract/fields.ts";
import { NOTICE_ADDRESSES, PERSONAL_DATA } from "./access-versions.ts";
import { personalText } from "./personal-texts.ts";

const since = NOTICE_ADDRESSES;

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
        mail: personalText(
          254,
          "the email address; empty for the oldest one with which the principal signs in",
        ),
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
        words: utf8(
          1_000,
          "leaves out the unencrypted addresses that contain none of these words; empty for all",
        ),
      },
    },
    NoticeRecipients: {
      id: 29,
      since: PERSONAL_DATA,
      doc: "Lists the principals whose notices go to exactly this address.",
      roles: Role.Operator,
      reply: "NoticeAddressList",
      fields: { mail: personalText(254, "the email address") },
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
          mail: personalText(254, "the email address"),
        }),
      },
    },
  },
} as const;
