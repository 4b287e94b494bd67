import { expect, test } from "vitest";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { type Protocol, protocol } from "../../contract/protocol.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { ticketingCodecs } from "../ticketing-messages.ts";

const ticketing: Protocol = protocol(ticketingContract, ticketingCodecs);
const evening = Date.UTC(2027, 2, 1, 18, 30) * 1_000;

/** Sends a command with these fields, and returns its JSON form. */
function sent(name: string, fields: object): object {
  const buffer = new MessageBuffer();
  ticketing.named(name)!.fromJson(fields, buffer);
  return ticketing.named(name)!.toJson(buffer.view, 0);
}

test("a moment can be written as a date with its zone, also in a list", () => {
  const startsAt = "2027-03-01T19:30:00+01:00";
  expect(sent("ChangeShow", { showId: 2, startsAt })).toMatchObject({ startsAt: evening });
  const dates = [{ showId: 3, startsAt }, { showId: 4, startsAt: evening }]; // prettier-ignore
  expect(sent("RepeatShow", { showId: 2, dates })).toMatchObject({
    dates: [{ startsAt: evening }, { startsAt: evening }],
  });
});

test.each([
  ["2027-03-01T19:30:00", "a time with its zone"],
  [1_804_015_800, "this is a number of seconds"],
  [1_804_015_800_000, "this is a number of milliseconds"],
  [true, "microseconds since 1970"],
  [-1, "microseconds since 1970"],
])("a show that begins at %j is rejected with what a moment is", (startsAt, expected) => {
  const show = { showId: 3, startsAt };
  expect(() => sent("RepeatShow", { showId: 2, dates: [show] })).toThrow(expected);
});

test("a length of time is no moment", () => {
  expect(() => sent("ChangeShow", { showId: 2, extensionUs: "2027-03-01" })).toThrow("it takes an integer");
  expect(sent("ChangeShow", { showId: 2, extensionUs: 1_200_000_000 })).toMatchObject({
    extensionUs: 1_200_000_000,
  });
});

test("the schema of a request allows dates, and that of a reply does not", () => {
  const typeOf = (message: string): unknown =>
    (ticketing.named(message)!.jsonSchema as { properties: Record<string, { type: unknown }> }).properties[
      "startsAt"
    ]!.type;
  expect(typeOf("ChangeShow")).toEqual(["integer", "string", "null"]);
  expect(typeOf("ShowDetails")).toEqual(["integer", "null"]);
});
