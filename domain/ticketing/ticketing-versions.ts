// Features by the version that switches them on in the log: `context.version >= FEATURE`.
// These numbers are Lockstep's. A fork counts its own in fork/fork.ts.

/** The owner of the account that a show pays may run the show. */
export const ORGANISERS = 2;
/** Snapshots have price lists, fees, notes on holds, and the state of after-sale features. */
export const WIDER_STATE = 2;
/** Venues may have more shows, longer holds and more seats in a hold. */
export const LARGER_VENUES = 2;
/** A category may have a price for each price type. */
export const TYPED_PRICES = 2;
/** Operators may open a closed sale again. */
export const REOPENED_SALES = 2;
/** Requests, replies and events name seats as tickets do. */
export const NAMED_SEATS = 2;
/** Customers cannot keep seats by holding them again and again. */
export const REPEATED_HOLDS_LIMITED = 2;
/** Operators hold seats before and after the sale. */
export const OFFICE_AT_ANY_TIME = 2;
/** Wheelchair places are reserved for parties with a wheelchair. */
export const WHEELCHAIR_PLACES = 2;
/** Rejections do not disclose the holder of a hold. */
export const DISCREET_REJECTIONS = 2;
/** A hold in a general-admission area is changed by its number of places. */
export const COUNTED_CHANGES = 2;
/** Searches for the best seats may return seats in several rows. */
export const FOUND_SEATS = 2;
/** A hold can be extended while the sale is paused. */
export const EXTENDED_IN_A_PAUSE = 2;
/** Holds last longer after an outage of the cluster. */
export const OUTAGES = 2;
/** Each account that pays or receives money gets an event. */
export const PAYMENT_EVENTS = 2;
/** Shows leave memory some time after their end. */
export const ARCHIVED_SHOWS = 2;
/** The limit of a show counts the seats of a customer, not of an account. */
export const LIMITS_BY_CUSTOMER = 2;
/** A sale ends at its planned time. */
export const PLANNED_ENDS = 2;
/** Ushers may read the state of a ticket. */
export const DOOR_READS_TICKETS = 2;
/** The roles of the ticket office have an effect. */
export const OFFICE_ROLES = 2;
/**
 * Commands name seats in ranges and lists, and a spelling can no longer name a seat by the numbers of others.
 */
export const SEAT_RANGES = 3;
/** Clerks sell and take back tickets, but run no shows except their own. */
export const CLERKS_RUN_NO_SHOWS = 3;
/**
 * Hall texts accept numbers with thousands marks, and blanks and dashes of any kind. Ambiguous numbers are
 * rejected.
 */
export const HALL_TEXT_NUMBERS = 3;
/** Hall texts accept the words of the site's languages. A row with only one number, such as `A: 12`, is rejected. */
export const HALL_TEXT_WORDS = 3;
/** Halls have a time zone. */
export const HALL_ZONES = 3;
/** Customers leave a name and an email address with the office. */
export const CONTACTS = 3;
/** Customers that left an email address get emails about their tickets. */
export const EMAILS = 3;
/** One command repeats a show for a limited number of seats, because all other commands wait for it. */
export const REPEATED_SEATS = 3;
/** A show that moves takes along the end of its sale, its later prices, its holds and the draw of its waiting room. */
export const MOVED_SHOWS = 3;
/** Unpaid seats are free when the show begins, and waiting lists end. */
export const UNPAID_SEATS_RETURN = 3;
/** Organisers list, limit and withdraw vouchers. */
export const WITHDRAWN_VOUCHERS = 3;
/** A voucher for an allocation lowers the price of its seats only. */
export const ALLOCATION_DISCOUNTS = 3;
/** Tickets of guests that are inside cannot be refunded. */
export const NO_REFUNDS_INSIDE = 3;
/** Reports and settlements include the amounts kept of refunded tickets. */
export const KEPT_AMOUNTS = 3;
/** A hold cannot change while a payment service takes the money for it. */
export const PAYMENTS_FIRST = 3;
/**
 * Money goes back by the method of its payment, also after exchanges and resales, which customers may pay by card.
 * Tickets of a cancelled show that were paid at the window stay valid until their guests get the money there.
 */
