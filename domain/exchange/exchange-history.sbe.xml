<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by npm run generate from exchange-history-contract.ts. Do not edit. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="exchange-history" id="12" version="9" description="History of the exchange: trades, fills, orders, candles and tickers." byteOrder="littleEndian" headerType="messageHeader">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <type name="u32" primitiveType="uint32" maxValue="4294967295"/>
    <type name="u16Optional" primitiveType="uint16" presence="optional"/>
    <type name="u53Optional" primitiveType="uint64" presence="optional" maxValue="9007199254740991"/>
    <type name="ascii32Optional" primitiveType="char" length="32" presence="optional" characterEncoding="US-ASCII"/>
    <type name="idOptional" primitiveType="uint64" presence="optional" maxValue="9007199254740991" semanticType="id"/>
    <type name="u32Optional" primitiveType="uint32" presence="optional"/>
    <type name="i32Optional" primitiveType="int32" presence="optional"/>
    <type name="ascii40Optional" primitiveType="char" length="40" presence="optional" characterEncoding="US-ASCII"/>
    <type name="id" primitiveType="uint64" maxValue="9007199254740991" semanticType="id"/>
    <composite name="groupSizeMax1000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="1000"/>
    </composite>
    <type name="u53" primitiveType="uint64" maxValue="9007199254740991"/>
    <composite name="utf8Max1024">
      <type name="length" primitiveType="uint32" maxValue="1024"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max36">
      <type name="length" primitiveType="uint32" maxValue="36"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <enum name="bool" encodingType="uint8" semanticType="Boolean">
      <validValue name="False">0</validValue>
      <validValue name="True">1</validValue>
    </enum>
    <type name="ascii16" primitiveType="char" length="16" characterEncoding="US-ASCII"/>
    <composite name="groupSizeMax2000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="2000"/>
    </composite>
    <type name="ascii12" primitiveType="char" length="12" characterEncoding="US-ASCII"/>
    <type name="u8" primitiveType="uint8" maxValue="255"/>
    <type name="u16" primitiveType="uint16" maxValue="65535"/>
    <type name="i53Optional" primitiveType="int64" presence="optional" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <enum name="Side" encodingType="uint8">
      <validValue name="Buy">0</validValue>
      <validValue name="Sell">1</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8">
      <validValue name="Limit" description="trades at its price or a better one">0</validValue>
      <validValue name="Market" description="trades at the prices that the book has when it arrives; never rests">1</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8">
      <validValue name="GoodTillCancelled" description="GTC: rests until it is filled or cancelled">0</validValue>
      <validValue name="ImmediateOrCancel" description="IOC: any quantity that cannot trade immediately is cancelled">1</validValue>
      <validValue name="FillOrKill" description="FOK: fills completely and immediately, or is cancelled">2</validValue>
      <validValue name="GoodTillDate" description="GTD: rests until its expiry, in cluster time">3</validValue>
    </enum>
    <enum name="Trigger" encodingType="uint8">
      <validValue name="Stop" description="the last price moves against the order's side: up to the trigger price of a buy, down to that of a sell">0</validValue>
      <validValue name="TakeProfit" description="the last price moves the other way: down to the trigger price of a buy, up to that of a sell">1</validValue>
    </enum>
    <enum name="Validity" encodingType="uint8">
      <validValue name="Day" description="until the current trading hours end; in a market without any, until midnight UTC">0</validValue>
      <validValue name="Opening" description="for the opening auction only">1</validValue>
      <validValue name="Closing" description="for the closing auction only; the order waits until then">2</validValue>
    </enum>
    <enum name="SelfTradePrevention" encodingType="uint8">
      <validValue name="None" description="orders of one account may trade with each other">0</validValue>
      <validValue name="CancelNewest" description="the incoming order is cancelled">1</validValue>
      <validValue name="CancelOldest" description="the resting order is cancelled, and the incoming one continues">2</validValue>
      <validValue name="CancelBoth" description="both are cancelled">3</validValue>
      <validValue name="Decrement" description="both orders lose the smaller quantity without a trade">4</validValue>
    </enum>
    <enum name="OrderStatus" encodingType="uint8">
      <validValue name="Open" description="nothing executed yet">0</validValue>
      <validValue name="PartlyFilled" description="partly executed; the rest is open">1</validValue>
      <validValue name="Filled" description="fully executed">2</validValue>
      <validValue name="Cancelled" description="cancelled before it was fully executed">3</validValue>
      <validValue name="Expired" description="expired before it was fully executed">4</validValue>
      <validValue name="Waiting" description="not in the book yet: it waits for its trigger, or for another order">5</validValue>
    </enum>
    <enum name="CancelReason" encodingType="uint8">
      <validValue name="Requested" description="request of the account's owner">0</validValue>
      <validValue name="Operator" description="request of an operator">1</validValue>
      <validValue name="ImmediateOrCancel" description="immediate-or-cancel: the rest could not trade at once">2</validValue>
      <validValue name="FillOrKill" description="fill-or-kill: the order could not be filled completely">3</validValue>
      <validValue name="NoLiquidity" description="the book had no more orders at the prices that a market order may take">4</validValue>
      <validValue name="SelfTrade" description="the order would have traded with one of its own account">5</validValue>
      <validValue name="Amended" description="the order was amended to no more than its executed quantity">6</validValue>
      <validValue name="MatchLimit" description="the order reached the limit of matches for one command">7</validValue>
      <validValue name="Refused" description="when it was triggered, the market's rules or the account's balance did not allow it">8</validValue>
      <validValue name="NotRenewed" description="the account did not renew its CancelAllAfter in time">9</validValue>
      <validValue name="Replaced" description="another order or quote replaced it">10</validValue>
      <validValue name="Disconnected" description="a connection was lost that the account had watched with CancelOnDisconnect">12</validValue>
      <validValue name="Linked" description="a linked order traded or was closed">11</validValue>
    </enum>
    <enum name="IfCancelFails" encodingType="uint8">
      <validValue name="Stop" description="the new order is not placed">0</validValue>
      <validValue name="GoOn" description="the new order is placed anyway">1</validValue>
    </enum>
    <enum name="CancelCondition" encodingType="uint8">
      <validValue name="New" description="no part of the order was executed">0</validValue>
      <validValue name="PartlyFilled" description="a part of the order was executed">1</validValue>
    </enum>
    <enum name="MarketPhase" encodingType="uint8">
      <validValue name="Open" description="orders are accepted and matched">0</validValue>
      <validValue name="Closed" description="outside the trading hours; orders may only be cancelled">1</validValue>
      <validValue name="Halted" description="halted by an operator; orders may only be cancelled">2</validValue>
      <validValue name="PreOpen" description="orders are collected for the opening auction, and do not trade">3</validValue>
      <validValue name="OpeningAuction" description="orders are collected and matched at the end; until then, the indicative price is published">4</validValue>
      <validValue name="ClosingAuction" description="an auction before the market closes">5</validValue>
      <validValue name="Auction" description="an auction that an operator requested, or that replaces a trade outside the price band">6</validValue>
      <validValue name="PostOnly" description="only orders that rest are accepted, and none trades">7</validValue>
      <validValue name="LimitOnly" description="market orders are rejected">8</validValue>
    </enum>
    <enum name="Liquidity" encodingType="uint8">
      <validValue name="Maker" description="the resting side">0</validValue>
      <validValue name="Taker" description="the incoming side">1</validValue>
    </enum>
    <enum name="CandleInterval" encodingType="uint8">
      <validValue name="Second">1</validValue>
      <validValue name="Minute">2</validValue>
      <validValue name="FiveMinutes">3</validValue>
      <validValue name="FifteenMinutes">4</validValue>
      <validValue name="Hour">5</validValue>
      <validValue name="FourHours">6</validValue>
      <validValue name="Day">7</validValue>
      <validValue name="Week" description="begins on Monday">8</validValue>
      <validValue name="Month">9</validValue>
    </enum>
    <enum name="RejectionCode" description="Reason for the rejection of a request." encodingType="uint16">
      <validValue name="Forbidden" description="Your roles do not allow this request, and you do not own account {value}.">1</validValue>
      <validValue name="Skipped" description="The service failed on this command, and an operator skipped it.">2</validValue>
      <validValue name="Unsupported" description="The active version of the service does not support this request yet.">3</validValue>
      <validValue name="Overloaded" description="Too many requests ({value}) are in flight. Nothing has changed; retry later.">4</validValue>
      <validValue name="UnknownAccount" description="Account {value} does not exist.">10</validValue>
      <validValue name="UnknownAsset" description="Asset {value} does not exist.">11</validValue>
      <validValue name="InsufficientFunds" description="Account {account} has {value:amount} free; this request needs {cost}.">12</validValue>
      <validValue name="AmountOutOfRange" description="The amount must be above zero, and not too large for the account.">14</validValue>
      <validValue name="NotOwner" description="Account {value} belongs to another user.">15</validValue>
      <validValue name="AccountSuspended" description="Account {value} is suspended. Ask an operator to reinstate it.">16</validValue>
      <validValue name="BadCursor" description="The cursor is invalid. Use the one from the previous page.">100</validValue>
      <validValue name="BadLimit" description="A page has 1 to 1,000 rows, not {value}.">101</validValue>
      <validValue name="BadTimeZone" description="The time zone is unknown. Use an IANA name, such as Europe/Berlin.">102</validValue>
      <validValue name="UnknownMarket" description="Market {value} does not exist.">111</validValue>
      <validValue name="BadUtcOffset" description="The UTC offset must be a multiple of 15 minutes, and at most 14 hours. Value: the offset.">110</validValue>
    </enum>
  </types>
  <sbe:message name="Trades" id="1" description="Trades of a market, newest first; with `fromTradeId`, oldest first." blockLength="62">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="3" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="4" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="5" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="fromTradeId" id="6" description="first trade of the list, which then begins with the oldest; absent: the newest comes first" type="idOptional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="Fills" id="2" description="Fills of an account's orders, newest first; with `fromTradeId`, oldest first." blockLength="74">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="3" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="4" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="5" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="marketId" id="6" description="only fills in this market; absent for all" type="u32Optional" presence="optional"/>
    <field name="orderId" id="7" description="only fills of this order; absent for all" type="idOptional" presence="optional"/>
    <field name="fromTradeId" id="8" description="first trade of the list, which then begins with the oldest; absent: the newest comes first" type="idOptional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="ClosedOrders" id="5" description="Filled, cancelled and expired orders of an account, the last closed first." blockLength="74">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="3" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="4" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="5" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="marketId" id="6" description="only orders in this market; absent for all" type="u32Optional" presence="optional"/>
    <field name="orderId" id="7" description="only this order; absent for all" type="idOptional" presence="optional"/>
    <field name="clientOrderId" id="8" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="PlacedOrders" id="6" description="Open and closed orders of an account in a market, the last placed first; with `fromUs`, oldest first." sinceVersion="2" blockLength="58">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="pageSize" id="3" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="4" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="5" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="6" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Candles" id="3" description="Candles (OHLCV) of a market, newest first. A period without trades has no candle." blockLength="67">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="interval" id="3" description="length of each candle" type="CandleInterval"/>
    <field name="utcOffsetMinutes" id="4" description="offset from UTC at which days, weeks and months begin, a multiple of 15: 60 for Central European Time" type="i32Optional" presence="optional"/>
    <field name="timeZone" id="5" description="time zone that defines the days, such as Europe/Berlin; UTC by default" type="ascii40Optional" presence="optional"/>
    <field name="fromUs" id="6" description="earliest beginning of a candle, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="7" description="latest beginning of a candle, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Tickers" id="4" description="Prices and volume of each market in the last 24 hours, to the minute." blockLength="8">
    <field name="marketId" id="1" description="only this market; absent for the first 1,000 that are not delisted" type="u32Optional" presence="optional"/>
    <field name="afterId" id="2" description="lists the markets after the one with this id" type="u32Optional" presence="optional" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="FormerMarkets" id="7" description="The last 1,000 delisted markets by id, with the units of their trades." sinceVersion="3" blockLength="4">
    <field name="beforeId" id="1" description="lists the markets before the one with this id" type="u32Optional" presence="optional" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="OrderTerms" id="8" description="Price and quantity of an order as it was placed, and after each amendment, newest first." sinceVersion="3" blockLength="62">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="orderId" id="2" description="exchange's id of the order" type="id"/>
    <field name="pageSize" id="3" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="4" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="5" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="6" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="PreventedTrades" id="9" description="Matches between an account's own orders that self-trade prevention blocked, newest first." sinceVersion="3" blockLength="66">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="pageSize" id="3" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="4" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="5" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="6" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="orderId" id="7" description="only trades that this order would have made; absent for all" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="TradeList" id="40" description="Page of a market's trades." blockLength="44">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="cursor" id="2" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="3" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="trades" id="4" description="trades, in the order of the query" dimensionType="groupSizeMax1000" blockLength="65">
      <field name="tradeId" id="1" description="number of the trade in its market, from 1" type="id"/>
      <field name="timeUs" id="2" description="cluster time of the event (microseconds since 1970)" type="u53"/>
      <field name="priceTicks" id="3" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="4" description="quantity (lots)" type="u32"/>
      <field name="takerSide" id="5" description="side of the incoming order" type="Side"/>
      <field name="position" id="6" description="position of its command in the log" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="bustedAtUs" id="7" description="time at which the trade was busted; absent if it stands (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="tradedTickSize" id="8" description="tick size at the time of the trade; absent if it is the market's present one, as is the lot size" type="u53Optional" presence="optional" sinceVersion="4"/>
      <field name="tradedLotSize" id="9" description="lot size at the time of the trade; absent in the same case" type="u53Optional" presence="optional" sinceVersion="4"/>
      <field name="tradedTickCount" id="10" description="exact price, in the ticks of that time; `priceTicks` is the nearest in the present ones" type="u32Optional" presence="optional" sinceVersion="4"/>
      <field name="tradedLotCount" id="11" description="exact quantity, in the lots of that time; `quantityLots` is the nearest in the present ones" type="u32Optional" presence="optional" sinceVersion="4"/>
    </group>
  </sbe:message>
  <sbe:message name="FillList" id="41" description="Page of an account's fills." blockLength="44">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="cursor" id="2" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="3" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="fills" id="4" description="fills, in the order of the query" dimensionType="groupSizeMax1000" blockLength="114">
      <field name="marketId" id="1" description="the market" type="u32"/>
      <field name="orderId" id="2" description="exchange's id of the order" type="id"/>
      <field name="clientOrderId" id="3" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
      <field name="tradeId" id="4" description="number of the trade in its market, from 1" type="id"/>
      <field name="timeUs" id="5" description="cluster time of the event (microseconds since 1970)" type="u53"/>
      <field name="side" id="6" description="buy or sell" type="Side"/>
      <field name="liquidity" id="7" description="maker or taker" type="Liquidity"/>
      <field name="priceTicks" id="8" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="9" description="quantity (lots)" type="u32"/>
      <field name="remainingLots" id="10" description="open quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="11" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="12" description="fee charged (minor units of the quote asset)" type="u53"/>
      <field name="position" id="13" description="position of its command in the log" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="bustedAtUs" id="14" description="time at which the trade was busted; absent if it stands (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="tradedTickSize" id="15" description="tick size at the time of the trade; absent if it is the market's present one, as is the lot size" type="u53Optional" presence="optional" sinceVersion="4"/>
      <field name="tradedLotSize" id="16" description="lot size at the time of the trade; absent in the same case" type="u53Optional" presence="optional" sinceVersion="4"/>
      <field name="tradedTickCount" id="17" description="exact price, in the ticks of that time; `priceTicks` is the nearest in the present ones" type="u32Optional" presence="optional" sinceVersion="4"/>
      <field name="tradedLotCount" id="18" description="exact quantity, in the lots of that time; `quantityLots` is the nearest in the present ones" type="u32Optional" presence="optional" sinceVersion="4"/>
      <field name="rebateAmount" id="19" description="rebate that an extension has paid; absent if there was none (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="4"/>
      <data name="customFields" id="20" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
      <data name="clientOrderName" id="21" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
    </group>
  </sbe:message>
  <sbe:message name="ClosedOrderList" id="44" description="Page of an account's closed orders." blockLength="44">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="cursor" id="2" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="3" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="orders" id="4" description="orders, the last closed first" dimensionType="groupSizeMax1000" blockLength="98">
      <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
      <field name="clientOrderId" id="2" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
      <field name="marketId" id="3" description="the market" type="u32"/>
      <field name="side" id="4" description="buy or sell" type="Side" presence="optional"/>
      <field name="type" id="5" description="limit or market" type="OrderType" presence="optional"/>
      <field name="timeInForce" id="6" description="time in force" type="TimeInForce" presence="optional"/>
      <field name="selfTradePrevention" id="7" description="self-trade prevention mode; absent for orders from before version 2" type="SelfTradePrevention" presence="optional"/>
      <field name="expiresAtUs" id="8" description="expiry of the order (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="status" id="9" description="final status" type="OrderStatus"/>
      <field name="reason" id="10" description="reason for the cancellation; absent if there was none" type="CancelReason" presence="optional"/>
      <field name="placedAtUs" id="11" description="time of acceptance; absent if the history begins after it (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="closedAtUs" id="12" description="time at which the order closed (microseconds since 1970)" type="u53"/>
      <field name="priceTicks" id="13" description="price (ticks)" type="u32Optional" presence="optional"/>
      <field name="quantityLots" id="14" description="quantity (lots)" type="u32Optional" presence="optional"/>
      <field name="executedLots" id="15" description="executed quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="16" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="17" description="fee charged (minor units of the quote asset)" type="u53"/>
      <field name="postOnly" id="18" description="true if the order may only be a maker; absent for orders from before version 2" type="bool" presence="optional" sinceVersion="2"/>
      <field name="trigger" id="19" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
      <field name="triggerPriceTicks" id="20" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="trailingTicks" id="21" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="visibleLots" id="22" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="validFor" id="23" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
      <field name="trailsFromPriceTicks" id="24" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
      <field name="triggerSide" id="25" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
      <data name="customFields" id="26" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
      <data name="clientOrderName" id="27" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
    </group>
  </sbe:message>
  <sbe:message name="PlacedOrderList" id="47" description="Page of an account's orders in a market, by the time of their acceptance." sinceVersion="2" blockLength="48">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="cursor" id="3" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="4" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="orders" id="5" description="orders in their current state" dimensionType="groupSizeMax1000" blockLength="81">
      <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
      <field name="clientOrderId" id="2" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
      <field name="side" id="3" description="buy or sell" type="Side"/>
      <field name="type" id="4" description="limit or market" type="OrderType"/>
      <field name="timeInForce" id="5" description="time in force" type="TimeInForce"/>
      <field name="selfTradePrevention" id="6" description="self-trade prevention mode" type="SelfTradePrevention"/>
      <field name="postOnly" id="7" description="true if the order may only be a maker" type="bool"/>
      <field name="status" id="8" description="current status" type="OrderStatus"/>
      <field name="reason" id="9" description="reason for the cancellation; absent if there was none" type="CancelReason" presence="optional"/>
      <field name="placedAtUs" id="10" description="time of acceptance (microseconds since 1970)" type="u53"/>
      <field name="changedAtUs" id="11" description="time of the last change (microseconds since 1970)" type="u53"/>
      <field name="priceTicks" id="12" description="price (ticks)" type="u32Optional" presence="optional"/>
      <field name="quantityLots" id="13" description="quantity (lots)" type="u32"/>
      <field name="executedLots" id="14" description="executed quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="15" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="16" description="fee charged (minor units of the quote asset)" type="u53"/>
      <field name="trigger" id="17" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
      <field name="triggerPriceTicks" id="18" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="visibleLots" id="19" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="trailsFromPriceTicks" id="20" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
      <field name="triggerSide" id="21" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
      <data name="customFields" id="22" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
      <data name="clientOrderName" id="23" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
    </group>
  </sbe:message>
  <sbe:message name="CandleList" id="42" description="Candles of a market, newest first." blockLength="12">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="completeSinceUs" id="2" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="candles" id="3" description="candles, newest first" dimensionType="groupSizeMax1000" blockLength="60">
      <field name="beginsUs" id="1" description="beginning of the candle (microseconds since 1970)" type="u53"/>
      <field name="openTicks" id="2" description="price of the first trade (ticks)" type="u32"/>
      <field name="highTicks" id="3" description="highest price (ticks)" type="u32"/>
      <field name="lowTicks" id="4" description="lowest price (ticks)" type="u32"/>
      <field name="closeTicks" id="5" description="price of the last trade (ticks)" type="u32"/>
      <field name="volumeLots" id="6" description="traded quantity (lots)" type="u53"/>
      <field name="quoteAmount" id="7" description="sum of price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="tradeCount" id="8" description="number of trades" type="u32"/>
      <field name="boughtLots" id="9" description="quantity that takers bought; absent if it was not counted for the whole period (lots)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="boughtAmount" id="10" description="amount that takers paid for it; absent in the same case (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="2"/>
    </group>
  </sbe:message>
  <sbe:message name="TickerList" id="43" description="Tickers of the markets, by market id." blockLength="0">
    <group name="tickers" id="1" description="tickers, by market id" dimensionType="groupSizeMax1000" blockLength="64">
      <field name="marketId" id="1" description="the market" type="u32"/>
      <field name="lastTicks" id="2" description="price of the last trade; 0 before the first (ticks)" type="u32"/>
      <field name="openTicks" id="3" description="price of the last trade before the 24 hours, or of the first trade in them (ticks)" type="u32"/>
      <field name="highTicks" id="4" description="highest price; 0 without a trade (ticks)" type="u32"/>
      <field name="lowTicks" id="5" description="lowest price; 0 without a trade (ticks)" type="u32"/>
      <field name="volumeLots" id="6" description="traded quantity (lots)" type="u53"/>
      <field name="quoteAmount" id="7" description="sum of price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="tradeCount" id="8" description="number of trades" type="u32"/>
      <field name="bidPriceTicks" id="9" description="best bid; 0 if there is none (ticks)" type="u32"/>
      <field name="offerPriceTicks" id="10" description="best offer; 0 if there is none (ticks)" type="u32"/>
      <field name="bidQuantityLots" id="11" description="quantity at the best bid (lots)" type="u53"/>
      <field name="offerQuantityLots" id="12" description="quantity at the best offer (lots)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="FormerMarketList" id="48" description="Delisted markets, by id." sinceVersion="3" blockLength="0">
    <group name="markets" id="1" description="markets, by id" dimensionType="groupSizeMax1000" blockLength="44">
      <field name="marketId" id="1" description="the market" type="u32"/>
      <field name="symbol" id="2" description="unique name of the market, such as AAPL-USD" type="ascii16"/>
      <field name="baseAssetId" id="3" description="asset that is traded" type="u32"/>
      <field name="quoteAssetId" id="4" description="asset in which prices are paid" type="u32"/>
      <field name="lotSize" id="5" description="size of one lot (minor units of the base asset)" type="u53"/>
      <field name="tickSize" id="6" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53"/>
    </group>
    <group name="retiredAssets" id="2" description="assets of these markets that no longer exist" dimensionType="groupSizeMax2000" blockLength="17" sinceVersion="5">
      <field name="assetId" id="1" description="the asset" type="u32"/>
      <field name="code" id="2" description="code, such as USD" type="ascii12"/>
      <field name="decimals" id="3" description="decimal places in the display of amounts" type="u8"/>
    </group>
  </sbe:message>
  <sbe:message name="OrderTermsList" id="49" description="Page of an order's terms over time." sinceVersion="3" blockLength="52">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="orderId" id="2" description="exchange's id of the order" type="id"/>
    <field name="cursor" id="3" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="4" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="terms" id="5" description="terms, newest first" dimensionType="groupSizeMax1000" blockLength="33">
      <field name="timeUs" id="1" description="cluster time of the event (microseconds since 1970)" type="u53"/>
      <field name="position" id="2" description="position of its command in the log" type="u53"/>
      <field name="step" id="3" description="number of its event among those of the command" type="u32"/>
      <field name="marketId" id="4" description="the market" type="u32"/>
      <field name="isAmendment" id="5" description="false for the terms with which the order was placed" type="bool"/>
      <field name="priceTicks" id="6" description="price (ticks)" type="u32Optional" presence="optional"/>
      <field name="quantityLots" id="7" description="quantity (lots)" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="PreventedTradeList" id="50" description="Page of an account's prevented trades in a market." sinceVersion="3" blockLength="48">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="cursor" id="3" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="4" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="trades" id="5" description="prevented trades, newest first" dimensionType="groupSizeMax1000" blockLength="52">
      <field name="timeUs" id="1" description="cluster time of the event (microseconds since 1970)" type="u53"/>
      <field name="position" id="2" description="position of its command in the log" type="u53"/>
      <field name="step" id="3" description="number of its event among those of the command" type="u32"/>
      <field name="orderId" id="4" description="the incoming order" type="id"/>
      <field name="restingOrderId" id="5" description="the resting order" type="id"/>
      <field name="priceTicks" id="6" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="7" description="quantity that would have traded (lots)" type="u32"/>
      <field name="remainingLots" id="8" description="open quantity of the incoming order afterwards (lots)" type="u32"/>
      <field name="restingRemainingLots" id="9" description="open quantity of the resting order afterwards (lots)" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="Rejected" id="65535" description="The service rejected the request. Nothing has changed." blockLength="16">
    <field name="code" id="1" description="reason, one of RejectionCode" type="u16"/>
    <field name="value" id="2" description="number that explains the rejection; see the code" type="i53Optional" offset="8" presence="optional"/>
  </sbe:message>
</sbe:messageSchema>
