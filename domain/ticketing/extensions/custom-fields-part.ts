import { customFieldList, customFields } from "../../contract/services/extensions/custom-field-messages.ts";
import { bool, group, id, optional, personal } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import { accountId, holdId, showId } from "../messages/ticketing-fields.ts";
import { buyers, organisers } from "../ticketing-roles.ts";
import { CUSTOM_FIELDS } from "../ticketing-versions.ts";

const answers = personal(customFields(CUSTOM_FIELDS, "values of the custom fields that extensions add"), {
  of: "holdId",
});

/** Custom fields part of the contract: the questions that extensions ask at checkout, and the answers. */
export const customFieldsPart = addedIn(CUSTOM_FIELDS, {
  commands: {
    SetCustomFields: {
      id: 340,
      doc: "Replaces the custom fields of a hold, and sets its price accordingly. Required fields may be missing until the purchase.",
      roles: buyers,
      reply: "HoldPlaced",
      fields: { holdId, customFields: answers },
    },
  },

  queries: {
    CustomFields: {
      id: 341,
      doc: "Lists the custom fields that a checkout asks for.",
      reply: "CustomFieldList",
      fields: {},
    },
    HoldFields: {
      id: 342,
      doc: "Returns the custom fields of a pending or bought hold of the caller.",
      reply: "HoldFieldDetails",
      fields: { holdId },
    },
    TicketFields: {
      id: 343,
      doc: "Lists the tickets of a show that have custom fields, in the order of their ids, for those who sell it.",
      roles: organisers,
      reply: "TicketFieldList",
      fields: {
        showId,
        afterTicketId: optional(id("lists tickets after this one; absent for the first page")),
      },
    },
  },

  replies: {
    CustomFieldList: { id: 344, ...customFieldList },
    HoldFieldDetails: {
      id: 345,
      doc: "The custom fields of a hold.",
      fields: { holdId, customFields: answers },
    },
    TicketFieldList: {
      id: 346,
      doc: "Tickets of a show with their custom fields.",
      fields: {
        showId,
        isLast: bool("true if there are no such tickets after these"),
        tickets: group(500, "the tickets", { ticketId: id("the ticket"), customFields: answers }),
      },
    },
  },

  events: {
    PurchaseFieldsChanged: {
      id: 347,
      doc: "A purchase has custom fields. Without any, the box office has erased the former ones.",
      channel: "customer",
      fields: {
        accountId,
        holdId: optional(id("hold of the purchase; absent for all purchases of the account")),
        customFields: answers,
      },
    },
  },
});
