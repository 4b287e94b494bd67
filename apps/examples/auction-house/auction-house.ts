import { defineRoles, defineService, table, u32, u53, utf8 } from "lockstep";

export const Role = defineRoles(["Bidder"]);

const lotId = u32("number of the lot");
const amount = u53("amount of the bid", "cents");
const closesAtUs = u53("end of bidding; a late bid postpones it", "microseconds since 1970");
const terms = {
  title: utf8(200, "name of the lot"),
  startingPrice: u53("lowest first bid", "cents"),
  increment: u53("smallest raise of the highest bid", "cents"),
  softCloseSeconds: u32("shortest time between a bid and the end of bidding", "seconds"),
};
const standing = {
  closesAtUs,
  highestBid: u53("highest bid; 0 if there is none", "cents"),
  bidderId: u32("principal of the highest bidder; 0 if there is none"),
};

export const application = defineService({
  name: "auction-house",
  module: import.meta.url,
  roles: Role,
  doc: "Sells each lot to the highest bidder.",
  state: { lots: table(lotId, { ...terms, ...standing }) },
  commands: {
    OpenLot: {
      roles: Role.Operator,
      fields: { ...terms, durationSeconds: u32("duration of the bidding", "seconds") },
      reply: { lotId, closesAtUs },
      handle({ durationSeconds, ...lot }, { state, now, schedule }) {
        const lotId = state.lots.size + 1;
        const closesAtUs = now + durationSeconds * 1_000_000;
        state.lots.set(lotId, { ...lot, closesAtUs });
        schedule("LotCloses", closesAtUs, lotId);
        return { lotId, closesAtUs };
      },
    },
    PlaceBid: {
      roles: Role.Bidder,
      fields: { lotId, amount },
      reply: { closesAtUs },
      handle({ lotId, amount }, { state, now, principalId, publish, reject, schedule }) {
        const lot = state.lots.get(lotId);
        if (lot === undefined) return reject("UnknownLot", lotId);
        if (now >= lot.closesAtUs) return reject("BiddingIsOver", lot.highestBid);
        const least = lot.bidderId === 0 ? lot.startingPrice : lot.highestBid + lot.increment;
        if (amount < least) return reject("BidTooLow", least);
        lot.highestBid = amount;
        lot.bidderId = principalId;
        lot.closesAtUs = Math.max(lot.closesAtUs, now + lot.softCloseSeconds * 1_000_000);
        schedule("LotCloses", lot.closesAtUs, lotId); // Postpones the timer that is set already.
        publish("HighestBidChanged", { lotId, amount, bidderId: principalId });
        return { closesAtUs: lot.closesAtUs };
      },
    },
  },
  queries: {
    Lot: {
      fields: { lotId },
      reply: { ...terms, ...standing },
      handle: ({ lotId }, { state, reject }) => state.lots.get(lotId) ?? reject("UnknownLot", lotId),
    },
  },
  timers: {
    LotCloses: {
      handle({ key: lotId }, { state, publish }) {
        const lot = state.lots.get(lotId)!;
        publish("HammerFell", { lotId, amount: lot.highestBid, winnerId: lot.bidderId });
      },
    },
  },
  events: {
    HighestBidChanged: { fields: { lotId, amount, bidderId: u32("principal of the bidder") } },
    HammerFell: { fields: { lotId, amount, winnerId: u32("principal of the winner; 0 without a bid") } },
  },
  rejections: {
    UnknownLot: "Lot {value} does not exist.",
    BiddingIsOver: "Bidding has ended[ at {value:cents}].",
    BidTooLow: "The bid is too low; bid at least {value:cents}.",
  },
});
