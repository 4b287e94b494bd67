import { checkLinearizability } from "@lockstep/test-kit/checkers/linearizability/linearizability";
import type { Operation } from "@lockstep/test-kit/checkers/operation";
import type { SequentialModel } from "@lockstep/test-kit/checkers/linearizability/sequential-model";
import { draws } from "../../framework/testing/test/checkers/drawn-histories.ts";
import { BoxOfficeHost, customer, payee } from "../../../domain/ticketing/test/ticketing-host.ts";
import { chartCommands } from "@lockstep/domain/ticketing/halls/hall-plan";
import { SeatState as SeatStateCode } from "@lockstep/domain/ticketing/ticketing-messages";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type SeatInput, seatMapModel, type SeatOutput } from "../testing/models/seat-map-model.ts";
import { type Drawn, record, type Step } from "../../framework/testing/test/checkers/recorded-draws.ts";
import { EXTERNAL_ACCOUNT } from "@lockstep/domain/accounts/accounts";

/** Compares the model of a seat map with the real ticket office: a mistake on either side appears in a history. */
const SEATS = 8;
const HOLD_DURATION_US = 1_000;
const bounds = { stepsMax: 200_000 };

const seatChoice = fc.record({
  kind: fc.constantFrom("hold", "hold", "hold", "release", "buy", "map"),
  seats: fc.uniqueArray(fc.nat(SEATS - 1), { minLength: 1, maxLength: 3 }),
  customer: fc.constantFrom(2, 3),
  ago: fc.nat(3),
  waitUs: fc.constantFrom(0, 0, 0, HOLD_DURATION_US / 2),
});
type SeatChoice = typeof seatChoice extends fc.Arbitrary<infer Choice> ? Choice : never;

test.each([
  { holdsTimeOut: false, name: "while no hold times out" },
  { holdsTimeOut: true, name: "when holds time out" },
])(
  "what the box office answers is linearizable in the model of the seat map $name",
  async ({ holdsTimeOut }) => {
    const kinds = new Set<string>();
    const model = seatMapModel(SEATS, { holdsTimeOut });
    await fc.assert(
      fc.property(draws(seatChoice, { lengthMax: 50, spread: 2 }), (drawn) => {
        const operations = recordSeats(drawn, holdsTimeOut);
        for (const { reply } of operations) kinds.add(reply?.output.kind ?? "unknown");
        expect(checkLinearizability(model, operations, bounds).verdict).toBe("linearizable");
      }),
      { numRuns: 25, seed: 4 },
    );
    expect([...kinds].sort()).toEqual(["done", "held", "map", "taken", "unknown"]);
  },
);

test("a hold that timed out is not explained where no hold may", () => {
  const hold = (seats: number[]): SeatInput => ({ kind: "hold", section: "1", seats });
  const history = told<SeatInput, SeatOutput>(
    [hold([1, 2]), { kind: "held", holdId: 1 }],
    [hold([2, 3]), { kind: "held", holdId: 2 }],
  );
  const verdictOf = (holdsTimeOut: boolean) =>
    checkLinearizability(seatMapModel(SEATS, { holdsTimeOut }), history, bounds).verdict;
  expect(verdictOf(true)).toBe("linearizable");
  expect(verdictOf(false)).toBe("not linearizable");
});

test.each<{ name: string; history: [SeatInput, SeatOutput][] }>([
  {
    name: "a seat sold twice",
    history: [
      [
        { kind: "hold", section: "1", seats: [1] },
        { kind: "held", holdId: 1 },
      ],
      [{ kind: "buy", section: "1", holdId: 1 }, { kind: "done" }],
      [
        { kind: "hold", section: "1", seats: [1] },
        { kind: "held", holdId: 2 },
      ],
    ],
  },
  {
    name: "a hold id given twice",
    history: [
      [
        { kind: "hold", section: "1", seats: [1] },
        { kind: "held", holdId: 1 },
      ],
      [
        { kind: "hold", section: "1", seats: [2] },
        { kind: "held", holdId: 1 },
      ],
    ],
  },
  {
    name: "a seat refused that nobody has",
    history: [[{ kind: "hold", section: "1", seats: [1] }, { kind: "taken" }]],
  },
  {
    name: "a hold bought that was released",
    history: [
      [
        { kind: "hold", section: "1", seats: [1] },
        { kind: "held", holdId: 1 },
      ],
      [{ kind: "release", section: "1", holdId: 1 }, { kind: "done" }],
      [{ kind: "buy", section: "1", holdId: 1 }, { kind: "done" }],
    ],
  },
  {
    name: "a map that shows half a hold",
    history: [
      [
        { kind: "hold", section: "1", seats: [1, 2] },
        { kind: "held", holdId: 1 },
      ],
      [
        { kind: "map", section: "1" },
        { kind: "map", seats: "fhffffff" },
      ],
    ],
  },
])("the seat map does not have $name", ({ history }) => {
  for (const holdsTimeOut of [true, false]) {
    const model: SequentialModel<readonly string[], SeatInput, SeatOutput> = seatMapModel(SEATS, {
      holdsTimeOut,
    });
    expect(checkLinearizability(model, told(...history), bounds).verdict).toBe("not linearizable");
  }
});

