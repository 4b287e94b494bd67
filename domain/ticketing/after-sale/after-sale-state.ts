import {
  key,
  list,
  number,
  numbers,
  StoredEntity,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { PaymentsCopy } from "../payments/payment-book.ts";
import { storedSeries } from "../series/series-handlers.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { APPLIED_VOUCHERS, PRODUCTS, WIDER_STATE } from "../ticketing-versions.ts";

const versions = { since: WIDER_STATE };

/** Parts of the state besides holds and tickets. */
export const afterSaleParts: readonly StatePart<TicketingState>[] = [
  partOf(
    storedSeries,
    ({ office }) => office.series.values(),
    ({ office }, series) => office.series.set(series.seriesId, series),
    versions,
  ),
  mapPartOf(
    // Snapshots keep the order of the proofs.
    new StoredEntity("proof", { nth: key, accountId: number, provedAt: number }),
    ({ office }) => office.proofs.provedAt,
    (accountId, provedAt, nth) => ({ nth, accountId, provedAt }),
    ({ office }, { accountId, provedAt }) => office.proofs.provedAt.set(accountId, provedAt),
    versions,
  ),
  // @before ticketing 4
  mapPartOf(
    new StoredEntity("guest", { holdId: key, name: text }),
    ({ office }) => office.guests,
    (holdId, name) => ({ holdId, name }),
    ({ office }, { holdId, name }) => office.guests.set(holdId, name),
    versions,
  ),
  mapPartOf(
    new StoredEntity("offer", { ticketId: key, price: number }),
    ({ office }) => office.offers,
    (ticketId, price) => ({ ticketId, price }),
    ({ office }, { ticketId, price }) => office.offers.set(ticketId, price),
    versions,
  ),
  mapPartOf(
    new StoredEntity("ticketVoucher", { ticketId: key, code: text }),
    ({ office }) => office.tickets.voucherCodes,
    (ticketId, code) => ({ ticketId, code }),
    ({ office }, { ticketId, code }) => office.tickets.voucherCodes.set(ticketId, code),
    { since: APPLIED_VOUCHERS },
  ),
  mapPartOf(
    new StoredEntity("ticketEntrances", { ticketId: key, areas: numbers("area") }),
    ({ office }) => office.tickets.entrances,
    (ticketId, areas) => ({ ticketId, areas }),
    ({ office }, { ticketId, areas }) => office.tickets.entrances.set(ticketId, areas),
    { since: PRODUCTS },
  ),
  // @before ticketing 3
  mapPartOf(
    new StoredEntity("ticketCost", {
      ticketId: key,
      paidAmount: number,
      losses: list("lossCount", { accountId: number, amount: number }),
    }),
    ({ office }) => office.ticketCosts.byTicket,
    (ticketId, cost) => ({ ticketId, ...cost }),
    ({ office }, { ticketId, ...cost }) => office.ticketCosts.byTicket.set(ticketId, cost),
    versions,
  ),
  {
    ...versions,
    write: ({ office }, writer, version) => office.payments.takeSnapshot(writer, version),
    read: ({ office }, reader, version) => office.payments.loadSnapshot(reader, version),
    copy: ({ office }, { isEstimate }) => (isEstimate === true ? undefined : office.payments.copyState()),
    adopt: ({ office }, copied) => office.payments.adoptState(copied as PaymentsCopy),
  },
];
