import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { expect, test } from "vitest";
import { SignedWriteAnswer } from "../access/signed-write.ts";
import { Outcome } from "../cluster-port.ts";

const { IDEMPOTENCY_TABLE_FULL, SESSIONS_FULL } = SystemRejection;

test.each([
  ["a reply without fields is passed on", [0, 1, 100, 1], "answered"],
  ["a service's field is no rejection code", [2, 1, 100, 1, IDEMPOTENCY_TABLE_FULL], "answered"],
  ["another rejection is passed on", [2, 1, SYSTEM_SCHEMA_ID, 1, SESSIONS_FULL], "answered"],
  ["a full table of keys sends it again", [2, 1, SYSTEM_SCHEMA_ID, 1, IDEMPOTENCY_TABLE_FULL], "sent again"],
])("after a signed write, %s", (_what, words, expected) => {
  const seen: string[] = [];
  const answer = new SignedWriteAnswer({ onAnswer: () => void seen.push("answered") }, () =>
    seen.push("sent again"),
  );
  answer.onAnswer(Outcome.Replied, new Uint8Array(Uint16Array.from(words).buffer), 1);
  expect(seen).toEqual([expected]);
});
