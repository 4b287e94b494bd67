// Records as they lie in the exchange's memory. TypeScript reads and writes the same bytes through the classes
// that the comments name. An amount is an f64 that holds an integer below 2^53. Those of orders are generated.

/** Place of an order in the index of client order ids; slot 0 for none. `ClientOrderIds` */
@unmanaged
export class IdCell {
  hash: i32;
  slot: i32;
}

/** `ClientOrderIds` */
@unmanaged
export class IdCounters {
  count: i32;
  /** Number of cells, which is a power of two, minus 1. */
  mask: i32;
}

/** Records of an account's closed orders. `ClosedOrders` */
@unmanaged
export class ClosedRing {
  first: i32;
  size: i32;
  oldest: i32;
  count: i32;
}

/** `ClosedOrders` */
@unmanaged
export class ClosedCounters {
  count: i32;
  /** Upper bound of the accounts that have room for a ring, exclusive. */
  accountsEnd: i32;
}

/** Orders at one price. `PriceLadder` */
@unmanaged
export class Level {
  first: i32;
  last: i32;
  count: i32;
  unused: i32;
  quantity: f64;
}

/** `Market` and `OrderBook` */
@unmanaged
export class Market {
  bestBid: i32;
  bestOffer: i32;
  ordersCount: i32;
  topBid: i32;
  topOffer: i32;
  topTouched: i32;
  lastPrice: i32;
  bandMiddle: i32;
  /** Address of the directory of its pages; see `PriceLadder`. */
  directory: i32;
  makerFeePpm: i32;
  takerFeePpm: i32;
  baseAsset: i32;
  quoteAsset: i32;
  feeAccount: i32;
  hasBand: i32;
  /** Number of pages that the directory has room for. */
  directoryLength: i32;
  lowestPrice: i32;
  highestPrice: i32;
  minimumQuantity: i32;
  maximumQuantity: i32;
  openOrdersMax: i32;
  /** Not 0 if the market trades continuously, and shows no single orders. */
  isPlain: i32;
  sequence: f64;
  tradeId: f64;
  topBidQuantity: f64;
  topOfferQuantity: f64;
  /** Infinity while the band need not move. */
  bandMovesAt: f64;
  lotSize: f64;
  tickSize: f64;
  minimumNotional: f64;
  maximumNotional: f64;
  /** Number of open orders that hide a part of their quantity. */
  icebergs: i32;
  /** Not 0 if orders may wait for a price. */
  hasTriggers: i32;
  /** Not 0 if the market limits positions or unfilled orders, or holds an auction when a trade would leave the band. */
  hasLimits: i32;
  lowestTrade: i32;
  highestTrade: i32;
  id: i32;
}

/** `AccountTerms` */
@unmanaged
export class Terms {
  group: i32;
  /** One more than the rate; 0 for the market's rate. */
  makerFeePpm: i32;
  takerFeePpm: i32;
  tellsBalances: i32;
}

/** Open orders of an account. `Orders` */
@unmanaged
export class Account {
  first: i32;
  last: i32;
  count: i32;
  /** Not 0 if the open orders are in an index by client order id. */
  indexed: i32;
  highestClientOrderId: f64;
}

/** Balance of an account in one asset. `BalanceTable` */
@unmanaged
export class Balance {
  free: f64;
  held: f64;
  account: i32;
  /** 0 in an unused cell. */
  asset: i32;
}

/** `RecentTrades` */
@unmanaged
export class Trade {
  market: i32;
  price: i32;
  quantity: i32;
  makerAccount: i32;
  takerAccount: i32;
  takerSide: i32;
  id: f64;
  makerFee: f64;
  takerFee: f64;
  makerOrder: f64;
  takerOrder: f64;
}

/** `RecentTrades` */
@unmanaged
export class TradeCounters {
  ofOrder: i32;
  next: i32;
  isFull: i32;
  max: i32;
}

/** `OrderPool` */
@unmanaged
export class PoolCounters {
  freeCount: i32;
  generationEnd: i32;
  /** Number of slots that have memory. */
  slots: i32;
  /** Not 0 if orders of version 1 may be open, which have no time of placement. */
  hasUntimed: i32;
  /** First slot that was never used. */
  unused: i32;
  firstGeneration: i32;
}

/** Command in a batch; its message follows. `CompiledPart` */
@unmanaged
export class Command {
  /** Length with this header and the message, in units of 8 bytes. */
  length: u16;
  flags: u8;
  roles: u8;
  principal: i32;
}

/** Place of the current command in the log, and the ends of what it puts out. `Core` */
@unmanaged
export class Turn {
  position: i64;
  /** Cluster time in microseconds. */
  now: f64;
  bandRestsUs: f64;
  /** Limits of remembered orders, see `ExchangeLimits`. */
  rememberedUs: f64;
  rememberedMax: i32;
  rememberedOfAccountMax: i32;
  closedOrdersMax: i32;
  /** Address of the command. */
  command: i32;
  /** Number of the command's next record. */
  step: i32;
  /** Number of replies and events since the call of the core. */
  records: i32;
  /** Addresses behind the last reply and the last event. */
  replies: i32;
  events: i32;
  /** Addresses behind which a command may not begin, because its output might not have enough room. */
  repliesMax: i32;
  eventsMax: i32;
  /** Number of resting orders that one command may match. */
  matchesMax: i32;
  /** Number of open orders that the exchange may have. */
  ordersMax: i32;
  /** Upper bound of the accounts that exist and have memory for orders, exclusive. */
  accountsEnd: i32;
  /** Not 0 if accounts have fees of their own. */
  hasFees: i32;
  /** Not 0 if trades publish balances. */
  tellsBalances: i32;
  /** Not 0 if accounts are in groups whose orders do not trade with each other. */
  hasGroups: i32;
  /** Active version of the exchange; see versions.ts. */
  version: i32;
  /** Mix of words that were read only to fetch them from memory. */
  fetched: i32;
  /** Address behind the last command for which the core has read ahead; the highest address disables that. */
  readUntil: i32;
  /** Bits of the hooks that extensions use; see hooks.ts. */
  hooks: i32;
  /** Upper bound of the accounts that have a record of terms, exclusive. */
  termsEnd: i32;
  /** Not 0 if any open order has custom fields. */
  hasCustomOrders: i32;
  /** Not 0 if a custom field is required or has a default, so that no new order is plain. */
  needsCustomFields: i32;
  /** Address behind the copy of the batch. */
  batchEnd: i32;
}

/** Addresses of the arrays in the memory, which change when an array grows. `CoreMemory` */
@unmanaged
export class Places {
  batch: i32;
  orders: i32;
  details: i32;
  times: i32;
  free: i32;
  accounts: i32;
  levels: i32;
  levelBits: i32;
  /** Address of the market in each slot; 0 for none. `MarketMemory` */
  markets: i32;
  trades: i32;
  olderPrices: i32;
  balances: i32;
  owners: i32;
  /** A byte for each account, which is not 0 if it is suspended. */
  accountFlags: i32;
  clientOrderIds: i32;
  closedOrders: i32;
  closedDetails: i32;
  closedRings: i32;
  closedHashes: i32;
  terms: i32;
  firstFees: i32;
  closedFirstFees: i32;
  orderTerms: i32;
  requests: i32;
  closedRequests: i32;
  /** Not 0 once arrays might move out of the memory. */
  isFull: i32;
}

/** Size of an array that may end before the last slot. `SparseColumn` */
@unmanaged
export class Column {
  /** Number of slots that it has; -1 if it lies outside this memory. */
  slots: i32;
  words: i32;
}
