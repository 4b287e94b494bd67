<!-- Written by npm run generate from apps/trading/adapters/fix/dictionary. -->
<fix type="FIX" major="4" minor="4" servicepack="0">
 <header>
  <field name="BeginString" required="Y"/>
  <field name="BodyLength" required="Y"/>
  <field name="MsgType" required="Y"/>
  <field name="SenderCompID" required="Y"/>
  <field name="TargetCompID" required="Y"/>
  <field name="MsgSeqNum" required="Y"/>
  <field name="SenderSubID" required="N"/>
  <field name="TargetSubID" required="N"/>
  <field name="PossDupFlag" required="N"/>
  <field name="PossResend" required="N"/>
  <field name="SendingTime" required="Y"/>
  <field name="OrigSendingTime" required="N"/>
 </header>
 <messages>
  <message name="Heartbeat" msgtype="0" msgcat="admin">
   <field name="TestReqID" required="N"/>
  </message>
  <message name="TestRequest" msgtype="1" msgcat="admin">
   <field name="TestReqID" required="Y"/>
  </message>
  <message name="ResendRequest" msgtype="2" msgcat="admin">
   <field name="BeginSeqNo" required="Y"/>
   <field name="EndSeqNo" required="Y"/>
  </message>
  <message name="Reject" msgtype="3" msgcat="admin">
   <field name="RefSeqNum" required="Y"/>
   <field name="RefTagID" required="N"/>
   <field name="RefMsgType" required="N"/>
   <field name="SessionRejectReason" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="SequenceReset" msgtype="4" msgcat="admin">
   <field name="GapFillFlag" required="N"/>
   <field name="NewSeqNo" required="Y"/>
  </message>
  <message name="Logout" msgtype="5" msgcat="admin">
   <field name="Text" required="N"/>
  </message>
  <message name="Logon" msgtype="A" msgcat="admin">
   <field name="EncryptMethod" required="Y"/>
   <field name="HeartBtInt" required="Y"/>
   <field name="RawDataLength" required="N"/>
   <field name="RawData" required="N"/>
   <field name="ResetSeqNumFlag" required="N"/>
   <field name="Username" required="N"/>
   <field name="Password" required="N"/>
   <field name="PrivateTags" required="N"/>
   <field name="ReportCustomFields" required="N"/>
   <field name="CancelOnDisconnect" required="N"/>
  </message>
  <message name="NewOrderSingle" msgtype="D" msgcat="app">
   <field name="ClOrdID" required="Y"/>
   <field name="TransactTime" required="Y"/>
   <field name="Account" required="N"/>
   <field name="ExecInst" required="N"/>
   <field name="MaxFloor" required="N"/>
   <field name="Symbol" required="Y"/>
   <field name="Side" required="Y"/>
   <field name="OrderQty" required="N"/>
   <field name="CashOrderQty" required="N"/>
   <field name="OrdType" required="Y"/>
   <field name="Price" required="N"/>
   <field name="StopPx" required="N"/>
   <field name="Currency" required="N"/>
   <field name="SettlCurrency" required="N"/>
   <field name="PegOffsetValue" required="N"/>
   <field name="TrailsFromPx" required="N"/>
   <field name="TriggerPriceType" required="N"/>
   <field name="TimeInForce" required="N"/>
   <field name="ExpireTime" required="N"/>
   <field name="ExpireDate" required="N"/>
   <field name="SelfTradePrevention" required="N"/>
   <field name="CustomFields" required="N"/>
   <field name="HandlInst" required="N"/>
   <field name="Text" required="N"/>
   <field name="TargetStrategy" required="N"/>
   <field name="PartCount" required="N"/>
   <field name="DurationSeconds" required="N"/>
   <field name="LastPartPx" required="N"/>
  </message>
  <message name="NewOrderList" msgtype="E" msgcat="app">
   <field name="ListID" required="Y"/>
   <field name="BidType" required="Y"/>
   <field name="ContingencyType" required="N"/>
   <field name="TotNoOrders" required="Y"/>
   <group name="NoOrders" required="Y">
    <field name="ClOrdID" required="Y"/>
    <field name="ListSeqNo" required="Y"/>
    <field name="TransactTime" required="N"/>
    <field name="Account" required="N"/>
    <field name="ExecInst" required="N"/>
    <field name="MaxFloor" required="N"/>
    <field name="Symbol" required="Y"/>
    <field name="Side" required="Y"/>
    <field name="OrderQty" required="N"/>
    <field name="CashOrderQty" required="N"/>
    <field name="OrdType" required="Y"/>
    <field name="Price" required="N"/>
    <field name="StopPx" required="N"/>
    <field name="Currency" required="N"/>
    <field name="SettlCurrency" required="N"/>
    <field name="PegOffsetValue" required="N"/>
    <field name="TrailsFromPx" required="N"/>
    <field name="TriggerPriceType" required="N"/>
    <field name="TimeInForce" required="N"/>
    <field name="ExpireTime" required="N"/>
    <field name="ExpireDate" required="N"/>
    <field name="SelfTradePrevention" required="N"/>
    <field name="CustomFields" required="N"/>
    <field name="HandlInst" required="N"/>
    <field name="Text" required="N"/>
   </group>
  </message>
  <message name="ListCancelRequest" msgtype="K" msgcat="app">
   <field name="ListID" required="Y"/>
   <field name="TransactTime" required="Y"/>
   <field name="Text" required="N"/>
  </message>
  <message name="ListStatusRequest" msgtype="M" msgcat="app">
   <field name="ListID" required="Y"/>
   <field name="Text" required="N"/>
  </message>
  <message name="ListStatus" msgtype="N" msgcat="app">
   <field name="ListID" required="Y"/>
   <field name="ListStatusType" required="Y"/>
   <field name="NoRpts" required="Y"/>
   <field name="ListOrderStatus" required="Y"/>
   <field name="RptSeq" required="Y"/>
   <field name="ListStatusText" required="N"/>
   <field name="TransactTime" required="N"/>
   <field name="TotNoOrders" required="Y"/>
   <group name="NoOrders" required="Y">
    <field name="ClOrdID" required="Y"/>
    <field name="CumQty" required="Y"/>
    <field name="OrdStatus" required="Y"/>
    <field name="LeavesQty" required="Y"/>
    <field name="CxlQty" required="Y"/>
    <field name="AvgPx" required="Y"/>
    <field name="OrdRejReason" required="N"/>
    <field name="Text" required="N"/>
   </group>
  </message>
  <message name="OrderCancelRequest" msgtype="F" msgcat="app">
   <field name="OrigClOrdID" required="Y"/>
   <field name="OrderID" required="N"/>
   <field name="ClOrdID" required="Y"/>
   <field name="Account" required="N"/>
   <field name="Symbol" required="Y"/>
   <field name="Side" required="Y"/>
   <field name="TransactTime" required="Y"/>
   <field name="OrderQty" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="OrderCancelReplaceRequest" msgtype="G" msgcat="app">
   <field name="OrderID" required="N"/>
   <field name="OrigClOrdID" required="Y"/>
   <field name="ClOrdID" required="Y"/>
   <field name="TransactTime" required="Y"/>
   <field name="Account" required="N"/>
   <field name="ExecInst" required="N"/>
   <field name="MaxFloor" required="N"/>
   <field name="Symbol" required="Y"/>
   <field name="Side" required="Y"/>
   <field name="OrderQty" required="N"/>
   <field name="CashOrderQty" required="N"/>
   <field name="OrdType" required="Y"/>
   <field name="Price" required="N"/>
   <field name="StopPx" required="N"/>
   <field name="Currency" required="N"/>
   <field name="SettlCurrency" required="N"/>
   <field name="PegOffsetValue" required="N"/>
   <field name="TrailsFromPx" required="N"/>
   <field name="TriggerPriceType" required="N"/>
   <field name="TimeInForce" required="N"/>
   <field name="ExpireTime" required="N"/>
   <field name="ExpireDate" required="N"/>
   <field name="SelfTradePrevention" required="N"/>
   <field name="CustomFields" required="N"/>
   <field name="HandlInst" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="OrderStatusRequest" msgtype="H" msgcat="app">
   <field name="OrderID" required="N"/>
   <field name="ClOrdID" required="Y"/>
   <field name="OrdStatusReqID" required="N"/>
   <field name="Account" required="N"/>
   <field name="Symbol" required="Y"/>
   <field name="Side" required="Y"/>
  </message>
  <message name="OrderMassStatusRequest" msgtype="AF" msgcat="app">
   <field name="MassStatusReqID" required="Y"/>
   <field name="MassStatusReqType" required="Y"/>
   <field name="Account" required="N"/>
   <field name="Symbol" required="N"/>
   <field name="Side" required="N"/>
  </message>
  <message name="OrderMassCancelRequest" msgtype="q" msgcat="app">
   <field name="ClOrdID" required="Y"/>
   <field name="MassCancelRequestType" required="Y"/>
   <field name="Symbol" required="N"/>
   <field name="Side" required="N"/>
   <field name="TransactTime" required="Y"/>
   <field name="Text" required="N"/>
  </message>
  <message name="ExecutionReport" msgtype="8" msgcat="app">
   <field name="OrderID" required="Y"/>
   <field name="ClOrdID" required="N"/>
   <field name="OrigClOrdID" required="N"/>
   <field name="SecondaryOrderID" required="N"/>
   <field name="ClOrdLinkID" required="N"/>
   <field name="OrdStatusReqID" required="N"/>
   <field name="MassStatusReqID" required="N"/>
   <field name="TotNumReports" required="N"/>
   <field name="LastRptRequested" required="N"/>
   <field name="ListID" required="N"/>
   <field name="ExecID" required="Y"/>
   <field name="SecondaryExecID" required="N"/>
   <field name="ExecRefID" required="N"/>
   <field name="ExecType" required="Y"/>
   <field name="OrdStatus" required="Y"/>
   <field name="OrdRejReason" required="N"/>
   <field name="ExecRestatementReason" required="N"/>
   <field name="Account" required="N"/>
   <field name="Symbol" required="Y"/>
   <field name="Side" required="Y"/>
   <field name="OrderQty" required="N"/>
   <field name="CashOrderQty" required="N"/>
   <field name="OrdType" required="N"/>
   <field name="Price" required="N"/>
   <field name="StopPx" required="N"/>
   <field name="PegOffsetValue" required="N"/>
   <field name="TrailsFromPx" required="N"/>
   <field name="TriggerPriceType" required="N"/>
   <field name="TimeInForce" required="N"/>
   <field name="ExpireTime" required="N"/>
   <field name="ExecInst" required="N"/>
   <field name="MaxFloor" required="N"/>
   <field name="SelfTradePrevention" required="N"/>
   <field name="CustomFields" required="N"/>
   <field name="TargetStrategy" required="N"/>
   <field name="PartCount" required="N"/>
   <field name="DurationSeconds" required="N"/>
   <field name="LastPartPx" required="N"/>
   <field name="LastQty" required="N"/>
   <field name="LastPx" required="N"/>
   <field name="LastLiquidityInd" required="N"/>
   <field name="LeavesQty" required="Y"/>
   <field name="CumQty" required="Y"/>
   <field name="AvgPx" required="Y"/>
   <field name="GrossTradeAmt" required="N"/>
   <field name="TransactTime" required="N"/>
   <field name="Commission" required="N"/>
   <field name="CommType" required="N"/>
   <field name="CommCurrency" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="OrderCancelReject" msgtype="9" msgcat="app">
   <field name="OrderID" required="Y"/>
   <field name="ClOrdID" required="Y"/>
   <field name="OrigClOrdID" required="Y"/>
   <field name="OrdStatus" required="Y"/>
   <field name="Account" required="N"/>
   <field name="TransactTime" required="N"/>
   <field name="CxlRejResponseTo" required="Y"/>
   <field name="CxlRejReason" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="OrderMassCancelReport" msgtype="r" msgcat="app">
   <field name="ClOrdID" required="N"/>
   <field name="OrderID" required="Y"/>
   <field name="MassCancelRequestType" required="Y"/>
   <field name="MassCancelResponse" required="Y"/>
   <field name="MassCancelRejectReason" required="N"/>
   <field name="TotalAffectedOrders" required="N"/>
   <field name="Symbol" required="N"/>
   <field name="TransactTime" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="Quote" msgtype="S" msgcat="app">
   <field name="QuoteID" required="Y"/>
   <field name="Account" required="N"/>
   <field name="Symbol" required="Y"/>
   <field name="BidPx" required="N"/>
   <field name="OfferPx" required="N"/>
   <field name="BidSize" required="N"/>
   <field name="OfferSize" required="N"/>
   <field name="Currency" required="N"/>
   <field name="TransactTime" required="N"/>
   <field name="CustomFields" required="N"/>
  </message>
  <message name="QuoteStatusReport" msgtype="AI" msgcat="app">
   <field name="QuoteID" required="Y"/>
   <field name="Symbol" required="Y"/>
   <field name="QuoteStatus" required="N"/>
   <field name="TransactTime" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="BusinessMessageReject" msgtype="j" msgcat="app">
   <field name="RefSeqNum" required="N"/>
   <field name="RefMsgType" required="Y"/>
   <field name="BusinessRejectRefID" required="N"/>
   <field name="BusinessRejectReason" required="Y"/>
   <field name="Text" required="N"/>
  </message>
  <message name="MarketDataRequest" msgtype="V" msgcat="app">
   <field name="MDReqID" required="Y"/>
   <field name="SubscriptionRequestType" required="Y"/>
   <field name="MarketDepth" required="Y"/>
   <field name="MDUpdateType" required="N"/>
   <group name="NoMDEntryTypes" required="Y">
    <field name="MDEntryType" required="Y"/>
   </group>
   <group name="NoRelatedSym" required="Y">
    <field name="Symbol" required="Y"/>
   </group>
  </message>
  <message name="MarketDataSnapshotFullRefresh" msgtype="W" msgcat="app">
   <field name="MDReqID" required="N"/>
   <field name="Symbol" required="Y"/>
   <group name="NoMDEntries" required="Y">
    <field name="MDEntryType" required="Y"/>
    <field name="MDEntryPx" required="N"/>
    <field name="MDEntrySize" required="N"/>
    <field name="MDEntryDate" required="N"/>
    <field name="MDEntryTime" required="N"/>
   </group>
  </message>
  <message name="MarketDataIncrementalRefresh" msgtype="X" msgcat="app">
   <field name="MDReqID" required="N"/>
   <group name="NoMDEntries" required="Y">
    <field name="MDUpdateAction" required="Y"/>
    <field name="MDEntryType" required="N"/>
    <field name="MDEntryID" required="N"/>
    <field name="Symbol" required="N"/>
    <field name="MDEntryPx" required="N"/>
    <field name="MDEntrySize" required="N"/>
    <field name="MDEntryDate" required="N"/>
    <field name="MDEntryTime" required="N"/>
   </group>
  </message>
  <message name="MarketDataRequestReject" msgtype="Y" msgcat="app">
   <field name="MDReqID" required="Y"/>
   <field name="MDReqRejReason" required="N"/>
   <field name="Text" required="N"/>
  </message>
  <message name="SecurityListRequest" msgtype="x" msgcat="app">
   <field name="SecurityReqID" required="Y"/>
   <field name="SecurityListRequestType" required="Y"/>
   <field name="Symbol" required="N"/>
  </message>
  <message name="SecurityList" msgtype="y" msgcat="app">
   <field name="SecurityReqID" required="Y"/>
   <field name="SecurityResponseID" required="Y"/>
   <field name="SecurityRequestResult" required="Y"/>
   <field name="LastFragment" required="N"/>
   <group name="NoRelatedSym" required="N">
    <field name="Symbol" required="Y"/>
    <field name="SecurityDesc" required="N"/>
    <field name="Currency" required="N"/>
    <field name="RoundLot" required="N"/>
    <field name="MinTradeVol" required="N"/>
    <field name="Text" required="N"/>
   </group>
  </message>
  <message name="SecurityStatusRequest" msgtype="e" msgcat="app">
   <field name="SecurityStatusReqID" required="Y"/>
   <field name="Symbol" required="Y"/>
   <field name="SubscriptionRequestType" required="Y"/>
  </message>
  <message name="SecurityStatus" msgtype="f" msgcat="app">
   <field name="SecurityStatusReqID" required="N"/>
   <field name="Symbol" required="Y"/>
   <field name="SecurityTradingStatus" required="N"/>
   <field name="LastPx" required="N"/>
   <field name="TransactTime" required="N"/>
   <field name="Text" required="N"/>
  </message>
 </messages>
 <trailer>
  <field name="SignatureLength" required="N"/>
  <field name="Signature" required="N"/>
  <field name="CheckSum" required="Y"/>
 </trailer>
 <components/>
 <fields>
  <field number="1" name="Account" type="STRING"/>
  <field number="6" name="AvgPx" type="PRICE"/>
  <field number="7" name="BeginSeqNo" type="SEQNUM"/>
  <field number="8" name="BeginString" type="STRING"/>
  <field number="9" name="BodyLength" type="LENGTH"/>
  <field number="10" name="CheckSum" type="STRING"/>
  <field number="11" name="ClOrdID" type="STRING"/>
  <field number="12" name="Commission" type="AMT"/>
  <field number="13" name="CommType" type="CHAR">
   <value enum="3" description="ABSOLUTE"/>
  </field>
  <field number="14" name="CumQty" type="QTY"/>
  <field number="15" name="Currency" type="CURRENCY"/>
  <field number="16" name="EndSeqNo" type="SEQNUM"/>
  <field number="17" name="ExecID" type="STRING"/>
  <field number="18" name="ExecInst" type="MULTIPLEVALUESTRING">
   <value enum="6" description="PARTICIPATE_DONT_INITIATE"/>
   <value enum="a" description="TRAILING_STOP_PEG"/>
  </field>
  <field number="19" name="ExecRefID" type="STRING"/>
  <field number="21" name="HandlInst" type="CHAR"/>
  <field number="31" name="LastPx" type="PRICE"/>
  <field number="32" name="LastQty" type="QTY"/>
  <field number="34" name="MsgSeqNum" type="SEQNUM"/>
  <field number="35" name="MsgType" type="STRING"/>
  <field number="36" name="NewSeqNo" type="SEQNUM"/>
  <field number="37" name="OrderID" type="STRING"/>
  <field number="38" name="OrderQty" type="QTY"/>
  <field number="39" name="OrdStatus" type="CHAR">
   <value enum="0" description="NEW"/>
   <value enum="1" description="PARTIALLY_FILLED"/>
   <value enum="2" description="FILLED"/>
   <value enum="3" description="DONE_FOR_DAY"/>
   <value enum="4" description="CANCELED"/>
   <value enum="8" description="REJECTED"/>
   <value enum="C" description="EXPIRED"/>
  </field>
  <field number="40" name="OrdType" type="CHAR">
   <value enum="1" description="MARKET"/>
   <value enum="2" description="LIMIT"/>
   <value enum="3" description="STOP"/>
   <value enum="4" description="STOP_LIMIT"/>
   <value enum="J" description="MARKET_IF_TOUCHED"/>
   <value enum="P" description="PEGGED"/>
  </field>
  <field number="41" name="OrigClOrdID" type="STRING"/>
  <field number="43" name="PossDupFlag" type="BOOLEAN"/>
  <field number="44" name="Price" type="PRICE"/>
  <field number="45" name="RefSeqNum" type="SEQNUM"/>
  <field number="49" name="SenderCompID" type="STRING"/>
  <field number="50" name="SenderSubID" type="STRING"/>
  <field number="52" name="SendingTime" type="UTCTIMESTAMP"/>
  <field number="54" name="Side" type="CHAR">
   <value enum="1" description="BUY"/>
   <value enum="2" description="SELL"/>
   <value enum="3" description="BUY_MINUS"/>
   <value enum="4" description="SELL_PLUS"/>
   <value enum="5" description="SELL_SHORT"/>
   <value enum="6" description="SELL_SHORT_EXEMPT"/>
   <value enum="7" description="UNDISCLOSED"/>
   <value enum="8" description="CROSS"/>
   <value enum="9" description="CROSS_SHORT"/>
   <value enum="A" description="CROSS_SHORT_EXEMPT"/>
   <value enum="B" description="AS_DEFINED"/>
   <value enum="C" description="OPPOSITE"/>
   <value enum="D" description="SUBSCRIBE"/>
   <value enum="E" description="REDEEM"/>
   <value enum="F" description="LEND"/>
   <value enum="G" description="BORROW"/>
  </field>
  <field number="55" name="Symbol" type="STRING"/>
  <field number="56" name="TargetCompID" type="STRING"/>
  <field number="57" name="TargetSubID" type="STRING"/>
  <field number="58" name="Text" type="STRING"/>
  <field number="59" name="TimeInForce" type="CHAR">
   <value enum="0" description="DAY"/>
   <value enum="1" description="GOOD_TILL_CANCEL"/>
   <value enum="2" description="AT_THE_OPENING"/>
   <value enum="3" description="IMMEDIATE_OR_CANCEL"/>
   <value enum="4" description="FILL_OR_KILL"/>
   <value enum="6" description="GOOD_TILL_DATE"/>
   <value enum="7" description="AT_THE_CLOSE"/>
  </field>
  <field number="60" name="TransactTime" type="UTCTIMESTAMP"/>
  <field number="66" name="ListID" type="STRING"/>
  <field number="67" name="ListSeqNo" type="INT"/>
  <field number="68" name="TotNoOrders" type="INT"/>
  <field number="73" name="NoOrders" type="NUMINGROUP"/>
  <field number="82" name="NoRpts" type="INT"/>
  <field number="83" name="RptSeq" type="INT"/>
  <field number="84" name="CxlQty" type="QTY"/>
  <field number="89" name="Signature" type="DATA"/>
  <field number="93" name="SignatureLength" type="LENGTH"/>
  <field number="95" name="RawDataLength" type="LENGTH"/>
  <field number="96" name="RawData" type="DATA"/>
  <field number="97" name="PossResend" type="BOOLEAN"/>
  <field number="98" name="EncryptMethod" type="INT">
   <value enum="0" description="NONE_OTHER"/>
  </field>
  <field number="99" name="StopPx" type="PRICE"/>
  <field number="102" name="CxlRejReason" type="INT">
   <value enum="0" description="TOO_LATE_TO_CANCEL"/>
   <value enum="1" description="UNKNOWN_ORDER"/>
   <value enum="6" description="DUPLICATE_CLORDID_RECEIVED"/>
   <value enum="99" description="OTHER"/>
  </field>
  <field number="103" name="OrdRejReason" type="INT">
   <value enum="0" description="BROKER_EXCHANGE_OPTION"/>
   <value enum="1" description="UNKNOWN_SYMBOL"/>
   <value enum="2" description="EXCHANGE_CLOSED"/>
   <value enum="3" description="ORDER_EXCEEDS_LIMIT"/>
   <value enum="5" description="UNKNOWN_ORDER"/>
   <value enum="6" description="DUPLICATE_ORDER"/>
   <value enum="8" description="STALE_ORDER"/>
   <value enum="11" description="UNSUPPORTED_ORDER_CHARACTERISTIC"/>
   <value enum="13" description="INCORRECT_QUANTITY"/>
   <value enum="99" description="OTHER"/>
  </field>
  <field number="107" name="SecurityDesc" type="STRING"/>
  <field number="108" name="HeartBtInt" type="INT"/>
  <field number="111" name="MaxFloor" type="QTY"/>
  <field number="112" name="TestReqID" type="STRING"/>
  <field number="117" name="QuoteID" type="STRING"/>
  <field number="120" name="SettlCurrency" type="CURRENCY"/>
  <field number="122" name="OrigSendingTime" type="UTCTIMESTAMP"/>
  <field number="123" name="GapFillFlag" type="BOOLEAN"/>
  <field number="126" name="ExpireTime" type="UTCTIMESTAMP"/>
  <field number="132" name="BidPx" type="PRICE"/>
  <field number="133" name="OfferPx" type="PRICE"/>
  <field number="134" name="BidSize" type="QTY"/>
  <field number="135" name="OfferSize" type="QTY"/>
  <field number="141" name="ResetSeqNumFlag" type="BOOLEAN"/>
  <field number="146" name="NoRelatedSym" type="NUMINGROUP"/>
  <field number="150" name="ExecType" type="CHAR">
   <value enum="0" description="NEW"/>
   <value enum="3" description="DONE_FOR_DAY"/>
   <value enum="4" description="CANCELED"/>
   <value enum="5" description="REPLACED"/>
   <value enum="8" description="REJECTED"/>
   <value enum="C" description="EXPIRED"/>
   <value enum="D" description="RESTATED"/>
   <value enum="F" description="TRADE"/>
   <value enum="H" description="TRADE_CANCEL"/>
   <value enum="I" description="ORDER_STATUS"/>
  </field>
  <field number="151" name="LeavesQty" type="QTY"/>
  <field number="152" name="CashOrderQty" type="QTY"/>
  <field number="198" name="SecondaryOrderID" type="STRING"/>
  <field number="211" name="PegOffsetValue" type="PRICEOFFSET"/>
  <field number="262" name="MDReqID" type="STRING"/>
  <field number="263" name="SubscriptionRequestType" type="CHAR">
   <value enum="0" description="SNAPSHOT"/>
   <value enum="1" description="SNAPSHOT_PLUS_UPDATES"/>
   <value enum="2" description="DISABLE_PREVIOUS_SNAPSHOT_PLUS_UPDATE_REQUEST"/>
  </field>
  <field number="264" name="MarketDepth" type="INT"/>
  <field number="265" name="MDUpdateType" type="INT">
   <value enum="0" description="FULL_REFRESH"/>
   <value enum="1" description="INCREMENTAL_REFRESH"/>
  </field>
  <field number="267" name="NoMDEntryTypes" type="NUMINGROUP"/>
  <field number="268" name="NoMDEntries" type="NUMINGROUP"/>
  <field number="269" name="MDEntryType" type="CHAR">
   <value enum="0" description="BID"/>
   <value enum="1" description="OFFER"/>
   <value enum="2" description="TRADE"/>
  </field>
  <field number="270" name="MDEntryPx" type="PRICE"/>
  <field number="271" name="MDEntrySize" type="QTY"/>
  <field number="272" name="MDEntryDate" type="UTCDATEONLY"/>
  <field number="273" name="MDEntryTime" type="UTCTIMEONLY"/>
  <field number="278" name="MDEntryID" type="STRING"/>
  <field number="279" name="MDUpdateAction" type="CHAR">
   <value enum="0" description="NEW"/>
   <value enum="1" description="CHANGE"/>
   <value enum="2" description="DELETE"/>
  </field>
  <field number="281" name="MDReqRejReason" type="CHAR">
   <value enum="0" description="UNKNOWN_SYMBOL"/>
   <value enum="1" description="DUPLICATE_MDREQID"/>
   <value enum="4" description="UNSUPPORTED_SUBSCRIPTIONREQUESTTYPE"/>
   <value enum="5" description="UNSUPPORTED_MARKETDEPTH"/>
   <value enum="6" description="UNSUPPORTED_MDUPDATETYPE"/>
   <value enum="8" description="UNSUPPORTED_MDENTRYTYPE"/>
  </field>
  <field number="297" name="QuoteStatus" type="INT">
   <value enum="0" description="ACCEPTED"/>
   <value enum="5" description="REJECTED"/>
  </field>
  <field number="320" name="SecurityReqID" type="STRING"/>
  <field number="322" name="SecurityResponseID" type="STRING"/>
  <field number="324" name="SecurityStatusReqID" type="STRING"/>
  <field number="326" name="SecurityTradingStatus" type="INT">
   <value enum="2" description="TRADING_HALT"/>
   <value enum="17" description="READY_TO_TRADE"/>
   <value enum="18" description="NOT_AVAILABLE_FOR_TRADING"/>
   <value enum="20" description="UNKNOWN_OR_INVALID"/>
   <value enum="21" description="PRE_OPEN"/>
   <value enum="22" description="OPENING_ROTATION"/>
  </field>
  <field number="371" name="RefTagID" type="INT"/>
  <field number="372" name="RefMsgType" type="STRING"/>
  <field number="373" name="SessionRejectReason" type="INT">
   <value enum="0" description="INVALID_TAG_NUMBER"/>
   <value enum="1" description="REQUIRED_TAG_MISSING"/>
   <value enum="2" description="TAG_NOT_DEFINED_FOR_THIS_MESSAGE_TYPE"/>
   <value enum="3" description="UNDEFINED_TAG"/>
   <value enum="4" description="TAG_SPECIFIED_WITHOUT_A_VALUE"/>
   <value enum="5" description="VALUE_IS_INCORRECT"/>
   <value enum="6" description="INCORRECT_DATA_FORMAT_FOR_VALUE"/>
   <value enum="9" description="COMPID_PROBLEM"/>
   <value enum="10" description="SENDINGTIME_ACCURACY_PROBLEM"/>
   <value enum="11" description="INVALID_MSGTYPE"/>
   <value enum="13" description="TAG_APPEARS_MORE_THAN_ONCE"/>
   <value enum="14" description="TAG_SPECIFIED_OUT_OF_REQUIRED_ORDER"/>
   <value enum="15" description="REPEATING_GROUP_FIELDS_OUT_OF_ORDER"/>
   <value enum="16" description="INCORRECT_NUMINGROUP_COUNT_FOR_REPEATING_GROUP"/>
  </field>
  <field number="378" name="ExecRestatementReason" type="INT">
   <value enum="99" description="OTHER"/>
  </field>
  <field number="379" name="BusinessRejectRefID" type="STRING"/>
  <field number="380" name="BusinessRejectReason" type="INT">
   <value enum="0" description="OTHER"/>
   <value enum="1" description="UNKNOWN_ID"/>
   <value enum="2" description="UNKNOWN_SECURITY"/>
   <value enum="3" description="UNSUPPORTED_MESSAGE_TYPE"/>
   <value enum="4" description="APPLICATION_NOT_AVAILABLE"/>
   <value enum="5" description="CONDITIONALLY_REQUIRED_FIELD_MISSING"/>
   <value enum="6" description="NOT_AUTHORIZED"/>
  </field>
  <field number="381" name="GrossTradeAmt" type="AMT"/>
  <field number="394" name="BidType" type="INT">
   <value enum="1" description="NON_DISCLOSED_STYLE"/>
   <value enum="2" description="DISCLOSED_STYLE"/>
   <value enum="3" description="NO_BIDDING_PROCESS"/>
  </field>
  <field number="429" name="ListStatusType" type="INT">
   <value enum="2" description="RESPONSE"/>
   <value enum="4" description="EXEC_STARTED"/>
   <value enum="5" description="ALL_DONE"/>
  </field>
  <field number="431" name="ListOrderStatus" type="INT">
   <value enum="3" description="EXECUTING"/>
   <value enum="6" description="ALL_DONE"/>
   <value enum="7" description="REJECT"/>
  </field>
  <field number="432" name="ExpireDate" type="LOCALMKTDATE"/>
  <field number="434" name="CxlRejResponseTo" type="CHAR">
   <value enum="1" description="ORDER_CANCEL_REQUEST"/>
   <value enum="2" description="ORDER_CANCEL_REPLACE_REQUEST"/>
  </field>
  <field number="444" name="ListStatusText" type="STRING"/>
  <field number="479" name="CommCurrency" type="CURRENCY"/>
  <field number="527" name="SecondaryExecID" type="STRING"/>
  <field number="530" name="MassCancelRequestType" type="CHAR">
   <value enum="1" description="CANCEL_ORDERS_FOR_A_SECURITY"/>
   <value enum="7" description="CANCEL_ALL_ORDERS"/>
  </field>
  <field number="531" name="MassCancelResponse" type="CHAR">
   <value enum="0" description="CANCEL_REQUEST_REJECTED"/>
   <value enum="1" description="CANCEL_ORDERS_FOR_A_SECURITY"/>
   <value enum="7" description="CANCEL_ALL_ORDERS"/>
  </field>
  <field number="532" name="MassCancelRejectReason" type="INT">
   <value enum="0" description="MASS_CANCEL_NOT_SUPPORTED"/>
   <value enum="1" description="INVALID_OR_UNKNOWN_SECURITY"/>
   <value enum="99" description="OTHER"/>
  </field>
  <field number="533" name="TotalAffectedOrders" type="INT"/>
  <field number="553" name="Username" type="STRING"/>
  <field number="554" name="Password" type="STRING"/>
  <field number="559" name="SecurityListRequestType" type="INT">
   <value enum="0" description="SYMBOL"/>
   <value enum="4" description="ALL_SECURITIES"/>
  </field>
  <field number="560" name="SecurityRequestResult" type="INT">
   <value enum="0" description="VALID_REQUEST"/>
   <value enum="1" description="INVALID_OR_UNSUPPORTED_REQUEST"/>
   <value enum="2" description="NO_INSTRUMENTS_FOUND_THAT_MATCH_SELECTION_CRITERIA"/>
  </field>
  <field number="561" name="RoundLot" type="QTY"/>
  <field number="562" name="MinTradeVol" type="QTY"/>
  <field number="583" name="ClOrdLinkID" type="STRING"/>
  <field number="584" name="MassStatusReqID" type="STRING"/>
  <field number="585" name="MassStatusReqType" type="INT">
   <value enum="1" description="STATUS_FOR_ORDERS_FOR_A_SECURITY"/>
   <value enum="7" description="STATUS_FOR_ALL_ORDERS"/>
  </field>
  <field number="790" name="OrdStatusReqID" type="STRING"/>
  <field number="847" name="TargetStrategy" type="INT">
   <value enum="1000" description="TWAP"/>
   <value enum="1001" description="LADDER"/>
  </field>
  <field number="851" name="LastLiquidityInd" type="INT">
   <value enum="1" description="ADDED_LIQUIDITY"/>
   <value enum="2" description="REMOVED_LIQUIDITY"/>
  </field>
  <field number="893" name="LastFragment" type="BOOLEAN"/>
  <field number="911" name="TotNumReports" type="INT"/>
  <field number="912" name="LastRptRequested" type="BOOLEAN"/>
  <field number="1107" name="TriggerPriceType" type="CHAR">
   <value enum="1" description="BEST_OFFER"/>
   <value enum="2" description="LAST_TRADE"/>
   <value enum="3" description="BEST_BID"/>
  </field>
  <field number="1385" name="ContingencyType" type="INT">
   <value enum="1" description="ONE_CANCELS_THE_OTHER"/>
   <value enum="2" description="ONE_TRIGGERS_THE_OTHER"/>
  </field>
  <field number="5001" name="SelfTradePrevention" type="CHAR">
   <value enum="0" description="NONE"/>
   <value enum="1" description="CANCEL_NEWEST"/>
   <value enum="2" description="CANCEL_OLDEST"/>
   <value enum="3" description="CANCEL_BOTH"/>
   <value enum="4" description="DECREMENT"/>
  </field>
  <field number="5002" name="TrailsFromPx" type="PRICE"/>
  <field number="5003" name="PartCount" type="INT"/>
  <field number="5004" name="DurationSeconds" type="INT"/>
  <field number="5005" name="LastPartPx" type="PRICE"/>
  <field number="5006" name="PrivateTags" type="BOOLEAN"/>
  <field number="5007" name="CustomFields" type="STRING"/>
  <field number="5008" name="ReportCustomFields" type="BOOLEAN"/>
  <field number="8013" name="CancelOnDisconnect" type="BOOLEAN"/>
 </fields>
</fix>
