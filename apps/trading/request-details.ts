import type { RequestDetails } from "@lockstep/gateway/documentation/api-groups";

/** Edge cases of the exchange's requests, for `/docs` and `lockstep contract NAME`. */
export const tradingDetails: RequestDetails = {
  "exchange.place-order": [
    "**Types.** *Holds* is what the exchange reserves in the account while the order is open.",
    [
      "| Type | Fields | Holds | Executes |",
      "|--|--|--|--|",
      "| Limit (default) | `type: limit`, `price` | Buy: price × quantity, plus fee. Sell: the quantity | At this price or better. The remainder rests in the book |",
      "| Market | `type: market` | The cost in the current book | Immediately, within the price band. The remainder is cancelled |",
      "| Market by amount | `type: market`, `quoteAmountDecimal` | Up to the amount | As many lots as the amount buys, fee included, or as a sale needs to raise it |",
      "| Stop | `trigger: stop`, `triggerPrice` | As a limit order at its limit price, or else its trigger price | A sell when the last price falls to the trigger, a buy when it rises to it |",
      "| Take-profit | `trigger: takeProfit`, `triggerPrice` | As a stop | In the opposite direction |",
      "| Trailing stop | `trigger: stop`, `trailing` | As a stop | As a stop whose trigger trails the last price and never retreats. `trailsFromPrice` sets an activation price |",
      "| Iceberg | `visible` on a limit order that can rest | As a limit order | One visible slice at a time. Each new slice joins the back of the queue |",
    ].join("\n"),
    "**Sessions and auctions.** `validFor` ties an order to the market's trading session and auctions:",
    [
      "| `validFor` | The order |",
      "|--|--|",
      "| `day` | Expires with the session, after the closing auction. Without trading hours, at midnight UTC |",
      "| `opening` | Takes part in the opening auction only. Place it before the auction uncrosses |",
      "| `closing` | Waits, with funds held, for the closing auction and takes part in that only |",
    ].join("\n"),
    "An order for an auction must be a limit order or an IOC market order. The auction's price is not known yet, so a" +
      " market buy holds what it would cost at the top of the price band.",
    "**Triggers.** A trigger that the price has already passed is rejected with `BAD_TRIGGER`. With " +
      "`trailsFromPrice`, a trailing stop starts to trail only at that activation price.",
    "- To trigger on the best bid or offer instead of the last trade, set `triggerSide` to `buy` (bid) or `sell` " +
      "(offer). The exchange checks it after each command while the market is open. For a bracket's stop, use " +
      "`stopTriggerSide`.",
    "- Triggered orders enter after the command that triggered them, oldest first. One that then breaks a rule or " +
      "lacks funds is cancelled as `refused`. If the market's phase does not accept it, it keeps waiting.",
    "- When more than 100 orders are triggered at once, they enter in portions, and other commands run in between. " +
      "Until its turn, a triggered order is still `waiting`, and can be cancelled.",
    "- A triggered market buy may cost more than it holds. It then draws on the account's free balance, and buys as " +
      "much as that covers.",
    "**OCO.** Of two orders linked by `insteadOfOrderId`, at least one must have a trigger. Only one holds funds: the" +
      " one in the book, or the first if both have triggers.",
    "**OTO.** What happens to a second order, the one with `afterOrderId`, depends on the first:",
    "- If the first order ends unfilled, so does the second.",
    "- If it ends partly filled, a second order on the opposite side enters for at most the filled quantity. If you " +
      "cancel a buy of 10 after 4 have filled, a linked sell of 10 enters for 4. A second order on the same side is " +
      "cancelled.",
    "- If it is already closed when you place the second, the second enters immediately, on either side, for at most " +
      "the filled quantity. If nothing was filled, it is rejected with `BAD_LINK`.",
    "**Client order ids.** An id stays taken for ten minutes after its order closes. To reuse it sooner, for example " +
      "to give each new bid the same id, send `reusesClientOrderId: true`. A retry can then place a second order, if " +
      "the first has closed.",
    "For your own reference, an order can also carry a `clientOrderNote` (up to 64 characters) and, if its id is a " +
      "number, a `clientOrderName` (up to 36).",
    "The log, its events, the binary protocols and a rejection's `value` have only whole numbers. There, a " +
      "`clientOrderId` from 1 to 2^53 - 1 is itself. Any other, such as `bid-7f3a` or `007`, appears as a number " +
      "derived from it, with the text in `clientOrderName`.",
    "- An order that has traded is remembered for the whole ten minutes. If there is no room for that, new orders with " +
      "ids are rejected with `TOO_MANY_TRADED_ORDERS`.",
    "- One that never traded may be forgotten sooner: once 1,024 later orders of its account have closed, or 32 in a " +
      "busy exchange.",
    "- The reply to a retry includes the fills only while they are among the exchange's last 8,192 trades.",
  ],
  "exchange.place-bracket": [
    "- If one leg trades only in part, the other shrinks by as much, and is cancelled once nothing is left.",
    "- When the stop triggers or the whole position is sold, the rest of the entry is cancelled.",
    "- Cancelling either leg cancels both. `takeProfitClientOrderId` and `stopClientOrderId` set their client order " +
      "ids.",
    "- The reply to a retry lacks the ids of the legs once you have cancelled them, or the bracket is long over.",
    "- If the take-profit leg is rejected, for example by the price band, the stop remains and holds the quantity.",
    "- A stop that finds too little liquidity sells what it can, and waits for the next trade with the rest.",
    "- Legs are exempt from the market's minimum quantity and order value, so small fills are protected too.",
    "- Legs cancel the account's own orders that they would match, unless the entry has `selfTradePrevention: none`.",
    "- If an operator busts (reverses) a fill of the entry, the legs shrink. If a leg's own trade is busted, that " +
      "quantity is protected again, by two new legs at the same prices if both have closed.",
    "If a leg is rejected, the reply still has status 200, with the error in `takeProfitProblem` or `stopProblem`.",
  ],
  "exchange.check-order": [
    "It forecasts from the visible book only, so the real order may fill more.  To preview an OTO order before you " +
      "have placed the first one, send `afterOrderId=0`.",
  ],
  "exchange.place-twap": [
    "Later children share any unfilled quantity, but none is more than twice the regular size, so a TWAP may end " +
      "partly filled. If the first 8 of 12 one-piece children find no seller, the last 4 buy 2 each, and the TWAP ends " +
      "with 8 of 12.",
    "- A TWAP holds funds for one child at a time. If a child is rejected, for example in a halt or for lack of " +
      "funds, `problem` gives the reason and the next child tries again.",
    "- Each child must be within the market's size limits, and the whole order within its position limit.",
    "- A busted trade lowers `executed`, and is not traded again.",
    "- `cancel-all-orders`, `cancel-market-orders`, cancel on disconnect, a halt of the account and a delisting all " +
      "end a TWAP. It also ends, at its next child, when its sender or the account's owner is disabled or loses the " +
      "right to trade.",
  ],
  "exchange.worked-orders": ["It lists the account's last 100."],
  "exchange.amend-order": [
    "If you use decimals, send the order's `market` with the request; it is rejected if the order is in another one. " +
      "The node needs the market to convert decimals, and otherwise has to look the order up. With `market`, a retry " +
      "with the same idempotency key gets the first reply on any node, even if the amendment has closed the order. " +
      "Without `market`, another node may be unable to look up the closed order. Its reply to the retry then lacks " +
      "decimals or, on a WebSocket, is `IDEMPOTENCY_CONFLICT`.",
    "The exchange also publishes `order-amended` when one of its own rules resizes an order, as self-trade prevention" +
      " and brackets do.",
    "It also moves a stop in one step, so the position is never unprotected: send `triggerPrice`, `trailing` or, " +
      "before activation, `trailsFromPrice`.",
  ],
  "exchange.cancel-order": [
    "With `onlyWhen: new` it cancels only if nothing has filled, and with `partlyFilled` only if something has.",
    "The `orderId` of a closed order always returns `ORDER_CLOSED`, however old it is. An id that never existed " +
      "returns `UNKNOWN_ORDER`, and so does a `clientOrderId` that is no longer remembered.",
    "If you use decimals, send the order's `market`, as for `amend-order`.",
  ],
  "exchange.replace-order": [
    "It cancels `cancelOrderId` or `cancelClientOrderId` and places another order in one step. You must say what " +
      "happens if the old order is no longer open: `ifCancelFails: stop` places nothing, and `goOn` places the new " +
      "order anyway.",
    "If the new order is rejected, the reply still has status 200, with the error in `placedProblem`.",
  ],
  "exchange.place-quote": [
    "If one side is rejected, the reply still has status 200, with the error in `bidProblem` or `offerProblem`.",
    "A quote whose bid reaches its own offer is rejected as a whole with `BAD_PRICE`, and the previous quote stands.",
  ],
  "exchange.cancel-all-after": [
    "If the timeout ends while the cluster has no leader, nobody could have renewed, so the timeout restarts in full.",
  ],
  "exchange.cancel-on-disconnect": [
    "If several connections ask for one account, only the last counts. When it closes, the orders are cancelled " +
      "unless another connection asks within `graceUs`, for example after a failover. If the node itself dies, they are" +
      " cancelled when its session expires, 30 seconds later. The client library asks again on each new connection; any" +
      " other client must do so itself.",
  ],
  "exchange.market": [
    "Do not mistake a market's `tickSize` or `tickSizeDecimal` for its price step. It is the value of one tick for " +
      "one lot: with lots of 0.01 BTC and prices in whole dollars, that is one cent.",
  ],
  "exchange.create-market": [
    "The *notional* is price × quantity, in minor units of the quote asset. Ppm is parts per million.",
    [
      "| Rule | Fields | Meaning |",
      "|--|--|--|",
      "| Quantity | `minimumQuantityLots`, `maximumQuantityLots` | Bounds on an order's size |",
      "| Notional | `minimumNotional`, `maximumNotional` | Bounds on an order's notional, for market orders too |",
      "| Price band | `priceBandPpm` | Maximum distance from the reference price |",
      "| Volatility interruption | `interruptionUs` | Length of the auction that replaces a trade outside the band |",
      "| Fees | `makerFeePpm`, `takerFeePpm` | Share of the notional, rounded up per order |",
      "| Position limit | `maximumPositionLots` | Maximum of what an account owns of the base asset, plus its bids in this market |",
      "| Order rate | `unfilledOrdersMax` | New orders per account in ten seconds, in all markets with this rule together. Each order that trades allows one more |",
      "| Open orders | `openOrdersMax` | An account with this many open orders, in all markets together, can rest no more here. At most 10,000 |",
    ].join("\n"),
    "For a market order in continuous trading, the maximum notional applies to what the book can fill. The minimum " +
      "applies to the whole quantity, with any unfilled rest valued at the last price that the order reaches.",
    "A book is stored in price ranges of 1,024 ticks. An account may be the only one with orders in at most 128 such " +
      "ranges, in all markets together.",
    "**The reference price** starts at `referencePriceTicks`, and follows the market slowly. A minute after the first" +
      " trade at another price, it moves to the last price, but never beyond the best bid or offer, so a few small " +
      "trades cannot drag the band away. If the last trade was at 108.00 but the book now stands at 101.00 to 103.00, " +
      "the reference moves to 103.00. An operator or an auction moves it immediately.",
    "**Fees.** The fee is rounded up once per order, not per fill, so partial fills cost no extra and splitting an " +
      "order saves nothing. At 2,000 ppm, one piece at 100.10 EUR has an exact fee of 20.02 cents. An order that fills " +
      "three times at that price pays 21, 20 and 20 cents, which is 60.06 rounded up. Three separate orders pay 21 " +
      "cents each.",
  ],
  "exchange.auction": [
    "The auction price is the one that trades the largest quantity. Ties go to the price with the smallest *surplus* " +
      "(the quantity left unmatched, negative for sellers), and then to the one nearest the last trade.  Without a last" +
      " trade, the reference price decides.",
    "Orders fill best price first, and oldest first within a price. The excess that was held for a buy is released. " +
      "In each match the newer order is the taker: it pays the taker fee, and its `selfTradePrevention` applies.",
  ],
  "exchange.set-account-terms": [
    "It can also put accounts into a self-trade prevention group, whose orders are treated as those of one account. " +
      "Its `tellsBalances` publishes the account's balances on the channel `exchange.balances` after each trade; the " +
      "feed has balances without it.",
  ],
  "exchange.delist-market": [
    "To change a market's tick or lot size, delist it and create it again with the same symbol.  The market gets a " +
      "new id, and orders for the old id are rejected. Past trades keep the old id and units, which the query " +
      "`former-markets` lists. Balances are unaffected; candles and positions start afresh.",
  ],
  "exchange.markets": [
    "- `markets`, `assets`, `balances`, `conservation` and `withdrawal-limits` return 2,000 rows. After a full page, " +
      "pass its last id as `afterId`. The client library's `Markets.load`, `Assets.load` and `OwnAccount` do so for " +
      "you. A channel's snapshot has only the first page.",
    "- `tickers` and `former-markets` return 1,000 rows. Continue with `afterId` and `beforeId`, respectively.",
    "- You can use a new symbol or asset code in a request at once. Other changes reach the gateways' lists after up " +
      "to a second per 2,000 rows. With partitions, a new symbol may take that long too.",
    "- The web UI lists 200 markets. Search for the others.",
  ],
  "exchange.trades": [
    "Each market numbers its trades from 1. Busted trades stay here and in `fills` with `bustedAtUs`, but not in " +
      "candles or tickers.",
  ],
  "exchange.fills": ["Fees are in the quote asset."],
  "exchange.candles": [
    "`interval` is `second`, `minute`, `fiveMinutes`, `fifteenMinutes`, `hour`, `fourHours`, `day`, `week` (from " +
      "Monday) or `month`. Intervals without trades are omitted. To page back, pass the last `beginsUs` as `toUs`, until" +
      " a page is empty. Days start at midnight UTC, unless you pass `timeZone=Europe/Berlin` (follows daylight saving) or " +
      "`utcOffsetMinutes=60` (fixed).",
  ],
  "exchange.former-markets": [
    "Delisted markets keep their rows. This query has their symbols and units, so `decimals=true` still works. Beyond" +
      " the last 1,000 delisted markets, it needs the `marketId` in the query. So does the ticker of any delisted " +
      "market. An id that never existed returns `UNKNOWN_MARKET`.",
    "Retired assets that had a market have their codes and decimals here too.",
  ],
  "exchange.positions": [
    "Profit and loss (P&L) is at average cost. Suppose that the account buys 30 units for 600 and 10 more for 280, " +
      "which is 22 each on average. It then sells 20 for 600, so the last price is 30:",
    [
      "| Field | Meaning | Here |",
      "|--|--|--|",
      "| `quantity` | Bought minus sold | 20 |",
      "| `entryAmount` | Cost of that quantity. Divide it by `quantity` for the average entry price | 20 × 22 = 440 |",
      "| `realisedAmount` | Profit from reducing the position | 600 − 20 × 22 = 160 |",
      "| `marketAmount` | Value at the last price | 20 × 30 = 600 |",
      "| `unrealisedAmount` | Profit if the position were closed at that price | 600 − 440 = 160 |",
    ].join("\n"),
    "`feeAmount` is the total of the fees, which the profits do not include. Busted trades, deposits and withdrawals " +
      "do not count, so `quantity` is negative if the account has sold more than it bought, for example of assets that " +
      "it deposited.",
  ],
  "exchange.worth": [
    "It values free and held balances. `values` starts with the current value, followed by the value at the start of " +
      "each UTC `hour`, `day`, `week` or `month` back to the first deposit, up to `pageSize`. With very many assets, " +
      "it ends earlier, at `completeSinceUs`.",
    "Each balance is priced at the last unbusted trade, in a direct market or through a third asset. An asset without" +
      " a price is left out, and `isWhole` is false.",
  ],
};
