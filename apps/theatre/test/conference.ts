import { QuestionKind } from "@lockstep/domain/ticketing/ticketing-messages";
import type { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import type { Feature } from "@lockstep/host/features";
import type { Caller } from "@lockstep/test-kit/step";
import type { ScenarioOptions } from "@lockstep/test-kit/test-kit";
import { ann, inTheatre, operator, type Scenario } from "./extended-office.ts";

export const HOUR_US = 3_600_000_000;
export const showId = 20;
export const [SATURDAY, SUNDAY, EARLY, SMALL, LARGE, RUST] = [1, 2, 3, 4, 5, 6];
export const [EARLY_BIRD, PASS, DAY, SHIRT, WORKSHOP] = [9, 10, 11, 12, 13];

export const sections = (...numbers: number[]): object[] =>
  numbers.map((sectionNumber) => ({ sectionNumber }));
export const needing = (...numbers: number[]): object[] =>
  numbers.map((productNumber) => ({ productNumber }));
export const line = (productNumber: number, ticketCount: number = 1, ...addOns: object[]): object => ({
  productNumber,
  ticketCount,
  addOns,
});
export const shirt = { productNumber: SHIRT, sectionNumber: SMALL };
export const workshop = { productNumber: WORKSHOP };
export const nameQuestion = { kind: QuestionKind.Name, isRequired: false, label: "Name", choices: "" };

const bothDays = [SATURDAY, SUNDAY];
const PRODUCTS: Readonly<Record<number, object>> = {
  [EARLY_BIRD]: {
    name: "Early bird student",
    price: 70_00,
    quotas: sections(...bothDays, EARLY),
    questions: [nameQuestion],
  },
  [PASS]: { name: "Pass", price: 107_00, quotas: sections(...bothDays), questions: [nameQuestion] },
  [DAY]: { name: "Day ticket", price: 60_00, options: sections(...bothDays) },
  [SHIRT]: {
    name: "T-shirt",
    price: 11_90,
    taxPpm: 190_000,
    options: sections(SMALL, LARGE),
    needs: needing(EARLY_BIRD, PASS, DAY),
  },
  [WORKSHOP]: {
    name: "Workshop",
    price: 0,
    quotas: sections(RUST),
    needs: needing(EARLY_BIRD, PASS),
    countMax: 1,
  },
};

/**
 * A conference with a tax of 7 % that begins in 100 hours. Each day has 6 places, and is open for 10 hours. There are 2 early
 * birds, 2 shirts of each size, and 2 places in a workshop in the third hour.
 */
export class Conference {
  readonly startsAt: number;

  constructor(
    readonly play: Scenario,
    readonly ticketing: Ticketing,
  ) {
    const startsAt = (this.startsAt = play.now + 100 * HOUR_US);
    const terms = {
      chartId: 0,
      assetId: 1,
      payeeAccountId: 1,
      onSaleAt: 0,
      holdDurationUs: 600_000_000,
      extensionUs: 0,
    };
    play.given(operator, "CreateShow", {
      ...terms,
      showId,
      startsAt,
      name: "Conference",
      accountSeatsMax: 6,
      taxPpm: 70_000,
    });
    const open = (from: number, to: number): object => ({
      opensAt: startsAt + from * HOUR_US,
      closesAt: startsAt + to * HOUR_US,
    });
    for (const quota of [
      { name: "Saturday", capacity: 6, ...open(0, 10) },
      { name: "Sunday", capacity: 6, ...open(24, 34) },
      ...["Early birds", "S", "L"].map((name) => ({ name, capacity: 2 })),
      { name: "Rust", capacity: 2, ...open(2, 3) },
    ]) {
      play.given(operator, "SetQuota", { showId, ...quota });
    }
    for (const product of Object.values(PRODUCTS)) this.add(product).expect("ProductStored");
  }

  add(terms: object, caller: Caller = operator): Outcome {
    return this.play.when(caller, "SetProduct", {
      showId,
      isStaffOnly: false,
      isRequired: false,
      isWithdrawn: false,
      ...terms,
    });
  }

  change(productNumber: number, changes: object): Outcome {
    return this.add({ ...PRODUCTS[productNumber], productNumber, ...changes });
  }

  hold(caller: Caller, ...lines: object[]): Outcome {
    return this.play.when(caller, "HoldProducts", { showId, accountId: caller.principalId, lines });
  }

  /** Ann buys from her account. Tickets are numbered from 1, with the add-ons of each purchase last. */
  buy(...lines: object[]): Outcome {
    const { holdId } = this.hold(ann, ...lines).expect("HoldPlaced").reply as unknown as { holdId: number };
    return this.play.when(ann, "BuyHold", { holdId }).expect("HoldBought");
  }

  /** The free places of each quota. */
  get free(): number[] {
    const { quotas } = this.play.ask(ann, "Products", { showId }).reply as unknown as {
      quotas: { freeCount: number }[];
    };
    return quotas.map(({ freeCount }) => freeCount);
  }
}

type Outcome = ReturnType<Scenario["when"]>;

export function atConference(
  body: (conference: Conference, scenario: Scenario) => void,
  extensions: readonly Feature[] = [],
  options: ScenarioOptions = {},
): void {
  inTheatre(
    extensions,
    (scenario, ticketing) => body(new Conference(scenario, ticketing), scenario),
    options,
  );
}
