import { writeDecimal } from "@lockstep/gateway/client/units/decimals";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { readTime, writeTime } from "../codec/fix-time.ts";
import { FrameReader } from "../codec/frame-reader.ts";
import { type Field, FixMessage, writeFields, writeMessage } from "../codec/message.ts";
import { MessageWriter } from "../codec/message-writer.ts";
import { Tag } from "../dictionary/fields.ts";

const heartbeat = writeMessage([
  [Tag.MsgType, "0"],
  [Tag.TestReqID, "hello"],
]);
const bytesOf = (text: string): Buffer => Buffer.from(text, "latin1");

/** Reads a text that arrives in parts of this size. */
function read(text: string, partSize = text.length): { messages: string[]; garbled: number } {
  const reader = new FrameReader();
  const bytes = bytesOf(text);
  const messages: string[] = [];
  for (let at = 0; at < bytes.length; at += partSize) {
    messages.push(...reader.push(bytes.subarray(at, at + partSize)));
  }
  return { messages, garbled: reader.garbledCount };
}

test("a message has its length and checksum as the standard counts them", () => {
  expect(heartbeat.replaceAll("\x01", "|")).toBe("8=FIX.4.4|9=15|35=0|112=hello|10=186|");
});

test("messages come out whole, wherever the stream is cut", () => {
  for (let partSize = 1; partSize <= heartbeat.length; partSize++) {
    expect(read(heartbeat.repeat(3), partSize)).toEqual({
      messages: [heartbeat, heartbeat, heartbeat],
      garbled: 0,
    });
  }
});

test("data may contain separators", () => {
  const data = "a\x0110=000\x01b";
  const text = writeMessage([
    [Tag.MsgType, "A"],
    [Tag.RawDataLength, String(data.length)],
    [Tag.RawData, data],
    [Tag.Username, "x"],
  ]);
  const [found] = read(text).messages;
  expect(FixMessage.parse(found!).get(Tag.RawData)).toBe(data);
  expect(FixMessage.parse(found!).get(Tag.Username)).toBe("x");
});

test("beginnings that all end at one wrong checksum count as one garbled message, so that no byte is summed twice", () => {
  let nested = "";
  for (let count = 0; count < 2_000; count++) {
    nested = `8=FIX.4.4\x019=${nested.length + 5}\x0135=0\x01${nested}`;
  }
  expect(read(`${nested}10=999\x01${heartbeat}`)).toEqual({ messages: [heartbeat], garbled: 1 });
});

describe("a garbled message is skipped, and the next one is read", () => {
  test.each([
    ["a wrong checksum", heartbeat.replace("10=186", "10=187")],
    ["a length that is too small", heartbeat.replace("9=15", "9=14")],
    ["a length that is too large", heartbeat.replace("9=15", "9=16")],
    ["a length of several messages", heartbeat.replace("9=15", "9=60")],
    ["a length that no message has", heartbeat.replace("9=15", "9=999999")],
    ["a length without digits", heartbeat.replace("9=15", "9=ab")],
    ["no length", heartbeat.replace("9=15\x01", "")],
    [
      "another field before the type",
      writeMessage([
        [Tag.MsgSeqNum, "1"],
        [Tag.MsgType, "0"],
      ]),
    ],
    ["text between the messages", "GET / HTTP/1.1\r\n\r\n"],
  ])("%s", (_, garbled) => {
    expect(read(garbled + heartbeat.repeat(3), 7).messages).toEqual([heartbeat, heartbeat, heartbeat]);
  });
});

test("of 10 MB without a separator, no chunk leaves more than a few bytes to keep and to read again", () => {
  const reader = new FrameReader();
  const chunk = bytesOf("8=FIX.4.4".repeat(7_000));
  for (let bytes = 0; bytes < 10_000_000; bytes += chunk.length) {
    reader.push(chunk);
    expect(reader.waitingBytes).toBeLessThan(100);
  }
  expect(reader.push(bytesOf(heartbeat))).toEqual([heartbeat]);
});

test("free text is written in printable ASCII, with at most 200 characters", () => {
  for (const tag of [Tag.Text, Tag.ListStatusText]) {
    expect(writeFields([[tag, "a\u0002é"]])).toBe(`${tag}=a??\u0001`);
    expect(writeFields([[tag, "a".repeat(201)]])).toBe(`${tag}=${"a".repeat(200)}\u0001`);
  }
});

