import { expect, expectTypeOf, test } from "vitest";
import { defineContract } from "../define-contract.ts";
import {
  ascii,
  bool,
  data,
  enumeration,
  enumOf,
  flags,
  group,
  id,
  optional,
  setOf,
  since,
  u32,
  u53,
  u64,
  utf8,
} from "../fields.ts";
import * as codec from "../runtime.ts";

const ferryContract = defineContract({
  name: "ferry",
  schemaId: 900,
  version: 2,
  doc: "Crossings.",
  enums: { Deck: enumeration("u8", { Car: 1, Sun: [2, "in the open"] }) },
  sets: { Needs: flags("u8", { Ramp: 0, Socket: 1 }) },
  commands: {
    Book: {
      id: 1,
      doc: "Books a crossing.",
      roles: 0,
      reply: ["Booked", "Queued"],
      fields: {
        crossingId: id("the crossing"),
        deck: enumOf("Deck", "where"),
        needs: setOf("Needs", "what else"),
        weightGrams: optional(u53("of the car", "grams")),
        plate: ascii(10, "of the car"),
        seats: since(2, u32("seats"), 1),
        pets: group(4, "pets", { name: utf8(20, "its name"), isLarge: bool("whether it is large") }),
        note: since(2, utf8(100, "for the crew")),
      },
    },
  },
  queries: { Crossing: { id: 20, doc: "A crossing.", reply: "CrossingState", fields: {} } },
  replies: {
    Booked: { id: 40, doc: "There is room.", fields: { ticket: u64("its number") } },
    Queued: { id: 41, doc: "There may be room.", fields: { place: u32("in the queue") } },
    CrossingState: { id: 42, doc: "A crossing.", fields: { log: data(100, "of the bridge") } },
  },
  events: { Left: { id: 60, doc: "It left.", channel: "harbour", fields: { atUs: u53("when") } } },
  channels: { harbour: { doc: "The harbour." } },
  timers: { Leaves: { id: 80, doc: "It leaves.", key: "the crossing", fields: { delayUs: u53("late") } } },
  rejections: { Full: { code: 10, doc: "there is no room" } },
});
type Ferry = typeof ferryContract;
const messages = new codec.ContractMessages(ferryContract);

test("a message has the fields of its contract, as a program writes them", () => {
  expectTypeOf<codec.MessageOf<Ferry, "Book">>().toEqualTypeOf<{
    crossingId: number;
    deck: 1 | 2;
    needs: number;
    weightGrams?: number | undefined;
    plate: string;
    seats?: number | undefined;
    pets: readonly { name: string; isLarge: boolean }[];
    note?: string | undefined;
  }>();
  expectTypeOf<codec.MessageOf<Ferry, "Booked">>().toEqualTypeOf<{ ticket: bigint }>();
  expectTypeOf<codec.MessageOf<Ferry, "CrossingState">>().toEqualTypeOf<{ log: Uint8Array }>();
  // @ts-expect-error No message has the name.
  expectTypeOf<codec.MessageOf<Ferry, "Bok">>(); // oxlint-disable-line vitest/valid-expect -- A matcher could be the error.
});

test("decoders and encoders carry the types of what they read and write", () => {
  const { decoders, encoders } = { decoders: messages.decoders(), encoders: messages.encoders() };
  const buffer = new codec.MessageBuffer();
  const message = { crossingId: 7, deck: 2, needs: 3, plate: "HH 1", seats: 2, pets: [], note: "" } as const;
  new encoders.Book().claim(buffer).set(message);
  const book = new decoders.Book().wrap(buffer.view, 0);
  expectTypeOf(book.deck).toEqualTypeOf<1 | 2>();
  expectTypeOf(book.hasWeightGrams).toEqualTypeOf<boolean>();
  expect(book.toObject()).toMatchObject(message);
  // @ts-expect-error The contract has no such field.
  expect(book.weightTons).toBeUndefined();
  expectTypeOf(new decoders.Leaves().key).toEqualTypeOf<number>();
  expectTypeOf(new decoders.Booked().template).toEqualTypeOf<"Booked">();
  expectTypeOf(new encoders.Left()).toHaveProperty("publish");
  expectTypeOf(new encoders.Leaves()).toHaveProperty("schedule");
});

