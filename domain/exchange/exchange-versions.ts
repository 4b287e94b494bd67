// Features by the version that switches them on in the log: `context.version >= EXACT_BRACKET_LEGS`.
// These numbers are Lockstep's. A fork counts its own in fork/fork.ts.

/** A reference to a forgotten order is rejected as closed, not as unknown. */
export const PAST_ORDERS_KNOWN = 2;
/** An amendment that leaves less than the market's smallest notional is rejected. */
export const SMALLEST_REST_CHECKED = 2;
/** Replies list the first fills of an order and the reason for its end. */
export const FILLS_IN_ANSWERS = 2;
/** Orders have the time of their placement, and fills that of their trade. */
export const ORDER_TIMES = 2;
/** Snapshots have order times, market phases, conditions of orders and agreements of accounts. */
export const WIDER_STATE = 2;
/** A price band follows the trades only after `bandRestsUs`. */
export const RESTING_BANDS = 2;
/** Closed orders with client order ids are remembered for a time, not only up to a number. */
export const REMEMBERED_BY_TIME = 2;
/** Orders can be linked, trail the price, and reuse the client order id of a closed one. */
export const ORDER_LISTS = 2;
/** The book publishes checksums. */
export const BOOK_CHECKSUMS = 2;
/** An account may open only a limited number of price ranges. */
export const PAGES_OF_ACCOUNTS = 2;
/** A market order is checked against the orders that it would match. */
export const SWEEPING_MARKET_ORDERS = 2;

/**
 * The orders behind an entry protect exactly the quantity that it has bought, and are placed with it or not
 * at all.
 */
export const EXACT_BRACKET_LEGS = 3;
/** A triggered order enters the market in the next phase that accepts such orders. */
export const PHASED_TRIGGERS = 3;
/** A busted trade no longer sets the last price. */
export const STANDING_PRICE = 3;
/** An amendment can move the trigger of an order that waits. */
export const CHANGED_TRIGGERS = 3;
/** A quote whose sides cross is rejected as a whole. */
export const WHOLE_QUOTES = 3;
/** A lost connection may leave orders that protect a position alone. */
export const KEPT_PROTECTION = 3;
/** The exchange divides algo orders into child orders, over time or over prices. */
export const ALGO_ORDERS = 3;

/** A market keeps its tick size and lot size for life, so no number of ticks or lots ever changes its meaning. */
export const FIXED_UNITS = 4;
/** An order by amount that the book cannot fill ends like any other such market order, and not as filled. */
export const SHORT_AMOUNTS = 4;
/** `CheckOrder` looks for the order that `afterOrderId` names. Gateways of earlier builds send any id. */
export const CHECKED_LINKS = 4;
/** An account has a share of the orders of a market that every trade visits. */
export const SHARES = 4;
/** Orders have custom fields, and fills have rebates. */
export const EXTENSIONS = 4;
/** An order that has waited releases the part of its hold that it does not need, whether it was amended or not. */
export const TRIMMED_HOLDS = 4;
/** Algo orders follow mass cancels, busts, position limits and their principals' rights, and catch up gradually. */
export const ALGO_RULES = 4;
/** A day order in a market without trading hours lasts until midnight UTC, and a stop without a limit may have an expiry. */
export const ORDINARY_LIFETIMES = 4;
/** An algo order remembers all of its child orders. */
export const KNOWN_PARENTS = 4;
/** `SelfTradePrevented` counts the hidden lots of a resting iceberg among those that stay open. */
export const WHOLE_REMAINDERS = 4;

/** There may be more than 1,000 markets, delisted ones do not count, and a mass cancel visits only those of its orders. */
export const MANY_MARKETS = 5;

// The exchange has no version 6: a service that changes takes the number of the release.

/** Only a fork that has taken this number changes it: see docs/getting-started/fork.md. */
export const RELEASE_7 = 7;

/** Each event of an order tells its state, without the earlier ones, and every change of its quantity has an event. */
export const STATED_ORDERS: number = RELEASE_7;
/** An order remembers the client's name for it, which its events and replies have and a retry must repeat. */
export const NAMED_ORDERS: number = RELEASE_7;
/** A cancel or an amendment may name the market of its order. */
export const GUARDED_MARKETS: number = RELEASE_7;
/** A retry of a replacement or a bracket gets the whole first reply, and a rejection inside a reply has its value. */
export const WHOLE_REPLIES: number = RELEASE_7;

/** Like `RELEASE_7`. The exchange has no version 8. */
export const RELEASE_9 = 9;

/** An order that has traded is remembered for the whole time, however many follow. Without room for that, new ones are rejected. */
export const REMEMBERED_TRADES: number = RELEASE_9;
/** Every reply and event has all fields of the active version. */
export const WHOLE_MESSAGES: number = RELEASE_9;
/** The fees of a market cannot be directed to the account of somebody who has signed up. */
export const VENUE_FEE_ACCOUNTS: number = RELEASE_9;
/** An event that sets a term of an order has all that can change, and a trigger that trails has an event. */
export const WHOLE_TERMS: number = RELEASE_9;
/** The triggered orders of a market do a bounded amount of work in one batch of the log, however many commands it has. */
export const PACED_TRIGGERS: number = RELEASE_9;
