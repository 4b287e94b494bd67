import type { FieldName } from "./fields.ts";

/** Field of a message; `!` marks one that every such message has. */
export type Member = FieldName | `${FieldName}!` | Group;

/** Repeating group: the field that counts the entries, then the fields of an entry, the first of which each has. */
export interface Group {
  readonly count: FieldName | `${FieldName}!`;
  readonly entry: readonly (FieldName | `${FieldName}!`)[];
}

export interface MessageDefinition {
  readonly type: string;
  /** True for messages of the session itself, which are never sent again. */
  readonly isAdmin?: true;
  readonly members: readonly Member[];
}

export const header: readonly Member[] = [
  "BeginString!",
  "BodyLength!",
  "MsgType!",
  "SenderCompID!",
  "TargetCompID!",
  "MsgSeqNum!",
  "SenderSubID",
  "TargetSubID",
  "PossDupFlag",
  "PossResend",
  "SendingTime!",
  "OrigSendingTime",
];

export const trailer: readonly Member[] = ["SignatureLength", "Signature", "CheckSum!"];

/** Terms of an order, in a new one and in a replacement. */
const orderTerms = [
  "Account",
  "ExecInst",
  "MaxFloor",
  "Symbol!",
  "Side!",
  "OrderQty",
  "CashOrderQty",
  "OrdType!",
  "Price",
  "StopPx",
  "Currency",
  "SettlCurrency",
  "PegOffsetValue",
  "TrailsFromPx",
  "TriggerPriceType",
  "TimeInForce",
  "ExpireTime",
  "ExpireDate",
  "SelfTradePrevention",
  "CustomFields",
  "HandlInst",
  "Text",
] as const satisfies readonly Member[];

/** Terms of an order that the exchange divides into parts. */
const partTerms = ["TargetStrategy", "PartCount", "DurationSeconds", "LastPartPx"] as const;

