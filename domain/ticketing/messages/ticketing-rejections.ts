import type { RejectionDefinition } from "../../contract/contract.ts";
import { undeclaredCustomField } from "../../contract/services/extensions/custom-field-messages.ts";

/** Rejections of the box office, besides those of the accounts. */
export const ticketingRejections = {
  UnknownChart: { code: 100, doc: "there is no such chart" },
  ChartExists: { code: 101, doc: "the chart's id is taken" },
  IdOutOfRange: { code: 102, doc: "ids of charts and shows are 1 to 1,000,000; value is the id given" },
  ChartIsSealed: { code: 103, doc: "a sealed chart never changes" },
  ChartNotSealed: { code: 104, doc: "the chart is still being built: seal it first" },
  ChartEmpty: { code: 105, doc: "the chart has no place to sell" },
  OutOfTurn: {
    code: 106,
    doc: "sections, rows and seats must be added in order; value is the expected number",
  },
  UnknownSection: {
    code: 107,
    doc: "the chart has no such section, or the section is of the wrong kind; value is its number",
  },
  CategoryOutOfRange: { code: 108, doc: "categories are 1 to 32; value is the category given" },
  CoordinateOutOfRange: {
    code: 109,
    doc: "coordinates are from -1,000,000 to 1,000,000; value is the coordinate given",
  },
  CapacityOutOfRange: {
    code: 110,
    doc: "a general-admission area has 1 to 1,000,000 places, and a section with seats has none; value is the capacity given",
  },
  NoSeats: { code: 111, doc: "the command names no seat" },
  LimitReached: { code: 112, doc: "the limit for these is reached; value is the limit" },
  UnknownShow: { code: 113, doc: "there is no such show" },
  ShowExists: { code: 114, doc: "the show's id is taken" },
  PriceMissing: { code: 115, doc: "a category of the chart has no price; value is the category" },
  PriceRepeated: { code: 116, doc: "a category has two prices; value is the category" },
  PriceOutOfRange: {
    code: 117,
    doc: "prices are at most 1,000,000,000,000 minor units; value is the price given",
  },
  DurationOutOfRange: {
    code: 118,
    doc: "a hold must last longer than 0, and with its extension at most a day; value is the time given",
  },
  NotOnSale: { code: 119, doc: "the show is not on sale yet; value is its on-sale time" },
  SalePaused: { code: 120, doc: "the sale is paused: try again later" },
  SaleClosed: { code: 121, doc: "the sale is closed" },
  CountOutOfRange: {
    code: 122,
    doc: "a hold is for 1 to 200 seats or places, 32 before version 2; value is the number requested",
  },
  UnknownSeat: { code: 123, doc: "the chart has no such seat; value is its index" },
  SeatRepeated: { code: 124, doc: "a seat is named twice; value is its index" },
  SeatTaken: { code: 125, doc: "a seat is held or sold; value is its index" },
  SeatNotForSale: { code: 126, doc: "a seat is a house seat or blocked; value is its index" },
  LeavesSingleSeat: {
    code: 127,
    doc: "the choice leaves a single-seat gap that another choice would avoid; value is its index",
  },
  SoldOut: { code: 128, doc: "too few seats or places are free; value is the free number" },
  NotTogether: {
    code: 129,
    doc: "enough seats are free, but not together as requested; value is the free number",
  },
  AccountLimit: {
    code: 130,
    doc: "the customer would exceed the show's limit of seats; value is the number of seats still allowed",
  },
  UnknownHold: { code: 131, doc: "there is no such hold, or it ended long ago" },
  HoldPosted: { code: 132, doc: "the hold has been bought; value is its first ticket" },
  HoldVoided: { code: 133, doc: "the hold has been released" },
  HoldTimedOut: { code: 134, doc: "the hold's deadline has passed; value is the deadline" },
  HoldAlreadyExtended: { code: 135, doc: "a hold can be extended only once; value is its deadline" },
  NotExtendable: { code: 136, doc: "holds of this show cannot be extended" },
  NotExchangeable: { code: 137, doc: "places of a general-admission area cannot be exchanged" },
  UnknownTicket: { code: 138, doc: "there is no such ticket; value is its id" },
  TicketRefunded: { code: 139, doc: "a ticket has already been refunded; value is its id" },
  NotOnePurchase: {
    code: 140,
    doc: "the tickets were not bought together; value is the first ticket of another purchase",
  },
  RefundNotCovered: {
    code: 141,
    doc: "the payee's balance is too low for the refund; value is its free balance, in minor units",
  },
  UnknownPriceType: {
    code: 142,
    doc: "one of the seats has no price of this type; value is the price type",
  },
  KeptForWheelchairs: {
    code: 143,
    doc: "a place is reserved for wheelchairs or their companions while other seats are free; value is its index",
  },
  NameEmpty: { code: 144, doc: "a show needs a name" },
  TimeOutOfRange: {
    code: 145,
    doc: "times are microseconds since 1970, from a day ago to ten years ahead; value is the time given",
  },
  SeatsInUse: {
    code: 147,
    doc: "seats or places to change are held or sold; value is the seat, or the number of places",
  },
  ShowCancelled: { code: 148, doc: "the show is cancelled" },
  TicketInside: { code: 149, doc: "the ticket is already checked in; value is the time of its first scan" },
  TicketNotInside: { code: 150, doc: "the ticket is not checked in; value is its id" },
  OtherShow: { code: 151, doc: "the ticket is for another show; value is that show" },
  CodeReplaced: {
    code: 152,
    doc: "the ticket was exchanged or transferred and has a newer code",
  },
  TicketUsed: {
    code: 153,
    doc: "the ticket was checked in: it can no longer be exchanged or transferred, and can be refunded only after check-out; value is its id",
  },
  NotOneAccount: {
    code: 154,
    doc: "the tickets must belong to one account and one show; value is the first ticket that differs",
  },
  PriceAboveCap: {
    code: 155,
    doc: "the price is above the price paid for the ticket; value is the price paid",
  },
  NotOffered: {
    code: 156,
    doc: "the ticket is not offered at this price; value is its price, or 0 without an offer",
  },
  UnknownTransfer: { code: 200, doc: "the transfer is unknown, or already settled; value is its id" },
  InvoiceNotOpen: { code: 201, doc: "the invoice is unknown, paid or cancelled; value is its payment" },
  TooMuchAssigned: {
    code: 202,
    doc: "the amount is more than the transfer has left or the invoice lacks, or in another currency; value is the most that can be assigned",
  },
  UnknownPayment: { code: 157, doc: "there is no such payment or refund; value is its id" },
  PaymentUnderWay: { code: 158, doc: "a payment for the hold is already in progress; value is the payment" },
  NotInQueue: { code: 159, doc: "the account has not joined the queue; value is the account" },
  NoQueue: { code: 160, doc: "the show has no queue; value is the show" },
  UnknownVoucher: { code: 161, doc: "the show has no such voucher, or its organiser has withdrawn it" },
  VoucherExists: { code: 162, doc: "the show has a voucher with this code" },
  VoucherUsedUp: { code: 163, doc: "the voucher has reached its limit of accounts; value is the limit" },
  NotAdmitted: {
    code: 164,
    doc: "the account is not admitted yet, or its admission has ended: join the queue of the show",
  },
  BoughtTogether: {
    code: 165,
    doc: "the hold belongs to a subscription, whose holds must be bought together; value is the first of them",
  },
  NotPaidTogether: {
    code: 166,
    doc: "one payment can only be for holds of one account and one asset; value is the first hold that differs",
  },
  UnknownSeries: { code: 167, doc: "there is no such series; value is its id" },
  HeldTooLong: {
    code: 168,
    doc: "the account has held these seats too often without buying them; value is the time from which it may hold them again",
  },
  ProofNeeded: { code: 169, doc: "the customer must pass bot protection first" },
  UnknownSeatName: {
    code: 170,
    doc: "no seat has this name: write row and number, A 12, A 13 or A 12-15; value is the position of the name in the list, from 1",
  },
  SeatNameUnclear: {
    code: 171,
    doc: "the name fits several seats: write each seat with its row, A 12, A 13, and with its section if several sections have that row, Balcony A 12; value is the position of the name in the list, from 1",
  },
  SeatNameTaken: { code: 172, doc: "the section has a seat of this name; value is the seat's index" },
  ShowNotBegun: {
    code: 173,
    doc: "the organiser can settle the show only after it has begun; value is the time at which it begins",
  },
  PayByOutOfRange: {
    code: 174,
    doc: "the date is in the past, or later than the show allows; value is the latest time allowed",
  },
  PlanUnclear: {
    code: 175,
    doc: "a line of the hall's plan is unreadable; value is the number of the line, from 1",
  },
  TooFewForWheelchairs: {
    code: 176,
    doc: "the hall has fewer places for wheelchairs than the party needs; value is their number",
  },
  BadTimeZone: {
    code: 177,
    doc: "a time zone is an IANA name, such as Europe/Berlin, or UTC",
  },
  SiteTopicMismatch: {
    code: 190,
    doc: "the topic does not suit the command: only a description or poster names a production, and only a welcome, terms or description a language such as de",
  },
  BadSiteText: {
    code: 191,
    doc: "a colour has the form #8a1c3b; a name or address is one line of at most 200 characters, and a name is not empty",
  },
  NotAPicture: { code: 192, doc: "the file is not a PNG, JPEG or WebP image" },
  PartOutOfOrder: {
    code: 193,
    doc: "the part does not continue the upload: start it again; value is the expected offset",
  },
  UnknownSiteItem: { code: 194, doc: "the text or picture was replaced or removed; value is its revision" },
  PriceChanged: { code: 178, doc: "the price difference is not the one that the customer expects" },
  UndeclaredCustomField: { code: 179, ...undeclaredCustomField },
  UnknownOrder: {
    code: 180,
    doc: "there is no such order, or its shows have left memory; value is its number",
  },
  OrderWithoutAddress: { code: 181, doc: "the order has no email address; value is its number" },
  NothingToSend: {
    code: 182,
    doc: "the order has no valid ticket for a coming show and no reservation; value is its number",
  },
  NothingToPay: { code: 183, doc: "the order is paid, or its seats are no longer reserved" },
  PaymentWayUnfit: {
    code: 184,
    doc: "the box office records payments in cash, at the terminal, or by transfer for an order with an invoice",
  },
  TimesOutOfOrder: { code: 146, doc: "the sale must end after it begins; value is the end time given" },
} as const satisfies Readonly<Record<string, RejectionDefinition>>;
