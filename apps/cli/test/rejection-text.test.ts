import { expect, test } from "vitest";
import { LockstepError } from "@lockstep/gateway/client";
import { refusalText } from "../output/rejection-text.ts";

test("a refusal begins with its code, and goes on with what helps at a terminal", () => {
  const detail = "Order 17 is already closed.";
  const refused = LockstepError.from({ status: 422, code: "ORDER_CLOSED", detail, value: 17 });
  expect(refusalText(refused)).toBe("ORDER_CLOSED: Order 17 is already closed.");
  const unsigned = LockstepError.from({
    status: 401,
    code: "SIGNATURE_MISSING",
    detail: "Send X-Lockstep-Signature.",
  });
  expect(refusalText(unsigned)).toContain("--key-file FILE");
  expect(refusalText(new LockstepError("UNREACHABLE", "no answer from http://node:8080"))).toBe(
    "UNREACHABLE: no answer from http://node:8080",
  );
});
