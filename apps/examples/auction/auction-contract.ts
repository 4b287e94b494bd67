import { bool, defineContract, defineRoles, u32, u53, utf8 } from "lockstep/contract";

export const Role = defineRoles(["Bidder"]);

const lotId = u32("number of the lot");
const amount = u53("amount of the bid", "cents");
const closesAtUs = u53("end of bidding; a late bid postpones it", "microseconds since 1970");

export const auctionContract = defineContract({
  name: "auction",
  schemaId: 20,
  version: 1,
  doc: "Sells each lot to the highest bidder.",
  commands: {
    OpenLot: {
      id: 1,
      doc: "Opens a lot for bids.",
      roles: Role.Operator,
      reply: "LotOpened",
      fields: {
        startingPrice: u53("lowest first bid", "cents"),
        increment: u53("smallest raise of the highest bid", "cents"),
        durationSeconds: u32("duration of the bidding", "seconds"),
        softCloseSeconds: u32("shortest time between a bid and the end of bidding", "seconds"),
        title: utf8(200, "name of the lot"),
      },
    },
    PlaceBid: {
      id: 2,
      doc: "Bids for a lot.",
      roles: Role.Bidder,
      reply: "BidPlaced",
      fields: { lotId, amount },
    },
  },
  queries: {
    Lot: { id: 20, doc: "Returns a lot with its highest bid.", reply: "LotState", fields: { lotId } },
  },
  replies: {
    LotOpened: { id: 40, doc: "The lot is open for bids.", fields: { lotId, closesAtUs } },
    BidPlaced: { id: 41, doc: "The bid is the highest so far.", fields: { lotId, amount, closesAtUs } },
    LotState: {
      id: 42,
      doc: "A lot and its highest bid.",
      fields: {
        lotId,
        isOpen: bool("true while bidding is open"),
        leastBid: u53("lowest accepted amount of the next bid", "cents"),
        highestBid: u53("highest bid; 0 if there is none", "cents"),
        bidderId: u32("principal of the highest bidder; 0 if there is none"),
        bidCount: u32("number of accepted bids"),
        closesAtUs,
        title: utf8(200, "name of the lot"),
      },
    },
  },
  events: {
    HighestBidChanged: {
      id: 60,
      doc: "The lot has a new highest bid.",
      channel: "lot",
      fields: { lotId, amount, bidderId: u32("principal of the bidder"), closesAtUs },
    },
    HammerFell: {
      id: 61,
      doc: "The lot was sold, or had no bid.",
      channel: "lot",
      fields: { lotId, amount, winnerId: u32("principal of the winner; 0 without a bid") },
    },
  },
  timers: {
    LotCloses: { id: 80, doc: "Ends the bidding.", key: "the lot's id", fields: {} },
  },
  channels: {
    lot: { doc: "Bids for a lot, and the end of bidding.", key: "lotId", image: "Lot" },
  },
  rejections: {
    UnknownLot: { code: 10, doc: "Lot {value} does not exist." },
    BiddingIsOver: { code: 11, doc: "Bidding has ended[ at {value:cents}]." },
    BidTooLow: { code: 12, doc: "The bid is too low; bid at least {value:cents}." },
    AlreadyHighest: { code: 13, doc: "You already have the highest bid." },
    BadTerms: { code: 14, doc: "Price, increment and duration must be above zero." },
  },
});
