import type { Ledger } from "../../accounts/ledger.ts";
import type { Context } from "../../contract/context.ts";
import { reject } from "../../contract/rejection.ts";
import { NO_CUSTOM_VALUES } from "../../contract/values/custom-values.ts";
import type { OrderStatus, Side } from "../exchange-messages.ts";
import { incomingOrder } from "../extensions/hook-subjects.ts";
import { bookChecksum } from "../markets/book-checksum.ts";
import type { Market } from "../markets/market.ts";
import type { Trading } from "../trading/trading.ts";
import type { RareFunctions } from "./core.ts";
import { Order } from "../orders/order.ts";

/** Core in the middle of a command. A function that may reply or publish suspends it first, and then resumes it. */
export interface RunningCore {
  readonly context: Context;
  suspend(): Context;
  resume(hasReplied?: boolean): void;
}

/** Makes the functions that the core calls. assembly/exchange.ts declares and explains them. */
export function coreCalls(trading: Trading, core: RunningCore): RareFunctions {
  return {
    ...rareCalls(trading, core),
    ...termsCalls(trading, core),
    ...limitCalls(trading, core),
    ...hookCalls(trading, core),
  };
}

function rareCalls(trading: Trading, core: RunningCore): RareFunctions {
  const { accounts, balances, lifecycle, markets, orders } = trading;
  const { pool } = orders;
  const bookOf = (marketId: number): Market["book"] => markets.find(marketId)!.book;
  return {
    openPage: (marketId, price) => void bookOf(marketId).ladder.openPage(price),
    openBlock: (marketId, price) => bookOf(marketId).ladder.openBlock(price),
    holdPage: (slot) => orders.holdPage(new Order(pool, slot)),
    closePage: (marketId, price) => bookOf(marketId).ladder.closePage(price),
    nextPrice: (marketId, side, price) => bookOf(marketId).behind(side, price),
    leavePage(slot) {
      const order = new Order(pool, slot);
      orders.leavePage(order, bookOf(order.marketId).orderNear(order.price));
    },
    giveRow: (accountId, assetId) => (accounts as Ledger).giveRow(accountId, assetId),
    rememberClosed: (slot) => orders.close(new Order(pool, slot), core.context),
    saveOrder: (slot) => orders.pool.beforeChange(slot),
    saveClosedOrder: (record) => orders.closed.records.beforeChange(record),
    saveBalances(accountId, marketId) {
      const { baseAssetId, quoteAssetId } = markets.find(marketId)!.rules;
      (accounts as Ledger).saveBalance(accountId, baseAssetId);
      (accounts as Ledger).saveBalance(accountId, quoteAssetId);
    },
    checksumOf: (marketId) => bookChecksum(bookOf(marketId)),
    forgetExpiry: (slot) => lifecycle.cancelExpiry(new Order(pool, slot), core.context),
    publishBalances(marketId) {
      balances.tellTraders(markets.find(marketId)!, core.suspend());
      core.resume();
    },
  };
}

function termsCalls({ events, hooks, markets, orders: { pool } }: Trading, core: RunningCore): RareFunctions {
  return {
    publishNewerAccepted(slot) {
      events.accepted(new Order(pool, slot), core.suspend());
      core.resume();
    },
    hasCustomFields: (slot) => hooks.customFields.textOf(new Order(pool, slot)) !== "",
    hasDueOrders(marketId) {
      const { due, links } = markets.find(marketId)!.triggers!;
      return due.count > 0 || links.hasWork;
    },
    triggersAt(marketId, price) {
      const { fallsTo, risesTo } = markets.find(marketId)!.triggers!;
      return price >= risesTo || price <= fallsTo;
    },
  };
}

/** The classes check an order again when the core declines it, and give the reason. */
function limitCalls({ markets, orders, rules }: Trading, core: RunningCore): RareFunctions {
  const { pool, unfilled } = orders;
  return {
    mayPlace(accountId, marketId, side, lots) {
      const market = markets.find(marketId)!;
      const rejection =
        rules.checkOrderRate(accountId, market, core.context) ??
        rules.checkPosition({ accountId, side: side as Side }, lots, market);
      return rejection === undefined;
    },
    mayGrow(slot, lots) {
      const order = new Order(pool, slot);
      return rules.checkPosition(order, lots, markets.find(order.marketId)!) === undefined;
    },
    countPlaced: (accountId, marketId) =>
      unfilled.onPlaced(accountId, markets.find(marketId)!.rules, core.context.now),
    countFirstTrade(accountId, marketId) {
      if (markets.find(marketId)!.rules.unfilledOrdersMax > 0) unfilled.onFirstTrade(accountId);
    },
  };
}

function hookCalls({ hooks, markets, orders: { pool } }: Trading, core: RunningCore): RareFunctions {
  const marketOf = (slot: number): Market => markets.find(pool.market(slot))!;
  return {
    beforeOrder(accountId, marketId, side, priceTicks, quantityLots, notional) {
      const context = core.suspend();
      const terms = { accountId, side, priceTicks, quantityLots, notional };
      const order = incomingOrder("place", terms, markets.find(marketId)!, NO_CUSTOM_VALUES);
      const isAllowed = hooks.beforeOrder.ask(order, context);
      if (isAllowed) hooks.extensions.keep(context);
      core.resume(!isAllowed);
      return isAllowed;
    },
    beforeAmendment(slot, priceTicks, quantityLots) {
      const market = marketOf(slot);
      const terms = { priceTicks, quantityLots, notional: market.notionalOf(priceTicks, quantityLots) };
      const context = core.suspend();
      const rejection = hooks.checkOpen("amend", new Order(pool, slot), terms, market, context);
      if (rejection !== undefined) reject(rejection, context);
      core.resume(rejection !== undefined);
      return rejection === undefined;
    },
    afterTrade(makerSlot, takerSlot, price, quantity, makerFee, takerFee) {
      const maker = new Order(pool, makerSlot);
      const taker = new Order(pool, takerSlot);
      hooks.traded(
        { maker, taker, price, quantity, makerFee, takerFee },
        marketOf(takerSlot),
        core.suspend(),
      );
      core.resume();
    },
    afterClose(slot, status) {
      hooks.closed(new Order(pool, slot), status as OrderStatus, marketOf(slot), core.suspend());
      core.resume();
    },
  };
}
