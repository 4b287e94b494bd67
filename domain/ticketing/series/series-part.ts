import { group, optional, u16, u32, u53, utf8 } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import {
  accountId,
  holdAnswers,
  holdId,
  seat,
  seatNames,
  showId,
  wheelchairCount,
} from "../messages/ticketing-fields.ts";
import { seatsPerHoldMax, showsPerSeriesMax } from "../ticketing-limits.ts";
import { buyers, organisers } from "../ticketing-roles.ts";

const seriesId = u32("the series");
const discountPpm = optional(u32("discount on each price of a subscription", "millionths"));
const name = utf8(100, "name of the series");

/**
 * Series part of the contract: shows that belong together, and subscriptions to the same seats in all of
 * them.
 */
export const seriesPart = addedIn(2, {
  commands: {
    StoreSeries: {
      id: 220,
      doc: "Creates or changes a series of shows in one hall. Sold subscriptions keep their terms.",
      roles: organisers,
      reply: "SeriesStored",
      fields: {
        seriesId: u32(
          "chosen by the organiser: 1 to 1,000,000; or 0 for a new series, whose id the reply has",
        ),
        discountPpm,
        shows: group(showsPerSeriesMax, "shows of the series", { showId }),
        name,
      },
    },
    HoldSeries: {
      id: 221,
      doc: "Holds the same seats, or places of an area, in every show of a series that has not begun, all or none. The customer buys the holds of such a subscription or festival pass together.",
      roles: buyers,
      reply: "SeriesHeld",
      fields: {
        seriesId,
        accountId,
        sectionNumber: optional(u16("section of the places or of the best seats; absent for any")),
        seatCount: optional(
          u16("number of places, or of the best free seats in each show if the command names none"),
        ),
        wheelchairCount,
        seats: group(seatsPerHoldMax, "the seats", { seat }),
        seatNames,
        customFields: holdAnswers,
      },
    },
  },
  queries: {
    Series: {
      id: 222,
      doc: "Returns a series and its shows.",
      reply: "SeriesDetails",
      fields: { seriesId },
    },
    SeriesList: {
      id: 223,
      doc: "Lists series in the order of their ids.",
      reply: "SeriesPage",
      fields: { afterSeriesId: optional(u32("lists series after this one; absent for the first page")) },
    },
  },
  replies: {
    SeriesStored: {
      id: 224,
      doc: "The series is stored.",
      fields: { seriesId, showCount: u16("number of shows") },
    },
    SeriesHeld: {
      id: 225,
      doc: "The seats are held in each show.",
      fields: {
        seriesId,
        accountId,
        amount: u53("price of all holds together", "minor units"),
        deadline: u53("time at which the first hold ends", "microseconds since 1970"),
        holds: group(showsPerSeriesMax, "a hold for each show, in the order of their dates", {
          holdId,
          showId,
          amount: u53("price of the hold", "minor units"),
        }),
      },
    },
    SeriesDetails: {
      id: 226,
      doc: "A series.",
      fields: {
        seriesId,
        discountPpm,
        shows: group(
          showsPerSeriesMax,
          "shows of the series that are in memory, in the order of their dates",
          {
            showId,
          },
        ),
        name,
      },
    },
    SeriesPage: {
      id: 227,
      doc: "Series in the order of their ids, a hundred at most.",
      fields: { series: group(100, "the series", { seriesId, showCount: u16("number of shows"), name }) },
    },
  },
});
