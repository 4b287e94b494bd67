import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Field, FixMessage, frame } from "../codec/message.ts";
import { faultIn } from "../dictionary/dictionary.ts";
import { Layouts } from "../dictionary/layouts.ts";

const fieldsOf = (text: string): Field[] =>
  text.split("|").map((field) => [Number.parseInt(field), field.slice(field.indexOf("=") + 1)]);
const textOf = (fields: readonly Field[]): string =>
  frame(fields.map(([tag, value]) => `${tag}=${value}\x01`).join(""));

const HEADER = "49=FUND|56=LOCKSTEP|34=2|52=20261221-09:30:00.125";
const ORDER = `35=D|${HEADER}|11=a|18=6|55=BTC-USD|54=1|60=20261221-09:30:00|38=1|40=2|44=9.5|432=20261222|58=x`;
const PARTIES = "453=2|448=A|447=D|452=1|448=B|452=3";
const MESSAGES = [ORDER, `${ORDER}|${PARTIES}|114=Y|5003=2`, `35=0|${HEADER}`].map(fieldsOf);
const VALUES = [
  "|0|1|2|3|D|F|Y|y|-|.|-.5|5.|1e3|1.2.3| |\n|é|a=b|a\x01b|6 a|6  a|6 ?".split("|"),
  ["20261222", "20260231-09:30:00", "20261221-24:00:00", "20261221-09:30:00.12"],
  [11, 16, 21, 100, 101].map((length) => "1".repeat(length)),
].flat();

function taught(): Layouts {
  const layouts = new Layouts();
  for (const fields of MESSAGES) layouts.parse(textOf(fields));
  return layouts;
}

function expectSame(layouts: Layouts, text: string): void {
  const [message, plain] = [layouts.parse(text), FixMessage.parse(text)];
  const seen = (each: FixMessage): unknown => [
    each.fields,
    plain.tags.map((tag) => each.get(tag)),
    faultIn(each),
  ];
  expect(seen(message), text).toEqual(seen(plain));
}

test("a message is read by a pattern once a valid one had its tags", () => {
  const layouts = new Layouts();
  const wrong = textOf(fieldsOf(ORDER.replace("54=1", "54=Z")));
  const texts = [wrong, ...MESSAGES.flatMap((fields) => [textOf(fields), textOf(fields)]), wrong];
  expect(texts.map((text) => Number(layouts.parse(text).isValid)).join("")).toBe("00101010");
});

test("any value in any field gives the same fields and the same fault as without a pattern", () => {
  for (const fields of MESSAGES) {
    for (const [at, [tag]] of fields.entries()) {
      const layouts = taught();
      for (const value of VALUES) expectSame(layouts, textOf(fields.with(at, [tag, value])));
    }
  }
});

test("so do fields that are missing, repeated or moved", async () => {
  const layouts = taught();
  const change = fc.tuple(fc.nat(25), fc.nat(25), fc.boolean(), fc.boolean());
  await fc.assert(
    fc.property(fc.constantFrom(...MESSAGES), fc.array(change, { maxLength: 2 }), (original, changes) => {
      const fields = [...original];
      for (const [from, to, isRemoved, isAdded] of changes) {
        const field = original[from % original.length]!;
        if (isRemoved) fields.splice(from, 1);
        if (isAdded) fields.splice(to, 0, field);
      }
      expectSame(layouts, textOf(fields));
    }),
    { seed: 1, numRuns: 500 },
  );
});

test("a connection teaches 16 layouts, and its further ones are read field by field", () => {
  const layouts = new Layouts();
  const texts = Array.from({ length: 20 }, (_, nth) =>
    textOf(fieldsOf(`${ORDER}|453=${nth + 1}${"|448=A".repeat(nth + 1)}`)),
  );
  for (const text of texts) expectSame(layouts, text);
  expect(texts.filter((text) => layouts.parse(text).isValid)).toHaveLength(16);
});
