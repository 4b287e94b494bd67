import { expect, test } from "vitest";
import { FrameReader } from "../codec/frame-reader.ts";
import { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { Envelope } from "../session/envelope.ts";
import { SessionOutbox } from "../session/outbox.ts";

interface Begun {
  readonly outbox: SessionOutbox;
  /** Number of reports in each record, and its place of account 2. */
  readonly records: string[];
  /** Waits until the outbox has nothing to do. @returns the types of the messages that it has sent since the last call */
  readonly sent: () => Promise<string>;
}

/** @param refusal error with which the log answers all records behind the first one */
function begun(earlierCount: number, refusal?: Error): Begun {
  const records: string[] = [];
  let types = "";
  const outbox: SessionOutbox = new SessionOutbox({
    log: {
      begin: { nextTargetSeqNum: 1, nextSenderSeqNum: 1, places: new Map([[2, "1.0"]]) },
      nowMs: () => 0,
      series: 0,
      keptBytes: 0,
      record: async ({ places }, reports) => {
        if (records.push(`${reports?.length} ${places.get(2)}`) > 1 && refusal) throw refusal;
      },
    },
    envelope: new Envelope([[Tag.SenderCompID, "LOCKSTEP"]]),
    accountIds: [2],
    earlier: Array.from({ length: earlierCount }, () => ({
      number: 1,
      orderId: "0",
      isOpen: false,
      text: "",
    })),
    sentBetween: async () => [],
    drained: async () => undefined,
    write: (text) => {
      for (const each of new FrameReader().push(Buffer.from(text))) types += FixMessage.parse(each).type;
    },
    firstUnanswered: () => 1,
    onFailed: ({ message }) => outbox.logOut(message, () => undefined),
  });
  const sent = async (): Promise<string> => {
    types = "";
    for (let turn = 0; turn < 10; turn++) await new Promise(setImmediate);
    return types;
  };
  return { outbox, records, sent };
}

/** Adds the reports of one event. */
function report(outbox: SessionOutbox, place: string, count = 1): void {
  outbox.together(() => {
    for (let nth = 0; nth < count; nth++) outbox.send("8", [], {});
    outbox.notePlace(2, place);
  });
}

test("new reports wait until the client has confirmed those of its last connection, and heartbeats pass them", async () => {
  const { outbox, sent } = begun(500);
  report(outbox, "2.0");
  outbox.send("0", []);
  expect(await sent()).toBe("01");
  outbox.confirm("reports-500");
  expect(await sent()).toBe("8");
});

test("the question is asked again when a gap fill has replaced it", async () => {
  const { outbox, sent } = begun(500);
  report(outbox, "2.0");
  expect(await sent()).toBe("1");
  outbox.resend(1, 0);
  expect(await sent()).toBe("41");
});

test("the reports of one event are in one record with its place", async () => {
  const { outbox, records, sent } = begun(0);
  for (let position = 1; position <= 100; position++) report(outbox, `${position}.0`, 3);
  await sent();
  expect(records).toEqual(["201 67.0", "99 100.0"]);
});

test("after a record without an answer, no further one follows that could skip its reports", async () => {
  const { outbox, records, sent } = begun(0, new Error("no answer"));
  report(outbox, "2.0");
  await sent();
  report(outbox, "3.0");
  expect(await sent()).toBe("5");
  report(outbox, "4.0");
  await outbox.close();
  expect(records).toEqual(["1 2.0", "1 3.0"]);
});
