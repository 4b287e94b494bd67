/** Format of a field's value, as FIX 4.4 names it. */
export type FieldType =
  | "STRING"
  | "CHAR"
  | "BOOLEAN"
  | "INT"
  | "LENGTH"
  | "SEQNUM"
  | "NUMINGROUP"
  | "PRICE"
  | "PRICEOFFSET"
  | "QTY"
  | "AMT"
  | "CURRENCY"
  | "EXCHANGE"
  | "MULTIPLEVALUESTRING"
  | "UTCTIMESTAMP"
  | "UTCDATEONLY"
  | "UTCTIMEONLY"
  | "LOCALMKTDATE"
  | "DATA";

export interface FieldDefinition {
  readonly tag: number;
  readonly type: FieldType;
  /** Values that the gateway supports or writes, with their meaning; absent if the type alone decides. */
  readonly values?: Readonly<Record<string, string>>;
}

/** All fields that the gateway reads or writes. Tags 1107 and 1385 come from FIX 5.0; tags from 5000 on are the gateway's own. */
export const fields = {
  Account: { tag: 1, type: "STRING" },
  AvgPx: { tag: 6, type: "PRICE" },
  BeginSeqNo: { tag: 7, type: "SEQNUM" },
  BeginString: { tag: 8, type: "STRING" },
  BodyLength: { tag: 9, type: "LENGTH" },
  CheckSum: { tag: 10, type: "STRING" },
  ClOrdID: { tag: 11, type: "STRING" },
  Commission: { tag: 12, type: "AMT" },
  CommType: { tag: 13, type: "CHAR", values: { 3: "ABSOLUTE" } },
  CumQty: { tag: 14, type: "QTY" },
  Currency: { tag: 15, type: "CURRENCY" },
  EndSeqNo: { tag: 16, type: "SEQNUM" },
  ExecID: { tag: 17, type: "STRING" },
  ExecInst: {
    tag: 18,
    type: "MULTIPLEVALUESTRING",
    values: { 6: "PARTICIPATE_DONT_INITIATE", a: "TRAILING_STOP_PEG" },
  },
  ExecRefID: { tag: 19, type: "STRING" },
  HandlInst: { tag: 21, type: "CHAR" },
  LastPx: { tag: 31, type: "PRICE" },
  LastQty: { tag: 32, type: "QTY" },
  MsgSeqNum: { tag: 34, type: "SEQNUM" },
  MsgType: { tag: 35, type: "STRING" },
  NewSeqNo: { tag: 36, type: "SEQNUM" },
  OrderID: { tag: 37, type: "STRING" },
  OrderQty: { tag: 38, type: "QTY" },
  OrdStatus: {
    tag: 39,
    type: "CHAR",
    values: {
      0: "NEW",
      1: "PARTIALLY_FILLED",
      2: "FILLED",
      3: "DONE_FOR_DAY",
      4: "CANCELED",
      8: "REJECTED",
      C: "EXPIRED",
    },
  },
  OrdType: {
    tag: 40,
    type: "CHAR",
    values: {
      1: "MARKET",
      2: "LIMIT",
      3: "STOP",
      4: "STOP_LIMIT",
      J: "MARKET_IF_TOUCHED",
      P: "PEGGED",
    },
  },
  OrigClOrdID: { tag: 41, type: "STRING" },
  PossDupFlag: { tag: 43, type: "BOOLEAN" },
  Price: { tag: 44, type: "PRICE" },
  RefSeqNum: { tag: 45, type: "SEQNUM" },
  SenderCompID: { tag: 49, type: "STRING" },
  SenderSubID: { tag: 50, type: "STRING" },
  SendingTime: { tag: 52, type: "UTCTIMESTAMP" },
  // Orders take the first two. A refusal has to repeat any other.
  Side: {
    tag: 54,
    type: "CHAR",
    values: {
      1: "BUY",
      2: "SELL",
      3: "BUY_MINUS",
      4: "SELL_PLUS",
      5: "SELL_SHORT",
      6: "SELL_SHORT_EXEMPT",
      7: "UNDISCLOSED",
      8: "CROSS",
      9: "CROSS_SHORT",
      A: "CROSS_SHORT_EXEMPT",
      B: "AS_DEFINED",
      C: "OPPOSITE",
      D: "SUBSCRIBE",
      E: "REDEEM",
      F: "LEND",
      G: "BORROW",
    },
  },
  Symbol: { tag: 55, type: "STRING" },
  TargetCompID: { tag: 56, type: "STRING" },
  TargetSubID: { tag: 57, type: "STRING" },
  Text: { tag: 58, type: "STRING" },
  TimeInForce: {
    tag: 59,
    type: "CHAR",
    values: {
      0: "DAY",
      1: "GOOD_TILL_CANCEL",
      2: "AT_THE_OPENING",
      3: "IMMEDIATE_OR_CANCEL",
      4: "FILL_OR_KILL",
      6: "GOOD_TILL_DATE",
      7: "AT_THE_CLOSE",
    },
  },
  TransactTime: { tag: 60, type: "UTCTIMESTAMP" },
  ListID: { tag: 66, type: "STRING" },
  ListSeqNo: { tag: 67, type: "INT" },
  TotNoOrders: { tag: 68, type: "INT" },
  NoOrders: { tag: 73, type: "NUMINGROUP" },
  NoRpts: { tag: 82, type: "INT" },
  RptSeq: { tag: 83, type: "INT" },
  CxlQty: { tag: 84, type: "QTY" },
  Signature: { tag: 89, type: "DATA" },
  SignatureLength: { tag: 93, type: "LENGTH" },
  RawDataLength: { tag: 95, type: "LENGTH" },
  RawData: { tag: 96, type: "DATA" },
  PossResend: { tag: 97, type: "BOOLEAN" },
  EncryptMethod: { tag: 98, type: "INT", values: { 0: "NONE_OTHER" } },
  StopPx: { tag: 99, type: "PRICE" },
  CxlRejReason: {
    tag: 102,
    type: "INT",
    values: { 0: "TOO_LATE_TO_CANCEL", 1: "UNKNOWN_ORDER", 6: "DUPLICATE_CLORDID_RECEIVED", 99: "OTHER" },
  },
  OrdRejReason: {
    tag: 103,
    type: "INT",
    values: {
      0: "BROKER_EXCHANGE_OPTION",
      1: "UNKNOWN_SYMBOL",
      2: "EXCHANGE_CLOSED",
      3: "ORDER_EXCEEDS_LIMIT",
      5: "UNKNOWN_ORDER",
      6: "DUPLICATE_ORDER",
      8: "STALE_ORDER",
      11: "UNSUPPORTED_ORDER_CHARACTERISTIC",
      13: "INCORRECT_QUANTITY",
      99: "OTHER",
    },
  },
  SecurityDesc: { tag: 107, type: "STRING" },
  HeartBtInt: { tag: 108, type: "INT" },
  MaxFloor: { tag: 111, type: "QTY" },
  TestReqID: { tag: 112, type: "STRING" },
  QuoteID: { tag: 117, type: "STRING" },
  SettlCurrency: { tag: 120, type: "CURRENCY" },
  OrigSendingTime: { tag: 122, type: "UTCTIMESTAMP" },
  GapFillFlag: { tag: 123, type: "BOOLEAN" },
  ExpireTime: { tag: 126, type: "UTCTIMESTAMP" },
  BidPx: { tag: 132, type: "PRICE" },
  OfferPx: { tag: 133, type: "PRICE" },
  BidSize: { tag: 134, type: "QTY" },
  OfferSize: { tag: 135, type: "QTY" },
  ResetSeqNumFlag: { tag: 141, type: "BOOLEAN" },
  NoRelatedSym: { tag: 146, type: "NUMINGROUP" },
  CashOrderQty: { tag: 152, type: "QTY" },
  LeavesQty: { tag: 151, type: "QTY" },
  ExecType: {
    tag: 150,
    type: "CHAR",
    values: {
      0: "NEW",
      3: "DONE_FOR_DAY",
      4: "CANCELED",
      5: "REPLACED",
      8: "REJECTED",
      C: "EXPIRED",
      D: "RESTATED",
      F: "TRADE",
      H: "TRADE_CANCEL",
      I: "ORDER_STATUS",
    },
  },
  SecondaryOrderID: { tag: 198, type: "STRING" },
  PegOffsetValue: { tag: 211, type: "PRICEOFFSET" },
  MDReqID: { tag: 262, type: "STRING" },
  SubscriptionRequestType: {
    tag: 263,
    type: "CHAR",
    values: {
      0: "SNAPSHOT",
      1: "SNAPSHOT_PLUS_UPDATES",
      2: "DISABLE_PREVIOUS_SNAPSHOT_PLUS_UPDATE_REQUEST",
    },
  },
  MarketDepth: { tag: 264, type: "INT" },
  MDUpdateType: { tag: 265, type: "INT", values: { 0: "FULL_REFRESH", 1: "INCREMENTAL_REFRESH" } },
  NoMDEntryTypes: { tag: 267, type: "NUMINGROUP" },
  NoMDEntries: { tag: 268, type: "NUMINGROUP" },
  MDEntryType: { tag: 269, type: "CHAR", values: { 0: "BID", 1: "OFFER", 2: "TRADE" } },
  MDEntryPx: { tag: 270, type: "PRICE" },
  MDEntrySize: { tag: 271, type: "QTY" },
  MDEntryDate: { tag: 272, type: "UTCDATEONLY" },
  MDEntryTime: { tag: 273, type: "UTCTIMEONLY" },
  MDEntryID: { tag: 278, type: "STRING" },
  MDUpdateAction: { tag: 279, type: "CHAR", values: { 0: "NEW", 1: "CHANGE", 2: "DELETE" } },
  MDReqRejReason: {
    tag: 281,
    type: "CHAR",
    values: {
      0: "UNKNOWN_SYMBOL",
      1: "DUPLICATE_MDREQID",
      4: "UNSUPPORTED_SUBSCRIPTIONREQUESTTYPE",
      5: "UNSUPPORTED_MARKETDEPTH",
      6: "UNSUPPORTED_MDUPDATETYPE",
      8: "UNSUPPORTED_MDENTRYTYPE",
    },
  },
  QuoteStatus: { tag: 297, type: "INT", values: { 0: "ACCEPTED", 5: "REJECTED" } },
  SecurityReqID: { tag: 320, type: "STRING" },
  SecurityResponseID: { tag: 322, type: "STRING" },
  SecurityStatusReqID: { tag: 324, type: "STRING" },
  SecurityTradingStatus: {
    tag: 326,
    type: "INT",
    values: {
      2: "TRADING_HALT",
      17: "READY_TO_TRADE",
      18: "NOT_AVAILABLE_FOR_TRADING",
      20: "UNKNOWN_OR_INVALID",
      21: "PRE_OPEN",
      22: "OPENING_ROTATION",
    },
  },
  RefTagID: { tag: 371, type: "INT" },
  RefMsgType: { tag: 372, type: "STRING" },
  SessionRejectReason: {
    tag: 373,
    type: "INT",
    values: {
      0: "INVALID_TAG_NUMBER",
      1: "REQUIRED_TAG_MISSING",
      2: "TAG_NOT_DEFINED_FOR_THIS_MESSAGE_TYPE",
      3: "UNDEFINED_TAG",
      4: "TAG_SPECIFIED_WITHOUT_A_VALUE",
      5: "VALUE_IS_INCORRECT",
      6: "INCORRECT_DATA_FORMAT_FOR_VALUE",
      9: "COMPID_PROBLEM",
      10: "SENDINGTIME_ACCURACY_PROBLEM",
      11: "INVALID_MSGTYPE",
      13: "TAG_APPEARS_MORE_THAN_ONCE",
      14: "TAG_SPECIFIED_OUT_OF_REQUIRED_ORDER",
      15: "REPEATING_GROUP_FIELDS_OUT_OF_ORDER",
      16: "INCORRECT_NUMINGROUP_COUNT_FOR_REPEATING_GROUP",
    },
  },
  ExecRestatementReason: { tag: 378, type: "INT", values: { 99: "OTHER" } },
  BusinessRejectRefID: { tag: 379, type: "STRING" },
  BusinessRejectReason: {
    tag: 380,
    type: "INT",
    values: {
      0: "OTHER",
      1: "UNKNOWN_ID",
      2: "UNKNOWN_SECURITY",
      3: "UNSUPPORTED_MESSAGE_TYPE",
      4: "APPLICATION_NOT_AVAILABLE",
      5: "CONDITIONALLY_REQUIRED_FIELD_MISSING",
      6: "NOT_AUTHORIZED",
    },
  },
  GrossTradeAmt: { tag: 381, type: "AMT" },
  BidType: {
    tag: 394,
    type: "INT",
    values: { 1: "NON_DISCLOSED_STYLE", 2: "DISCLOSED_STYLE", 3: "NO_BIDDING_PROCESS" },
  },
  ListStatusType: { tag: 429, type: "INT", values: { 2: "RESPONSE", 4: "EXEC_STARTED", 5: "ALL_DONE" } },
  ListOrderStatus: { tag: 431, type: "INT", values: { 3: "EXECUTING", 6: "ALL_DONE", 7: "REJECT" } },
  ExpireDate: { tag: 432, type: "LOCALMKTDATE" },
  CxlRejResponseTo: {
    tag: 434,
    type: "CHAR",
    values: {
      1: "ORDER_CANCEL_REQUEST",
      2: "ORDER_CANCEL_REPLACE_REQUEST",
    },
  },
  ListStatusText: { tag: 444, type: "STRING" },
  CommCurrency: { tag: 479, type: "CURRENCY" },
  SecondaryExecID: { tag: 527, type: "STRING" },
  MassCancelRequestType: {
    tag: 530,
    type: "CHAR",
    values: {
      1: "CANCEL_ORDERS_FOR_A_SECURITY",
      7: "CANCEL_ALL_ORDERS",
    },
  },
  MassCancelResponse: {
    tag: 531,
    type: "CHAR",
    values: {
      0: "CANCEL_REQUEST_REJECTED",
      1: "CANCEL_ORDERS_FOR_A_SECURITY",
      7: "CANCEL_ALL_ORDERS",
    },
  },
  MassCancelRejectReason: {
    tag: 532,
    type: "INT",
    values: { 0: "MASS_CANCEL_NOT_SUPPORTED", 1: "INVALID_OR_UNKNOWN_SECURITY", 99: "OTHER" },
  },
  TotalAffectedOrders: { tag: 533, type: "INT" },
  Username: { tag: 553, type: "STRING" },
  Password: { tag: 554, type: "STRING" },
  SecurityListRequestType: { tag: 559, type: "INT", values: { 0: "SYMBOL", 4: "ALL_SECURITIES" } },
  SecurityRequestResult: {
    tag: 560,
    type: "INT",
    values: {
      0: "VALID_REQUEST",
      1: "INVALID_OR_UNSUPPORTED_REQUEST",
      2: "NO_INSTRUMENTS_FOUND_THAT_MATCH_SELECTION_CRITERIA",
    },
  },
  RoundLot: { tag: 561, type: "QTY" },
  MinTradeVol: { tag: 562, type: "QTY" },
  ClOrdLinkID: { tag: 583, type: "STRING" },
  MassStatusReqID: { tag: 584, type: "STRING" },
  MassStatusReqType: {
    tag: 585,
    type: "INT",
    values: { 1: "STATUS_FOR_ORDERS_FOR_A_SECURITY", 7: "STATUS_FOR_ALL_ORDERS" },
  },
  OrdStatusReqID: { tag: 790, type: "STRING" },
  TargetStrategy: { tag: 847, type: "INT", values: { 1000: "TWAP", 1001: "LADDER" } },
  LastLiquidityInd: { tag: 851, type: "INT", values: { 1: "ADDED_LIQUIDITY", 2: "REMOVED_LIQUIDITY" } },
  LastFragment: { tag: 893, type: "BOOLEAN" },
  TotNumReports: { tag: 911, type: "INT" },
  LastRptRequested: { tag: 912, type: "BOOLEAN" },
  TriggerPriceType: { tag: 1107, type: "CHAR", values: { 1: "BEST_OFFER", 2: "LAST_TRADE", 3: "BEST_BID" } },
  ContingencyType: {
    tag: 1385,
    type: "INT",
    values: { 1: "ONE_CANCELS_THE_OTHER", 2: "ONE_TRIGGERS_THE_OTHER" },
  },
  SelfTradePrevention: {
    tag: 5001,
    type: "CHAR",
    values: {
      0: "NONE",
      1: "CANCEL_NEWEST",
      2: "CANCEL_OLDEST",
      3: "CANCEL_BOTH",
      4: "DECREMENT",
    },
  },
  TrailsFromPx: { tag: 5002, type: "PRICE" },
  PartCount: { tag: 5003, type: "INT" },
  DurationSeconds: { tag: 5004, type: "INT" },
  LastPartPx: { tag: 5005, type: "PRICE" },
  PrivateTags: { tag: 5006, type: "BOOLEAN" },
  CustomFields: { tag: 5007, type: "STRING" },
  ReportCustomFields: { tag: 5008, type: "BOOLEAN" },
  CancelOnDisconnect: { tag: 8013, type: "BOOLEAN" },
} as const;

export type FieldName = keyof typeof fields;

/** Tags by the names of their fields: `Tag.ClOrdID` is 11. */
export const Tag: Readonly<Record<FieldName, number>> = Object.fromEntries(
  Object.entries(fields).map(([name, { tag }]) => [name, tag]),
) as Record<FieldName, number>;

/** Last tag of FIX 4.4. */
const STANDARD_TAG_MAX = 956;

/** True for a field of a report that the standard dictionary refuses: TargetStrategy has values of the gateway's own. */
export const isPrivate = (tag: number): boolean => tag > STANDARD_TAG_MAX || tag === Tag.TargetStrategy;

/** Which private tags a report has: all, none, or those that a function accepts. */
export type PrivateTags = boolean | ((tag: number) => boolean);
