import { expect, test } from "vitest";
import { writeTime } from "../codec/fix-time.ts";
import { FixMessage } from "../codec/message.ts";
import { RequestIdentities } from "../orders/request-identities.ts";
import { dayOf } from "../session/schedule.ts";

const NOW_MS = 1_767_225_600_000;
const log = { series: 5, lostMs: 0, recordedTargetSeqNum: 7, recordedUs: 0, nowMs: () => NOW_MS };

function repeated(sequence: number, ageMs = 0): FixMessage {
  const fields = [
    "8=FIX.4.4",
    "9=0",
    "35=D",
    `34=${sequence}`,
    "43=Y",
    `122=${writeTime(NOW_MS - ageMs)}`,
    "10=000",
  ];
  return FixMessage.parse(`${fields.join("\x01")}\x01`);
}

test("a request is numbered by its MsgSeqNum, and acknowledges those that the log has recorded as answered", () => {
  const sequence = { session: "fix/0000000000000005", number: 9, acknowledged: 6 };
  expect(new RequestIdentities("A/B", log).of(repeated(9))).toEqual({ sequence });
});

// @before access 4
test("a session from before version 4 keeps its idempotency keys", () => {
  const identities = new RequestIdentities("A/B", { ...log, series: 0 });
  expect(identities.of(repeated(9))).toEqual({ idempotencyKey: `fix/A/B/9/${NOW_MS}` });
});

test.each([
  ["four minutes old", 240_000, 0, false],
  ["six minutes old", 360_000, 0, true],
  ["older than the loss of a session", 20_000, NOW_MS - 10_000, true],
  ["newer than that loss, by any clock", 20_000, NOW_MS - 150_000, false],
])("a repeated request that is %s is stale or not", (_, ageMs, lostMs, isStale) => {
  expect(new RequestIdentities("A/B", { ...log, lostMs }).isStale(repeated(9, ageMs))).toBe(isStale);
});

test("a repeated request from before the daily reset is stale, however recent it is", () => {
  const { beganMs } = dayOf(NOW_MS - 5_000, (NOW_MS - 10_000) % 86_400_000);
  const identities = new RequestIdentities("A/B", log, beganMs);
  expect([11_000, 9_000].map((ageMs) => identities.isStale(repeated(9, ageMs)))).toEqual([true, false]);
});
