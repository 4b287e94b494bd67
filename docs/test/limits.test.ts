import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { limits } from "@lockstep/cluster/limits";
import { defaultLimits } from "@lockstep/gateway/limits";
import { documentedLimits } from "./documented-limits.ts";

test.each([
  ["Cluster", limits],
  ["Gateway", defaultLimits],
])("the limits under %s are those of the code", (heading, values) => {
  expect(values).toMatchObject(documentedLimits(heading));
});

/** A lone principal gets five sixths of a table. */
const rateOf = (size: number, keptUs: number): number => Math.floor((size * 5) / 6 / (keptUs / 1e6));
const requestRates = {
  "Idempotency keys": rateOf(limits.idempotencyKeysMax, limits.idempotencyKeptUs),
  "Signatures in the log": rateOf(limits.signaturesMax, limits.shortKeyKeptUs),
  "The same with a `recvWindow` above 10 s": rateOf(limits.signaturesMax, limits.mediumKeyKeptUs),
  "Signatures in a gateway": rateOf(
    defaultLimits.signaturesRememberedMax / 2,
    2_000 * defaultLimits.signatureWindowMs,
  ),
};
const replyBytesRate = rateOf(limits.idempotencyBytesMax, limits.idempotencyKeptUs);

test("the rates of tables with a lifetime are those of the code", () => {
  const rows = readFileSync("docs/reference/limits.md", "utf8").matchAll(
    /^\| (.*) \| \d+ s \| ([\d,]+) a second \|/gm,
  );
  expect(
    Object.fromEntries(Array.from(rows, ([, name, rate]) => [name, Number(rate.replaceAll(",", ""))])),
  ).toEqual({
    ...requestRates,
    "Bytes of their replies": replyBytesRate,
    "Client sessions": rateOf(limits.clientSessionsMax, limits.idempotencyKeptUs),
  });
});

test("each of them sustains what one API key may send, even orders with a UUID and two fills", () => {
  const slowest = Math.min(
    ...Object.values(requestRates),
    replyBytesRate / (112 + 2 * 32),
    limits.idempotencyKeysPerSecond,
  );
  expect(slowest).toBeGreaterThanOrEqual(defaultLimits.requestsPerSecondMax);
});
