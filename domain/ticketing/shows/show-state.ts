import {
  key,
  list,
  number,
  oneOf,
  type StateOf,
  StoredEntity,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { Show, showFields } from "../halls/show.ts";
import { noFee, normalPriceType, priceFields, PriceList, Tariff } from "../prices/tariff.ts";
import { unpaidFields } from "../seating/unpaid-seats.ts";
import type { SeatState } from "../ticketing-messages.ts";
import { partOfShows, type TicketingState } from "../office/ticketing-state.ts";
import { PRODUCTS, WIDER_STATE } from "../ticketing-versions.ts";
import { productFields, quotaFields } from "../products/product.ts";

const useFields = { seat: key, state: oneOf<SeatState>(), allocation: number };
const capacityFields = { area: key, capacity: number };

/** Differences between a show and its chart: the uses of its seats, and the capacities of its areas. */
export interface ShowChanges {
  readonly seats: readonly StateOf<typeof useFields>[];
  readonly capacities: readonly StateOf<typeof capacityFields>[];
}

export function changesOf({ plan, restingState, allocations, capacity }: Show): ShowChanges {
  const seats: StateOf<typeof useFields>[] = [];
  if (restingState !== plan.restingState) {
    for (const [seat, state] of restingState.entries()) {
      const allocation = allocations.get(seat) ?? 0;
      const isChanged = state !== plan.restingState[seat] || allocation !== 0;
      if (isChanged) seats.push({ seat, state: state as SeatState, allocation });
    }
  }
  const capacities = Array.from(capacity, (places, area) => ({ area, capacity: places }));
  return {
    seats,
    capacities: capacities.filter((each) => each.capacity !== plan.sectionCapacity[each.area]),
  };
}

/** @param show show without held or sold seats */
export function applyChanges(show: Show, { seats, capacities }: ShowChanges): void {
  // Seats with the same change are processed together, so that each row is summarised once.
  for (let from = 0, to = 0; from < seats.length; from = to) {
    const { state, allocation } = seats[from];
    while (to < seats.length && seats[to].state === state && seats[to].allocation === allocation) to++;
    const alike = Int32Array.from(seats.slice(from, to), ({ seat }) => seat);
    show.assignSeats(alike, state, allocation);
  }
  for (const { area, capacity } of capacities) show.changeCapacity(area, capacity);
}

/** Upper bound of the keys of a show's parts. */
const partsMax = 1_000;
const seatsMax = 1_048_576;
const categoriesMax = 100;

export const showParts: readonly StatePart<TicketingState>[] = [
  partOf(
    new StoredEntity("show", showFields),
    ({ catalogue: { shows } }) =>
      Array.from(shows.values(), ({ terms, plan, phase, settledAmount, cashReceipts, cardReceipts }) => {
        return { ...terms, chartId: plan.chart.id, phase, settledAmount, cashReceipts, cardReceipts };
      }),
    (
      { catalogue, office: { accounts } },
      { chartId, phase, settledAmount, cashReceipts, cardReceipts, ...terms },
    ) => {
      const show = new Show(terms, catalogue.planOf(chartId), new Tariff(), accounts);
      catalogue.shows.set(
        terms.id,
        Object.assign(show, { phase, settledAmount, cashReceipts, cardReceipts }),
      );
      catalogue.noteChange();
    },
  ),
  partOfShows(
    "quota",
    partsMax,
    { area: key, ...quotaFields },
    ({ quotas, plan }) => quotas.map((quota, nth) => ({ area: plan.sectionCount + nth, ...quota })),
    (show, { area, ...quota }) => show.setQuota(area, quota),
    { since: PRODUCTS },
  ),
  partOfShows(
    "product",
    partsMax,
    productFields,
    ({ products }) => products.values(),
    (show, product) => show.setProduct(product),
    { since: PRODUCTS },
  ),
  partOfShows(
    "price",
    categoriesMax,
    { category: key, price: number },
    ({ tariff }) => tariff.lists[0].listed,
    ({ tariff: { lists } }, { category, price }) => {
      const added = { category, priceType: normalPriceType, price, priceName: "" };
      lists[0] = new PriceList(0, [...(lists[0]?.listed ?? []), added], noFee);
    },
    { until: WIDER_STATE },
  ),
  partOfShows(
    "priceList",
    partsMax,
    {
      index: key,
      fromUs: number,
      feeAmount: number,
      feePpm: number,
      listed: list("priceCount", priceFields),
    },
    ({ tariff }) =>
      tariff.lists.map(({ fromUs, fee, listed }, index) => {
        const prices = listed.map((price) => ({ isStaffOnly: false, ...price }));
        return { index, fromUs, feeAmount: fee.amount, feePpm: fee.ppm, listed: prices };
      }),
    ({ tariff }, { fromUs, feeAmount: amount, feePpm: ppm, listed }) =>
      tariff.lists.push(new PriceList(fromUs, listed, { amount, ppm })),
  ),
  partOfShows(
    "showSection",
    partsMax,
    { sectionNumber: key, sequence: number },
    ({ sectionSequence }) => {
      const all = Array.from(sectionSequence, (sequence, section) => ({
        sectionNumber: section + 1,
        sequence,
      }));
      return all.filter(({ sequence }) => sequence > 0);
    },
    ({ sectionSequence }, { sectionNumber, sequence }) => (sectionSequence[sectionNumber - 1] = sequence),
    {},
  ),
  partOf(
    new StoredEntity("pastShows", { block: key, bits: text }),
    ({ catalogue }) => catalogue.pastShowIds.toTexts(),
    ({ catalogue }, { block, bits }) => catalogue.pastShowIds.restore(block, bits),
    { since: WIDER_STATE },
  ),
  partOfShows(
    "seatUse",
    seatsMax,
    useFields,
    (show) => changesOf(show).seats,
    (show, use) => applyChanges(show, { seats: [use], capacities: [] }),
  ),
  partOfShows(
    "areaCapacity",
    partsMax,
    capacityFields,
    (show) => changesOf(show).capacities,
    (show, { area, capacity }) => show.changeCapacity(area, capacity),
  ),
  partOfShows(
    "unpaidSeat",
    seatsMax,
    unpaidFields,
    ({ unpaid }) => unpaid.bySeat.values(),
    ({ unpaid }, seat) => unpaid.restore(seat),
  ),
];
