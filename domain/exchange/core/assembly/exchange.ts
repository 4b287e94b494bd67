// Functions of the exchange in TypeScript: for what is rare, and for rules that only some exchanges have. `coreCalls`

/** Takes a page for a price that has none. */
export declare function openPage(market: i32, price: i32): void;
/** Charges the account of this order, which is the first one of its page, for the page. */
export declare function holdPage(slot: i32): void;
/** Returns the page of a price, whose last level is empty, to the other books. */
export declare function closePage(market: i32, price: i32): void;
/** Finds the next price of a side in another page, away from its best; NO_BID or NO_OFFER if there is none. */
export declare function nextPrice(market: i32, side: i32, price: i32): i32;
/** Charges another account for the page of this order's price. */
export declare function leavePage(slot: i32): void;
/** Cancels the timer of an order that expires. */
export declare function forgetExpiry(slot: i32): void;
/** Gives a balance its cell, which may move all others. */
export declare function giveRow(account: i32, asset: i32): void;
/** Takes memory for the levels around a price whose page is in use, which may move all other levels. */
export declare function openBlock(marketId: i32, price: i32): void;
/** Remembers a closed order that has a client order id, and frees its slot. */
export declare function rememberClosed(slot: i32): void;
/** Saves an order that is about to change, for a snapshot that has yet to copy it. */
export declare function saveOrder(slot: i32): void;
export declare function saveClosedOrder(record: i32): void;
/** Does the same for the balances of an account in both assets of a market. */
export declare function saveBalances(account: i32, market: i32): void;
/** Computes the checksum of a book. */
export declare function checksumOf(market: i32): i32;
/** Publishes the acceptance of a named order in a version that is newer than the core's messages, and may have more fields. */
export declare function publishNewerAccepted(slot: i32): void;
/** True if an open order has custom fields. Its events carry them, and only the classes write those. */
export declare function hasCustomFields(slot: i32): bool;
/** True if triggered orders of a market are left from an earlier command, so that the next one admits them. */
export declare function hasDueOrders(market: i32): bool;
/** True if a trade at this price would trigger an order, or move a trailing one. */
export declare function triggersAt(market: i32, price: i32): bool;

/** True if an account may place one more order, within a market's limits of positions and of unfilled orders. */
export declare function mayPlace(account: i32, market: i32, side: i32, quantity: i32): bool;
/** True if an order may grow by so many lots, within its market's limit of positions. */
export declare function mayGrow(slot: i32, quantity: i32): bool;
/** Counts a new order among the unfilled ones of its account. */
export declare function countPlaced(account: i32, market: i32): void;
/** Removes an order that has traded for the first time from that count. */
export declare function countFirstTrade(account: i32, market: i32): void;
/** Publishes the balances of the accounts that have just traded, if their terms ask for it. */
export declare function publishBalances(market: i32): void;

/** Asks the extensions about a new order; its price is 0 at market. @returns false if they have rejected it */
export declare function beforeOrder(
  account: i32,
  market: i32,
  side: i32,
  price: i32,
  quantity: i32,
  notional: f64,
): bool;
/** Asks the extensions about an amendment. @returns false if they have rejected it */
export declare function beforeAmendment(slot: i32, price: i32, remaining: i32): bool;
export declare function afterTrade(
  maker: i32,
  taker: i32,
  price: i32,
  quantity: i32,
  makerFee: f64,
  takerFee: f64,
): void;
export declare function afterClose(slot: i32, status: i32): void;
