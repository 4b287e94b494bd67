<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by npm run generate from ticketing-history-contract.ts. Do not edit. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="ticketing-history" id="13" version="9" description="Box office sales: orders, tickets with their buyers, takings of shows, and the venue's receipts." byteOrder="littleEndian" headerType="messageHeader">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <type name="u32" primitiveType="uint32" maxValue="4294967295"/>
    <type name="u16Optional" primitiveType="uint16" presence="optional"/>
    <type name="ascii32Optional" primitiveType="char" length="32" presence="optional" characterEncoding="US-ASCII"/>
    <type name="text8Optional" primitiveType="char" length="8" presence="optional" characterEncoding="UTF-8" sinceVersion="3"/>
    <type name="u32Optional" primitiveType="uint32" presence="optional"/>
    <type name="u53Optional" primitiveType="uint64" presence="optional" maxValue="9007199254740991"/>
    <type name="ascii40Optional" primitiveType="char" length="40" presence="optional" characterEncoding="US-ASCII"/>
    <enum name="bool" encodingType="uint8" semanticType="Boolean">
      <validValue name="False">0</validValue>
      <validValue name="True">1</validValue>
    </enum>
    <composite name="utf8Max300">
      <type name="length" primitiveType="uint32" maxValue="300"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="id" primitiveType="uint64" maxValue="9007199254740991" semanticType="id"/>
    <type name="idOptional" primitiveType="uint64" presence="optional" maxValue="9007199254740991" semanticType="id"/>
    <type name="u53" primitiveType="uint64" maxValue="9007199254740991"/>
    <composite name="groupSizeMax100">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="100"/>
    </composite>
    <composite name="groupSizeMax1000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="1000"/>
    </composite>
    <type name="text8" primitiveType="char" length="8" characterEncoding="UTF-8" sinceVersion="3"/>
    <type name="u8Optional" primitiveType="uint8" presence="optional"/>
    <composite name="utf8Max188">
      <type name="length" primitiveType="uint32" maxValue="188"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max4096">
      <type name="length" primitiveType="uint32" maxValue="4096"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max210">
      <type name="length" primitiveType="uint32" maxValue="210"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="i53" primitiveType="int64" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <type name="u8" primitiveType="uint8" maxValue="255"/>
    <composite name="utf8Max643">
      <type name="length" primitiveType="uint32" maxValue="643"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax65000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="65000"/>
    </composite>
    <composite name="utf8Max100">
      <type name="length" primitiveType="uint32" maxValue="100"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax200">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="200"/>
    </composite>
    <type name="u16" primitiveType="uint16" maxValue="65535"/>
    <composite name="utf8Max394">
      <type name="length" primitiveType="uint32" maxValue="394"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax500">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="500"/>
    </composite>
    <type name="ascii16Optional" primitiveType="char" length="16" presence="optional" characterEncoding="US-ASCII"/>
    <type name="ascii20" primitiveType="char" length="20" characterEncoding="US-ASCII"/>
    <composite name="utf8Max800">
      <type name="length" primitiveType="uint32" maxValue="800"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max34">
      <type name="length" primitiveType="uint32" maxValue="34"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max140">
      <type name="length" primitiveType="uint32" maxValue="140"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max60000">
      <type name="length" primitiveType="uint32" maxValue="60000"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax300">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="300"/>
    </composite>
    <type name="i53Optional" primitiveType="int64" presence="optional" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <enum name="TicketStatus" encodingType="uint8">
      <validValue name="Valid" description="admits one person">1</validValue>
      <validValue name="Refunded" description="refunded, and no longer valid">2</validValue>
    </enum>
    <enum name="PaymentWay" encodingType="uint8">
      <validValue name="Account" description="through the customer's account">1</validValue>
      <validValue name="Cash" description="in cash at the box office">2</validValue>
      <validValue name="Card" description="through the payment service">3</validValue>
      <validValue name="Terminal" description="at the box office's card terminal">4</validValue>
      <validValue name="Transfer" description="by bank transfer">5</validValue>
      <validValue name="Prepaid" description="from an account of an extension, such as a gift card">6</validValue>
    </enum>
    <enum name="OrderStep" encodingType="uint8">
      <validValue name="Migrated" description="tickets from before version 4 became an order">1</validValue>
      <validValue name="PaymentRequested" description="the buyer was asked to pay by card">2</validValue>
      <validValue name="Invoiced" description="the box office issued an invoice">3</validValue>
      <validValue name="Reserved" description="the seats are reserved until a payment date">4</validValue>
      <validValue name="PaymentFailed" description="the payment failed, or the invoice was cancelled">5</validValue>
      <validValue name="Paid" description="the venue took money">6</validValue>
      <validValue name="Issued" description="tickets were issued">7</validValue>
      <validValue name="Exchanged" description="tickets were exchanged for other seats">8</validValue>
      <validValue name="TransferredOut" description="tickets went to another order, as a gift or by resale">9</validValue>
      <validValue name="TransferredIn" description="tickets came from another order">10</validValue>
      <validValue name="Returned" description="tickets were returned and are no longer valid">11</validValue>
      <validValue name="Refunded" description="the venue booked a refund">12</validValue>
      <validValue name="RefundPaid" description="a refund to a card or a bank account was paid">13</validValue>
      <validValue name="RefundFailed" description="a refund came back, and the box office has to pay it">14</validValue>
      <validValue name="Admitted" description="tickets were checked in">15</validValue>
      <validValue name="CheckedOut" description="tickets were checked out">16</validValue>
      <validValue name="BuyerChanged" description="the name or email address was changed">17</validValue>
      <validValue name="BuyerErased" description="the name and email address were erased">18</validValue>
      <validValue name="EmailSent" description="the mail server accepted an email">19</validValue>
      <validValue name="EmailFailed" description="an email could not be delivered">20</validValue>
      <validValue name="PaymentReversed" description="a payment was taken out of the books">21</validValue>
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
      <validValue name="UnknownShow" description="Show {value} does not exist.">110</validValue>
      <validValue name="UnknownOrder" description="Order {value} does not exist.">111</validValue>
      <validValue name="UnknownDocument" description="The account has no such invoice or credit note.">113</validValue>
      <validValue name="SearchTooShort" description="Type at least {value} letters of the name.">112</validValue>
      <validValue name="TooManyRows" description="The answer would have more than {value} rows.">114</validValue>
    </enum>
  </types>
  <sbe:message name="SoldTickets" id="1" description="Lists the tickets of a show by their places, refunded ones included. With `status=valid` the list serves entry checks." blockLength="57">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="cursor" id="3" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="status" id="4" description="only tickets with this status" type="TicketStatus" presence="optional"/>
    <field name="sectionNumber" id="5" description="only tickets of this section of the chart" type="u16Optional" presence="optional"/>
    <field name="rowName" id="6" description="only tickets of rows with this name" type="text8Optional" presence="optional"/>
    <field name="label" id="7" description="only tickets of seats with this name" type="text8Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="AccountTickets" id="2" description="Lists all tickets that an account has bought, newest first." blockLength="42">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="cursor" id="3" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="showId" id="4" description="only tickets of this show" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="ShowSales" id="3" description="Sums the sales of a show by day and category, the newest day first." blockLength="60">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="fromUs" id="2" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="3" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="timeZone" id="4" description="time zone that defines the days, such as Europe/Berlin; UTC by default" type="ascii40Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Receipts" id="4" description="Lists the receipts of an account in the order of their numbers." sinceVersion="3" blockLength="55">
    <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="cursor" id="3" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="fromUs" id="4" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="5" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="isNewestFirst" id="6" description="true for the opposite order" type="bool" presence="optional"/>
  </sbe:message>
  <sbe:message name="ReceiptSums" id="5" description="Sums the receipts of an account by tax rate and payment method." sinceVersion="3" blockLength="20">
    <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
    <field name="fromUs" id="2" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="3" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="ClerkCash" id="6" description="Sums what each clerk took and paid at the box office." sinceVersion="3" blockLength="16">
    <field name="fromUs" id="1" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="2" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="CustomerReceipts" id="7" description="Lists the receipts of a customer, newest first." sinceVersion="3" blockLength="38">
    <field name="accountId" id="1" description="the customer's account" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="cursor" id="3" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="WrittenInvoices" id="8" description="Lists the lines of the invoices that an account has issued or cancelled, oldest first." sinceVersion="3" blockLength="54">
    <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="cursor" id="3" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="fromUs" id="4" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="5" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Payees" id="9" description="Lists the accounts that have receipts or invoices." sinceVersion="3" blockLength="0"/>
  <sbe:message name="PastShow" id="10" description="Returns name and date of a show that has left memory." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="FindOrders" id="11" description="Finds orders of all shows by their number, a ticket's number or code, or parts of the buyer's name and email address. Lists the newest first." sinceVersion="4" blockLength="34">
    <field name="pageSize" id="1" description="maximum number of orders in the page, 1 to 1,000; no page has more than 100" type="u16Optional" presence="optional"/>
    <field name="cursor" id="2" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <data name="text" id="3" description="words to find, in any order and regardless of case and accents; empty for all orders" type="utf8Max300"/>
  </sbe:message>
  <sbe:message name="OrderRecord" id="12" description="Returns an order with its tickets, receipts and timeline, also after its shows have left memory." sinceVersion="4" blockLength="8">
    <field name="orderId" id="1" description="order id" type="id"/>
  </sbe:message>
  <sbe:message name="FindGuests" id="13" description="Finds the valid tickets of a show by parts of the buyer's name, the whole email address, or the number of the order or a ticket, for the door." sinceVersion="4" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
    <data name="text" id="2" description="parts of the name, with at least two letters; or an address, or a number" type="utf8Max300"/>
  </sbe:message>
  <sbe:message name="IssuedDocuments" id="14" description="Lists the invoices and credit notes of an account, oldest first." sinceVersion="6" blockLength="54">
    <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="cursor" id="3" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
    <field name="fromUs" id="4" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="5" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="InvoiceDocuments" id="15" description="Lists an invoice, or all invoices of an order, each followed by its credit notes." sinceVersion="6" blockLength="16">
    <field name="paymentId" id="1" description="the payment of the invoice" type="idOptional" presence="optional"/>
    <field name="orderId" id="2" description="the order" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Document" id="16" description="Returns an invoice or credit note as it was issued." sinceVersion="6" blockLength="20">
    <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
    <field name="paymentId" id="2" description="the payment of the invoice" type="id"/>
    <field name="noteNumber" id="3" description="number of the credit note among those of the invoice; 0 for the invoice" type="u53"/>
  </sbe:message>
  <sbe:message name="KeyUses" id="17" description="Lists the buyers and invoices in the history that belong to these orders, or that have one of these keys." sinceVersion="8" blockLength="0">
    <group name="orders" id="1" description="the orders" dimensionType="groupSizeMax100" blockLength="8">
      <field name="orderId" id="1" description="order id" type="id"/>
    </group>
    <group name="keys" id="2" description="the keys" dimensionType="groupSizeMax1000" blockLength="4">
      <field name="keyNumber" id="1" description="number of a key that encrypts personal data" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="TicketPage" id="40" description="Tickets with their buyers." blockLength="40">
    <field name="cursor" id="1" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="2" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="tickets" id="3" description="tickets, in the order of the query" dimensionType="groupSizeMax1000" blockLength="68">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="holdId" id="4" description="the hold by which the ticket was bought" type="id"/>
      <field name="status" id="5" description="state of the ticket" type="TicketStatus"/>
      <field name="sectionNumber" id="6" description="number of the section in the chart; absent for tickets from before version 2" type="u16Optional" presence="optional"/>
      <field name="rowName" id="7" description="name of the row; empty in a general-admission area" type="text8"/>
      <field name="label" id="8" description="name of the seat; empty in a general-admission area" type="text8"/>
      <field name="category" id="9" description="price category, from 1; absent for tickets from before version 2" type="u8Optional" presence="optional"/>
      <field name="price" id="10" description="price paid; absent for tickets from before version 2 (minor units)" type="u53Optional" presence="optional"/>
      <field name="boughtAtUs" id="11" description="time of the purchase (microseconds since 1970)" type="u53"/>
      <field name="refundedAtUs" id="12" description="time of the refund (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <data name="guestName" id="13" description="name of the guest; empty if unknown" type="utf8Max188" sinceVersion="2"/>
      <data name="customFields" id="14" description="custom fields that the holder entered with the purchase" type="utf8Max4096" sinceVersion="4"/>
      <data name="productName" id="15" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="SalesReport" id="41" description="Sums over all days, and sums of each day." blockLength="32">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="heldCount" id="2" description="seats and places that are held now" type="u32"/>
    <field name="soldCount" id="3" description="number of sold tickets" type="u32"/>
    <field name="refundedCount" id="4" description="number of sold tickets that were refunded" type="u32"/>
    <field name="takings" id="5" description="amounts paid without booking fees, less refunds: the `paidAmount` of `ShowReport` (minor units)" type="i53"/>
    <field name="completeSinceUs" id="6" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="days" id="7" description="sums by day and category, the newest day first" dimensionType="groupSizeMax1000" blockLength="25">
      <field name="beginsUs" id="1" description="first microsecond of the day (microseconds since 1970)" type="u53"/>
      <field name="category" id="2" description="price category; 0 for tickets from before version 2" type="u8"/>
      <field name="soldCount" id="3" description="number of tickets sold on that day" type="u32"/>
      <field name="refundedCount" id="4" description="number of tickets refunded on that day" type="u32"/>
      <field name="takings" id="5" description="amounts paid on that day without booking fees, less refunds (minor units)" type="i53"/>
    </group>
  </sbe:message>
  <sbe:message name="InvoiceLinePage" id="45" description="Lines of invoices." sinceVersion="3" blockLength="40">
    <field name="cursor" id="1" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="2" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="lines" id="3" description="the lines" dimensionType="groupSizeMax1000" blockLength="57">
      <field name="invoiceNumber" id="1" description="number of the invoice, from 1 without gaps" type="u53"/>
      <field name="issuedAtUs" id="2" description="time at which the box office issued or cancelled it (microseconds since 1970)" type="u53"/>
      <field name="isCancelled" id="3" description="true if the line reverses a line of the issued invoice" type="bool"/>
      <field name="assetId" id="4" description="asset of the amounts" type="u32"/>
      <field name="showId" id="5" description="the show" type="u32"/>
      <field name="amount" id="6" description="price of the seats, with tax and booking fees (minor units)" type="u53"/>
      <field name="placeCount" id="7" description="number of tickets" type="u32"/>
      <field name="feeAmount" id="8" description="booking fees in the amount, which have no tax (minor units)" type="u53"/>
      <field name="taxPpm" id="9" description="tax contained in the price of each ticket, relative to the net price (millionths)" type="u32"/>
      <field name="taxAmount" id="10" description="tax contained in the amount: the sum of that of each ticket (minor units)" type="u53"/>
      <data name="recipient" id="11" description="name and address of the school or group" type="utf8Max643"/>
    </group>
  </sbe:message>
  <sbe:message name="PayeeList" id="46" description="Accounts that take money for tickets." sinceVersion="3" blockLength="0">
    <group name="accounts" id="1" description="the accounts, by their ids" dimensionType="groupSizeMax65000" blockLength="4">
      <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="PastShowDetails" id="47" description="A show that has left memory." sinceVersion="3" blockLength="8">
    <field name="startsAt" id="1" description="time at which the show began (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <data name="name" id="2" description="name of the show; empty if it left memory before version 3" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="ReceiptPage" id="42" description="Receipts." sinceVersion="3" blockLength="40">
    <field name="cursor" id="1" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="2" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="receipts" id="3" description="the receipts" dimensionType="groupSizeMax1000" blockLength="75">
      <field name="payeeAccountId" id="1" description="the account that takes the money for tickets" type="u32"/>
      <field name="receiptNumber" id="2" description="number of the receipt, from 1 without gaps" type="u53"/>
      <field name="issuedAtUs" id="3" description="time of the receipt (microseconds since 1970)" type="u53"/>
      <field name="customerAccountId" id="4" description="account of the customer" type="u32"/>
      <field name="showId" id="5" description="the show" type="u32"/>
      <field name="assetId" id="6" description="asset of the amounts" type="u32"/>
      <field name="amount" id="7" description="amount with tax; negative for a refund (minor units)" type="i53"/>
      <field name="taxPpm" id="8" description="tax contained in the amount, relative to the net amount (millionths)" type="u32"/>
      <field name="taxAmount" id="9" description="tax contained in the amount, rounded for each ticket (minor units)" type="i53"/>
      <field name="keptAmount" id="10" description="part of the price of returned tickets that the venue kept (minor units)" type="u53"/>
      <field name="way" id="11" description="payment method" type="PaymentWay"/>
      <field name="isFee" id="12" description="true for a booking fee" type="bool"/>
      <field name="clerkPrincipalId" id="13" description="the clerk at the box office" type="u32Optional" presence="optional"/>
      <field name="orderId" id="14" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <field name="isDeposit" id="15" description="true for money that has bought no tickets, and has no tax; the sale or a refund reverses it" type="bool" presence="optional" sinceVersion="5"/>
    </group>
  </sbe:message>
  <sbe:message name="ReceiptSumList" id="43" description="Sums of receipts." sinceVersion="3" blockLength="8">
    <field name="completeSinceUs" id="1" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="sums" id="2" description="sums by asset, tax rate and payment method" dimensionType="groupSizeMax1000" blockLength="45">
      <field name="assetId" id="1" description="asset of the amounts" type="u32"/>
      <field name="taxPpm" id="2" description="tax contained in the amount, relative to the net amount (millionths)" type="u32"/>
      <field name="way" id="3" description="payment method" type="PaymentWay"/>
      <field name="receiptCount" id="4" description="number of receipts" type="u32"/>
      <field name="takenAmount" id="5" description="money taken (minor units)" type="u53"/>
      <field name="returnedAmount" id="6" description="money refunded (minor units)" type="u53"/>
      <field name="taxAmount" id="7" description="tax contained in the amount, rounded for each ticket (minor units)" type="i53"/>
      <field name="keptAmount" id="8" description="part of the money taken that the venue kept from returned tickets (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="ClerkCashList" id="44" description="Money at the box office, by clerk." sinceVersion="3" blockLength="8">
    <field name="completeSinceUs" id="1" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="clerks" id="2" description="sums by clerk and asset" dimensionType="groupSizeMax1000" blockLength="32">
      <field name="clerkPrincipalId" id="1" description="the clerk" type="u32"/>
      <field name="assetId" id="2" description="asset of the amounts" type="u32"/>
      <field name="cashAmount" id="3" description="cash taken, less cash paid back and paid out (minor units)" type="i53"/>
      <field name="terminalAmount" id="4" description="taken at the card terminal, less refunds made there (minor units)" type="i53"/>
      <field name="paidOutAmount" id="5" description="cash paid out of customers' accounts, which has no receipt (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="GuestTicketList" id="50" description="Valid tickets with the names of their buyers." sinceVersion="4" blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="isLast" id="2" description="false if more tickets match" type="bool"/>
    <group name="tickets" id="3" description="the tickets, in the order of their places" dimensionType="groupSizeMax200" blockLength="34">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="orderId" id="2" description="order id" type="id"/>
      <field name="sectionNumber" id="3" description="number of the section in the chart" type="u16"/>
      <field name="rowName" id="4" description="name of the row; empty in a general-admission area" type="text8"/>
      <field name="label" id="5" description="name of the seat; empty in a general-admission area" type="text8"/>
      <data name="name" id="6" description="name of the buyer; may be empty" type="utf8Max188"/>
      <data name="productName" id="7" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="OrderPage" id="48" description="Orders." sinceVersion="4" blockLength="40">
    <field name="cursor" id="1" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="2" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="orders" id="3" description="the orders" dimensionType="groupSizeMax100" blockLength="46">
      <field name="orderId" id="1" description="order id" type="id"/>
      <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="placedAtUs" id="3" description="time of the order (microseconds since 1970)" type="u53"/>
      <field name="showId" id="4" description="the first show of the order" type="u32"/>
      <field name="showCount" id="5" description="number of its shows" type="u16"/>
      <field name="assetId" id="6" description="asset of the amounts; absent if no money was due" type="u32Optional" presence="optional"/>
      <field name="paidAmount" id="7" description="payments less refunds (minor units)" type="i53"/>
      <field name="ticketCount" id="8" description="tickets that the order has or had" type="u32"/>
      <field name="validCount" id="9" description="valid tickets that it has now" type="u32"/>
      <data name="name" id="10" description="name of the buyer; may be empty" type="utf8Max188"/>
      <data name="mail" id="11" description="email address of the buyer; may be empty" type="utf8Max394"/>
    </group>
  </sbe:message>
  <sbe:message name="OrderRecordDetails" id="49" description="The record of an order." sinceVersion="4" blockLength="46">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="placedAtUs" id="3" description="time of the order (microseconds since 1970)" type="u53"/>
    <field name="showId" id="4" description="the first show of the order" type="u32"/>
    <field name="showCount" id="5" description="number of its shows" type="u16"/>
    <field name="assetId" id="6" description="asset of the amounts; absent if no money was due" type="u32Optional" presence="optional"/>
    <field name="paidAmount" id="7" description="payments less refunds (minor units)" type="i53"/>
    <field name="ticketCount" id="8" description="tickets that the order has or had" type="u32"/>
    <field name="validCount" id="9" description="valid tickets that it has now" type="u32"/>
    <group name="tickets" id="10" description="the tickets that the order has or had" dimensionType="groupSizeMax500" blockLength="40">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="status" id="3" description="state of the ticket" type="TicketStatus"/>
      <field name="isTransferred" id="4" description="true if the ticket went to another order" type="bool"/>
      <field name="price" id="5" description="price paid (minor units)" type="u53"/>
      <field name="sectionNumber" id="6" description="number of the section in the chart" type="u16"/>
      <field name="rowName" id="7" description="name of the row; empty in a general-admission area" type="text8"/>
      <field name="label" id="8" description="name of the seat; empty in a general-admission area" type="text8"/>
      <data name="productName" id="9" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
    <group name="receipts" id="11" description="the receipts, oldest first" dimensionType="groupSizeMax500" blockLength="63">
      <field name="payeeAccountId" id="1" description="the account that took the money" type="u32"/>
      <field name="receiptNumber" id="2" description="number of the receipt" type="u53"/>
      <field name="issuedAtUs" id="3" description="time of the receipt (microseconds since 1970)" type="u53"/>
      <field name="customerAccountId" id="4" description="account of the customer" type="u32"/>
      <field name="showId" id="5" description="the show" type="u32"/>
      <field name="assetId" id="6" description="asset of the amounts" type="u32"/>
      <field name="amount" id="7" description="amount with tax; below 0 for a refund (minor units)" type="i53"/>
      <field name="taxPpm" id="8" description="tax contained in the amount, relative to the net amount (millionths)" type="u32"/>
      <field name="taxAmount" id="9" description="tax contained in the amount (minor units)" type="i53"/>
      <field name="keptAmount" id="10" description="part of the price of returned tickets that the venue kept (minor units)" type="u53"/>
      <field name="way" id="11" description="payment method" type="PaymentWay"/>
      <field name="isFee" id="12" description="true for a booking fee" type="bool"/>
      <field name="isDeposit" id="13" description="true for money that has bought no tickets, and has no tax; the sale or a refund reverses it" type="bool" presence="optional" sinceVersion="5"/>
    </group>
    <group name="timeline" id="12" description="what happened, oldest first" dimensionType="groupSizeMax500" blockLength="66">
      <field name="timeUs" id="1" description="time of the entry (microseconds since 1970)" type="u53"/>
      <field name="ticketCount" id="2" description="number of tickets" type="u32"/>
      <field name="step" id="3" description="what happened" type="OrderStep"/>
      <field name="showId" id="4" description="the show" type="u32Optional" presence="optional"/>
      <field name="assetId" id="5" description="asset of the amount" type="u32Optional" presence="optional"/>
      <field name="amount" id="6" description="amount paid, refunded or due (minor units)" type="u53Optional" presence="optional"/>
      <field name="way" id="7" description="payment method" type="PaymentWay" presence="optional"/>
      <field name="deadline" id="8" description="time until which the seats are reserved (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="otherOrderId" id="9" description="order that the tickets came from or went to" type="idOptional" presence="optional"/>
      <field name="clerkPrincipalId" id="10" description="member of staff who did it" type="u32Optional" presence="optional"/>
      <field name="mailKind" id="11" description="kind of email" type="ascii16Optional" presence="optional"/>
      <data name="failure" id="12" description="reason why an email was not delivered" type="utf8Max300"/>
    </group>
    <data name="name" id="13" description="name of the buyer; may be empty" type="utf8Max188"/>
    <data name="mail" id="14" description="email address of the buyer; may be empty" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="DocumentPage" id="51" description="Invoices and credit notes." sinceVersion="6" blockLength="40">
    <field name="cursor" id="1" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="2" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="documents" id="3" description="the documents" dimensionType="groupSizeMax1000" blockLength="20">
      <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
      <field name="paymentId" id="2" description="the payment of the invoice" type="id"/>
      <field name="noteNumber" id="3" description="number of the credit note among those of the invoice; 0 for the invoice" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="DocumentDetails" id="52" description="An invoice or credit note." sinceVersion="6" blockLength="86">
    <field name="accountId" id="1" description="the account that takes the money for tickets" type="u32"/>
    <field name="paymentId" id="2" description="the payment of the invoice" type="id"/>
    <field name="noteNumber" id="3" description="number of the credit note among those of the invoice; 0 for the invoice" type="u53"/>
    <field name="invoiceNumber" id="4" description="number of the invoice" type="u53"/>
    <field name="orderId" id="5" description="the order" type="idOptional" presence="optional"/>
    <field name="issuedAt" id="6" description="date of the document (microseconds since 1970)" type="u53"/>
    <field name="isCancellation" id="7" description="true for a credit note that cancels an unpaid invoice" type="bool"/>
    <field name="assetId" id="8" description="asset of the amounts" type="u32"/>
    <field name="dueAmount" id="9" description="amount that it asks for (minor units)" type="u53"/>
    <field name="payBy" id="10" description="time until which it holds the seats; 0 for none (microseconds since 1970)" type="u53"/>
    <field name="isAddressSet" id="11" description="true if `venueAddress` replaces that of the letterhead" type="bool"/>
    <field name="language" id="12" description="language of the buyer; empty for the venue's" type="ascii20"/>
    <group name="lines" id="13" description="its lines" dimensionType="groupSizeMax100" blockLength="45">
      <field name="showId" id="1" description="the show" type="u32"/>
      <field name="amount" id="2" description="price of the seats, with tax and booking fees (minor units)" type="u53"/>
      <field name="placeCount" id="3" description="number of tickets" type="u32"/>
      <field name="feeAmount" id="4" description="booking fees in the amount, which have no tax (minor units)" type="u53"/>
      <field name="taxPpm" id="5" description="tax contained in the price of each ticket, relative to the net price (millionths)" type="u32"/>
      <field name="taxAmount" id="6" description="tax contained in the amount: the sum of that of each ticket (minor units)" type="u53"/>
      <field name="isCredit" id="7" description="true if the amount is credited, not charged" type="bool"/>
      <field name="startsAt" id="8" description="time at which the show begins (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <data name="name" id="9" description="name of the show" type="utf8Max100"/>
      <data name="timeZone" id="10" description="time zone of the hall; empty for the venue's" type="utf8Max100"/>
      <data name="productName" id="11" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
    <data name="recipient" id="14" description="name and address of the school or group" type="utf8Max643"/>
    <data name="venueName" id="15" description="name that staff have set; empty for that of the letterhead" type="utf8Max800"/>
    <data name="venueAddress" id="16" description="address that staff have set" type="utf8Max800"/>
    <data name="iban" id="17" description="IBAN of the venue's account; empty without one" type="utf8Max34"/>
    <data name="holder" id="18" description="name of its holder" type="utf8Max140"/>
    <data name="letterhead" id="19" description="the venue's details, currency and wording as JSON; empty until they are logged" type="utf8Max60000"/>
  </sbe:message>
  <sbe:message name="KeyUseList" id="53" description="Uses of keys." sinceVersion="8" blockLength="1">
    <field name="isLast" id="1" description="false if there are more" type="bool"/>
    <group name="uses" id="2" description="the uses" dimensionType="groupSizeMax300" blockLength="20">
      <field name="keyNumber" id="1" description="the key of the address or name, which other orders may share" type="u32"/>
      <field name="orderId" id="2" description="the order; absent for an invoice from before there were orders" type="idOptional" presence="optional"/>
      <field name="invoiceNumber" id="3" description="number of the invoice; absent for the buyer of an order" type="u53Optional" presence="optional"/>
      <data name="recipient" id="4" description="name and address of the school or group" type="utf8Max643"/>
    </group>
  </sbe:message>
  <sbe:message name="Rejected" id="65535" description="The service rejected the request. Nothing has changed." blockLength="16">
    <field name="code" id="1" description="reason, one of RejectionCode" type="u16"/>
    <field name="value" id="2" description="number that explains the rejection; see the code" type="i53Optional" offset="8" presence="optional"/>
  </sbe:message>
</sbe:messageSchema>
