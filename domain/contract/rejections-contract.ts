import { defineContract } from "./define-contract.ts";
import { group, i53, optional, u16, u32, u53, utf8 } from "./fields.ts";
import { completeSinceUs, cursor, PAGE_ROWS_MAX, pageFields, pageRejections } from "./history-page.ts";

/** Longest client id that the history keeps. */
export const CLIENT_ID_BYTES_MAX = 256;

const accountId = optional(u32("account that the command names"));
const principalId = u32("caller who sent the command");
const value = optional(i53("number that explains the rejection"));
const request = utf8(
  16_384,
  "the command's ids, choices, prices and amounts, as a JSON object in the log's numbers; no texts or flags",
);
const part = {
  ...utf8(
    256,
    "member of the reply that has the rejection, such as `bidProblem`; absent for a whole command",
  ),
  omitsEmpty: true as const,
};

/** Rejected commands of all services. Every application with a history has it. */
export const rejectionsContract = defineContract({
  name: "rejections",
  partOf: "history",
  // The history of an extension has this number plus the extension's, and no extension has 0.
  schemaId: 60_000,
  version: 1,
  doc: "Commands that the services have rejected.",
  queries: {
    Rejections: {
      id: 1,
      doc: "Rejected commands, newest first. Callers get those that they sent, and operators everybody's. Requests that a gateway refuses before the log are not listed.",
      reply: "RejectionList",
      fields: {
        accountId: optional(u32("only commands that name this account")),
        principalId: optional(u32("only commands of this caller")),
        ...pageFields,
        clientId: utf8(CLIENT_ID_BYTES_MAX, "only commands with this client id, such as a `clientOrderId`"),
      },
    },
  },
  replies: {
    RejectionList: {
      id: 40,
      doc: "Page of rejected commands.",
      fields: {
        cursor,
        completeSinceUs,
        rejections: group(PAGE_ROWS_MAX, "rejections, newest first", {
          timeUs: u53("cluster time of the command", "microseconds since 1970"),
          position: u53("position of the command in the log"),
          principalId,
          accountId,
          value,
          clientId: { ...utf8(CLIENT_ID_BYTES_MAX, "client's id; absent if it gave none"), omitsEmpty: true },
          command: utf8(256, "name of the command, such as `exchange.place-order`"),
          part,
          code: utf8(256, "code of the rejection, such as `INSUFFICIENT_FUNDS`"),
          detail: utf8(32_768, "sentence that explains the rejection"),
          request,
        }),
      },
    },
    StoredRejection: {
      id: 41,
      doc: "A rejection, as the history stores it.",
      fields: {
        principalId,
        accountId,
        commandSchemaId: u16("schema id of the command"),
        commandTemplateId: u16("template id of the command"),
        rejectedBy: u16("schema id of the rejection; 0 for the cluster's own"),
        code: u16("code of the rejection"),
        value,
        clientIds: group(256, "client's ids, the main one first", {
          text: utf8(CLIENT_ID_BYTES_MAX, "the id"),
        }),
        part,
        request,
      },
    },
  },
  rejections: pageRejections,
});
