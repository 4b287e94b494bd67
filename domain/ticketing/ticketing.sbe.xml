<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by npm run generate from ticketing-contract.ts. Do not edit. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="ticketing" id="3" version="9" description="A box office: seating charts, shows and their sale, seat holds, and tickets." byteOrder="littleEndian" headerType="messageHeader">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <type name="u32" primitiveType="uint32" maxValue="4294967295"/>
    <type name="i32" primitiveType="int32" minValue="-2147483648"/>
    <composite name="utf8Max100">
      <type name="length" primitiveType="uint32" maxValue="100"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="u16" primitiveType="uint16" maxValue="65535"/>
    <type name="u8Optional" primitiveType="uint8" presence="optional"/>
    <type name="u32Optional" primitiveType="uint32" presence="optional"/>
    <type name="text8" primitiveType="char" length="8" characterEncoding="UTF-8" sinceVersion="3"/>
    <composite name="groupSizeMax256">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="256"/>
    </composite>
    <type name="u8" primitiveType="uint8" maxValue="255"/>
    <enum name="bool" encodingType="uint8" semanticType="Boolean">
      <validValue name="False">0</validValue>
      <validValue name="True">1</validValue>
    </enum>
    <composite name="utf8Max60000">
      <type name="length" primitiveType="uint32" maxValue="60000"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="ascii40" primitiveType="char" length="40" characterEncoding="US-ASCII"/>
    <type name="u53" primitiveType="uint64" maxValue="9007199254740991"/>
    <type name="u53Optional" primitiveType="uint64" presence="optional" maxValue="9007199254740991"/>
    <type name="text16Optional" primitiveType="char" length="16" presence="optional" characterEncoding="UTF-8" sinceVersion="3"/>
    <composite name="groupSizeMax200">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="200"/>
    </composite>
    <composite name="utf8Max4000">
      <type name="length" primitiveType="uint32" maxValue="4000"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max4096">
      <type name="length" primitiveType="uint32" maxValue="4096"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="u16Optional" primitiveType="uint16" presence="optional"/>
    <type name="id" primitiveType="uint64" maxValue="9007199254740991" semanticType="id"/>
    <composite name="groupSizeMax50">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="50"/>
    </composite>
    <composite name="utf8Max188">
      <type name="length" primitiveType="uint32" maxValue="188"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max394">
      <type name="length" primitiveType="uint32" maxValue="394"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax32">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="32"/>
    </composite>
    <composite name="utf8Max643">
      <type name="length" primitiveType="uint32" maxValue="643"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max200">
      <type name="length" primitiveType="uint32" maxValue="200"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max8000">
      <type name="length" primitiveType="uint32" maxValue="8000"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="ascii20" primitiveType="char" length="20" characterEncoding="US-ASCII"/>
    <composite name="utf8Max300">
      <type name="length" primitiveType="uint32" maxValue="300"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="ascii40Optional" primitiveType="char" length="40" presence="optional" characterEncoding="US-ASCII"/>
    <type name="i53Optional" primitiveType="int64" presence="optional" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <composite name="groupSizeMax49">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="49"/>
    </composite>
    <type name="ascii64" primitiveType="char" length="64" characterEncoding="US-ASCII"/>
    <composite name="utf8Max30">
      <type name="length" primitiveType="uint32" maxValue="30"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max242">
      <type name="length" primitiveType="uint32" maxValue="242"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max588">
      <type name="length" primitiveType="uint32" maxValue="588"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="ascii32" primitiveType="char" length="32" characterEncoding="US-ASCII"/>
    <composite name="utf8Max1000">
      <type name="length" primitiveType="uint32" maxValue="1000"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="text24" primitiveType="char" length="24" characterEncoding="UTF-8" sinceVersion="3"/>
    <type name="ascii16" primitiveType="char" length="16" characterEncoding="US-ASCII"/>
    <composite name="utf8Max16000">
      <type name="length" primitiveType="uint32" maxValue="16000"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="dataMax40000">
      <type name="length" primitiveType="uint32" maxValue="40000"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <composite name="utf8Max140">
      <type name="length" primitiveType="uint32" maxValue="140"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max32">
      <type name="length" primitiveType="uint32" maxValue="32"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max70">
      <type name="length" primitiveType="uint32" maxValue="70"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max2">
      <type name="length" primitiveType="uint32" maxValue="2"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="utf8Max60">
      <type name="length" primitiveType="uint32" maxValue="60"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="idOptional" primitiveType="uint64" presence="optional" maxValue="9007199254740991" semanticType="id"/>
    <composite name="groupSizeMax150">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="150"/>
    </composite>
    <composite name="utf8Max34">
      <type name="length" primitiveType="uint32" maxValue="34"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="ascii10" primitiveType="char" length="10" characterEncoding="US-ASCII"/>
    <type name="i53" primitiveType="int64" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <composite name="utf8Max700">
      <type name="length" primitiveType="uint32" maxValue="700"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="text24Optional" primitiveType="char" length="24" presence="optional" characterEncoding="UTF-8" sinceVersion="3"/>
    <composite name="groupSizeMax100">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="100"/>
    </composite>
    <composite name="groupSizeMax1000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="1000"/>
    </composite>
    <composite name="groupSizeMax12">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="12"/>
    </composite>
    <composite name="utf8Max722">
      <type name="length" primitiveType="uint32" maxValue="722"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax128">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="128"/>
    </composite>
    <type name="ascii10Optional" primitiveType="char" length="10" presence="optional" characterEncoding="US-ASCII"/>
    <type name="text8Optional" primitiveType="char" length="8" presence="optional" characterEncoding="UTF-8" sinceVersion="3"/>
    <composite name="utf8Max210">
      <type name="length" primitiveType="uint32" maxValue="210"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax10000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="10000"/>
    </composite>
    <composite name="groupSizeMax5">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="5"/>
    </composite>
    <composite name="groupSizeMax1024">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="1024"/>
    </composite>
    <type name="text16" primitiveType="char" length="16" characterEncoding="UTF-8" sinceVersion="3"/>
    <composite name="groupSizeMax999">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="999"/>
    </composite>
    <composite name="groupSizeMax500">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="500"/>
    </composite>
    <composite name="groupSizeMax25500">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="25500"/>
    </composite>
    <type name="ascii200Optional" primitiveType="char" length="200" presence="optional" characterEncoding="US-ASCII"/>
    <composite name="groupSizeMax1">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="1"/>
    </composite>
    <composite name="groupSizeMax20">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="20"/>
    </composite>
    <composite name="groupSizeMax65000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="65000"/>
    </composite>
    <type name="ascii8" primitiveType="char" length="8" characterEncoding="US-ASCII"/>
    <composite name="groupSizeMax254">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="254"/>
    </composite>
    <composite name="utf8Max400">
      <type name="length" primitiveType="uint32" maxValue="400"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax400">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="400"/>
    </composite>
    <composite name="groupSizeMax40">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="40"/>
    </composite>
    <composite name="groupSizeMax320">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="320"/>
    </composite>
    <composite name="groupSizeMax30">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="30"/>
    </composite>
    <composite name="groupSizeMax108">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="108"/>
    </composite>
    <composite name="groupSizeMax51">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="51"/>
    </composite>
    <composite name="utf8Max800">
      <type name="length" primitiveType="uint32" maxValue="800"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="ascii16Optional" primitiveType="char" length="16" presence="optional" characterEncoding="US-ASCII"/>
    <enum name="SectionKind" encodingType="uint8">
      <validValue name="Seated" description="reserved seating: each ticket is for a specific seat">1</validValue>
      <validValue name="GeneralAdmission" description="general admission: tickets admit to the area, without a seat">2</validValue>
    </enum>
    <enum name="SeatState" encodingType="uint8">
      <validValue name="Free" description="any customer may hold the seat">1</validValue>
      <validValue name="Held" description="reserved for a customer until a deadline">2</validValue>
      <validValue name="Sold" description="sold with a ticket">3</validValue>
      <validValue name="House" description="a house seat; only an operator may hold it">4</validValue>
      <validValue name="Blocked" description="never sold">5</validValue>
    </enum>
    <enum name="SalePhase" encodingType="uint8">
      <validValue name="Announced" description="the on-sale time has not come yet">1</validValue>
      <validValue name="OnSale" description="customers may hold seats">2</validValue>
      <validValue name="Paused" description="customers may buy or release their holds, but place no new ones">3</validValue>
      <validValue name="Closed" description="as paused; since version 2 the sale can be opened again">4</validValue>
      <validValue name="Cancelled" description="the show is cancelled, and its tickets are refunded; since version 2">5</validValue>
    </enum>
    <enum name="SaleSwitch" encodingType="uint8">
      <validValue name="Open" description="the sale is open, or opens at the on-sale time">1</validValue>
      <validValue name="Pause" description="customers can place no new holds until the sale is opened again">2</validValue>
      <validValue name="Close" description="customers can place no new holds">3</validValue>
    </enum>
    <enum name="SeatUse" encodingType="uint8">
      <validValue name="Everyone" description="any customer may hold the seats">1</validValue>
      <validValue name="House" description="the box office may hold the seats, and so may customers with a voucher for their allocation">2</validValue>
      <validValue name="Nobody" description="the seats are blocked">3</validValue>
    </enum>
    <enum name="Together" encodingType="uint8">
      <validValue name="Row" description="all seats side by side in one row">1</validValue>
      <validValue name="Section" description="in one row if possible, or else in successive rows of one section">2</validValue>
    </enum>
    <enum name="HoldStatus" encodingType="uint8">
      <validValue name="Pending" description="the seats are reserved until the deadline">1</validValue>
      <validValue name="Posted" description="bought">2</validValue>
      <validValue name="Voided" description="the customer has released the seats">3</validValue>
      <validValue name="TimedOut" description="the deadline of the hold has passed">4</validValue>
    </enum>
    <enum name="RefundWay" encodingType="uint8">
      <validValue name="Account" description="refund to the account">1</validValue>
      <validValue name="Cash" description="refund in cash at the box office">2</validValue>
      <validValue name="Card" description="refund by the payment service that took the money">3</validValue>
      <validValue name="Terminal" description="refund to the card at the box office's terminal">4</validValue>
    </enum>
    <enum name="TicketStatus" encodingType="uint8">
      <validValue name="Valid" description="admits one person">1</validValue>
      <validValue name="Refunded" description="refunded, and no longer valid">2</validValue>
    </enum>
    <enum name="PaymentOutcome" encodingType="uint8">
      <validValue name="Authorised" description="the money is reserved; the seats stay held until the payment service captures it">1</validValue>
      <validValue name="Captured" description="the payment service has taken the money">2</validValue>
      <validValue name="Failed" description="the payment has failed; the customer may try again until the hold ends">3</validValue>
    </enum>
    <enum name="PaymentStatus" encodingType="uint8">
      <validValue name="Requested" description="the payment service has to take the money">1</validValue>
      <validValue name="Authorised" description="the money is reserved">2</validValue>
      <validValue name="Bought" description="the payment has bought tickets">3</validValue>
      <validValue name="Failed" description="the payment has failed">4</validValue>
      <validValue name="Refunded" description="the money came too late for the seats and is refunded">5</validValue>
    </enum>
    <enum name="RefundCause" encodingType="uint8">
      <validValue name="Unavailable" description="the seats or tickets are no longer available">1</validValue>
      <validValue name="WrongAmount" description="the amount taken is not the amount requested">2</validValue>
      <validValue name="SecondCharge" description="another charge has settled the payment">3</validValue>
    </enum>
    <enum name="ReversalStatus" encodingType="uint8">
      <validValue name="Disputed" description="the customer disputes the charge, and the bank has not decided">1</validValue>
      <validValue name="ChargedBack" description="the customer has won the dispute, and has the money">2</validValue>
      <validValue name="Refunded" description="the venue has refunded the money at the payment service itself">3</validValue>
      <validValue name="Void" description="the venue has the money after all: it has won the dispute, or the refund has failed">4</validValue>
    </enum>
    <enum name="PaymentWay" encodingType="uint8">
      <validValue name="Account" description="through the customer's account">1</validValue>
      <validValue name="Cash" description="in cash at the box office">2</validValue>
      <validValue name="Card" description="through the payment service">3</validValue>
      <validValue name="Terminal" description="at the box office's card terminal">4</validValue>
      <validValue name="Transfer" description="by bank transfer">5</validValue>
      <validValue name="Prepaid" description="from an account of an extension, such as a gift card">6</validValue>
    </enum>
    <enum name="AssignedAs" encodingType="uint8">
      <validValue name="Recorded" description="the transfer that a clerk has already recorded by hand; nothing is booked again">1</validValue>
      <validValue name="Overpayment" description="a payment that may exceed the amount due, also of an invoice that is not open; the excess is owed back">2</validValue>
    </enum>
    <enum name="SiteTopic" encodingType="uint8">
      <validValue name="Name" description="name of the venue">1</validValue>
      <validValue name="Address" description="street and town">2</validValue>
      <validValue name="Colour" description="colour of buttons and accents, such as #8a1c3b">3</validValue>
      <validValue name="HeaderColour" description="background colour of the site's header">4</validValue>
      <validValue name="Welcome" description="text above the programme">5</validValue>
      <validValue name="Terms" description="terms of sale, for the cart and the tickets">6</validValue>
      <validValue name="Logo" description="logo of the venue">7</validValue>
      <validValue name="Description" description="text about a production">8</validValue>
      <validValue name="Poster" description="picture of a production">9</validValue>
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
    <enum name="LedgerState" encodingType="uint8">
      <validValue name="Unconfirmed" description="a transfer that was recorded by hand, and that no statement has shown">1</validValue>
      <validValue name="Confirmed" description="the money has come">2</validValue>
      <validValue name="Reversed" description="it was booked by mistake, or the bank has recalled it">3</validValue>
    </enum>
    <enum name="RefundState" encodingType="uint8">
      <validValue name="Owed" description="nobody has paid it">1</validValue>
      <validValue name="Filed" description="it is in a file of transfers">2</validValue>
      <validValue name="Paid" description="a clerk has recorded its transfer">3</validValue>
      <validValue name="Confirmed" description="a statement shows its transfer">4</validValue>
      <validValue name="Returned" description="the bank has sent it back, and it is owed again">5</validValue>
      <validValue name="Discarded" description="its file was discarded, and it is owed again">6</validValue>
    </enum>
    <enum name="EntryState" encodingType="uint8">
      <validValue name="Open" description="some of its money waits for staff">1</validValue>
      <validValue name="Held" description="it may be a duplicate, or contradicts a closing balance, and does not count yet">2</validValue>
      <validValue name="Decided" description="staff have assigned all of it; its texts are kept for 30 days">3</validValue>
      <validValue name="Settled" description="all of it is explained, and its texts are erased">4</validValue>
      <validValue name="Duplicate" description="staff have found that other entries already have this money">5</validValue>
    </enum>
    <enum name="Target" encodingType="uint8">
      <validValue name="Payment" description="money from a customer or for an invoice; money out is its recall">1</validValue>
      <validValue name="Claim" description="a transfer that staff have recorded by hand">2</validValue>
      <validValue name="Payout" description="a withdrawal or refund; money in is its return">3</validValue>
      <validValue name="File" description="all unconfirmed transfers of a payment file">4</validValue>
      <validValue name="Own" description="the venue's own money, such as a bank fee">5</validValue>
      <validValue name="Order" description="money for an order without an invoice; money out is its recall">6</validValue>
    </enum>
    <enum name="BankCause" encodingType="uint8">
      <validValue name="Unassigned" description="an entry that matches nothing">1</validValue>
      <validValue name="PossibleDuplicate" description="an entry that may repeat another, or contradicts a closing balance; it does not count yet">2</validValue>
      <validValue name="UnconfirmedPayment" description="a transfer that a clerk has recorded, and no statement has shown">3</validValue>
      <validValue name="UnconfirmedRefund" description="a refund, or its return, that the books have and no statement has shown">4</validValue>
      <validValue name="BankGap" description="part of the balance without entries: the opening balance, or a missing statement">5</validValue>
      <validValue name="LedgerGap" description="unconfirmed payments and refunds that have left memory">6</validValue>
    </enum>
    <enum name="QuestionKind" encodingType="uint8">
      <validValue name="Name" description="the attendee's name, which tickets, badges and the door show">1</validValue>
      <validValue name="Text" description="free text">2</validValue>
      <validValue name="Choice" description="one of the question's choices">3</validValue>
      <validValue name="Date" description="a date, as 2027-03-14">4</validValue>
    </enum>
    <enum name="ProductStatus" encodingType="uint8">
      <validValue name="OnSale" description="it can be held while the show is on sale">1</validValue>
      <validValue name="Announced" description="its sale has not begun">2</validValue>
      <validValue name="Waiting" description="its sale begins when another product has sold out">3</validValue>
      <validValue name="SoldOut" description="one of its quotas, or all of its options, have too few free places">4</validValue>
      <validValue name="Ended" description="its sale has ended, or it admits to nothing any more">5</validValue>
      <validValue name="Withdrawn" description="the organiser has withdrawn it">6</validValue>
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
      <validValue name="UnknownChart" description="Seating chart {value} does not exist.">100</validValue>
      <validValue name="ChartExists" description="A seating chart with this id already exists.">101</validValue>
      <validValue name="IdOutOfRange" description="The id of a chart, show or series must be from 1 to 1,000,000, not {value}.">102</validValue>
      <validValue name="ChartIsSealed" description="The seating chart is sealed, and can no longer change.">103</validValue>
      <validValue name="ChartNotSealed" description="The seating chart is still being built. Seal it first.">104</validValue>
      <validValue name="ChartEmpty" description="The seating chart has no seats or places to sell.">105</validValue>
      <validValue name="OutOfTurn" description="Sections, rows and seats must be added in order; the next number is {value}.">106</validValue>
      <validValue name="UnknownSection" description="Section {value} does not exist in this chart, or is of the wrong kind.">107</validValue>
      <validValue name="CategoryOutOfRange" description="Category {value} cannot be used here. Categories go from 1 to 32, a section with seats sets them per seat, and a waiting list needs one that the show sells.">108</validValue>
      <validValue name="CoordinateOutOfRange" description="A coordinate must be from -1,000,000 to 1,000,000, not {value}.">109</validValue>
      <validValue name="CapacityOutOfRange" description="The capacity {value} is invalid. A general-admission area has 1 to 1,000,000 places, and a section with seats has none.">110</validValue>
      <validValue name="NoSeats" description="Choose at least one seat.">111</validValue>
      <validValue name="LimitReached" description="The request would exceed the box office's limit of {value} for such items.">112</validValue>
      <validValue name="UnknownShow" description="Show {value} does not exist.">113</validValue>
      <validValue name="ShowExists" description="A show with this id already exists.">114</validValue>
      <validValue name="PriceMissing" description="Category {value} of the seating chart has no price.">115</validValue>
      <validValue name="PriceRepeated" description="Category {value} has two prices.">116</validValue>
      <validValue name="PriceOutOfRange" description="A price or fee is too high, or a rate is above 100%. Value: the price given.">117</validValue>
      <validValue name="DurationOutOfRange" description="The duration of {value:duration} is out of range. A hold must last longer than 0, and at most a day with its extension.">118</validValue>
      <validValue name="NotOnSale" description="{show} is not on sale until {value:time}.">119</validValue>
      <validValue name="SalePaused" description="Sales for {show} are paused. Try again later.">120</validValue>
      <validValue name="SaleClosed" description="Sales for {show} are closed.">121</validValue>
      <validValue name="CountOutOfRange" description="The number of seats, tickets or shows ({value}) is out of range, or does not match the rest of the request. A hold is for 1 to 200 seats or places.">122</validValue>
      <validValue name="UnknownSeat" description="The seating chart has no seat with index {value}.">123</validValue>
      <validValue name="SeatRepeated" description="{value:seatName} is listed twice.">124</validValue>
      <validValue name="SeatTaken" description="{value:seatName} has just been taken, or is already sold. Choose another seat.">125</validValue>
      <validValue name="SeatNotForSale" description="{value:seatName} is not for sale.">126</validValue>
      <validValue name="LeavesSingleSeat" description="{value:seatName} would be left as a single empty seat. Move along by one, or add it.">127</validValue>
      <validValue name="SoldOut" description="Not enough seats or places are free for {show}: {value} left.">128</validValue>
      <validValue name="NotTogether" description="Enough seats are free ({value}), but not together. Try fewer, or another section.">129</validValue>
      <validValue name="AccountLimit" description="This exceeds the seat limit per customer for {show}; {value} more can be booked.">130</validValue>
      <validValue name="UnknownHold" description="Hold {value} does not exist, ended long ago, or is listed twice.">131</validValue>
      <validValue name="HoldPosted" description="The hold has already been bought; its first ticket is {value}.">132</validValue>
      <validValue name="HoldVoided" description="The hold has been released. Choose seats again.">133</validValue>
      <validValue name="HoldTimedOut" description="The hold expired at {value:time}. Choose seats again.">134</validValue>
      <validValue name="HoldAlreadyExtended" description="A hold can be extended only once; this one expires at {value:time}.">135</validValue>
      <validValue name="NotExtendable" description="Holds for {show} cannot be extended without the show's extensionUs, nor reserved or invoiced in your own account without its payLaterUs.">136</validValue>
      <validValue name="NotExchangeable" description="These tickets cannot be swapped for those places.">137</validValue>
      <validValue name="UnknownTicket" description="Ticket {value} does not exist.">138</validValue>
      <validValue name="TicketRefunded" description="Ticket {value} was refunded.">139</validValue>
      <validValue name="NotOnePurchase" description="The tickets were not bought together: ticket {value} is from another purchase.">140</validValue>
      <validValue name="RefundNotCovered" description="The account that pays the refund has only {value:amount} free.">141</validValue>
      <validValue name="UnknownPriceType" description="One of the seats has no price of price type {value}.">142</validValue>
      <validValue name="KeptForWheelchairs" description="{value:seatName} is reserved for wheelchair users and their companions while other seats are available.">143</validValue>
      <validValue name="NameEmpty" description="A required text is empty: the name, the invoice's recipient, or the email's subject or text.">144</validValue>
      <validValue name="TimeOutOfRange" description="The time {value:time} is out of range. Give a date from a day ago to ten years ahead.">145</validValue>
      <validValue name="SeatsInUse" description="Some of the seats or places to change are held or sold. Value: the seat, or the number of places.">147</validValue>
      <validValue name="ShowCancelled" description="{show} is cancelled.">148</validValue>
      <validValue name="TicketInside" description="The ticket was already checked in at {value:time}.">149</validValue>
      <validValue name="TicketNotInside" description="Ticket {value} is not checked in.">150</validValue>
      <validValue name="OtherShow" description="This ticket is for {ticketShow}.">151</validValue>
      <validValue name="CodeReplaced" description="This ticket was exchanged or transferred, and has a new code.">152</validValue>
      <validValue name="TicketUsed" description="Ticket {value} is checked in. It cannot be exchanged or transferred. To refund it, check it out first.">153</validValue>
      <validValue name="NotOneAccount" description="Ticket {value} is listed twice, or belongs to another account or show than the other tickets.">154</validValue>
      <validValue name="PriceAboveCap" description="The resale price may not exceed the {value:amount} paid for the ticket.">155</validValue>
      <validValue name="NotOffered" description="The ticket is not offered for resale at this price. Value: its price, or 0 without an offer.">156</validValue>
      <validValue name="UnknownTransfer" description="The bank transfer is unknown, or already settled. Value: its id.">200</validValue>
      <validValue name="InvoiceNotOpen" description="The invoice of payment {value} is unknown, paid or cancelled.">201</validValue>
      <validValue name="TooMuchAssigned" description="The amount exceeds what is left of the transfer or open on the invoice, or their currencies differ; at most {value:amount} can be assigned.">202</validValue>
      <validValue name="UnknownPayment" description="Payment or refund {value} does not exist.">157</validValue>
      <validValue name="PaymentUnderWay" description="Payment {value} for this hold is already in progress.">158</validValue>
      <validValue name="NotInQueue" description="Account {value} has not joined the queue.">159</validValue>
      <validValue name="NoQueue" description="{show} has no queue.">160</validValue>
      <validValue name="UnknownVoucher" description="The voucher is not valid for {show}, or was withdrawn.">161</validValue>
      <validValue name="VoucherExists" description="{show} already has a voucher with this code.">162</validValue>
      <validValue name="VoucherUsedUp" description="The voucher has reached its limit of customers ({value}).">163</validValue>
      <validValue name="NotAdmitted" description="{show} has a waiting room. Join the queue to choose seats.">164</validValue>
      <validValue name="BoughtTogether" description="The hold is part of a subscription, whose holds must be bought together, starting with hold {value}.">165</validValue>
      <validValue name="NotPaidTogether" description="One payment covers only holds of one account and one currency, and hold {value} differs.">166</validValue>
      <validValue name="UnknownSeries" description="Series {value} does not exist.">167</validValue>
      <validValue name="HeldTooLong" description="These seats were held too often without a purchase. They can be held again from {value:time}.">168</validValue>
      <validValue name="ProofNeeded" description="The customer must pass bot protection first.">169</validValue>
      <validValue name="UnknownSeatName" description="Name {value} in the list matches no seat. Write row and number, such as A 12, A 13 or A 12-15.">170</validValue>
      <validValue name="SeatNameUnclear" description="Name {value} in the list matches several seats. Write each seat with its row (A 12, A 13), and with its section if several have that row (Balcony A 12).">171</validValue>
      <validValue name="SeatNameTaken" description="The section already has a seat with this name. Value: the seat's index.">172</validValue>
      <validValue name="ShowNotBegun" description="{show} can be settled only after it begins, at {value:time}.">173</validValue>
      <validValue name="PayByOutOfRange" description="The payment deadline must be in the future, and no later than {value:time}.">174</validValue>
      <validValue name="PlanUnclear" description="Line {value} of the seating plan cannot be read.">175</validValue>
      <validValue name="TooFewForWheelchairs" description="The hall has fewer wheelchair spaces ({value}) than the party needs.">176</validValue>
      <validValue name="BadTimeZone" description="The time zone must be UTC or an IANA name, such as Europe/Berlin.">177</validValue>
      <validValue name="SiteTopicMismatch" description="The topic does not suit the command. Only a description or poster names a production, and only a welcome, terms or description has a language.">190</validValue>
      <validValue name="BadSiteText" description="A colour has the form #8a1c3b. A name or address is one line of at most 200 characters, and a name must not be empty.">191</validValue>
      <validValue name="NotAPicture" description="The file is not a PNG, JPEG or WebP image.">192</validValue>
      <validValue name="PartOutOfOrder" description="This part does not fit the upload, which expects offset {value}. Start the upload again.">193</validValue>
      <validValue name="UnknownSiteItem" description="The text or picture of revision {value} was replaced or removed.">194</validValue>
      <validValue name="PriceChanged" description="This is not the amount that is due now. Check the amount, and confirm again.">178</validValue>
      <validValue name="UndeclaredCustomField" description="The custom fields must be an object with only the fields that active extensions declare; check field {value}.">179</validValue>
      <validValue name="UnknownOrder" description="Order {value} does not exist, or its shows are archived.">180</validValue>
      <validValue name="OrderWithoutAddress" description="Order {value} has no email address.">181</validValue>
      <validValue name="NothingToSend" description="Order {value} has no reservation, and no valid ticket for an upcoming show.">182</validValue>
      <validValue name="NothingToPay" description="The order is already paid, or its seats are no longer reserved.">183</validValue>
      <validValue name="PaymentWayUnfit" description="The box office records payments in cash, at the card terminal, or by bank transfer for an order with an invoice.">184</validValue>
      <validValue name="NotReversible" description="Only a payment that a clerk has recorded can be reversed, and only once. If a statement has shown the transfer, undo its assignment first.">240</validValue>
      <validValue name="RefundUnconfirmed" description="Refund {value} waits for a statement that shows the order's transfer.">241</validValue>
      <validValue name="RefundNeedsAccount" description="The account for refund {value} is missing, has changed, or was refused by the bank.">242</validValue>
      <validValue name="RefundNotOwed" description="The money of refund {value} has been filed, paid or used since.">243</validValue>
      <validValue name="RefundFileClosed" description="File {value} does not exist, or can no longer be changed.">244</validValue>
      <validValue name="RefundsUnfit" description="A file needs at least one refund, and all of them in one currency.">245</validValue>
      <validValue name="BankEntryIncomplete" description="This needs a day such as 2027-01-31, and an entry also an id and an amount.">260</validValue>
      <validValue name="BankEntryNotPosted" description="This entry has no booking that can be undone.">261</validValue>
      <validValue name="BankEntryStillPosted" description="Money of this entry is booked. Undo that first.">262</validValue>
      <validValue name="BankUploadOvertaken" description="Another statement is being booked. Try again.">263</validValue>
      <validValue name="BankPaymentGone" description="This payment has left memory, or the bank has recalled it. Undo the entry of a recall first.">264</validValue>
      <validValue name="BankGapChanged" description="This gap has changed, or was accepted. Reload the page.">265</validValue>
      <validValue name="StaffOnlyPrice" description="Only the box office sells tickets at this price.">270</validValue>
      <validValue name="FullPriceForStaff" description="The full price of category {value} cannot be for staff only.">271</validValue>
      <validValue name="OnlyForGuests" description="Staff can do this for guests, but not for their own tickets.">272</validValue>
      <validValue name="ShowBegun" description="{show} has begun, so its seats can no longer be reserved. Buy them now.">282</validValue>
      <validValue name="HallNameTaken" description="Somebody else's hall has this name. Give yours a name of its own.">283</validValue>
      <validValue name="TransferEnded" description="Ticket {value} has changed since this transfer was offered, or the offer was withdrawn.">284</validValue>
      <validValue name="VoucherSpent" description="The voucher discounts only a customer's first seats ({value}), and this customer has had them.">285</validValue>
      <validValue name="NotVenuePayee" description="The show does not pay the theatre's account ({value}). To pay another account directly, name it as the organiser's too.">300</validValue>
      <validValue name="UnknownProduct" description="Product {value} does not exist in this show.">310</validValue>
      <validValue name="ProductWithoutQuota" description="A product needs a quota, or options to choose from.">311</validValue>
      <validValue name="QuotaRepeated" description="The product names quota {value} twice.">312</validValue>
      <validValue name="NestedAddOn" description="An add-on cannot belong to itself, to another add-on or to a place in the hall: see product {value}.">313</validValue>
      <validValue name="ProductsWaitInCircle" description="The product would wait for itself to sell out, by way of product {value}.">314</validValue>
      <validValue name="ProductInUse" description="Product {value} has holds or tickets, so its quotas, its tax and whether it is an add-on stay. Withdraw it and add another, or use correct-tax.">315</validValue>
      <validValue name="NotForPriceType" description="A price type takes its places, name and prices from the hall, and the full price is always on sale. Give it only a description, a tax rate, questions and, unless it is the full price, a sale period, bounds or an allocation.">316</validValue>
      <validValue name="ProductIncomplete" description="A product needs a name and a price, and only an add-on can be required.">317</validValue>
      <validValue name="QuestionUnclear" description="Question {value} needs a label of its own, and a choice needs two or more possible answers. A product asks for one name at most.">318</validValue>
      <validValue name="OpeningTimesUnclear" description="A quota that admits needs both opening times, and must close after it opens.">319</validValue>
      <validValue name="ProductNotOnSale" description="Product {value} is not on sale now.">320</validValue>
      <validValue name="ProductNeedsCode" description="Product {value} needs a voucher code.">321</validValue>
      <validValue name="ProductSoldOut" description="Too few places are left for product {value}.">322</validValue>
      <validValue name="OptionNeeded" description="Choose one of the options of product {value}, or none if it has none.">323</validValue>
      <validValue name="AddOnAlone" description="Product {value} is sold only as an add-on to certain tickets, or is no add-on to this one.">324</validValue>
      <validValue name="AddOnMissing" description="Each of these tickets needs add-on {value}.">325</validValue>
      <validValue name="TooFewOfProduct" description="Product {value} is sold only in a larger number.">326</validValue>
      <validValue name="TooManyOfProduct" description="One order may not have so many of product {value}.">327</validValue>
      <validValue name="AddOnParted" description="An add-on stays with its ticket. Include ticket {value}.">328</validValue>
      <validValue name="UnknownQuestion" description="The ticket's product has no question {value}, or it is answered twice.">329</validValue>
      <validValue name="UnknownLine" description="Name a ticket, or a hold and one of its lines, not line {value}.">330</validValue>
      <validValue name="AnswerMissing" description="A required question of line {value} has no answer.">331</validValue>
      <validValue name="WrongEntrance" description="The ticket does not admit here.">332</validValue>
      <validValue name="EntranceClosed" description="The ticket does not admit now, but from {value:time}.">333</validValue>
      <validValue name="OtherKindOfHold" description="A hold has either products or places in the hall. Change products with change-products, and places with exchange-hold or choose-price-types.">334</validValue>
      <validValue name="BadIban" description="The IBAN is incomplete or mistyped.">195</validValue>
      <validValue name="TimesOutOfOrder" description="The sale must end after it begins, not at {value:time}.">146</validValue>
      <validValue name="OrderUnsettled" description="Nothing was erased: a refund, an invoice or a debt of order {value} is still to pay, and needs its buyer. Settle it first, or set erasesUnsettled.">280</validValue>
      <validValue name="NameIsShared" description="Nothing was erased: {value} sales have this name, and may be of different guests. Choose among them with erase-orders, or set erasesNamesakes.">281</validValue>
    </enum>
    <set name="SeatAttributes" encodingType="uint8">
      <choice name="Accessible" description="for a wheelchair">0</choice>
      <choice name="Companion" description="beside an accessible seat, for a companion">1</choice>
      <choice name="RestrictedView" description="the view of the stage is restricted">2</choice>
      <choice name="House" description="a house seat: only an operator may hold it">3</choice>
      <choice name="Blocked" description="never sold">4</choice>
    </set>
  </types>
  <sbe:message name="CreateChart" id="1" description="Begins the chart of a hall. Sections, rows and seats follow in the order of the plan; SealChart completes the chart." blockLength="12">
    <field name="chartId" id="1" description="chosen by the caller: 1 to 1,000,000" type="u32"/>
    <field name="focalX" id="2" description="x of the point that the best seats face, in the unit of the chart" type="i32"/>
    <field name="focalY" id="3" description="y of the point that the best seats face, in the unit of the chart" type="i32"/>
    <data name="name" id="4" description="name of the hall" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="AddSection" id="2" description="Adds the next section of a chart." blockLength="12">
    <field name="chartId" id="1" description="the chart" type="u32"/>
    <field name="sectionNumber" id="2" description="number of sections so far plus 1, so that a repeated command adds no section twice" type="u16"/>
    <field name="sectionKind" id="3" description="kind of the section" type="SectionKind"/>
    <field name="category" id="4" description="price category of a general-admission area, from 1; absent when seated" type="u8Optional" presence="optional"/>
    <field name="capacity" id="5" description="places of a general-admission area; absent when seated" type="u32Optional" presence="optional"/>
    <data name="name" id="6" description="name of the section" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="AddSeats" id="3" description="Adds seats, in their physical order, to the last row of a chart or to a new row." blockLength="22">
    <field name="chartId" id="1" description="the chart" type="u32"/>
    <field name="firstSeat" id="2" description="number of seats so far, so that a repeated command adds no seat twice" type="u32"/>
    <field name="rowNumber" id="3" description="number of the last row to continue it, or the next number for a new row" type="u32"/>
    <field name="sectionNumber" id="4" description="section of the row; rows come in the order of the sections" type="u16"/>
    <field name="rowName" id="5" description="name of the row on tickets; the same name when the command continues a row" type="text8"/>
    <group name="seats" id="6" description="the seats" dimensionType="groupSizeMax256" blockLength="19">
      <field name="label" id="1" description="name of the seat in its row, on tickets" type="text8"/>
      <field name="x" id="2" description="position on the plan" type="i32"/>
      <field name="y" id="3" description="position on the plan" type="i32"/>
      <field name="category" id="4" description="price category, from 1" type="u8"/>
      <field name="attributes" id="5" description="attributes of the seat" type="SeatAttributes"/>
      <field name="besidePrevious" id="6" description="true if the seat is directly beside the previous seat of its row, without an aisle between them" type="bool"/>
    </group>
  </sbe:message>
  <sbe:message name="SealChart" id="4" description="Completes a chart. Shows may use it from now on, and it never changes." blockLength="4">
    <field name="chartId" id="1" description="the chart" type="u32"/>
  </sbe:message>
  <sbe:message name="BuildChart" id="17" description="Creates and completes the chart of a whole hall from a text that lists its sections, rows and seats." sinceVersion="2" blockLength="4">
    <field name="chartId" id="1" description="chosen by the caller: 1 to 1,000,000" type="u32"/>
    <data name="name" id="2" description="name of the hall" type="utf8Max100"/>
    <data name="plan" id="3" description="plan of the hall, in the format of the manual's chapter on halls" type="utf8Max60000"/>
  </sbe:message>
  <sbe:message name="SetTimeZone" id="18" description="Sets the time zone of a hall, in which everyone reads the times of its shows. It also applies to a sealed chart and to announced shows." sinceVersion="3" blockLength="44">
    <field name="chartId" id="1" description="the chart" type="u32"/>
    <field name="timeZone" id="2" description="IANA time zone of the hall, such as Europe/Berlin" type="ascii40"/>
  </sbe:message>
  <sbe:message name="CreateShow" id="5" description="Announces a show in a hall. The sale opens by itself at the on-sale time. An organiser's shows pay its own account." blockLength="103">
    <field name="showId" id="1" description="chosen by the operator: 1 to 1,000,000" type="u32"/>
    <field name="chartId" id="2" description="the chart of the hall, which must be sealed; 0 for an event that sells only products" type="u32"/>
    <field name="assetId" id="3" description="asset of the prices" type="u32"/>
    <field name="payeeAccountId" id="4" description="the account that receives the money" type="u32"/>
    <field name="onSaleAt" id="5" description="cluster time at which the sale begins; 0 for immediately (microseconds since 1970)" type="u53"/>
    <field name="holdDurationUs" id="6" description="duration of a hold (microseconds)" type="u53"/>
    <field name="extensionUs" id="7" description="time that an extension adds to a hold; 0 if holds cannot be extended (microseconds)" type="u53"/>
    <field name="accountSeatsMax" id="8" description="most seats that a customer may hold and own together, over all accounts" type="u16"/>
    <field name="startsAt" id="9" description="cluster time at which the show begins (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="saleEndsAt" id="10" description="cluster time at which the sale ends; absent without an end (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="feeAccountId" id="11" description="the account that receives the booking fee; absent for the payee" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="feeAmount" id="12" description="booking fee added to each price that is not 0 (minor units)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="feePpm" id="13" description="booking fee added to each price, rounded half up to the minor unit (millionths)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="taxPpm" id="14" description="tax contained in each price, relative to the net price (millionths)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="payLaterUs" id="15" description="longest time for which customers may reserve seats and pay later; absent if they may not (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="proofUs" id="16" description="how long a passed bot protection check stays valid; absent if the show has no bot protection (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="limitsByAccount" id="17" description="true if each account counts as a customer with its own limits, such as for shops that have an account for each customer; absent if all accounts of a principal count as one customer" type="bool" presence="optional" sinceVersion="2"/>
    <field name="organiserAccountId" id="18" description="the account to which settle-show pays the earnings of the show; absent for the payee" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="commissionPpm" id="19" description="commission that the payee keeps of the earnings (millionths)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <group name="prices" id="20" description="a price for each category of the chart" dimensionType="groupSizeMax256" blockLength="27">
      <field name="category" id="1" description="price category, from 1" type="u8"/>
      <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
      <field name="priceType" id="3" description="price type: 1 for full price, others for concessions; absent to number them in the order of the list" type="u8Optional" presence="optional" sinceVersion="2"/>
      <field name="priceName" id="4" description="name of the price type" type="text16Optional" presence="optional" sinceVersion="2"/>
      <field name="isStaffOnly" id="5" description="true if only clerks and operators may choose it, as for complimentary tickets; absent if anyone may" type="bool" presence="optional" sinceVersion="8"/>
      <data name="name" id="6" description="name of the price type at full length; give it in place of `priceName`, which has room for 16 bytes" type="utf8Max100" sinceVersion="9"/>
    </group>
    <data name="name" id="21" description="name of the show" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="ChangeSale" id="6" description="Opens, pauses or closes the sale of a show. Organisers may switch the sale of their own shows." blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="sale" id="2" description="new state of the sale" type="SaleSwitch"/>
  </sbe:message>
  <sbe:message name="HoldSeats" id="7" description="Holds the chosen seats, all or none. They may not leave a single-seat gap if another choice avoids it." blockLength="9">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="wheelchairCount" id="3" description="number of wheelchair users in the party; absent to take it from the chosen seats or attributes" type="u8Optional" presence="optional" sinceVersion="2"/>
    <group name="seats" id="4" description="the chosen seats, in any order" dimensionType="groupSizeMax200" blockLength="4">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
    </group>
    <data name="seatNames" id="5" description="or their names: A 12, A 13 or A 12-15; with the section before it where several sections have one: Balcony A 12" type="utf8Max4000" sinceVersion="2"/>
    <data name="customFields" id="6" description="values of the custom fields that extensions add; SetCustomFields may set them later" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="HoldBestAvailable" id="8" description="Holds the best free seats for a party, all or none." blockLength="16">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="seatCount" id="3" description="seats of the party" type="u16"/>
    <field name="sectionNumber" id="4" description="number of the section; absent for any" type="u16Optional" presence="optional"/>
    <field name="category" id="5" description="price category of the seats; absent for any" type="u8Optional" presence="optional"/>
    <field name="attributesAllowed" id="6" description="attributes that the seats may have; the search skips seats with others" type="SeatAttributes"/>
    <field name="together" id="7" description="how far apart the seats may be" type="Together"/>
    <field name="wheelchairCount" id="8" description="number of wheelchair users in the party; absent to take it from the chosen seats or attributes" type="u8Optional" presence="optional" sinceVersion="2"/>
    <data name="customFields" id="9" description="values of the custom fields that extensions add; SetCustomFields may set them later" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="HoldPlaces" id="9" description="Holds places in a general-admission area, all or none." blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="sectionNumber" id="3" description="number of the section in the chart, from 1" type="u16"/>
    <field name="seatCount" id="4" description="places" type="u16"/>
    <data name="customFields" id="5" description="values of the custom fields that extensions add; SetCustomFields may set them later" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="ExtendHold" id="10" description="Extends the deadline of a hold once, by the extension of the show." blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
  </sbe:message>
  <sbe:message name="ReleaseHold" id="11" description="Releases the seats of a hold." blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
  </sbe:message>
  <sbe:message name="BuyHold" id="12" description="Buys the seats of a hold and pays for them in one step." blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
  </sbe:message>
  <sbe:message name="ExchangeHold" id="13" description="Exchanges the seats of a hold for others, all or none. The deadline stays. If the command is rejected, the old seats stay held." blockLength="10">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="seatCount" id="2" description="new number of seats or places; the first seats stay. Absent if the command names seats, or to give up one place" type="u16Optional" presence="optional" sinceVersion="2"/>
    <group name="seats" id="3" description="the new seats, in any order; the hold's old seats may be among them" dimensionType="groupSizeMax200" blockLength="4">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
    </group>
    <data name="seatNames" id="4" description="or their names: A 12, A 13 or A 12-15; with the section before it where several sections have one: Balcony A 12" type="utf8Max4000" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="ChoosePriceTypes" id="15" description="Chooses a price type for each seat of a hold, such as adult or child, and sets the price of the hold accordingly." sinceVersion="2" blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <group name="guests" id="2" description="a price type for each seat, in the order of the seats; the remaining seats are full price" dimensionType="groupSizeMax200" blockLength="1">
      <field name="priceType" id="1" description="price type of the show" type="u8"/>
    </group>
  </sbe:message>
  <sbe:message name="ReserveHold" id="16" description="Reserves the seats of a hold until a later payment date. Customers may do so once, if the show allows it; the box office may choose any date." sinceVersion="2" blockLength="16">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="payBy" id="2" description="payment date, in cluster time; absent for the latest date that the show allows (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="RefundTickets" id="14" description="Refunds tickets of one purchase, all or none. The seats are free again." blockLength="10">
    <field name="ticketId" id="1" description="the first ticket" type="id"/>
    <field name="ticketCount" id="2" description="number of tickets; their ids are consecutive" type="u16"/>
  </sbe:message>
  <sbe:message name="ChangeShow" id="120" description="Changes terms of a show. Terms that the command omits stay, but the end of the sale moves along with the show. Holds and sold tickets keep their terms." sinceVersion="2" blockLength="62">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="onSaleAt" id="2" description="cluster time at which the sale begins (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="startsAt" id="3" description="time at which the show begins; 0 if it is unknown (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="saleEndsAt" id="4" description="time at which the sale ends; 0 without an end (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="holdDurationUs" id="5" description="duration of a hold (microseconds)" type="u53Optional" presence="optional"/>
    <field name="extensionUs" id="6" description="time that an extension adds to a hold (microseconds)" type="u53Optional" presence="optional"/>
    <field name="accountSeatsMax" id="7" description="most seats that a customer may hold and own together, over all accounts" type="u16Optional" presence="optional"/>
    <field name="payLaterUs" id="8" description="longest time for which customers may reserve seats and pay later; 0 if they may not (microseconds)" type="u53Optional" presence="optional"/>
    <field name="proofUs" id="9" description="how long a passed bot protection check stays valid; 0 if the show has no bot protection (microseconds)" type="u53Optional" presence="optional"/>
    <data name="name" id="10" description="name of the show; empty to keep it" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="ChangePrices" id="121" description="Sets new prices, at once or from a later time on. Holds and tickets keep their prices." sinceVersion="2" blockLength="24">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="fromUs" id="2" description="cluster time from which the prices apply; absent for immediately (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="feeAmount" id="3" description="booking fee added to each price that is not 0 (minor units)" type="u53Optional" presence="optional"/>
    <field name="feePpm" id="4" description="booking fee added to each price (millionths)" type="u32Optional" presence="optional"/>
    <group name="prices" id="5" description="a price for each category of the chart" dimensionType="groupSizeMax256" blockLength="27">
      <field name="category" id="1" description="price category, from 1" type="u8"/>
      <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
      <field name="priceType" id="3" description="price type: 1 for full price, others for concessions; absent to number them in the order of the list" type="u8Optional" presence="optional" sinceVersion="2"/>
      <field name="priceName" id="4" description="name of the price type" type="text16Optional" presence="optional" sinceVersion="2"/>
      <field name="isStaffOnly" id="5" description="true if only clerks and operators may choose it, as for complimentary tickets; absent if anyone may" type="bool" presence="optional" sinceVersion="8"/>
      <data name="name" id="6" description="name of the price type at full length; give it in place of `priceName`, which has room for 16 bytes" type="utf8Max100" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="CorrectTax" id="712" description="Corrects the tax rate of a show, or of one of its products. Prices stay. Each sold ticket gets a receipt that cancels the old tax, and one with the new." sinceVersion="4" blockLength="9">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="taxPpm" id="2" description="tax contained in each price, relative to the net price (millionths)" type="u32"/>
    <field name="productNumber" id="3" description="the product; absent for all that have the rate of the show" type="u8Optional" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="ChangeCapacity" id="122" description="Changes the capacity of a general-admission area or a quota for one show." sinceVersion="2" blockLength="10">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="sectionNumber" id="2" description="number of the section in the chart, from 1" type="u16"/>
    <field name="capacity" id="3" description="new number of places; at least the held and sold ones" type="u32"/>
  </sbe:message>
  <sbe:message name="AssignSeats" id="123" description="Blocks seats of a show, makes them house seats, or frees them. The seats must be neither held nor sold." sinceVersion="2" blockLength="6">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="seatUse" id="2" description="new use of the seats" type="SeatUse"/>
    <field name="allocation" id="3" description="allocation of the seats, from 1; vouchers with the same number open them" type="u8Optional" presence="optional"/>
    <group name="seats" id="4" description="the seats, in any order" dimensionType="groupSizeMax200" blockLength="4">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
    </group>
    <data name="seatNames" id="5" description="or their names: A 12, A 13 or A 12-15; with the section before it where several sections have one: Balcony A 12" type="utf8Max4000" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="RepeatShow" id="132" description="Announces more dates of a show, all or none. They copy the current hall, seat uses, prices and terms of the show." sinceVersion="2" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="onSaleAt" id="2" description="cluster time at which the sale begins; absent for that of the show (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="dates" id="3" description="the dates" dimensionType="groupSizeMax50" blockLength="12">
      <field name="showId" id="1" description="chosen by the organiser: 1 to 1,000,000" type="u32"/>
      <field name="startsAt" id="2" description="cluster time at which the new show begins (microseconds since 1970)" type="u53"/>
    </group>
    <data name="name" id="4" description="name of the new shows; empty to copy the name" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="SettleShow" id="128" description="Pays the earnings of a show to its organiser, less the commission. Organisers may settle their own shows once they have begun." sinceVersion="2" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="SettleOrganiser" id="135" description="Settles all shows of an organiser that have begun." sinceVersion="2" blockLength="4">
    <field name="organiserAccountId" id="1" description="the organiser's account, which receives the money" type="u32"/>
  </sbe:message>
  <sbe:message name="CancelShow" id="124" description="Cancels a show permanently. Its holds end, and the box office refunds all tickets with their fees." sinceVersion="2" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="CheckIn" id="140" description="Checks a ticket in. A ticket can be checked in again only after it was checked out." sinceVersion="2" blockLength="26">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
    <field name="showId" id="2" description="the show at this door; absent to accept any show" type="u32Optional" presence="optional"/>
    <field name="issue" id="3" description="number of the code, as the ticket's code contains it; absent without a code" type="u32Optional" presence="optional"/>
    <field name="scannedAt" id="4" description="time at which an offline device scanned the ticket; absent for now (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="sectionNumber" id="5" description="the quota that this door admits to, such as a workshop; absent at the main door, and for the hall" type="u16Optional" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="CheckOut" id="141" description="Checks a ticket out, so that its holder may come back." sinceVersion="2" blockLength="10">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
    <field name="sectionNumber" id="2" description="the quota that this door admits to, such as a workshop; absent at the main door, and for the hall" type="u16Optional" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="StoreContact" id="240" description="Stores a customer's name and email address, replacing the previous ones. If both are empty, the customer's data is erased, except in paid invoices, and in orders for which money is still to pay." sinceVersion="3" blockLength="4">
    <field name="accountId" id="1" description="the customer's account" type="u32"/>
    <data name="name" id="2" description="name of the customer; may be empty" type="utf8Max188"/>
    <data name="mail" id="3" description="email address of the customer; may be empty" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="ForgetCustomer" id="331" description="Erases name, email address, language and custom fields of all accounts and orders with this email address, and destroys their keys. Their tickets and receipts stay. To erase only some orders, send `EraseOrders`." sinceVersion="3" blockLength="2">
    <field name="erasesUnsettled" id="1" description="true to erase an order although a refund, an invoice or a debt of it is still to pay; an unpaid invoice is then cancelled" type="bool" presence="optional" sinceVersion="9"/>
    <field name="erasesInvoices" id="2" description="true to erase the recipients of paid invoices too, which otherwise stay for eleven years from their date" type="bool" presence="optional" sinceVersion="9"/>
    <data name="mail" id="3" description="email address of the customer; may be empty" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="ForgetGuest" id="338" description="Erases a name that was recorded with box office sales or that begins an invoice's recipient, if one sale has exactly that name or `erasesNamesakes` is set, with their custom fields, and destroys their keys. Their tickets and receipts stay. An order that has an email address too keeps the buyer that `ChangeOrder` has given it." sinceVersion="3" blockLength="3">
    <field name="erasesUnsettled" id="1" description="true to erase an order although a refund, an invoice or a debt of it is still to pay; an unpaid invoice is then cancelled" type="bool" presence="optional" sinceVersion="9"/>
    <field name="erasesNamesakes" id="2" description="true to erase the name although several sales have it" type="bool" presence="optional" sinceVersion="9"/>
    <field name="erasesInvoices" id="3" description="true to erase the recipients of paid invoices too, which otherwise stay for eleven years from their date" type="bool" presence="optional" sinceVersion="9"/>
    <data name="name" id="4" description="name of the guest, case-insensitive" type="utf8Max188"/>
  </sbe:message>
  <sbe:message name="EncryptPlainData" id="450" description="Stores the entries of `PlainData` encrypted. The leader sends it after the upgrade to version 4." sinceVersion="4" blockLength="0">
    <group name="contacts" id="1" description="contacts" dimensionType="groupSizeMax32" blockLength="4">
      <field name="accountId" id="1" description="the customer's account" type="u32"/>
      <data name="name" id="2" description="name of the customer; may be empty" type="utf8Max188"/>
      <data name="mail" id="3" description="email address of the customer; may be empty" type="utf8Max394"/>
    </group>
    <group name="orders" id="2" description="buyers of orders" dimensionType="groupSizeMax32" blockLength="8">
      <field name="orderId" id="1" description="order id" type="id"/>
      <data name="name" id="2" description="name of the buyer; may be empty" type="utf8Max188"/>
      <data name="mail" id="3" description="email address of the buyer; may be empty" type="utf8Max394"/>
    </group>
    <group name="invoices" id="3" description="recipients of invoices" dimensionType="groupSizeMax32" blockLength="8">
      <field name="paymentId" id="1" description="the payment" type="id"/>
      <data name="recipient" id="2" description="name and address of the school or group" type="utf8Max643"/>
    </group>
  </sbe:message>
  <sbe:message name="WriteToGuests" id="270" description="Sends an email to all customers with valid tickets or a reservation for a show and an email address." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
    <data name="subject" id="2" description="subject of the email" type="utf8Max200"/>
    <data name="text" id="3" description="text of the email; an empty line begins a paragraph" type="utf8Max8000"/>
  </sbe:message>
  <sbe:message name="SendTicketsAgain" id="280" description="Sends a customer all valid tickets that were bought with an email address, to that address. The reply is the same for an unknown address." sinceVersion="3" blockLength="0">
    <data name="mail" id="1" description="email address of the customer" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="TakeMails" id="271" description="Claims the next emails to send, so that no other sender gets them for a minute. For senders outside the cluster; a public site needs it only before version 4." sinceVersion="3" blockLength="0"/>
  <sbe:message name="ChooseLanguage" id="269" description="Chooses the language of the emails to a customer." sinceVersion="3" blockLength="24">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="language" id="2" description="language of the customer, such as de; empty if unknown" type="ascii20"/>
  </sbe:message>
  <sbe:message name="ReportMail" id="272" description="Reports the outcome of an email. A delayed email is retried with increasing backoff for three days." sinceVersion="3" blockLength="10">
    <field name="mailId" id="1" description="the email" type="id"/>
    <field name="isSent" id="2" description="true if the mail server has accepted the email" type="bool"/>
    <field name="isRefused" id="3" description="true if the email can never be delivered" type="bool"/>
    <data name="reason" id="4" description="reason why the email was not delivered, as the mail server gives it" type="utf8Max300"/>
  </sbe:message>
  <sbe:message name="ReturnTickets" id="160" description="Refunds any tickets of an account, all or none, less an optional fee." sinceVersion="2" blockLength="8">
    <field name="keptAmount" id="1" description="part of each price that the payee keeps (minor units)" type="u53Optional" presence="optional"/>
    <group name="tickets" id="2" description="tickets of one account and show, in any order" dimensionType="groupSizeMax200" blockLength="8">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="ExchangeTickets" id="161" description="Exchanges tickets for other seats or another performance in one step. The customer pays the price difference, or is refunded to the original payment method. If the account cannot pay, the payment service takes the money." sinceVersion="2" blockLength="56">
    <field name="showId" id="1" description="the show that the new seats are for" type="u32"/>
    <field name="sectionNumber" id="2" description="general-admission area of the new places, or the option of a product; absent for seats" type="u16Optional" presence="optional"/>
    <field name="cardToken" id="3" description="token of the customer's card at the payment service; absent without a card" type="ascii40Optional" presence="optional" sinceVersion="3"/>
    <field name="isByCard" id="4" description="true if the customer pays at the box office's card terminal; absent for cash" type="bool" presence="optional" sinceVersion="3"/>
    <field name="difference" id="5" description="price difference that the customer expects; negative for a refund (minor units)" type="i53Optional" presence="optional" sinceVersion="3"/>
    <field name="productNumber" id="6" description="the product that tickets of a product become; absent to keep it" type="u8Optional" presence="optional" sinceVersion="9"/>
    <group name="tickets" id="7" description="tickets of one account and show, in any order" dimensionType="groupSizeMax200" blockLength="8">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
    </group>
    <group name="seats" id="8" description="a seat for each ticket; none in a general-admission area" dimensionType="groupSizeMax200" blockLength="4">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
    </group>
    <data name="seatNames" id="9" description="or their names: A 12, A 13 or A 12-15; with the section before it where several sections have one: Balcony A 12" type="utf8Max4000" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="TransferTickets" id="162" description="Transfers tickets to another account. The old ticket codes are no longer valid." sinceVersion="2" blockLength="4">
    <field name="toAccountId" id="1" description="the account that receives the tickets" type="u32"/>
    <group name="tickets" id="2" description="tickets of one account and show, in any order" dimensionType="groupSizeMax200" blockLength="16">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="revision" id="2" description="revision that the ticket had when the transfer was offered; absent for any" type="u53Optional" presence="optional" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="WithdrawTransfers" id="2000" description="Gives tickets a new revision, which ends the transfer links that were made for them. Their codes stay valid." sinceVersion="9" blockLength="0">
    <group name="tickets" id="1" description="tickets of one account and show, in any order" dimensionType="groupSizeMax200" blockLength="8">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="OfferTicket" id="163" description="Offers a ticket for resale, for at most the price paid for it. A price of 0 withdraws the offer." sinceVersion="2" blockLength="16">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
    <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="BuyOffer" id="164" description="Buys a ticket offered for resale. The seller gets the money, and the old ticket code is no longer valid. If the account cannot pay, the payment service takes the money." sinceVersion="2" blockLength="61">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="price" id="3" description="price that the buyer expects (minor units)" type="u53"/>
    <field name="cardToken" id="4" description="token of the customer's card at the payment service; absent without a card" type="ascii40Optional" presence="optional" sinceVersion="3"/>
    <field name="isByCard" id="5" description="true if the customer pays at the box office's card terminal; absent for cash" type="bool" presence="optional" sinceVersion="3"/>
  </sbe:message>
  <sbe:message name="BuyHolds" id="180" description="Buys several holds in one step, all or none, such as the same seat at three performances." sinceVersion="2" blockLength="0">
    <group name="holds" id="1" description="the holds, of any shows" dimensionType="groupSizeMax50" blockLength="8">
      <field name="holdId" id="1" description="the hold" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="SellHold" id="181" description="Sells a hold at the box office, to a guest without an account, who pays in cash or at the card terminal. Prepaid money, such as that of a gift card, pays first." sinceVersion="2" blockLength="17">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="isByCard" id="2" description="true if the guest has paid at the box office's card terminal; absent for cash" type="bool" presence="optional"/>
    <field name="dueAmount" id="3" description="amount taken, which must be the rest that Prepayment returns (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
    <group name="others" id="4" description="more holds that the same payment buys, such as for other performances" dimensionType="groupSizeMax49" blockLength="8">
      <field name="holdId" id="1" description="the hold" type="id"/>
    </group>
    <data name="guestName" id="5" description="name of the guest; may be empty" type="utf8Max188"/>
  </sbe:message>
  <sbe:message name="RequestPayment" id="182" description="Starts the payment of one or more holds through the payment service, which reports the outcome with ReportPayment." sinceVersion="2" blockLength="56">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="cardToken" id="2" description="token of the customer's card at the payment service; empty without a card" type="ascii40Optional" presence="optional"/>
    <field name="minimumAmount" id="3" description="smallest charge of the payment service; prepaid money leaves no smaller rest (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
    <group name="others" id="4" description="more holds that the same payment buys, such as for other performances" dimensionType="groupSizeMax49" blockLength="8">
      <field name="holdId" id="1" description="the hold" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="ReportPayment" id="183" description="Reports the outcome of a payment. Every captured payment leads to tickets or to a refund, even if the report is late or repeated." sinceVersion="2" blockLength="57">
    <field name="paymentId" id="1" description="the payment" type="id"/>
    <field name="outcome" id="2" description="outcome of the payment" type="PaymentOutcome"/>
    <field name="reference" id="3" description="reference of the payment service" type="ascii40"/>
    <field name="amount" id="4" description="amount taken; absent if it is the amount requested (minor units)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="ReportRefund" id="184" description="Reports whether the payment service has paid a refund. An unpaid refund stays due, and the box office may pay it: report no unknown outcome." sinceVersion="2" blockLength="9">
    <field name="refundId" id="1" description="the refund" type="id"/>
    <field name="isPaid" id="2" description="true if the refund was paid" type="bool"/>
  </sbe:message>
  <sbe:message name="ReportReversal" id="365" description="Reports a dispute, or a refund that the box office did not initiate. Later refunds of the charge are reduced by what the customer has already received. Reports may be repeated or late." sinceVersion="4" blockLength="121">
    <field name="paymentId" id="1" description="the payment" type="id"/>
    <field name="reference" id="2" description="reference of the payment service" type="ascii40"/>
    <field name="reversalId" id="3" description="id of the dispute or refund at the payment service" type="ascii64"/>
    <field name="status" id="4" description="its state" type="ReversalStatus"/>
    <field name="amount" id="5" description="its amount (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="BeginRefund" id="780" description="Deducts from a refund what the customer has received since it became due, and returns the rest. Send it just before paying, and only if the payment service has not paid the refund. It may be repeated." sinceVersion="5" blockLength="8">
    <field name="refundId" id="1" description="the refund" type="id"/>
  </sbe:message>
  <sbe:message name="WriteInvoice" id="320" description="Issues an invoice for held seats, which a school or group pays by bank transfer. The seats stay held until `payBy`." sinceVersion="3" blockLength="16">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="payBy" id="2" description="time until which the seats are held (microseconds since 1970)" type="u53"/>
    <group name="others" id="3" description="more holds on the same invoice" dimensionType="groupSizeMax49" blockLength="8">
      <field name="holdId" id="1" description="the hold" type="id"/>
    </group>
    <data name="recipient" id="4" description="name and address of the school or group" type="utf8Max643"/>
  </sbe:message>
  <sbe:message name="CancelInvoice" id="321" description="Cancels an unpaid invoice. Its number stays in the books, and its seats stay held." sinceVersion="3" blockLength="8">
    <field name="paymentId" id="1" description="the payment, whose number is also in the reference of the bank transfer" type="id"/>
  </sbe:message>
  <sbe:message name="PayRefund" id="322" description="Records that the box office has paid a refund itself: for an invoice, a deposit, or one that the payment service could not pay." sinceVersion="3" blockLength="18">
    <field name="refundId" id="1" description="the refund" type="id"/>
    <field name="isByTransfer" id="2" description="true if the box office has transferred the money; false for cash. Refunds of invoices are transferred" type="bool"/>
    <field name="amount" id="3" description="amount paid; the command is rejected if another one is owed (minor units)" type="u53Optional" presence="optional" sinceVersion="5"/>
    <field name="isInCash" id="4" description="true if a refund by transfer was paid in cash instead" type="bool" presence="optional" sinceVersion="6"/>
  </sbe:message>
  <sbe:message name="FileRefund" id="804" description="Notes that a refund is in a file of bank transfers, so that no other file has it. It stays listed until PayRefund." sinceVersion="5" blockLength="24">
    <field name="refundId" id="1" description="the refund" type="id"/>
    <field name="fileId" id="2" description="the file, named after its first refund" type="id"/>
    <field name="amount" id="3" description="amount in the file; the command is rejected if another one is owed (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="ReopenRefund" id="330" description="Reports that a refund has failed after the payment service had accepted it. The box office then refunds the customer by another method. A repeated report changes nothing." sinceVersion="3" blockLength="24">
    <field name="refundId" id="1" description="the refund" type="id"/>
    <field name="paymentId" id="2" description="the payment that was refunded" type="id"/>
    <field name="amount" id="3" description="amount, with tax (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="RecordTransfer" id="760" description="Records an incoming bank transfer. It pays the named invoices if it matches their outstanding amount exactly; otherwise it waits for a clerk. A known transfer, or one that a clerk has recorded by hand, changes nothing." sinceVersion="4" blockLength="28">
    <field name="transferId" id="1" description="fingerprint of the transfer, with the bank's own reference if it has one" type="id"/>
    <field name="contentId" id="2" description="fingerprint without the bank's reference, which is the same in every file format" type="id"/>
    <field name="assetId" id="3" description="asset of the amount" type="u32"/>
    <field name="amount" id="4" description="amount that arrived (minor units)" type="u53"/>
    <group name="invoices" id="5" description="invoices whose references the transfer names" dimensionType="groupSizeMax50" blockLength="8">
      <field name="paymentId" id="1" description="payment of the invoice" type="id"/>
    </group>
    <data name="bookedOn" id="6" description="booking date as the bank writes it" type="utf8Max30"/>
    <data name="payer" id="7" description="name of the payer; erased when the transfer is settled" type="utf8Max242"/>
    <data name="purpose" id="8" description="text of the transfer; erased when the transfer is settled" type="utf8Max588"/>
    <data name="iban" id="9" description="IBAN for refunds, without spaces; empty if unknown" type="utf8Max100" sinceVersion="5"/>
    <data name="holder" id="10" description="name of the holder of that account" type="utf8Max242" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="AssignTransfer" id="761" description="Assigns money from a transfer to an unpaid invoice. The invoice buys its seats once it is paid in full. If its order ends first, the money is owed back; before version 5, it is unassigned again." sinceVersion="4" blockLength="25">
    <field name="transferId" id="1" description="fingerprint of the transfer, with the bank's own reference if it has one" type="id"/>
    <field name="paymentId" id="2" description="payment of the invoice" type="id"/>
    <field name="amount" id="3" description="money of this transfer for this invoice in all; 0 undoes an assignment (minor units)" type="u53"/>
    <field name="assignedAs" id="4" description="absent for a payment of at most the amount due" type="AssignedAs" presence="optional" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="DismissTransfer" id="762" description="Takes the unassigned money of a transfer off the list, because it was paid back or is not for tickets." sinceVersion="4" blockLength="8">
    <field name="transferId" id="1" description="fingerprint of the transfer, with the bank's own reference if it has one" type="id"/>
  </sbe:message>
  <sbe:message name="StoreBankLayout" id="763" description="Remembers the meaning of the columns of a bank's CSV files." sinceVersion="4" blockLength="32">
    <field name="layoutId" id="1" description="fingerprint of the column names" type="ascii32"/>
    <data name="mapping" id="2" description="corrections of the detected columns, such as `amount=4&amp;creditMark=Ma`" type="utf8Max1000"/>
  </sbe:message>
  <sbe:message name="OpenQueue" id="200" description="Sets up a waiting room for a show, or changes its terms. Only admitted customers may hold seats." sinceVersion="2" blockLength="24">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="drawAt" id="2" description="cluster time of the draw for places among all customers that have joined (microseconds since 1970)" type="u53"/>
    <field name="admissionsPerSecond" id="3" description="customers admitted per second; 0 pauses the admission" type="u32"/>
    <field name="admissionUs" id="4" description="how long an admitted customer may begin new holds (microseconds)" type="u53"/>
  </sbe:message>
  <sbe:message name="JoinQueue" id="201" description="Joins the queue of a show. A customer that joins again, even with another account, keeps the same place." sinceVersion="2" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
  </sbe:message>
  <sbe:message name="CreateVoucher" id="202" description="Creates a voucher for a show. It can open a presale, open seats of an allocation, or lower the price." sinceVersion="2" blockLength="40">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="code" id="2" description="code that customers type, case-insensitive" type="text24"/>
    <field name="usesMax" id="3" description="number of customers that may use the voucher" type="u32"/>
    <field name="seatsMax" id="4" description="number of discounted seats for each customer" type="u16"/>
    <field name="isPresale" id="5" description="true if customers with the voucher may hold seats before the sale begins" type="bool"/>
    <field name="discountPpm" id="6" description="discount on each price, rounded half up to the minor unit (millionths)" type="u32Optional" presence="optional"/>
    <field name="allocation" id="7" description="allocation of house seats that the voucher opens" type="u8Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="UseVoucher" id="203" description="Applies a voucher to an account. Its terms apply to the account's later holds." sinceVersion="2" blockLength="32">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="code" id="3" description="code that customers type, case-insensitive" type="text24"/>
  </sbe:message>
  <sbe:message name="JoinWaitingList" id="204" description="Adds an account to the waiting list of a show. When enough seats are free together, the box office holds them for the account for at least an hour." sinceVersion="2" blockLength="15">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="seatCount" id="3" description="seats of the party, which stays together" type="u16"/>
    <field name="category" id="4" description="price category of the seats; absent for any" type="u8Optional" presence="optional"/>
    <field name="wheelchairCount" id="5" description="number of wheelchair users in the party; absent for none" type="u8Optional" presence="optional"/>
    <field name="productNumber" id="6" description="the product that the party waits for; absent for places in the hall" type="u8Optional" presence="optional" sinceVersion="9"/>
    <field name="sectionNumber" id="7" description="the chosen quota, if the product has options" type="u16Optional" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="ConfirmCustomer" id="216" description="Records that an account has passed bot protection. The service that verifies the challenge, such as the gateway, sends the command." sinceVersion="2" blockLength="4">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
  </sbe:message>
  <sbe:message name="LeaveWaitingList" id="205" description="Removes an account from the waiting list of a show." sinceVersion="2" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
  </sbe:message>
  <sbe:message name="WithdrawVoucher" id="250" description="Ends a voucher, for example after its code has become public. Customers keep what they have bought with it, and their pending holds." sinceVersion="3" blockLength="28">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="code" id="2" description="code that customers type, case-insensitive" type="text24"/>
  </sbe:message>
  <sbe:message name="LimitVoucher" id="251" description="Changes the limits of a voucher. Customers that already use it keep it." sinceVersion="3" blockLength="34">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="code" id="2" description="code that customers type, case-insensitive" type="text24"/>
    <field name="usesMax" id="3" description="number of customers that may use the voucher; absent to keep it" type="u32Optional" presence="optional"/>
    <field name="seatsMax" id="4" description="number of discounted seats for each customer; absent to keep it" type="u16Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="StoreSeries" id="220" description="Creates or changes a series of shows in one hall. Sold subscriptions keep their terms." sinceVersion="2" blockLength="8">
    <field name="seriesId" id="1" description="chosen by the organiser: 1 to 1,000,000; or 0 for a new series, whose id the reply has" type="u32"/>
    <field name="discountPpm" id="2" description="discount on each price of a subscription (millionths)" type="u32Optional" presence="optional"/>
    <group name="shows" id="3" description="shows of the series" dimensionType="groupSizeMax50" blockLength="4">
      <field name="showId" id="1" description="the show" type="u32"/>
    </group>
    <data name="name" id="4" description="name of the series" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="HoldSeries" id="221" description="Holds the same seats, or places of an area, in every show of a series that has not begun, all or none. The customer buys the holds of such a subscription or festival pass together." sinceVersion="2" blockLength="13">
    <field name="seriesId" id="1" description="the series" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="sectionNumber" id="3" description="section of the places or of the best seats; absent for any" type="u16Optional" presence="optional"/>
    <field name="seatCount" id="4" description="number of places, or of the best free seats in each show if the command names none" type="u16Optional" presence="optional"/>
    <field name="wheelchairCount" id="5" description="number of wheelchair users in the party; absent to take it from the chosen seats or attributes" type="u8Optional" presence="optional" sinceVersion="2"/>
    <group name="seats" id="6" description="the seats" dimensionType="groupSizeMax200" blockLength="4">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
    </group>
    <data name="seatNames" id="7" description="or their names: A 12, A 13 or A 12-15; with the section before it where several sections have one: Balcony A 12" type="utf8Max4000" sinceVersion="2"/>
    <data name="customFields" id="8" description="values of the custom fields that extensions add; SetCustomFields may set them later" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="SetSiteText" id="700" description="Stores a text of the public site, in place of that in the venue's folder. Organisers may describe their own productions." sinceVersion="4" blockLength="17">
    <field name="topic" id="1" description="subject of the text or picture" type="SiteTopic"/>
    <field name="language" id="2" description="code of the language, such as de; empty for all languages" type="ascii16"/>
    <data name="production" id="3" description="name of the shows, for a description or a poster; else empty" type="utf8Max100"/>
    <data name="text" id="4" description="the text; an empty line begins a paragraph" type="utf8Max16000"/>
  </sbe:message>
  <sbe:message name="UploadSitePicture" id="701" description="Stores the next part of a logo or poster: a PNG, JPEG or WebP file. The last part replaces the former picture." sinceVersion="4" blockLength="9">
    <field name="topic" id="1" description="subject of the text or picture" type="SiteTopic"/>
    <field name="totalBytes" id="2" description="size of the file; 0 to show no picture (bytes)" type="u32"/>
    <field name="offsetBytes" id="3" description="size of the parts before this one (bytes)" type="u32"/>
    <data name="production" id="4" description="name of the shows, for a description or a poster; else empty" type="utf8Max100"/>
    <data name="part" id="5" description="bytes of the file" type="dataMax40000"/>
  </sbe:message>
  <sbe:message name="ResetSiteItem" id="702" description="Removes a stored text or picture, so that the venue's folder applies again." sinceVersion="4" blockLength="17">
    <field name="topic" id="1" description="subject of the text or picture" type="SiteTopic"/>
    <field name="language" id="2" description="code of the language, such as de; empty for all languages" type="ascii16"/>
    <data name="production" id="3" description="name of the shows, for a description or a poster; else empty" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="SetBankAccount" id="810" description="Sets the account to which guests pay invoices, and from which refunds are transferred." sinceVersion="5" blockLength="0">
    <data name="iban" id="1" description="IBAN of the venue's account" type="utf8Max100"/>
    <data name="holder" id="2" description="name of the account's holder, as the bank has it" type="utf8Max140"/>
    <data name="street" id="3" description="street and number of the holder; may be empty" type="utf8Max140" sinceVersion="6"/>
    <data name="postcode" id="4" description="postcode; may be empty" type="utf8Max32" sinceVersion="6"/>
    <data name="town" id="5" description="town; empty without an address" type="utf8Max70" sinceVersion="6"/>
    <data name="country" id="6" description="ISO code of the country, such as DE; empty without an address" type="utf8Max2" sinceVersion="6"/>
  </sbe:message>
  <sbe:message name="SetVenuePayee" id="2050" description="Names the theatre's own account. An operator's new show must pay it, unless the show names its payee as `organiserAccountId` too." sinceVersion="9" blockLength="4">
    <field name="accountId" id="1" description="the account that receives the theatre's revenue" type="u32"/>
  </sbe:message>
  <sbe:message name="SetReturnPolicy" id="811" description="Sets the terms on which guests return tickets on the public site." sinceVersion="5" blockLength="7">
    <field name="isAllowed" id="1" description="true if guests may return tickets on the site" type="bool"/>
    <field name="untilHours" id="2" description="hours before a show until which they may" type="u16"/>
    <field name="feeThousandths" id="3" description="amount that the venue keeps of each ticket: 2,500 for 2.50 (thousandths of the currency)" type="u32"/>
  </sbe:message>
  <sbe:message name="NamePriceBands" id="812" description="Names the price categories of a show. Further dates that repeat it get the same names." sinceVersion="5" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
    <group name="bands" id="2" description="the named price categories" dimensionType="groupSizeMax32" blockLength="1">
      <field name="category" id="1" description="price category, from 1" type="u8"/>
      <data name="name" id="2" description="name that guests see, such as Premium" type="utf8Max60"/>
    </group>
  </sbe:message>
  <sbe:message name="SetCustomFields" id="340" description="Replaces the custom fields of a hold, and sets its price accordingly. Required fields may be missing until the purchase." sinceVersion="4" blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <data name="customFields" id="2" description="values of the custom fields that extensions add" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="ChangeOrder" id="400" description="Corrects the name and email address of an order. Links in emails to the former address stop working." sinceVersion="4" blockLength="8">
    <field name="orderId" id="1" description="order id" type="id"/>
    <data name="name" id="2" description="name of the buyer; may be empty" type="utf8Max188"/>
    <data name="mail" id="3" description="email address of the buyer; may be empty" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="ResendOrder" id="401" description="Emails the valid tickets of an order to its buyer, or the reservation if it is unpaid." sinceVersion="4" blockLength="8">
    <field name="orderId" id="1" description="order id" type="id"/>
  </sbe:message>
  <sbe:message name="PayOrder" id="402" description="Records a payment of an unpaid order, and issues its tickets once nothing is due. Before version 5, it takes only the whole amount, and cash or the terminal cancels the order's invoice." sinceVersion="4" blockLength="29">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="way" id="2" description="cash, terminal, transfer for an order with an invoice, or prepaid for an extension" type="PaymentWay"/>
    <field name="amount" id="3" description="amount taken; only a transfer may exceed the amount due (minor units)" type="u53"/>
    <field name="dueAmount" id="4" description="amount due as the clerk has seen it; any other rejects the command (minor units)" type="u53Optional" presence="optional" sinceVersion="5"/>
    <field name="prepaidAccountId" id="5" description="the extension's own account that pays" type="u32Optional" presence="optional" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="805" description="Cancels the unpaid part of an order: releases its seats, cancels its invoice and emails the buyer. Its deposits are owed back." sinceVersion="5" blockLength="8">
    <field name="orderId" id="1" description="order id" type="id"/>
  </sbe:message>
  <sbe:message name="SetRefundAccount" id="800" description="Sets the bank account to which one payer of an order gets refunds: the payer of the named refund, or else one whose refund waits for an account." sinceVersion="5" blockLength="16">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="refundId" id="2" description="a refund of the order" type="idOptional" presence="optional" sinceVersion="6"/>
    <data name="iban" id="3" description="IBAN for refunds, without spaces; empty if unknown" type="utf8Max100"/>
    <data name="holder" id="4" description="name of the holder of that account" type="utf8Max242"/>
  </sbe:message>
  <sbe:message name="ReversePayment" id="1950" description="Reverses a payment that a clerk has recorded by mistake. Its tickets stay valid, and the order owes their price again." sinceVersion="6" blockLength="16">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="ledgerId" id="2" description="the payment, as OrderPayments lists it" type="id"/>
  </sbe:message>
  <sbe:message name="CreateRefundFile" id="1951" description="Puts refunds of one asset into a new file of bank transfers, all or none. The file never changes." sinceVersion="6" blockLength="0">
    <group name="refunds" id="1" description="the refunds as OwedMoney lists them, with each holder as the bank gets it" dimensionType="groupSizeMax150" blockLength="16">
      <field name="refundId" id="1" description="the refund" type="id"/>
      <field name="amount" id="2" description="amount of the refund (minor units)" type="u53"/>
      <data name="iban" id="3" description="IBAN for refunds, without spaces; empty if unknown" type="utf8Max100"/>
      <data name="holder" id="4" description="name of the holder of that account" type="utf8Max242"/>
    </group>
    <data name="iban" id="2" description="IBAN of the venue's account, without spaces" type="utf8Max34"/>
    <data name="holder" id="3" description="name of its holder" type="utf8Max140"/>
    <data name="street" id="4" description="street and number of the holder; may be empty" type="utf8Max140" sinceVersion="6"/>
    <data name="postcode" id="5" description="postcode; may be empty" type="utf8Max32" sinceVersion="6"/>
    <data name="town" id="6" description="town; empty without an address" type="utf8Max70" sinceVersion="6"/>
    <data name="country" id="7" description="ISO code of the country, such as DE; empty without an address" type="utf8Max2" sinceVersion="6"/>
  </sbe:message>
  <sbe:message name="DiscardRefundFile" id="1952" description="Discards a file that the bank will not carry out. Its unpaid refunds can go into a new file." sinceVersion="6" blockLength="8">
    <field name="fileId" id="1" description="the file of bank transfers" type="id"/>
  </sbe:message>
  <sbe:message name="RecordBankEntry" id="1900" description="Adds a row of a statement to the bank journal. Uploading a statement sends these." sinceVersion="6" blockLength="84">
    <field name="uploadId" id="1" description="fingerprint of the upload" type="u53"/>
    <field name="revision" id="2" description="counts the changes that uploads have made" type="u53"/>
    <field name="entryId" id="3" description="the entry of the bank journal" type="id"/>
    <field name="isHeld" id="4" description="true if it may be a duplicate, or contradicts a closing balance" type="bool"/>
    <field name="assetId" id="5" description="the asset" type="u32"/>
    <field name="isReturn" id="6" description="true if the bank marks it as a return or reversal" type="bool"/>
    <field name="partCount" id="7" description="number of its transfers, if it is a sum and the bank tells; else 0" type="u32"/>
    <field name="day" id="8" description="booking day, such as 2027-01-31" type="ascii10"/>
    <field name="amount" id="9" description="negative for money out (minor units of the asset)" type="i53"/>
    <field name="twinId" id="10" description="entry that it may repeat; 0 for none" type="id"/>
    <field name="sumId" id="11" description="collective booking of which it is a part; 0 for none" type="id"/>
    <field name="contentId" id="12" description="fingerprint of its content, as a client that books single entries gives it" type="u53"/>
    <field name="bankId" id="13" description="the same of the bank's reference; 0 without one" type="u53"/>
    <group name="named" id="14" description="what its references name" dimensionType="groupSizeMax50" blockLength="9">
      <field name="target" id="1" description="what the money is for" type="Target"/>
      <field name="targetId" id="2" description="the account or invoice, recorded payment, withdrawal or refund, or payment file" type="id"/>
    </group>
    <data name="traits" id="15" description="fingerprints of all its references and details, by file format" type="utf8Max700"/>
    <data name="payer" id="16" description="name of the other party" type="utf8Max242"/>
    <data name="purpose" id="17" description="text of the transfer" type="utf8Max588"/>
    <data name="iban" id="18" description="the other party's account, for refunds" type="utf8Max100"/>
    <data name="holder" id="19" description="holder of that account" type="utf8Max242"/>
  </sbe:message>
  <sbe:message name="RecordBankBalance" id="1901" description="Records the closing balance of a statement." sinceVersion="6" blockLength="49">
    <field name="uploadId" id="1" description="fingerprint of the upload" type="u53"/>
    <field name="revision" id="2" description="counts the changes that uploads have made" type="u53"/>
    <field name="assetId" id="3" description="the asset" type="u32"/>
    <field name="day" id="4" description="booking day, such as 2027-01-31" type="ascii10"/>
    <field name="balance" id="5" description="balance after the statement's last entry (minor units of the asset)" type="i53"/>
    <field name="closesFrom" id="6" description="first day of which the statement has all entries; empty if it closes none" type="ascii10"/>
    <field name="isInterim" id="7" description="true if the day may get further entries" type="bool"/>
  </sbe:message>
  <sbe:message name="AssignBankEntry" id="1902" description="Books a waiting entry as one of its BankCandidates, or on an order without an open invoice. What a returned refund lacks is booked as the bank's fee." sinceVersion="6" blockLength="25">
    <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
    <field name="target" id="2" description="what the money is for" type="Target"/>
    <field name="targetId" id="3" description="the account or invoice, recorded payment, withdrawal or refund, or payment file" type="id"/>
    <field name="amount" id="4" description="negative for money out (minor units of the asset)" type="i53"/>
  </sbe:message>
  <sbe:message name="UndoBankEntry" id="1903" description="Reverses what an entry was booked as. It then waits for a clerk again." sinceVersion="6" blockLength="8">
    <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
  </sbe:message>
  <sbe:message name="DecideBankDuplicate" id="1904" description="Says whether a waiting entry repeats money that other entries have. Either answer can be changed." sinceVersion="6" blockLength="9">
    <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
    <field name="isDuplicate" id="2" description="true if other entries already have this money, false if it is a transfer of its own" type="bool"/>
  </sbe:message>
  <sbe:message name="AcceptBankGap" id="1905" description="Books a gap, such as the opening balance, as the venue's own money." sinceVersion="6" blockLength="13">
    <field name="assetId" id="1" description="the asset" type="u32"/>
    <field name="cause" id="2" description="kind of the difference" type="BankCause"/>
    <field name="amount" id="3" description="the gap as BankReconciliation lists it: bank less ledger (minor units)" type="i53"/>
  </sbe:message>
  <sbe:message name="WaiveFee" id="1970" description="Takes the booking fee off a hold, also for seats that it gains later." sinceVersion="8" blockLength="9">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="isWaived" id="2" description="false to charge the fee again" type="bool"/>
  </sbe:message>
  <sbe:message name="ApplyVoucher" id="1971" description="Gives one hold the discount of a voucher. That counts as a use of the voucher, unless the hold ends unsold." sinceVersion="8" blockLength="32">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="code" id="2" description="code of the voucher; absent to remove it" type="text24Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="VoidSale" id="2051" description="Undoes a mistaken sale: refunds tickets with their booking fees, all or none." sinceVersion="9" blockLength="0">
    <group name="tickets" id="1" description="tickets of one account and show, in any order" dimensionType="groupSizeMax200" blockLength="8">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="EraseOrders" id="1980" description="Erases the names, addresses, bank accounts and custom fields of orders, also of archived ones, and destroys each key that nobody else has. Their tickets and receipts stay, and so do the recipients of paid invoices." sinceVersion="8" blockLength="2">
    <field name="erasesInvoices" id="1" description="true to erase the recipients of paid invoices too, which otherwise stay for eleven years from their date" type="bool" presence="optional" sinceVersion="9"/>
    <field name="erasesUnsettled" id="2" description="true to erase an order although a refund, an invoice or a debt of it is still to pay; an unpaid invoice is then cancelled" type="bool" presence="optional" sinceVersion="9"/>
    <group name="orders" id="3" description="the orders" dimensionType="groupSizeMax100" blockLength="8">
      <field name="orderId" id="1" description="order id" type="id"/>
    </group>
    <group name="contacts" id="4" description="contacts to erase, beside those that only these orders share" dimensionType="groupSizeMax100" blockLength="4">
      <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    </group>
    <group name="earlierKeys" id="5" description="keys of earlier releases that no other order has, as `KeyUses` shows; all other earlier keys are kept" dimensionType="groupSizeMax1000" blockLength="4">
      <field name="keyNumber" id="1" description="number of a key that encrypts personal data" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="SetQuota" id="2100" description="Adds a quota to a show, or replaces its terms. A quota is a capacity from which products take places." sinceVersion="9" blockLength="26">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="sectionNumber" id="2" description="number of the quota; absent for a new one" type="u16Optional" presence="optional"/>
    <field name="capacity" id="3" description="number of places; at least the held and sold ones" type="u32"/>
    <field name="opensAt" id="4" description="time from which the quota admits; absent for one that only counts, such as a shirt size (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="closesAt" id="5" description="time until which it admits (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <data name="name" id="6" description="name of the quota, such as Saturday, 10:30 or XL" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="SetProduct" id="2101" description="Adds a product to a show, or replaces all its terms. Holds and tickets keep their prices." sinceVersion="9" blockLength="42">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="productNumber" id="2" description="the product, or a price type of the hall; absent for a new product" type="u8Optional" presence="optional"/>
    <field name="price" id="3" description="price with tax; absent for a price type, whose prices are those of the hall (minor units)" type="u53Optional" presence="optional"/>
    <field name="taxPpm" id="4" description="tax contained in the price, relative to the net price; absent for that of the show (millionths)" type="u32Optional" presence="optional"/>
    <field name="onSaleAt" id="5" description="time at which its sale begins; absent for that of the show (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="saleEndsAt" id="6" description="time at which its sale ends; absent for that of the show (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="countMin" id="7" description="fewest in an order that has any; of an add-on, fewest for one ticket" type="u16Optional" presence="optional"/>
    <field name="countMax" id="8" description="most in one order; of an add-on, most for one ticket" type="u16Optional" presence="optional"/>
    <field name="allocation" id="9" description="only customers with a voucher of this allocation may buy it; absent if anyone may" type="u8Optional" presence="optional"/>
    <field name="afterProductNumber" id="10" description="its sale begins when this product has sold out, or its sale has ended" type="u8Optional" presence="optional"/>
    <field name="isStaffOnly" id="11" description="true if only the box office sells it" type="bool"/>
    <field name="isRequired" id="12" description="true for an add-on that comes with each ticket that it can belong to" type="bool"/>
    <field name="isWithdrawn" id="13" description="true if nobody sells it any more; its tickets stay valid" type="bool"/>
    <group name="quotas" id="14" description="quotas from each of which it takes a place" dimensionType="groupSizeMax50" blockLength="2">
      <field name="sectionNumber" id="1" description="number of the quota; quotas are numbered after the sections of the hall" type="u16"/>
    </group>
    <group name="options" id="15" description="quotas of which the buyer chooses one, such as sizes or time slots" dimensionType="groupSizeMax200" blockLength="2">
      <field name="sectionNumber" id="1" description="number of the quota; quotas are numbered after the sections of the hall" type="u16"/>
    </group>
    <group name="needs" id="16" description="makes it an add-on, which belongs to a ticket of one of these products" dimensionType="groupSizeMax100" blockLength="1">
      <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
    </group>
    <group name="questions" id="17" description="questions for each of its tickets" dimensionType="groupSizeMax12" blockLength="4">
      <field name="questionNumber" id="1" description="number by which answers name it; absent for a new question" type="u16Optional" presence="optional"/>
      <field name="kind" id="2" description="kind of answer" type="QuestionKind"/>
      <field name="isRequired" id="3" description="true if a customer must answer before the purchase" type="bool"/>
      <data name="label" id="4" description="the question" type="utf8Max200"/>
      <data name="choices" id="5" description="possible answers to a choice, one on each line" type="utf8Max1000"/>
    </group>
    <data name="name" id="18" description="name of the product; a price type has that of its prices" type="utf8Max100"/>
    <data name="description" id="19" description="text below the name" type="utf8Max1000"/>
  </sbe:message>
  <sbe:message name="HoldProducts" id="2102" description="Holds products, all or none. Each takes a place from each of its quotas, and becomes a ticket." sinceVersion="9" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <group name="lines" id="3" description="the wanted products; with their add-ons, at most 200 tickets" dimensionType="groupSizeMax200" blockLength="5">
      <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
      <field name="sectionNumber" id="2" description="the chosen quota, if the product has options" type="u16Optional" presence="optional"/>
      <field name="ticketCount" id="3" description="number of tickets" type="u16"/>
      <group name="addOns" id="4" description="add-ons for each of these tickets; required ones without options are added" dimensionType="groupSizeMax100" blockLength="3">
        <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
        <field name="sectionNumber" id="2" description="the chosen quota, if the product has options" type="u16Optional" presence="optional"/>
      </group>
    </group>
    <data name="customFields" id="4" description="values of the custom fields that extensions add; SetCustomFields may set them later" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="ChangeProducts" id="2103" description="Replaces the products of a hold, all or none. The deadline stays, and so do the prices of products that it has." sinceVersion="9" blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <group name="lines" id="2" description="the wanted products; with their add-ons, at most 200 tickets" dimensionType="groupSizeMax200" blockLength="5">
      <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
      <field name="sectionNumber" id="2" description="the chosen quota, if the product has options" type="u16Optional" presence="optional"/>
      <field name="ticketCount" id="3" description="number of tickets" type="u16"/>
      <group name="addOns" id="4" description="add-ons for each of these tickets; required ones without options are added" dimensionType="groupSizeMax100" blockLength="3">
        <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
        <field name="sectionNumber" id="2" description="the chosen quota, if the product has options" type="u16Optional" presence="optional"/>
      </group>
    </group>
  </sbe:message>
  <sbe:message name="SetAnswers" id="2120" description="Replaces the answers for one ticket, or for one line of a hold. They are erased with the order, when the ticket is refunded or changes hands, and when the show leaves memory." sinceVersion="9" blockLength="20">
    <field name="ticketId" id="1" description="the ticket; absent before the purchase" type="idOptional" presence="optional"/>
    <field name="holdId" id="2" description="or a pending hold" type="idOptional" presence="optional"/>
    <field name="lineNumber" id="3" description="position among the hold's lines, seats or places, from 1" type="u32Optional" presence="optional"/>
    <group name="answers" id="4" description="answers to the questions of its product" dimensionType="groupSizeMax12" blockLength="2">
      <field name="questionNumber" id="1" description="the question of the product" type="u16"/>
      <data name="text" id="2" description="the answer; empty for none" type="utf8Max722"/>
    </group>
  </sbe:message>
  <sbe:message name="Chart" id="22" description="Returns the sections of a chart." blockLength="4">
    <field name="chartId" id="1" description="the chart" type="u32"/>
  </sbe:message>
  <sbe:message name="SectionSeats" id="23" description="Lists the seats of one section of a chart, in the order of the plan." blockLength="10">
    <field name="chartId" id="1" description="the chart" type="u32"/>
    <field name="sectionNumber" id="2" description="number of the section in the chart, from 1" type="u16"/>
    <field name="fromSeat" id="3" description="seats from this index on; absent for the first seat of the section" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Shows" id="20" description="Lists shows in the order of their ids." blockLength="4">
    <field name="afterShowId" id="1" description="lists shows after this one; absent for the first page" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Show" id="21" description="Returns the terms of a show." blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="SeatMap" id="24" description="Returns the states of all seats of one section. SeatsChanged events update this snapshot." blockLength="4">
    <field name="showSectionId" id="1" description="id of the show times 1,000, plus the number of the section" type="u32"/>
  </sbe:message>
  <sbe:message name="Hold" id="25" description="Returns a hold of the caller." blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
  </sbe:message>
  <sbe:message name="Holds" id="28" description="Lists the pending holds of an account in the order of their ids." blockLength="12">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="afterHoldId" id="2" description="lists holds after this one; absent for the first page" type="idOptional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="Ticket" id="26" description="Returns a ticket of the caller." blockLength="8">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
  </sbe:message>
  <sbe:message name="Tickets" id="27" description="Lists the tickets of an account, refunded ones included, in the order of their ids." blockLength="12">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="afterTicketId" id="2" description="lists tickets after this one; absent for the first page" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Takings" id="133" description="Sums the revenue of all shows that begin in a period, by organiser. Organisers see only their own shows." sinceVersion="2" blockLength="20">
    <field name="assetId" id="1" description="asset of the prices; the report omits shows with another asset" type="u32"/>
    <field name="fromUs" id="2" description="start of the period, in cluster time (microseconds since 1970)" type="u53"/>
    <field name="toUs" id="3" description="end of the period, exclusive (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="OfficeFigures" id="130" description="Recounts all seats and tickets, to check that each sold seat has a ticket and no hold outlives its deadline." sinceVersion="2" blockLength="0"/>
  <sbe:message name="ShowReport" id="125" description="Returns the sales and earnings of a show, for its organiser." sinceVersion="2" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="SalesAccess" id="260" description="Confirms that the caller may see the sales of a show: the box office, or the show's organiser." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="FreePlaces" id="262" description="Counts the free seats or places of each section of a show." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="Halls" id="264" description="Lists the complete halls in the order of their ids." sinceVersion="3" blockLength="4">
    <field name="afterChartId" id="1" description="lists halls after this one; absent for the first page" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="NextPrices" id="266" description="Returns the prices that a show will have after its next price change." sinceVersion="3" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="afterUs" id="2" description="returns the first change after this time; absent for the next one (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="NextShowId" id="336" description="Returns the id for a new show. The ids of shows that have left memory stay taken." sinceVersion="3" blockLength="0"/>
  <sbe:message name="TicketsOfShow" id="142" description="Lists the tickets of a show in the order of their ids, for devices that check tickets offline." sinceVersion="2" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="afterTicketId" id="2" description="lists tickets after this one; absent for the first page" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Contact" id="241" description="Returns the name and email address of a customer, for the customer and the box office." sinceVersion="3" blockLength="4">
    <field name="accountId" id="1" description="the customer's account" type="u32"/>
  </sbe:message>
  <sbe:message name="PlainData" id="451" description="Lists some personal data from before version 4 that is not encrypted yet; empty once all of it is." sinceVersion="4" blockLength="0"/>
  <sbe:message name="Mails" id="273" description="Lists emails that were not delivered, newest first: of a show, or of all shows." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show; absent for all, which only the box office may see" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="WaitingMail" id="360" description="Returns an email that was not sent yet, with the current name and address of its customer." sinceVersion="4" blockLength="8">
    <field name="mailId" id="1" description="the email" type="id"/>
  </sbe:message>
  <sbe:message name="Letter" id="274" description="Returns an organiser's email to the ticket holders of a show." sinceVersion="3" blockLength="8">
    <field name="letterId" id="1" description="the letter" type="id"/>
  </sbe:message>
  <sbe:message name="Offers" id="165" description="Lists the tickets of a show that their holders offer for resale." sinceVersion="2" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="afterTicketId" id="2" description="lists offers after this ticket; absent for the first page" type="idOptional" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="ExchangePrice" id="333" description="Returns the difference in price if tickets were exchanged for these places now. The places may be taken." sinceVersion="3" blockLength="7">
    <field name="showId" id="1" description="the show that the new seats are for" type="u32"/>
    <field name="sectionNumber" id="2" description="general-admission area of the new places, or the option of a product; absent for seats" type="u16Optional" presence="optional"/>
    <field name="productNumber" id="3" description="the product that tickets of a product become; absent to keep it" type="u8Optional" presence="optional" sinceVersion="9"/>
    <group name="tickets" id="4" description="tickets of one account and show, in any order" dimensionType="groupSizeMax200" blockLength="8">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
    </group>
    <group name="seats" id="5" description="a seat for each ticket; none in a general-admission area" dimensionType="groupSizeMax200" blockLength="4">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
    </group>
    <data name="seatNames" id="6" description="or their names: A 12, A 13 or A 12-15; with the section before it where several sections have one: Balcony A 12" type="utf8Max4000" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="Payment" id="193" description="Returns a payment of the caller." sinceVersion="2" blockLength="8">
    <field name="paymentId" id="1" description="the payment" type="id"/>
  </sbe:message>
  <sbe:message name="DuePayments" id="185" description="Lists the tasks of a payment service: pending payments and due refunds, in the order of their ids." sinceVersion="2" blockLength="0"/>
  <sbe:message name="Invoice" id="323" description="Returns an invoice." sinceVersion="3" blockLength="8">
    <field name="paymentId" id="1" description="the payment, whose number is also in the reference of the bank transfer" type="id"/>
  </sbe:message>
  <sbe:message name="CreditNotes" id="802" description="Lists the credit notes of an invoice: for its cancellation, and for each refund of its tickets." sinceVersion="5" blockLength="8">
    <field name="paymentId" id="1" description="the payment, whose number is also in the reference of the bank transfer" type="id"/>
  </sbe:message>
  <sbe:message name="OpenInvoices" id="324" description="Lists the unpaid invoices in the order of their payments." sinceVersion="3" blockLength="4">
    <field name="skipCount" id="1" description="rows to skip in each list: 500 for the second page" type="u32Optional" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="OwedMoney" id="325" description="Lists the refunds that the venue owes its customers." sinceVersion="3" blockLength="5">
    <field name="skipCount" id="1" description="rows to skip in each list: 500 for the second page" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="isForStaff" id="2" description="true to leave out the card refunds that need no staff" type="bool" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="Transfer" id="764" description="Tells whether a transfer is recorded." sinceVersion="4" blockLength="16">
    <field name="transferId" id="1" description="fingerprint of the transfer, with the bank's own reference if it has one" type="id"/>
    <field name="contentId" id="2" description="fingerprint without the bank's reference, which is the same in every file format" type="id"/>
  </sbe:message>
  <sbe:message name="OpenTransfers" id="765" description="Lists the transfers that are not settled, oldest first, and the invoices that they have paid in part." sinceVersion="4" blockLength="8">
    <field name="transferId" id="1" description="lists only this transfer" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="BankLayouts" id="766" description="Lists the remembered layouts of CSV files." sinceVersion="4" blockLength="0"/>
  <sbe:message name="QueuePlace" id="206" description="Returns an account's place in the queue of a show." sinceVersion="2" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
  </sbe:message>
  <sbe:message name="Queue" id="207" description="Returns the state of the queue of a show." sinceVersion="2" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="WaitingList" id="208" description="Returns an account's place in the waiting list of a show." sinceVersion="2" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
  </sbe:message>
  <sbe:message name="Vouchers" id="252" description="Lists the vouchers of a show with the number of their uses, for its organiser." sinceVersion="3" blockLength="28">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="afterCode" id="2" description="lists vouchers after this one; absent for the first page" type="text24Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Series" id="222" description="Returns a series and its shows." sinceVersion="2" blockLength="4">
    <field name="seriesId" id="1" description="the series" type="u32"/>
  </sbe:message>
  <sbe:message name="SeriesList" id="223" description="Lists series in the order of their ids." sinceVersion="2" blockLength="4">
    <field name="afterSeriesId" id="1" description="lists series after this one; absent for the first page" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="SiteRevisions" id="704" description="Returns two numbers by which a site learns that its copy of the content or of the season is outdated." sinceVersion="4" blockLength="0"/>
  <sbe:message name="SiteItems" id="706" description="Lists the stored texts and pictures, in the order of their changes." sinceVersion="4" blockLength="8">
    <field name="afterRevision" id="1" description="lists items after this one; absent for the first page" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="SiteItem" id="708" description="Returns a stored text, or a part of a stored picture." sinceVersion="4" blockLength="12">
    <field name="revision" id="1" description="number of the change that stored the item" type="u53"/>
    <field name="partIndex" id="2" description="index of the picture's part, from 0" type="u32"/>
  </sbe:message>
  <sbe:message name="Availability" id="710" description="Returns the state of the sale and the lowest price of several shows. It omits unknown shows." sinceVersion="4" blockLength="0">
    <group name="shows" id="1" description="the shows" dimensionType="groupSizeMax128" blockLength="4">
      <field name="showId" id="1" description="the show" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="VenueSettings" id="813" description="Returns the venue's bank account, payee and return policy." sinceVersion="5" blockLength="0"/>
  <sbe:message name="PriceBands" id="814" description="Lists the names of a show's price categories." sinceVersion="5" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="CustomFields" id="341" description="Lists the custom fields that a checkout asks for." sinceVersion="4" blockLength="0"/>
  <sbe:message name="HoldFields" id="342" description="Returns the custom fields of a pending or bought hold of the caller." sinceVersion="4" blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
  </sbe:message>
  <sbe:message name="TicketFields" id="343" description="Lists the tickets of a show that have custom fields, in the order of their ids, for those who sell it." sinceVersion="4" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="afterTicketId" id="2" description="lists tickets after this one; absent for the first page" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Order" id="403" description="Returns an order with its tickets and reserved seats, to its customer or the box office. OrderRecord has its timeline, and orders whose shows have left memory." sinceVersion="4" blockLength="16">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="afterTicketId" id="2" description="lists tickets after this one; absent for the first page" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Prepayment" id="807" description="Returns the prepaid money, such as that of a gift card, that a payment of these holds would use first, and the rest." sinceVersion="5" blockLength="8">
    <field name="minimumAmount" id="1" description="smallest charge of the payment service; prepaid money leaves no smaller rest (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
    <group name="holds" id="2" description="pending holds of the caller" dimensionType="groupSizeMax50" blockLength="8">
      <field name="holdId" id="1" description="the hold" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="BuyerOrders" id="404" description="Lists the orders in memory that have the same email address as an order, newest first." sinceVersion="4" blockLength="8">
    <field name="orderId" id="1" description="order id" type="id"/>
  </sbe:message>
  <sbe:message name="OrderPayments" id="1953" description="Lists the payments of an order, each with its method, payer and state, and what has become of its money." sinceVersion="6" blockLength="8">
    <field name="orderId" id="1" description="order id" type="id"/>
  </sbe:message>
  <sbe:message name="RefundFile" id="1954" description="Returns the content of a file of bank transfers." sinceVersion="6" blockLength="8">
    <field name="fileId" id="1" description="the file of bank transfers" type="id"/>
  </sbe:message>
  <sbe:message name="KnownBankEntries" id="1910" description="Lists what an upload needs to recognise the entries of a period." sinceVersion="6" blockLength="32">
    <field name="assetId" id="1" description="the asset" type="u32"/>
    <field name="fromDay" id="2" description="booking day, such as 2027-01-31" type="ascii10"/>
    <field name="afterNumber" id="3" description="leaves out the entries of the first day up to this number" type="u53"/>
    <field name="toDay" id="4" description="booking day, such as 2027-01-31" type="ascii10"/>
  </sbe:message>
  <sbe:message name="BankEntries" id="1911" description="Lists the bank's entries, with what each was booked as, and by whom." sinceVersion="6" blockLength="30">
    <field name="entryId" id="1" description="lists only this entry" type="idOptional" presence="optional"/>
    <field name="assetId" id="2" description="the asset" type="u32Optional" presence="optional"/>
    <field name="toDay" id="3" description="last day to list" type="ascii10Optional" presence="optional"/>
    <field name="beforeNumber" id="4" description="leaves out the entries of the last day from this number on" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="BankMatch" id="1912" description="Tells what a new entry would be booked as." sinceVersion="6" blockLength="27">
    <field name="assetId" id="1" description="the asset" type="u32"/>
    <field name="day" id="2" description="booking day, such as 2027-01-31" type="ascii10"/>
    <field name="amount" id="3" description="negative for money out (minor units of the asset)" type="i53"/>
    <field name="isReturn" id="4" description="true if the bank marks it as a return or reversal" type="bool"/>
    <field name="partCount" id="5" description="number of its transfers, if it is a sum and the bank tells; else 0" type="u32"/>
    <group name="named" id="6" description="what its references name" dimensionType="groupSizeMax50" blockLength="9">
      <field name="target" id="1" description="what the money is for" type="Target"/>
      <field name="targetId" id="2" description="the account or invoice, recorded payment, withdrawal or refund, or payment file" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="BankCandidates" id="1913" description="Lists what a waiting entry can be, other than a payment of an open invoice, the closest amounts first." sinceVersion="6" blockLength="8">
    <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
  </sbe:message>
  <sbe:message name="BankReconciliation" id="1914" description="Compares the transfers in the books with the bank's balance, and lists each difference." sinceVersion="6" blockLength="4">
    <field name="skipCount" id="1" description="differences to skip" type="u32"/>
  </sbe:message>
  <sbe:message name="SeatHolder" id="1972" description="Returns the hold or ticket that has a seat, and its order." sinceVersion="8" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="seat" id="2" description="index of the seat in the chart, from 0" type="u32"/>
  </sbe:message>
  <sbe:message name="RefundQuote" id="2052" description="Returns what `return-tickets` or `void-sale` would refund now, for the tickets' holder or seller." sinceVersion="9" blockLength="9">
    <field name="keptAmount" id="1" description="part of each price that the payee keeps (minor units)" type="u53Optional" presence="optional"/>
    <field name="isVoided" id="2" description="true for the amount of `void-sale`" type="bool" presence="optional"/>
    <group name="tickets" id="3" description="tickets of one account and show, in any order" dimensionType="groupSizeMax200" blockLength="8">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="SettlementQuote" id="2054" description="Returns what `settle-show` would pay now." sinceVersion="9" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="ErasurePlan" id="1981" description="Returns what `EraseOrders` would do, and changes nothing." sinceVersion="8" blockLength="1">
    <field name="erasesInvoices" id="1" description="true to erase the recipients of paid invoices too, which otherwise stay for eleven years from their date" type="bool" presence="optional" sinceVersion="9"/>
    <group name="orders" id="2" description="the orders" dimensionType="groupSizeMax100" blockLength="8">
      <field name="orderId" id="1" description="order id" type="id"/>
    </group>
    <group name="contacts" id="3" description="contacts to erase, beside those that only these orders share" dimensionType="groupSizeMax100" blockLength="4">
      <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    </group>
    <group name="earlierKeys" id="4" description="keys of earlier releases that no other order has, as `KeyUses` shows; all other earlier keys are kept" dimensionType="groupSizeMax1000" blockLength="4">
      <field name="keyNumber" id="1" description="number of a key that encrypts personal data" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="GuestRecords" id="1982" description="Lists the orders and contacts that have or had exactly this email address, or this name from the box office or an invoice. For archived orders of earlier releases, pass the key to `KeyUses`." sinceVersion="8" blockLength="0">
    <data name="guest" id="1" description="email address or name; case and spacing do not matter" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="Products" id="2104" description="Lists the quotas and products of a show, with their free places." sinceVersion="9" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="an account of the caller, whose voucher may unlock products" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="Attendees" id="2121" description="Lists the valid tickets of a show with their buyers and answers, in the order of their ids." sinceVersion="9" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="afterTicketId" id="2" description="lists tickets after this one; absent for the first page" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="ChartChanged" id="40" description="The size of the chart so far." blockLength="15">
    <field name="chartId" id="1" description="the chart" type="u32"/>
    <field name="seatCount" id="2" description="seats so far" type="u32"/>
    <field name="rowCount" id="3" description="rows so far" type="u32"/>
    <field name="sectionCount" id="4" description="sections so far" type="u16"/>
    <field name="isSealed" id="5" description="true if the chart is complete and shows may use it" type="bool"/>
  </sbe:message>
  <sbe:message name="ChartDetails" id="62" description="A chart's sections." blockLength="57">
    <field name="chartId" id="1" description="the chart" type="u32"/>
    <field name="focalX" id="2" description="x of the point that the best seats face" type="i32"/>
    <field name="focalY" id="3" description="y of the point that the best seats face" type="i32"/>
    <field name="seatCount" id="4" description="seats" type="u32"/>
    <field name="isSealed" id="5" description="true if the chart is complete and shows may use it" type="bool"/>
    <field name="timeZone" id="6" description="time zone of the hall, such as Europe/Berlin; absent if it has none" type="ascii40Optional" presence="optional" sinceVersion="3"/>
    <group name="sections" id="7" description="sections, in the order of their numbers, from 1" dimensionType="groupSizeMax1000" blockLength="14">
      <field name="firstSeat" id="1" description="index in the chart of the section's first seat" type="u32"/>
      <field name="seatCount" id="2" description="number of seats; 0 in a general-admission area" type="u32"/>
      <field name="capacity" id="3" description="places of a general-admission area; 0 when seated" type="u32"/>
      <field name="sectionKind" id="4" description="kind of the section" type="SectionKind"/>
      <field name="category" id="5" description="price category of a general-admission area; absent when seated" type="u8Optional" presence="optional"/>
      <data name="name" id="6" description="name of the section" type="utf8Max100"/>
    </group>
    <data name="name" id="8" description="name of the hall" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="SectionSeatList" id="63" description="Seats of a section, in the order of the plan." blockLength="11">
    <field name="chartId" id="1" description="the chart" type="u32"/>
    <field name="sectionNumber" id="2" description="number of the section in the chart, from 1" type="u16"/>
    <field name="firstSeat" id="3" description="index in the chart of the first seat listed" type="u32"/>
    <field name="isLast" id="4" description="true if the section has no seats after these" type="bool"/>
    <group name="seats" id="5" description="the seats" dimensionType="groupSizeMax256" blockLength="31">
      <field name="row" id="1" description="number of the seat's row in the chart, from 1" type="u32"/>
      <field name="rowName" id="2" description="name of the seat's row on tickets" type="text8"/>
      <field name="label" id="3" description="name of the seat in its row, on tickets" type="text8"/>
      <field name="x" id="4" description="position on the plan" type="i32"/>
      <field name="y" id="5" description="position on the plan" type="i32"/>
      <field name="category" id="6" description="price category, from 1" type="u8"/>
      <field name="attributes" id="7" description="attributes of the seat" type="SeatAttributes"/>
      <field name="besidePrevious" id="8" description="true if the seat is directly beside the previous seat of its row, without an aisle between them" type="bool"/>
    </group>
  </sbe:message>
  <sbe:message name="ShowChanged" id="41" description="The show is stored." blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="phase" id="2" description="phase of the sale" type="SalePhase"/>
  </sbe:message>
  <sbe:message name="ShowList" id="60" description="Shows in the order of their ids." blockLength="1">
    <field name="isLast" id="1" description="true if there are no shows after these" type="bool"/>
    <group name="shows" id="2" description="the shows" dimensionType="groupSizeMax100" blockLength="37">
      <field name="showId" id="1" description="the show" type="u32"/>
      <field name="chartId" id="2" description="the chart" type="u32"/>
      <field name="onSaleAt" id="3" description="cluster time at which the sale begins (microseconds since 1970)" type="u53"/>
      <field name="phase" id="4" description="phase of the sale" type="SalePhase"/>
      <field name="freeCount" id="5" description="number of free seats or places" type="u32"/>
      <field name="startsAt" id="6" description="cluster time at which the show begins (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
      <field name="endsAt" id="7" description="time at which the last quota closes, if that is after the beginning (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="9"/>
      <data name="name" id="8" description="name of the show" type="utf8Max100"/>
    </group>
  </sbe:message>
  <sbe:message name="ShowDetails" id="61" description="The terms of a show." blockLength="124">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="chartId" id="2" description="the chart" type="u32"/>
    <field name="assetId" id="3" description="asset of the prices" type="u32"/>
    <field name="payeeAccountId" id="4" description="the account that receives the money" type="u32"/>
    <field name="onSaleAt" id="5" description="cluster time at which the sale begins (microseconds since 1970)" type="u53"/>
    <field name="holdDurationUs" id="6" description="duration of a hold (microseconds)" type="u53"/>
    <field name="extensionUs" id="7" description="time that an extension adds to a hold (microseconds)" type="u53"/>
    <field name="freeCount" id="8" description="number of free seats or places" type="u32"/>
    <field name="heldCount" id="9" description="seats and places that are held now" type="u32"/>
    <field name="soldCount" id="10" description="seats and places with a valid ticket" type="u32"/>
    <field name="accountSeatsMax" id="11" description="most seats that a customer may hold and own together, over all accounts" type="u16"/>
    <field name="phase" id="12" description="phase of the sale" type="SalePhase"/>
    <field name="startsAt" id="13" description="cluster time at which the show begins (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="saleEndsAt" id="14" description="cluster time at which the sale ends; absent without an end (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="feeAccountId" id="15" description="the account that receives the booking fee; absent for the payee" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="feeAmount" id="16" description="booking fee added to each price that is not 0 (minor units)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="feePpm" id="17" description="booking fee added to each price, rounded half up to the minor unit (millionths)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="taxPpm" id="18" description="tax contained in each price, relative to the net price (millionths)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="payLaterUs" id="19" description="longest time for which customers may reserve seats and pay later; absent if they may not (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="proofUs" id="20" description="how long a passed bot protection check stays valid; absent if the show has no bot protection (microseconds)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="limitsByAccount" id="21" description="true if each account counts as a customer with its own limits, such as for shops that have an account for each customer; absent if all accounts of a principal count as one customer" type="bool" presence="optional" sinceVersion="2"/>
    <field name="organiserAccountId" id="22" description="the account to which settle-show pays the earnings of the show; absent for the payee" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="commissionPpm" id="23" description="commission that the payee keeps of the earnings (millionths)" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="endsAt" id="24" description="time at which the last quota closes, if that is after the beginning (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="9"/>
    <group name="prices" id="25" description="prices, by category" dimensionType="groupSizeMax256" blockLength="27">
      <field name="category" id="1" description="price category, from 1" type="u8"/>
      <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
      <field name="priceType" id="3" description="price type: 1 for full price, others for concessions; absent to number them in the order of the list" type="u8Optional" presence="optional" sinceVersion="2"/>
      <field name="priceName" id="4" description="name of the price type" type="text16Optional" presence="optional" sinceVersion="2"/>
      <field name="isStaffOnly" id="5" description="true if only clerks and operators may choose it, as for complimentary tickets; absent if anyone may" type="bool" presence="optional" sinceVersion="8"/>
      <data name="name" id="6" description="name of the price type at full length; give it in place of `priceName`, which has room for 16 bytes" type="utf8Max100" sinceVersion="9"/>
    </group>
    <data name="name" id="26" description="name of the show" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="HoldPlaced" id="42" description="The seats are held." blockLength="36">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="showId" id="2" description="the show" type="u32"/>
    <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="deadline" id="4" description="cluster time at which the hold ends (microseconds since 1970)" type="u53"/>
    <field name="amount" id="5" description="price of all seats of the hold together (minor units)" type="u53"/>
    <field name="seatCount" id="6" description="number of seats or places" type="u16"/>
    <field name="sectionNumber" id="7" description="number of the general-admission area; absent when seats are held" type="u16Optional" presence="optional"/>
    <group name="seats" id="8" description="the seats, ascending; none in a general-admission area" dimensionType="groupSizeMax200" blockLength="28">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
      <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
      <field name="rowName" id="3" description="name of the seat's row" type="text8Optional" presence="optional" sinceVersion="2"/>
      <field name="label" id="4" description="name of the seat in its row" type="text8Optional" presence="optional" sinceVersion="2"/>
    </group>
    <group name="lines" id="9" description="the products in the order of their tickets, add-ons last; none for places in the hall" dimensionType="groupSizeMax200" blockLength="12" sinceVersion="9">
      <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
      <field name="sectionNumber" id="2" description="the chosen option, or else the product's first quota" type="u16"/>
      <field name="price" id="3" description="price of one seat or place (minor units)" type="u53"/>
      <field name="parentLineNumber" id="4" description="for an add-on, the line that it belongs to, from 1" type="u8Optional" presence="optional"/>
      <data name="productName" id="5" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="HoldExtended" id="43" description="The hold has a later deadline." blockLength="16">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="deadline" id="2" description="cluster time at which the hold ends (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="HoldReleased" id="44" description="The seats are free again." blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
  </sbe:message>
  <sbe:message name="HoldBought" id="45" description="The seats are sold and paid for." blockLength="34">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="firstTicketId" id="2" description="the first of the tickets, whose ids are consecutive, in the order of the seats" type="id"/>
    <field name="amount" id="3" description="amount paid (minor units)" type="u53"/>
    <field name="ticketCount" id="4" description="tickets" type="u16"/>
    <field name="orderId" id="5" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="SeatMapImage" id="64" description="The states of all seats of a section." blockLength="16">
    <field name="showSectionId" id="1" description="id of the show times 1,000, plus the number of the section" type="u32"/>
    <field name="sequence" id="2" description="sequence of the last SeatsChanged event that the snapshot contains" type="u53"/>
    <field name="freeCount" id="3" description="number of free seats or places" type="u32"/>
    <group name="runs" id="4" description="all seats of the section, as runs of one state; none in a general-admission area" dimensionType="groupSizeMax10000" blockLength="9">
      <field name="seat" id="1" description="the first seat of the run, an index in the chart" type="u32"/>
      <field name="seatCount" id="2" description="seats in the run" type="u32"/>
      <field name="state" id="3" description="state of all seats in the run" type="SeatState"/>
    </group>
  </sbe:message>
  <sbe:message name="HoldDetails" id="65" description="A pending or ended hold." blockLength="95">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <field name="showId" id="2" description="the show" type="u32"/>
    <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="deadline" id="4" description="cluster time at which the hold ends (microseconds since 1970)" type="u53"/>
    <field name="amount" id="5" description="price of all seats of the hold together (minor units)" type="u53"/>
    <field name="seatCount" id="6" description="number of seats or places" type="u16"/>
    <field name="sectionNumber" id="7" description="number of the general-admission area; absent when seats are held" type="u16Optional" presence="optional"/>
    <field name="status" id="8" description="state of the hold" type="HoldStatus"/>
    <field name="isExtended" id="9" description="true if the deadline was extended" type="bool"/>
    <field name="firstTicketId" id="10" description="the first ticket; absent until the hold is bought" type="idOptional" presence="optional"/>
    <field name="paymentId" id="11" description="the pending payment for the hold, if there is one" type="idOptional" presence="optional" sinceVersion="2"/>
    <field name="orderId" id="12" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
    <field name="feeAmount" id="13" description="booking fees in the amount of a pending hold (minor units)" type="u53Optional" presence="optional" sinceVersion="4"/>
    <field name="isFeeWaived" id="14" description="true if a clerk has waived the booking fee; otherwise absent" type="bool" presence="optional" sinceVersion="8"/>
    <field name="code" id="15" description="code of the voucher that discounts the hold, or that a clerk has applied" type="text24Optional" presence="optional" sinceVersion="8"/>
    <group name="seats" id="16" description="the seats in ascending order; none after the hold has ended" dimensionType="groupSizeMax200" blockLength="28">
      <field name="seat" id="1" description="index of the seat in the chart, from 0" type="u32"/>
      <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
      <field name="rowName" id="3" description="name of the seat's row" type="text8Optional" presence="optional" sinceVersion="2"/>
      <field name="label" id="4" description="name of the seat in its row" type="text8Optional" presence="optional" sinceVersion="2"/>
    </group>
    <group name="guests" id="17" description="a price type for each seat or place, in their order; the remaining ones are full price" dimensionType="groupSizeMax200" blockLength="1" sinceVersion="2">
      <field name="priceType" id="1" description="chosen price type" type="u8"/>
    </group>
    <group name="lines" id="18" description="the products in the order of their tickets, add-ons last; none for places in the hall" dimensionType="groupSizeMax200" blockLength="12" sinceVersion="9">
      <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
      <field name="sectionNumber" id="2" description="the chosen option, or else the product's first quota" type="u16"/>
      <field name="price" id="3" description="price of one seat or place (minor units)" type="u53"/>
      <field name="parentLineNumber" id="4" description="for an add-on, the line that it belongs to, from 1" type="u8Optional" presence="optional"/>
      <data name="productName" id="5" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
    <group name="lineAnswers" id="19" description="answers for the tickets that a pending hold will become" dimensionType="groupSizeMax200" blockLength="1" sinceVersion="9">
      <field name="lineNumber" id="1" description="position among the hold's lines, seats or places, from 1" type="u8"/>
      <group name="answers" id="2" description="answers to the questions of its product" dimensionType="groupSizeMax12" blockLength="2">
        <field name="questionNumber" id="1" description="the question of the product" type="u16"/>
        <data name="text" id="2" description="the answer; empty for none" type="utf8Max722"/>
      </group>
    </group>
  </sbe:message>
  <sbe:message name="HoldList" id="68" description="Pending holds of an account in the order of their ids, a hundred at most." blockLength="5">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="isLast" id="2" description="true if there are no holds after these" type="bool" sinceVersion="2"><?lockstep fallback="1"?></field>
    <group name="holds" id="3" description="the holds" dimensionType="groupSizeMax100" blockLength="30">
      <field name="holdId" id="1" description="the hold" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="deadline" id="3" description="cluster time at which the hold ends (microseconds since 1970)" type="u53"/>
      <field name="amount" id="4" description="price of all seats of the hold together (minor units)" type="u53"/>
      <field name="seatCount" id="5" description="number of seats or places" type="u16"/>
    </group>
  </sbe:message>
  <sbe:message name="RefundMade" id="46" description="The tickets are refunded and no longer valid." blockLength="27">
    <field name="ticketId" id="1" description="the first ticket" type="id"/>
    <field name="amount" id="2" description="amount refunded (minor units)" type="u53"/>
    <field name="ticketCount" id="3" description="tickets" type="u16"/>
    <field name="way" id="4" description="payment method of the refund" type="RefundWay" presence="optional" sinceVersion="2"/>
    <field name="cashAmount" id="5" description="part of the amount that the box office pays in cash, if the rest is refunded by another method (minor units)" type="u53Optional" presence="optional" sinceVersion="3"/>
    <group name="parts" id="6" description="the refund by payment method; the box office pays cash and the terminal at once" dimensionType="groupSizeMax5" blockLength="9" sinceVersion="5">
      <field name="way" id="1" description="payment method" type="PaymentWay"/>
      <field name="amount" id="2" description="amount refunded (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="TicketDetails" id="66" description="A ticket and its place." blockLength="109">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
    <field name="showId" id="2" description="the show" type="u32"/>
    <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="holdId" id="4" description="the hold" type="id"/>
    <field name="price" id="5" description="price of one seat or place (minor units)" type="u53"/>
    <field name="sectionNumber" id="6" description="number of the section in the chart, from 1" type="u16"/>
    <field name="status" id="7" description="state of the ticket" type="TicketStatus"/>
    <field name="seat" id="8" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
    <field name="rowName" id="9" description="name of the row; empty in a general-admission area" type="text8"/>
    <field name="label" id="10" description="name of the seat; empty in a general-admission area" type="text8"/>
    <field name="issue" id="11" description="number of the ticket's code; it increases when the ticket changes hands" type="u32Optional" presence="optional" sinceVersion="2"/>
    <field name="enteredAt" id="12" description="cluster time of the first scan; absent before (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="2"/>
    <field name="priceType" id="13" description="price type or other product, from 1" type="u8Optional" presence="optional" sinceVersion="3"/>
    <field name="feeAmount" id="14" description="booking fee in the price, which has no tax (minor units)" type="u53Optional" presence="optional" sinceVersion="3"/>
    <field name="taxAmount" id="15" description="tax contained in the price (minor units)" type="u53Optional" presence="optional" sinceVersion="3"/>
    <field name="orderId" id="16" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
    <field name="isInside" id="17" description="true while the holder is in the venue; otherwise absent" type="bool" presence="optional" sinceVersion="5"/>
    <field name="revision" id="18" description="number that increases with each new code, and when transfers are withdrawn" type="u53Optional" presence="optional" sinceVersion="9"/>
    <field name="parentTicketId" id="19" description="for an add-on, the ticket that it belongs to" type="idOptional" presence="optional" sinceVersion="9"/>
    <group name="answers" id="20" description="answers to the questions of its product" dimensionType="groupSizeMax12" blockLength="2" sinceVersion="9">
      <field name="questionNumber" id="1" description="the question of the product" type="u16"/>
      <data name="text" id="2" description="the answer; empty for none" type="utf8Max722"/>
    </group>
    <data name="productName" id="21" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    <data name="attendeeName" id="22" description="answer to the product's question for a name; empty without one" type="utf8Max722" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="TicketList" id="67" description="Tickets of an account in the order of their ids." blockLength="5">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="isLast" id="2" description="true if there are no tickets after these" type="bool"/>
    <group name="tickets" id="3" description="the tickets" dimensionType="groupSizeMax100" blockLength="59">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="price" id="3" description="price of one seat or place (minor units)" type="u53"/>
      <field name="sectionNumber" id="4" description="number of the section in the chart, from 1" type="u16"/>
      <field name="status" id="5" description="state of the ticket" type="TicketStatus"/>
      <field name="seat" id="6" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
      <field name="rowName" id="7" description="name of the row; empty in a general-admission area" type="text8"/>
      <field name="label" id="8" description="name of the seat; empty in a general-admission area" type="text8"/>
      <field name="orderId" id="9" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <field name="parentTicketId" id="10" description="for an add-on, the ticket that it belongs to" type="idOptional" presence="optional" sinceVersion="9"/>
      <data name="productName" id="11" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="TaxCorrected" id="713" description="The show has the new tax rate." sinceVersion="4" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="taxPpm" id="2" description="tax contained in each price, relative to the net price (millionths)" type="u32"/>
    <field name="ticketCount" id="3" description="number of tickets that got new receipts" type="u32"/>
  </sbe:message>
  <sbe:message name="OrganiserSettled" id="136" description="The organiser has the earnings of its shows, as far as the payees' balances allow." sinceVersion="2" blockLength="25">
    <field name="organiserAccountId" id="1" description="the organiser's account" type="u32"/>
    <field name="showCount" id="2" description="number of shows that this command settled" type="u32"/>
    <field name="paidAmount" id="3" description="amount paid now; below 0 if refunds since the last settlement exceed the earnings (minor units)" type="i53"/>
    <field name="dueAmount" id="4" description="amount still due because the payees' balances are too low (minor units)" type="u53"/>
    <field name="isLast" id="5" description="false if more shows are due: repeat the command to settle them" type="bool"/>
  </sbe:message>
  <sbe:message name="TakingsDetails" id="134" description="The revenue of shows, by organiser." sinceVersion="2" blockLength="8">
    <field name="assetId" id="1" description="the asset of all amounts" type="u32"/>
    <field name="showCount" id="2" description="shows" type="u32"/>
    <group name="organisers" id="3" description="revenue by the account that earns it; a payee earns from its own shows" dimensionType="groupSizeMax10000" blockLength="108">
      <field name="organiserAccountId" id="1" description="the organiser's account, or the payee's for its own shows" type="u32"/>
      <field name="showCount" id="2" description="number of shows" type="u32"/>
      <field name="ticketCount" id="3" description="number of valid tickets" type="u32"/>
      <field name="refundedCount" id="4" description="number of refunded tickets" type="u32"/>
      <field name="paidAmount" id="5" description="revenue of valid tickets, and what the payee kept of refunded ones (minor units)" type="u53"/>
      <field name="taxAmount" id="6" description="tax contained in the revenue, rounded half up for each ticket (minor units)" type="u53"/>
      <field name="feeAmount" id="7" description="booking fees paid in addition to the revenue (minor units)" type="u53"/>
      <field name="cashAmount" id="8" description="sum of the receipts in cash, with fees and deposits, less refunds; at least 0 (minor units)" type="u53"/>
      <field name="cardAmount" id="9" description="the same of the receipts by card or bank transfer (minor units)" type="u53"/>
      <field name="settledAmount" id="10" description="amount that settlements have paid to the organiser (minor units)" type="u53"/>
      <field name="keptAmount" id="11" description="part of the revenue that the payee kept of refunded tickets (minor units)" type="u53Optional" presence="optional" sinceVersion="3"/>
      <field name="owedCount" id="12" description="number of tickets of cancelled shows that are not refunded yet" type="u32Optional" presence="optional" sinceVersion="3"/>
      <field name="owedAmount" id="13" description="price of these tickets (minor units)" type="u53Optional" presence="optional" sinceVersion="3"/>
      <field name="unpaidAmount" id="14" description="part of revenue and fees whose payment was reversed (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
      <field name="cashDeficitAmount" id="15" description="amount by which the receipts in cash are below 0, after refunds of other payments (minor units)" type="u53Optional" presence="optional" sinceVersion="7"/>
      <field name="cardDeficitAmount" id="16" description="the same of the receipts by card or bank transfer (minor units)" type="u53Optional" presence="optional" sinceVersion="7"/>
    </group>
  </sbe:message>
  <sbe:message name="ShowSettled" id="129" description="The organiser has the earnings of the show so far." sinceVersion="2" blockLength="40">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="organiserAccountId" id="2" description="the organiser's account" type="u32"/>
    <field name="earnedAmount" id="3" description="revenue of valid tickets, without booking fees (minor units)" type="u53"/>
    <field name="commissionAmount" id="4" description="commission that the payee keeps of the revenue (minor units)" type="u53"/>
    <field name="paidAmount" id="5" description="amount paid now; below 0 if refunds since the last settlement exceed the earnings (minor units)" type="i53"/>
    <field name="settledAmount" id="6" description="amount paid so far, with this settlement (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="OfficeFiguresDetails" id="131" description="The seats and tickets of all shows in memory, counted one by one." sinceVersion="2" blockLength="72">
    <field name="showCount" id="1" description="shows" type="u32"/>
    <field name="capacity" id="2" description="all seats and places (places)" type="u53"/>
    <field name="freeCount" id="3" description="free seats and places (places)" type="u53"/>
    <field name="keptCount" id="4" description="house seats and blocked seats (places)" type="u53"/>
    <field name="heldCount" id="5" description="held seats and places (places)" type="u53"/>
    <field name="soldCount" id="6" description="sold seats and places (places)" type="u53"/>
    <field name="ticketCount" id="7" description="valid tickets (tickets)" type="u53"/>
    <field name="pendingHoldCount" id="8" description="holds" type="u32"/>
    <field name="oversoldCount" id="9" description="places sold beyond the capacity, and tickets without a place; always 0 (places)" type="u53"/>
    <field name="orphanedCount" id="10" description="held places without a pending hold, or with one whose deadline has passed; always 0 (places)" type="u53"/>
  </sbe:message>
  <sbe:message name="ShowReportDetails" id="126" description="The sales of a show: valid tickets by category and price type." sinceVersion="2" blockLength="100">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="payeeAccountId" id="2" description="the account that receives the money" type="u32"/>
    <field name="paidAmount" id="3" description="revenue of valid tickets, and what the payee kept of refunded ones (minor units)" type="u53"/>
    <field name="taxAmount" id="4" description="tax contained in the revenue, rounded half up for each ticket (minor units)" type="u53"/>
    <field name="feeAmount" id="5" description="booking fees paid in addition to the revenue (minor units)" type="u53"/>
    <field name="refundedCount" id="6" description="number of refunded tickets" type="u32"/>
    <field name="enteredCount" id="7" description="number of tickets that were checked in" type="u32"/>
    <field name="cashAmount" id="8" description="sum of the receipts in cash, with fees and deposits, less refunds; at least 0 (minor units)" type="u53"/>
    <field name="cardAmount" id="9" description="the same of the receipts by card or bank transfer (minor units)" type="u53"/>
    <field name="keptAmount" id="10" description="part of the revenue that the payee kept of refunded tickets (minor units)" type="u53Optional" presence="optional" sinceVersion="3"/>
    <field name="owedCount" id="11" description="number of tickets of cancelled shows that are not refunded yet" type="u32Optional" presence="optional" sinceVersion="3"/>
    <field name="owedAmount" id="12" description="price of these tickets (minor units)" type="u53Optional" presence="optional" sinceVersion="3"/>
    <field name="unpaidAmount" id="13" description="part of revenue and fees whose payment was reversed (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
    <field name="cashDeficitAmount" id="14" description="amount by which the receipts in cash are below 0, after refunds of other payments (minor units)" type="u53Optional" presence="optional" sinceVersion="7"/>
    <field name="cardDeficitAmount" id="15" description="the same of the receipts by card or bank transfer (minor units)" type="u53Optional" presence="optional" sinceVersion="7"/>
    <group name="sales" id="16" description="sales, by category and price type" dimensionType="groupSizeMax1024" blockLength="30">
      <field name="category" id="1" description="price category, from 1; 0 for a product that takes from quotas" type="u8"/>
      <field name="priceType" id="2" description="price type or other product" type="u8"/>
      <field name="ticketCount" id="3" description="number of valid tickets" type="u32"/>
      <field name="paidAmount" id="4" description="revenue of these tickets, and what the payee kept of refunded ones (minor units)" type="u53"/>
      <field name="priceName" id="5" description="name of the price type" type="text16"/>
      <data name="name" id="6" description="the same name at full length" type="utf8Max100" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="FreeShowId" id="337" description="No show has this id or a higher one." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="SalesOpen" id="261" description="The caller may see the sales." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
  </sbe:message>
  <sbe:message name="FreePlaceList" id="263" description="Free seats and places, by section." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
    <group name="sections" id="2" description="the sections of the chart, in their order" dimensionType="groupSizeMax999" blockLength="4">
      <field name="freeCount" id="1" description="number of free seats or places" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="HallList" id="265" description="Halls in the order of their ids." sinceVersion="3" blockLength="1">
    <field name="isLast" id="1" description="true if there are no halls after these" type="bool"/>
    <group name="halls" id="2" description="the halls" dimensionType="groupSizeMax100" blockLength="9">
      <field name="chartId" id="1" description="the chart" type="u32"/>
      <field name="categoryBits" id="2" description="categories that need a price, as bits: 1 for category 1, 2 for 2, 4 for 3" type="u32"/>
      <field name="mayEdit" id="3" description="true if the caller may build a hall of this name" type="bool" sinceVersion="9"><?lockstep fallback="1"?></field>
      <data name="name" id="4" description="name of the hall" type="utf8Max100"/>
    </group>
  </sbe:message>
  <sbe:message name="NextPriceDetails" id="267" description="Prices from a later time on." sinceVersion="3" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="fromUs" id="2" description="time from which the prices apply; absent if no change follows (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="prices" id="3" description="a price for each category of the chart" dimensionType="groupSizeMax256" blockLength="27">
      <field name="category" id="1" description="price category, from 1" type="u8"/>
      <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
      <field name="priceType" id="3" description="price type: 1 for full price, others for concessions; absent to number them in the order of the list" type="u8Optional" presence="optional" sinceVersion="2"/>
      <field name="priceName" id="4" description="name of the price type" type="text16Optional" presence="optional" sinceVersion="2"/>
      <field name="isStaffOnly" id="5" description="true if only clerks and operators may choose it, as for complimentary tickets; absent if anyone may" type="bool" presence="optional" sinceVersion="8"/>
      <data name="name" id="6" description="name of the price type at full length; give it in place of `priceName`, which has room for 16 bytes" type="utf8Max100" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="TicketScanned" id="143" description="The ticket is valid. Contains its seat." sinceVersion="2" blockLength="61">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
    <field name="showId" id="2" description="the show" type="u32"/>
    <field name="isInside" id="3" description="true if the holder is in the venue now" type="bool"/>
    <field name="enteredAt" id="4" description="cluster time of the first scan; absent before (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="sectionNumber" id="5" description="number of the section in the chart, from 1" type="u16"/>
    <field name="seat" id="6" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
    <field name="rowName" id="7" description="name of the row; empty in a general-admission area" type="text8"/>
    <field name="label" id="8" description="name of the seat; empty in a general-admission area" type="text8"/>
    <field name="priceName" id="9" description="name of the ticket's price type, such as child; empty for full price" type="text16"/>
    <field name="entranceNumber" id="10" description="the quota that has admitted the holder" type="u16Optional" presence="optional" sinceVersion="9"/>
    <group name="addOns" id="11" description="its valid add-ons, such as a shirt to hand out" dimensionType="groupSizeMax200" blockLength="8" sinceVersion="9">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <data name="productName" id="2" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
    <data name="productName" id="12" description="the same name at full length, with the chosen option" type="utf8Max210" sinceVersion="9"/>
    <data name="attendeeName" id="13" description="answer to the product's question for a name; empty without one" type="utf8Max722" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="ShowTicketList" id="144" description="Tickets of a show." sinceVersion="2" blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="isLast" id="2" description="true if there are no tickets after these" type="bool"/>
    <group name="tickets" id="3" description="the tickets" dimensionType="groupSizeMax500" blockLength="65">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="status" id="3" description="state of the ticket" type="TicketStatus"/>
      <field name="isInside" id="4" description="true if the holder is in the venue now" type="bool"/>
      <field name="issue" id="5" description="number of the ticket's code; it increases when the ticket changes hands, and codes with a lower number are invalid" type="u32"/>
      <field name="enteredAt" id="6" description="cluster time of the first scan; absent before (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="priceType" id="7" description="price type" type="u8"/>
      <field name="sectionNumber" id="8" description="number of the section in the chart, from 1" type="u16"/>
      <field name="seat" id="9" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
      <field name="rowName" id="10" description="name of the row; empty in a general-admission area" type="text8"/>
      <field name="label" id="11" description="name of the seat; empty in a general-admission area" type="text8"/>
      <field name="orderId" id="12" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <field name="parentTicketId" id="13" description="for an add-on, the ticket that it belongs to" type="idOptional" presence="optional" sinceVersion="9"/>
      <data name="guestName" id="14" description="name of the attendee, or else of the buyer; empty if unknown" type="utf8Max188"/>
      <data name="productName" id="15" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
    <group name="entrances" id="4" description="quotas into which these tickets are checked in" dimensionType="groupSizeMax25500" blockLength="10" sinceVersion="9">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="sectionNumber" id="2" description="number of the section in the chart, from 1" type="u16"/>
    </group>
  </sbe:message>
  <sbe:message name="PlainDataList" id="452" description="Personal data in plain text." sinceVersion="4" blockLength="0">
    <group name="contacts" id="1" description="contacts" dimensionType="groupSizeMax32" blockLength="4">
      <field name="accountId" id="1" description="the customer's account" type="u32"/>
      <data name="name" id="2" description="name of the customer; may be empty" type="utf8Max188"/>
      <data name="mail" id="3" description="email address of the customer; may be empty" type="utf8Max394"/>
    </group>
    <group name="orders" id="2" description="buyers of orders" dimensionType="groupSizeMax32" blockLength="8">
      <field name="orderId" id="1" description="order id" type="id"/>
      <data name="name" id="2" description="name of the buyer; may be empty" type="utf8Max188"/>
      <data name="mail" id="3" description="email address of the buyer; may be empty" type="utf8Max394"/>
    </group>
    <group name="invoices" id="3" description="recipients of invoices" dimensionType="groupSizeMax32" blockLength="8">
      <field name="paymentId" id="1" description="the payment" type="id"/>
      <data name="recipient" id="2" description="name and address of the school or group" type="utf8Max643"/>
    </group>
  </sbe:message>
  <sbe:message name="PlainDataEncrypted" id="453" description="The entries are encrypted." sinceVersion="4" blockLength="0"/>
  <sbe:message name="ContactStored" id="242" description="The name and email address are stored." sinceVersion="3" blockLength="12">
    <field name="accountId" id="1" description="the customer's account" type="u32"/>
    <field name="keptInvoiceCount" id="2" description="paid invoices that keep their recipient until their retention period ends; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="keptOrderCount" id="3" description="orders that an erasure has left, because money is still to pay; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
  </sbe:message>
  <sbe:message name="CustomerForgotten" id="332" description="The customer's data is erased." sinceVersion="3" blockLength="220">
    <field name="accountCount" id="1" description="number of accounts that had the email address" type="u32"/>
    <field name="keptInvoiceCount" id="2" description="paid invoices that keep their recipient until their retention period ends; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="erasedInvoiceCount" id="3" description="paid and unpaid invoices that lose their recipient; absent for none, unless `erasesInvoices` is set" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="cancelledInvoiceCount" id="4" description="unpaid invoices that are cancelled by a credit note; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="archivedOrderCount" id="5" description="archived orders that are erased, which the other counts of accounts and sales leave out; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="advice" id="6" description="how to erase kept invoices; present if one is kept, or if `erasesInvoices` has found none" type="ascii200Optional" presence="optional" sinceVersion="9"/>
    <group name="keptInvoices" id="7" description="paid invoices of these orders, which keep their recipient" dimensionType="groupSizeMax100" blockLength="24" sinceVersion="9">
      <field name="orderId" id="1" description="order id" type="id"/>
      <field name="invoiceNumber" id="2" description="number of the invoice" type="u53"/>
      <field name="keptUntil" id="3" description="time at which the recipient is erased (microseconds since 1970)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="GuestForgotten" id="339" description="The guest's name is deleted." sinceVersion="3" blockLength="220">
    <field name="saleCount" id="1" description="number of sales that had the name" type="u32"/>
    <field name="keptInvoiceCount" id="2" description="paid invoices that keep their recipient until their retention period ends; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="erasedInvoiceCount" id="3" description="paid and unpaid invoices that lose their recipient; absent for none, unless `erasesInvoices` is set" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="cancelledInvoiceCount" id="4" description="unpaid invoices that are cancelled by a credit note; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="archivedOrderCount" id="5" description="archived orders that are erased, which the other counts of accounts and sales leave out; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="advice" id="6" description="how to erase kept invoices; present if one is kept, or if `erasesInvoices` has found none" type="ascii200Optional" presence="optional" sinceVersion="9"/>
    <group name="keptInvoices" id="7" description="paid invoices of these orders, which keep their recipient" dimensionType="groupSizeMax100" blockLength="24" sinceVersion="9">
      <field name="orderId" id="1" description="order id" type="id"/>
      <field name="invoiceNumber" id="2" description="number of the invoice" type="u53"/>
      <field name="keptUntil" id="3" description="time at which the recipient is erased (microseconds since 1970)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="ContactDetails" id="243" description="Name and email address of a customer; empty if the customer gave none." sinceVersion="3" blockLength="4">
    <field name="accountId" id="1" description="the customer's account" type="u32"/>
    <data name="name" id="2" description="name of the customer; may be empty" type="utf8Max188"/>
    <data name="mail" id="3" description="email address of the customer; may be empty" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="WaitingMailDetails" id="361" description="An email that was not sent yet." sinceVersion="4" blockLength="8">
    <field name="takenUntil" id="1" description="time until which a sender has claimed or delayed the email, or 0 (microseconds since 1970)" type="u53"/>
    <group name="mails" id="2" description="the email; none if it was sent, or the customer's data was erased" dimensionType="groupSizeMax1" blockLength="106">
      <field name="mailId" id="1" description="the email" type="id"/>
      <field name="kind" id="2" description="kind of email: tickets, tickets-again, tickets-given, seats-held, order-changed, part-paid, payment-reminder, order-expired, order-cancelled, invoice-voided, refund-due, show-moved, show-cancelled, waiting-ended, money-back, prepaid-back, cash-back for a refund in cash, refund-failed, or letter for one that the organiser wrote" type="ascii16"/>
      <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="showId" id="4" description="the show" type="u32"/>
      <field name="notedAt" id="5" description="cluster time of the event that caused the email (microseconds since 1970)" type="u53"/>
      <field name="firstTicketId" id="6" description="the first of the new tickets" type="idOptional" presence="optional"/>
      <field name="ticketCount" id="7" description="new tickets; their ids are consecutive" type="u16"/>
      <field name="amount" id="8" description="money of a refund or a part payment; 0 for other emails (minor units)" type="u53"/>
      <field name="deadline" id="9" description="time until which the seats are held (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="letterId" id="10" description="the organiser's letter" type="idOptional" presence="optional"/>
      <field name="language" id="11" description="language of the customer, such as de; empty if unknown" type="ascii20"/>
      <field name="orderId" id="12" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <field name="assetId" id="13" description="asset of the amount, if the email names no show; otherwise 0" type="u32" sinceVersion="4"><?lockstep fallback="0"?></field>
      <data name="name" id="14" description="name of the customer" type="utf8Max188"/>
      <data name="mail" id="15" description="email address of the customer" type="utf8Max394"/>
    </group>
  </sbe:message>
  <sbe:message name="LanguageChosen" id="268" description="The language is stored." sinceVersion="3" blockLength="4">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
  </sbe:message>
  <sbe:message name="TicketsRequested" id="281" description="Emails are due if customers have this address." sinceVersion="3" blockLength="0">
    <data name="mail" id="1" description="email address of the customer" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="GuestsWritten" id="275" description="The emails to the guests are due." sinceVersion="3" blockLength="8">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="guestCount" id="2" description="customers that get the email" type="u32"/>
  </sbe:message>
  <sbe:message name="TakenMails" id="276" description="Emails to send now." sinceVersion="3" blockLength="0">
    <group name="mails" id="1" description="the emails" dimensionType="groupSizeMax20" blockLength="106">
      <field name="mailId" id="1" description="the email" type="id"/>
      <field name="kind" id="2" description="kind of email: tickets, tickets-again, tickets-given, seats-held, order-changed, part-paid, payment-reminder, order-expired, order-cancelled, invoice-voided, refund-due, show-moved, show-cancelled, waiting-ended, money-back, prepaid-back, cash-back for a refund in cash, refund-failed, or letter for one that the organiser wrote" type="ascii16"/>
      <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="showId" id="4" description="the show" type="u32"/>
      <field name="notedAt" id="5" description="cluster time of the event that caused the email (microseconds since 1970)" type="u53"/>
      <field name="firstTicketId" id="6" description="the first of the new tickets" type="idOptional" presence="optional"/>
      <field name="ticketCount" id="7" description="new tickets; their ids are consecutive" type="u16"/>
      <field name="amount" id="8" description="money of a refund or a part payment; 0 for other emails (minor units)" type="u53"/>
      <field name="deadline" id="9" description="time until which the seats are held (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="letterId" id="10" description="the organiser's letter" type="idOptional" presence="optional"/>
      <field name="language" id="11" description="language of the customer, such as de; empty if unknown" type="ascii20"/>
      <field name="orderId" id="12" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <field name="assetId" id="13" description="asset of the amount, if the email names no show; otherwise 0" type="u32" sinceVersion="4"><?lockstep fallback="0"?></field>
      <data name="name" id="14" description="name of the customer" type="utf8Max188"/>
      <data name="mail" id="15" description="email address of the customer" type="utf8Max394"/>
    </group>
  </sbe:message>
  <sbe:message name="MailNoted" id="277" description="The outcome is recorded." sinceVersion="3" blockLength="8">
    <field name="mailId" id="1" description="the email" type="id"/>
  </sbe:message>
  <sbe:message name="MailList" id="278" description="Emails that were not delivered, and those that wait." sinceVersion="3" blockLength="10">
    <field name="isDue" id="1" description="true if an email can be sent now" type="bool"/>
    <field name="waitingCount" id="2" description="emails that were not sent yet" type="u32"/>
    <field name="usesEffects" id="3" description="true if an effect is started for each email" type="bool" sinceVersion="4"><?lockstep fallback="0"?></field>
    <field name="undeliveredCount" id="4" description="emails that were not delivered, listed or not" type="u32Optional" presence="optional" sinceVersion="9"/>
    <group name="undelivered" id="5" description="the emails" dimensionType="groupSizeMax100" blockLength="48">
      <field name="mailId" id="1" description="the email" type="id"/>
      <field name="kind" id="2" description="kind of email: tickets, tickets-again, tickets-given, seats-held, order-changed, part-paid, payment-reminder, order-expired, order-cancelled, invoice-voided, refund-due, show-moved, show-cancelled, waiting-ended, money-back, prepaid-back, cash-back for a refund in cash, refund-failed, or letter for one that the organiser wrote" type="ascii16"/>
      <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="showId" id="4" description="the show" type="u32"/>
      <field name="failedAt" id="5" description="time of the last attempt (microseconds since 1970)" type="u53"/>
      <field name="orderId" id="6" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <data name="name" id="7" description="name of the customer" type="utf8Max188"/>
      <data name="mail" id="8" description="email address of the customer" type="utf8Max394"/>
      <data name="reason" id="9" description="reason why the email was not delivered, as the mail server gives it" type="utf8Max300"/>
    </group>
  </sbe:message>
  <sbe:message name="LetterDetails" id="279" description="An organiser's email to ticket holders." sinceVersion="3" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
    <data name="subject" id="2" description="subject of the email" type="utf8Max200"/>
    <data name="text" id="3" description="text of the email; an empty line begins a paragraph" type="utf8Max8000"/>
  </sbe:message>
  <sbe:message name="TransfersWithdrawn" id="2001" description="The tickets have a new revision." sinceVersion="9" blockLength="2">
    <field name="ticketCount" id="1" description="tickets" type="u16"/>
  </sbe:message>
  <sbe:message name="ExchangePriceDetails" id="334" description="The difference in price of an exchange." sinceVersion="3" blockLength="16">
    <field name="paidAmount" id="1" description="additional amount that the customer pays (minor units)" type="u53"/>
    <field name="refundedAmount" id="2" description="amount refunded to the customer (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="TicketsExchanged" id="166" description="The tickets are exchanged. Their old codes are no longer valid." sinceVersion="2" blockLength="34">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="ticketCount" id="3" description="tickets" type="u16"/>
    <field name="paidAmount" id="4" description="additional amount that the customer pays (minor units)" type="u53"/>
    <field name="refundedAmount" id="5" description="amount refunded to the customer (minor units)" type="u53"/>
    <field name="paymentId" id="6" description="the requested payment: the tickets change when the payment service has the money" type="idOptional" presence="optional" sinceVersion="3"/>
    <group name="parts" id="7" description="the refund by payment method; the box office pays cash and the terminal at once" dimensionType="groupSizeMax5" blockLength="9" sinceVersion="5">
      <field name="way" id="1" description="payment method" type="PaymentWay"/>
      <field name="amount" id="2" description="amount refunded (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="TicketsMoved" id="167" description="The tickets belong to another account." sinceVersion="2" blockLength="30">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="ticketCount" id="2" description="tickets" type="u16"/>
    <field name="amount" id="3" description="amount that the receiving account paid (minor units)" type="u53"/>
    <field name="paymentId" id="4" description="the requested payment: the tickets change when the payment service has the money" type="idOptional" presence="optional" sinceVersion="3"/>
    <field name="orderId" id="5" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="TicketOffered" id="168" description="The offer is stored or withdrawn." sinceVersion="2" blockLength="16">
    <field name="ticketId" id="1" description="the ticket" type="id"/>
    <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="OfferList" id="169" description="Tickets offered for resale, in the order of their ids." sinceVersion="2" blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="isLast" id="2" description="false if more offers follow" type="bool" presence="optional" sinceVersion="9"/>
    <group name="offers" id="3" description="the offers" dimensionType="groupSizeMax100" blockLength="38">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="price" id="2" description="price of one seat or place (minor units)" type="u53"/>
      <field name="sectionNumber" id="3" description="number of the section in the chart, from 1" type="u16"/>
      <field name="seat" id="4" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
      <field name="rowName" id="5" description="name of the seat's row" type="text8Optional" presence="optional" sinceVersion="2"/>
      <field name="label" id="6" description="name of the seat in its row" type="text8Optional" presence="optional" sinceVersion="2"/>
    </group>
  </sbe:message>
  <sbe:message name="HoldsBought" id="186" description="All holds are bought and paid for." sinceVersion="2" blockLength="8">
    <field name="amount" id="1" description="amount to pay (minor units)" type="u53"/>
    <group name="purchases" id="2" description="the purchases, in the order of the command" dimensionType="groupSizeMax50" blockLength="26">
      <field name="holdId" id="1" description="the hold" type="id"/>
      <field name="firstTicketId" id="2" description="the first of the tickets, whose ids are consecutive" type="id"/>
      <field name="ticketCount" id="3" description="tickets" type="u16"/>
      <field name="amount" id="4" description="amount to pay (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="PaymentRequested" id="187" description="The payment is requested. The seats stay held until the deadline." sinceVersion="2" blockLength="40">
    <field name="paymentId" id="1" description="the payment" type="id"/>
    <field name="holdId" id="2" description="the hold" type="id"/>
    <field name="amount" id="3" description="amount to pay (minor units)" type="u53"/>
    <field name="deadline" id="4" description="time at which the hold ends (microseconds since 1970)" type="u53"/>
    <field name="orderId" id="5" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="PaymentSettled" id="188" description="The state of the payment after the report." sinceVersion="2" blockLength="18">
    <field name="paymentId" id="1" description="the payment" type="id"/>
    <field name="status" id="2" description="state of the payment" type="PaymentStatus"/>
    <field name="firstTicketId" id="3" description="the first ticket that the payment has bought, if any" type="idOptional" presence="optional"/>
    <field name="refundCause" id="4" description="why the charge is refunded; absent unless this report has caused that" type="RefundCause" presence="optional" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="PaymentDetails" id="194" description="A payment through a payment service." sinceVersion="2" blockLength="43">
    <field name="paymentId" id="1" description="the payment" type="id"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="assetId" id="3" description="asset of the amount" type="u32"/>
    <field name="amount" id="4" description="amount to pay (minor units)" type="u53"/>
    <field name="status" id="5" description="state of the payment" type="PaymentStatus"/>
    <field name="firstTicketId" id="6" description="the first ticket that the payment has bought, if any" type="idOptional" presence="optional"/>
    <field name="isForTickets" id="7" description="true if the payment is for an exchange, or for a ticket that another customer offers" type="bool" sinceVersion="3"><?lockstep fallback="0"?></field>
    <field name="isRestored" id="8" description="true if it was requested before a restore of the cluster" type="bool" sinceVersion="4"><?lockstep fallback="0"?></field>
    <field name="orderId" id="9" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
    <group name="holds" id="10" description="the holds that it pays for" dimensionType="groupSizeMax50" blockLength="20">
      <field name="holdId" id="1" description="the hold" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="amount" id="3" description="amount to pay (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="RefundNoted" id="189" description="The report about the refund is stored." sinceVersion="2" blockLength="8">
    <field name="refundId" id="1" description="the refund" type="id"/>
  </sbe:message>
  <sbe:message name="RefundBegun" id="781" description="The amount that the payment service is to refund." sinceVersion="5" blockLength="16">
    <field name="refundId" id="1" description="the refund" type="id"/>
    <field name="amount" id="2" description="amount to pay now; 0 if the refund is settled or has to wait (minor units)" type="u53"/>
  </sbe:message>
  <sbe:message name="ReversalNoted" id="366" description="The report is stored." sinceVersion="4" blockLength="8">
    <field name="paymentId" id="1" description="the payment" type="id"/>
  </sbe:message>
  <sbe:message name="DuePaymentList" id="190" description="Pending payments and due refunds." sinceVersion="2" blockLength="1">
    <field name="usesEffects" id="1" description="true if effects check the payments and pay the refunds" type="bool" sinceVersion="4"><?lockstep fallback="0"?></field>
    <group name="payments" id="2" description="pending payments" dimensionType="groupSizeMax500" blockLength="64">
      <field name="paymentId" id="1" description="the payment" type="id"/>
      <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="assetId" id="3" description="asset of the amount" type="u32"/>
      <field name="amount" id="4" description="amount to pay (minor units)" type="u53"/>
      <field name="cardToken" id="5" description="token of the customer's card at the payment service; empty without a card" type="ascii40"/>
    </group>
    <group name="refunds" id="3" description="due refunds" dimensionType="groupSizeMax500" blockLength="64">
      <field name="refundId" id="1" description="the refund" type="id"/>
      <field name="paymentId" id="2" description="the payment" type="id"/>
      <field name="amount" id="3" description="amount to pay (minor units)" type="u53"/>
      <field name="reference" id="4" description="reference of the payment service" type="ascii40"/>
    </group>
  </sbe:message>
  <sbe:message name="InvoiceDetails" id="326" description="An invoice." sinceVersion="3" blockLength="113">
    <field name="paymentId" id="1" description="the payment, whose number is also in the reference of the bank transfer" type="id"/>
    <field name="invoiceNumber" id="2" description="number of the invoice among those of the payee, from 1" type="u53"/>
    <field name="writtenAt" id="3" description="date of the invoice (microseconds since 1970)" type="u53"/>
    <field name="accountId" id="4" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="assetId" id="5" description="asset of the amount" type="u32"/>
    <field name="amount" id="6" description="amount, with tax (minor units)" type="u53"/>
    <field name="payBy" id="7" description="time until which the seats are held; 0 if they are free again (microseconds since 1970)" type="u53"/>
    <field name="status" id="8" description="`requested` until the invoice is paid" type="PaymentStatus"/>
    <field name="reference" id="9" description="entry of the bank that paid the invoice; empty before" type="ascii40"/>
    <field name="orderId" id="10" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
    <field name="dueAmount" id="11" description="amount that is still to be paid (minor units)" type="u53Optional" presence="optional" sinceVersion="5"/>
    <field name="debtAmount" id="12" description="part of it that reversed payments had paid (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
    <group name="holds" id="13" description="the holds that it is for, each once for each of its products" dimensionType="groupSizeMax50" blockLength="44">
      <field name="holdId" id="1" description="the hold" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="amount" id="3" description="price of the seats, with tax and booking fees (minor units)" type="u53"/>
      <field name="placeCount" id="4" description="number of tickets" type="u32"/>
      <field name="feeAmount" id="5" description="booking fees in the amount, which have no tax (minor units)" type="u53"/>
      <field name="taxPpm" id="6" description="tax contained in the price of each ticket, relative to the net price (millionths)" type="u32"/>
      <field name="taxAmount" id="7" description="tax contained in the amount: the sum of that of each ticket (minor units)" type="u53"/>
      <data name="productName" id="8" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
    <data name="recipient" id="14" description="name and address of the school or group" type="utf8Max643"/>
  </sbe:message>
  <sbe:message name="CreditNoteList" id="803" description="Credit notes of an invoice." sinceVersion="5" blockLength="0">
    <group name="lines" id="1" description="their lines, oldest first" dimensionType="groupSizeMax1000" blockLength="53">
      <field name="noteNumber" id="1" description="number of the credit note among those of the invoice, from 1" type="u53"/>
      <field name="issuedAt" id="2" description="date of the credit note (microseconds since 1970)" type="u53"/>
      <field name="isReplacement" id="3" description="the line is charged in place of the credited ones, after an exchange or a tax correction" type="bool"/>
      <field name="showId" id="4" description="the show" type="u32"/>
      <field name="amount" id="5" description="price of the seats, with tax and booking fees (minor units)" type="u53"/>
      <field name="placeCount" id="6" description="number of tickets" type="u32"/>
      <field name="feeAmount" id="7" description="booking fees in the amount, which have no tax (minor units)" type="u53"/>
      <field name="taxPpm" id="8" description="tax contained in the price of each ticket, relative to the net price (millionths)" type="u32"/>
      <field name="taxAmount" id="9" description="tax contained in the amount: the sum of that of each ticket (minor units)" type="u53"/>
      <data name="productName" id="10" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="InvoiceList" id="327" description="Unpaid invoices." sinceVersion="3" blockLength="4">
    <field name="remainingCount" id="1" description="rows on later pages, in all lists" type="u32Optional" presence="optional" sinceVersion="9"/>
    <group name="invoices" id="2" description="the invoices" dimensionType="groupSizeMax500" blockLength="73">
      <field name="paymentId" id="1" description="the payment, whose number is also in the reference of the bank transfer" type="id"/>
      <field name="invoiceNumber" id="2" description="number of the invoice among those of the payee, from 1" type="u53"/>
      <field name="writtenAt" id="3" description="date of the invoice (microseconds since 1970)" type="u53"/>
      <field name="accountId" id="4" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="assetId" id="5" description="asset of the amount" type="u32"/>
      <field name="amount" id="6" description="amount, with tax (minor units)" type="u53"/>
      <field name="payBy" id="7" description="time until which the seats are held; 0 if they are free again (microseconds since 1970)" type="u53"/>
      <field name="status" id="8" description="`requested` until the invoice is paid" type="PaymentStatus"/>
      <field name="dueAmount" id="9" description="amount that is still to be paid (minor units)" type="u53Optional" presence="optional" sinceVersion="5"/>
      <field name="orderId" id="10" description="the order" type="idOptional" presence="optional" sinceVersion="5"/>
      <field name="debtAmount" id="11" description="part of it that reversed payments had paid (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
      <data name="recipient" id="12" description="name and address of the school or group" type="utf8Max643"/>
    </group>
    <group name="reservations" id="3" description="unpaid orders without an invoice, the earliest deadline first" dimensionType="groupSizeMax500" blockLength="28" sinceVersion="5">
      <field name="orderId" id="1" description="the order" type="id"/>
      <field name="assetId" id="2" description="asset of the amount" type="u32"/>
      <field name="dueAmount" id="3" description="amount that is still to be paid (minor units)" type="u53"/>
      <field name="payBy" id="4" description="time until which the seats are held; 0 if they are free again (microseconds since 1970)" type="u53"/>
      <data name="name" id="5" description="name of the customer; empty if unknown" type="utf8Max188"/>
    </group>
  </sbe:message>
  <sbe:message name="OwedMoneyList" id="328" description="Outstanding refunds, by payment method." sinceVersion="3" blockLength="4">
    <field name="remainingCount" id="1" description="rows on later pages, in all lists" type="u32Optional" presence="optional" sinceVersion="9"/>
    <group name="refunds" id="2" description="refunds of tickets, and deposits that are owed back" dimensionType="groupSizeMax500" blockLength="50">
      <field name="refundId" id="1" description="the refund" type="id"/>
      <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="showId" id="3" description="the show" type="u32"/>
      <field name="assetId" id="4" description="asset of the amount" type="u32"/>
      <field name="amount" id="5" description="amount, with tax (minor units)" type="u53"/>
      <field name="way" id="6" description="payment method of the refund" type="PaymentWay"/>
      <field name="isRefused" id="7" description="true if the payment service could not pay it, so that the box office does" type="bool"/>
      <field name="isUnknown" id="8" description="true if an operator has to find out whether it was paid" type="bool" sinceVersion="4"><?lockstep fallback="0"?></field>
      <field name="isDisputed" id="9" description="true while the customer disputes the charge" type="bool" sinceVersion="4"><?lockstep fallback="0"?></field>
      <field name="orderId" id="10" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <field name="fileId" id="11" description="file of bank transfers that has the refund" type="idOptional" presence="optional" sinceVersion="5"/>
      <field name="isUnconfirmed" id="12" description="true while it rests on a transfer that no statement has shown" type="bool" presence="optional" sinceVersion="6"/>
      <field name="isAccountRefused" id="13" description="true if the bank has returned a refund to this account" type="bool" presence="optional" sinceVersion="6"/>
      <data name="name" id="14" description="name of the customer; empty if unknown" type="utf8Max188"/>
      <data name="iban" id="15" description="IBAN for refunds, without spaces; empty if unknown" type="utf8Max100" sinceVersion="5"/>
      <data name="holder" id="16" description="name of the holder of that account" type="utf8Max242" sinceVersion="5"/>
    </group>
    <group name="accounts" id="3" description="account balances, which customers collect at the box office" dimensionType="groupSizeMax500" blockLength="16">
      <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="assetId" id="2" description="asset of the amount" type="u32"/>
      <field name="amount" id="3" description="amount, with tax (minor units)" type="u53"/>
      <data name="name" id="4" description="name of the customer; empty if unknown" type="utf8Max188"/>
    </group>
    <group name="shows" id="4" description="cancelled shows whose customers collect a cash refund at the box office" dimensionType="groupSizeMax500" blockLength="20">
      <field name="showId" id="1" description="the show" type="u32"/>
      <field name="assetId" id="2" description="asset of the amount" type="u32"/>
      <field name="amount" id="3" description="amount, with tax (minor units)" type="u53"/>
      <field name="ticketCount" id="4" description="number of these tickets" type="u32"/>
      <data name="name" id="5" description="name of the show" type="utf8Max100"/>
    </group>
    <group name="reversals" id="5" description="disputes, and refunds that the box office did not initiate, latest payments first" dimensionType="groupSizeMax500" blockLength="45" sinceVersion="4">
      <field name="paymentId" id="1" description="the payment" type="id"/>
      <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
      <field name="showId" id="3" description="the show" type="u32"/>
      <field name="assetId" id="4" description="asset of the amount" type="u32"/>
      <field name="amount" id="5" description="amount, with tax (minor units)" type="u53"/>
      <field name="status" id="6" description="state of the dispute or refund" type="ReversalStatus"/>
      <field name="openAmount" id="7" description="part of the amount for which no tickets were returned (minor units)" type="u53"/>
      <field name="firstTicketId" id="8" description="the first ticket that the payment has bought, if any" type="idOptional" presence="optional"/>
      <data name="name" id="9" description="name of the customer; empty if unknown" type="utf8Max188"/>
    </group>
    <group name="totals" id="6" description="sums of the refunds, balances and shows of all pages; a partition has its own" dimensionType="groupSizeMax65000" blockLength="16" sinceVersion="9">
      <field name="assetId" id="1" description="asset of the amount" type="u32"/>
      <field name="amount" id="2" description="amount, with tax (minor units)" type="u53"/>
      <field name="refundCount" id="3" description="number of refunds" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="TransferState" id="767" description="State of a bank transfer." sinceVersion="4" blockLength="18">
    <field name="transferId" id="1" description="fingerprint of the transfer, with the bank's own reference if it has one" type="id"/>
    <field name="wasKnown" id="2" description="true if the transfer was recorded before this request" type="bool"/>
    <field name="openAmount" id="3" description="part of the transfer that is not assigned (minor units)" type="u53"/>
    <field name="isLate" id="4" description="true if this request has paid an invoice whose seats are gone, so that a refund is due" type="bool"/>
  </sbe:message>
  <sbe:message name="TransferList" id="768" description="Transfers that are not settled." sinceVersion="4" blockLength="4">
    <field name="transferCount" id="1" description="number of all such transfers" type="u32"/>
    <group name="transfers" id="2" description="the transfers" dimensionType="groupSizeMax500" blockLength="28">
      <field name="transferId" id="1" description="fingerprint of the transfer, with the bank's own reference if it has one" type="id"/>
      <field name="openAmount" id="2" description="part of the transfer that is not assigned (minor units)" type="u53"/>
      <field name="assetId" id="3" description="asset of the amount" type="u32"/>
      <field name="amount" id="4" description="amount that arrived (minor units)" type="u53"/>
      <data name="bookedOn" id="5" description="booking date as the bank writes it" type="utf8Max30"/>
      <data name="payer" id="6" description="name of the payer; erased when the transfer is settled" type="utf8Max242"/>
      <data name="purpose" id="7" description="text of the transfer; erased when the transfer is settled" type="utf8Max588"/>
    </group>
    <group name="parts" id="3" description="transfer amounts assigned to partly paid invoices" dimensionType="groupSizeMax500" blockLength="24">
      <field name="transferId" id="1" description="fingerprint of the transfer, with the bank's own reference if it has one" type="id"/>
      <field name="paymentId" id="2" description="payment of the invoice" type="id"/>
      <field name="amount" id="3" description="money that is assigned to the invoice (minor units)" type="u53"/>
    </group>
    <group name="expected" id="4" description="transfers that clerks have recorded by hand and no statement has shown, newest first" dimensionType="groupSizeMax500" blockLength="28" sinceVersion="5">
      <field name="paymentId" id="1" description="payment of the invoice" type="id"/>
      <field name="invoiceNumber" id="2" description="number of the invoice" type="u53"/>
      <field name="assetId" id="3" description="asset of the amount" type="u32"/>
      <field name="amount" id="4" description="amount recorded (minor units)" type="u53"/>
      <data name="recipient" id="5" description="name and address of the school or group" type="utf8Max643"/>
    </group>
  </sbe:message>
  <sbe:message name="BankLayoutList" id="769" description="Layouts of CSV files." sinceVersion="4" blockLength="0">
    <group name="layouts" id="1" description="the layouts" dimensionType="groupSizeMax50" blockLength="32">
      <field name="layoutId" id="1" description="fingerprint of the column names" type="ascii32"/>
      <data name="mapping" id="2" description="corrections of the detected columns, such as `amount=4&amp;creditMark=Ma`" type="utf8Max1000"/>
    </group>
  </sbe:message>
  <sbe:message name="QueueChanged" id="209" description="The terms and the state of the queue." sinceVersion="2" blockLength="36">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="drawAt" id="2" description="time of the draw for places (microseconds since 1970)" type="u53"/>
    <field name="admissionsPerSecond" id="3" description="customers admitted per second" type="u32"/>
    <field name="admissionUs" id="4" description="how long an admitted customer may begin new holds (microseconds)" type="u53"/>
    <field name="joinedCount" id="5" description="customers that have joined" type="u32"/>
    <field name="admittedCount" id="6" description="customers admitted so far, in the order of their places" type="u32"/>
    <field name="seed" id="7" description="seed of the draw, from which lockstep queue audit computes the order; absent before the draw" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="QueuePlaceDetails" id="210" description="An account's place in the queue." sinceVersion="2" blockLength="37">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="joinedCount" id="3" description="customers that have joined" type="u32"/>
    <field name="aheadCount" id="4" description="customers with earlier places that are not admitted yet; 0 before the draw" type="u32"/>
    <field name="isAdmitted" id="5" description="true if the customer may hold seats now" type="bool"/>
    <field name="place" id="6" description="place in the queue, from 1; absent until the places are drawn" type="u32Optional" presence="optional"/>
    <field name="estimatedAt" id="7" description="expected time of admission at the current rate; absent while the admission is paused (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="admittedUntil" id="8" description="time until which the customer may begin new holds; absent before the admission (microseconds since 1970)" type="u53Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="CustomerConfirmed" id="217" description="The account is confirmed." sinceVersion="2" blockLength="4">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
  </sbe:message>
  <sbe:message name="VoucherStored" id="211" description="Customers can use the voucher." sinceVersion="2" blockLength="28">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="code" id="2" description="code that customers type, case-insensitive" type="text24"/>
  </sbe:message>
  <sbe:message name="VoucherUsed" id="212" description="The terms of the account's voucher." sinceVersion="2" blockLength="16">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="seatsMax" id="3" description="number of discounted seats" type="u16"/>
    <field name="isPresale" id="4" description="true if the account may hold seats before the sale begins" type="bool"/>
    <field name="discountPpm" id="5" description="discount on each price, rounded half up to the minor unit (millionths)" type="u32Optional" presence="optional"/>
    <field name="allocation" id="6" description="allocation of house seats that is open to the account" type="u8Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="WaitingListPlace" id="213" description="An account's place in the waiting list." sinceVersion="2" blockLength="20">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="place" id="3" description="place from 1, counted separately for parties with wheelchairs; absent when the account is not waiting" type="u32Optional" presence="optional"/>
    <field name="holdId" id="4" description="the hold, if enough seats were free at once" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="VoucherList" id="253" description="Vouchers in the order of their codes." sinceVersion="3" blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="isLast" id="2" description="true if there are no vouchers after these" type="bool"/>
    <group name="vouchers" id="3" description="the vouchers" dimensionType="groupSizeMax500" blockLength="41">
      <field name="code" id="1" description="code that customers type, case-insensitive" type="text24"/>
      <field name="usesMax" id="2" description="number of customers that may use the voucher" type="u32"/>
      <field name="usedCount" id="3" description="number of customers that use or have used it" type="u32"/>
      <field name="seatsMax" id="4" description="number of discounted seats for each customer" type="u16"/>
      <field name="isPresale" id="5" description="true if customers with the voucher may hold seats before the sale begins" type="bool"/>
      <field name="discountPpm" id="6" description="discount on each price (millionths)" type="u32Optional" presence="optional"/>
      <field name="allocation" id="7" description="allocation of house seats that the voucher opens" type="u8Optional" presence="optional"/>
      <field name="isWithdrawn" id="8" description="true if the organiser has ended the voucher" type="bool"/>
    </group>
  </sbe:message>
  <sbe:message name="SeriesStored" id="224" description="The series is stored." sinceVersion="2" blockLength="6">
    <field name="seriesId" id="1" description="the series" type="u32"/>
    <field name="showCount" id="2" description="number of shows" type="u16"/>
  </sbe:message>
  <sbe:message name="SeriesHeld" id="225" description="The seats are held in each show." sinceVersion="2" blockLength="24">
    <field name="seriesId" id="1" description="the series" type="u32"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="amount" id="3" description="price of all holds together (minor units)" type="u53"/>
    <field name="deadline" id="4" description="time at which the first hold ends (microseconds since 1970)" type="u53"/>
    <group name="holds" id="5" description="a hold for each show, in the order of their dates" dimensionType="groupSizeMax50" blockLength="20">
      <field name="holdId" id="1" description="the hold" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="amount" id="3" description="price of the hold (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="SeriesDetails" id="226" description="A series." sinceVersion="2" blockLength="8">
    <field name="seriesId" id="1" description="the series" type="u32"/>
    <field name="discountPpm" id="2" description="discount on each price of a subscription (millionths)" type="u32Optional" presence="optional"/>
    <group name="shows" id="3" description="shows of the series that are in memory, in the order of their dates" dimensionType="groupSizeMax50" blockLength="4">
      <field name="showId" id="1" description="the show" type="u32"/>
    </group>
    <data name="name" id="4" description="name of the series" type="utf8Max100"/>
  </sbe:message>
  <sbe:message name="SeriesPage" id="227" description="Series in the order of their ids, a hundred at most." sinceVersion="2" blockLength="0">
    <group name="series" id="1" description="the series" dimensionType="groupSizeMax100" blockLength="6">
      <field name="seriesId" id="1" description="the series" type="u32"/>
      <field name="showCount" id="2" description="number of shows" type="u16"/>
      <data name="name" id="3" description="name of the series" type="utf8Max100"/>
    </group>
  </sbe:message>
  <sbe:message name="SiteChanged" id="703" description="The change is stored." sinceVersion="4" blockLength="1">
    <field name="isComplete" id="1" description="false while parts of a picture are missing" type="bool"/>
  </sbe:message>
  <sbe:message name="SiteRevisionDetails" id="705" description="Revisions of the site." sinceVersion="4" blockLength="16">
    <field name="contentRevision" id="1" description="number of the last change of a text or picture" type="u53"/>
    <field name="seasonChecksum" id="2" description="checksum of the ids, names, dates and time zones of all shows" type="u53"/>
  </sbe:message>
  <sbe:message name="SiteItemList" id="707" description="Stored texts and pictures." sinceVersion="4" blockLength="1">
    <field name="isLast" id="1" description="true if there are no items after these" type="bool"/>
    <group name="items" id="2" description="the items" dimensionType="groupSizeMax100" blockLength="29">
      <field name="revision" id="1" description="number of the change that stored the item" type="u53"/>
      <field name="topic" id="2" description="subject of the text or picture" type="SiteTopic"/>
      <field name="partCount" id="3" description="number of the picture's parts; 0 for a text, and for no picture" type="u32"/>
      <field name="language" id="4" description="code of the language; empty for all languages" type="ascii16"/>
      <data name="production" id="5" description="name of the shows; empty for an item of the venue" type="utf8Max100"/>
    </group>
  </sbe:message>
  <sbe:message name="SiteItemDetails" id="709" description="A text, or a part of a picture." sinceVersion="4" blockLength="8">
    <field name="revision" id="1" description="number of the change that stored the item" type="u53"/>
    <data name="text" id="2" description="the text; an empty line begins a paragraph" type="utf8Max16000"/>
    <data name="part" id="3" description="bytes of the picture" type="dataMax40000"/>
  </sbe:message>
  <sbe:message name="AvailabilityList" id="711" description="States of sales." sinceVersion="4" blockLength="0">
    <group name="shows" id="1" description="the known shows" dimensionType="groupSizeMax128" blockLength="30">
      <field name="showId" id="1" description="the show" type="u32"/>
      <field name="assetId" id="2" description="asset of the price" type="u32"/>
      <field name="onSaleAt" id="3" description="cluster time at which the sale begins (microseconds since 1970)" type="u53"/>
      <field name="lowestPrice" id="4" description="lowest price with its fee, not counting free concessions (minor units)" type="u53"/>
      <field name="isFree" id="5" description="true if no ticket costs money" type="bool"/>
      <field name="phase" id="6" description="phase of the sale" type="SalePhase"/>
      <field name="freeCount" id="7" description="number of free seats or places" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="VenueSettingsDetails" id="815" description="Settings of the venue. The account is empty until it is set." sinceVersion="5" blockLength="4">
    <field name="payeeAccountId" id="1" description="the theatre's own account; absent until it is named" type="u32Optional" presence="optional" sinceVersion="9"/>
    <group name="returnPolicies" id="2" description="the return policy, if one is set" dimensionType="groupSizeMax1" blockLength="7">
      <field name="isAllowed" id="1" description="true if guests may return tickets on the site" type="bool"/>
      <field name="untilHours" id="2" description="hours before a show until which they may" type="u16"/>
      <field name="feeThousandths" id="3" description="amount that the venue keeps of each ticket: 2,500 for 2.50 (thousandths of the currency)" type="u32"/>
    </group>
    <data name="iban" id="3" description="IBAN of the venue's account" type="utf8Max100"/>
    <data name="holder" id="4" description="name of the account's holder, as the bank has it" type="utf8Max140"/>
    <data name="street" id="5" description="street and number of the holder; may be empty" type="utf8Max140" sinceVersion="6"/>
    <data name="postcode" id="6" description="postcode; may be empty" type="utf8Max32" sinceVersion="6"/>
    <data name="town" id="7" description="town; empty without an address" type="utf8Max70" sinceVersion="6"/>
    <data name="country" id="8" description="ISO code of the country, such as DE; empty without an address" type="utf8Max2" sinceVersion="6"/>
  </sbe:message>
  <sbe:message name="PriceBandList" id="816" description="Names of price categories." sinceVersion="5" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
    <group name="bands" id="2" description="the named price categories" dimensionType="groupSizeMax32" blockLength="1">
      <field name="category" id="1" description="price category, from 1" type="u8"/>
      <data name="name" id="2" description="name that guests see, such as Premium" type="utf8Max60"/>
    </group>
  </sbe:message>
  <sbe:message name="CustomFieldList" id="344" description="Custom fields that the active extensions declare." sinceVersion="4" blockLength="0">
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
  <sbe:message name="HoldFieldDetails" id="345" description="The custom fields of a hold." sinceVersion="4" blockLength="8">
    <field name="holdId" id="1" description="the hold" type="id"/>
    <data name="customFields" id="2" description="values of the custom fields that extensions add" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="TicketFieldList" id="346" description="Tickets of a show with their custom fields." sinceVersion="4" blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="isLast" id="2" description="true if there are no such tickets after these" type="bool"/>
    <group name="tickets" id="3" description="the tickets" dimensionType="groupSizeMax500" blockLength="8">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <data name="customFields" id="2" description="values of the custom fields that extensions add" type="utf8Max4096" sinceVersion="4"/>
    </group>
  </sbe:message>
  <sbe:message name="OrderUpdated" id="406" description="The command was applied." sinceVersion="4" blockLength="8">
    <field name="orderId" id="1" description="order id" type="id"/>
  </sbe:message>
  <sbe:message name="OrderDetails" id="407" description="An order." sinceVersion="4" blockLength="89">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="dueAmount" id="3" description="amount that is still to be paid (minor units)" type="u53"/>
    <field name="paymentId" id="4" description="the open payment or invoice" type="idOptional" presence="optional"/>
    <field name="invoiceNumber" id="5" description="number of the open invoice" type="u53Optional" presence="optional"/>
    <field name="isLast" id="6" description="true if there are no tickets after these" type="bool"/>
    <field name="depositAmount" id="7" description="payments that have bought no tickets (minor units)" type="u53" sinceVersion="5"><?lockstep fallback="0"?></field>
    <field name="owedAmount" id="8" description="refunds that are not paid yet (minor units)" type="u53" sinceVersion="5"><?lockstep fallback="0"?></field>
    <field name="owedTransferAmount" id="9" description="part of them that goes back by bank transfer (minor units)" type="u53" sinceVersion="5"><?lockstep fallback="0"?></field>
    <field name="owedCashAmount" id="10" description="part of them that the guest collects at the box office (minor units)" type="u53" sinceVersion="5"><?lockstep fallback="0"?></field>
    <field name="assetId" id="11" description="asset of the refunds; absent without any" type="u32Optional" presence="optional" sinceVersion="5"/>
    <field name="invoicePaymentId" id="12" description="the latest invoice, also if it is paid or cancelled" type="idOptional" presence="optional" sinceVersion="5"/>
    <field name="debtAmount" id="13" description="part of the amount due that reversed payments had paid (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
    <group name="holds" id="14" description="the reserved seats" dimensionType="groupSizeMax50" blockLength="30">
      <field name="holdId" id="1" description="the hold" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="deadline" id="3" description="cluster time at which the hold ends (microseconds since 1970)" type="u53"/>
      <field name="amount" id="4" description="price of the seats (minor units)" type="u53"/>
      <field name="seatCount" id="5" description="number of seats or places" type="u16"/>
    </group>
    <group name="tickets" id="15" description="the tickets, refunded ones included, in the order of their ids" dimensionType="groupSizeMax500" blockLength="104">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="showId" id="2" description="the show" type="u32"/>
      <field name="price" id="3" description="price of one seat or place (minor units)" type="u53"/>
      <field name="feeAmount" id="4" description="booking fee in the price (minor units)" type="u53"/>
      <field name="taxAmount" id="5" description="tax contained in the price (minor units)" type="u53"/>
      <field name="priceType" id="6" description="price type or other product, from 1" type="u8"/>
      <field name="status" id="7" description="state of the ticket" type="TicketStatus"/>
      <field name="issue" id="8" description="number of the ticket's code" type="u32"/>
      <field name="isInside" id="9" description="true if the holder is in the venue now" type="bool"/>
      <field name="isSubscription" id="10" description="true if the ticket has the discount of a subscription" type="bool"/>
      <field name="isPaidAtWindow" id="11" description="true if a refund needs the box office, because it is cash or for the card terminal" type="bool"/>
      <field name="isGift" id="12" description="true if another order paid for the ticket, and gets its refund" type="bool"/>
      <field name="sectionNumber" id="13" description="number of the section in the chart, from 1" type="u16"/>
      <field name="seat" id="14" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
      <field name="rowName" id="15" description="name of the row; empty in a general-admission area" type="text8"/>
      <field name="label" id="16" description="name of the seat; empty in a general-admission area" type="text8"/>
      <field name="exchangeNoticeMinutes" id="17" description="shortest time before a show at which the ticket was exchanged for another date (minutes)" type="u32Optional" presence="optional" sinceVersion="9"/>
      <field name="voucherCode" id="18" description="code of the voucher that has discounted it" type="text24Optional" presence="optional" sinceVersion="9"/>
      <field name="parentTicketId" id="19" description="for an add-on, the ticket that it belongs to" type="idOptional" presence="optional" sinceVersion="9"/>
      <group name="answers" id="20" description="answers to the questions of its product" dimensionType="groupSizeMax12" blockLength="2" sinceVersion="9">
        <field name="questionNumber" id="1" description="the question of the product" type="u16"/>
        <data name="text" id="2" description="the answer; empty for none" type="utf8Max722"/>
      </group>
      <data name="productName" id="21" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
      <data name="attendeeName" id="22" description="answer to the product's question for a name; empty without one" type="utf8Max722" sinceVersion="9"/>
    </group>
    <data name="name" id="16" description="name of the buyer; may be empty" type="utf8Max188"/>
    <data name="mail" id="17" description="email address of the buyer; may be empty" type="utf8Max394"/>
    <data name="iban" id="18" description="IBAN for refunds, without spaces; empty if unknown" type="utf8Max100" sinceVersion="5"/>
    <data name="holder" id="19" description="name of the holder of that account" type="utf8Max242" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="PrepaymentDetails" id="808" description="Prepaid money." sinceVersion="5" blockLength="24">
    <field name="balance" id="1" description="may exceed the price (minor units)" type="u53"/>
    <field name="prepaidAmount" id="2" description="part of the price that it pays (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
    <field name="dueAmount" id="3" description="rest of the price, after it and the order's deposits (minor units)" type="u53Optional" presence="optional" sinceVersion="6"/>
  </sbe:message>
  <sbe:message name="BuyerOrderList" id="408" description="Orders with one email address." sinceVersion="4" blockLength="0">
    <group name="orders" id="1" description="the orders" dimensionType="groupSizeMax1000" blockLength="8">
      <field name="orderId" id="1" description="order id" type="id"/>
    </group>
  </sbe:message>
  <sbe:message name="RefundFileNoted" id="1955" description="The command was applied." sinceVersion="6" blockLength="8">
    <field name="fileId" id="1" description="the file of bank transfers" type="id"/>
  </sbe:message>
  <sbe:message name="OrderPaymentList" id="1956" description="The ledger of an order." sinceVersion="6" blockLength="0">
    <group name="payments" id="1" description="the latest payments" dimensionType="groupSizeMax500" blockLength="55">
      <field name="ledgerId" id="1" description="the payment; absent for one that has bought tickets at once, until they change" type="idOptional" presence="optional"/>
      <field name="way" id="2" description="payment method" type="PaymentWay"/>
      <field name="state" id="3" description="state of the payment" type="LedgerState"/>
      <field name="accountId" id="4" description="account of the customer that paid" type="u32"/>
      <field name="assetId" id="5" description="asset of the amounts" type="u32"/>
      <field name="amount" id="6" description="amount paid (minor units)" type="u53"/>
      <field name="owedAmount" id="7" description="part that is owed back (minor units)" type="u53"/>
      <field name="refundedAmount" id="8" description="part that has gone back (minor units)" type="u53"/>
      <field name="balance" id="9" description="part that has bought nothing; below 0, what the order owes after the reversal (minor units)" type="i53"/>
      <field name="isReversible" id="10" description="true if ReversePayment takes it" type="bool"/>
      <field name="reversedBy" id="11" description="member of staff who reversed it" type="u32Optional" presence="optional"/>
      <data name="iban" id="12" description="IBAN for refunds, without spaces; empty if unknown" type="utf8Max100"/>
      <data name="holder" id="13" description="name of the holder of that account" type="utf8Max242"/>
    </group>
  </sbe:message>
  <sbe:message name="RefundFileDetails" id="1957" description="A file of bank transfers. The venue's account is empty in one that FileRefund has made." sinceVersion="6" blockLength="20">
    <field name="fileId" id="1" description="the file of bank transfers" type="id"/>
    <field name="createdAt" id="2" description="time at which it was created (microseconds since 1970)" type="u53"/>
    <field name="refundCount" id="3" description="number of its transfers; more than are listed, if some have left memory" type="u32"/>
    <group name="refunds" id="4" description="its transfers" dimensionType="groupSizeMax500" blockLength="33">
      <field name="refundId" id="1" description="the refund" type="id"/>
      <field name="payoutId" id="2" description="this attempt to pay the refund, which its end-to-end id names" type="id"/>
      <field name="orderId" id="3" description="order id" type="id"/>
      <field name="amount" id="4" description="amount of the refund (minor units)" type="u53"/>
      <field name="state" id="5" description="state of the transfer" type="RefundState"/>
      <data name="iban" id="6" description="IBAN for refunds, without spaces; empty if unknown" type="utf8Max100"/>
      <data name="holder" id="7" description="name of the holder of that account" type="utf8Max242"/>
    </group>
    <data name="iban" id="5" description="IBAN of the venue's account, without spaces" type="utf8Max34"/>
    <data name="holder" id="6" description="name of its holder" type="utf8Max140"/>
    <data name="street" id="7" description="street and number of the holder; may be empty" type="utf8Max140" sinceVersion="6"/>
    <data name="postcode" id="8" description="postcode; may be empty" type="utf8Max32" sinceVersion="6"/>
    <data name="town" id="9" description="town; empty without an address" type="utf8Max70" sinceVersion="6"/>
    <data name="country" id="10" description="ISO code of the country, such as DE; empty without an address" type="utf8Max2" sinceVersion="6"/>
  </sbe:message>
  <sbe:message name="BankEntryStatus" id="1920" description="State of a bank entry." sinceVersion="6" blockLength="19">
    <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
    <field name="state" id="2" description="state of the entry" type="EntryState"/>
    <field name="openAmount" id="3" description="part that is not explained (minor units of the asset)" type="i53"/>
    <field name="target" id="4" description="what its last posting in force is for" type="Target" presence="optional"/>
    <field name="isLate" id="5" description="true if this request has paid for seats that are gone" type="bool"/>
  </sbe:message>
  <sbe:message name="BankBalanceNoted" id="1921" description="The command was applied." sinceVersion="6" blockLength="4">
    <field name="assetId" id="1" description="the asset" type="u32"/>
  </sbe:message>
  <sbe:message name="KnownBankEntryList" id="1922" description="Entries as an upload compares them." sinceVersion="6" blockLength="36">
    <field name="revision" id="1" description="counts the changes that uploads have made" type="u53"/>
    <field name="forgottenDay" id="2" description="last day of which the journal has forgotten an entry" type="ascii10"/>
    <field name="nextDay" id="3" description="`fromDay` of the next page" type="ascii10"/>
    <field name="nextNumber" id="4" description="`afterNumber` of the next page; 0 after the last" type="u53"/>
    <group name="closed" id="5" description="periods that statements have closed; only on the first page" dimensionType="groupSizeMax400" blockLength="20">
      <field name="fromDay" id="1" description="booking day, such as 2027-01-31" type="ascii10"/>
      <field name="toDay" id="2" description="booking day, such as 2027-01-31" type="ascii10"/>
    </group>
    <group name="entries" id="6" description="entries by day" dimensionType="groupSizeMax400" blockLength="77">
      <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
      <field name="state" id="2" description="state of the entry" type="EntryState"/>
      <field name="openAmount" id="3" description="part that is not explained (minor units of the asset)" type="i53"/>
      <field name="isPosted" id="4" description="true if a posting is in force" type="bool"/>
      <field name="payoutId" id="5" description="a withdrawal or refund that it is booked as; 0 for none" type="id"/>
      <field name="isDescribed" id="6" description="true if it has a payer or purpose" type="bool"/>
      <field name="day" id="7" description="booking day, such as 2027-01-31" type="ascii10"/>
      <field name="amount" id="8" description="negative for money out (minor units of the asset)" type="i53"/>
      <field name="twinId" id="9" description="entry that it may repeat; 0 for none" type="id"/>
      <field name="sumId" id="10" description="collective booking of which it is a part; 0 for none" type="id"/>
      <field name="contentId" id="11" description="fingerprint of its content, as a client that books single entries gives it" type="u53"/>
      <field name="bankId" id="12" description="the same of the bank's reference; 0 without one" type="u53"/>
      <data name="traits" id="13" description="fingerprints of all its references and details, by file format" type="utf8Max700"/>
    </group>
  </sbe:message>
  <sbe:message name="BankEntryList" id="1923" description="A page of the bank journal." sinceVersion="6" blockLength="18">
    <field name="nextDay" id="1" description="`toDay` of the next page" type="ascii10"/>
    <field name="nextNumber" id="2" description="`beforeNumber` of the next page; 0 after the last" type="u53"/>
    <group name="entries" id="3" description="entries, the latest first" dimensionType="groupSizeMax40" blockLength="59">
      <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
      <field name="assetId" id="2" description="the asset" type="u32"/>
      <field name="day" id="3" description="booking day, such as 2027-01-31" type="ascii10"/>
      <field name="amount" id="4" description="negative for money out (minor units of the asset)" type="i53"/>
      <field name="state" id="5" description="state of the entry" type="EntryState"/>
      <field name="openAmount" id="6" description="part that is not explained (minor units of the asset)" type="i53"/>
      <field name="twinId" id="7" description="entry that it may repeat; 0 for none" type="id"/>
      <field name="itemisedAmount" id="8" description="part that other entries itemise (minor units of the asset)" type="i53"/>
      <field name="postingCount" id="9" description="number of its postings" type="u32"/>
      <data name="payer" id="10" description="name of the other party" type="utf8Max242"/>
      <data name="purpose" id="11" description="text of the transfer" type="utf8Max588"/>
    </group>
    <group name="postings" id="4" description="the last eight postings of each entry" dimensionType="groupSizeMax320" blockLength="46">
      <field name="entryId" id="1" description="the entry of the bank journal" type="id"/>
      <field name="target" id="2" description="what the money is for" type="Target"/>
      <field name="targetId" id="3" description="the account or invoice, recorded payment, withdrawal or refund, or payment file" type="id"/>
      <field name="amount" id="4" description="negative for money out (minor units of the asset)" type="i53"/>
      <field name="bookingId" id="5" description="the product's own record of it: the deposit or the order; 0 for none" type="id"/>
      <field name="isInForce" id="6" description="false for a posting that was undone, and for the one that undid it" type="bool"/>
      <field name="principalId" id="7" description="who made it; 0 for an automatic match" type="u32"/>
      <field name="postedAtUs" id="8" description="time of the posting (microseconds since 1970)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="BankMatchDetails" id="1924" description="The match of an entry." sinceVersion="6" blockLength="1">
    <field name="target" id="1" description="absent if it would wait for a clerk" type="Target" presence="optional"/>
  </sbe:message>
  <sbe:message name="BankCandidateList" id="1925" description="What an entry can be assigned to." sinceVersion="6" blockLength="0">
    <group name="candidates" id="1" description="the candidates" dimensionType="groupSizeMax30" blockLength="25">
      <field name="target" id="1" description="what the money is for" type="Target"/>
      <field name="targetId" id="2" description="the account or invoice, recorded payment, withdrawal or refund, or payment file" type="id"/>
      <field name="amount" id="3" description="negative for money out (minor units of the asset)" type="i53"/>
      <field name="orderId" id="4" description="the order; 0 for none" type="id"/>
      <data name="name" id="5" description="name and address of the school or group" type="utf8Max643"/>
    </group>
  </sbe:message>
  <sbe:message name="BankComparison" id="1926" description="The books against the bank." sinceVersion="6" blockLength="4">
    <field name="differenceCount" id="1" description="number of open differences" type="u32"/>
    <group name="currencies" id="2" description="for each, the bank's amount is the sum of the other three" dimensionType="groupSizeMax100" blockLength="46">
      <field name="assetId" id="1" description="the asset" type="u32"/>
      <field name="bankAmount" id="2" description="the last reported balance, plus later entries (minor units)" type="i53"/>
      <field name="ledgerAmount" id="3" description="transfers in the books, less the refunds paid by transfer (minor units)" type="i53"/>
      <field name="acceptedAmount" id="4" description="money that is not for tickets (minor units)" type="i53"/>
      <field name="differenceAmount" id="5" description="sum of the open differences (minor units)" type="i53"/>
      <field name="balanceDay" id="6" description="day of that balance; empty if none was reported" type="ascii10"/>
    </group>
    <group name="differences" id="3" description="open differences; debits that match nothing come last" dimensionType="groupSizeMax50" blockLength="63">
      <field name="cause" id="1" description="kind of the difference" type="BankCause"/>
      <field name="assetId" id="2" description="the asset" type="u32"/>
      <field name="day" id="3" description="booking day, such as 2027-01-31" type="ascii10"/>
      <field name="bankAmount" id="4" description="change at the bank (minor units)" type="i53"/>
      <field name="ledgerAmount" id="5" description="change in the books (minor units)" type="i53"/>
      <field name="heldAmount" id="6" description="amount of a possible duplicate (minor units)" type="i53"/>
      <field name="entryId" id="7" description="the entry; 0 for none" type="id"/>
      <field name="orderId" id="8" description="the order; 0 for none" type="id"/>
      <field name="recordedAtUs" id="9" description="time of a payment or refund that the bank has not shown; `day` is its day in UTC (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="9"/>
      <data name="name" id="10" description="name and address of the school or group" type="utf8Max643"/>
      <data name="purpose" id="11" description="text of the transfer" type="utf8Max588"/>
    </group>
  </sbe:message>
  <sbe:message name="SeatHolderDetails" id="1973" description="Who has a seat. All ids are absent for a seat that is neither held nor sold." sinceVersion="8" blockLength="24">
    <field name="holdId" id="1" description="the pending hold" type="idOptional" presence="optional"/>
    <field name="ticketId" id="2" description="the valid ticket" type="idOptional" presence="optional"/>
    <field name="orderId" id="3" description="its order; absent for a hold that is not yet reserved or being paid" type="idOptional" presence="optional"/>
  </sbe:message>
  <sbe:message name="RefundQuoteDetails" id="2053" description="The amounts of a refund that is not made yet." sinceVersion="9" blockLength="24">
    <field name="amount" id="1" description="amount that would be refunded (minor units)" type="u53"/>
    <field name="keptAmount" id="2" description="cancellation fees that would be kept (minor units)" type="u53"/>
    <field name="feeAmount" id="3" description="booking fees that would be kept (minor units)" type="u53"/>
    <group name="parts" id="4" description="the refund by payment method; the box office pays cash and the terminal at once" dimensionType="groupSizeMax5" blockLength="9" sinceVersion="5">
      <field name="way" id="1" description="payment method" type="PaymentWay"/>
      <field name="amount" id="2" description="amount refunded (minor units)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="SettlementQuoteDetails" id="2055" description="The amount of a settlement that is not made yet." sinceVersion="9" blockLength="8">
    <field name="dueAmount" id="1" description="amount due to the organiser; below 0 if refunds since the last settlement exceed the earnings (minor units)" type="i53"/>
  </sbe:message>
  <sbe:message name="ErasureDetails" id="1983" description="What an erasure destroys, and what it keeps." sinceVersion="8" blockLength="16">
    <field name="unsettledOrderId" id="1" description="one of these orders for which money is still to pay, which needs `erasesUnsettled`" type="idOptional" presence="optional" sinceVersion="9"/>
    <field name="erasedInvoiceCount" id="2" description="paid and unpaid invoices that lose their recipient; absent for none, unless `erasesInvoices` is set" type="u32Optional" presence="optional" sinceVersion="9"/>
    <field name="cancelledInvoiceCount" id="3" description="unpaid invoices that are cancelled by a credit note; absent for none" type="u32Optional" presence="optional" sinceVersion="9"/>
    <group name="contacts" id="4" description="customers' stored names and addresses" dimensionType="groupSizeMax50" blockLength="4">
      <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
      <data name="name" id="2" description="name of the buyer; may be empty" type="utf8Max188"/>
      <data name="mail" id="3" description="email address of the buyer; may be empty" type="utf8Max394"/>
    </group>
    <group name="keys" id="5" description="the keys of these orders and contacts" dimensionType="groupSizeMax1000" blockLength="8">
      <field name="keyNumber" id="1" description="number of a key that encrypts personal data" type="u32"/>
      <field name="isLookup" id="2" description="true if it encrypts none of their data, and only finds them by an address or name" type="bool"/>
      <field name="isEarlier" id="3" description="true if it may be from an earlier release, so that archived orders may share it" type="bool"/>
      <field name="isDestroyed" id="4" description="false if it is kept: others share it, an invoice needs it, or it is earlier and not among `earlierKeys`" type="bool"/>
      <field name="isOfInvoice" id="5" description="true if it is kept for one of `keptInvoices`" type="bool" presence="optional" sinceVersion="9"/>
    </group>
    <group name="sharers" id="6" description="other orders and contacts that have those keys" dimensionType="groupSizeMax1000" blockLength="16">
      <field name="keyNumber" id="1" description="number of a key that encrypts personal data" type="u32"/>
      <field name="orderId" id="2" description="order id" type="idOptional" presence="optional"/>
      <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32Optional" presence="optional"/>
    </group>
    <group name="keptInvoices" id="7" description="paid invoices of these orders, which keep their recipient" dimensionType="groupSizeMax100" blockLength="24" sinceVersion="9">
      <field name="orderId" id="1" description="order id" type="id"/>
      <field name="invoiceNumber" id="2" description="number of the invoice" type="u53"/>
      <field name="keptUntil" id="3" description="time at which the recipient is erased (microseconds since 1970)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="GuestRecordList" id="1984" description="Orders and contacts, the newest first." sinceVersion="8" blockLength="4">
    <field name="keyNumber" id="1" description="number of a key that encrypts personal data" type="u32Optional" presence="optional"/>
    <group name="orders" id="2" description="the orders" dimensionType="groupSizeMax100" blockLength="8">
      <field name="orderId" id="1" description="order id" type="id"/>
    </group>
    <group name="contacts" id="3" description="customers' stored names and addresses" dimensionType="groupSizeMax50" blockLength="4">
      <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
      <data name="name" id="2" description="name of the buyer; may be empty" type="utf8Max188"/>
      <data name="mail" id="3" description="email address of the buyer; may be empty" type="utf8Max394"/>
    </group>
  </sbe:message>
  <sbe:message name="QuotaStored" id="2105" description="The quota is stored." sinceVersion="9" blockLength="6">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="sectionNumber" id="2" description="number of the quota; quotas are numbered after the sections of the hall" type="u16"/>
  </sbe:message>
  <sbe:message name="ProductStored" id="2106" description="The product is stored." sinceVersion="9" blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="productNumber" id="2" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
  </sbe:message>
  <sbe:message name="ProductList" id="2107" description="What a show sells." sinceVersion="9" blockLength="4">
    <field name="showId" id="1" description="the show" type="u32"/>
    <group name="quotas" id="2" description="the general-admission areas of the hall, then the show's own quotas" dimensionType="groupSizeMax999" blockLength="35">
      <field name="sectionNumber" id="1" description="number of the quota; quotas are numbered after the sections of the hall" type="u16"/>
      <field name="capacity" id="2" description="number of places; at least the held and sold ones" type="u32"/>
      <field name="opensAt" id="3" description="time from which the quota admits; absent for one that only counts, such as a shirt size (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="closesAt" id="4" description="time until which it admits (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="freeCount" id="5" description="number of free seats or places" type="u32"/>
      <field name="heldCount" id="6" description="held places" type="u32"/>
      <field name="soldCount" id="7" description="sold places" type="u32"/>
      <field name="isOfHall" id="8" description="true for an area of the hall" type="bool"/>
      <data name="name" id="9" description="name of the quota, such as Saturday, 10:30 or XL" type="utf8Max100"/>
    </group>
    <group name="products" id="3" description="the price types of the hall, then the other products" dimensionType="groupSizeMax108" blockLength="52">
      <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
      <field name="price" id="2" description="price with tax; absent for a price type, whose prices are those of the hall (minor units)" type="u53Optional" presence="optional"/>
      <field name="taxPpm" id="3" description="tax contained in the price, relative to the net price; absent for that of the show (millionths)" type="u32Optional" presence="optional"/>
      <field name="onSaleAt" id="4" description="time at which its sale begins; absent for that of the show (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="saleEndsAt" id="5" description="time at which its sale ends; absent for that of the show (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="countMin" id="6" description="fewest in an order that has any; of an add-on, fewest for one ticket" type="u16Optional" presence="optional"/>
      <field name="countMax" id="7" description="most in one order; of an add-on, most for one ticket" type="u16Optional" presence="optional"/>
      <field name="allocation" id="8" description="only customers with a voucher of this allocation may buy it; absent if anyone may" type="u8Optional" presence="optional"/>
      <field name="afterProductNumber" id="9" description="its sale begins when this product has sold out, or its sale has ended" type="u8Optional" presence="optional"/>
      <field name="isStaffOnly" id="10" description="true if only the box office sells it" type="bool"/>
      <field name="isRequired" id="11" description="true for an add-on that comes with each ticket that it can belong to" type="bool"/>
      <field name="isWithdrawn" id="12" description="true if nobody sells it any more; its tickets stay valid" type="bool"/>
      <field name="status" id="13" description="state of its sale" type="ProductStatus"/>
      <field name="isLocked" id="14" description="true if it needs a voucher that the account has not entered" type="bool"/>
      <field name="freeCount" id="15" description="number of tickets that its quotas have room for; absent for a price type" type="u32Optional" presence="optional"/>
      <field name="feeAmount" id="16" description="booking fee on top of the price; absent for a price type (minor units)" type="u53Optional" presence="optional"/>
      <group name="quotas" id="17" description="quotas from each of which it takes a place" dimensionType="groupSizeMax50" blockLength="2">
        <field name="sectionNumber" id="1" description="number of the quota; quotas are numbered after the sections of the hall" type="u16"/>
      </group>
      <group name="options" id="18" description="quotas of which the buyer chooses one, such as sizes or time slots" dimensionType="groupSizeMax200" blockLength="2">
        <field name="sectionNumber" id="1" description="number of the quota; quotas are numbered after the sections of the hall" type="u16"/>
      </group>
      <group name="needs" id="19" description="makes it an add-on, which belongs to a ticket of one of these products" dimensionType="groupSizeMax100" blockLength="1">
        <field name="productNumber" id="1" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
      </group>
      <group name="questions" id="20" description="questions for each of its tickets" dimensionType="groupSizeMax12" blockLength="4">
        <field name="questionNumber" id="1" description="number by which answers name it; absent for a new question" type="u16Optional" presence="optional"/>
        <field name="kind" id="2" description="kind of answer" type="QuestionKind"/>
        <field name="isRequired" id="3" description="true if a customer must answer before the purchase" type="bool"/>
        <data name="label" id="4" description="the question" type="utf8Max200"/>
        <data name="choices" id="5" description="possible answers to a choice, one on each line" type="utf8Max1000"/>
      </group>
      <data name="name" id="21" description="name of the product; a price type has that of its prices" type="utf8Max100"/>
      <data name="description" id="22" description="text below the name" type="utf8Max1000"/>
    </group>
  </sbe:message>
  <sbe:message name="AnswersStored" id="2122" description="The answers are stored." sinceVersion="9" blockLength="1">
    <field name="answerCount" id="1" description="number of answers" type="u8"/>
  </sbe:message>
  <sbe:message name="AttendeeList" id="2123" description="Tickets of a show with their attendees." sinceVersion="9" blockLength="5">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="isLast" id="2" description="true if there are no tickets after these" type="bool"/>
    <group name="tickets" id="3" description="the tickets" dimensionType="groupSizeMax200" blockLength="35">
      <field name="ticketId" id="1" description="the ticket" type="id"/>
      <field name="productNumber" id="2" description="the product: 1 to 8 are the price types of the hall, and others take from quotas" type="u8"/>
      <field name="sectionNumber" id="3" description="number of the section in the chart, from 1" type="u16"/>
      <field name="enteredAt" id="4" description="time of the first scan; absent before (microseconds since 1970)" type="u53Optional" presence="optional"/>
      <field name="orderId" id="5" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
      <field name="parentTicketId" id="6" description="for an add-on, the ticket that it belongs to" type="idOptional" presence="optional" sinceVersion="9"/>
      <group name="answers" id="7" description="answers to the questions of its product" dimensionType="groupSizeMax12" blockLength="2">
        <field name="questionNumber" id="1" description="the question of the product" type="u16"/>
        <data name="text" id="2" description="the answer; empty for none" type="utf8Max722"/>
      </group>
      <data name="buyerName" id="8" description="name on the order; may be empty" type="utf8Max188"/>
      <data name="buyerMail" id="9" description="email address of the order; may be empty" type="utf8Max394"/>
      <data name="productName" id="10" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
      <data name="attendeeName" id="11" description="answer to the product's question for a name; empty without one" type="utf8Max722" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="SaleChanged" id="80" description="A show was announced, or its sale has entered another phase." blockLength="13">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="onSaleAt" id="2" description="cluster time at which the sale begins (microseconds since 1970)" type="u53"/>
    <field name="phase" id="3" description="new phase of the sale" type="SalePhase"/>
  </sbe:message>
  <sbe:message name="SeatsChanged" id="81" description="The states of seats of a section have changed." blockLength="16">
    <field name="showSectionId" id="1" description="id of the show times 1,000, plus the number of the section" type="u32"/>
    <field name="sequence" id="2" description="number of the event in its section; each event adds 1" type="u53"/>
    <field name="freeCount" id="3" description="number of free seats or places" type="u32"/>
    <group name="runs" id="4" description="the changed seats, as runs of one state; none in a general-admission area" dimensionType="groupSizeMax400" blockLength="9">
      <field name="seat" id="1" description="the first seat of the run, an index in the chart" type="u32"/>
      <field name="seatCount" id="2" description="seats in the run" type="u32"/>
      <field name="state" id="3" description="state of all seats in the run" type="SeatState"/>
    </group>
  </sbe:message>
  <sbe:message name="HoldChanged" id="82" description="A hold was placed, extended or exchanged, or has ended." blockLength="36">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="holdId" id="2" description="the hold" type="id"/>
    <field name="showId" id="3" description="the show" type="u32"/>
    <field name="deadline" id="4" description="cluster time at which the hold ends (microseconds since 1970)" type="u53"/>
    <field name="amount" id="5" description="price of all seats of the hold together (minor units)" type="u53"/>
    <field name="seatCount" id="6" description="number of seats or places" type="u16"/>
    <field name="status" id="7" description="state of the hold" type="HoldStatus"/>
    <field name="isExtended" id="8" description="true if the deadline was extended" type="bool"/>
  </sbe:message>
  <sbe:message name="TicketsIssued" id="83" description="A customer bought tickets." blockLength="34">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="holdId" id="2" description="the hold" type="id"/>
    <field name="showId" id="3" description="the show" type="u32"/>
    <field name="firstTicketId" id="4" description="the first of the tickets, whose ids are consecutive" type="id"/>
    <field name="amount" id="5" description="amount paid (minor units)" type="u53"/>
    <field name="ticketCount" id="6" description="tickets" type="u16"/>
  </sbe:message>
  <sbe:message name="TicketsRefunded" id="84" description="Tickets were refunded and are no longer valid." blockLength="26">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="showId" id="2" description="the show" type="u32"/>
    <field name="ticketId" id="3" description="the first ticket" type="id"/>
    <field name="amount" id="4" description="amount refunded (minor units)" type="u53"/>
    <field name="ticketCount" id="5" description="tickets" type="u16"/>
  </sbe:message>
  <sbe:message name="TicketsPaid" id="85" description="Money was paid for the tickets of the previous event." sinceVersion="2" blockLength="26">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="showId" id="2" description="the show" type="u32"/>
    <field name="payeeAccountId" id="3" description="the account that receives the money, or pays the refund" type="u32"/>
    <field name="assetId" id="4" description="asset of the amount" type="u32"/>
    <field name="amount" id="5" description="more than zero (minor units)" type="u53"/>
    <field name="isRefund" id="6" description="true if the payment is a refund" type="bool"/>
    <field name="isOutside" id="7" description="true if the money did not pass through the customer's account, such as cash" type="bool"/>
  </sbe:message>
  <sbe:message name="TicketPlaces" id="86" description="The places of tickets that were bought or exchanged, as printed on them." sinceVersion="2" blockLength="24">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="holdId" id="2" description="the hold" type="id"/>
    <field name="showId" id="3" description="the show" type="u32"/>
    <field name="firstTicketId" id="4" description="the first of the tickets, whose ids are consecutive" type="id"/>
    <group name="places" id="5" description="a place for each ticket, in their order" dimensionType="groupSizeMax200" blockLength="39">
      <field name="sectionNumber" id="1" description="number of the section in the chart, from 1" type="u16"/>
      <field name="seat" id="2" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
      <field name="category" id="3" description="price category, from 1" type="u8"/>
      <field name="price" id="4" description="price of one seat or place (minor units)" type="u53"/>
      <field name="rowName" id="5" description="name of the row; empty in a general-admission area" type="text8"/>
      <field name="label" id="6" description="name of the seat; empty in a general-admission area" type="text8"/>
      <field name="feeAmount" id="7" description="booking fee in the price (minor units)" type="u53Optional" presence="optional" sinceVersion="9"/>
      <data name="productName" id="8" description="name of a product that takes from quotas, with the chosen option; empty for a place in the hall" type="utf8Max210" sinceVersion="9"/>
    </group>
  </sbe:message>
  <sbe:message name="ShowPutAway" id="127" description="A past show has left memory. The history keeps its tickets." sinceVersion="2" blockLength="16">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="soldCount" id="2" description="number of valid tickets" type="u32"/>
    <field name="startsAt" id="3" description="time at which the show began (microseconds since 1970)" type="u53Optional" presence="optional" sinceVersion="3"/>
    <data name="name" id="4" description="name of the show" type="utf8Max100" sinceVersion="3"/>
  </sbe:message>
  <sbe:message name="TicketEntered" id="145" description="A ticket was checked in or out." sinceVersion="2" blockLength="21">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="ticketId" id="2" description="the ticket" type="id"/>
    <field name="isInside" id="3" description="true if the holder is in the venue now" type="bool"/>
    <field name="enteredAt" id="4" description="cluster time of the first scan; absent before (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="insideOf" id="5" description="quotas into which a product's ticket is checked in" dimensionType="groupSizeMax51" blockLength="2" sinceVersion="9">
      <field name="sectionNumber" id="1" description="number of the section in the chart, from 1" type="u16"/>
    </group>
  </sbe:message>
  <sbe:message name="GuestNamed" id="244" description="A customer gave a name, or the box office sold tickets to a named guest. An empty name deletes the previous one." sinceVersion="3" blockLength="12">
    <field name="accountId" id="1" description="the customer's account" type="u32"/>
    <field name="holdId" id="2" description="hold of the sale at the box office; absent for the name of the account's customer" type="idOptional" presence="optional"/>
    <data name="name" id="3" description="name of the customer; may be empty" type="utf8Max188"/>
  </sbe:message>
  <sbe:message name="RecipientEncrypted" id="454" description="The recipient of an invoice from before version 4 is encrypted, so that an erasure reaches it." sinceVersion="4" blockLength="12">
    <field name="payeeAccountId" id="1" description="the account that has issued the invoice" type="u32"/>
    <field name="invoiceNumber" id="2" description="number of the invoice" type="u53"/>
    <data name="recipient" id="3" description="name and address of the school or group" type="utf8Max643"/>
  </sbe:message>
  <sbe:message name="TicketHanded" id="170" description="A ticket was transferred to or from an account, or exchanged for another seat." sinceVersion="2" blockLength="39">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="ticketId" id="2" description="the ticket" type="id"/>
    <field name="showId" id="3" description="the show" type="u32"/>
    <field name="isGone" id="4" description="true if the account no longer has the ticket" type="bool"/>
    <field name="sectionNumber" id="5" description="number of the section in the chart, from 1" type="u16"/>
    <field name="seat" id="6" description="index of the seat in the chart; absent in a general-admission area" type="u32Optional" presence="optional"/>
    <field name="rowName" id="7" description="name of the seat's row" type="text8Optional" presence="optional" sinceVersion="2"/>
    <field name="label" id="8" description="name of the seat in its row" type="text8Optional" presence="optional" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="PaymentDue" id="191" description="The payment service has a payment to take." sinceVersion="2" blockLength="64">
    <field name="paymentId" id="1" description="the payment" type="id"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="assetId" id="3" description="asset of the amount" type="u32"/>
    <field name="amount" id="4" description="amount to pay (minor units)" type="u53"/>
    <field name="cardToken" id="5" description="token of the customer's card at the payment service; empty without a card" type="ascii40"/>
  </sbe:message>
  <sbe:message name="PaymentChanged" id="195" description="A payment was requested, or has changed its state." sinceVersion="2" blockLength="13">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="paymentId" id="2" description="the payment" type="id"/>
    <field name="status" id="3" description="state of the payment" type="PaymentStatus"/>
  </sbe:message>
  <sbe:message name="RefundDue" id="192" description="The payment service has a refund to pay." sinceVersion="2" blockLength="64">
    <field name="refundId" id="1" description="the refund" type="id"/>
    <field name="paymentId" id="2" description="the payment" type="id"/>
    <field name="amount" id="3" description="amount to pay (minor units)" type="u53"/>
    <field name="reference" id="4" description="reference of the payment service" type="ascii40"/>
  </sbe:message>
  <sbe:message name="InvoiceChanged" id="335" description="The box office has issued or cancelled an invoice." sinceVersion="3" blockLength="17">
    <field name="payeeAccountId" id="1" description="the account, which has invoices of its own, numbered without gaps" type="u32"/>
    <field name="invoiceNumber" id="2" description="number of the invoice among those of the payee, from 1" type="u53"/>
    <field name="assetId" id="3" description="asset of the amount" type="u32"/>
    <field name="isCancelled" id="4" description="true if the box office has cancelled the invoice" type="bool"/>
    <group name="holds" id="5" description="the holds that it is for" dimensionType="groupSizeMax50" blockLength="36">
      <field name="showId" id="1" description="the show" type="u32"/>
      <field name="amount" id="2" description="price of the seats, with tax and booking fees (minor units)" type="u53"/>
      <field name="placeCount" id="3" description="number of tickets" type="u32"/>
      <field name="feeAmount" id="4" description="booking fees in the amount, which have no tax (minor units)" type="u53"/>
      <field name="taxPpm" id="5" description="tax contained in the price of each ticket, relative to the net price (millionths)" type="u32"/>
      <field name="taxAmount" id="6" description="tax contained in the amount: the sum of that of each ticket (minor units)" type="u53"/>
    </group>
    <data name="recipient" id="6" description="name and address of the school or group" type="utf8Max643"/>
  </sbe:message>
  <sbe:message name="ReceiptIssued" id="329" description="An account has received or refunded money for tickets." sinceVersion="3" blockLength="68">
    <field name="payeeAccountId" id="1" description="the account, which has receipts of its own, numbered without gaps" type="u32"/>
    <field name="receiptNumber" id="2" description="number of the receipt, from 1" type="u53"/>
    <field name="accountId" id="3" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="showId" id="4" description="the show" type="u32"/>
    <field name="assetId" id="5" description="asset of the amount" type="u32"/>
    <field name="amount" id="6" description="amount, with tax; 0 if the venue kept the whole price of a returned ticket (minor units)" type="u53"/>
    <field name="keptAmount" id="7" description="part of the price of returned tickets that the venue kept (minor units)" type="u53"/>
    <field name="taxPpm" id="8" description="tax contained in the amount, relative to the net amount (millionths)" type="u32"/>
    <field name="taxAmount" id="9" description="tax contained in the amount: the sum of that of each ticket (minor units)" type="u53"/>
    <field name="isRefund" id="10" description="true for a refund" type="bool"/>
    <field name="isFee" id="11" description="true for a booking fee" type="bool"/>
    <field name="way" id="12" description="payment method" type="PaymentWay"/>
    <field name="clerkPrincipalId" id="13" description="the clerk at the box office" type="u32Optional" presence="optional"/>
    <field name="orderId" id="14" description="order id" type="idOptional" presence="optional" sinceVersion="4"/>
    <field name="isDeposit" id="15" description="true for money that has bought no tickets, and has no tax; the sale or a refund reverses it" type="bool" presence="optional" sinceVersion="5"/>
  </sbe:message>
  <sbe:message name="DocumentIssued" id="1962" description="The content of an invoice or credit note." sinceVersion="6" blockLength="94">
    <field name="letterheadId" id="1" description="the letterhead" type="id"/>
    <field name="accountId" id="2" description="the account that takes the money for tickets" type="u32"/>
    <field name="paymentId" id="3" description="the payment of the invoice" type="id"/>
    <field name="noteNumber" id="4" description="number of the credit note among those of the invoice; 0 for the invoice" type="u53"/>
    <field name="invoiceNumber" id="5" description="number of the invoice" type="u53"/>
    <field name="orderId" id="6" description="the order" type="idOptional" presence="optional"/>
    <field name="issuedAt" id="7" description="date of the document (microseconds since 1970)" type="u53"/>
    <field name="isCancellation" id="8" description="true for a credit note that cancels an unpaid invoice" type="bool"/>
    <field name="assetId" id="9" description="asset of the amounts" type="u32"/>
    <field name="dueAmount" id="10" description="amount that it asks for (minor units)" type="u53"/>
    <field name="payBy" id="11" description="time until which it holds the seats; 0 for none (microseconds since 1970)" type="u53"/>
    <field name="isAddressSet" id="12" description="true if `venueAddress` replaces that of the letterhead" type="bool"/>
    <field name="language" id="13" description="language of the buyer; empty for the venue's" type="ascii20"/>
    <group name="lines" id="14" description="its lines" dimensionType="groupSizeMax100" blockLength="45">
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
    <data name="recipient" id="15" description="name and address of the school or group" type="utf8Max643"/>
    <data name="venueName" id="16" description="name that staff have set; empty for that of the letterhead" type="utf8Max800"/>
    <data name="venueAddress" id="17" description="address that staff have set" type="utf8Max800"/>
    <data name="iban" id="18" description="IBAN of the venue's account; empty without one" type="utf8Max34"/>
    <data name="holder" id="19" description="name of its holder" type="utf8Max140"/>
  </sbe:message>
  <sbe:message name="LetterheadRead" id="1963" description="The letterhead of documents that were just issued." sinceVersion="6" blockLength="8">
    <field name="letterheadId" id="1" description="the letterhead" type="id"/>
    <data name="letterhead" id="2" description="the venue's details, currency and wording as JSON; empty until they are logged" type="utf8Max60000"/>
  </sbe:message>
  <sbe:message name="QueueMoved" id="214" description="The places were drawn, or the queue admitted more customers: all with places up to the count." sinceVersion="2" blockLength="12">
    <field name="showId" id="1" description="the show" type="u32"/>
    <field name="joinedCount" id="2" description="customers that have joined" type="u32"/>
    <field name="admittedCount" id="3" description="customers admitted so far" type="u32"/>
  </sbe:message>
  <sbe:message name="SeatsOffered" id="215" description="The box office holds seats for an account of the waiting list." sinceVersion="2" blockLength="24">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="showId" id="2" description="the show" type="u32"/>
    <field name="holdId" id="3" description="the hold" type="id"/>
    <field name="deadline" id="4" description="time at which the hold ends (microseconds since 1970)" type="u53"/>
  </sbe:message>
  <sbe:message name="PurchaseFieldsChanged" id="347" description="A purchase has custom fields. Without any, the box office has erased the former ones." sinceVersion="4" blockLength="12">
    <field name="accountId" id="1" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="holdId" id="2" description="hold of the purchase; absent for all purchases of the account" type="idOptional" presence="optional"/>
    <data name="customFields" id="3" description="values of the custom fields that extensions add" type="utf8Max4096" sinceVersion="4"/>
  </sbe:message>
  <sbe:message name="OrderChanged" id="409" description="An order got its buyer, or the name or email address changed." sinceVersion="4" blockLength="12">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <data name="name" id="3" description="name of the buyer; may be empty" type="utf8Max188"/>
    <data name="mail" id="4" description="email address of the buyer; may be empty" type="utf8Max394"/>
  </sbe:message>
  <sbe:message name="OrderNoted" id="410" description="An entry of an order's timeline. The order's receipts are its payments and refunds." sinceVersion="4" blockLength="76">
    <field name="orderId" id="1" description="order id" type="id"/>
    <field name="accountId" id="2" description="the customer's account, which holds the seats and pays" type="u32"/>
    <field name="ticketId" id="3" description="the first of the tickets, whose ids are consecutive" type="idOptional" presence="optional"/>
    <field name="ticketCount" id="4" description="number of tickets" type="u16"/>
    <field name="step" id="5" description="what happened" type="OrderStep"/>
    <field name="showId" id="6" description="the show" type="u32Optional" presence="optional"/>
    <field name="assetId" id="7" description="asset of the amount" type="u32Optional" presence="optional"/>
    <field name="amount" id="8" description="amount paid, refunded or due (minor units)" type="u53Optional" presence="optional"/>
    <field name="way" id="9" description="payment method" type="PaymentWay" presence="optional"/>
    <field name="deadline" id="10" description="time until which the seats are reserved (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="otherOrderId" id="11" description="order that the tickets came from or went to" type="idOptional" presence="optional"/>
    <field name="clerkPrincipalId" id="12" description="member of staff who did it" type="u32Optional" presence="optional"/>
    <field name="mailKind" id="13" description="kind of email" type="ascii16Optional" presence="optional"/>
    <data name="failure" id="14" description="reason why an email was not delivered" type="utf8Max300"/>
  </sbe:message>
  <sbe:message name="Rejected" id="65535" description="The service rejected the request. Nothing has changed." blockLength="16">
    <field name="code" id="1" description="reason, one of RejectionCode" type="u16"/>
    <field name="value" id="2" description="number that explains the rejection; see the code" type="i53Optional" offset="8" presence="optional"/>
  </sbe:message>
</sbe:messageSchema>
