import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { ticketingLimits } from "@lockstep/domain/ticketing/ticketing-limits";
import { PaymentOutcome, ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Role } from "@lockstep/host/extension";
import { accounts, defineApplication, type Feature } from "@lockstep/host/features";
import { type ScenarioOptions, testKit } from "@lockstep/test-kit/test-kit";
import { theatre } from "../feature.ts";
import type { Contract } from "@lockstep/domain/contract/contract";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import type { Caller } from "@lockstep/test-kit/step";

export const operator: Caller = { name: "the operator", principalId: 1, roles: Role.Operator };
/** Ann has account 2 and Ben account 3, with 1,000.00 each; Cat's account 4 is empty. */
const customer = (name: string, principalId: number): Caller => ({ name, principalId, roles: Role.Trader });
export const [ann, ben, cat] = [customer("Ann", 2), customer("Ben", 3), customer("Cat", 4)];

export type Scenario = Parameters<Parameters<ReturnType<typeof testKit>>[0]>[0];

export const seatsOf = (...seats: number[]): { seat: number }[] => seats.map((seat) => ({ seat }));
export const ticketsOf = (...ids: number[]): { ticketId: number }[] => ids.map((ticketId) => ({ ticketId }));

const plan = `Stalls
A: 1-10
B: 1-10
Box, category 3
C: 1-4
Floor, category 2, 6 places`;
/** Section of the standing places. */
export const FLOOR = 3;

/**
 * Plays a scenario in a theatre with extensions. Shows 7 and 8 pay account 1, with a booking fee of 10 % and a tax of 7 %. Seats
 * 0 to 19 cost 10.00, or 5.00 for children; seats 20 to 23 cost 30.00, and the floor 4.00.
 */
export function inTheatre(
  extensions: readonly Feature[],
  body: (scenario: Scenario, office: Ticketing) => void,
  options: ScenarioOptions = {},
): void {
  const offices: Ticketing[] = [];
  const small: Feature = {
    ...theatre,
    services(shared) {
      offices.push(
        new Ticketing(
          shared.ledger,
          { ...ticketingLimits, holdsMax: 256, outageUs: Infinity },
          shared.extensions,
        ),
      );
      return [ticketingService(offices.at(-1)!)];
    },
    needs: [],
  };
  const features = [accounts, small, ...extensions];
  testKit(defineApplication({ name: "theatre", description: "", module: import.meta.url, features }))(
    (scenario) => {
      const { given, now } = scenario as Scenario;
      given(operator, "CreateAsset", { code: "EUR", decimals: 2 });
      for (const ownerPrincipalId of [1, 2, 3, 4]) given(operator, "OpenAccount", { ownerPrincipalId });
      for (const accountId of [2, 3]) given(operator, "Deposit", { accountId, assetId: 1, amount: 100_000 });
      given(operator, "BuildChart", { chartId: 1, name: "Hall", plan });
      const prices = [
        [1, 1_000],
        [1, 500],
        [2, 400],
        [3, 3_000],
      ].map(([category, price]) => ({ category, price }));
      for (const showId of [7, 8]) {
        given(operator, "CreateShow", {
          showId,
          chartId: 1,
          assetId: 1,
          payeeAccountId: 1,
          name: "Hamlet",
          onSaleAt: 0,
          startsAt: now + showId * 86_400_000_000,
          holdDurationUs: 600_000_000,
          extensionUs: 60_000_000,
          accountSeatsMax: 30,
          feePpm: 100_000,
          taxPpm: 70_000,
          prices,
        });
      }
      body(withEmptyFields(scenario as Scenario), offices.at(-1)!);
    },
    options,
  );
}

/** Number of the product that `addParking` adds. */
export const PARKING = 9;

/** Gives a show a product, which takes a place from a quota of its own. */
export function addParking({ given }: Scenario, showId: number): void {
  const reply = given(operator, "SetQuota", { showId, name: "Car park", capacity: 10 });
  const { sectionNumber } = reply as unknown as { sectionNumber: number };
  const flags = { isStaffOnly: false, isRequired: false, isWithdrawn: false };
  given(operator, "SetProduct", {
    showId,
    name: "Parking",
    price: 400,
    ...flags,
    quotas: [{ sectionNumber }],
  });
}

/** Lets requests leave out lists and texts, as JSON may. */
function withEmptyFields(scenario: Scenario): Scenario {
  const requests: Contract["queries"] = { ...ticketingContract.commands, ...ticketingContract.queries };
  const empty: Readonly<Record<string, unknown>> = { group: [], utf8: "" };
  const filling =
    (method: "given" | "when" | "ask") =>
    (caller: typeof operator, name: string, fields: object = {}) => {
      const lacking = Object.entries(requests[name]?.fields ?? {}).filter(([, { kind }]) => kind in empty);
      const defaults = Object.fromEntries(lacking.map(([field, { kind }]) => [field, empty[kind]]));
      return scenario[method](caller, name, { ...defaults, ...fields });
    };
  return Object.assign(Object.create(scenario) as Scenario, {
    given: filling("given"),
    when: filling("when"),
    ask: filling("ask"),
  });
}

export const captured = { paymentId: 1, outcome: PaymentOutcome.Captured, reference: "r" };

export const named = (name: string) => ({ name, doc: "For tests.", module: import.meta.url });
