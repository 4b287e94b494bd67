import { defineExtension, table, u32, u53 } from "lockstep";
import { trading } from "lockstep/trading";

const BUDGET_ACCOUNT_ID = 4;
/** Older trades cannot be busted, so their rows are reused. */
const TRADES_KEPT = 8_192;
const payment = { marketId: u32("the market"), tradeId: u53("the trade"), amount: u53("the cashback") };

export const cashback = defineExtension(trading, {
  name: "cashback",
  doc: "Returns half of the taker's fee.",
  module: import.meta.url,
  uses: ["accounts.transfer"],
  state: {
    count: u53("payments so far"),
    paid: table(u32("a slot"), payment, { byTrade: ["marketId", "tradeId"] }),
  },

  afterTrade({ marketId, tradeId, quoteAssetId: assetId, taker }, { state, send }) {
    const amount = Math.floor(taker.feeAmount / 2);
    if (amount <= 0) return;
    const accounts = { accountId: BUDGET_ACCOUNT_ID, toAccountId: taker.accountId };
    send("accounts.transfer", { ...accounts, assetId, amount });
    state.paid.set(state.count++ % TRADES_KEPT, { marketId, tradeId, amount });
  },

  afterBust({ marketId, tradeId, quoteAssetId: assetId, taker }, { state, send }) {
    const accounts = { accountId: taker.accountId, toAccountId: BUDGET_ACCOUNT_ID };
    for (const [, { amount }] of state.paid.find("byTrade", { marketId, tradeId })) {
      send("accounts.transfer", { ...accounts, assetId, amount });
    }
  },
});
