<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by npm run generate from exchange-contract.ts. Do not edit. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="exchange" id="2" version="9" description="Markets with a central limit order book and price-time priority." byteOrder="littleEndian" headerType="messageHeader">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <type name="ascii16" primitiveType="char" length="16" characterEncoding="US-ASCII"/>
    <type name="u32" primitiveType="uint32" maxValue="4294967295"/>
    <type name="u53" primitiveType="uint64" maxValue="9007199254740991"/>
    <type name="u53Optional" primitiveType="uint64" presence="optional" maxValue="9007199254740991"/>
    <enum name="bool" encodingType="uint8" semanticType="Boolean">
      <validValue name="False">0</validValue>
      <validValue name="True">1</validValue>
    </enum>
    <type name="u32Optional" primitiveType="uint32" presence="optional"/>
    <type name="idOptional" primitiveType="uint64" presence="optional" maxValue="9007199254740991" semanticType="id"/>
    <type name="ascii36Optional" primitiveType="char" length="36" presence="optional" characterEncoding="US-ASCII"/>
    <type name="ascii64Optional" primitiveType="char" length="64" presence="optional" characterEncoding="US-ASCII"/>
    <composite name="utf8Max1024">
      <type name="length" primitiveType="uint32" maxValue="1024"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="id" primitiveType="uint64" maxValue="9007199254740991" semanticType="id"/>
    <type name="u16" primitiveType="uint16" maxValue="65535"/>
    <composite name="groupSizeMax1000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="1000"/>
    </composite>
    <composite name="utf8Max36">
      <type name="length" primitiveType="uint32" maxValue="36"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax10000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="10000"/>
    </composite>
    <type name="ascii40" primitiveType="char" length="40" characterEncoding="US-ASCII"/>
    <type name="ascii8" primitiveType="char" length="8" characterEncoding="US-ASCII"/>
    <type name="i53" primitiveType="int64" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <composite name="groupSizeMax254">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="254"/>
    </composite>
    <composite name="utf8Max200">
      <type name="length" primitiveType="uint32" maxValue="200"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max400">
      <type name="length" primitiveType="uint32" maxValue="400"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax20000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="20000"/>
    </composite>
    <composite name="groupSizeMax2000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="2000"/>
    </composite>
    <type name="i53Optional" primitiveType="int64" presence="optional" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <composite name="groupSizeMax100">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="100"/>
    </composite>
    <type name="ascii16Optional" primitiveType="char" length="16" presence="optional" characterEncoding="US-ASCII"/>
    <type name="ascii36" primitiveType="char" length="36" characterEncoding="US-ASCII"/>
    <type name="ascii64" primitiveType="char" length="64" characterEncoding="US-ASCII"/>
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
      <validValue name="UnknownMarket" description="Market {value} does not exist.">100</validValue>
      <validValue name="UnknownOrder" description="Account {account} has no such order, or it was closed too long ago. Value: the id.">101</validValue>
      <validValue name="OrderClosed" description="Order {value} is already closed.">102</validValue>
      <validValue name="BadOrderReference" description="Give exactly one of orderId and clientOrderId, and not 0.">103</validValue>
      <validValue name="BadPrice" description="The price is not valid for this order. A limit order needs one above zero and within the range of the book, a market order takes none, and a quote's bid must be below its offer. Value: the price.">104</validValue>
      <validValue name="BadQuantity" description="The quantity is outside the range allowed on {market}; the limit is {value:quantity}.">105</validValue>
      <validValue name="BadNotional" description="The order's notional (price times quantity) is outside the range allowed on {market}; the limit is {value:notional}.">106</validValue>
      <validValue name="OutsidePriceBand" description="The price is outside the price band of {market}; the nearest price allowed is {value:price}.">107</validValue>
      <validValue name="TooManyOpenOrders" description="Account {account} would exceed the limit of open orders ({value}) for trading on {market}. Its orders on all markets count.">108</validValue>
      <validValue name="PostOnlyWouldTrade" description="The post-only order would trade immediately at {value:price}. Change its price, or send it without post-only.">109</validValue>
      <validValue name="BadTimeInForce" description="The time in force does not suit this order. A market order must be IOC or FOK, and a post-only order must not be. Value: the time in force.">110</validValue>
      <validValue name="BadExpiry" description="A good-till-date order needs an expiry after {value:time}, and other orders take none.">111</validValue>
      <validValue name="ClientOrderIdTaken" description="This client order id is already used by order {value}.">112</validValue>
      <validValue name="BookFull" description="The order book has no room for another order or price range.">113</validValue>
      <validValue name="BadMarket" description="The market's {value:ruleName} is out of range, or contradicts another setting. Value: the index of the setting among the fields of CreateMarket.">114</validValue>
      <validValue name="SymbolTaken" description="Market {value} already has this symbol.">115</validValue>
      <validValue name="MarketClosed" description="{market} is closed until {value:time}.">117</validValue>
      <validValue name="BadTradingHours" description="Trading hours must end after they begin and after {value:time}, and be long enough for their auctions.">118</validValue>
      <validValue name="TradingHoursOverlap" description="These trading hours overlap with those that begin at {value:time}.">119</validValue>
      <validValue name="TooManyTradingHours" description="{market} has reached the limit of {value} scheduled trading sessions.">120</validValue>
      <validValue name="UnknownTradingHours" description="{market} has no current or future trading hours that begin at {value:time}.">121</validValue>
      <validValue name="TooManyMarkets" description="The limit of {value} markets is reached.">116</validValue>
      <validValue name="MarketHalted" description="{market} is halted. Orders can only be cancelled.">122</validValue>
      <validValue name="OtherOrderStatus" description="The order is open, but does not meet the condition for cancelling it. Value: its executed quantity, in lots.">123</validValue>
      <validValue name="MarketHasOrders" description="{market} has open orders ({value}). Cancel them before you raise its fees or change its units.">124</validValue>
      <validValue name="UnitsAreFixed" description="The tick size and lot size of {market} cannot change. Delist it, and create it again with the same symbol. Value: its id.">160</validValue>
      <validValue name="CustomerFeeAccount" description="Account {value} belongs to a customer. Choose one of the exchange's own accounts for the fees.">146</validValue>
      <validValue name="UndeclaredCustomField" description="The custom fields must be an object with only the fields that active extensions declare; check field {value}.">161</validValue>
      <validValue name="BadTrigger" description="A stop or take-profit order needs a trigger, with a trigger price or trailing distance that the market has not reached yet. Value: the last price.">125</validValue>
      <validValue name="CannotBeAmended" description="Order {value} cannot be amended, because it is an iceberg, has no limit price or has not entered the book. Cancel it and place a new one.">126</validValue>
      <validValue name="BadTerms" description="The order's terms contradict each other. A quote amount is for market orders without a quantity, a visible quantity for limit orders that may rest, and a new trigger for untriggered orders.">127</validValue>
      <validValue name="BadTimeout" description="The timeout is out of range; the limit is {value:duration}.">128</validValue>
      <validValue name="PositionTooLarge" description="With its open bids, account {account} would exceed the position limit of {value:quantity} on {market}.">133</validValue>
      <validValue name="UnknownTrade" description="Trade {value} does not exist on {market}, is too old, or is already busted.">134</validValue>
      <validValue name="CannotBust" description="The trade cannot be busted: account {value} no longer has what it received.">135</validValue>
      <validValue name="TooManyUnfilledOrders" description="Account {account} has placed too many unfilled orders on {market} in ten seconds. Try again at {value:time}.">138</validValue>
      <validValue name="BadFee" description="A fee is at most {value:percent}.">137</validValue>
      <validValue name="FeesWouldRise" description="The account's fees cannot rise while order {value} is open.">136</validValue>
      <validValue name="NotInThisPhase" description="{market} does not accept this order in its {value:phaseName} phase. Send a limit order that is good till cancelled, or wait for continuous trading. Value: the phase.">130</validValue>
      <validValue name="BadPhase" description="An operator can set only the phases pre-open, auction, halted, post-only and limit-only. To open a market, resume it. Value: the requested phase.">131</validValue>
      <validValue name="NoSuchPart" description="The trading hours of {market} have no close or auction for which this order could be valid.">132</validValue>
      <validValue name="BadLink" description="The order cannot be linked to order {value}. That must be an open, unlinked order of the same account and market, and one leg of an OCO pair needs a trigger.">129</validValue>
      <validValue name="OrderInOtherMarket" description="The order is not on {market}, but on market {value}.">139</validValue>
      <validValue name="TooManyTradedOrders" description="The exchange cannot remember the id of another order of account {account}: too many have traded in ten minutes. Try again at {value:time}, or send the order without a client order id.">145</validValue>
      <validValue name="BadParts" description="An algo order needs at least 2 child orders, here at most {value}, each of at least one lot.">140</validValue>
      <validValue name="BadDuration" description="An algo order lasts at least a second per child order, and at most 30 days; the limit here is {value:duration}.">141</validValue>
      <validValue name="UnknownWorkedOrder" description="Account {account} has no algo order {value}.">142</validValue>
      <validValue name="WorkedOrderOver" description="Algo order {value} has already ended.">143</validValue>
      <validValue name="TooManyWorkedOrders" description="The account or the exchange has reached its limit of {value} algo orders.">144</validValue>
    </enum>
  </types>
  <sbe:message name="CreateMarket" id="1" description="Opens a market." blockLength="109">
    <field name="symbol" id="1" description="unique name of the market, such as AAPL-USD" type="ascii16"/>
    <field name="baseAssetId" id="2" description="asset that is traded" type="u32"/>
    <field name="quoteAssetId" id="3" description="asset in which prices are paid" type="u32"/>
    <field name="feeAccountId" id="4" description="account that receives the fees" type="u32"/>
    <field name="lotSize" id="5" description="size of one lot (minor units of the base asset)" type="u53"/>
    <field name="tickSize" id="6" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53"/>
    <field name="referencePriceTicks" id="7" description="middle of the price band, which then follows trades; 0 without a band (ticks)" type="u32"/>
    <field name="priceBandPpm" id="8" description="greatest distance of a price from the reference price; 0 for no band (millionths)" type="u32"/>
    <field name="minimumQuantityLots" id="9" description="smallest quantity of an order, at least 1 (lots)" type="u32"/>
    <field name="maximumQuantityLots" id="10" description="largest quantity of an order, at most 2^31 - 1 (lots)" type="u32"/>
    <field name="minimumNotional" id="11" description="smallest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="maximumNotional" id="12" description="largest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="openOrdersMax" id="13" description="number of open orders, across all markets, at which an account may rest no more orders here (orders)" type="u32"/>
    <field name="makerFeePpm" id="14" description="maker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="takerFeePpm" id="15" description="taker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="interruptionUs" id="16" description="duration of the auction that replaces a trade outside the price band; absent: orders outside the band are rejected (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="maximumPositionLots" id="17" description="largest amount of the base asset that an account may own, including its bids here; absent: no limit (lots)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="showsOrders" id="18" description="true to publish individual orders with their ids; absent: only price levels are published" type="bool" presence="optional" sinceVersion="2"/>
    <field name="unfilledOrdersMax" id="19" description="orders without a trade that an account may place within ten seconds, in all markets with such a limit; absent: no limit (orders)" type="u32Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="PlaceOrder" id="2" description="Places an order. Repeating it with the same client order id and content returns the first result." blockLength="181">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="side" id="3" description="buy or sell" type="Side"/>
    <field name="type" id="4" description="limit or market" type="OrderType"/>
    <field name="timeInForce" id="5" description="time in force; market orders are immediate-or-cancel (IOC) or fill-or-kill (FOK)" type="TimeInForce"/>
    <field name="selfTradePrevention" id="6" description="self-trade prevention mode" type="SelfTradePrevention"/>
    <field name="postOnly" id="7" description="true to reject the order if it would trade immediately" type="bool"/>
    <field name="clientOrderId" id="8" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="priceTicks" id="9" description="limit price, from 1 to 2,147,483,646; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
    <field name="quantityLots" id="10" description="quantity (lots)" type="u32"/>
    <field name="expiresAtUs" id="11" description="expiry of a good-till-date order, or of a market order with a trigger (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="trigger" id="12" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
    <field name="triggerPriceTicks" id="13" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="trailingTicks" id="14" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="visibleLots" id="15" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="validFor" id="16" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
    <field name="quoteAmount" id="17" description="quote amount of a market order, instead of a quantity (which is then 0): the amount to spend, fee included, or to sell for (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="insteadOfOrderId" id="18" description="open order of the account in this market; when either order trades, the other is cancelled (one-cancels-the-other, OCO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="afterOrderId" id="19" description="open order of the account in this market; the new order waits until that one is filled, and is cancelled if that one closes unfilled (one-triggers-the-other, OTO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderName" id="20" description="client's name for the order, besides its id; the account's owner sees both" type="ascii36Optional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderNote" id="21" description="client's note on the order; the account's owner sees it" type="ascii64Optional" presence="optional" sinceVersion="2"/>
    <field name="reusesClientOrderId" id="22" description="true to accept the client order id of a closed order; absent: an id stays taken for ten minutes after its order has closed" type="bool" presence="optional" sinceVersion="2"/>
    <field name="trailsFromPriceTicks" id="23" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="triggerSide" id="24" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
    <data name="customFields" id="25" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="3" description="Cancels the open quantity of an order. Give exactly one of its two ids." blockLength="25">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="orderId" id="2" description="exchange's id of the order" type="idOptional" presence="optional"/>
    <field name="clientOrderId" id="3" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="onlyWhen" id="4" description="condition for the cancellation; absent for none" type="CancelCondition" presence="optional" sinceVersion="2"/>
    <field name="marketId" id="5" description="market of the order; the command is rejected if the order is in another one" type="u32Optional" presence="optional" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="CancelAllOrders" id="4" description="Cancels all open orders of an account, oldest first." blockLength="8">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="only orders in this market; absent for all" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="AmendOrder" id="5" description="Amends the price and quantity of an open order. Reducing the quantity at the same price keeps its priority." blockLength="52">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="orderId" id="2" description="exchange's id of the order" type="idOptional" presence="optional"/>
    <field name="clientOrderId" id="3" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="priceTicks" id="4" description="new limit price; absent to keep it (ticks)" type="u32Optional" presence="optional"/>
    <field name="quantityLots" id="5" description="new total quantity, including the executed part (lots)" type="u32"/>
    <field name="expiresAtUs" id="6" description="new expiry of a good-till-date order; absent to keep it (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="triggerPriceTicks" id="7" description="new trigger price of an untriggered order; absent to keep it (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="trailingTicks" id="8" description="new distance of a trailing order to the best price since its placement; absent to keep it (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="trailsFromPriceTicks" id="9" description="new activation price of a trailing order that is not active yet; absent to keep it (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="marketId" id="10" description="market of the order; the command is rejected if the order is in another one" type="u32Optional" presence="optional" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="ScheduleTradingHours" id="6" description="Schedules trading hours of a market, which then trades only in scheduled hours. Repeating the same hours changes nothing." blockLength="44">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="opensAtUs" id="2" description="beginning of the trading hours (microseconds since 1970)" type="u53"/>
    <field name="closesAtUs" id="3" description="end of the trading hours (microseconds since 1970)" type="u53"/>
    <field name="preOpenUs" id="4" description="length of the pre-open phase, which comes first; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="openingAuctionUs" id="5" description="length of the opening auction, which follows it; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="closingAuctionUs" id="6" description="length of the closing auction, which comes last; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="CancelTradingHours" id="7" description="Cancels trading hours that are not over. A market without any stays closed until it gets new ones." blockLength="12">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="opensAtUs" id="2" description="beginning of the trading hours (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="ClearTradingHours" id="8" description="Removes all trading hours of a market, which is then always open." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="HaltMarket" id="9" description="Halts a market: until it is resumed, orders may only be cancelled. Repeating the command changes nothing." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="ResumeMarket" id="10" description="Returns a market to the phase of its trading hours, and ends any unscheduled auction. Repeating the command changes nothing." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="SetMarketPhase" id="17" description="Overrides the phase of a market's trading hours: pre-open, auction, halted, post-only or limit-only." sinceVersion="2" blockLength="13">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="phase" id="2" description="new phase" type="MarketPhase"/>
    <field name="durationUs" id="3" description="duration; absent: until the market is resumed (microseconds)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="ChangeMarket" id="11" description="Changes rules of a market. A reference price becomes the middle of the price band. Fees can rise only while the market has no open orders. Tick size and lot size must stay as they are: to change them, delist the market and create it again." sinceVersion="2" blockLength="89">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="feeAccountId" id="2" description="account that receives the fees" type="u32Optional" presence="optional"/>
    <field name="lotSize" id="3" description="size of one lot (minor units of the base asset)" type="u53Optional" presence="optional"/>
    <field name="tickSize" id="4" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53Optional" presence="optional"/>
    <field name="referencePriceTicks" id="5" description="middle of the price band, which then follows trades; 0 without a band (ticks)" type="u32Optional" presence="optional"/>
    <field name="priceBandPpm" id="6" description="greatest distance of a price from the reference price; 0 for no band (millionths)" type="u32Optional" presence="optional"/>
    <field name="minimumQuantityLots" id="7" description="smallest quantity of an order, at least 1 (lots)" type="u32Optional" presence="optional"/>
    <field name="maximumQuantityLots" id="8" description="largest quantity of an order, at most 2^31 - 1 (lots)" type="u32Optional" presence="optional"/>
    <field name="minimumNotional" id="9" description="smallest price times quantity of an order (minor units of the quote asset)" type="u53Optional" presence="optional"/>
    <field name="maximumNotional" id="10" description="largest price times quantity of an order (minor units of the quote asset)" type="u53Optional" presence="optional"/>
    <field name="openOrdersMax" id="11" description="number of open orders, across all markets, at which an account may rest no more orders here (orders)" type="u32Optional" presence="optional"/>
    <field name="makerFeePpm" id="12" description="maker fee, as a fraction of price times quantity (millionths)" type="u32Optional" presence="optional"/>
    <field name="takerFeePpm" id="13" description="taker fee, as a fraction of price times quantity (millionths)" type="u32Optional" presence="optional"/>
    <field name="interruptionUs" id="14" description="duration of the auction that replaces a trade outside the price band; absent: orders outside the band are rejected (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="maximumPositionLots" id="15" description="largest amount of the base asset that an account may own, including its bids here; absent: no limit (lots)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="showsOrders" id="16" description="true to publish individual orders with their ids; absent: only price levels are published" type="bool" presence="optional" sinceVersion="2"/>
    <field name="unfilledOrdersMax" id="17" description="orders without a trade that an account may place within ten seconds, in all markets with such a limit; absent: no limit (orders)" type="u32Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="CancelMarketOrders" id="12" description="Cancels the open orders of all accounts in a market, at most 10,000 at a time; repeat the command until none is left." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="CancelAllAfter" id="13" description="Dead man's switch: cancels all open orders of an account after a timeout, unless the command is repeated first." sinceVersion="2" blockLength="13">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="timeoutUs" id="2" description="time until the cancellation, 1 second to 1 day; 0 disables it (microseconds)" type="u53"/>
    <field name="keepsProtection" id="3" description="true to keep orders that protect a position: those with a trigger or a link to another order, except the entry of a bracket" type="bool" presence="optional" sinceVersion="3"/>
  </sbe:message>
  <sbe:message name="CancelOnDisconnect" id="18" description="Cancels all open orders of an account when the connection that sent this command is lost, or its session ends. Only the last such connection counts." sinceVersion="2" blockLength="14">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="isWanted" id="2" description="false disables it" type="bool"/>
    <field name="graceUs" id="3" description="time for another connection to send the same command, at most 10 minutes; 0 by default (microseconds)" type="u53Optional" presence="optional"/>
    <field name="keepsProtection" id="4" description="true to keep orders that protect a position: those with a trigger or a link to another order, except the entry of a bracket" type="bool" presence="optional" sinceVersion="3"/>
  </sbe:message>
  <sbe:message name="ConnectionLost" id="19" description="Reports the loss of a watched connection. Gateways send it." sinceVersion="2" blockLength="12">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="connectionId" id="2" description="id of the connection, from the reply to CancelOnDisconnect" type="id"/>
  </sbe:message>
  <sbe:message name="BustTrade" id="100" description="Busts a trade: lots, money and fees return to the accounts that gave them. Only the last 8,192 trades can be busted." sinceVersion="2" blockLength="12">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="tradeId" id="2" description="number of the trade in its market, from 1" type="id"/>
  </sbe:message>
  <sbe:message name="SetAccountTerms" id="101" description="Sets the terms of an account, such as its fee rates and group, replacing the previous ones." sinceVersion="2" blockLength="17">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="groupId" id="2" description="group of accounts whose orders do not trade with each other, like those of one account; absent: none" type="u32Optional" presence="optional"/>
    <field name="makerFeePpm" id="3" description="maker fee, as a fraction of price times quantity; absent: the market's fee (millionths)" type="u32Optional" presence="optional"/>
    <field name="takerFeePpm" id="4" description="taker fee, as a fraction of price times quantity; absent: the market's fee (millionths)" type="u32Optional" presence="optional"/>
    <field name="tellsBalances" id="5" description="true to publish the account's balances to its owner after each command in which it trades; absent: only fills are published" type="bool" presence="optional"/>
  </sbe:message>
  <sbe:message name="HaltAccount" id="103" description="Suspends an account and cancels all its open orders in one step. The accounts service can end the suspension. If that service suspends an account, the orders stay open." sinceVersion="2" blockLength="4">
    <field name="accountId" id="1" description="the account" type="u32"/>
  </sbe:message>
  <sbe:message name="DelistMarket" id="102" description="Delists a market. The command cancels at most 10,000 orders at a time; when none is left, the market is removed and its symbol is free." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="ReplaceOrder" id="14" description="Cancels an order and places another for the same account, atomically." sinceVersion="2" blockLength="197">
    <field name="cancelOrderId" id="1" description="order to cancel, by the exchange's id" type="idOptional" presence="optional"/>
    <field name="cancelClientOrderId" id="2" description="order to cancel, by the client's id" type="idOptional" presence="optional"/>
    <field name="ifCancelFails" id="3" description="action if that order is no longer open" type="IfCancelFails"/>
    <field name="accountId" id="4" description="the account" type="u32"/>
    <field name="marketId" id="5" description="the market" type="u32"/>
    <field name="side" id="6" description="buy or sell" type="Side"/>
    <field name="type" id="7" description="limit or market" type="OrderType"/>
    <field name="timeInForce" id="8" description="time in force; market orders are immediate-or-cancel (IOC) or fill-or-kill (FOK)" type="TimeInForce"/>
    <field name="selfTradePrevention" id="9" description="self-trade prevention mode" type="SelfTradePrevention"/>
    <field name="postOnly" id="10" description="true to reject the order if it would trade immediately" type="bool"/>
    <field name="clientOrderId" id="11" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="priceTicks" id="12" description="limit price, from 1 to 2,147,483,646; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
    <field name="quantityLots" id="13" description="quantity (lots)" type="u32"/>
    <field name="expiresAtUs" id="14" description="expiry of a good-till-date order, or of a market order with a trigger (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="trigger" id="15" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
    <field name="triggerPriceTicks" id="16" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="trailingTicks" id="17" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="visibleLots" id="18" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="validFor" id="19" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
    <field name="quoteAmount" id="20" description="quote amount of a market order, instead of a quantity (which is then 0): the amount to spend, fee included, or to sell for (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="insteadOfOrderId" id="21" description="open order of the account in this market; when either order trades, the other is cancelled (one-cancels-the-other, OCO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="afterOrderId" id="22" description="open order of the account in this market; the new order waits until that one is filled, and is cancelled if that one closes unfilled (one-triggers-the-other, OTO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderName" id="23" description="client's name for the order, besides its id; the account's owner sees both" type="ascii36Optional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderNote" id="24" description="client's note on the order; the account's owner sees it" type="ascii64Optional" presence="optional" sinceVersion="2"/>
    <field name="trailsFromPriceTicks" id="25" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="triggerSide" id="26" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
    <data name="customFields" id="27" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="PlaceBracket" id="16" description="Places a bracket order: an entry order, followed by a take-profit and a stop-loss leg on the other side. When one leg trades, the other is cancelled." sinceVersion="2" blockLength="272">
    <field name="takeProfitPriceTicks" id="1" description="limit price of the take-profit leg (ticks)" type="u32"/>
    <field name="stopPriceTicks" id="2" description="trigger price of the stop-loss leg, a market order (ticks)" type="u32"/>
    <field name="accountId" id="3" description="the account" type="u32"/>
    <field name="marketId" id="4" description="the market" type="u32"/>
    <field name="side" id="5" description="buy or sell" type="Side"/>
    <field name="type" id="6" description="limit or market" type="OrderType"/>
    <field name="timeInForce" id="7" description="time in force; market orders are immediate-or-cancel (IOC) or fill-or-kill (FOK)" type="TimeInForce"/>
    <field name="selfTradePrevention" id="8" description="self-trade prevention mode" type="SelfTradePrevention"/>
    <field name="postOnly" id="9" description="true to reject the order if it would trade immediately" type="bool"/>
    <field name="clientOrderId" id="10" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="priceTicks" id="11" description="limit price, from 1 to 2,147,483,646; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
    <field name="quantityLots" id="12" description="quantity (lots)" type="u32"/>
    <field name="expiresAtUs" id="13" description="expiry of a good-till-date order, or of a market order with a trigger (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="trigger" id="14" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
    <field name="triggerPriceTicks" id="15" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="trailingTicks" id="16" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="visibleLots" id="17" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="validFor" id="18" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
    <field name="quoteAmount" id="19" description="quote amount of a market order, instead of a quantity (which is then 0): the amount to spend, fee included, or to sell for (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="insteadOfOrderId" id="20" description="open order of the account in this market; when either order trades, the other is cancelled (one-cancels-the-other, OCO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="afterOrderId" id="21" description="open order of the account in this market; the new order waits until that one is filled, and is cancelled if that one closes unfilled (one-triggers-the-other, OTO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderName" id="22" description="client's name for the order, besides its id; the account's owner sees both" type="ascii36Optional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderNote" id="23" description="client's note on the order; the account's owner sees it" type="ascii64Optional" presence="optional" sinceVersion="2"/>
    <field name="takeProfitClientOrderId" id="24" description="client's id of the take-profit leg" type="idOptional" presence="optional" sinceVersion="3"/>
    <field name="takeProfitClientOrderName" id="25" description="client's name for the take-profit leg, besides its id" type="ascii36Optional" presence="optional" sinceVersion="3"/>
    <field name="stopClientOrderId" id="26" description="client's id of the stop-loss leg" type="idOptional" presence="optional" sinceVersion="3"/>
    <field name="stopClientOrderName" id="27" description="client's name for the stop-loss leg, besides its id" type="ascii36Optional" presence="optional" sinceVersion="3"/>
    <field name="stopTriggerSide" id="28" description="side of the book whose best price triggers the stop: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
    <data name="customFields" id="29" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="PlaceQuote" id="15" description="Places a bid and an offer, replacing the account's previous quote in the market. Both are post-only; a side with 0 lots is omitted." sinceVersion="2" blockLength="24">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="bidPriceTicks" id="3" description="price of the bid (ticks)" type="u32"/>
    <field name="bidQuantityLots" id="4" description="quantity of the bid; 0 for none (lots)" type="u32"/>
    <field name="offerPriceTicks" id="5" description="price of the offer (ticks)" type="u32"/>
    <field name="offerQuantityLots" id="6" description="quantity of the offer; 0 for none (lots)" type="u32"/>
    <data name="customFields" id="7" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="PlaceTwap" id="120" description="Places a TWAP order, which is spread evenly over time. Each child order is immediate-or-cancel; later ones make up any shortfall." sinceVersion="3" blockLength="29">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="side" id="3" description="buy or sell" type="Side"/>
    <field name="quantityLots" id="4" description="total quantity of all child orders (lots)" type="u32"/>
    <field name="partCount" id="5" description="number of child orders" type="u32"/>
    <field name="durationUs" id="6" description="time over which the child orders are spread (microseconds)" type="u53"/>
    <field name="priceTicks" id="7" description="limit price of each child order; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
    <data name="customFields" id="8" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="PlaceLadder" id="121" description="Places a ladder: evenly spaced limit orders from one price to another." sinceVersion="3" blockLength="25">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="side" id="3" description="buy or sell" type="Side"/>
    <field name="quantityLots" id="4" description="total quantity of all child orders (lots)" type="u32"/>
    <field name="partCount" id="5" description="number of child orders" type="u32"/>
    <field name="priceTicks" id="6" description="price of the first order (ticks)" type="u32"/>
    <field name="toPriceTicks" id="7" description="price of the last order (ticks)" type="u32"/>
    <data name="customFields" id="8" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="CancelWorkedOrder" id="122" description="Cancels an algo order: no more child orders follow, and the open orders of a ladder are cancelled." sinceVersion="3" blockLength="12">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="workedOrderId" id="2" description="id of the algo order" type="id"/>
  </sbe:message>
  <sbe:message name="Order" id="20" description="An open order, or a closed one that the exchange still remembers." blockLength="20">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="orderId" id="2" description="exchange's id of the order" type="idOptional" presence="optional"/>
    <field name="clientOrderId" id="3" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="OpenOrders" id="21" description="Open orders of an account." blockLength="4">
    <field name="accountId" id="1" description="the account" type="u32"/>
  </sbe:message>
  <sbe:message name="Book" id="22" description="Price levels of a market's book." blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="TopOfBook" id="23" description="Best bid and best offer of a market." blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="Markets" id="24" description="Markets by id." blockLength="8">
    <field name="afterId" id="1" description="id of the last market on the previous page, if that was full" type="u32Optional" presence="optional" sinceVersion="5"/>
    <field name="pageSize" id="2" description="most markets in the reply, up to the default of 2,000" type="u32Optional" presence="optional" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="Market" id="25" description="Rules and state of a market." blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="TradingHours" id="26" description="Trading hours of a market that are not over." blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="Auction" id="28" description="Result that a market's auction would have if it ended now." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="AccountTerms" id="29" description="Terms of an account." sinceVersion="2" blockLength="4">
    <field name="accountId" id="1" description="the account" type="u32"/>
  </sbe:message>
  <sbe:message name="BookOrders" id="30" description="Order-by-order (level 3) book of a market, if the market publishes it." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="OrderFields" id="131" description="Custom fields that the active extensions add to orders." sinceVersion="4" blockLength="0"/>
  <sbe:message name="CheckOrder" id="27" description="Result that an order would have if it were placed now. The query is rejected if the order would be. An `afterOrderId` of 0 stands for an order that is not placed yet." sinceVersion="2" blockLength="180">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="side" id="3" description="buy or sell" type="Side"/>
    <field name="type" id="4" description="limit or market" type="OrderType"/>
    <field name="timeInForce" id="5" description="time in force; market orders are immediate-or-cancel (IOC) or fill-or-kill (FOK)" type="TimeInForce"/>
    <field name="selfTradePrevention" id="6" description="self-trade prevention mode" type="SelfTradePrevention"/>
    <field name="postOnly" id="7" description="true to reject the order if it would trade immediately" type="bool"/>
    <field name="clientOrderId" id="8" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="priceTicks" id="9" description="limit price, from 1 to 2,147,483,646; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
    <field name="quantityLots" id="10" description="quantity (lots)" type="u32"/>
    <field name="expiresAtUs" id="11" description="expiry of a good-till-date order, or of a market order with a trigger (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="trigger" id="12" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
    <field name="triggerPriceTicks" id="13" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="trailingTicks" id="14" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="visibleLots" id="15" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="validFor" id="16" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
    <field name="quoteAmount" id="17" description="quote amount of a market order, instead of a quantity (which is then 0): the amount to spend, fee included, or to sell for (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="insteadOfOrderId" id="18" description="open order of the account in this market; when either order trades, the other is cancelled (one-cancels-the-other, OCO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="afterOrderId" id="19" description="open order of the account in this market; the new order waits until that one is filled, and is cancelled if that one closes unfilled (one-triggers-the-other, OTO)" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderName" id="20" description="client's name for the order, besides its id; the account's owner sees both" type="ascii36Optional" presence="optional" sinceVersion="2"/>
    <field name="clientOrderNote" id="21" description="client's note on the order; the account's owner sees it" type="ascii64Optional" presence="optional" sinceVersion="2"/>
    <field name="trailsFromPriceTicks" id="22" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="triggerSide" id="23" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
    <data name="customFields" id="24" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="WorkedOrders" id="123" description="Lists an account's algo orders (TWAP and ladder), newest first." sinceVersion="3" blockLength="4">
    <field name="accountId" id="1" description="the account" type="u32"/>
  </sbe:message>
  <sbe:message name="ParentOrder" id="128" description="Finds the TWAP or ladder that has placed an order." sinceVersion="4" blockLength="12">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="orderId" id="2" description="exchange's id of the order" type="id"/>
  </sbe:message>
  <sbe:message name="MarketCreated" id="40" description="The market was opened." blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="OrderPlaced" id="41" description="Result of the order's immediate execution." blockLength="44">
    <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="2" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="quoteAmount" id="3" description="price times quantity (minor units of the quote asset)" type="u53"/>
    <field name="executedLots" id="4" description="executed quantity (lots)" type="u32"/>
    <field name="remainingLots" id="5" description="open quantity (lots)" type="u32"/>
    <field name="status" id="6" description="status after matching" type="OrderStatus"/>
    <field name="reason" id="7" description="reason for an immediate cancellation; absent if there was none" type="CancelReason" presence="optional" sinceVersion="2"/>
    <field name="feeAmount" id="8" description="fee charged (minor units of the quote asset)" type="u53" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="furtherFillCount" id="9" description="number of trades that are not listed in the fills" type="u16" sinceVersion="2"><?lockstep fallback="0"?></field>
    <group name="fills" id="10" description="first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them" dimensionType="groupSizeMax1000" blockLength="32" sinceVersion="2">
      <field name="tradeId" id="1" description="number of the trade in its market, from 1" type="id"/>
      <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="3" description="quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="4" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="5" description="fee charged (minor units of the quote asset)" type="u53"/>
    </group>
    <data name="clientOrderName" id="11" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="CancelConfirmed" id="42" description="The order is cancelled." blockLength="16">
    <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
    <field name="cancelledLots" id="2" description="cancelled quantity (lots)" type="u32"/>
    <field name="executedLots" id="3" description="executed quantity (lots)" type="u32"/>
  </sbe:message>
  <sbe:message name="CancelAllConfirmed" id="43" description="The orders are cancelled." blockLength="8">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="orderCount" id="2" description="number of cancelled orders" type="u32"/>
  </sbe:message>
  <sbe:message name="AmendConfirmed" id="44" description="New state of the order." blockLength="33">
    <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
    <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="3" description="quantity (lots)" type="u32"/>
    <field name="executedLots" id="4" description="executed quantity (lots)" type="u32"/>
    <field name="remainingLots" id="5" description="open quantity (lots)" type="u32"/>
    <field name="status" id="6" description="status after matching" type="OrderStatus"/>
    <field name="keptPriority" id="7" description="true if the order kept its priority" type="bool"/>
    <field name="reason" id="8" description="reason for the cancellation; absent if there was none" type="CancelReason" presence="optional" sinceVersion="2"/>
    <field name="furtherFillCount" id="9" description="number of trades that are not listed in the fills" type="u16" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="triggerPriceTicks" id="10" description="trigger price of an untriggered order; absent for others (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <group name="fills" id="11" description="first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them" dimensionType="groupSizeMax1000" blockLength="32" sinceVersion="2">
      <field name="tradeId" id="1" description="number of the trade in its market, from 1" type="id"/>
      <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="3" description="quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="4" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="5" description="fee charged (minor units of the quote asset)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="OrderState" id="45" description="State of an order." blockLength="106">
    <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
    <field name="accountId" id="2" description="the account" type="u32"/>
    <field name="marketId" id="3" description="the market" type="u32"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="side" id="5" description="buy or sell" type="Side"/>
    <field name="type" id="6" description="limit or market" type="OrderType"/>
    <field name="timeInForce" id="7" description="time in force" type="TimeInForce"/>
    <field name="selfTradePrevention" id="8" description="self-trade prevention mode" type="SelfTradePrevention"/>
    <field name="postOnly" id="9" description="true if the order may only be a maker" type="bool"/>
    <field name="status" id="10" description="current status" type="OrderStatus"/>
    <field name="priceTicks" id="11" description="price (ticks)" type="u32Optional" presence="optional"/>
    <field name="quantityLots" id="12" description="quantity (lots)" type="u32"/>
    <field name="executedLots" id="13" description="executed quantity (lots)" type="u32"/>
    <field name="remainingLots" id="14" description="open quantity (lots)" type="u32"/>
    <field name="quoteAmount" id="15" description="price times quantity (minor units of the quote asset)" type="u53"/>
    <field name="feeAmount" id="16" description="fee charged (minor units of the quote asset)" type="u53"/>
    <field name="heldAmount" id="17" description="amount held: of the quote asset for a buy, of the base asset for a sell (minor units)" type="u53"/>
    <field name="expiresAtUs" id="18" description="expiry of the order (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="placedAtUs" id="19" description="time of acceptance; absent if version 2 was not active yet (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="trigger" id="20" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
    <field name="triggerPriceTicks" id="21" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="trailingTicks" id="22" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="visibleLots" id="23" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="validFor" id="24" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
    <field name="reason" id="25" description="reason for the cancellation; absent if there was none" type="CancelReason" presence="optional" sinceVersion="2"/>
    <field name="trailsFromPriceTicks" id="26" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="triggerSide" id="27" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
    <data name="customFields" id="28" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
    <data name="clientOrderName" id="29" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OpenOrderList" id="46" description="Open orders of an account." blockLength="4">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <group name="orders" id="2" description="orders, oldest first; one that has lost its priority counts as new" dimensionType="groupSizeMax10000" blockLength="105">
      <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
      <field name="accountId" id="2" description="the account" type="u32"/>
      <field name="marketId" id="3" description="the market" type="u32"/>
      <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
      <field name="side" id="5" description="buy or sell" type="Side"/>
      <field name="type" id="6" description="limit or market" type="OrderType"/>
      <field name="timeInForce" id="7" description="time in force" type="TimeInForce"/>
      <field name="selfTradePrevention" id="8" description="self-trade prevention mode" type="SelfTradePrevention"/>
      <field name="postOnly" id="9" description="true if the order may only be a maker" type="bool"/>
      <field name="status" id="10" description="current status" type="OrderStatus"/>
      <field name="priceTicks" id="11" description="price (ticks)" type="u32Optional" presence="optional"/>
      <field name="quantityLots" id="12" description="quantity (lots)" type="u32"/>
      <field name="executedLots" id="13" description="executed quantity (lots)" type="u32"/>
      <field name="remainingLots" id="14" description="open quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="15" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="16" description="fee charged (minor units of the quote asset)" type="u53"/>
      <field name="heldAmount" id="17" description="amount held: of the quote asset for a buy, of the base asset for a sell (minor units)" type="u53"/>
      <field name="expiresAtUs" id="18" description="expiry of the order (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="placedAtUs" id="19" description="time of acceptance; absent if version 2 was not active yet (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="trigger" id="20" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
      <field name="triggerPriceTicks" id="21" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="trailingTicks" id="22" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="visibleLots" id="23" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
      <field name="validFor" id="24" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
      <field name="trailsFromPriceTicks" id="25" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
      <field name="triggerSide" id="26" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
      <data name="customFields" id="27" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
      <data name="clientOrderName" id="28" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
    </group>
  </sbe:message>
  <sbe:message name="OrderFieldList" id="132" description="Custom fields that the active extensions declare." sinceVersion="4" blockLength="0">
    <group name="fields" id="1" description="fields in the order of their declaration" dimensionType="groupSizeMax1000" blockLength="65">
      <field name="name" id="1" description="member of customFields" type="ascii40"/>
      <field name="type" id="2" description="integer, flag, text, ascii or choice" type="ascii8"/>
      <field name="isRequired" id="3" description="true if a request without the field is rejected" type="bool"/>
      <field name="min" id="4" description="smallest integer" type="i53"/>
      <field name="max" id="5" description="largest integer, or the length of a text in bytes" type="i53"/>
      <group name="choices" id="6" description="values of a choice" dimensionType="groupSizeMax254" blockLength="0">
        <data name="value" id="1" description="value in JSON" type="utf8Max200"/>
      </group>
      <data name="label" id="7" description="label in forms" type="utf8Max400"/>
    </group>
  </sbe:message>
  <sbe:message name="BookImage" id="47" description="Snapshot of a market's book; changes with a higher sequence follow it." blockLength="17">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="sequence" id="2" description="number of the last book change in the market, from 1 (changes)" type="u53"/>
    <field name="isCut" id="3" description="true if levels are left out: each side shows the best 20,000" type="bool" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="checksum" id="4" description="CRC-32 of the ten best levels of both sides, as text: bid:lots:offer:lots:bid:lots…" type="u32" sinceVersion="2"><?lockstep fallback="0"?></field>
    <group name="bids" id="5" description="bids, best first" dimensionType="groupSizeMax20000" blockLength="16">
      <field name="priceTicks" id="1" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="2" description="lots of all orders at this price (lots)" type="u53"/>
      <field name="orderCount" id="3" description="number of orders at this price" type="u32"/>
    </group>
    <group name="offers" id="6" description="offers, best first" dimensionType="groupSizeMax20000" blockLength="16">
      <field name="priceTicks" id="1" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="2" description="lots of all orders at this price (lots)" type="u53"/>
      <field name="orderCount" id="3" description="number of orders at this price" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="TopOfBookState" id="48" description="Best bid and best offer of a market." blockLength="36">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="sequence" id="2" description="number of the last book change in the market, from 1 (changes)" type="u53"/>
    <field name="bidPriceTicks" id="3" description="best bid; 0 if there is none (ticks)" type="u32"/>
    <field name="offerPriceTicks" id="4" description="best offer; 0 if there is none (ticks)" type="u32"/>
    <field name="bidQuantityLots" id="5" description="quantity at the best bid (lots)" type="u53"/>
    <field name="offerQuantityLots" id="6" description="quantity at the best offer (lots)" type="u53"/>
  </sbe:message>
  <sbe:message name="MarketList" id="49" description="All markets." blockLength="0">
    <group name="markets" id="1" description="markets, by id" dimensionType="groupSizeMax2000" blockLength="113">
      <field name="marketId" id="1" description="the market" type="u32"/>
      <field name="symbol" id="2" description="unique name of the market, such as AAPL-USD" type="ascii16"/>
      <field name="baseAssetId" id="3" description="asset that is traded" type="u32"/>
      <field name="quoteAssetId" id="4" description="asset in which prices are paid" type="u32"/>
      <field name="feeAccountId" id="5" description="account that receives the fees" type="u32"/>
      <field name="lotSize" id="6" description="size of one lot (minor units of the base asset)" type="u53"/>
      <field name="tickSize" id="7" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53"/>
      <field name="referencePriceTicks" id="8" description="middle of the price band, which then follows trades; 0 without a band (ticks)" type="u32"/>
      <field name="priceBandPpm" id="9" description="greatest distance of a price from the reference price; 0 for no band (millionths)" type="u32"/>
      <field name="minimumQuantityLots" id="10" description="smallest quantity of an order, at least 1 (lots)" type="u32"/>
      <field name="maximumQuantityLots" id="11" description="largest quantity of an order, at most 2^31 - 1 (lots)" type="u32"/>
      <field name="minimumNotional" id="12" description="smallest price times quantity of an order (minor units of the quote asset)" type="u53"/>
      <field name="maximumNotional" id="13" description="largest price times quantity of an order (minor units of the quote asset)" type="u53"/>
      <field name="openOrdersMax" id="14" description="number of open orders, across all markets, at which an account may rest no more orders here (orders)" type="u32"/>
      <field name="makerFeePpm" id="15" description="maker fee, as a fraction of price times quantity (millionths)" type="u32"/>
      <field name="takerFeePpm" id="16" description="taker fee, as a fraction of price times quantity (millionths)" type="u32"/>
      <field name="interruptionUs" id="17" description="duration of the auction that replaces a trade outside the price band; absent: orders outside the band are rejected (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="maximumPositionLots" id="18" description="largest amount of the base asset that an account may own, including its bids here; absent: no limit (lots)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="showsOrders" id="19" description="true to publish individual orders with their ids; absent: only price levels are published" type="bool" presence="optional" sinceVersion="2"/>
      <field name="unfilledOrdersMax" id="20" description="orders without a trade that an account may place within ten seconds, in all markets with such a limit; absent: no limit (orders)" type="u32Optional" presence="optional" sinceVersion="2"/>
    </group>
  </sbe:message>
  <sbe:message name="MarketState" id="50" description="Rules and state of a market." blockLength="130">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="symbol" id="2" description="unique name of the market, such as AAPL-USD" type="ascii16"/>
    <field name="baseAssetId" id="3" description="asset that is traded" type="u32"/>
    <field name="quoteAssetId" id="4" description="asset in which prices are paid" type="u32"/>
    <field name="feeAccountId" id="5" description="account that receives the fees" type="u32"/>
    <field name="lotSize" id="6" description="size of one lot (minor units of the base asset)" type="u53"/>
    <field name="tickSize" id="7" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53"/>
    <field name="referencePriceTicks" id="8" description="middle of the price band, which then follows trades; 0 without a band (ticks)" type="u32"/>
    <field name="priceBandPpm" id="9" description="greatest distance of a price from the reference price; 0 for no band (millionths)" type="u32"/>
    <field name="minimumQuantityLots" id="10" description="smallest quantity of an order, at least 1 (lots)" type="u32"/>
    <field name="maximumQuantityLots" id="11" description="largest quantity of an order, at most 2^31 - 1 (lots)" type="u32"/>
    <field name="minimumNotional" id="12" description="smallest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="maximumNotional" id="13" description="largest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="openOrdersMax" id="14" description="number of open orders, across all markets, at which an account may rest no more orders here (orders)" type="u32"/>
    <field name="makerFeePpm" id="15" description="maker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="takerFeePpm" id="16" description="taker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="lastPriceTicks" id="17" description="price of the last trade; 0 before the first (ticks)" type="u32"/>
    <field name="tradeCount" id="18" description="number of trades" type="u53"/>
    <field name="openOrderCount" id="19" description="number of open orders" type="u32"/>
    <field name="phase" id="20" description="current phase" type="MarketPhase"/>
    <field name="interruptionUs" id="21" description="duration of the auction that replaces a trade outside the price band; absent: orders outside the band are rejected (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="maximumPositionLots" id="22" description="largest amount of the base asset that an account may own, including its bids here; absent: no limit (lots)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="showsOrders" id="23" description="true to publish individual orders with their ids; absent: only price levels are published" type="bool" presence="optional" sinceVersion="2"/>
    <field name="unfilledOrdersMax" id="24" description="orders without a trade that an account may place within ten seconds, in all markets with such a limit; absent: no limit (orders)" type="u32Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="TradingHoursScheduled" id="51" description="The market trades in these hours." blockLength="45">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="opensAtUs" id="2" description="beginning of the trading hours (microseconds since 1970)" type="u53"/>
    <field name="closesAtUs" id="3" description="end of the trading hours (microseconds since 1970)" type="u53"/>
    <field name="isNew" id="4" description="false if these hours were already scheduled, and nothing has changed" type="bool"/>
    <field name="preOpenUs" id="5" description="length of the pre-open phase, which comes first; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="openingAuctionUs" id="6" description="length of the opening auction, which follows it; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="closingAuctionUs" id="7" description="length of the closing auction, which comes last; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="TradingHoursCancelled" id="52" description="The market no longer trades in these hours." blockLength="44">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="opensAtUs" id="2" description="beginning of the trading hours (microseconds since 1970)" type="u53"/>
    <field name="closesAtUs" id="3" description="end of the trading hours (microseconds since 1970)" type="u53"/>
    <field name="preOpenUs" id="4" description="length of the pre-open phase, which comes first; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="openingAuctionUs" id="5" description="length of the opening auction, which follows it; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="closingAuctionUs" id="6" description="length of the closing auction, which comes last; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="TradingHoursList" id="53" description="Trading hours of a market; none for one that is always open or stays closed." blockLength="5">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="phase" id="2" description="current phase" type="MarketPhase"/>
    <group name="hours" id="3" description="trading hours in order; the first may have begun" dimensionType="groupSizeMax1000" blockLength="40">
      <field name="opensAtUs" id="1" description="beginning of the trading hours (microseconds since 1970)" type="u53"/>
      <field name="closesAtUs" id="2" description="end of the trading hours (microseconds since 1970)" type="u53"/>
      <field name="preOpenUs" id="3" description="length of the pre-open phase, which comes first; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="openingAuctionUs" id="4" description="length of the opening auction, which follows it; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="closingAuctionUs" id="5" description="length of the closing auction, which comes last; absent for none (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    </group>
  </sbe:message>
  <sbe:message name="TradingHoursCleared" id="54" description="The market no longer has trading hours." sinceVersion="2" blockLength="5">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="phase" id="2" description="current phase" type="MarketPhase"/>
  </sbe:message>
  <sbe:message name="MarketHalted" id="55" description="The market is halted." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
  </sbe:message>
  <sbe:message name="MarketResumed" id="56" description="The market is no longer halted." sinceVersion="2" blockLength="5">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="phase" id="2" description="current phase" type="MarketPhase"/>
  </sbe:message>
  <sbe:message name="MarketPhaseSet" id="94" description="Current phase of the market. Outside the trading hours, and in their auctions, the requested phase has no effect." sinceVersion="2" blockLength="5">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="phase" id="2" description="current phase" type="MarketPhase"/>
  </sbe:message>
  <sbe:message name="AuctionState" id="95" description="Result that a market's auction would have if it ended now." sinceVersion="2" blockLength="25">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="priceTicks" id="2" description="price at which the largest quantity would trade; 0 if nothing would (ticks)" type="u32"/>
    <field name="quantityLots" id="3" description="quantity that would trade (lots)" type="u53"/>
    <field name="surplusLots" id="4" description="imbalance at this price: positive to buy, negative to sell (lots)" type="i53"/>
    <field name="phase" id="5" description="current phase" type="MarketPhase"/>
  </sbe:message>
  <sbe:message name="MarketChanged" id="57" description="New rules of the market." sinceVersion="2" blockLength="113">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="symbol" id="2" description="unique name of the market, such as AAPL-USD" type="ascii16"/>
    <field name="baseAssetId" id="3" description="asset that is traded" type="u32"/>
    <field name="quoteAssetId" id="4" description="asset in which prices are paid" type="u32"/>
    <field name="feeAccountId" id="5" description="account that receives the fees" type="u32"/>
    <field name="lotSize" id="6" description="size of one lot (minor units of the base asset)" type="u53"/>
    <field name="tickSize" id="7" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53"/>
    <field name="referencePriceTicks" id="8" description="middle of the price band, which then follows trades; 0 without a band (ticks)" type="u32"/>
    <field name="priceBandPpm" id="9" description="greatest distance of a price from the reference price; 0 for no band (millionths)" type="u32"/>
    <field name="minimumQuantityLots" id="10" description="smallest quantity of an order, at least 1 (lots)" type="u32"/>
    <field name="maximumQuantityLots" id="11" description="largest quantity of an order, at most 2^31 - 1 (lots)" type="u32"/>
    <field name="minimumNotional" id="12" description="smallest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="maximumNotional" id="13" description="largest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="openOrdersMax" id="14" description="number of open orders, across all markets, at which an account may rest no more orders here (orders)" type="u32"/>
    <field name="makerFeePpm" id="15" description="maker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="takerFeePpm" id="16" description="taker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="interruptionUs" id="17" description="duration of the auction that replaces a trade outside the price band; absent: orders outside the band are rejected (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="maximumPositionLots" id="18" description="largest amount of the base asset that an account may own, including its bids here; absent: no limit (lots)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="showsOrders" id="19" description="true to publish individual orders with their ids; absent: only price levels are published" type="bool" presence="optional" sinceVersion="2"/>
    <field name="unfilledOrdersMax" id="20" description="orders without a trade that an account may place within ten seconds, in all markets with such a limit; absent: no limit (orders)" type="u32Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="MarketOrdersCancelled" id="58" description="Orders of the market are cancelled." sinceVersion="2" blockLength="12">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="orderCount" id="2" description="number of cancelled orders" type="u32"/>
    <field name="openOrderCount" id="3" description="number of orders that are still open" type="u32"/>
  </sbe:message>
  <sbe:message name="OrderChecked" id="59" description="The order would be accepted." sinceVersion="2" blockLength="28">
    <field name="heldAmount" id="1" description="amount that would be held: of the quote asset for a buy, of the base asset for a sell (minor units)" type="u53"/>
    <field name="executedLots" id="2" description="quantity that would be executed at once (lots)" type="u32"/>
    <field name="quoteAmount" id="3" description="price times quantity (minor units of the quote asset)" type="u53"/>
    <field name="feeAmount" id="4" description="fee charged (minor units of the quote asset)" type="u53"/>
  </sbe:message>
  <sbe:message name="CancelAllAfterSet" id="90" description="Time at which the account's orders will be cancelled." sinceVersion="2" blockLength="12">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="cancelsAtUs" id="2" description="time of the cancellation; absent if it is disabled (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="OrderReplaced" id="91" description="Results of the cancellation and of the new order." sinceVersion="2" blockLength="58">
    <field name="cancelledLots" id="1" description="cancelled quantity; 0 if the order was no longer open (lots)" type="u32"/>
    <field name="placedRejection" id="2" description="code of the new order's rejection; 0 if it was accepted" type="u16"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="idOptional" presence="optional"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="quoteAmount" id="5" description="price times quantity (minor units of the quote asset)" type="u53"/>
    <field name="executedLots" id="6" description="executed quantity (lots)" type="u32"/>
    <field name="remainingLots" id="7" description="open quantity (lots)" type="u32"/>
    <field name="status" id="8" description="status of the new order after matching" type="OrderStatus" presence="optional"/>
    <field name="reason" id="9" description="reason for an immediate cancellation; absent if there was none" type="CancelReason" presence="optional"/>
    <field name="feeAmount" id="10" description="fee charged (minor units of the quote asset)" type="u53"/>
    <field name="furtherFillCount" id="11" description="number of trades that are not listed in the fills" type="u16"/>
    <field name="placedRejectionValue" id="12" description="number that explains that rejection; absent if it has none" type="i53Optional" presence="optional" sinceVersion="7"/>
    <group name="fills" id="13" description="first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them" dimensionType="groupSizeMax1000" blockLength="32">
      <field name="tradeId" id="1" description="number of the trade in its market, from 1" type="id"/>
      <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="3" description="quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="4" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="5" description="fee charged (minor units of the quote asset)" type="u53"/>
    </group>
    <data name="clientOrderName" id="14" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="DisconnectWatched" id="96" description="The connection is watched." sinceVersion="2" blockLength="12">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="connectionId" id="2" description="id of the connection, from the reply to CancelOnDisconnect" type="id"/>
  </sbe:message>
  <sbe:message name="TradeBustConfirmed" id="97" description="The trade is busted." sinceVersion="2" blockLength="28">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="tradeId" id="2" description="number of the trade in its market, from 1" type="id"/>
    <field name="priceTicks" id="3" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="4" description="quantity (lots)" type="u32"/>
    <field name="quoteAmount" id="5" description="price times quantity (minor units of the quote asset)" type="u53"/>
  </sbe:message>
  <sbe:message name="AccountTermsState" id="98" description="Terms of the account." sinceVersion="2" blockLength="17">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="groupId" id="2" description="group of accounts whose orders do not trade with each other, like those of one account; absent: none" type="u32Optional" presence="optional"/>
    <field name="makerFeePpm" id="3" description="maker fee, as a fraction of price times quantity; absent: the market's fee (millionths)" type="u32Optional" presence="optional"/>
    <field name="takerFeePpm" id="4" description="taker fee, as a fraction of price times quantity; absent: the market's fee (millionths)" type="u32Optional" presence="optional"/>
    <field name="tellsBalances" id="5" description="true to publish the account's balances to its owner after each command in which it trades; absent: only fills are published" type="bool" presence="optional"/>
  </sbe:message>
  <sbe:message name="BookOrderList" id="99" description="Individual orders of a book: bids, then offers, each in price-time priority; at most 10,000 per side." sinceVersion="2" blockLength="4">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <group name="orders" id="2" description="orders, in order of priority" dimensionType="groupSizeMax20000" blockLength="17">
      <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
      <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="3" description="visible quantity (lots)" type="u32"/>
      <field name="side" id="4" description="buy or sell" type="Side"/>
    </group>
  </sbe:message>
  <sbe:message name="QuotePlaced" id="92" description="Result of the quote. A rejected side has the code of its rejection." sinceVersion="2" blockLength="40">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="bidOrderId" id="2" description="the bid" type="idOptional" presence="optional"/>
    <field name="bidRejection" id="3" description="code of the bid's rejection; 0 if there was none" type="u16"/>
    <field name="offerOrderId" id="4" description="the offer" type="idOptional" presence="optional"/>
    <field name="offerRejection" id="5" description="code of the offer's rejection; 0 if there was none" type="u16"/>
    <field name="bidRejectionValue" id="6" description="number that explains that rejection; absent if it has none" type="i53Optional" presence="optional" sinceVersion="7"/>
    <field name="offerRejectionValue" id="7" description="number that explains that rejection; absent if it has none" type="i53Optional" presence="optional" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="BracketPlaced" id="93" description="The entry order and its two legs; the legs are absent if the entry was cancelled immediately." sinceVersion="2" blockLength="67">
    <field name="orderId" id="1" description="exchange's id of the order" type="id"/>
    <field name="takeProfitOrderId" id="2" description="the take-profit leg" type="idOptional" presence="optional"/>
    <field name="takeProfitRejection" id="3" description="code of that order's rejection; 0 if there was none" type="u16"/>
    <field name="stopOrderId" id="4" description="the stop-loss leg" type="idOptional" presence="optional"/>
    <field name="stopRejection" id="5" description="code of that order's rejection; 0 if there was none" type="u16"/>
    <field name="executedLots" id="6" description="executed quantity (lots)" type="u32"/>
    <field name="quoteAmount" id="7" description="price times quantity (minor units of the quote asset)" type="u53"/>
    <field name="feeAmount" id="8" description="fee charged (minor units of the quote asset)" type="u53"/>
    <field name="status" id="9" description="status of the entry order after matching" type="OrderStatus"/>
    <field name="furtherFillCount" id="10" description="number of trades that are not listed in the fills" type="u16"/>
    <field name="takeProfitRejectionValue" id="11" description="number that explains that rejection; absent if it has none" type="i53Optional" presence="optional" sinceVersion="7"/>
    <field name="stopRejectionValue" id="12" description="number that explains that rejection; absent if it has none" type="i53Optional" presence="optional" sinceVersion="7"/>
    <group name="fills" id="13" description="first 1,000 trades of the immediate execution; a repeated command returns them while the exchange remembers them" dimensionType="groupSizeMax1000" blockLength="32">
      <field name="tradeId" id="1" description="number of the trade in its market, from 1" type="id"/>
      <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
      <field name="quantityLots" id="3" description="quantity (lots)" type="u32"/>
      <field name="quoteAmount" id="4" description="price times quantity (minor units of the quote asset)" type="u53"/>
      <field name="feeAmount" id="5" description="fee charged (minor units of the quote asset)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="WorkedOrderState" id="124" description="State of an algo order." sinceVersion="3" blockLength="65">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="workedOrderId" id="2" description="id of the algo order" type="id"/>
    <field name="marketId" id="3" description="the market" type="u32"/>
    <field name="side" id="4" description="buy or sell" type="Side"/>
    <field name="isOver" id="5" description="true if no more child orders follow, and no order of a ladder is open" type="bool"/>
    <field name="isCancelled" id="6" description="true if the order was cancelled before its last child order" type="bool"/>
    <field name="quantityLots" id="7" description="total quantity of all child orders (lots)" type="u32"/>
    <field name="partCount" id="8" description="number of child orders" type="u32"/>
    <field name="placedCount" id="9" description="number of child orders that have come due" type="u32"/>
    <field name="remainingLots" id="10" description="quantity that may still trade (lots)" type="u32"/>
    <field name="executedLots" id="11" description="executed quantity; absent for a ladder, whose orders have their own (lots)" type="u32Optional" presence="optional"/>
    <field name="rejection" id="12" description="rejection code of the last child order; 0 if there was none" type="u16"/>
    <field name="priceTicks" id="13" description="limit price, or the first price of a ladder; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
    <field name="toPriceTicks" id="14" description="last price of a ladder; absent for a TWAP order (ticks)" type="u32Optional" presence="optional"/>
    <field name="durationUs" id="15" description="time over which the child orders are spread (microseconds)" type="u53Optional" presence="optional"/>
    <field name="beganAtUs" id="16" description="time of the first child order (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="WorkedOrderList" id="125" description="Algo orders of an account." sinceVersion="3" blockLength="4">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <group name="orders" id="2" description="algo orders, newest first" dimensionType="groupSizeMax100" blockLength="61">
      <field name="workedOrderId" id="1" description="id of the algo order" type="id"/>
      <field name="marketId" id="2" description="the market" type="u32"/>
      <field name="side" id="3" description="buy or sell" type="Side"/>
      <field name="isOver" id="4" description="true if no more child orders follow, and no order of a ladder is open" type="bool"/>
      <field name="isCancelled" id="5" description="true if the order was cancelled before its last child order" type="bool"/>
      <field name="quantityLots" id="6" description="total quantity of all child orders (lots)" type="u32"/>
      <field name="partCount" id="7" description="number of child orders" type="u32"/>
      <field name="placedCount" id="8" description="number of child orders that have come due" type="u32"/>
      <field name="remainingLots" id="9" description="quantity that may still trade (lots)" type="u32"/>
      <field name="executedLots" id="10" description="executed quantity; absent for a ladder, whose orders have their own (lots)" type="u32Optional" presence="optional"/>
      <field name="rejection" id="11" description="rejection code of the last child order; 0 if there was none" type="u16"/>
      <field name="priceTicks" id="12" description="limit price, or the first price of a ladder; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
      <field name="toPriceTicks" id="13" description="last price of a ladder; absent for a TWAP order (ticks)" type="u32Optional" presence="optional"/>
      <field name="durationUs" id="14" description="time over which the child orders are spread (microseconds)" type="u53Optional" presence="optional"/>
      <field name="beganAtUs" id="15" description="time of the first child order (microseconds since 1970)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="MarketAdded" id="60" description="A market was opened." blockLength="40">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="symbol" id="2" description="symbol of the market, such as AAPL-USD" type="ascii16"/>
    <field name="baseAssetId" id="3" description="asset that is traded" type="u32" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="quoteAssetId" id="4" description="asset in which prices are paid" type="u32" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="feeAccountId" id="5" description="account that receives the fees" type="u32" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="lotSize" id="6" description="size of one lot (minor units of the base asset)" type="u53" sinceVersion="2"><?lockstep fallback="0"?></field>
  </sbe:message>
  <sbe:message name="TradeExecuted" id="61" description="Two orders have traded." blockLength="29">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
    <field name="tradeId" id="3" description="number of the trade in its market, from 1" type="id"/>
    <field name="timeUs" id="4" description="cluster time (microseconds since 1970)" type="u53"/>
    <field name="quantityLots" id="5" description="quantity (lots)" type="u32"/>
    <field name="takerSide" id="6" description="side of the incoming order" type="Side"/>
  </sbe:message>
  <sbe:message name="BookLevelChanged" id="62" description="New state of a price level; a quantity of 0 removes the level." blockLength="29">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
    <field name="sequence" id="3" description="number of the last book change in the market, from 1 (changes)" type="u53"/>
    <field name="quantityLots" id="4" description="lots of all orders at this price (lots)" type="u53"/>
    <field name="orderCount" id="5" description="number of orders at this price" type="u32"/>
    <field name="side" id="6" description="buy or sell" type="Side"/>
  </sbe:message>
  <sbe:message name="TopOfBookChanged" id="63" description="New best bid and best offer, after the book change with this sequence." blockLength="36">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="sequence" id="2" description="number of the last book change in the market, from 1 (changes)" type="u53"/>
    <field name="bidPriceTicks" id="3" description="best bid; 0 if there is none (ticks)" type="u32"/>
    <field name="offerPriceTicks" id="4" description="best offer; 0 if there is none (ticks)" type="u32"/>
    <field name="bidQuantityLots" id="5" description="quantity at the best bid (lots)" type="u53"/>
    <field name="offerQuantityLots" id="6" description="quantity at the best offer (lots)" type="u53"/>
  </sbe:message>
  <sbe:message name="OrderAccepted" id="64" description="An order was accepted; the events of its immediate execution follow." blockLength="65">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="priceTicks" id="5" description="price (ticks)" type="u32Optional" presence="optional"/>
    <field name="quantityLots" id="6" description="quantity (lots)" type="u32"/>
    <field name="side" id="7" description="buy or sell" type="Side"/>
    <field name="type" id="8" description="limit or market" type="OrderType"/>
    <field name="timeInForce" id="9" description="time in force" type="TimeInForce"/>
    <field name="selfTradePrevention" id="10" description="self-trade prevention mode" type="SelfTradePrevention" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="postOnly" id="11" description="true if the order may only be a maker" type="bool" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="expiresAtUs" id="12" description="expiry of the order (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="status" id="13" description="waiting, if the order is not in the book yet; absent for other orders" type="OrderStatus" presence="optional" sinceVersion="7"/>
    <field name="trigger" id="14" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="9"/>
    <field name="triggerPriceTicks" id="15" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="trailingTicks" id="16" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="visibleLots" id="17" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="validFor" id="18" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="9"/>
    <field name="trailsFromPriceTicks" id="19" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="triggerSide" id="20" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="9"/>
    <data name="customFields" id="21" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
    <data name="clientOrderName" id="22" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OrderFilled" id="65" description="An order was partially or completely filled." blockLength="90">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="tradeId" id="5" description="number of the trade in its market, from 1" type="id"/>
    <field name="quoteAmount" id="6" description="price times quantity (minor units of the quote asset)" type="u53"/>
    <field name="feeAmount" id="7" description="fee charged (minor units of the quote asset)" type="u53"/>
    <field name="priceTicks" id="8" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="9" description="quantity (lots)" type="u32"/>
    <field name="remainingLots" id="10" description="open quantity (lots)" type="u32"/>
    <field name="side" id="11" description="buy or sell" type="Side"/>
    <field name="liquidity" id="12" description="maker or taker" type="Liquidity"/>
    <field name="timeUs" id="13" description="cluster time (microseconds since 1970)" type="u53" sinceVersion="2"><?lockstep fallback="0"?></field>
    <field name="rebateAmount" id="14" description="rebate that an extension has paid; absent if there was none (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="4"/>
    <field name="executedLots" id="15" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="executedAmount" id="16" description="price times quantity of all its fills so far (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="9"/>
    <data name="customFields" id="17" description="values of the fields that extensions add to orders" type="utf8Max1024" sinceVersion="4"/>
    <data name="clientOrderName" id="18" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OrderCancelled" id="66" description="The open quantity of an order was cancelled." blockLength="33">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="cancelledLots" id="5" description="cancelled quantity (lots)" type="u32"/>
    <field name="reason" id="6" description="reason for the cancellation" type="CancelReason"/>
    <field name="executedLots" id="7" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <data name="clientOrderName" id="8" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OrderExpired" id="67" description="An order has expired; its open quantity was cancelled." blockLength="32">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="cancelledLots" id="5" description="cancelled quantity (lots)" type="u32"/>
    <field name="executedLots" id="6" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <data name="clientOrderName" id="7" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OrderAmended" id="68" description="The price, the quantity or another term of an order has changed." blockLength="70">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="priceTicks" id="5" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="6" description="quantity (lots)" type="u32"/>
    <field name="remainingLots" id="7" description="open quantity (lots)" type="u32"/>
    <field name="keptPriority" id="8" description="true if the order kept its priority" type="bool"/>
    <field name="status" id="9" description="waiting, if the order is not in the book yet; absent for other orders" type="OrderStatus" presence="optional" sinceVersion="7"/>
    <field name="reason" id="10" description="reason for which a rule has lowered the quantity; absent if the order has the terms that its client or its bracket gave it" type="CancelReason" presence="optional" sinceVersion="7"/>
    <field name="executedLots" id="11" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="expiresAtUs" id="12" description="expiry of the order (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="9"/>
    <field name="trigger" id="13" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="9"/>
    <field name="triggerPriceTicks" id="14" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="trailingTicks" id="15" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="visibleLots" id="16" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="validFor" id="17" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="9"/>
    <field name="trailsFromPriceTicks" id="18" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="triggerSide" id="19" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="9"/>
    <data name="clientOrderName" id="20" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="SelfTradePrevented" id="69" description="Two orders of the account matched and did not trade; the events of their changes follow." blockLength="56">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="the incoming order" type="id"/>
    <field name="restingOrderId" id="4" description="the resting order" type="id"/>
    <field name="priceTicks" id="5" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="6" description="quantity that would have traded (lots)" type="u32"/>
    <field name="restingRemainingLots" id="7" description="open quantity of the resting order afterwards (lots)" type="u32"/>
    <field name="remainingLots" id="8" description="open quantity of the incoming order afterwards (lots)" type="u32"/>
    <field name="clientOrderId" id="9" description="client's id of the incoming order" type="idOptional" presence="optional" sinceVersion="7"/>
    <field name="executedLots" id="10" description="quantity that the incoming order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="openLots" id="11" description="open quantity of the incoming order until the changes that follow (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <data name="clientOrderName" id="12" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="MarketPhaseChanged" id="70" description="The phase of a market has changed: it opened, closed, was halted, or holds an auction." blockLength="13">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="untilUs" id="2" description="time of the next change; absent if none is planned (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="phase" id="3" description="new phase" type="MarketPhase"/>
  </sbe:message>
  <sbe:message name="MarketRulesChanged" id="71" description="An operator has changed a market's rules. The event has all of them." sinceVersion="2" blockLength="113">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="symbol" id="2" description="unique name of the market, such as AAPL-USD" type="ascii16"/>
    <field name="baseAssetId" id="3" description="asset that is traded" type="u32"/>
    <field name="quoteAssetId" id="4" description="asset in which prices are paid" type="u32"/>
    <field name="feeAccountId" id="5" description="account that receives the fees" type="u32"/>
    <field name="lotSize" id="6" description="size of one lot (minor units of the base asset)" type="u53"/>
    <field name="tickSize" id="7" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53"/>
    <field name="referencePriceTicks" id="8" description="middle of the price band, which then follows trades; 0 without a band (ticks)" type="u32"/>
    <field name="priceBandPpm" id="9" description="greatest distance of a price from the reference price; 0 for no band (millionths)" type="u32"/>
    <field name="minimumQuantityLots" id="10" description="smallest quantity of an order, at least 1 (lots)" type="u32"/>
    <field name="maximumQuantityLots" id="11" description="largest quantity of an order, at most 2^31 - 1 (lots)" type="u32"/>
    <field name="minimumNotional" id="12" description="smallest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="maximumNotional" id="13" description="largest price times quantity of an order (minor units of the quote asset)" type="u53"/>
    <field name="openOrdersMax" id="14" description="number of open orders, across all markets, at which an account may rest no more orders here (orders)" type="u32"/>
    <field name="makerFeePpm" id="15" description="maker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="takerFeePpm" id="16" description="taker fee, as a fraction of price times quantity (millionths)" type="u32"/>
    <field name="interruptionUs" id="17" description="duration of the auction that replaces a trade outside the price band; absent: orders outside the band are rejected (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="maximumPositionLots" id="18" description="largest amount of the base asset that an account may own, including its bids here; absent: no limit (lots)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="showsOrders" id="19" description="true to publish individual orders with their ids; absent: only price levels are published" type="bool" presence="optional" sinceVersion="2"/>
    <field name="unfilledOrdersMax" id="20" description="orders without a trade that an account may place within ten seconds, in all markets with such a limit; absent: no limit (orders)" type="u32Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="IndicativePriceChanged" id="75" description="Indicative result of an auction if it ended now. Published several times a second while orders are collected." sinceVersion="2" blockLength="24">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="priceTicks" id="2" description="price at which the largest quantity would trade; 0 if nothing would (ticks)" type="u32"/>
    <field name="quantityLots" id="3" description="quantity that would trade (lots)" type="u53"/>
    <field name="surplusLots" id="4" description="imbalance at this price: positive to buy, negative to sell (lots)" type="i53"/>
  </sbe:message>
  <sbe:message name="MarketDelisted" id="79" description="A market was delisted; its symbol is free." sinceVersion="2" blockLength="28">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="tickSize" id="2" description="amount that one tick adds to the price of one lot (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="4"/>
    <field name="symbol" id="3" description="unique name of the market, such as AAPL-USD" type="ascii16Optional" presence="optional" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="TradeBusted" id="77" description="An operator has busted a trade." sinceVersion="2" blockLength="28">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="tradeId" id="2" description="number of the trade in its market, from 1" type="id"/>
    <field name="priceTicks" id="3" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="4" description="quantity (lots)" type="u32"/>
    <field name="timeUs" id="5" description="cluster time (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="FillBusted" id="78" description="An operator has busted a fill: lots, money and fee were returned. The order stays as it is." sinceVersion="2" blockLength="82">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="tradeId" id="4" description="number of the trade in its market, from 1" type="id"/>
    <field name="quoteAmount" id="5" description="price times quantity (minor units of the quote asset)" type="u53"/>
    <field name="feeAmount" id="6" description="fee charged (minor units of the quote asset)" type="u53"/>
    <field name="priceTicks" id="7" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="8" description="quantity (lots)" type="u32"/>
    <field name="side" id="9" description="buy or sell" type="Side"/>
    <field name="timeUs" id="10" description="cluster time (microseconds since 1970)" type="u53"/>
    <field name="rebateAmount" id="11" description="rebate that an extension has paid; absent if there was none (minor units of the quote asset)" type="u53Optional" presence="optional" sinceVersion="4"/>
    <field name="clientOrderId" id="12" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional" sinceVersion="7"/>
    <field name="status" id="13" description="current status; absent, like the order's other fields, if it is closed and no longer remembered" type="OrderStatus" presence="optional" sinceVersion="7"/>
    <field name="executedLots" id="14" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="remainingLots" id="15" description="open quantity (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <data name="clientOrderName" id="16" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="BalanceTraded" id="112" description="Balance of an account in an asset after a command in which it traded, if the account's terms ask for this event." sinceVersion="2" blockLength="36">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="assetId" id="3" description="one of the market's two assets" type="u32"/>
    <field name="free" id="4" description="amount that the account may spend or hold (minor units of the asset)" type="u53"/>
    <field name="held" id="5" description="amount held for orders and holds (minor units of the asset)" type="u53"/>
    <field name="timeUs" id="6" description="cluster time (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="BookOrderChanged" id="110" description="New state of an order, in an order-by-order book; a quantity of 0 removes the order." sinceVersion="2" blockLength="22">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="orderId" id="2" description="exchange's id of the order" type="id"/>
    <field name="priceTicks" id="3" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="4" description="visible quantity (lots)" type="u32"/>
    <field name="side" id="5" description="buy or sell" type="Side"/>
    <field name="isLast" id="6" description="true if the order is now the last one at its price" type="bool"/>
  </sbe:message>
  <sbe:message name="BookChecked" id="111" description="Checksum of the book after the change with this sequence, for comparison with a copy. Published with each 4,096th change." sinceVersion="2" blockLength="16">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="sequence" id="2" description="number of the last book change in the market, from 1 (changes)" type="u53"/>
    <field name="checksum" id="3" description="CRC-32 of the ten best levels of both sides, as text: bid:lots:offer:lots:bid:lots…" type="u32"/>
  </sbe:message>
  <sbe:message name="AuctionTraded" id="76" description="An auction has ended with a price. The events of its trades follow, as for other trades." sinceVersion="2" blockLength="16">
    <field name="marketId" id="1" description="the market" type="u32"/>
    <field name="priceTicks" id="2" description="price (ticks)" type="u32"/>
    <field name="quantityLots" id="3" description="traded quantity (lots)" type="u53"/>
  </sbe:message>
  <sbe:message name="OrderWaits" id="72" description="An order waits for its trigger: it was just accepted or amended, or is a bracket leg that waits again." sinceVersion="2" blockLength="67">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="trigger" id="5" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="2"/>
    <field name="triggerPriceTicks" id="6" description="last price that triggers the order (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="trailingTicks" id="7" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="visibleLots" id="8" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="validFor" id="9" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="2"/>
    <field name="trailsFromPriceTicks" id="10" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="triggerSide" id="11" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="3"/>
    <field name="executedLots" id="12" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="remainingLots" id="13" description="open quantity (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="priceTicks" id="14" description="price (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="quantityLots" id="15" description="quantity (lots)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="expiresAtUs" id="16" description="expiry of the order (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="9"/>
    <data name="clientOrderName" id="17" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OrderTriggered" id="73" description="A waiting order enters the market, usually because a trade has triggered it; the events of its immediate execution follow." sinceVersion="2" blockLength="67">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="triggerPriceTicks" id="5" description="price (ticks)" type="u32"/>
    <field name="executedLots" id="6" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="remainingLots" id="7" description="open quantity (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="priceTicks" id="8" description="price (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="quantityLots" id="9" description="quantity (lots)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="expiresAtUs" id="10" description="expiry of the order (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="9"/>
    <field name="trigger" id="11" description="kind of price movement that the order waits for; absent: it does not wait" type="Trigger" presence="optional" sinceVersion="9"/>
    <field name="trailingTicks" id="12" description="distance at which the trigger price trails the last price; it never moves back (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="visibleLots" id="13" description="visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all (lots)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="validFor" id="14" description="part of the day in which the order is valid; absent: all" type="Validity" presence="optional" sinceVersion="9"/>
    <field name="trailsFromPriceTicks" id="15" description="activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately (ticks)" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="triggerSide" id="16" description="side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does" type="Side" presence="optional" sinceVersion="9"/>
    <data name="clientOrderName" id="17" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OrderTrailed" id="133" description="The trigger price of a trailing order has moved. Published at most four times a second." sinceVersion="9" blockLength="36">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="triggerPriceTicks" id="5" description="new trigger price; absent if a bust has undone the order's activation (ticks)" type="u32Optional" presence="optional"/>
    <field name="executedLots" id="6" description="quantity that the order has executed so far (lots)" type="u32"/>
    <field name="remainingLots" id="7" description="open quantity (lots)" type="u32"/>
    <data name="clientOrderName" id="8" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="OrderRejected" id="130" description="An extension has rejected a triggered order; the event of its cancellation follows." sinceVersion="4" blockLength="42">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="value" id="5" description="number that explains the rejection" type="i53Optional" presence="optional"/>
    <field name="rejection" id="6" description="code of the rejection" type="u16"/>
    <field name="executedLots" id="7" description="quantity that the order has executed so far (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <field name="remainingLots" id="8" description="open quantity (lots)" type="u32Optional" presence="optional" sinceVersion="7"/>
    <data name="code" id="9" description="name of the rejection, as in a response: DAILY_LIMIT_EXCEEDED" type="utf8Max200"/>
    <data name="clientOrderName" id="10" description="client's name for the order, besides its id; absent if it has none" type="utf8Max36" sinceVersion="7"/>
  </sbe:message>
  <sbe:message name="OrderNamed" id="74" description="Client's name for the order with this id; the event of its acceptance follows." sinceVersion="2" blockLength="48">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="clientOrderId" id="2" description="client's id of the order" type="id"/>
    <field name="name" id="3" description="client's name for the order" type="ascii36"/>
  </sbe:message>
  <sbe:message name="OrderNoted" id="113" description="Client's note on an order; the event of its acceptance follows." sinceVersion="2" blockLength="88">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="marketId" id="2" description="the market" type="u32"/>
    <field name="orderId" id="3" description="exchange's id of the order" type="id"/>
    <field name="clientOrderId" id="4" description="client's id of the order, unique in the account, not 0" type="idOptional" presence="optional"/>
    <field name="note" id="5" description="text as the client has written it" type="ascii64"/>
  </sbe:message>
  <sbe:message name="WorkedOrderChanged" id="126" description="An algo order has started, a child order came due, or the algo order has ended. A ladder's trades are reported only as events of its child orders." sinceVersion="3" blockLength="65">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="workedOrderId" id="2" description="id of the algo order" type="id"/>
    <field name="marketId" id="3" description="the market" type="u32"/>
    <field name="side" id="4" description="buy or sell" type="Side"/>
    <field name="isOver" id="5" description="true if no more child orders follow, and no order of a ladder is open" type="bool"/>
    <field name="isCancelled" id="6" description="true if the order was cancelled before its last child order" type="bool"/>
    <field name="quantityLots" id="7" description="total quantity of all child orders (lots)" type="u32"/>
    <field name="partCount" id="8" description="number of child orders" type="u32"/>
    <field name="placedCount" id="9" description="number of child orders that have come due" type="u32"/>
    <field name="remainingLots" id="10" description="quantity that may still trade (lots)" type="u32"/>
    <field name="executedLots" id="11" description="executed quantity; absent for a ladder, whose orders have their own (lots)" type="u32Optional" presence="optional"/>
    <field name="rejection" id="12" description="rejection code of the last child order; 0 if there was none" type="u16"/>
    <field name="priceTicks" id="13" description="limit price, or the first price of a ladder; absent for market orders (ticks)" type="u32Optional" presence="optional"/>
    <field name="toPriceTicks" id="14" description="last price of a ladder; absent for a TWAP order (ticks)" type="u32Optional" presence="optional"/>
    <field name="durationUs" id="15" description="time over which the child orders are spread (microseconds)" type="u53Optional" presence="optional"/>
    <field name="beganAtUs" id="16" description="time of the first child order (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="Rejected" id="65535" description="The service rejected the request. Nothing has changed." blockLength="16">
    <field name="code" id="1" description="reason, one of RejectionCode" type="u16"/>
    <field name="value" id="2" description="number that explains the rejection; see the code" type="i53Optional" offset="8" presence="optional"/>
  </sbe:message>
</sbe:messageSchema>