test("a writer may leave out a later field with a fallback, and its reader gets the fallback", () => {
  const buffer = new codec.MessageBuffer();
  const earlier = { crossingId: 7, deck: 2, needs: 3, plate: "HH 1", pets: [] } as const;
  new (messages.encoders().Book)().claim(buffer).set(earlier);
  const { seats } = new (messages.decoders().Book)().wrap(buffer.view, 0).toObject();
  expectTypeOf(seats).toEqualTypeOf<number>();
  expect(seats).toBe(1);
});

test("numbers of enums, bits of sets and codes of rejections have their names", () => {
  const { Deck, Needs } = messages.numbers();
  expect(Deck).toEqual({ Car: 1, Sun: 2 });
  expect(Needs).toEqual({ Ramp: 1, Socket: 2 });
  expectTypeOf(Deck.Sun).toEqualTypeOf<2>();
  expect(messages.rejectionCodes()).toMatchObject({ Full: 10, Forbidden: 1 });
});

test("a service has a handler for each command, query and timer", () => {
  type Handlers = codec.HandlersOf<Ferry>;
  expectTypeOf<keyof Handlers>().toEqualTypeOf<
    "onBook" | "onCrossing" | "onLeaves" | keyof codec.Lifecycle
  >();
  expectTypeOf<Parameters<Handlers["onLeaves"]>[0]["delayUs"]>().toEqualTypeOf<number>();
});

test("a client resolves to the replies that the contract names", () => {
  type Client = codec.Client<codec.MessagesOf<Ferry>>;
  type Reply = Awaited<ReturnType<Client["book"]>>;
  expectTypeOf<Reply["template"]>().toEqualTypeOf<"Booked" | "Queued" | "Rejected">();
  expectTypeOf<Extract<Reply, { template: "Queued" }>["place"]>().toEqualTypeOf<number>();
});

test("a service that calls another one is given its commands, and handles their outcomes", () => {
  const tourContract = defineContract({
    name: "tour",
    schemaId: 901,
    version: 1,
    doc: "Journeys with a ferry in them.",
    calls: [{ contract: ferryContract, commands: ["Book"] }],
  });
  type Tour = typeof tourContract;
  type Outcome = Parameters<codec.HandlersOf<Tour>["onBookOutcome"]>[0]["template"];
  expectTypeOf<Outcome>().toEqualTypeOf<"Booked" | "Queued" | "Rejected" | "OutcomeUnknown">();
  expectTypeOf<keyof codec.CallsOf<Tour, Ferry>>().toEqualTypeOf<"book">();
});

test("a misspelt member of a contract does not compile", () => {
  const common = { name: "pier", schemaId: 902, version: 1, doc: "Moorings." } as const;
  const replies = { Moored: { id: 40, doc: "It is moored.", fields: {} } } as const;
  const moor = { id: 1, doc: "Moors a boat.", roles: 0, reply: "Moored", fields: {} } as const;
  expect(defineContract({ ...common, replies, commands: { Moor: moor } }).commands).toHaveProperty("Moor");
  // @ts-expect-error The member of a command is whenGone.
  defineContract({ ...common, replies, commands: { Moor: { ...moor, whenGon: "Moor" } } });
  // @ts-expect-error The member of a channel is private: all clients would see its events.
  defineContract({ ...common, channels: { pier: { doc: "The pier.", privat: true } } });
  // @ts-expect-error The member of a contract is replies.
  defineContract({ ...common, reply: replies });
  // @ts-expect-error The member of a call is commands.
  defineContract({ ...common, calls: [{ contract: ferryContract, command: ["Book"] }] });
});
