import { bool, id, laterFields, optional, u16, u32, u53, u8, whenAbsent } from "../../contract/fields.ts";
import { Role } from "../../contract/context.ts";
import { addedIn } from "../messages/contract-part.ts";
import { accountId, code, showId } from "../messages/ticketing-fields.ts";
import { buyers, organisers } from "../ticketing-roles.ts";
import { PRODUCTS } from "../ticketing-versions.ts";

const discountPpm = optional(u32("discount on each price, rounded half up to the minor unit", "millionths"));
const place = optional(u32("place in the queue, from 1; absent until the places are drawn"));

/** Fairness part of the contract: waiting room, vouchers and waiting list. */
export const fairnessPart = addedIn(2, {
  timers: {
    QueueAdmits: {
      id: 104,
      doc: "Draws the places of a queue, or admits the next customers.",
      key: "the show's id",
      fields: {},
    },
    OffersGoOn: {
      id: 107,
      doc: "Holds free seats for the next parties of a waiting list.",
      key: "the show's id",
      fields: {},
    },
  },
  channels: {
    queue: { doc: "The waiting room of a show.", key: "showId", image: "Queue", replaces: ["showId"] },
  },
  commands: {
    OpenQueue: {
      id: 200,
      doc: "Sets up a waiting room for a show, or changes its terms. Only admitted customers may hold seats.",
      roles: organisers,
      reply: "QueueChanged",
      fields: {
        showId,
        drawAt: u53(
          "cluster time of the draw for places among all customers that have joined",
          "microseconds since 1970",
        ),
        admissionsPerSecond: u32("customers admitted per second; 0 pauses the admission"),
        admissionUs: u53("how long an admitted customer may begin new holds", "microseconds"),
      },
    },
    JoinQueue: {
      id: 201,
      doc: "Joins the queue of a show. A customer that joins again, even with another account, keeps the same place.",
      roles: buyers,
      reply: "QueuePlaceDetails",
      fields: { showId, accountId },
    },
    CreateVoucher: {
      id: 202,
      doc: "Creates a voucher for a show. It can open a presale, open seats of an allocation, or lower the price.",
      roles: organisers,
      reply: "VoucherStored",
      fields: {
        showId,
        code,
        usesMax: whenAbsent(1, u32("number of customers that may use the voucher")),
        seatsMax: whenAbsent(200, u16("number of discounted seats for each customer")),
        isPresale: whenAbsent(
          false,
          bool("true if customers with the voucher may hold seats before the sale begins"),
        ),
        discountPpm,
        allocation: optional(u8("allocation of house seats that the voucher opens")),
      },
    },
    UseVoucher: {
      id: 203,
      doc: "Applies a voucher to an account. Its terms apply to the account's later holds.",
      roles: buyers,
      reply: "VoucherUsed",
      fields: { showId, accountId, code },
    },
    JoinWaitingList: {
      id: 204,
      doc: "Adds an account to the waiting list of a show. When enough seats are free together, the box office holds them for the account for at least an hour.",
      roles: buyers,
      reply: "WaitingListPlace",
      fields: {
        showId,
        accountId,
        seatCount: u16("seats of the party, which stays together"),
        category: optional(u8("price category of the seats; absent for any")),
        wheelchairCount: optional(u8("number of wheelchair users in the party; absent for none")),
        ...laterFields(PRODUCTS, {
          productNumber: u8("the product that the party waits for; absent for places in the hall"),
          sectionNumber: u16("the chosen quota, if the product has options"),
        }),
      },
    },
    ConfirmCustomer: {
      id: 216,
      doc: "Records that an account has passed bot protection. The service that verifies the challenge, such as the gateway, sends the command.",
      roles: Role.Operator,
      reply: "CustomerConfirmed",
      fields: { accountId },
    },
    LeaveWaitingList: {
      id: 205,
      doc: "Removes an account from the waiting list of a show.",
      roles: buyers,
      reply: "WaitingListPlace",
      fields: { showId, accountId },
    },
  },
  queries: {
    QueuePlace: {
      id: 206,
      doc: "Returns an account's place in the queue of a show.",
      reply: "QueuePlaceDetails",
      fields: { showId, accountId },
    },
    Queue: {
      id: 207,
      doc: "Returns the state of the queue of a show.",
      reply: "QueueChanged",
      fields: { showId },
    },
    WaitingList: {
      id: 208,
      doc: "Returns an account's place in the waiting list of a show.",
      reply: "WaitingListPlace",
      fields: { showId, accountId },
    },
  },
  replies: {
    QueueChanged: {
      id: 209,
      doc: "The terms and the state of the queue.",
      fields: {
        showId,
        drawAt: u53("time of the draw for places", "microseconds since 1970"),
        admissionsPerSecond: u32("customers admitted per second"),
        admissionUs: u53("how long an admitted customer may begin new holds", "microseconds"),
        joinedCount: u32("customers that have joined"),
        admittedCount: u32("customers admitted so far, in the order of their places"),
        seed: optional(
          u32("seed of the draw, from which lockstep queue audit computes the order; absent before the draw"),
        ),
      },
    },
    QueuePlaceDetails: {
      id: 210,
      doc: "An account's place in the queue.",
      fields: {
        showId,
        accountId,
        joinedCount: u32("customers that have joined"),
        aheadCount: u32("customers with earlier places that are not admitted yet; 0 before the draw"),
        isAdmitted: bool("true if the customer may hold seats now"),
        place,
        estimatedAt: optional(
          u53(
            "expected time of admission at the current rate; absent while the admission is paused",
            "microseconds since 1970",
          ),
        ),
        admittedUntil: optional(
          u53(
            "time until which the customer may begin new holds; absent before the admission",
            "microseconds since 1970",
          ),
        ),
      },
    },
    CustomerConfirmed: { id: 217, doc: "The account is confirmed.", fields: { accountId } },
    VoucherStored: { id: 211, doc: "Customers can use the voucher.", fields: { showId, code } },
    VoucherUsed: {
      id: 212,
      doc: "The terms of the account's voucher.",
      fields: {
        showId,
        accountId,
        seatsMax: u16("number of discounted seats"),
        isPresale: bool("true if the account may hold seats before the sale begins"),
        discountPpm,
        allocation: optional(u8("allocation of house seats that is open to the account")),
      },
    },
    WaitingListPlace: {
      id: 213,
      doc: "An account's place in the waiting list.",
      fields: {
        showId,
        accountId,
        place: optional(
          u32(
            "place from 1, counted separately for parties with wheelchairs; absent when the account is not waiting",
          ),
        ),
        holdId: optional(id("the hold, if enough seats were free at once")),
      },
    },
  },
  events: {
    QueueMoved: {
      id: 214,
      doc: "The places were drawn, or the queue admitted more customers: all with places up to the count.",
      channel: "queue",
      fields: {
        showId,
        joinedCount: u32("customers that have joined"),
        admittedCount: u32("customers admitted so far"),
      },
    },
    SeatsOffered: {
      id: 215,
      doc: "The box office holds seats for an account of the waiting list.",
      channel: "customer",
      fields: {
        accountId,
        showId,
        holdId: id("the hold"),
        deadline: u53("time at which the hold ends", "microseconds since 1970"),
      },
    },
  },
});
