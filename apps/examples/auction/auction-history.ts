import {
  type Context,
  type History,
  type Projection,
  ProjectionHandlers,
  protocol,
  readPage,
} from "lockstep/contract";
import { auctionHistoryContract } from "./auction-history-contract.ts";
import {
  auctionHistoryCodecs,
  type AuctionHistoryHandlers,
  auctionHistoryService,
  type Decoder,
  encoders,
} from "./auction-history-messages.ts";
import { decoders } from "./auction-messages.ts";

/** Answers from the events of the channel `lot`, which every node keeps on its disk. */
export const auctionHistory: Projection = {
  name: "auction-history",
  version: 1,
  protocol: protocol(auctionHistoryContract, auctionHistoryCodecs),
  open: (history) => ({ service: auctionHistoryService(new AuctionHistory(history)), handlers: [] }),
};

class AuctionHistory extends ProjectionHandlers implements AuctionHistoryHandlers {
  private readonly history: History;
  private readonly bid = new decoders.HighestBidChanged();

  constructor(history: History) {
    super();
    this.history = history;
  }

  onBids(query: Decoder<"Bids">, context: Context): void {
    const { history, bid } = this;
    const { lotId } = query;
    const page = readPage(
      history,
      history.events("auction.lot"),
      lotId,
      query,
      context,
      ({ templateId }) => templateId === decoders.HighestBidChanged.templateId,
    );
    if (page === undefined) return;
    const reply = new encoders.BidList().reply(context);
    reply.lotId = lotId;
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    for (const { view, offset, timeUs } of page.events) {
      const { amount, bidderId } = bid.wrap(view, offset);
      Object.assign(reply.bids.add(), { timeUs, amount, bidderId });
    }
  }
}
