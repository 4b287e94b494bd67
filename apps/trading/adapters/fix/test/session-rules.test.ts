import { describe, expect, test } from "vitest";
import { writeTime } from "../codec/fix-time.ts";
import { type Field, FixMessage, NO_TAG, writeMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { SessionRules, type Step } from "../session/session-rules.ts";

const NOW = Date.UTC(2026, 11, 21);
const begin = (expected = 5): SessionRules =>
  new SessionRules({ client: "FUND", gateway: "LOCKSTEP", heartbeatMs: 30_000, expected }, NOW);

function message(
  type: string,
  sequence: number,
  fields: readonly Field[] = [],
  header: readonly Field[] = [],
): FixMessage {
  const usual: Field[] = [
    [Tag.SenderCompID, "FUND"],
    [Tag.TargetCompID, "LOCKSTEP"],
    [Tag.MsgSeqNum, String(sequence)],
    [Tag.SendingTime, writeTime(NOW)],
  ];
  const isOwn = (tag: number): boolean => header.some(([other]) => other === tag);
  const given = header.filter(([, value]) => value !== "");
  return FixMessage.parse(
    writeMessage([[Tag.MsgType, type], ...usual.filter(([tag]) => !isOwn(tag)), ...given, ...fields]),
  );
}

/** Describes steps in a line each: what is sent, with the fields that matter. */
function told(steps: readonly Step[]): string[] {
  const shown: readonly number[] = [
    Tag.BeginSeqNo,
    Tag.EndSeqNo,
    Tag.TestReqID,
    Tag.SessionRejectReason,
    Tag.RefTagID,
  ];
  return steps.map((step) => {
    switch (step.do) {
      case "send":
        return [
          step.type,
          ...step.fields.filter(([tag]) => shown.includes(tag)).map((field) => field.join("=")),
        ].join(" ");
      case "deliver":
        return `deliver ${step.message.sequence}`;
      case "resend":
        return `resend ${step.from} to ${step.to}`;
      case "confirm":
        return `confirm ${step.testId}`;
      case "end":
        return `end: ${step.text}`;
    }
  });
}

const status = (sequence: number, header: readonly Field[] = []): FixMessage =>
  message(
    "H",
    sequence,
    [
      [Tag.ClOrdID, "1"],
      [Tag.Symbol, "A"],
      [Tag.Side, "1"],
    ],
    header,
  );
const repeated: readonly Field[] = [
  [Tag.PossDupFlag, "Y"],
  [Tag.OrigSendingTime, writeTime(NOW)],
];

const gapFill = (from: number, next: number): FixMessage =>
  message(
    "4",
    from,
    [
      [Tag.GapFillFlag, "Y"],
      [Tag.NewSeqNo, String(next)],
    ],
    repeated,
  );

test("messages are delivered once and in order; missing ones are requested once", () => {
  const rules = begin();
  expect(told(rules.receive(status(5), NOW))).toEqual(["deliver 5"]);
  expect(told(rules.receive(status(8), NOW))).toEqual(["2 7=6 16=0"]);
  expect(told(rules.receive(status(9), NOW))).toEqual([]);
  expect(told(rules.receive(status(6, repeated), NOW))).toEqual(["deliver 6"]);
  expect(told(rules.receive(status(7, repeated), NOW))).toEqual(["deliver 7", "deliver 8", "deliver 9"]);
  expect(told(rules.receive(status(8, repeated), NOW))).toEqual([]);
  expect(told(rules.receive(status(10), NOW))).toEqual(["deliver 10"]);
});

test("a heartbeat confirms reports while messages are missing, because the client never repeats it", () => {
  const confirmation = message("0", 7, [[Tag.TestReqID, "reports-100"]]);
  const rules = begin();
  expect(rules.receive(confirmation, NOW)[0]).toEqual({ do: "confirm", testId: "reports-100" });
  expect(told(rules.receive(gapFill(5, 8), NOW))).toEqual([]);
});

test("a message that the client does not repeat is not delivered", () => {
  const rules = begin();
  rules.receive(status(7), NOW);
  rules.receive(status(8), NOW);
  expect(told(rules.receive(gapFill(5, 8), NOW))).toEqual(["deliver 8"]);
});

test("messages that wait for a missing one take little memory; the client repeats the others", () => {
  const rules = begin();
  const long = (sequence: number): FixMessage =>
    message("1", sequence, [[Tag.TestReqID, "x".repeat(60_000)]]);
  for (let sequence = 6; sequence < 100; sequence++) rules.receive(long(sequence), NOW);
  const handled = rules.receive(status(5), NOW);
  expect(handled.length).toBeGreaterThan(10);
  expect(handled.length).toBeLessThan(20);
  expect(rules.expected).toBe(5 + handled.length);
});

test("a number that is too low ends the session, unless the message is marked as repeated", () => {
  expect(told(begin().receive(status(4), NOW))).toEqual([
    "end: MsgSeqNum too low, expecting 5 but received 4",
  ]);
  expect(told(begin().receive(status(4, [[Tag.PossDupFlag, "Y"]]), NOW))).toEqual(["3 371=122 373=1"]);
});

test("a repeated message cannot be older than its first sending", () => {
  const later: Field[] = [
    [Tag.PossDupFlag, "Y"],
    [Tag.OrigSendingTime, writeTime(NOW + 10_000)],
  ];
  expect(told(begin().receive(status(4, later), NOW))).toEqual([
    "3 371=122 373=10",
    "end: OrigSendingTime is later than SendingTime",
  ]);
});

test("a ResendRequest is answered before the own one is sent, or both sides would wait", () => {
  const request = message("2", 9, [
    [Tag.BeginSeqNo, "3"],
    [Tag.EndSeqNo, "0"],
  ]);
  expect(told(begin().receive(request, NOW))).toEqual(["resend 3 to 0", "2 7=5 16=0"]);
});

test("SequenceReset only goes forward", () => {
  const rules = begin();
  expect(told(rules.receive(message("4", 1, [[Tag.NewSeqNo, "20"]]), NOW))).toEqual([]);
  expect(rules.expected).toBe(20);
  expect(told(rules.receive(message("4", 1, [[Tag.NewSeqNo, "10"]]), NOW))).toEqual(["3 371=36 373=5"]);
});

test("silence leads to a heartbeat, a TestRequest and the end", () => {
  const rules = begin();
  expect(told(rules.tick(NOW + 29_000))).toEqual([]);
  expect(told(rules.tick(NOW + 30_000))).toEqual(["0"]);
  rules.noteSent(NOW + 30_000);
  expect(told(rules.tick(NOW + 36_000))).toEqual([`1 112=${NOW + 36_000}`]);
  expect(told(rules.tick(NOW + 37_000))).toEqual([]);
  expect(told(rules.tick(NOW + 72_000))).toEqual(["end: no message arrived for two heartbeat intervals"]);
  expect(told(begin().receive(message("1", 5, [[Tag.TestReqID, "are you there"]]), NOW))).toEqual([
    "0 112=are you there",
  ]);
});

describe("a malformed message is rejected with the standard's reason, and the next one is read", () => {
  const limit: Field[] = [
    [Tag.ClOrdID, "1"],
    [Tag.Symbol, "A"],
    [Tag.Side, "1"],
  ];
  test.each<[string, Field[], string]>([
    ["an unknown tag", [...limit, [4_999, "x"]], "3 371=4999 373=0"],
    ["a tag that is no positive number", [...limit, [0, "x"]], "3 371=0 373=0"],
    ["a tag of another message", [...limit, [Tag.AvgPx, "1"]], "3 371=6 373=2"],
    ["a missing tag", limit.slice(1), "3 371=11 373=1"],
    ["a tag without a value", [[Tag.ClOrdID, ""], ...limit.slice(1)], "3 371=11 373=4"],
    ["a tag that appears twice", [...limit, [Tag.Side, "1"]], "3 371=54 373=13"],
    ["a value that the field does not have", [...limit.slice(0, 2), [Tag.Side, "Z"]], "3 371=54 373=5"],
    ["a header field in the body", [...limit, [Tag.SenderSubID, "1"]], "3 371=50 373=14"],
    ["a field without a tag", [...limit, [NO_TAG, "x"]], "3 373=0"],
  ])("%s", (_, fields, rejection) => {
    const rules = begin();
    expect(told(rules.receive(message("H", 5, fields), NOW))).toEqual([rejection]);
    expect(told(rules.receive(status(6), NOW))).toEqual(["deliver 6"]);
  });

  test("a group with another number of entries", () => {
    const fields: Field[] = [
      [Tag.MDReqID, "1"],
      [Tag.SubscriptionRequestType, "0"],
      [Tag.MarketDepth, "0"],
      [Tag.NoMDEntryTypes, "2"],
      [Tag.MDEntryType, "0"],
      [Tag.NoRelatedSym, "1"],
      [Tag.Symbol, "A"],
    ];
    expect(told(begin().receive(message("V", 5, fields), NOW))).toEqual(["3 371=267 373=16"]);
  });

  test("a message type that FIX 4.4 does not have", () => {
    expect(told(begin().receive(message("ZZ", 5), NOW))).toEqual(["3 371=35 373=11"]);
  });
});

test("a message without a CompID is rejected, and the session goes on", () => {
  const rules = begin();
  expect(told(rules.receive(status(5, [[Tag.TargetCompID, ""]]), NOW))).toEqual(["3 371=56 373=1"]);
  expect(told(rules.receive(status(6), NOW))).toEqual(["deliver 6"]);
});

test("a message of another version of FIX ends the session", () => {
  const { fields } = status(5);
  const older = new FixMessage([[Tag.BeginString, "FIX.4.2"], ...fields.slice(1)]);
  expect(told(begin().receive(older, NOW))).toEqual(["end: BeginString must be FIX.4.4"]);
});

test.each<[string, Field, string]>([
  ["another sender", [Tag.SenderCompID, "OTHER"], "3 371=49 373=9"],
  ["another receiver", [Tag.TargetCompID, "OTHER"], "3 371=56 373=9"],
  ["a clock that is wrong by minutes", [Tag.SendingTime, writeTime(NOW - 300_000)], "3 371=52 373=10"],
  ["no number", [Tag.MsgSeqNum, ""], "3 371=34 373=1"],
])("a message with %s ends the session", (_, header, rejection) => {
  expect(told(begin().receive(status(5, [header]), NOW))).toEqual([
    rejection,
    expect.stringMatching(/^end: /),
  ]);
});
