// Generated from orders/order-record.ts by `npm run generate`. Do not edit.

@unmanaged
export class Order {
  /** Next newer order of the price level. */
  next: i32;
  /** Next older order of the price level. */
  previous: i32;
  /** Limit price in ticks; 0 for a market order outside an auction. */
  price: i32;
  /** Open lots, without those that an iceberg hides. */
  remaining: i32;
  /** Id of the account. */
  account: i32;
  /** All flags; 0 in a free slot. */
  bits: i32;
  /** High part of the order id. */
  generation: i32;
  /** Total lots, as placed or last amended. */
  quantity: i32;
  /** Next newer open order of the account. */
  accountNext: i32;
  /** Next older open order of the account. */
  accountPrevious: i32;
  /** Client's id of the order; 0 for none. */
  clientOrderId: f64;
  /** Minor units on hold: of the quote asset for a buy, else of the base asset. */
  held: f64;
  /** Time priority, lowest first. Closing gives an order a new sequence. */
  sequence: f64;
  /** Buy or sell. */
  get side(): i32 { return ((this.bits >> 0) & 1); }
  set side(value: i32) { this.bits = (this.bits & -2) | ((<i32>value) << 0); }
  /** Limit or market. */
  get type(): i32 { return ((this.bits >> 1) & 7); }
  set type(value: i32) { this.bits = (this.bits & -15) | ((<i32>value) << 1); }
  /** GTC, IOC, FOK or GTD. */
  get timeInForce(): i32 { return ((this.bits >> 4) & 7); }
  set timeInForce(value: i32) { this.bits = (this.bits & -113) | ((<i32>value) << 4); }
  /** Applies when the order is the taker. */
  get selfTradePrevention(): i32 { return ((this.bits >> 7) & 7); }
  set selfTradePrevention(value: i32) { this.bits = (this.bits & -897) | ((<i32>value) << 7); }
  /** True if the order may only be a maker. */
  get postOnly(): bool { return ((this.bits >> 10) & 1) != 0; }
  set postOnly(value: bool) { this.bits = (this.bits & -1025) | ((<i32>value) << 10); }
  /** Current status. */
  get status(): i32 { return ((this.bits >> 11) & 7); }
  set status(value: i32) { this.bits = (this.bits & -14337) | ((<i32>value) << 11); }
  /** Status in the first reply. */
  get firstStatus(): i32 { return ((this.bits >> 14) & 7); }
  set firstStatus(value: i32) { this.bits = (this.bits & -114689) | ((<i32>value) << 14); }
  /** True if its account is charged for its page of prices. */
  get holdsPage(): bool { return ((this.bits >> 17) & 1) != 0; }
  set holdsPage(value: bool) { this.bits = (this.bits & -131073) | ((<i32>value) << 17); }
  /** True if the expiry is not that of the first request. */
  get isExpiryMoved(): bool { return ((this.bits >> 18) & 1) != 0; }
  set isExpiryMoved(value: bool) { this.bits = (this.bits & -262145) | ((<i32>value) << 18); }
  /** True if it has a record of terms; see order-terms.ts. */
  get hasTerms(): bool { return ((this.bits >> 19) & 1) != 0; }
  set hasTerms(value: bool) { this.bits = (this.bits & -524289) | ((<i32>value) << 19); }
  /** True for a side of its account's quote. */
  get isQuote(): bool { return ((this.bits >> 20) & 1) != 0; }
  set isQuote(value: bool) { this.bits = (this.bits & -1048577) | ((<i32>value) << 20); }
  /** True if it has traded, was amended or has an expiry. */
  get isDetailed(): bool { return ((this.bits >> 21) & 1) != 0; }
  set isDetailed(value: bool) { this.bits = (this.bits & -2097153) | ((<i32>value) << 21); }
  /** Market id; all bits for a larger one. */
  get lowMarket(): i32 { return ((this.bits >> 22) & 1023); }
  set lowMarket(value: i32) { this.bits = (this.bits & 4194303) | ((<i32>value) << 22); }
}

@unmanaged
export class Details {
  /** Executed lots. */
  executed: i32;
  /** Rounding difference of the fees, in millionths of a minor unit. */
  feeResidual: i32;
  /** Price in the first request, which a retry repeats. */
  firstPrice: i32;
  /** Quantity in the first request. */
  firstQuantity: i32;
  /** Executed lots in the first reply, which a retry gets again. */
  firstExecuted: i32;
  /** Open lots in the first reply. */
  firstRemaining: i32;
  /** Fees paid, in minor units of the quote asset. */
  fee: f64;
  /** Price times quantity of its fills, in minor units of the quote asset. */
  notional: f64;
  /** Notional in the first reply. */
  firstNotional: f64;
  /** Cluster time of the expiry in microseconds; 0 for none. */
  expiresAt: f64;
  /** Retry hash of a closed order that had terms. */
  askedHash: i32;
  /** Market id that is too large for the flags. */
  highMarket: i32;
}

@unmanaged
export class ClosedOrder {
  /** Cluster time of the placement in microseconds. */
  openedAt: f64;
  /** Limit price in ticks; 0 for a market order outside an auction. */
  price: i32;
  /** Open lots, without those that an iceberg hides. */
  remaining: i32;
  /** Id of the account. */
  account: i32;
  /** All flags; 0 in a free slot. */
  bits: i32;
  /** High part of the order id. */
  generation: i32;
  /** Total lots, as placed or last amended. */
  quantity: i32;
  /** Slot while it was open: the low part of its id. */
  openSlot: i32;
  /** Reason of the cancellation plus 1; 0 for none. */
  closeReason: i32;
  /** Client's id of the order; 0 for none. */
  clientOrderId: f64;
  /** Cluster time of the closing in microseconds; 0 if unknown. */
  closedAt: f64;
  /** Time priority, lowest first. Closing gives an order a new sequence. */
  sequence: f64;
}
