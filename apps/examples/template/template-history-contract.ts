import {
  completeSinceUs,
  cursor,
  defineContract,
  group,
  PAGE_ROWS_MAX,
  pageFields,
  pageRejections,
  timeUs,
  u53,
} from "lockstep/contract";

/** Queries about the past. After a change, run npm run generate. */
export const templateHistoryContract = defineContract({
  name: "template-history",
  partOf: "template",
  schemaId: 91,
  version: 1,
  doc: "Lists past additions with their times.",
  queries: {
    Additions: {
      id: 1,
      doc: "Lists all additions, the newest first.",
      reply: "AdditionList",
      fields: { pageSize: pageFields.pageSize, cursor: pageFields.cursor },
    },
  },
  replies: {
    AdditionList: {
      id: 40,
      doc: "Additions, the newest first.",
      fields: {
        cursor,
        completeSinceUs,
        additions: group(PAGE_ROWS_MAX, "the newest first", {
          timeUs,
          amount: u53("added amount"),
          total: u53("total after the addition"),
        }),
      },
    },
  },
  rejections: pageRejections,
});
