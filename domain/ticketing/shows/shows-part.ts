import { bool, enumOf, group, i53, optional, since, u32, u53, u8, utf8 } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import {
  accountSeatsMax,
  fullPriceName,
  kindText,
  listedPrice,
  seat,
  seatNames,
  sectionNumber,
  showId,
} from "../messages/ticketing-fields.ts";
import { pricesPerListMax, seatsPerHoldMax } from "../ticketing-limits.ts";
import { organisers } from "../ticketing-roles.ts";
import {
  BOOKS,
  KEPT_AMOUNTS,
  PAYMENT_LEDGER,
  PRODUCTS,
  RECEIPT_SUMS,
  REFUND_METHODS,
  TAX_CORRECTIONS,
} from "../ticketing-versions.ts";

const taxPpm = u32("tax contained in each price, relative to the net price", "millionths");
const paidAmount = u53("revenue of valid tickets, and what the payee kept of refunded ones", "minor units");
const taxAmount = u53("tax contained in the revenue, rounded half up for each ticket", "minor units");
const feeAmount = u53("booking fees paid in addition to the revenue", "minor units");
const cashAmount = u53(
  "sum of the receipts in cash, with fees and deposits, less refunds; at least 0",
  "minor units",
);
const cardAmount = u53("the same of the receipts by card or bank transfer", "minor units");

// Figures of both reports since version 3.
const newerFigures = {
  keptAmount: since(
    KEPT_AMOUNTS,
    optional(u53("part of the revenue that the payee kept of refunded tickets", "minor units")),
  ),
  owedCount: since(
    REFUND_METHODS,
    optional(u32("number of tickets of cancelled shows that are not refunded yet")),
  ),
  owedAmount: since(REFUND_METHODS, optional(u53("price of these tickets", "minor units"))),
  unpaidAmount: since(
    PAYMENT_LEDGER,
    optional(u53("part of revenue and fees whose payment was reversed", "minor units")),
  ),
  cashDeficitAmount: since(
    RECEIPT_SUMS,
    optional(
      u53("amount by which the receipts in cash are below 0, after refunds of other payments", "minor units"),
    ),
  ),
  cardDeficitAmount: since(
    RECEIPT_SUMS,
    optional(u53("the same of the receipts by card or bank transfer", "minor units")),
  ),
};

