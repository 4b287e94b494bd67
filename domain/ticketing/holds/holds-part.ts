import {
  bool,
  enumOf,
  enumeration,
  group,
  id,
  optional,
  setOf,
  since,
  u16,
  u53,
  u8,
  whenAbsent,
} from "../../contract/fields.ts";
import type { ContractPart } from "../messages/contract-part.ts";
import {
  accountId,
  amount,
  code,
  deadline,
  freeCount,
  holdAnswers,
  holdId,
  ofOrder,
  price,
  productName,
  productNumber,
  runs,
  seat,
  seatName,
  seatNames,
  sectionNumber,
  showId,
  showSectionId,
  wheelchairCount,
} from "../messages/ticketing-fields.ts";
import { seatsPerHoldMax, seatsPerSectionMax } from "../ticketing-limits.ts";
import { buyers } from "../ticketing-roles.ts";
import { COUNTER_TERMS, PRODUCTS } from "../ticketing-versions.ts";
import { lineAnswers } from "../attendees/attendees-part.ts";

const lines = since(
  PRODUCTS,
  group(
    seatsPerHoldMax,
    "the products in the order of their tickets, add-ons last; none for places in the hall",
    {
      productNumber,
      sectionNumber: u16("the chosen option, or else the product's first quota"),
      price,
      parentLineNumber: optional(u8("for an add-on, the line that it belongs to, from 1")),
      productName,
    },
  ),
);