export const REFUND_METHODS = 3;
/** Queries list the halls, the later prices of a show and its free places, and confirm access to its sales. */
export const SHOW_QUERIES = 3;
/** Hall texts name an aisle by a word. */
export const NAMED_AISLES = 3;
/** Events name the guests of sales at the window, for lists of sold tickets. */
export const GUEST_NAMES = 3;
/** Receipts and invoices have numbers, schools pay by bank transfer, and the office lists the money that it owes. */
export const BOOKS = 3;
/** Organisers build halls, and may finish and change those of their own. */
export const ORGANISERS_HALLS = 3;
/** Names of rows, seats and price types and voucher codes may have accents, and letters of all alphabets. */
export const ALL_ALPHABETS = 3;
/** A clerk or operator that owns the account which a show pays sells for the venue with it, and is no customer. */
export const OWNERS_SELL = 3;
/** The use of a voucher goes to another customer if the first one has bought nothing with it. */
export const LAPSED_VOUCHERS = 4;
/** A scan that a device reports late counts if the code was valid then, and never lies before the sale. */
export const LATE_SCANS = 4;
/** A resold ticket is offered again for at most what its holder paid. */
export const RESALE_CAPS = 4;
/** Series leave out their cancelled shows. */
export const SHORTER_SERIES = 4;
/** A hall text with a price category that would apply to no seat is rejected. */
export const HALL_TEXT_CATEGORIES = 4;
/** An account has a share of the pending holds, and an organiser of the halls, shows and emails to all guests. */
export const SHARES = 4;

/** Staff edit the texts and pictures of the public site, and queries serve its programme. */
export const SITE_CONTENT = 4;
/** Organisers correct the tax rate of a show. */
export const TAX_CORRECTIONS = 4;
/** The details of a hold name the booking fees in its price. */
export const HOLD_FEES = 4;

/** Holds and purchases have the custom fields of extensions. */
export const CUSTOM_FIELDS = 4;
/** Effects send the emails. */
export const EMAIL_EFFECTS = 4;
/** Effects pay the refunds to cards, less what has gone back by a dispute or in the payment service's dashboard. */
export const REFUND_EFFECTS = 4;
/** One timer and one effect poll all open card payments, until `CHECKS_PER_PAYMENT`. */
export const PAYMENT_CHECKS = 4;
/** Each purchase is an order, with a number, a buyer and a timeline. */
export const ORDERS = 4;
/** The office keeps the transfers of bank statements, and clerks assign them to invoices. */
export const BANK_TRANSFERS = 4;
/** Names, addresses and personal answers are encrypted in the log, and an erasure destroys their keys. */
export const PERSONAL_DATA = 4;
/** The oldest accounts lose their chosen language when a new one needs the room. */
export const FORGOTTEN_LANGUAGES = 5;

/** A refund to a card is checked against disputes and dashboard refunds just before it is paid. */
export const CHECKED_REFUNDS = 5;
/** Each open card payment is checked by its own effect. */
export const CHECKS_PER_PAYMENT = 5;
/** An order takes payments of any size and method, owes back what it does not need, and has an account for refunds. */
export const ORDER_LEDGER = 5;
/** Reservations and invoices get the emails about their show, a reminder, and an email when they end. */
export const UNPAID_ORDER_EMAILS = 5;
/** Operators set the venue's bank account and return policy, and organisers name price bands. */
export const VENUE_SETTINGS = 5;
/** The office chooses the id of a new series. */
export const ASSIGNED_SERIES_IDS = 5;
/** An empty cell between two seats of a pasted seating plan is an aisle. */
export const EMPTY_CELL_AISLES = 5;
/** The details of a ticket say whether its holder is in the venue. */
export const DOOR_PRESENCE = 5;

/**
 * The ticket limit holds however a customer gets a ticket: also by resale after the sale has closed, by a card payment that
 * arrives later, and from a hold or ticket of the office.
 */
