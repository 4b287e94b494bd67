import {
  cursor,
  defineContract,
  group,
  pageFields,
  pageRejections,
  timeUs,
  u32,
  u53,
} from "lockstep/contract";

const lotId = u32("number of the lot");

export const auctionHistoryContract = defineContract({
  name: "auction-history",
  partOf: "auction",
  schemaId: 21,
  version: 1,
  doc: "Lists past bids with their bidders and times.",
  queries: {
    Bids: {
      id: 1,
      doc: "Lists all bids for a lot, the newest first.",
      reply: "BidList",
      fields: { lotId, ...pageFields },
    },
  },
  replies: {
    BidList: {
      id: 40,
      doc: "Bids for a lot, the newest first.",
      fields: {
        lotId,
        cursor,
        bids: group(1_000, "the newest first", {
          timeUs,
          amount: u53("amount of the bid", "cents"),
          bidderId: u32("principal of the bidder"),
        }),
      },
    },
  },
  rejections: pageRejections,
});
