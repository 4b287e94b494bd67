import { bool, enumOf, group, id, optional, since, u16, u32, u53, u8, utf8 } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import {
  accountId,
  kindText,
  ofOrder,
  parentTicketId,
  productName,
  seatText,
  sectionNumber,
  showId,
} from "../messages/ticketing-fields.ts";
import { door, organisers } from "../ticketing-roles.ts";
import { guestName } from "../messages/personal-fields.ts";
import { attendeeName } from "../attendees/attendees-part.ts";
import { PRODUCTS } from "../ticketing-versions.ts";
import { quotasPerProductMax, seatsPerHoldMax } from "../ticketing-limits.ts";

const ticketId = id("the ticket");
const place = {
  sectionNumber,
  seat: optional(u32("index of the seat in the chart; absent in a general-admission area")),
  rowName: seatText("name of the row; empty in a general-admission area"),
  label: seatText("name of the seat; empty in a general-admission area"),
};
const issue = u32(
  "number of the ticket's code; it increases when the ticket changes hands, and codes with a lower number are invalid",
);
const enteredAt = optional(u53("cluster time of the first scan; absent before", "microseconds since 1970"));

const entrance = since(
  PRODUCTS,
  optional(
    u16("the quota that this door admits to, such as a workshop; absent at the main door, and for the hall"),
  ),
);
const insideOf = since(
  PRODUCTS,
  group(quotasPerProductMax + 1, "quotas into which a product's ticket is checked in", { sectionNumber }),
);

/** Door part of the contract: entry checks of tickets. */
export const doorPart = addedIn(2, {
  channels: {
    door: { doc: "Check-ins at a show.", key: "showId", image: "TicketsOfShow", private: true },
  },
  commands: {
    CheckIn: {
      id: 140,
      doc: "Checks a ticket in. A ticket can be checked in again only after it was checked out.",
      roles: door | organisers,
      reply: "TicketScanned",
      fields: {
        ticketId,
        showId: optional(u32("the show at this door; absent to accept any show")),
        issue: optional(u32("number of the code, as the ticket's code contains it; absent without a code")),
        scannedAt: optional(
          u53(
            "time at which an offline device scanned the ticket; absent for now",
            "microseconds since 1970",
          ),
        ),
        sectionNumber: entrance,
      },
    },
    CheckOut: {
      id: 141,
      doc: "Checks a ticket out, so that its holder may come back.",
      roles: door | organisers,
      reply: "TicketScanned",
      fields: { ticketId, sectionNumber: entrance },
    },
  },
  queries: {
    TicketsOfShow: {
      id: 142,
      doc: "Lists the tickets of a show in the order of their ids, for devices that check tickets offline.",
      roles: door | organisers,
      reply: "ShowTicketList",
      fields: {
        showId,
        afterTicketId: optional(id("lists tickets after this one; absent for the first page")),
      },
    },
  },
  replies: {
    TicketScanned: {
      id: 143,
      doc: "The ticket is valid. Contains its seat.",
      fields: {
        ticketId,
        showId,
        isInside: bool("true if the holder is in the venue now"),
        enteredAt,
        ...place,
        priceName: kindText("name of the ticket's price type, such as child; empty for full price"),
        entranceNumber: since(PRODUCTS, optional(u16("the quota that has admitted the holder"))),
        addOns: since(
          PRODUCTS,
          group(seatsPerHoldMax, "its valid add-ons, such as a shirt to hand out", { ticketId, productName }),
        ),
        productName: since(PRODUCTS, utf8(210, "the same name at full length, with the chosen option")),
        attendeeName,
      },
    },
    ShowTicketList: {
      id: 144,
      doc: "Tickets of a show.",
      fields: {
        showId,
        isLast: bool("true if there are no tickets after these"),
        tickets: group(500, "the tickets", {
          ticketId,
          accountId,
          status: enumOf("TicketStatus", "state of the ticket"),
          isInside: bool("true if the holder is in the venue now"),
          issue,
          enteredAt,
          priceType: u8("price type"),
          ...place,
          orderId: ofOrder,
          parentTicketId,
          guestName: guestName("name of the attendee, or else of the buyer; empty if unknown"),
          productName,
        }),
        entrances: since(
          PRODUCTS,
          group(500 * (quotasPerProductMax + 1), "quotas into which these tickets are checked in", {
            ticketId,
            sectionNumber,
          }),
        ),
      },
    },
  },
  events: {
    TicketEntered: {
      id: 145,
      doc: "A ticket was checked in or out.",
      channel: "door",
      fields: {
        showId,
        ticketId,
        isInside: bool("true if the holder is in the venue now"),
        enteredAt,
        insideOf,
      },
    },
  },
});
