// Values of the fields that the code branches on, by their names in FIX 4.4.

export const MsgType = {
  Heartbeat: "0",
  TestRequest: "1",
  ResendRequest: "2",
  Reject: "3",
  SequenceReset: "4",
  Logout: "5",
  ExecutionReport: "8",
  OrderCancelReject: "9",
  Logon: "A",
  NewOrderSingle: "D",
  NewOrderList: "E",
  OrderCancelRequest: "F",
  OrderCancelReplaceRequest: "G",
  OrderStatusRequest: "H",
  ListCancelRequest: "K",
  ListStatusRequest: "M",
  ListStatus: "N",
  Quote: "S",
  MarketDataRequest: "V",
  MarketDataSnapshotFullRefresh: "W",
  MarketDataIncrementalRefresh: "X",
  MarketDataRequestReject: "Y",
  SecurityStatusRequest: "e",
  SecurityStatus: "f",
  BusinessMessageReject: "j",
  OrderMassCancelRequest: "q",
  OrderMassCancelReport: "r",
  SecurityListRequest: "x",
  SecurityList: "y",
  OrderMassStatusRequest: "AF",
  QuoteStatusReport: "AI",
} as const;

export const ExecType = {
  New: "0",
  DoneForDay: "3",
  Canceled: "4",
  Replaced: "5",
  Rejected: "8",
  Expired: "C",
  Restated: "D",
  Trade: "F",
  TradeCancel: "H",
  OrderStatus: "I",
} as const;

export const OrdStatus = {
  New: "0",
  PartiallyFilled: "1",
  Filled: "2",
  DoneForDay: "3",
  Canceled: "4",
  Rejected: "8",
  Expired: "C",
} as const;

export const OrdType = {
  Market: "1",
  Limit: "2",
  Stop: "3",
  StopLimit: "4",
  MarketIfTouched: "J",
  Pegged: "P",
} as const;

export const BusinessRejectReason = {
  Other: "0",
  UnknownId: "1",
  UnknownSecurity: "2",
  UnsupportedMessageType: "3",
  NotAuthorized: "6",
} as const;
