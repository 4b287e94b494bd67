import {
  defineExtension,
  enumeration,
  enumOf,
  group,
  optional,
  table,
  u32,
  u53,
  utf8,
  whenAbsent,
} from "lockstep";
import { trading } from "lockstep/trading";

// Invariant: while a question is open, there are as many YES as NO shares, and the vault has one payout for each pair.

const Outcome = { Yes: 1, No: 2, Void: 3 } as const;
/** Holders that one step pays, so that other commands do not wait. */
const HOLDERS_PER_STEP = 100;
const RETRY_US = 60_000_000;
const PAGE_ROWS = 100;

const accountId = u32("the account");
const questionId = u32("the question");
const pairs = u32("number of pairs of a YES and a NO share");
const outcome = enumOf("Outcome", "the answer");
const terms = {
  text: utf8(200, "the question"),
  assetId: u32("asset of the collateral"),
  payout: whenAbsent(100, u32("worth of a winning share", "minor units of the asset")),
};
const listing = {
  yesAssetId: u32("YES shares"),
  noAssetId: u32("NO shares"),
  yesMarketId: u32("market of the YES shares"),
  noMarketId: u32("market of the NO shares"),
};
const question = {
  ...terms,
  ...listing,
  collateral: u53("money that backs the shares", "minor units of the asset"),
  outcome: optional(outcome),
};

/** One lot is one share, and one tick is one minor unit. */
const MARKET_RULES = {
  lotSize: 1,
  tickSize: 1,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 1_000_000,
  minimumNotional: 0,
  maximumNotional: 1e12,
  openOrdersMax: 1_000,
  makerFeePpm: 0,
  takerFeePpm: 0,
};

