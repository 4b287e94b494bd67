import type { RejectionDefinition } from "../../contract/contract.ts";
import { undeclaredCustomField } from "../../contract/services/extensions/custom-field-messages.ts";

/** Rejections of the box office, besides those of the accounts. */
export const ticketingRejections = {
  UnknownChart: { code: 100, doc: "[Seating chart {value}|The seating chart] does not exist." },
  ChartExists: { code: 101, doc: "A seating chart with this id already exists." },
  IdOutOfRange: {
    code: 102,
    doc: "The id of a chart, show or series must be from 1 to 1,000,000[, not {value}].",
  },
  ChartIsSealed: { code: 103, doc: "The seating chart is sealed, and can no longer change." },
  ChartNotSealed: { code: 104, doc: "The seating chart is still being built. Seal it first." },
  ChartEmpty: { code: 105, doc: "The seating chart has no seats or places to sell." },
  OutOfTurn: {
    code: 106,
    doc: "Sections, rows and seats must be added in order[; the next number is {value}].",
  },
  UnknownSection: {
    code: 107,
    doc: "[Section {value}|The section] does not exist in this chart, or is of the wrong kind.",
  },
  CategoryOutOfRange: {
    code: 108,
    doc: "[Category {value}|The category] cannot be used here. Categories go from 1 to 32, a section with seats sets them per seat, and a waiting list needs one that the show sells.",
  },
  CoordinateOutOfRange: {
    code: 109,
    doc: "A coordinate must be from -1,000,000 to 1,000,000[, not {value}].",
  },
  CapacityOutOfRange: {
    code: 110,
    doc: "The capacity[ {value}] is invalid. A general-admission area has 1 to 1,000,000 places, and a section with seats has none.",
  },
  NoSeats: { code: 111, doc: "Choose at least one seat." },
  LimitReached: {
    code: 112,
    doc: "The request would exceed the box office's limit[ of {value}] for such items.",
  },
  UnknownShow: { code: 113, doc: "[Show {value}|The show] does not exist." },
  ShowExists: { code: 114, doc: "A show with this id already exists." },
  PriceMissing: { code: 115, doc: "[Category {value}|A category] of the seating chart has no price." },
  PriceRepeated: { code: 116, doc: "[Category {value}|A category] has two prices." },
  PriceOutOfRange: {
    code: 117,
    doc: "A price or fee is too high, or a rate is above 100%.",
    valueDoc: "the price given",
  },
  DurationOutOfRange: {
    code: 118,
    doc: "The duration[ of {value:duration}] is out of range. A hold must last longer than 0, and at most a day with its extension.",
  },
  NotOnSale: { code: 119, doc: "[{show}|The show] is not on sale [until {value:time}|yet]." },
  SalePaused: { code: 120, doc: "Sales[ for {show}] are paused. Try again later." },
  SaleClosed: { code: 121, doc: "Sales[ for {show}] are closed." },
  CountOutOfRange: {
    code: 122,
    doc: "The number of seats, tickets or shows[ ({value})] is out of range, or does not match the rest of the request. A hold is for 1 to 200 seats or places.",
  },
  UnknownSeat: { code: 123, doc: "The seating chart has no [seat with index {value}|such seat]." },
  SeatRepeated: { code: 124, doc: "[{value:seatName}|A seat] is listed twice." },
  SeatTaken: {
    code: 125,
    doc: "[{value:seatName}|A seat] has just been taken, or is already sold. Choose another seat.",
  },
  SeatNotForSale: { code: 126, doc: "[{value:seatName}|A seat] is not for sale." },
  LeavesSingleSeat: {
    code: 127,
    doc: "[{value:seatName}|A seat] would be left as a single empty seat. Move along by one, or add it.",
  },
  SoldOut: { code: 128, doc: "Not enough seats or places are free[ for {show}][: {value} left]." },
  NotTogether: {
    code: 129,
    doc: "Enough seats are free[ ({value})], but not together. Try fewer, or another section.",
  },
  AccountLimit: {
    code: 130,
    doc: "This exceeds the seat limit per customer[ for {show}][; {value} more can be booked].",
  },
  UnknownHold: {
    code: 131,
    doc: "[Hold {value}|The hold] does not exist, ended long ago, or is listed twice.",
  },
  HoldPosted: { code: 132, doc: "The hold has already been bought[; its first ticket is {value}]." },
  HoldVoided: { code: 133, doc: "The hold has been released. Choose seats again." },
  HoldTimedOut: { code: 134, doc: "The hold expired[ at {value:time}]. Choose seats again." },
  HoldAlreadyExtended: {
    code: 135,
    doc: "A hold can be extended only once[; this one expires at {value:time}].",
  },
  NotExtendable: {
    code: 136,
    doc: "Holds for [{show}|this show] cannot be extended without the show's extensionUs, nor reserved or invoiced in your own account without its payLaterUs.",
  },
  NotExchangeable: { code: 137, doc: "These tickets cannot be swapped for those places." },
  UnknownTicket: { code: 138, doc: "[Ticket {value}|The ticket] does not exist." },
  TicketRefunded: { code: 139, doc: "[Ticket {value}|The ticket] was refunded." },
  NotOnePurchase: {
    code: 140,
    doc: "The tickets were not bought together[: ticket {value} is from another purchase].",
  },
  RefundNotCovered: {
    code: 141,
    doc: "The account that pays the refund has [only {value:amount} free|insufficient funds].",
  },
  UnknownPriceType: { code: 142, doc: "One of the seats has no price of [price type {value}|this type]." },
  KeptForWheelchairs: {
    code: 143,
    doc: "[{value:seatName}|A seat] is reserved for wheelchair users and their companions while other seats are available.",
  },
  NameEmpty: {
    code: 144,
    doc: "A required text is empty: the name, the invoice's recipient, or the email's subject or text.",
  },
  TimeOutOfRange: {
    code: 145,
    doc: "The time[ {value:time}] is out of range. Give a date from a day ago to ten years ahead.",
  },
  SeatsInUse: {
    code: 147,
    doc: "Some of the seats or places to change are held or sold.",
    valueDoc: "the seat, or the number of places",
  },
  ShowCancelled: { code: 148, doc: "[{show}|The show] is cancelled." },
  TicketInside: { code: 149, doc: "The ticket was already checked in[ at {value:time}]." },
  TicketNotInside: { code: 150, doc: "[Ticket {value}|The ticket] is not checked in." },
  OtherShow: {
    code: 151,
    doc: "[This ticket is for {ticketShow}|{value:showName} does not match the other show of this request|The shows do not match].",
  },
  CodeReplaced: { code: 152, doc: "This ticket was exchanged or transferred, and has a new code." },
  TicketUsed: {
    code: 153,
    doc: "[Ticket {value}|The ticket] is checked in. It cannot be exchanged or transferred. To refund it, check it out first.",
  },
  NotOneAccount: {
    code: 154,
    doc: "[Ticket {value}|A ticket] is listed twice, or belongs to another account or show than the other tickets.",
  },
  PriceAboveCap: {
    code: 155,
    doc: "The resale price may not exceed the [{value:amount}|price] paid for the ticket.",
  },
  NotOffered: {
    code: 156,
    doc: "The ticket is not offered for resale at this price.",
    valueDoc: "its price, or 0 without an offer",
  },
  UnknownTransfer: {
    code: 200,
    doc: "The bank transfer is unknown, or already settled.",
    valueDoc: "its id",
  },
  InvoiceNotOpen: { code: 201, doc: "The invoice[ of payment {value}] is unknown, paid or cancelled." },
  TooMuchAssigned: {
    code: 202,
    doc: "The amount exceeds what is left of the transfer or open on the invoice, or their currencies differ[; at most {value:amount} can be assigned].",
  },
  UnknownPayment: { code: 157, doc: "[Payment or refund {value}|The payment or refund] does not exist." },
  PaymentUnderWay: { code: 158, doc: "[Payment {value}|A payment] for this hold is already in progress." },
  NotInQueue: { code: 159, doc: "[Account {value}|The account] has not joined the queue." },
  NoQueue: { code: 160, doc: "[{show}|The show] has no queue." },
  UnknownVoucher: { code: 161, doc: "The voucher is not valid for [{show}|this show], or was withdrawn." },
  VoucherExists: { code: 162, doc: "[{show}|The show] already has a voucher with this code." },
  VoucherUsedUp: { code: 163, doc: "The voucher has reached its limit of customers[ ({value})]." },
  NotAdmitted: { code: 164, doc: "[{show}|This show] has a waiting room. Join the queue to choose seats." },
  BoughtTogether: {
    code: 165,
    doc: "The hold is part of a subscription, whose holds must be bought together[, starting with hold {value}].",
  },
  NotPaidTogether: {
    code: 166,
    doc: "One payment covers only holds of one account and one currency[, and hold {value} differs].",
  },
  UnknownSeries: { code: 167, doc: "[Series {value}|The series] does not exist." },
  HeldTooLong: {
    code: 168,
    doc: "These seats were held too often without a purchase. They can be held again [from {value:time}|later].",
  },
  ProofNeeded: { code: 169, doc: "The customer must pass bot protection first." },
  UnknownSeatName: {
    code: 170,
    doc: "[Name {value} in the list|A name] matches no seat. Write row and number, such as A 12, A 13 or A 12-15.",
  },
  SeatNameUnclear: {
    code: 171,
    doc: "[Name {value} in the list|A name] matches several seats. Write each seat with its row (A 12, A 13), and with its section if several have that row (Balcony A 12).",
  },
  SeatNameTaken: {
    code: 172,
    doc: "The section already has a seat with this name.",
    valueDoc: "the seat's index",
  },
  ShowNotBegun: {
    code: 173,
    doc: "[{show}|The show] can be settled only after it begins[, at {value:time}].",
  },
  PayByOutOfRange: {
    code: 174,
    doc: "The payment deadline must be in the future, and no later than [{value:time}|the show allows].",
  },
  PlanUnclear: { code: 175, doc: "[Line {value}|A line] of the seating plan cannot be read." },
  TooFewForWheelchairs: {
    code: 176,
    doc: "The hall has fewer wheelchair spaces[ ({value})] than the party needs.",
  },
  BadTimeZone: { code: 177, doc: "The time zone must be UTC or an IANA name, such as Europe/Berlin." },
  SiteTopicMismatch: {
    code: 190,
    doc: "The topic does not suit the command. Only a description or poster names a production, and only a welcome, terms or description has a language.",
  },
  BadSiteText: {
    code: 191,
    doc: "A colour has the form #8a1c3b. A name or address is one line of at most 200 characters, and a name must not be empty.",
  },
  NotAPicture: { code: 192, doc: "The file is not a PNG, JPEG or WebP image." },
  PartOutOfOrder: {
    code: 193,
    doc: "This part does not fit the upload[, which expects offset {value}]. Start the upload again.",
  },
  UnknownSiteItem: { code: 194, doc: "The text or picture[ of revision {value}] was replaced or removed." },
  PriceChanged: {
    code: 178,
    doc: "This is not the amount that is due now. Check the amount, and confirm again.",
  },
  UndeclaredCustomField: { code: 179, ...undeclaredCustomField },
  UnknownOrder: { code: 180, doc: "[Order {value}|The order] does not exist, or its shows are archived." },
  OrderWithoutAddress: { code: 181, doc: "[Order {value}|The order] has no email address." },
  NothingToSend: {
    code: 182,
    doc: "[Order {value}|The order] has no reservation, and no valid ticket for an upcoming show.",
  },
  NothingToPay: { code: 183, doc: "The order is already paid, or its seats are no longer reserved." },
  PaymentWayUnfit: {
    code: 184,
    doc: "The box office records payments in cash, at the card terminal, or by bank transfer for an order with an invoice.",
  },
  NotReversible: {
    code: 240,
    doc: "Only a payment that a clerk has recorded can be reversed, and only once. If a statement has shown the transfer, undo its assignment first.",
  },
  RefundUnconfirmed: {
    code: 241,
    doc: "[Refund {value}|The refund] waits for a statement that shows the order's transfer.",
  },
  RefundNeedsAccount: {
    code: 242,
    doc: "The account for [refund {value}|the refund] is missing, has changed, or was refused by the bank.",
  },
  RefundNotOwed: {
    code: 243,
    doc: "The money of [refund {value}|the refund] has been filed, paid or used since.",
  },
  RefundFileClosed: {
    code: 244,
    doc: "[File {value}|The file] does not exist, or can no longer be changed.",
  },
  RefundsUnfit: { code: 245, doc: "A file needs at least one refund, and all of them in one currency." },
  BankEntryIncomplete: {
    code: 260,
    doc: "This needs a day such as 2027-01-31, and an entry also an id and an amount.",
  },
  BankEntryNotPosted: { code: 261, doc: "This entry has no booking that can be undone." },
  BankEntryStillPosted: { code: 262, doc: "Money of this entry is booked. Undo that first." },
  BankUploadOvertaken: { code: 263, doc: "Another statement is being booked. Try again." },
  BankPaymentGone: {
    code: 264,
    doc: "This payment has left memory, or the bank has recalled it. Undo the entry of a recall first.",
  },
  BankGapChanged: { code: 265, doc: "This gap has changed, or was accepted. Reload the page." },
  StaffOnlyPrice: { code: 270, doc: "Only the box office sells tickets at this price." },
  FullPriceForStaff: { code: 271, doc: "The full price[ of category {value}] cannot be for staff only." },
  OnlyForGuests: { code: 272, doc: "Staff can do this for guests, but not for their own tickets." },
  ShowBegun: {
    code: 282,
    doc: "[{show}|The show] has begun, so its seats can no longer be reserved. Buy them now.",
  },
  HallNameTaken: { code: 283, doc: "Somebody else's hall has this name. Give yours a name of its own." },
  TransferEnded: {
    code: 284,
    doc: "[Ticket {value}|The ticket] has changed since this transfer was offered, or the offer was withdrawn.",
  },
  VoucherSpent: {
    code: 285,
    doc: "The voucher discounts only a customer's first seats[ ({value})], and this customer has had them.",
  },
  NotVenuePayee: {
    code: 300,
    doc: "The show does not pay the theatre's account[ ({value})]. To pay another account directly, name it as the organiser's too.",
  },
  UnknownProduct: { code: 310, doc: "[Product {value}|The product] does not exist in this show." },
  ProductWithoutQuota: { code: 311, doc: "A product needs a quota, or options to choose from." },
  QuotaRepeated: { code: 312, doc: "The product names [quota {value}|a quota] twice." },
  NestedAddOn: {
    code: 313,
    doc: "An add-on cannot belong to itself, to another add-on or to a place in the hall[: see product {value}].",
  },
  ProductsWaitInCircle: {
    code: 314,
    doc: "The product would wait for itself to sell out[, by way of product {value}].",
  },
  ProductInUse: {
    code: 315,
    doc: "[Product {value}|The product] has holds or tickets, so its quotas, its tax and whether it is an add-on stay. Withdraw it and add another, or use correct-tax.",
  },
  NotForPriceType: {
    code: 316,
    doc: "A price type takes its places, name and prices from the hall, and the full price is always on sale. Give it only a description, a tax rate, questions and, unless it is the full price, a sale period, bounds or an allocation.",
  },
  ProductIncomplete: {
    code: 317,
    doc: "A product needs a name and a price, and only an add-on can be required.",
  },
  QuestionUnclear: {
    code: 318,
    doc: "[Question {value}|A question] needs a label of its own, and a choice needs two or more possible answers. A product asks for one name at most.",
  },
  OpeningTimesUnclear: {
    code: 319,
    doc: "A quota that admits needs both opening times, and must close after it opens.",
  },
  ProductNotOnSale: { code: 320, doc: "[Product {value}|The product] is not on sale now." },
  ProductNeedsCode: { code: 321, doc: "[Product {value}|The product] needs a voucher code." },
  ProductSoldOut: { code: 322, doc: "Too few places are left for [product {value}|the product]." },
  OptionNeeded: {
    code: 323,
    doc: "Choose one of the options of [product {value}|the product], or none if it has none.",
  },
  AddOnAlone: {
    code: 324,
    doc: "[Product {value}|The product] is sold only as an add-on to certain tickets, or is no add-on to this one.",
  },
  AddOnMissing: { code: 325, doc: "Each of these tickets needs [add-on {value}|its add-on]." },
  TooFewOfProduct: { code: 326, doc: "[Product {value}|The product] is sold only in a larger number." },
  TooManyOfProduct: { code: 327, doc: "One order may not have so many of [product {value}|the product]." },
  AddOnParted: { code: 328, doc: "An add-on stays with its ticket. Include [ticket {value}|both]." },
  UnknownQuestion: {
    code: 329,
    doc: "The ticket's product has no [question {value}|such question], or it is answered twice.",
  },
  UnknownLine: { code: 330, doc: "Name a ticket, or a hold and one of its lines[, not line {value}]." },
  AnswerMissing: { code: 331, doc: "A required question[ of line {value}] has no answer." },
  WrongEntrance: { code: 332, doc: "The ticket does not admit here." },
  EntranceClosed: { code: 333, doc: "The ticket does not admit now[, but from {value:time}]." },
  OtherKindOfHold: {
    code: 334,
    doc: "A hold has either products or places in the hall. Change products with change-products, and places with exchange-hold or choose-price-types.",
  },
  BadIban: { code: 195, doc: "The IBAN is incomplete or mistyped." },
  TimesOutOfOrder: { code: 146, doc: "The sale must end after it begins[, not at {value:time}]." },
  OrderUnsettled: {
    code: 280,
    doc: "Nothing was erased: a refund, an invoice or a debt of [order {value}|an order] is still to pay, and needs its buyer. Settle it first, or set erasesUnsettled.",
  },
  NameIsShared: {
    code: 281,
    doc: "Nothing was erased: [{value}|several] sales have this name, and may be of different guests. Choose among them with erase-orders, or set erasesNamesakes.",
  },
} as const satisfies Readonly<Record<string, RejectionDefinition>>;