export const STRICT_LIMITS = 6;
/** Prepaid money pays first at the counter, for reservations and for invoices too, and a failed card payment frees it. */
export const SHARED_CHECKOUT = 6;
/** A new hold of the venue's account takes no seats from its reservations, which belong to other guests. */
export const KEPT_RESERVATIONS = 6;
/** A seating plan with a spreadsheet's totals, header or quotes is rejected. */
export const SPREADSHEET_LINES = 6;
/** A rejected change of a show or its sale has no effect, such as an offer to the waiting list. */
export const REJECTED_SHOW_CHANGES = 6;
/** An order has one list of payments, from which its deposits, debts and refunds follow. Clerks reverse payments. */
export const PAYMENT_LEDGER = 6;
/** The history keeps each invoice and credit note as it was issued. */
export const ISSUED_DOCUMENTS = 6;
/** Commands take shows and refunds in the order of their ids. That of their maps depends on whether a snapshot has filled them. */
export const ORDER_OF_IDS = 6;
/** Every entry of a statement, in both directions, goes through the bank journal. */
export const BANK_JOURNAL = 6;

/** A show sums its receipts by payment method, and the reports give these sums. */
export const RECEIPT_SUMS = 7;
/** Clerks book a bank entry on an order that has no invoice. */
export const TRANSFERS_FOR_ORDERS = 7;

/** A price can be for staff only. */
export const STAFF_PRICES = 8;
/** Clerks waive the booking fee of a hold, and give it a voucher. */
export const COUNTER_TERMS = 8;
/** No hold of the venue's account takes seats from another one, which may be another clerk's. */
export const KEPT_COUNTER_HOLDS = 8;
/** Staff change a reservation whose card payment is merely requested, and the order's timeline notes each change. */
export const CHANGED_RESERVATIONS = 8;
/** A duplicate gives nothing to the entry that it may repeat, which is a guess. */
export const PLAIN_DUPLICATES = 8;
/** Each order has keys of its own, and staff erase the orders that they choose. */
export const ORDER_KEYS = 8;

/** One erasure serves every route. Unless the request says so, it takes nothing that a debt or an invoice needs, or that is a namesake's. */
export const GUARDED_ERASURES = 9;
/** Only places that are held in every show of a subscription keep its discount. */
export const WHOLE_SUBSCRIPTIONS = 9;
/** A ticket remembers how shortly before a show it was exchanged, so that closed returns stay closed. */
export const EXCHANGE_NOTICES = 9;
/** Customers cannot transfer, offer or exchange the tickets of a cancelled show. */
export const FINAL_CANCELLATIONS = 9;
/** A transfer can depend on the ticket's revision, the holder can withdraw it, and gets an email about it. */
export const TRANSFER_REVISIONS = 9;
/** A voucher discounts the seats that are already held, is refused if it can discount none, and is named on its tickets. */
export const APPLIED_VOUCHERS = 9;
/** A customer's hold cannot be reserved once its show has begun. */
export const NO_LATE_RESERVATIONS = 9;
/** A changed reservation becomes tickets if nothing is left to pay. Otherwise its buyer gets an email. */
export const SETTLED_CHANGES = 9;
/** A seating plan with a seat such as `12A`, `13C` or `12 bis`, or a row without its colon, is rejected by that line. `A a C` are three rows. */
export const LETTERED_SEATS = 9;
/** A difference to the bank that a clerk's entry has caused has its time, from which the venue's day follows. */
export const DIFFERENCE_TIMES = 9;
/** An organiser cannot give a hall the name of somebody else's. */
export const OWN_HALL_NAMES = 9;
/** All reports count a ticket for its present show until it is refunded, and its booking fee apart. */
export const MATCHING_REPORTS = 9;
/** The waiting list of a cancelled show gets an email. */
export const WAITING_LIST_EMAILS = 9;
/** A chargeback or dashboard refund is booked when its payment leaves memory, or at once if it comes later. */
export const LATE_REVERSALS = 9;
/** The office knows the theatre's own account, which the shows of operators pay. */
export const VENUE_PAYEE = 9;
/** Clerks undo a sale with its booking fee, and queries give the amounts of a refund and a settlement beforehand. */
export const VOIDED_SALES = 9;
/** Shows have quotas and products, holds have lines, tickets have answers, and a show needs no hall. */
export const PRODUCTS = 9;
/** The lists of owed money, unpaid invoices and resale offers have pages, and that of undelivered emails has their number. */
export const WHOLE_LISTS = 9;
