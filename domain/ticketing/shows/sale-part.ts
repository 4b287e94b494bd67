import { Role } from "../../contract/context.ts";
import {
  bool,
  enumOf,
  enumeration,
  group,
  optional,
  u32,
  u53,
  utf8,
  whenAbsent,
} from "../../contract/fields.ts";
import type { ContractPart } from "../messages/contract-part.ts";
import {
  accountSeatsMax,
  chartId,
  endsAt,
  freeCount,
  listedPrice,
  newerTerms,
  showId,
} from "../messages/ticketing-fields.ts";
import { pricesPerListMax } from "../ticketing-limits.ts";
import { organisers } from "../ticketing-roles.ts";

/** Sale part of the contract: shows and the phases of their sale. */
export const salePart = {
  enums: {
    SalePhase: enumeration("u8", {
      Announced: [1, "the on-sale time has not come yet"],
      OnSale: [2, "customers may hold seats"],
      Paused: [3, "customers may buy or release their holds, but place no new ones"],
      Closed: [4, "as paused; since version 2 the sale can be opened again"],
      Cancelled: [5, "the show is cancelled, and its tickets are refunded; since version 2"],
    }),
    SaleSwitch: enumeration("u8", {
      Open: [1, "the sale is open, or opens at the on-sale time"],
      Pause: [2, "customers can place no new holds until the sale is opened again"],
      Close: [3, "customers can place no new holds"],
    }),
    SeatUse: enumeration("u8", {
      Everyone: [1, "any customer may hold the seats"],
      House: [
        2,
        "the box office may hold the seats, and so may customers with a voucher for their allocation",
      ],
      Nobody: [3, "the seats are blocked"],
    }),
  },
  commands: {
    CreateShow: {
      id: 5,
      doc: "Announces a show in a hall. The sale opens by itself at the on-sale time. An organiser's shows pay its own account.",
      roles: Role.Operator | Role.Organiser,
      reply: "ShowChanged",
      fields: {
        showId: u32("chosen by the operator: 1 to 1,000,000"),
        chartId: whenAbsent(
          0,
          u32("the chart of the hall, which must be sealed; 0 for an event that sells only products"),
        ),
        assetId: u32("asset of the prices"),
        payeeAccountId: u32("the account that receives the money"),
        onSaleAt: whenAbsent(
          0,
          u53("cluster time at which the sale begins; 0 for immediately", "microseconds since 1970"),
        ),
        holdDurationUs: whenAbsent(600_000_000, u53("duration of a hold", "microseconds")),
        extensionUs: whenAbsent(
          0,
          u53("time that an extension adds to a hold; 0 if holds cannot be extended", "microseconds"),
        ),
        accountSeatsMax: whenAbsent(10, accountSeatsMax),
        ...newerTerms,
        prices: group(pricesPerListMax, "a price for each category of the chart", listedPrice),
        name: utf8(100, "name of the show"),
      },
    },
    ChangeSale: {
      id: 6,
      doc: "Opens, pauses or closes the sale of a show. Organisers may switch the sale of their own shows.",
      roles: organisers,
      reply: "ShowChanged",
      fields: { showId, sale: enumOf("SaleSwitch", "new state of the sale") },
    },
  },
  queries: {
    Shows: {
      id: 20,
      doc: "Lists shows in the order of their ids.",
      reply: "ShowList",
      fields: { afterShowId: optional(u32("lists shows after this one; absent for the first page")) },
    },
    Show: { id: 21, doc: "Returns the terms of a show.", reply: "ShowDetails", fields: { showId } },
  },
  replies: {
    ShowChanged: {
      id: 41,
      doc: "The show is stored.",
      fields: { showId, phase: enumOf("SalePhase", "phase of the sale") },
    },
    ShowList: {
      id: 60,
      doc: "Shows in the order of their ids.",
      fields: {
        isLast: bool("true if there are no shows after these"),
        shows: group(100, "the shows", {
          showId,
          chartId,
          onSaleAt: u53("cluster time at which the sale begins", "microseconds since 1970"),
          phase: enumOf("SalePhase", "phase of the sale"),
          freeCount,
          startsAt: newerTerms["startsAt"],
          endsAt,
          name: utf8(100, "name of the show"),
        }),
      },
    },
    ShowDetails: {
      id: 61,
      doc: "The terms of a show.",
      fields: {
        showId,
        chartId,
        assetId: u32("asset of the prices"),
        payeeAccountId: u32("the account that receives the money"),
        onSaleAt: u53("cluster time at which the sale begins", "microseconds since 1970"),
        holdDurationUs: u53("duration of a hold", "microseconds"),
        extensionUs: u53("time that an extension adds to a hold", "microseconds"),
        freeCount,
        heldCount: u32("seats and places that are held now"),
        soldCount: u32("seats and places with a valid ticket"),
        accountSeatsMax,
        phase: enumOf("SalePhase", "phase of the sale"),
        ...newerTerms,
        endsAt,
        prices: group(pricesPerListMax, "prices, by category", listedPrice),
        name: utf8(100, "name of the show"),
      },
    },
  },
  timers: {
    RefundsGoOn: {
      id: 103,
      doc: "Ends more holds of a cancelled show, or refunds more tickets.",
      key: "the show's id",
      since: 2,
      fields: {},
    },
    ShowLeaves: {
      id: 105,
      doc: "Removes a past show from memory.",
      key: "the show's id",
      since: 2,
      fields: {},
    },
    SaleEnds: {
      id: 102,
      doc: "Closes the sale of a show at its end.",
      key: "the show's id",
      since: 2,
      fields: {},
    },
    SaleBegins: {
      id: 101,
      doc: "Opens the sale of a show at its on-sale time.",
      key: "the show's id",
      fields: {},
    },
  },
  channels: {
    shows: { doc: "Shows and the phases of their sale." },
  },
  events: {
    SaleChanged: {
      id: 80,
      doc: "A show was announced, or its sale has entered another phase.",
      channel: "shows",
      fields: {
        showId,
        onSaleAt: u53("cluster time at which the sale begins", "microseconds since 1970"),
        phase: enumOf("SalePhase", "new phase of the sale"),
      },
    },
  },
} as const satisfies ContractPart;
