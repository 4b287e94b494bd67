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

/**
 * Plays shows and lists the contents of memory after each quarter of the time: shows, tickets, and entities
 * of a snapshot.
 */
export function playFor(days: number, showsADay: number): number[][] {
  const ledger = new Ledger();
  ledger.createAsset({ code: "USD", decimals: 2 });
  ledger.openAccount(payee);
  const ticketing = new Ticketing(ledger, { ...ticketingLimits, holdsMax: 1_024 });
  const service = ticketingService(ticketing);
  const scenario = new Scenario({ service, contract: ticketingContract, codecs: ticketingCodecs });
  scenario.activate(2);
  scenario.as(9, Role.Operator);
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

function decoded(bytes: Uint8Array): [name: string, fields: object] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const ids = Object.entries(ticketingContract.commands);
  const [name] = ids.find(([, { id }]) => id === view.getUint16(2, true))!;
  return [name, ticketingCodecs.find((codec) => codec.name === name)!.decode(view, 0) as object];
}
