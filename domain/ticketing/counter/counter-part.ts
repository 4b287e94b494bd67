import { bool, id, optional } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import { code, holdId, seat, showId } from "../messages/ticketing-fields.ts";
import { office } from "../ticketing-roles.ts";
import { COUNTER_TERMS } from "../ticketing-versions.ts";

/** Counter part of the contract: what only a clerk may do to a hold, and who has a seat. */
export const counterPart = addedIn(COUNTER_TERMS, {
  commands: {
    WaiveFee: {
      id: 1970,
      doc: "Takes the booking fee off a hold, also for seats that it gains later.",
      example: { holdId: "1", isWaived: true },
      roles: office,
      reply: "HoldPlaced",
      fields: { holdId, isWaived: bool("false to charge the fee again") },
    },
    ApplyVoucher: {
      id: 1971,
      doc: "Gives one hold the discount of a voucher. That counts as a use of the voucher, unless the hold ends unsold.",
      example: { holdId: "1", code: "FRIENDS" },
      roles: office,
      reply: "HoldPlaced",
      fields: { holdId, code: optional({ ...code, doc: "code of the voucher; absent to remove it" }) },
    },
  },
  queries: {
    SeatHolder: {
      id: 1972,
      doc: "Returns the hold or ticket that has a seat, and its order.",
      roles: office,
      reply: "SeatHolderDetails",
      fields: { showId, seat },
    },
  },
  replies: {
    SeatHolderDetails: {
      id: 1973,
      doc: "Who has a seat. All ids are absent for a seat that is neither held nor sold.",
      fields: {
        holdId: optional(id("the pending hold")),
        ticketId: optional(id("the valid ticket")),
        orderId: optional(id("its order; absent for a hold that is not yet reserved or being paid")),
      },
    },
  },
});