/** Holds part of the contract: reservations of seats and places, and their purchase. */
export const holdsPart = {
  enums: {
    Together: enumeration("u8", {
      Row: [1, "all seats side by side in one row"],
      Section: [2, "in one row if possible, or else in successive rows of one section"],
    }),
    HoldStatus: enumeration("u8", {
      Pending: [1, "the seats are reserved until the deadline"],
      Posted: [2, "bought"],
      Voided: [3, "the customer has released the seats"],
      TimedOut: [4, "the deadline of the hold has passed"],
    }),
  },
  commands: {
    HoldSeats: {
      id: 7,
      doc: "Holds the chosen seats, all or none. They may not leave a single-seat gap if another choice avoids it.",
      example: { showId: 1, accountId: 1, seats: [{ seat: 0 }, { seat: 1 }] },
      roles: buyers,
      reply: "HoldPlaced",
      fields: {
        showId,
        accountId,
        wheelchairCount,
        seats: group(seatsPerHoldMax, "the chosen seats, in any order", { seat }),
        seatNames,
        customFields: holdAnswers,
      },
    },
    HoldBestAvailable: {
      id: 8,
      doc: "Holds the best free seats for a party, all or none.",
      roles: buyers,
      reply: "HoldPlaced",
      fields: {
        showId,
        accountId,
        seatCount: u16("seats of the party"),
        sectionNumber: optional(u16("number of the section; absent for any")),
        category: optional(u8("price category of the seats; absent for any")),
        attributesAllowed: setOf(
          "SeatAttributes",
          "attributes that the seats may have; the search skips seats with others",
        ),
        together: whenAbsent("section", enumOf("Together", "how far apart the seats may be")),
        wheelchairCount,
        customFields: holdAnswers,
      },
    },
    HoldPlaces: {
      id: 9,
      doc: "Holds places in a general-admission area, all or none.",
      roles: buyers,
      reply: "HoldPlaced",
      fields: { showId, accountId, sectionNumber, seatCount: u16("places"), customFields: holdAnswers },
    },
    ExtendHold: {
      id: 10,
      doc: "Extends the deadline of a hold once, by the extension of the show.",
      roles: buyers,
      reply: "HoldExtended",
      fields: { holdId },
    },
    ReleaseHold: {
      id: 11,
      doc: "Releases the seats of a hold.",
      roles: buyers,
      reducesRisk: true,
      reply: "HoldReleased",
      fields: { holdId },
    },
    BuyHold: {
      id: 12,
      doc: "Buys the seats of a hold and pays for them in one step.",
      roles: buyers,
      reply: "HoldBought",
      fields: { holdId },
    },
    ExchangeHold: {
      id: 13,
      doc: "Exchanges the seats of a hold for others, all or none. The deadline stays. If the command is rejected, the old seats stay held.",
      roles: buyers,
      reply: "HoldPlaced",
      fields: {
        holdId,
        seatCount: since(
          2,
          optional(
            u16(
              "new number of seats or places; the first seats stay. Absent if the command names seats, or to give up one place",
            ),
          ),
        ),
        seats: group(seatsPerHoldMax, "the new seats, in any order; the hold's old seats may be among them", {
          seat,
        }),
        seatNames,
      },
    },
    ChoosePriceTypes: {
      id: 15,
      since: 2,
      doc: "Chooses a price type for each seat of a hold, such as adult or child, and sets the price of the hold accordingly.",
      roles: buyers,
      reply: "HoldPlaced",
      fields: {
        holdId,
        guests: group(
          seatsPerHoldMax,
          "a price type for each seat, in the order of the seats; the remaining seats are full price",
          {
            priceType: u8("price type of the show"),
          },
        ),
      },
    },
    ReserveHold: {
      id: 16,
      since: 2,
      doc: "Reserves the seats of a hold until a later payment date. Customers may do so once, if the show allows it; the box office may choose any date.",
      roles: buyers,
      reply: "HoldExtended",
      fields: {
        holdId,
        payBy: optional(
          u53(
            "payment date, in cluster time; absent for the latest date that the show allows",
            "microseconds since 1970",
          ),
        ),
      },
    },
  },
  queries: {
    SeatMap: {
      id: 24,
      doc: "Returns the states of all seats of one section. SeatsChanged events update this snapshot.",
      reply: "SeatMapImage",
      fields: { showSectionId },
    },
    Hold: { id: 25, doc: "Returns a hold of the caller.", reply: "HoldDetails", fields: { holdId } },
    Holds: {
      id: 28,
      doc: "Lists the pending holds of an account in the order of their ids.",
      reply: "HoldList",
      fields: {
        accountId,
        afterHoldId: since(2, optional(id("lists holds after this one; absent for the first page"))),
      },
    },
  },
  replies: {
    HoldPlaced: {
      id: 42,
      doc: "The seats are held.",
      fields: {
        holdId,
        showId,
        accountId,
        deadline,
        amount,
        seatCount: u16("number of seats or places"),
        sectionNumber: optional(u16("number of the general-admission area; absent when seats are held")),
        seats: group(seatsPerHoldMax, "the seats, ascending; none in a general-admission area", {
          seat,
          price,
          ...seatName,
        }),
        lines,
      },
    },
    HoldExtended: { id: 43, doc: "The hold has a later deadline.", fields: { holdId, deadline } },
    HoldReleased: { id: 44, doc: "The seats are free again.", fields: { holdId } },
    HoldBought: {
      id: 45,
      doc: "The seats are sold and paid for.",
      fields: {
        holdId,
        firstTicketId: id("the first of the tickets, whose ids are consecutive, in the order of the seats"),
        amount: u53("amount paid", "minor units"),
        ticketCount: u16("tickets"),
        orderId: ofOrder,
      },
    },
    SeatMapImage: {
      id: 64,
      doc: "The states of all seats of a section.",
      fields: {
        showSectionId,
        sequence: u53("sequence of the last SeatsChanged event that the snapshot contains"),
        freeCount,
        runs: runs(
          seatsPerSectionMax,
          "all seats of the section, as runs of one state; none in a general-admission area",
        ),
      },
    },
    HoldDetails: {
      id: 65,
      doc: "A pending or ended hold.",
      fields: {
        holdId,
        showId,
        accountId,
        deadline,
        amount,
        seatCount: u16("number of seats or places"),
        sectionNumber: optional(u16("number of the general-admission area; absent when seats are held")),
        status: enumOf("HoldStatus", "state of the hold"),
        isExtended: bool("true if the deadline was extended"),
        firstTicketId: optional(id("the first ticket; absent until the hold is bought")),
        paymentId: since(2, optional(id("the pending payment for the hold, if there is one"))),
        orderId: ofOrder,
        feeAmount: since(4, optional(u53("booking fees in the amount of a pending hold", "minor units"))),
        isFeeWaived: since(
          COUNTER_TERMS,
          optional(bool("true if a clerk has waived the booking fee; otherwise absent")),
        ),
        code: since(
          COUNTER_TERMS,
          optional({
            ...code,
            doc: "code of the voucher that discounts the hold, or that a clerk has applied",
          }),
        ),
        seats: group(seatsPerHoldMax, "the seats in ascending order; none after the hold has ended", {
          seat,
          price,
          ...seatName,
        }),
        guests: since(
          2,
          group(
            seatsPerHoldMax,
            "a price type for each seat or place, in their order; the remaining ones are full price",
            {
              priceType: u8("chosen price type"),
            },
          ),
        ),
        lines,
        lineAnswers,
      },
    },
    HoldList: {
      id: 68,
      doc: "Pending holds of an account in the order of their ids, a hundred at most.",
      fields: {
        accountId,
        isLast: since(2, bool("true if there are no holds after these"), true),
        holds: group(100, "the holds", {
          holdId,
          showId,
          deadline,
          amount,
          seatCount: u16("number of seats or places"),
        }),
      },
    },
  },
  timers: {
    HoldEnds: { id: 100, doc: "Ends a pending hold at its deadline.", key: "the hold's id", fields: {} },
    OutageWatch: {
      id: 106,
      doc: "Seats are held. It fires late only if the cluster was down.",
      key: "0",
      since: 2,
      fields: {},
    },
  },
  channels: {
    seats: {
      doc: "The seats of one section of a show.",
      key: "showSectionId",
      image: "SeatMap",
      sequence: "sequence",
    },
    customer: {
      doc: "Holds and tickets of one account.",
      key: "accountId",
      image: "Holds",
      private: true,
    },
  },
  events: {
    SeatsChanged: {
      id: 81,
      doc: "The states of seats of a section have changed.",
      channel: "seats",
      fields: {
        showSectionId,
        sequence: u53("number of the event in its section; each event adds 1"),
        freeCount,
        runs: runs(
          2 * seatsPerHoldMax,
          "the changed seats, as runs of one state; none in a general-admission area",
        ),
      },
    },
    HoldChanged: {
      id: 82,
      doc: "A hold was placed, extended or exchanged, or has ended.",
      channel: "customer",
      fields: {
        accountId,
        holdId,
        showId,
        deadline,
        amount,
        seatCount: u16("number of seats or places"),
        status: enumOf("HoldStatus", "state of the hold"),
        isExtended: bool("true if the deadline was extended"),
      },
    },
  },
} as const satisfies ContractPart;
