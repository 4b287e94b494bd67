import type { Application } from "lockstep";
import { protocol } from "lockstep/contract";
import { auctionContract, Role } from "./auction-contract.ts";
import { auctionHistory } from "./auction-history.ts";
import type { AuctionHistoryMessages } from "./auction-history-messages.ts";
import { auctionCodecs, type AuctionMessages, auctionService } from "./auction-messages.ts";
import { Auction } from "./auction-service.ts";

export const application: Application<AuctionMessages | AuctionHistoryMessages> = {
  name: "auction",
  description: "Sells each lot to the highest bidder. A late bid extends the bidding.",
  module: import.meta.url,
  roles: Role,
  services: () => [auctionService(new Auction())],
  protocols: [protocol(auctionContract, auctionCodecs)],
  projections: [auctionHistory],
  firstSteps: ({ url, developmentKey, tool }) => [
    `${tool} contract`,
    `${tool} send open-lot '{"startingPrice":100,"increment":10,"durationSeconds":600,"softCloseSeconds":60,"title":"a clock"}'`,
    `curl -sL '${url}/v1/auction/lot?lotId=1' -H 'X-Lockstep-Key: ${developmentKey}'`,
  ],
  startCommand: "npm start -w apps/examples/auction",
};