export const predictionMarket = defineExtension(trading, {
  name: "prediction-market",
  doc: "Lets traders buy and sell the answers to yes-or-no questions.",
  module: import.meta.url,
  partitions: "first",
  uses: [
    "accounts.open-account",
    "accounts.transfer",
    "accounts.create-asset",
    "accounts.issue-asset",
    "accounts.redeem-asset",
    "accounts.list-holders",
    "accounts.retire-asset",
    "exchange.create-market",
    "exchange.halt-market",
    "exchange.delist-market",
  ],
  access: {
    MintPairs: "owner",
    RedeemPairs: "owner",
    Questions: "everyone",
    events: "everyone",
    payouts: "owner",
  },
  enums: {
    Outcome: enumeration("u8", {
      Yes: [Outcome.Yes, "YES shares get the payout"],
      No: [Outcome.No, "NO shares get the payout"],
      Void: [Outcome.Void, "each share gets half of it"],
    }),
  },
  state: {
    vaultAccountId: u32("account that has all collateral"),
    lastQuestionId: u32("the newest question"),
    questions: table(questionId, question),
    shares: table(u32("the asset"), {
      questionId,
      marketId: optional(u32("its market, until it is delisted")),
      unpaid: u53("shares of a resolved question that are not paid yet"),
    }),
  },
  channels: { payouts: { doc: "Payouts to one account.", key: "accountId" } },
  events: {
    QuestionCreated: { fields: { questionId, ...terms, ...listing } },
    QuestionResolved: { fields: { questionId, outcome, text: terms.text } },
    QuestionSettled: { fields: { questionId } },
    SharesPaid: {
      channel: "payouts",
      fields: {
        accountId,
        questionId,
        assetId: terms.assetId,
        shares: u53("number of shares"),
        amount: u53("their payout", "minor units of the asset"),
      },
    },
  },
  history: { Payouts: "SharesPaid", Outcomes: "QuestionResolved" },
  rejections: {
    UnknownQuestion: "Question {value} does not exist, or is settled.",
    AlreadyResolved: "Question {value} is resolved.",
    BadQuestion: "A question needs a text, and an even payout of 2 to 1,000,000 minor units.",
    TooFewPairs: "The account does not have that many free YES and NO shares.",
    SharesStayHere: "Shares cannot be withdrawn or used as collateral. Sell or redeem them.",
  },

  commands: {
    CreateQuestion: {
      doc: "Creates a question, with an asset and a market for each answer.",
      fields: terms,
      reply: { questionId, ...listing },
      handle(fields, { state, self, send, publish, reject }) {
        const { text, assetId: quoteAssetId, payout } = fields;
        if (text.trim() === "" || payout === 0 || payout % 2 !== 0 || payout > 1e6)
          return reject("BadQuestion");
        if (state.shares.has(quoteAssetId)) return reject("SharesStayHere");
        state.vaultAccountId ||= send("accounts.open-account", { ownerPrincipalId: self }).accountId;
        const id = ++state.lastQuestionId;
        const list = (code: string): [number, number] => {
          const { assetId } = send("accounts.create-asset", { code, decimals: 0 });
          const market = {
            symbol: code,
            baseAssetId: assetId,
            quoteAssetId,
            feeAccountId: state.vaultAccountId,
          };
          const { marketId } = send("exchange.create-market", { ...MARKET_RULES, ...market });
          state.shares.set(assetId, { questionId: id, marketId });
          return [assetId, marketId];
        };
        const [[yesAssetId, yesMarketId], [noAssetId, noMarketId]] = [list(`YES${id}`), list(`NO${id}`)];
        const created = { questionId: id, yesAssetId, noAssetId, yesMarketId, noMarketId };
        state.questions.set(id, { ...fields, ...created }).outcome = undefined; // An enum defaults to its first value.
        publish("QuestionCreated", { ...fields, ...created });
        return created;
      },
    },

    MintPairs: {
      doc: "Buys pairs of a YES and a NO share, for one payout each.",
      fields: { accountId, questionId, pairs },
      handle({ accountId, questionId, pairs }, { state, send, reject }) {
        const row = state.questions.get(questionId);
        if (row === undefined) return reject("UnknownQuestion", questionId);
        if (row.outcome !== undefined) return reject("AlreadyResolved", questionId);
        const amount = pairs * row.payout;
        send("accounts.transfer", {
          accountId,
          toAccountId: state.vaultAccountId,
          assetId: row.assetId,
          amount,
        });
        send("accounts.issue-asset", { accountId, assetId: row.yesAssetId, amount: pairs });
        send("accounts.issue-asset", { accountId, assetId: row.noAssetId, amount: pairs });
        row.collateral += amount;
      },
    },

    RedeemPairs: {
      doc: "Returns pairs, for one payout each.",
      fields: { accountId, questionId, pairs },
      handle({ accountId, questionId, pairs }, { state, send, reject }) {
        const row = state.questions.get(questionId);
        if (row === undefined) return reject("UnknownQuestion", questionId);
        if (row.outcome !== undefined) return reject("AlreadyResolved", questionId);
        const amount = pairs * row.payout;
        for (const assetId of [row.yesAssetId, row.noAssetId]) {
          send("accounts.redeem-asset", { accountId, assetId, amount: pairs }, () => reject("TooFewPairs"));
        }
        send("accounts.transfer", {
          accountId: state.vaultAccountId,
          toAccountId: accountId,
          assetId: row.assetId,
          amount,
        });
        row.collateral -= amount;
      },
    },

    ResolveQuestion: {
      doc: "Ends the trading, and pays the holders.",
      fields: { questionId, outcome },
      handle({ questionId, outcome }, { state, now, commit, publish, schedule, reject }) {
        const row = state.questions.get(questionId);
        if (row === undefined) return reject("UnknownQuestion", questionId);
        if (row.outcome !== undefined) return reject("AlreadyResolved", questionId);
        row.outcome = outcome;
        publish("QuestionResolved", { questionId, outcome, text: row.text });
        for (const assetId of [row.yesAssetId, row.noAssetId]) {
          state.shares.get(assetId)!.unpaid = row.collateral / row.payout;
          schedule("Settle", now, assetId, {});
        }
        // An operator may have delisted a market already.
        for (const marketId of [row.yesMarketId, row.noMarketId])
          commit("exchange.halt-market", { marketId }, () => undefined);
      },
    },
  },

  queries: {
    Questions: {
      doc: "Lists the questions that are not settled, newest first.",
      fields: { beforeId: optional(u32("lists the questions before this one")) },
      reply: {
        vaultAccountId: u32("account that has all collateral"),
        questions: group(PAGE_ROWS, "the questions", { questionId, ...question }),
      },
      handle: ({ beforeId }, { state }) => ({
        vaultAccountId: state.vaultAccountId,
        questions: state.questions
          .range({ lt: beforeId }, { reverse: true, limit: PAGE_ROWS })
          .map(([questionId, row]) => ({ questionId, ...row })),
      }),
    },
  },

  timers: {
    Settle: {
      doc: "Takes one step with the shares of one answer: delists their market, pays some holders, or retires the asset.",
      fields: { cursor: optional(u32("where the list of holders goes on")) },
      handle({ key: sharesId, cursor }, { state, now, ask, send, commit, publish, schedule }) {
        const shares = state.shares.get(sharesId)!;
        const { questionId, marketId } = shares;
        const row = state.questions.get(questionId)!;
        if (marketId !== undefined) {
          const { openOrderCount } = commit("exchange.delist-market", { marketId }, ({ code }) => ({
            openOrderCount: code === "UNKNOWN_MARKET" ? 0 : 1,
          }));
          if (openOrderCount === 0) shares.marketId = undefined;
          return schedule("Settle", now, sharesId, {});
        }

        const hasWon = (row.outcome === Outcome.Yes) === (sharesId === row.yesAssetId);
        const worth = row.outcome === Outcome.Void ? row.payout / 2 : hasWon ? row.payout : 0;
        const page = ask(
          "accounts.list-holders",
          { assetId: sharesId, cursor: cursor ?? 0, pageSize: HOLDERS_PER_STEP },
          () => undefined,
        );
        for (const { accountId, free } of page?.holders ?? []) {
          const { assetId } = row;
          const count = Math.min(free, shares.unpaid); // An operator may have deposited shares that nothing backs.
          const amount = count * worth;
          const payment = { accountId: state.vaultAccountId, toAccountId: accountId, assetId, amount };
          if (count === 0 || (amount > 0 && !send("accounts.transfer", payment, () => false))) continue;
          send("accounts.redeem-asset", { accountId, assetId: sharesId, amount: count });
          shares.unpaid -= count;
          row.collateral -= amount;
          publish("SharesPaid", { accountId, questionId, assetId, shares: count, amount });
        }
        if (page?.cursor !== undefined) return schedule("Settle", now, sharesId, { cursor: page.cursor });

        // Shares are left if they are held, or were transferred to an account that has had its turn.
        if (shares.unpaid > 0) return schedule("Settle", now + RETRY_US, sharesId, {});
        commit("accounts.retire-asset", { assetId: sharesId }, () => undefined); // Partitions retire none.
        state.shares.delete(sharesId);
        if (state.shares.has(row.yesAssetId) || state.shares.has(row.noAssetId)) return;
        state.questions.delete(questionId);
        publish("QuestionSettled", { questionId });
      },
    },
  },

  beforeWithdrawal({ assetId }, { state, reject }) {
    if (state.shares.has(assetId)) return reject("SharesStayHere");
  },
});
