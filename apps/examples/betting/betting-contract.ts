import { accountsRejections } from "lockstep/accounts";
import {
  ascii,
  defineContract,
  defineRoles,
  enumeration,
  enumOf,
  group,
  i53,
  id,
  u16,
  u32,
  u53,
  utf8,
} from "lockstep/contract";

export const Role = defineRoles(["Player"]);

const marketId = u32("the market");
const accountId = u32("the account that bets");
const runner = u16("number of the runner, from 1");
const odds = u32("decimal odds: the return on a stake of 1, stake included", "hundredths");
const stake = u53("the backer's stake", "minor units of the asset");
const side = enumOf("Side", "for or against the runner");
const startsAtUs = u53("start time of the race", "microseconds since 1970");

export const bettingContract = defineContract({
  name: "betting",
  schemaId: 22,
  version: 1,
  doc: "A betting exchange: users back a runner or lay it (bet against it), and their bets are matched.",
  enums: {
    Side: enumeration("u8", {
      Back: [1, "wins when the runner does; holds the stake"],
      Lay: [2, "wins the stake when the runner loses; holds the liability"],
    }),
    MarketStatus: enumeration("u8", {
      Open: [1, "bets are taken"],
      Off: [2, "the race is running: matched bets stand"],
      Settled: [3, "paid"],
      Void: [4, "all stakes were refunded"],
    }),
  },
  commands: {
    CreateMarket: {
      id: 1,
      doc: "Opens a market in which one runner will win.",
      roles: Role.Operator,
      reply: "MarketCreated",
      fields: {
        assetId: u32("asset of the stakes"),
        feeAccountId: u32("the account that gets the commission"),
        commissionPpm: u32("commission on an account's net winnings in the market", "millionths"),
        startsAtUs,
        runners: group(40, "the runners of the race", { runnerName: ascii(32, "display name") }),
        name: utf8(200, "display name"),
      },
    },
    PlaceBet: {
      id: 2,
      doc: "Matches a bet at these odds or better, and offers the rest.",
      roles: Role.Player,
      reply: "BetPlaced",
      fields: { marketId, accountId, runner, side, odds, stake },
    },
    CancelBet: {
      id: 3,
      doc: "Cancels the unmatched part of a bet.",
      roles: Role.Player,
      reply: "BetCancelled",
      fields: { marketId, betId: id("the bet") },
    },
    SettleMarket: {
      id: 4,
      doc: "Settles all bets for the winning runner.",
      roles: Role.Operator,
      reply: "MarketClosed",
      fields: { marketId, winner: runner },
    },
    VoidMarket: {
      id: 5,
      doc: "Voids the market and refunds all stakes.",
      roles: Role.Operator,
      reply: "MarketClosed",
      fields: { marketId },
    },
  },
  queries: {
    Market: {
      id: 20,
      doc: "Returns the unmatched offers in a market.",
      reply: "MarketState",
      fields: { marketId },
    },
    Prospects: {
      id: 21,
      doc: "Returns an account's profit or loss on its matched bets, for each possible winner.",
      reply: "ProspectList",
      fields: { marketId, accountId },
    },
  },
  replies: {
    MarketCreated: { id: 40, doc: "The market is open for bets.", fields: { marketId } },
    BetPlaced: {
      id: 41,
      doc: "The bet is placed.",
      fields: {
        betId: id("id of the bet"),
        matched: u53("matched part of the stake", "minor units of the asset"),
        offered: u53("unmatched part of the stake", "minor units of the asset"),
      },
    },
    BetCancelled: { id: 42, doc: "The unmatched part is cancelled.", fields: { cancelled: stake } },
    MarketClosed: {
      id: 43,
      doc: "The market is settled.",
      fields: { marketId, commission: u53("taken from all winnings", "minor units of the asset") },
    },
    MarketState: {
      id: 44,
      doc: "A market.",
      fields: {
        marketId,
        status: enumOf("MarketStatus", "status of the market"),
        startsAtUs,
        matched: u53("stakes matched so far", "minor units of the asset"),
        offers: group(1_000, "by runner and side, the best first", { runner, side, odds, stake }),
      },
    },
    ProspectList: {
      id: 45,
      doc: "One for each runner.",
      fields: {
        prospects: group(40, "by runner", {
          runner,
          profit: i53("profit if this runner wins, before commission", "minor units of the asset"),
        }),
      },
    },
  },
  events: {
    BetMatched: {
      id: 60,
      doc: "Two bets were matched.",
      channel: "market",
      fields: {
        marketId,
        runner,
        odds,
        stake,
        backerId: u32("the backer's account"),
        layerId: u32("the layer's account"),
      },
    },
    MarketWentOff: {
      id: 61,
      doc: "The race has started; unmatched bets have lapsed.",
      channel: "market",
      fields: { marketId, lapsed: stake },
    },
    BetsPaid: {
      id: 62,
      doc: "What an account won or lost in the market.",
      channel: "market",
      fields: {
        marketId,
        accountId,
        profit: i53("after commission", "minor units of the asset"),
        commission: u53("commission charged", "minor units of the asset"),
      },
    },
  },
  timers: {
    MarketStarts: { id: 80, doc: "The race begins.", key: "the market's id", fields: {} },
  },
  channels: {
    market: { doc: "Events of a market.", key: "marketId", image: "Market" },
  },
  rejections: {
    ...accountsRejections,
    UnknownMarket: { code: 100, doc: "Market {value} does not exist." },
    UnknownRunner: { code: 101, doc: "The market has no runner {value}." },
    UnknownBet: { code: 102, doc: "Offer {value} does not exist, or is fully matched." },
    MarketNotOpen: { code: 103, doc: "The market no longer takes bets." },
    AlreadyClosed: { code: 104, doc: "The market is already settled or void." },
    BadOdds: { code: 105, doc: "Odds must be from 1.01 to 1,000.00, not {value:cents}." },
    BadStake: {
      code: 106,
      doc: "A stake must be a multiple of 100 minor units, so that every payout is whole.",
    },
    BadTerms: {
      code: 107,
      doc: "A market needs two runners, a start in the future, and a commission of at most 10%.",
    },
  },
});
