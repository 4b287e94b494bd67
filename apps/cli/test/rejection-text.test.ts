import { expect, test } from "vitest";
import { LockstepError } from "@lockstep/gateway/client";
import { refusalText, rejectionText } from "../output/rejection-text.ts";

const units = {
  price: (ticks: number) => `${ticks / 100} USD`,
  quantity: (lots: number) => `${lots / 10} BTC`,
  amount: (minorUnits: number) => `${minorUnits / 100} EUR`,
};

test.each([
  ["the order is closed; value is the id", 17, "the order is closed (the id: 17)"],
  ["too far; value is the nearest price allowed", 11_000, "too far (the nearest price allowed: 110 USD)"],
  [
    "the quantity is below the minimum; value is the bound",
    5,
    "the quantity is below the minimum (the bound: 0.5 BTC)",
  ],
  ["too little; value is what is free, in minor units", 250, "too little (what is free: 2.5 EUR)"],
  [
    "closed; value is when it opens, in microseconds since 1970, if that is known",
    1_769_851_800_000_000,
    "closed (when it opens, if that is known: 2026-01-31T09:30:00.000Z)",
  ],
  [
    "the time is too long; value is the bound, in microseconds",
    86_400_000_000,
    "the time is too long (the bound, in microseconds: 86400000000)",
  ],
  ["the caller may not do this", undefined, "the caller may not do this"],
])("a rejection with %j and the value %s is told as %j", (documented, value, told) => {
  expect(rejectionText(`The request was rejected: ${documented}.`, value, units)).toBe(told);
});

test("an error that is no service's rejection stays as the gateway wrote it", () => {
  const detail = "No node leads at present. Nothing was applied.";
  expect(rejectionText(detail, undefined)).toBe(detail);
  expect(rejectionText(detail, 4)).toBe(`${detail} (4)`);
});

test("a refusal begins with its code, and goes on with what helps at a terminal", () => {
  const detail = "The request was rejected: the order is closed; value is the id.";
  const refused = LockstepError.from({ status: 422, code: "ORDER_CLOSED", detail, value: 17 });
  expect(refusalText(refused)).toBe("ORDER_CLOSED: the order is closed (the id: 17)");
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
