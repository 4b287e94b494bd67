import { Ledger } from "../../accounts/ledger.ts";
import { Role } from "../../contract/context.ts";
import { chartCommands } from "../halls/hall-plan.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { ticketingLimits } from "../ticketing-limits.ts";
import { ticketingCodecs, ticketingService } from "../ticketing-messages.ts";
import { Ticketing } from "../ticketing-service.ts";
import { Scenario } from "../../contract/test/scenario.ts";
import { recordState } from "../../contract/test/state-record.ts";
import { payee } from "./ticketing-host.ts";
import { hall, showTerms } from "./ticketing-office.ts";

const day = 86_400_000_000;

function opened(version: number): { scenario: Scenario; ticketing: Ticketing } {
  const ledger = new Ledger();
  ledger.createAsset({ code: "USD", decimals: 2 });
  ledger.openAccount(payee);
  const ticketing = new Ticketing(ledger, { ...ticketingLimits, holdsMax: 1_024 });
  const service = ticketingService(ticketing);
  const scenario = new Scenario({ service, contract: ticketingContract, codecs: ticketingCodecs });
  scenario.activate(version);
  scenario.as(9, Role.Operator);
  return { scenario, ticketing };
}

/**
 * Plays shows and lists the contents of memory after each quarter of the time: shows, tickets, and entities
 * of a snapshot.
 */
export function playFor(days: number, showsADay: number): number[][] {
  const { scenario, ticketing } = opened(2);
  for (const bytes of chartCommands(hall)) scenario.when(...decoded(bytes));
  const quarters: number[][] = [];
  let showId = 0;
  for (let today = 1; today <= days; today++) {
    const now = today * day;
    scenario.at(now);
    for (let nth = 0; nth < showsADay; nth++) {
      showId++;
      const free = { prices: [1, 2].map((category) => ({ category, price: 0 })), startsAt: now + day / 2 };
      scenario.when("CreateShow", { ...showTerms, ...free, showId }).replies("ShowChanged");
      const seats = [{ seat: 0 }, { seat: 1 }];
      const { reply: held } = scenario.when("HoldSeats", { showId, accountId: payee, seats });
      scenario.when("BuyHold", { holdId: held!["holdId"] }).replies("HoldBought");
    }
    if (today % (days / 4) !== 0) continue;
    const { catalogue, office } = ticketing;
    quarters.push([catalogue.shows.size, office.tickets.count, recordState(ticketing).length]);
  }
  return quarters;
}

/** Does the same for a museum, whose days repeat a show with 32 slots. It is on sale for 90 days ahead, and each slot has visitors. */
export function playMuseum(days: number): number[][] {
  const { scenario, ticketing } = opened(ticketingContract.version);
  const [slotUs, aheadDays, ADULT] = [day / 96, 90, 9];
  const openingOf = (showId: number): number => showId * day + day / 3;
  const slots = Array.from({ length: 32 }, (_, nth) => ({ sectionNumber: nth + 1 }));
  scenario
    .when("CreateShow", {
      ...showTerms,
      showId: 1,
      chartId: 0,
      prices: [],
      accountSeatsMax: 200,
      startsAt: openingOf(1),
    })
    .replies("ShowChanged");
  for (const nth of slots.keys()) {
    const opensAt = openingOf(1) + nth * slotUs;
    scenario
      .when("SetQuota", {
        showId: 1,
        capacity: 50,
        opensAt,
        closesAt: opensAt + slotUs,
        name: `Slot ${nth + 1}`,
      })
      .replies("QuotaStored");
  }
  const flags = { isStaffOnly: false, isRequired: false, isWithdrawn: false };
  scenario
    .when("SetProduct", {
      ...flags,
      showId: 1,
      price: 0,
      quotas: [],
      options: slots,
      needs: [],
      questions: [],
      name: "Adult",
      description: "",
    })
    .replies("ProductStored");

  const quarters: number[][] = [];
  let lastId = 1;
  for (let today = 1; today <= days; today++) {
    scenario.at(today * day);
    for (; lastId < today + aheadDays; lastId++) {
      const dates = [{ showId: lastId + 1, startsAt: openingOf(lastId + 1) }];
      scenario.when("RepeatShow", { showId: lastId, dates, name: "" }).replies("ShowList");
    }
    const lines = slots.map((slot) => ({ ...slot, productNumber: ADULT, ticketCount: 2, addOns: [] }));
    const { reply: held } = scenario.when("HoldProducts", { showId: today, accountId: payee, lines });
    scenario.when("BuyHold", { holdId: held!["holdId"] }).replies("HoldBought");
    if (today % (days / 4) !== 0) continue;
    quarters.push([
      ticketing.catalogue.shows.size,
      ticketing.office.tickets.count,
      ticketing.violations().length,
    ]);
  }
  return quarters;
}

function decoded(bytes: Uint8Array): [name: string, fields: object] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const ids = Object.entries(ticketingContract.commands);
  const [name] = ids.find(([, { id }]) => id === view.getUint16(2, true))!;
  return [name, ticketingCodecs.find((codec) => codec.name === name)!.decode(view, 0) as object];
}