/** All messages that the gateway reads or writes, with the fields that it uses. For the others, see `field-policy.ts`. */
export const messages: Readonly<Record<string, MessageDefinition>> = {
  Heartbeat: { type: "0", isAdmin: true, members: ["TestReqID"] },
  TestRequest: { type: "1", isAdmin: true, members: ["TestReqID!"] },
  ResendRequest: { type: "2", isAdmin: true, members: ["BeginSeqNo!", "EndSeqNo!"] },
  Reject: {
    type: "3",
    isAdmin: true,
    members: ["RefSeqNum!", "RefTagID", "RefMsgType", "SessionRejectReason", "Text"],
  },
  SequenceReset: { type: "4", isAdmin: true, members: ["GapFillFlag", "NewSeqNo!"] },
  Logout: { type: "5", isAdmin: true, members: ["Text"] },
  Logon: {
    type: "A",
    isAdmin: true,
    members: [
      "EncryptMethod!",
      "HeartBtInt!",
      "RawDataLength",
      "RawData",
      "ResetSeqNumFlag",
      "Username",
      "Password",
      "PrivateTags",
      "ReportCustomFields",
      "CancelOnDisconnect",
    ],
  },
  NewOrderSingle: { type: "D", members: ["ClOrdID!", "TransactTime!", ...orderTerms, ...partTerms] },
  NewOrderList: {
    type: "E",
    members: [
      "ListID!",
      "BidType!",
      "ContingencyType",
      "TotNoOrders!",
      { count: "NoOrders!", entry: ["ClOrdID!", "ListSeqNo!", "TransactTime", ...orderTerms] },
    ],
  },
  ListCancelRequest: { type: "K", members: ["ListID!", "TransactTime!", "Text"] },
  ListStatusRequest: { type: "M", members: ["ListID!", "Text"] },
  ListStatus: {
    type: "N",
    members: [
      "ListID!",
      "ListStatusType!",
      "NoRpts!",
      "ListOrderStatus!",
      "RptSeq!",
      "ListStatusText",
      "TransactTime",
      "TotNoOrders!",
      {
        count: "NoOrders!",
        entry: [
          "ClOrdID!",
          "CumQty!",
          "OrdStatus!",
          "LeavesQty!",
          "CxlQty!",
          "AvgPx!",
          "OrdRejReason",
          "Text",
        ],
      },
    ],
  },
  OrderCancelRequest: {
    type: "F",
    members: [
      "OrigClOrdID!",
      "OrderID",
      "ClOrdID!",
      "Account",
      "Symbol!",
      "Side!",
      "TransactTime!",
      "OrderQty",
      "Text",
    ],
  },
  OrderCancelReplaceRequest: {
    type: "G",
    members: ["OrderID", "OrigClOrdID!", "ClOrdID!", "TransactTime!", ...orderTerms],
  },
  OrderStatusRequest: {
    type: "H",
    members: ["OrderID", "ClOrdID!", "OrdStatusReqID", "Account", "Symbol!", "Side!"],
  },
  OrderMassStatusRequest: {
    type: "AF",
    members: ["MassStatusReqID!", "MassStatusReqType!", "Account", "Symbol", "Side"],
  },
  OrderMassCancelRequest: {
    type: "q",
    members: ["ClOrdID!", "MassCancelRequestType!", "Symbol", "Side", "TransactTime!", "Text"],
  },
  ExecutionReport: {
    type: "8",
    members: [
      "OrderID!",
      "ClOrdID",
      "OrigClOrdID",
      "SecondaryOrderID",
      "ClOrdLinkID",
      "OrdStatusReqID",
      "MassStatusReqID",
      "TotNumReports",
      "LastRptRequested",
      "ListID",
      "ExecID!",
      "SecondaryExecID",
      "ExecRefID",
      "ExecType!",
      "OrdStatus!",
      "OrdRejReason",
      "ExecRestatementReason",
      "Account",
      "Symbol!",
      "Side!",
      "OrderQty",
      "CashOrderQty",
      "OrdType",
      "Price",
      "StopPx",
      "PegOffsetValue",
      "TrailsFromPx",
      "TriggerPriceType",
      "TimeInForce",
      "ExpireTime",
      "ExecInst",
      "MaxFloor",
      "SelfTradePrevention",
      "CustomFields",
      ...partTerms,
      "LastQty",
      "LastPx",
      "LastLiquidityInd",
      "LeavesQty!",
      "CumQty!",
      "AvgPx!",
      "GrossTradeAmt",
      "TransactTime",
      "Commission",
      "CommType",
      "CommCurrency",
      "Text",
    ],
  },
  OrderCancelReject: {
    type: "9",
    members: [
      "OrderID!",
      "ClOrdID!",
      "OrigClOrdID!",
      "OrdStatus!",
      "Account",
      "TransactTime",
      "CxlRejResponseTo!",
      "CxlRejReason",
      "Text",
    ],
  },
  OrderMassCancelReport: {
    type: "r",
    members: [
      "ClOrdID",
      "OrderID!",
      "MassCancelRequestType!",
      "MassCancelResponse!",
      "MassCancelRejectReason",
      "TotalAffectedOrders",
      "Symbol",
      "TransactTime",
      "Text",
    ],
  },
  Quote: {
    type: "S",
    members: [
      "QuoteID!",
      "Account",
      "Symbol!",
      "BidPx",
      "OfferPx",
      "BidSize",
      "OfferSize",
      "Currency",
      "TransactTime",
      "CustomFields",
    ],
  },
  QuoteStatusReport: { type: "AI", members: ["QuoteID!", "Symbol!", "QuoteStatus", "TransactTime", "Text"] },
  BusinessMessageReject: {
    type: "j",
    members: ["RefSeqNum", "RefMsgType!", "BusinessRejectRefID", "BusinessRejectReason!", "Text"],
  },
  MarketDataRequest: {
    type: "V",
    members: [
      "MDReqID!",
      "SubscriptionRequestType!",
      "MarketDepth!",
      "MDUpdateType",
      { count: "NoMDEntryTypes!", entry: ["MDEntryType!"] },
      { count: "NoRelatedSym!", entry: ["Symbol!"] },
    ],
  },
  MarketDataSnapshotFullRefresh: {
    type: "W",
    members: [
      "MDReqID",
      "Symbol!",
      {
        count: "NoMDEntries!",
        entry: ["MDEntryType!", "MDEntryPx", "MDEntrySize", "MDEntryDate", "MDEntryTime"],
      },
    ],
  },
  MarketDataIncrementalRefresh: {
    type: "X",
    members: [
      "MDReqID",
      {
        count: "NoMDEntries!",
        entry: [
          "MDUpdateAction!",
          "MDEntryType",
          "MDEntryID",
          "Symbol",
          "MDEntryPx",
          "MDEntrySize",
          "MDEntryDate",
          "MDEntryTime",
        ],
      },
    ],
  },
  MarketDataRequestReject: { type: "Y", members: ["MDReqID!", "MDReqRejReason", "Text"] },
  SecurityListRequest: { type: "x", members: ["SecurityReqID!", "SecurityListRequestType!", "Symbol"] },
  SecurityList: {
    type: "y",
    members: [
      "SecurityReqID!",
      "SecurityResponseID!",
      "SecurityRequestResult!",
      "LastFragment",
      {
        count: "NoRelatedSym",
        entry: ["Symbol!", "SecurityDesc", "Currency", "RoundLot", "MinTradeVol", "Text"],
      },
    ],
  },
  SecurityStatusRequest: {
    type: "e",
    members: ["SecurityStatusReqID!", "Symbol!", "SubscriptionRequestType!"],
  },
  SecurityStatus: {
    type: "f",
    members: ["SecurityStatusReqID", "Symbol!", "SecurityTradingStatus", "LastPx", "TransactTime", "Text"],
  },
};