test("any other fields are read as they were written", async () => {
  const value = fc.string({
    minLength: 1,
    unit: fc.integer({ min: 2, max: 255 }).map((code) => String.fromCharCode(code)),
  });
  const tag = fc.integer({ min: 200, max: 9_999 }).filter((number) => number !== Tag.ListStatusText);
  await fc.assert(
    fc.property(fc.array(fc.tuple(tag, value), { maxLength: 20 }), (fields) => {
      const all: Field[] = [[Tag.MsgType, "D"], ...fields];
      const [text] = read(writeMessage(all), 11).messages;
      expect(FixMessage.parse(text!).fields.slice(2, -1)).toEqual(all);
    }),
  );
});

test("any bytes are read without an exception", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
      const reader = new FrameReader();
      for (const text of reader.push(Buffer.from(bytes))) FixMessage.parse(text);
      return true;
    }),
  );
});

test("times are of a day that exists", () => {
  expect(writeTime(readTime("20261221-09:30:00.125")!)).toBe("20261221-09:30:00.125");
  expect(readTime("20261221-09:30:00")).toBe(Date.UTC(2026, 11, 21, 9, 30));
  const wrong = [
    "20260231-00:00:00",
    "20261221-25:00:00",
    "20261221-09:30:00.",
    "20261221-09:30:00.12",
    "20261221-09:30:00.1234567890",
    "20261221-09:30:00.123x",
    "2026122a-09:30:00",
    "2026-12-21",
    "",
  ];
  expect(wrong.map(readTime)).toEqual(wrong.map(() => undefined));
});

test("a time is written and read as a Date does it, with any fraction", async () => {
  const writer = new MessageWriter();
  await fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 2 ** 42 }),
      fc.nat(1_500),
      fc.nat(6),
      (firstMs, laterMs, digits) => {
        for (const ms of [firstMs, firstMs + laterMs + 0.5]) {
          const text = new Date(ms).toISOString().replaceAll(/[-Z]/g, "").replace("T", "-");
          expect(writer.clear().time(52, ms).text()).toBe(`52=${text}\x01`);
          expect(readTime(text + "9".repeat(digits))).toBe(Math.floor(ms));
        }
      },
    ),
    { seed: 1 },
  );
});

test("the writer's decimals are those of the client library", async () => {
  const writer = new MessageWriter();
  const units = fc.oneof(fc.integer({ min: -200, max: 200 }), fc.integer(), fc.maxSafeInteger());
  await fc.assert(
    fc.property(units, fc.nat(30), (count, places) => {
      expect(writer.clear().decimal(44, count, places).text()).toBe(`44=${writeDecimal(count, places)}\x01`);
    }),
    { seed: 1, numRuns: 1_000 },
  );
});

test("the writer's messages have their lengths and checksums, whatever their tags, lengths and number", async () => {
  const tag = fc.oneof(fc.integer({ min: 1, max: 120 }), fc.integer({ min: 990, max: 20_000 }));
  const character = fc.integer({ min: 2, max: 255 }).map((code) => String.fromCharCode(code));
  const value = fc.oneof(
    fc.string({ unit: character }),
    fc.nat(3_000).map((length) => "x".repeat(length)),
    fc.maxSafeNat(),
  );
  const messages = fc.array(fc.array(fc.tuple(tag, value), { minLength: 1 }));
  const writer = new MessageWriter();
  await fc.assert(
    fc.property(messages, (all) => {
      writer.clear();
      for (const fields of all) {
        writer.begin();
        for (const [number, each] of fields) {
          if (typeof each === "number") writer.integer(number, each);
          else writer.field(number, each);
        }
        writer.end();
      }
      const texts = all.map((fields) => {
        const body = fields.map(([number, each]) => `${number}=${each}\x01`).join("");
        const counted = `8=FIX.4.4\x019=${body.length}\x01${body}`;
        const sum = bytesOf(counted).reduce((before, byte) => before + byte, 0);
        return `${counted}10=${String(sum % 256).padStart(3, "0")}\x01`;
      });
      expect(writer.text()).toBe(texts.join(""));
    }),
    { seed: 1 },
  );
});

test("a message returns the first value of a tag", () => {
  const one = FixMessage.parse("35=D\x0111=first\x0111=second\x0144=7\x0199999=far\x01");
  const other = FixMessage.parse("35=F\x0141=original\x01");
  const tags = [Tag.ClOrdID, Tag.OrigClOrdID, Tag.Price, 99_999];
  expect(tags.map((tag) => [one.get(tag), other.get(tag)])).toEqual([
    ["first", undefined],
    [undefined, "original"],
    ["7", undefined],
    ["far", undefined],
  ]);
});
