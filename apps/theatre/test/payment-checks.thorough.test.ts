import { PaymentOutcome } from "@lockstep/domain/ticketing/ticketing-messages";
import { expect, test } from "vitest";
import { captured, inTheatre, operator, type Scenario, seatsOf } from "./extended-office.ts";

function requestPayment({ given }: Scenario, seat: number): void {
  const held: object = given(operator, "HoldSeats", { showId: 7, accountId: 2, seats: seatsOf(seat) });
  given(operator, "RequestPayment", { holdId: (held as { holdId: number }).holdId });
}

function checksAfter(scenario: Scenario, seconds: number): number {
  scenario.after(`${seconds}s`);
  return scenario.effects("CheckPayments").length;
}

const inVersion4 = (play: (scenario: Scenario) => void): void => inTheatre([], play, { version: 4 });

function checkedAfter(scenario: Scenario, seconds: number): unknown[] {
  scenario.after(`${seconds}s`);
  return scenario.effects("CheckPayment").map(({ fields }) => (fields as { paymentId: number }).paymentId);
}

test("each payment has one check at a time, however long another's takes", () => {
  inTheatre([], (scenario) => {
    requestPayment(scenario, 0);
    expect(checkedAfter(scenario, 3)).toEqual([]);
    requestPayment(scenario, 1);
    expect(checkedAfter(scenario, 3)).toEqual([1]);
    expect(checkedAfter(scenario, 60)).toEqual([1, 2]);
    expect(checksAfter(scenario, 1)).toBe(0);
  });
});

test("checks repeat, also after an operator has abandoned one, and the last comes after the outcome", () => {
  inTheatre([], (scenario) => {
    requestPayment(scenario, 0);
    expect(checkedAfter(scenario, 5)).toEqual([1]);
    scenario.effect("CheckPayment").abandon("stuck");
    expect(checkedAfter(scenario, 5)).toEqual([1]);
    scenario.given(operator, "ReportPayment", captured);
    scenario.effect("CheckPayment").succeed({ isWatched: true });
    expect(checkedAfter(scenario, 5)).toEqual([1]);
    scenario.effect("CheckPayment").succeed({ isWatched: true });
    expect(checkedAfter(scenario, 60)).toEqual([]);
  });
});

test("on nodes without a payment service, the pauses double and the checks end", () => {
  inTheatre([], (scenario) => {
    requestPayment(scenario, 0);
    for (let seconds = 5; seconds < 2 * 86_400; seconds *= 2) {
      expect(checkedAfter(scenario, seconds - 1)).toEqual([]);
      expect(checkedAfter(scenario, 1)).toEqual([1]);
      scenario.effect("CheckPayment").succeed({ isWatched: false });
    }
    expect(checkedAfter(scenario, 10 * 86_400)).toEqual([]);
  });
});

// @before ticketing 9
test("payments that are open at the activation of version 5 get their own checks, and the shared one ends", () => {
  inVersion4((scenario) => {
    requestPayment(scenario, 0);
    requestPayment(scenario, 1);
    expect(checksAfter(scenario, 2)).toBe(1);
    scenario.activate(5);
    scenario.effect("CheckPayments").succeed({ isWatched: true });
    expect(checkedAfter(scenario, 5)).toEqual([1, 2]);
    expect(checksAfter(scenario, 10)).toBe(0);
  });
});

// @before ticketing 9
test("version 4: payments that follow each other neither put the check off nor start a second one", () => {
  inVersion4((scenario) => {
    const counts = [0, 1, 2, 3, 4].map((seat) => {
      requestPayment(scenario, seat);
      return checksAfter(scenario, 1);
    });
    expect(counts.slice(1)).toEqual([1, 1, 1, 1]);
  });
});

// @before ticketing 9
test("version 4: checks repeat until the last payment has an outcome, also after an operator has abandoned one", () => {
  inVersion4((scenario) => {
    requestPayment(scenario, 0);
    requestPayment(scenario, 1);
    expect(checksAfter(scenario, 2)).toBe(1);
    scenario.given(operator, "ReportPayment", captured);
    scenario.effect("CheckPayments").abandon("stuck");
    expect(checksAfter(scenario, 2)).toBe(1);
    scenario.effect("CheckPayments").succeed({ isWatched: true });
    expect(checksAfter(scenario, 2)).toBe(1);
    scenario.given(operator, "ReportPayment", { ...captured, paymentId: 2, outcome: PaymentOutcome.Failed });
    scenario.effect("CheckPayments").succeed({ isWatched: true });
    expect(checksAfter(scenario, 10)).toBe(0);
  });
});

// @before ticketing 9
test("version 4: checks do not repeat on nodes without a payment service", () => {
  inVersion4((scenario) => {
    requestPayment(scenario, 0);
    expect(checksAfter(scenario, 2)).toBe(1);
    scenario.effect("CheckPayments").succeed({ isWatched: false });
    expect(checksAfter(scenario, 10)).toBe(0);
  });
});

// @before ticketing 9
test("version 4: a payment that is open at the activation is checked", () => {
  inTheatre(
    [],
    (scenario) => {
      requestPayment(scenario, 0);
      expect(checksAfter(scenario, 10)).toBe(0);
      scenario.activate(4);
      expect(checksAfter(scenario, 2)).toBe(1);
    },
    { version: 3 },
  );
});
