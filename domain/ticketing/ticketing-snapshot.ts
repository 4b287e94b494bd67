import { number, since, StoredEntity } from "../contract/services/state/stored-entity.ts";
import { partOf, StoredState } from "../contract/services/state/stored-state.ts";
import { afterSaleParts } from "./after-sale/after-sale-state.ts";
import { numberParts } from "./books/number-series.ts";
import { contactsPart } from "./customers/contacts.ts";
import { fairnessParts } from "./fairness/fairness-state.ts";
import { chartsPart, hallOrganisersPart, zonesPart } from "./halls/catalogue-state.ts";
import { holdsPart, ticketsPart } from "./holds/claims-state.ts";
import { showParts } from "./shows/show-state.ts";
import { owedPart } from "./payments/owed-money.ts";
import { chargesPart } from "./payments/ticket-charges.ts";
import { restorePart } from "./office/restored-numbers.ts";
import type { TicketingState } from "./office/ticketing-state.ts";
import { WIDER_STATE } from "./ticketing-versions.ts";

/** State of the box office. Held and sold seats, summaries and counts follow from holds and tickets. */
export const ticketingState = new StoredState<TicketingState>([
  partOf(
    new StoredEntity("boxOffice", {
      lastHoldId: number,
      lastTicketId: since(WIDER_STATE, number, 0),
      outageWatchDueAt: since(WIDER_STATE, number, 0),
    }),
    ({ office: { holds, tickets, outageWatch } }) => [
      { lastHoldId: holds.lastId, lastTicketId: tickets.lastId, outageWatchDueAt: outageWatch.dueAt },
    ],
    ({ office: { holds, tickets, outageWatch } }, { lastHoldId, lastTicketId, outageWatchDueAt }) => {
      holds.lastId = lastHoldId;
      tickets.lastId = lastTicketId;
      outageWatch.dueAt = outageWatchDueAt;
    },
  ),
  restorePart,
  chartsPart,
  ...showParts,
  ...fairnessParts,
  holdsPart,
  ticketsPart,
  ...afterSaleParts,
  contactsPart,
  zonesPart,
  hallOrganisersPart,
  chargesPart,
  owedPart,
  ...numberParts,
]);