function recordSeats(drawn: Drawn<SeatChoice>, holdsTimeOut: boolean): Operation<SeatInput, SeatOutput>[] {
  const office = openOffice();
  const holds: { readonly holdId: number; readonly owner: number }[] = [];
  const holders: number[] = [];
  return record(drawn, ({ kind, seats, customer: wish, ago, waitUs }): Step<SeatInput, SeatOutput> => {
    const section = "1";
    if (kind === "map") return { input: { kind, section }, perform: () => mapOf(office) };
    const hold = holds.at(-1 - ago);
    if (kind === "hold" || hold === undefined) {
      const perform = (isKnown: boolean): SeatOutput => {
        if (holdsTimeOut) office.advanceTo(office.now + waitUs);
        // A customer's new hold takes seats from her earlier ones, which the model does not know.
        const owner = [wish, 2, 3, 4, 5].find((each) => seats.every((seat) => holders[seat] !== each))!;
        const wanted = { showId: 1, accountId: owner, seats: seats.map((seat) => ({ seat })) };
        const [reply] = office.send("HoldSeats", wanted, customer(owner));
        if (reply!.message === "SeatTaken") return { kind: "taken" };
        const holdId = reply!["holdId"] as number;
        for (const seat of seats) holders[seat] = owner;
        if (isKnown) holds.push({ holdId, owner }); // A client uses only ids that it received.
        return { kind: "held", holdId };
      };
      return { input: { kind: "hold", section, seats }, perform };
    }
    const { holdId } = hold;
    const isBuy = kind === "buy";
    const perform = (): SeatOutput => {
      const [reply] = office.send(isBuy ? "BuyHold" : "ReleaseHold", { holdId }, customer(hold.owner));
      return { kind: reply!.message === (isBuy ? "HoldBought" : "HoldReleased") ? "done" : "taken" };
    };
    return { input: { kind: isBuy ? "buy" : "release", section, holdId }, perform };
  });
}

/** Opens an office with a row of separated seats, so that no choice leaves a single one. */
function openOffice(): BoxOfficeHost {
  const office = new BoxOfficeHost();
  for (const owner of [4, 5]) {
    office.ledger.transfer(EXTERNAL_ACCOUNT, office.ledger.openAccount(owner), 1, 1_000);
  }
  const seats = Array.from({ length: SEATS }, (_, x) => {
    return { label: `${x}`, x, y: 0, category: 1, attributes: 0, besidePrevious: false };
  });
  const sections = [{ name: "Row", rows: [{ name: "A", seats }] }];
  for (const command of chartCommands({ chartId: 1, name: "Hall", focalX: 0, focalY: 0, sections })) {
    office.send(command);
  }
  office.send("CreateShow", {
    showId: 1,
    chartId: 1,
    assetId: 1,
    payeeAccountId: payee,
    onSaleAt: 0,
    holdDurationUs: HOLD_DURATION_US,
    extensionUs: 0,
    accountSeatsMax: 1_000,
    name: "Show",
    prices: [{ category: 1, price: 1 }],
  });
  return office;
}

function mapOf(office: BoxOfficeHost): SeatOutput {
  const letters = { [SeatStateCode.Free]: "f", [SeatStateCode.Held]: "h", [SeatStateCode.Sold]: "s" };
  const [reply] = office.send("SeatMap", { showSectionId: 1_001 });
  const runs = reply!["runs"] as { seatCount: number; state: keyof typeof letters }[];
  return { kind: "map", seats: runs.map((run) => letters[run.state].repeat(run.seatCount)).join("") };
}

/** Records operations one after the other, without overlap. */
function told<Input, Output>(...steps: (readonly [Input, Output])[]): Operation<Input, Output>[] {
  return steps.map(([input, output], i) => {
    return { client: 1, input, calledAt: i, reply: { output, returnedAt: i + 0.5 } };
  });
}