/** Shows part of the contract: changes to announced shows, settlements and reports. */
export const showsPart = addedIn(2, {
  commands: {
    ChangeShow: {
      id: 120,
      doc: "Changes terms of a show. Terms that the command omits stay, but the end of the sale moves along with the show. Holds and sold tickets keep their terms.",
      roles: organisers,
      reply: "ShowChanged",
      fields: {
        showId,
        onSaleAt: optional(u53("cluster time at which the sale begins", "microseconds since 1970")),
        startsAt: optional(
          u53("time at which the show begins; 0 if it is unknown", "microseconds since 1970"),
        ),
        saleEndsAt: optional(u53("time at which the sale ends; 0 without an end", "microseconds since 1970")),
        holdDurationUs: optional(u53("duration of a hold", "microseconds")),
        extensionUs: optional(u53("time that an extension adds to a hold", "microseconds")),
        accountSeatsMax: optional(accountSeatsMax),
        payLaterUs: optional(
          u53(
            "longest time for which customers may reserve seats and pay later; 0 if they may not",
            "microseconds",
          ),
        ),
        proofUs: optional(
          u53(
            "how long a passed bot protection check stays valid; 0 if the show has no bot protection",
            "microseconds",
          ),
        ),
        name: utf8(100, "name of the show; empty to keep it"),
      },
    },
    ChangePrices: {
      id: 121,
      doc: "Sets new prices, at once or from a later time on. Holds and tickets keep their prices.",
      roles: organisers,
      reply: "ShowChanged",
      fields: {
        showId,
        fromUs: optional(
          u53("cluster time from which the prices apply; absent for immediately", "microseconds since 1970"),
        ),
        feeAmount: optional(u53("booking fee added to each price that is not 0", "minor units")),
        feePpm: optional(u32("booking fee added to each price", "millionths")),
        prices: group(pricesPerListMax, "a price for each category of the chart", listedPrice),
      },
    },
    CorrectTax: {
      id: 712,
      since: TAX_CORRECTIONS,
      doc: "Corrects the tax rate of a show, or of one of its products. Prices stay. Each sold ticket gets a receipt that cancels the old tax, and one with the new.",
      roles: organisers,
      reply: "TaxCorrected",
      fields: {
        showId,
        taxPpm,
        productNumber: since(
          PRODUCTS,
          optional(u8("the product; absent for all that have the rate of the show")),
        ),
      },
    },
    ChangeCapacity: {
      id: 122,
      doc: "Changes the capacity of a general-admission area or a quota for one show.",
      roles: organisers,
      reply: "ShowChanged",
      fields: {
        showId,
        sectionNumber,
        capacity: u32("new number of places; at least the held and sold ones"),
      },
    },
    AssignSeats: {
      id: 123,
      doc: "Blocks seats of a show, makes them house seats, or frees them. The seats must be neither held nor sold.",
      roles: organisers,
      reply: "ShowChanged",
      fields: {
        showId,
        seatUse: enumOf("SeatUse", "new use of the seats"),
        allocation: optional(u8("allocation of the seats, from 1; vouchers with the same number open them")),
        seats: group(seatsPerHoldMax, "the seats, in any order", { seat }),
        seatNames,
      },
    },
    RepeatShow: {
      id: 132,
      doc: "Announces more dates of a show, all or none. They copy the current hall, seat uses, prices and terms of the show.",
      roles: organisers,
      reply: "ShowList",
      fields: {
        showId,
        onSaleAt: optional(
          u53(
            "cluster time at which the sale begins; absent for that of the show",
            "microseconds since 1970",
          ),
        ),
        dates: group(50, "the dates", {
          showId: u32("chosen by the organiser: 1 to 1,000,000"),
          startsAt: u53("cluster time at which the new show begins", "microseconds since 1970"),
        }),
        name: utf8(100, "name of the new shows; empty to copy the name"),
      },
    },
    SettleShow: {
      id: 128,
      doc: "Pays the earnings of a show to its organiser, less the commission. Organisers may settle their own shows once they have begun.",
      roles: organisers,
      reply: "ShowSettled",
      fields: { showId },
    },
    SettleOrganiser: {
      id: 135,
      doc: "Settles all shows of an organiser that have begun.",
      roles: organisers,
      reply: "OrganiserSettled",
      fields: { organiserAccountId: u32("the organiser's account, which receives the money") },
    },
    CancelShow: {
      id: 124,
      doc: "Cancels a show permanently. Its holds end, and the box office refunds all tickets with their fees.",
      roles: organisers,
      reply: "ShowChanged",
      fields: { showId },
    },
  },
  queries: {
    Takings: {
      id: 133,
      doc: "Sums the revenue of all shows that begin in a period, by organiser. Organisers see only their own shows.",
      roles: organisers,
      reply: "TakingsDetails",
      fields: {
        assetId: u32("asset of the prices; the report omits shows with another asset"),
        fromUs: u53("start of the period, in cluster time", "microseconds since 1970"),
        toUs: u53("end of the period, exclusive", "microseconds since 1970"),
      },
    },
    OfficeFigures: {
      id: 130,
      doc: "Recounts all seats and tickets, to check that each sold seat has a ticket and no hold outlives its deadline.",
      reply: "OfficeFiguresDetails",
      fields: {},
    },
    ShowReport: {
      id: 125,
      doc: "Returns the sales and earnings of a show, for its organiser.",
      roles: organisers,
      reply: "ShowReportDetails",
      fields: { showId },
    },
  },
  replies: {
    TaxCorrected: {
      id: 713,
      since: TAX_CORRECTIONS,
      doc: "The show has the new tax rate.",
      fields: { showId, taxPpm, ticketCount: u32("number of tickets that got new receipts") },
    },
    OrganiserSettled: {
      id: 136,
      doc: "The organiser has the earnings of its shows, as far as the payees' balances allow.",
      fields: {
        organiserAccountId: u32("the organiser's account"),
        showCount: u32("number of shows that this command settled"),
        paidAmount: i53(
          "amount paid now; below 0 if refunds since the last settlement exceed the earnings",
          "minor units",
        ),
        dueAmount: u53("amount still due because the payees' balances are too low", "minor units"),
        isLast: bool("false if more shows are due: repeat the command to settle them"),
      },
    },
    TakingsDetails: {
      id: 134,
      doc: "The revenue of shows, by organiser.",
      fields: {
        assetId: u32("the asset of all amounts"),
        showCount: u32("shows"),
        organisers: group(10_000, "revenue by the account that earns it; a payee earns from its own shows", {
          organiserAccountId: u32("the organiser's account, or the payee's for its own shows"),
          showCount: u32("number of shows"),
          ticketCount: u32("number of valid tickets"),
          refundedCount: u32("number of refunded tickets"),
          paidAmount,
          taxAmount,
          feeAmount,
          cashAmount,
          cardAmount,
          settledAmount: u53("amount that settlements have paid to the organiser", "minor units"),
          ...newerFigures,
        }),
      },
    },
    ShowSettled: {
      id: 129,
      doc: "The organiser has the earnings of the show so far.",
      fields: {
        showId,
        organiserAccountId: u32("the organiser's account"),
        earnedAmount: u53("revenue of valid tickets, without booking fees", "minor units"),
        commissionAmount: u53("commission that the payee keeps of the revenue", "minor units"),
        paidAmount: i53(
          "amount paid now; below 0 if refunds since the last settlement exceed the earnings",
          "minor units",
        ),
        settledAmount: u53("amount paid so far, with this settlement", "minor units"),
      },
    },
    OfficeFiguresDetails: {
      id: 131,
      doc: "The seats and tickets of all shows in memory, counted one by one.",
      fields: {
        showCount: u32("shows"),
        capacity: u53("all seats and places", "places"),
        freeCount: u53("free seats and places", "places"),
        keptCount: u53("house seats and blocked seats", "places"),
        heldCount: u53("held seats and places", "places"),
        soldCount: u53("sold seats and places", "places"),
        ticketCount: u53("valid tickets", "tickets"),
        pendingHoldCount: u32("holds"),
        oversoldCount: u53(
          "places sold beyond the capacity, and tickets without a place; always 0",
          "places",
        ),
        orphanedCount: u53(
          "held places without a pending hold, or with one whose deadline has passed; always 0",
          "places",
        ),
      },
    },
    ShowReportDetails: {
      id: 126,
      doc: "The sales of a show: valid tickets by category and price type.",
      fields: {
        showId,
        payeeAccountId: u32("the account that receives the money"),
        paidAmount,
        taxAmount,
        feeAmount,
        refundedCount: u32("number of refunded tickets"),
        enteredCount: u32("number of tickets that were checked in"),
        cashAmount,
        cardAmount,
        ...newerFigures,
        sales: group(1_024, "sales, by category and price type", {
          category: u8("price category, from 1; 0 for a product that takes from quotas"),
          priceType: u8("price type or other product"),
          ticketCount: u32("number of valid tickets"),
          paidAmount: u53(
            "revenue of these tickets, and what the payee kept of refunded ones",
            "minor units",
          ),
          priceName: kindText("name of the price type"),
          name: fullPriceName,
        }),
      },
    },
  },
  events: {
    ShowPutAway: {
      id: 127,
      doc: "A past show has left memory. The history keeps its tickets.",
      channel: "shows",
      fields: {
        showId,
        soldCount: u32("number of valid tickets"),
        startsAt: since(BOOKS, optional(u53("time at which the show began", "microseconds since 1970"))),
        name: since(BOOKS, utf8(100, "name of the show")),
      },
    },
  },
});
