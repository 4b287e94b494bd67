import { expect, test } from "vitest";
import { evolve, isClosed, type LivingOrder, type OrderEvent, stateAfter } from "../order-life.ts";

const orderId = "7";
const accepted = { event: "order-accepted", body: { orderId, priceTicks: 100, quantityLots: 5 } };

function lifeOf(...events: OrderEvent[]): LivingOrder | undefined {
  return events.reduce<LivingOrder | undefined>(evolve, undefined);
}

test("an order is followed from its acceptance to its last fill", () => {
  const amended = {
    event: "order-amended",
    body: { orderId, priceTicks: 101, quantityLots: 4, remainingLots: 4 },
  };
  const fillOf = (quantityLots: number, remainingLots: number): OrderEvent => ({
    event: "order-filled",
    body: { orderId, quantityLots, remainingLots, quoteAmount: 101 * quantityLots, feeAmount: 1 },
  });
  const [part, rest] = [fillOf(1, 3), fillOf(3, 0)];
  const open = { orderId, priceTicks: 101, quantityLots: 4, executedLots: 1, remainingLots: 3 };
  expect(lifeOf(accepted, amended, part)).toEqual({
    ...open,
    status: "partlyFilled",
    quoteAmount: 101,
    feeAmount: 1,
  });
  const filled = lifeOf(accepted, amended, part, rest)!;
  expect(filled).toEqual({
    ...open,
    status: "filled",
    executedLots: 4,
    remainingLots: 0,
    quoteAmount: 404,
    feeAmount: 2,
  });
  expect(isClosed(filled)).toBe(true);
});

test("a cancelled order keeps the quantity that was open, and has the reason", () => {
  const cancelled = { event: "order-cancelled", body: { orderId, reason: "requested" } };
  expect(lifeOf(accepted, cancelled)).toMatchObject({
    status: "cancelled",
    reason: "requested",
    remainingLots: 5,
  });
});

test("a waiting order opens when it is triggered", () => {
  const waits = { event: "order-waits", body: { orderId, trigger: "stop" } };
  expect(lifeOf(accepted, waits)).toMatchObject({ status: "waiting", trigger: "stop" });
  expect(lifeOf(accepted, waits, { event: "order-triggered", body: { orderId } })).toMatchObject({
    status: "open",
  });
});

test("an event without an effect on the order leaves it as it is, and none begins an order but its acceptance", () => {
  const order = lifeOf(accepted);
  expect(evolve(order, { event: "order-of-a-newer-version", body: { orderId } })).toBe(order);
  expect(lifeOf({ event: "order-expired", body: { orderId } })).toBeUndefined();
});

test("a waiting market order still has no price after an amendment", () => {
  const market = { event: "order-accepted", body: { orderId, quantityLots: 5 } };
  const body = { orderId, priceTicks: 0, quantityLots: 4, remainingLots: 4 };
  expect(lifeOf(market, { event: "order-amended", body })).toEqual({
    orderId,
    status: "open",
    quantityLots: 4,
    executedLots: 0,
    remainingLots: 4,
    quoteAmount: 0,
    feeAmount: 0,
  });
});

test("an event with all terms removes those that it lacks, and an older one leaves them", () => {
  const terms = { triggerSide: "buy", expiresAtUs: 9 };
  const stop = { ...accepted, body: { ...accepted.body, ...terms } };
  const older = { event: "order-amended", body: { orderId, quantityLots: 4, remainingLots: 4 } };
  expect(lifeOf(stop, older)).toMatchObject(terms);
  const whole = { ...older, body: { ...older.body, executedLots: 0, expiresAtUs: 10 } };
  expect(lifeOf(stop, whole)).toMatchObject({ expiresAtUs: 10, priceTicks: 100 });
  expect(lifeOf(stop, whole)).not.toHaveProperty("triggerSide");
});

test("a single event tells the state of its order, and an older one as much as it can", () => {
  const fill = { event: "order-filled", body: { orderId, quantityLots: 1, remainingLots: 3 } };
  expect(stateAfter(fill)).toEqual({ status: "partlyFilled", remainingLots: 3 });
  expect(stateAfter({ ...fill, body: { ...fill.body, executedLots: 2 } }).executedLots).toBe(2);
  expect(stateAfter({ event: "order-cancelled", body: { orderId } })).toEqual({
    status: "cancelled",
    remainingLots: 0,
  });
  expect(stateAfter({ event: "order-triggered", body: { orderId } })).toEqual({});
  expect(
    stateAfter({ event: "order-amended", body: { orderId, quantityLots: 5, remainingLots: 3 } }),
  ).toEqual({
    status: "partlyFilled",
    executedLots: 2,
    remainingLots: 3,
  });
});
