import { expect, test } from "vitest";
import { LockstepError } from "../../client/index.ts";
import { orderRefusal } from "../../page/trade/ticket/order-refusal.ts";

test("an order without an answer is not to be sent again unseen", () => {
  const lost = new LockstepError(
    "OUTCOME_UNKNOWN",
    "No answer came in time: the command may have been applied.",
  );
  expect(orderRefusal(lost)).toMatch(/^The request timed out\. Check your orders and fills before /);
});

test("a rejection is shown as the gateway wrote it", () => {
  const detail = "Order 7 is already closed.";
  expect(orderRefusal(LockstepError.from({ code: "ORDER_CLOSED", detail, value: 7 }))).toBe(detail);
});
