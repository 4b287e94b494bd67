import { ascii, bool, group, i53, id, optional, since, u16, u32, u53, u8 } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import {
  accountId,
  ofOrder,
  price,
  refundParts,
  seat,
  seatName,
  seatNames,
  sectionNumber,
  showId,
} from "../messages/ticketing-fields.ts";
import { seatsPerHoldMax } from "../ticketing-limits.ts";
import { buyers, organisers } from "../ticketing-roles.ts";
import { PRODUCTS, REFUND_METHODS, TRANSFER_REVISIONS, WHOLE_LISTS } from "../ticketing-versions.ts";

const ticketId = id("the ticket");
const newShowId = u32("the show that the new seats are for");
const newSectionNumber = optional(
  u16("general-admission area of the new places, or the option of a product; absent for seats"),
);
const newProductNumber = since(
  PRODUCTS,
  optional(u8("the product that tickets of a product become; absent to keep it")),
);
const newSeats = group(seatsPerHoldMax, "a seat for each ticket; none in a general-admission area", { seat });
const paidAmount = u53("additional amount that the customer pays", "minor units");
const refundedAmount = u53("amount refunded to the customer", "minor units");
const keptAmount = optional(u53("part of each price that the payee keeps", "minor units"));
const tickets = group(seatsPerHoldMax, "tickets of one account and show, in any order", { ticketId });

const cardToken = since(
  REFUND_METHODS,
  optional(ascii(40, "token of the customer's card at the payment service; absent without a card")),
);
const isByCard = since(
  REFUND_METHODS,
  optional(bool("true if the customer pays at the box office's card terminal; absent for cash")),
);
const paymentId = since(
  REFUND_METHODS,
  optional(id("the requested payment: the tickets change when the payment service has the money")),
);

/** After-sale part of the contract: returns, exchanges, gifts and resale of tickets. */
export const afterSalePart = addedIn(2, {
  commands: {
    ReturnTickets: {
      id: 160,
      doc: "Refunds any tickets of an account, all or none, less an optional fee.",
      roles: organisers,
      reply: "RefundMade",
      fields: { keptAmount, tickets },
    },
    ExchangeTickets: {
      id: 161,
      doc: "Exchanges tickets for other seats or another performance in one step. The customer pays the price difference, or is refunded to the original payment method. If the account cannot pay, the payment service takes the money.",
      roles: buyers,
      reply: "TicketsExchanged",
      fields: {
        showId: newShowId,
        sectionNumber: newSectionNumber,
        tickets,
        cardToken,
        isByCard,
        difference: since(
          REFUND_METHODS,
          optional(i53("price difference that the customer expects; negative for a refund", "minor units")),
        ),
        productNumber: newProductNumber,
        seats: newSeats,
        seatNames,
      },
    },
    TransferTickets: {
      id: 162,
      doc: "Transfers tickets to another account. The old ticket codes are no longer valid.",
      roles: buyers,
      reply: "TicketsMoved",
      fields: {
        toAccountId: u32("the account that receives the tickets"),
        tickets: group(seatsPerHoldMax, tickets.doc, {
          ticketId,
          revision: since(
            TRANSFER_REVISIONS,
            optional(u53("revision that the ticket had when the transfer was offered; absent for any")),
          ),
        }),
      },
    },
    WithdrawTransfers: {
      id: 2000,
      since: TRANSFER_REVISIONS,
      doc: "Gives tickets a new revision, which ends the transfer links that were made for them. Their codes stay valid.",
      roles: buyers,
      reply: "TransfersWithdrawn",
      fields: { tickets },
    },
    OfferTicket: {
      id: 163,
      doc: "Offers a ticket for resale, for at most the price paid for it. A price of 0 withdraws the offer.",
      roles: buyers,
      reply: "TicketOffered",
      fields: { ticketId, price },
    },
    BuyOffer: {
      id: 164,
      doc: "Buys a ticket offered for resale. The seller gets the money, and the old ticket code is no longer valid. If the account cannot pay, the payment service takes the money.",
      roles: buyers,
      reply: "TicketsMoved",
      fields: {
        ticketId,
        accountId,
        price: u53("price that the buyer expects", "minor units"),
        cardToken,
        isByCard,
      },
    },
  },
  queries: {
    Offers: {
      id: 165,
      doc: "Lists the tickets of a show that their holders offer for resale.",
      reply: "OfferList",
      fields: {
        showId,
        afterTicketId: since(
          WHOLE_LISTS,
          optional(id("lists offers after this ticket; absent for the first page")),
        ),
      },
    },
    ExchangePrice: {
      id: 333,
      since: REFUND_METHODS,
      doc: "Returns the difference in price if tickets were exchanged for these places now. The places may be taken.",
      roles: buyers,
      reply: "ExchangePriceDetails",
      fields: {
        showId: newShowId,
        sectionNumber: newSectionNumber,
        tickets,
        productNumber: newProductNumber,
        seats: newSeats,
        seatNames,
      },
    },
  },
  replies: {
    TransfersWithdrawn: {
      id: 2001,
      since: TRANSFER_REVISIONS,
      doc: "The tickets have a new revision.",
      fields: { ticketCount: u16("tickets") },
    },
    ExchangePriceDetails: {
      id: 334,
      since: REFUND_METHODS,
      doc: "The difference in price of an exchange.",
      fields: { paidAmount, refundedAmount },
    },
    TicketsExchanged: {
      id: 166,
      doc: "The tickets are exchanged. Their old codes are no longer valid.",
      fields: {
        showId,
        accountId,
        ticketCount: u16("tickets"),
        paidAmount,
        refundedAmount,
        paymentId,
        parts: refundParts,
      },
    },
    TicketsMoved: {
      id: 167,
      doc: "The tickets belong to another account.",
      fields: {
        accountId,
        ticketCount: u16("tickets"),
        amount: u53("amount that the receiving account paid", "minor units"),
        paymentId,
        orderId: ofOrder,
      },
    },
    TicketOffered: { id: 168, doc: "The offer is stored or withdrawn.", fields: { ticketId, price } },
    OfferList: {
      id: 169,
      doc: "Tickets offered for resale, in the order of their ids.",
      fields: {
        showId,
        isLast: since(WHOLE_LISTS, optional(bool("false if more offers follow"))),
        offers: group(100, "the offers", {
          ticketId,
          price,
          sectionNumber,
          seat: optional(u32("index of the seat in the chart; absent in a general-admission area")),
          ...seatName,
        }),
      },
    },
  },
  events: {
    TicketHanded: {
      id: 170,
      doc: "A ticket was transferred to or from an account, or exchanged for another seat.",
      channel: "customer",
      fields: {
        accountId,
        ticketId,
        showId,
        isGone: bool("true if the account no longer has the ticket"),
        sectionNumber,
        seat: optional(u32("index of the seat in the chart; absent in a general-admission area")),
        ...seatName,
      },
    },
  },
});
