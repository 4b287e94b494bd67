import type { RequestDetails } from "@lockstep/gateway/documentation/api-groups";

/** Edge cases of the ticket office's requests, for `/docs` and `lockstep contract NAME`. */
export const theatreDetails: RequestDetails = {
  "ticketing.build-chart": [
    "The ticket office centres the rows, and treats the seats nearest the stage as the best. To give your own coordinates, use" +
      " `create-chart`, `add-section` and `add-seats`, and finish with `seal-chart`.",
    "In a plan, a seat's label is a number, and its marks are in lower case. For labels such as `12A` or `12 bis`, use `add-seats`, which takes any.",
    "A number of places may be written `1,200`, `1.200`, `1'200` or `1 200`.",
  ],
  "ticketing.change-capacity": ["It cannot go below the number of places that are held or sold."],
  "ticketing.create-show": [
    "Amounts are in minor units, `…Ppm` in millionths, and `…Us` in microseconds.",
    [
      "| Field | Meaning |",
      "|--|--|",
      "| `prices` | One per category and price type, the full price first. `priceName` has room for 16 bytes, and `name` for 100. `isStaffOnly` keeps guests from choosing a price |",
      "| `feeAmount`, `feePpm` | Booking fee on each paid ticket, credited to `feeAccountId`. Refunded only if the show is cancelled |",
      "| `taxPpm` | Tax included in the price, in millionths of the net price |",
      "| `accountSeatsMax` | Ticket limit per user (principal), including holds. With `limitsByAccount` it is per account, for shops that open one for each customer |",
      "| `payLaterUs` | How long customers may reserve before paying |",
    ].join("\n"),
    "A price includes tax, and the booking fee is added to it. Tax and fee are rounded half up for each ticket. With " +
      "7% tax (`taxPpm` 70000), a ticket of 45.00 contains 2.94 of tax. A fee of 2.5% (`feePpm` 25000) comes to 1.125 " +
      "and is rounded to 1.13, so the guest pays 46.13.",
    "Only clerks and operators can choose a price with `isStaffOnly`: the site does not offer it, and others get " +
      "`STAFF_ONLY_PRICE`. A guest who has such a ticket needs a clerk to exchange it.",
    "When a show begins, its unpaid seats are released and its waiting list ends. The nodes keep the show in memory " +
      "for another 45 days, or less if space runs out. A show without a date stays for 30 days after its sale closes. A" +
      " cancelled show stays until everyone is refunded, for up to three years.",
    "After a show has left memory, its id stays taken, so ask `next-show-id` for a free one. Empty accounts free " +
      "their memory too, but remain usable.",
  ],
  "ticketing.repeat-show": [
    "It takes up to 50 dates, and does not copy the show's sales, vouchers or queue.",
    "Quotas and products are copied. Their opening times and sale periods keep their distance from `startsAt`.",
  ],
  "ticketing.set-quota": [
    "A quota is never removed: give it the capacity 0. The general-admission areas of the hall are quotas too, without " +
      "opening times; `change-capacity` resizes them.",
    "A show stays in memory until 45 days after its last quota has closed, and its sale goes on until then too.",
  ],
  "ticketing.set-product": [
    "A new product gets the next number from 9. It is never removed: set `isWithdrawn`. Once it has a hold or a ticket, " +
      "its `quotas`, its tax rate and whether it is an add-on stay. `correct-tax` changes the rate, with new receipts.",
    "The numbers 1 to 8 are the price types of the hall. They take a description, a tax rate and questions, and all but " +
      "the full price also a sale period, bounds and an allocation. Their places and prices are the hall's.",
    "To keep the answers to a question, send its `questionNumber` again.",
  ],
  "ticketing.hold-products": [
    "Each of the `ticketCount` tickets gets the line's `addOns`, so send one line for each person who chooses differently. " +
      "Add-ons do not count against `accountSeatsMax`, and a voucher without an allocation does not discount them.",
    "Held places count as gone. So a product with `afterProductNumber` is on sale while the last early birds are in carts, " +
      "and one hold can take the last of those together with regular tickets.",
    "Clerks may sell outside a product's sale period and bounds, and without a voucher, but never beyond a quota.",
    "Seats and products are separate holds, which one payment can buy together.",
  ],
  "ticketing.set-answers": [
    "Answers are encrypted before they reach the log, so the ticket office checks only that the question exists. Your " +
      "own shop has to check that a choice is among the `choices`, and that a date is one.",
    "A customer cannot change the answers of a ticket that has been checked in. An exchange for a product with other " +
      "questions erases them, and so does the end of an unpaid hold.",
  ],
  "ticketing.change-show": [
    "If you move `startsAt`, sold tickets stay valid. Scheduled prices move by the same amount, and so does the end " +
      "of the sale, unless you also set `saleEndsAt`.",
  ],
  "ticketing.assign-seats": ["Clerks can sell house seats. An allocation is unlocked by a voucher."],
  "ticketing.cancel-show": [
    "It refunds the tickets, 100 at a time. If the payee lacks the money, it retries every hour. Tickets that were " +
      "paid at the box office stay valid until a clerk refunds them there; `show-report` has the amount that you still " +
      "owe.",
    "It also cancels the unpaid invoices.",
  ],
  "ticketing.create-voucher": [
    "The discount applies to a customer's first seats. If the voucher has an allocation, it applies only to those " +
      "seats.",
    "Customers who buy nothing do not use a voucher up. Once all its uses are taken, a newcomer replaces a customer " +
      "who has given up their seats, or who held none within the show's `holdDurationUs`. With a single-use code and " +
      "ten-minute holds during the sale, if Ann enters the code at 10:00 and holds nothing, Ben can use it at 10:11.",
  ],
  "ticketing.check-in": [
    "A ticket admits once, and the earliest scan counts, even if the ticket was refunded or transferred afterwards. " +
      "Suppose that an offline phone scans a ticket at 19:02, and an online one admits a copy at 19:05. When the first " +
      "phone reconnects, its scan is reported as a repeat, and the time of entry becomes 19:02. In case a device's " +
      "clock is wrong, a scan never counts as earlier than the sale, or later than its report.",
    "A product's ticket admits once to each of its quotas, between their opening times. Without `sectionNumber`, the scan " +
      "is at the main door: it uses a quota that is open, and rejects an add-on. With it, the ticket's add-ons count too, " +
      "and a quota without times, such as a shirt size, notes that the item was handed out.",
  ],
  "ticketing.scan": [
    "It returns the ticket's `priceName`, which is empty for the full price. A repeat is rejected with the first " +
      "scan's time. With `showId`, it also rejects tickets for other performances. With `isLeaving`, it checks the " +
      "guest out, so that they can enter again.",
    "`ticket-code` returns an Ed25519-signed code. To verify codes offline, a device needs `tickets-of-show` and " +
      "`ticket-key`.",
    "Report an offline scan with its time in `scannedAt`. Give each scan an `Idempotency-Key`, so that a retry within" +
      " ten minutes does not count as a second scan.",
  ],
  "ticketing.find-guests": ["It needs two or more letters of the buyer's name."],
  "ticketing.settle-show": [
    "Settling again moves only the difference, in either direction. With revenue of 1,000.00 and a commission of 10%," +
      " the company gets 900.00. If you then refund a ticket of 50.00, its share falls to 855.00, and the next " +
      "settlement takes 45.00 back. If the payee cannot pay a later refund, the organiser's account covers it.",
  ],
  "ticketing.show-report": [
    "Here and in `takings`, `cashAmount` and `cardAmount` (cards and bank transfers) are the sums of a show's " +
      "receipts, with fees and deposits. A refund counts under the method that paid it out. If that takes a sum below " +
      "0, it is 0, and `cashDeficitAmount` or `cardDeficitAmount` has the rest.",
  ],
  "ticketing.takings": [
    "Revenue is the price of valid tickets plus cancellation fees, split into cash and card. The card figure includes" +
      " bank transfers, which the monthly CSV lists separately. `unpaidAmount` is the part whose payment was reversed. " +
      "Organisers see only their own shows.",
  ],
  "ticketing.show-sales": [
    "Past shows keep their rows, here and in the other lists of the history. An id that never existed returns " +
      "`UNKNOWN_SHOW`.",
  ],
  "ticketing.office-figures": [
    "Each request to `/metrics` recounts every seat. `lockstep_ticketing_oversold_places` and " +
      "`lockstep_ticketing_orphaned_places` are always 0, and `lockstep_ticketing_valid_tickets` equals the places " +
      "sold.",
  ],
  "ticketing.hold-seats": [
    "Name seats as on the ticket: `A 12`, `Balcony A 12`, `J 1-4`, `J 1, 2 and 5` or `row J seat 5`. The ticket office rejects" +
      " an ambiguous name, and a choice that needlessly leaves a single free seat between taken ones.",
    "A hold takes all its seats or none, and locks their prices. You can extend it once. If the cluster has an outage" +
      " meanwhile, the deadline moves by its length. Once a hold is bought, released or expired, buying it is rejected " +
      "without a charge.",
    "Two rules keep a customer from blocking seats by holding them over and over. First, a seat that the account " +
      "already holds moves to the new hold, which expires no later than the old one. (Holds in the venue's account keep" +
      " their seats, because clerks share it.) Second, a customer who leaves the same seats unpaid for three hold " +
      "durations must wait for one. With the default of ten minutes, someone who has held G 1 from 10:00 to 10:30 " +
      "cannot hold it again until 10:40.",
    "Wheelchair and companion spaces are withheld while enough other seats are free, and never count as gaps. Request" +
      " them with `wheelchairCount`, with the attribute `accessible`, or by choosing only such seats, with at most one " +
      "companion for each wheelchair.",
  ],
  "ticketing.hold-best-available": [
    "It finds adjacent seats near the stage, and avoids single-seat gaps if the price allows. With `together: " +
      '"section"`, it splits a party that fits no row. It prefers a split with nobody alone, then the fewest groups, ' +
      "then the fewest rows. Groups in one row sit across an aisle.",
    "The counter and the public site take the first of these that exists:",
    "1. The best seats with a clear view, side by side if possible, and otherwise in one section.",
    "2. The same, including seats with a restricted view.",
    "3. The first general-admission area, in the plan's order, that has room for the whole party.",
    "A party with a wheelchair gets wheelchair spaces with companions beside them. It gets a general-admission area " +
      "only if you choose one, or the hall has no seats.",
  ],
  "ticketing.choose-price-types": ["For example: `guests: [{ priceType: 1 }, { priceType: 2 }]`."],
  "ticketing.hold-series": [
    "It leaves out cancelled shows. Give `seatCount` in place of names to get the best seats, or the `sectionNumber` " +
      "of a general-admission area to make a festival pass.",
    "Only places that are held in every show get the discount. If one hold shrinks, the others get new prices. If " +
      "one is released or expires, they become single tickets.",
  ],
  "ticketing.exchange-hold": [
    "It changes a hold's seats, or keeps only the first `seatCount`. Price types carry over where the new seats have " +
      "them; otherwise the full price applies.",
    "If a reservation then has nothing due, choose “Issue the tickets” on its order's page. Resend the order to tell " +
      "the guest. If it has an invoice, cancel that first.",
  ],
  "ticketing.reserve-hold": [
    "Customers need a show with `payLaterUs`. Staff may set any deadline (`payBy`). An outage moves this deadline " +
      "only if the deadline falls into it.",
    "A reservation ends at its deadline, and at the latest when the show begins.",
  ],
  "ticketing.join-waiting-list": [
    "Free seats are held for the first party that fits, for at least an hour or until the show begins. Wheelchair " +
      "spaces go to parties with `wheelchairCount`.",
  ],
  "ticketing.waive-fee": ["Free tickets never have one."],
  "ticketing.request-payment": [
    "A hold's seats and price types cannot change during a card payment. Only staff can change a reservation until " +
      "the provider authorises the payment; if the price then differs, the charge is refunded. When the provider " +
      "authorises the payment, the seats are held ten minutes longer.",
    "Every charge ends in tickets or a full refund. Suppose that a hold of 90.00 expires at 10:10, and the money " +
      "arrives at 10:12. If all its seats are still free and within the customer's ticket limit, the customer gets them" +
      " at the same price. Otherwise the 90.00 is refunded. A duplicate charge, a wrong amount and a charge for seats " +
      "that the customer released are always refunded.",
  ],
  "ticketing.sell-hold": [
    "A gift card or a deposit may already cover part of a sale. Before you take money, ask `prepayment` about the " +
      "holds. It returns the gift card's share (`prepaidAmount`), and what is left after that and the order's deposits " +
      "(`dueAmount`). Pass that `dueAmount` to `sell-hold`, which answers `PRICE_CHANGED` if it is out of date, for " +
      "example because the gift card was used meanwhile.",
    "`buy-hold` always takes the full price, and so does `sell-hold` without a gift card or a `dueAmount`. You then " +
      "owe the guest any deposit.",
  ],
  "ticketing.return-tickets": [
    "`keptAmount` is the cancellation fee for each ticket. Check out admitted guests first.",
    "In a refund, each part of a ticket's price goes back to whoever paid it, by the method that they used. The reply" +
      " lists these as `parts`.",
    "Refunds go to the original payment method, so a transferred ticket is refunded to the person who paid, and the " +
      "email about it goes to that order.",
    "If a resold ticket is refunded, its buyer gets their payment less `keptAmount`, and the seller gets the rest " +
      "less any non-refundable booking fee:",
    [
      "| Bought for 45.00, resold for 30.00 | Buyer | Seller |",
      "|--|--|--|",
      "| Show cancelled | 30.00 | 15.00 |",
      "| Returned, with 5.00 kept | 25.00 | 15.00 |",
    ].join("\n"),
  ],
  "ticketing.exchange-tickets": [
    "Get a quote from `exchange-price`, and pass it as `difference` to reject any other amount.",
    "An exchange within a show uses the prices at the time of purchase, and an exchange to another show uses today's." +
      " A discount carries over, unless it belongs to an allocation that the guest leaves. A guest who paid 40.00 for a" +
      " seat of 50.00 gets a seat of 60.00 for 48.00, and pays the difference of 8.00.",
    "Exchanges and resales charge the account's balance. If that is too low, they hold the new seats, return a " +
      "`paymentId`, and complete when that card payment arrives. If the customer has reached the ticket limit by then, " +
      "the payment is refunded. Clerks take cash, or use the terminal with `isByCard`. If that field is absent, tickets" +
      " that were paid at the terminal are exchanged there too.",
  ],
  "ticketing.transfer-tickets": [
    "The new holder's ticket limit applies. The ticket moves to an order of theirs.",
    "To offer a transfer that is accepted later, note each ticket's `revision` from `ticket`, and pass it here. An " +
      "exchange, another transfer or `withdraw-transfers` then ends the offer.",
  ],
  "ticketing.buy-offer": [
    "It works also after the sale has closed. The ticket limit and bot protection apply, and payment works as for " +
      "`exchange-tickets`. The ticket moves to an order of its new holder.",
    "The proceeds of a resale go to the seller's card if they paid by card. Otherwise they go to the seller's " +
      "account, which a clerk pays out with `accounts.withdraw`.",
  ],
  "ticketing.order": [
    "An order begins when seats are bought, reserved or invoiced, or when a card payment is requested. Holds that are" +
      " paid together form one order, and a second attempt to pay keeps its number. Numbers count from 1, and jump " +
      "ahead after a restore. Replies, tickets and receipts have the number as `orderId`.",
    "When it begins, the order copies the account's name, address and language. So two people who buy in one browser " +
      "each keep their own order and emails.",
    "An order takes payments in any mix of cash and the card terminal. With an invoice it also takes bank transfers, " +
      "and without one the guest can pay the rest by card online. Until the payments cover the seats, they are " +
      "**deposits**. The reply has two balances:",
    "- `dueAmount` is what the guest still has to pay: the price of the reserved seats or the open invoice, less the " +
      "deposits (`depositAmount`), plus any reversed payments (`debtAmount`).",
    "- `owedAmount` is what you have to pay the guest: ticket refunds that have not been paid yet, and deposits that " +
      "no reserved seat needs, such as an overpayment. The order reads “Refund due” until you pay it.",
    "For example, a guest reserves seats for 90.00 and pays 30.00 in cash, so 60.00 is due. If the reservation " +
      "expires, nothing is due, and you owe 30.00.",
    "Beyond 1,000,000 orders with a buyer in memory, the oldest gets no more emails.",
  ],
  "ticketing.change-order": [
    "It can also add an address to a box office sale. Later emails go to the new address. Ticket codes stay valid. A " +
      "name has at most 100 bytes of UTF-8.",
  ],
  "ticketing.find-orders": [
    [
      "| Type | Finds |",
      "|--|--|",
      "| `lindq`, `greta@`, `lindqvist greta` | Buyers whose name or address contains every word. Case and accents do not matter, and `mueller` finds Müller |",
      "| `1042` | Order 1042, and the order that has ticket 1042 |",
      "| `#1042`, `order 1042`, `ticket 1042` | Only that order, or only the order of that ticket |",
      "| A ticket's code, from a hand scanner | The order that has the ticket now |",
    ].join("\n"),
    "A search by number reads one order. A search by name reads the buyers from the newest on, until it has a page of" +
      " matches. One request reads at most 100,000 orders, and its `cursor` continues. The search needs a node with a " +
      "history.",
  ],
  "ticketing.order-record": [
    "It has at most 500 tickets, 500 receipts and 500 timeline entries, and needs a node with a history. The history " +
      "drops the buyer two years after the order, or when you erase them; a name without an email address goes when the" +
      " order is archived.",
  ],
  "ticketing.owed-money": [
    "A page has at most 500 rows of each list. While `remainingCount` is above 0, raise `skipCount` by 500. `totals` covers all pages.",
  ],
  "ticketing.open-invoices": [
    "A page has at most 500 unpaid invoices, and 500 reservations without one. While `remainingCount` is above 0, raise `skipCount` by 500.",
  ],
  "ticketing.order-payments": [
    "Deposits, debts, refunds and the reports' figures by payment method are all calculated from this list. A payment" +
      " is in one of three states:",
    "- `confirmed`: the money has arrived.",
    "- `unconfirmed`: someone has recorded a bank transfer with `pay-order` or `report-payment`, but no bank " +
      "statement has shown it yet. It buys tickets, but neither its refunds nor the order's overpayment go into a SEPA " +
      "file. If a statement shows a smaller amount, the rest stays unconfirmed.",
    "- `reversed`: it was recorded by mistake, or the bank has recalled it.",
    "A bank transfer stays in memory until its order is archived, and at least 90 days after its last change, so that" +
      " a recall or return can be matched to it. While money is owed or a statement is missing, it stays for three " +
      "years.",
  ],
  "ticketing.reverse-payment": [
    "It takes an unconfirmed transfer, or a cash or terminal payment that was recorded for a reservation or invoice. " +
      "The payment leaves the books, and no money is paid out. The timeline names who did it, and a negative receipt " +
      "corrects the takings of the clerk who recorded it.",
    "The tickets stay valid, and the Accounting screen lists the order as unpaid. The guest now owes their price, and" +
      " any refund that you have already paid from that payment. Such a refund is also deducted from later refunds to " +
      "the same bank account.",
    "For example, a clerk records 90.00 in cash for a guest who paid at the terminal. After the reversal, 90.00 is " +
      "due again. Record the terminal payment, and it pays for the same tickets. If the guest never paid, refund the " +
      "tickets instead: a refund pays out only money that really arrived, here nothing.",
  ],
  "ticketing.forget-customer": [
    "When you erase a guest by email address, or by name with `forget-guest`:",
    [
      "| Data | Is erased |",
      "|--|--|",
      "| Name and email address, in all orders with that address, including those of past seasons | When you erase by address |",
      "| Earlier addresses and names that were corrected in those orders or at checkout | With those orders. For orders of earlier releases, use `erase-orders` |",
      "| A name from the box office; the name and postal address on an unpaid or cancelled invoice | When you erase by name. If several sales have it, only with `erasesNamesakes`. Case and spacing do not matter |",
      "| The recipient of a paid invoice | Eleven years after the invoice's date, or at once with `erasesInvoices` |",
      "| Checkout answers that are marked `personal` | With the guest |",
      "| What only a rejected command has carried | About ten minutes after that command, with or without an erasure |",
      "| Emails to the guest in the outbox | With the address |",
      "| The IBAN and account holder of each payer of an order | With the guest, or automatically when the order is archived and settled, unless another order has the same account |",
      "| Payer and reference of a bank transfer | With the buyer of the order that a clerk has assigned it to, or 30 days after it was assigned or dismissed |",
    ].join("\n"),
    "An erased address no longer finds the invoices that were kept, so repeating the request with `erasesInvoices` " +
      "does not erase them. Set it on `erase-orders` with the orders in `keptInvoices`, or on `forget-guest` with " +
      "the first line of the recipient.",
    "With `erasesUnsettled`, an unpaid invoice is cancelled as by `cancel-invoice`. Its seats stay reserved until " +
      "their deadline. A transfer that still arrives waits under Accounting, Bank, until you assign it.",
  ],
  "ticketing.forget-guest": ["`forget-customer` lists what is erased."],
  "ticketing.report-refund": [
    [
      "| If Stripe | The refund |",
      "|--|--|",
      "| Accepts it | Leaves the list, and the guest is emailed |",
      "| Waits for the guest's details | Is checked every ten minutes at first, and at least every six hours |",
      "| Declines it, or the bank returns it weeks later | Is yours to pay, by hand or in the dashboard |",
      "| Is unreachable, or rejects your key | Is retried for about eight hours, and then its outcome is *unknown* |",
      "| Reports a chargeback, or declines it because of one | Waits, and is paid only if you win the dispute |",
      "| Reports an inquiry | Is paid, because an inquiry has moved no money. The node logs the inquiry, so that you can answer it in the dashboard |",
    ].join("\n"),
  ],
  "ticketing.write-invoice": [
    "Staff count as customers in their own accounts, except the show's payee. A hold in such an account needs a show " +
      "with `payLaterUs`, which also limits `payBy`.",
    "Money that arrives after `payBy` buys the seats if they are still free, and is otherwise listed as a refund.",
    "The invoice shows the net amount and tax by rate, your account, a reference such as `RF30 0000 0000 17` and, for" +
      " euros, an EPC QR code for banking apps.",
    "A notice above an invoice, or on an extra first page of its PDF, says whether it has since been paid, partly " +
      "paid, expired or cancelled. The notice is not part of the document.",
  ],
  "ticketing.credit-notes": [
    "After an exchange or a tax correction, the note credits the old tickets and charges the new ones. An invoice " +
      "takes 1,000 credited lines. Later refunds have only their receipts.",
  ],
  "ticketing.document": [
    "A reprint shows the details as they were on the day of issue, because the ticket office stores them in two steps:",
    "1. The command that issues the document stores its number, date, recipient, amounts and tax, the shows' names " +
      "and dates, the amount due and its deadline, your bank account, and the name and address set in the back office.",
    "2. Right afterwards, the `ReadLetterhead` effect stores the currency, and reads the rest from the leader's venue" +
      " folder: name, address, time zone, `invoice.txt` and wording. The language is the buyer's if the order has one, " +
      "or else the venue's.",
    "Until the second step has run, for example while effects are paused after a restore, each node prints with its " +
      "own folder. A PDF's logo, colour and font are always the present ones.",
    "An email with an invoice waits while the history is unavailable. A node with `--no-history` prints an invoice " +
      "only while it is in memory, and with the present settings.",
    "A document keeps up to 60,000 bytes from the venue's folder.",
  ],
  "ticketing.assign-bank-entry": [
    [
      "| For a reservation of 60.00 | Result |",
      "|--|--|",
      "| 60.00 | The tickets are issued |",
      "| 40.00 | A deposit; 20.00 is still due |",
      "| 70.00 | The tickets are issued, and 10.00 is owed back to the payer's account |",
      "| 60.00 after it has expired | 60.00 is owed back. To sell the seats after all, reserve them again, and assign the row to the new order instead |",
    ].join("\n"),
    "If you undo the booking, the tickets stay valid, and the order owes their price.",
  ],
  "ticketing.create-refund-file": [
    "Each file has its own message id, by which banks detect duplicates. An account from a statement or from " +
      "`set-refund-account` is checked against the rules for payees before it goes into a file.",
    [
      "| A refund stays out of the file if | To release it |",
      "|--|--|",
      "| The payment was recorded by hand, and no statement confirms it | Upload the statement, and reverse what it does not show |",
      "| The bank has returned a refund to that account | Save an account, or pay in cash |",
      "| A bank would refuse the IBAN or the name | Correct the account |",
      "| Your bank or the payee's is outside the EEA | Add your postal address to the bank account under “Settings” |",
    ].join("\n"),
  ],
  "ticketing.report-reversal": [
    "A later refund of the tickets deducts what the guest already has. If a guest paid 45.00 for a ticket and you " +
      "refunded 20.00 in the dashboard, refunding the ticket pays 25.00. The ticket office reads the charge's refunds from " +
      "Stripe just before it pays, so this holds even if the webhook is late.",
    "A dispute at Stripe that is lost, won or prevented counts with what its balance transactions have withdrawn. If " +
      "its status is unknown or contradicts them, or a part came back in another currency, it stays `disputed`, the " +
      "charge's refunds wait, and the node warns. Look it up in Stripe, and report it here with its id: `chargedBack` " +
      "with the amount that the guest has, or `void`.",
    "What no refund has deducted is booked when the payment's last show leaves memory, and a later report at once: as " +
      "refund receipts for the tickets with their tax, then for the booking fees. The organiser bears the tickets' price, " +
      "less the commission. An account that lacks the money pays when a later show leaves.",
  ],
  "ticketing.receipts": [
    "Each account that receives a show's revenue numbers its receipts from 1, without gaps except after a restore. " +
      "Booking fees get separate, untaxed receipts. Guests print their receipts at `/receipts`, and clerks see each " +
      "day's latest 50.",
    "A ticket refund by card or transfer gets its receipt when it is booked, which may be before the money leaves. So" +
      " your bank holds the export's total of transfers, plus such refunds that are still to pay, plus unassigned and " +
      "dismissed money. With 900.00 received and a refund of 45.00 booked but not yet paid, the export shows 855.00 and" +
      " the bank 900.00.",
  ],
  "ticketing.correct-tax": [
    "Receipts never change, so each sold ticket gets two new ones, dated today. If you correct a ticket of 45.00 from" +
      " 19% to 7%, one reverses the sale with its 7.18 of tax, and the other books it again with 2.94. Invoices keep " +
      "their rate, so cancel and reissue the unpaid ones.",
    "It takes a show with up to 3,000 tickets, including refunded ones.",
  ],
  "ticketing.receipt-sums": [
    "Tax is rounded for each ticket, not for the total. Three tickets of 45.00 at 7% contain 3 × 2.94 = 8.82 of tax, " +
      "although the tax in 135.00 would round to 8.83. An exchange is booked as a refund plus a sale. So tickets, " +
      "invoices, receipts and reports agree to the cent.",
  ],
  "ticketing.set-site-text": [
    "The browser shrinks an uploaded poster to 1,200 pixels, and a logo to 400. Texts and pictures saved in the back " +
      "office share a fixed amount of space, of which organisers can fill three quarters. When it is full, the ticket office " +
      "drops the oldest texts and posters of productions whose shows are all over and have left the nodes' memory.",
  ],
  "ticketing.write-to-guests": ["The text has up to 8,000 bytes."],
  "ticketing.report-mail": [
    "If the nodes run without a site, your own program can send the emails. It fetches them with `take-mails`, and " +
      "reports each result here. An email's effect waits until that report comes.",
  ],
  "ticketing.mails": [
    "What happens after a failure depends on the server's answer:",
    "- **The address or mailbox is bad, or the message is too large.** The email is listed as undelivered.",
    "- **The server is down or busy, defers the recipient, or rejects the email for any other reason**, such as your " +
      "login, sender or reputation. The leader retries after 15 seconds, backing off to an hour, and lists the email as" +
      " undelivered after about three days.",
    "- **You have reached a sending limit**, such as `550 5.4.5` or `454 Daily message quota exceeded`. The email " +
      "waits for as long as it takes, and the queue pauses 15 minutes at a time, or 10 seconds for a 4xx about the rate. " +
      "But if the answer's text contains the recipient's address, or the word " +
      "“recipient” or “mailbox”, the queue carries on, and that email is retried for three days as above.",
    "- **The server is slow.** The leader waits ten minutes for each response. It has three connections, and uses at " +
      "most one for any one address.",
    "- **The email bounces later.** The bounce goes to your sender address.",
  ],
  "ticketing.set-custom-fields": [
    "Required answers may be missing until the hold is paid or invoiced. Resales and transfers ask no questions.",
    [
      "| To read | Use |",
      "|--|--|",
      "| The questions | `custom-fields` |",
      "| A hold's answers | `hold-fields` |",
      "| New purchases | The event `purchase-fields-changed` on `ticketing.customer` |",
      "| A show's tickets | `ticket-fields`, or search on the Box office screen |",
      "| Past purchases | `sold-tickets`, `account-tickets` |",
    ].join("\n"),
  ],
  "ticketing.prepayment": [
    "The gift card gets its money back when the seats are released, or when the cart's card payment fails or is " +
      "abandoned. A charge that arrives after that is refunded. When a ticket is refunded, each part goes back to what " +
      "paid for it, so a gift card's share only ever returns to the gift card.",
    "Stripe has a minimum charge for each currency, such as 0.50 EUR, 0.30 GBP or 175 HUF, and a gift card leaves at " +
      "least that much to pay. For tickets of 50.40 EUR, a gift card of 50.00 pays 49.90 and keeps 0.10. Your own shop " +
      "gets this by passing `minimumAmount` to `prepayment` and `request-payment`.",
    "If Stripe pays you out in another currency than that of your tickets, its minimum depends on the exchange rate, " +
      "and it may still refuse a small remainder. The guest then returns to the cart.",
  ],
};
