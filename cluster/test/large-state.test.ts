import type { StateWriter } from "@lockstep/domain/contract/context";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { EMPTY_CONFIGURATION } from "../raft/configuration.ts";
import { readSections } from "../snapshots/snapshot-format.ts";
import { SnapshotImage } from "../snapshots/snapshot-image.ts";
import { StateBytesReader, StateBytesWriter, StateFormatError } from "../state-machine/state-bytes.ts";
import { StateMachine } from "../state-machine/state-machine.ts";
import { StateHasher } from "../state-machine/tables/digest.ts";
import { Notes } from "./state-machine-notes.ts";

const NAMES = ["price", "quantity", "fee"];
const anyNumber = fc.oneof(
  fc.nat(200),
  fc.maxSafeInteger(),
  fc.double({ noNaN: true, noDefaultInfinity: true }),
);
const anyRows = fc.array(fc.tuple(anyNumber, anyNumber, anyNumber));

test("numbers in bulk have the bytes and the hash of single ones, also with labels of two bytes", async () => {
  await fc.assert(
    fc.property(anyRows, fc.constantFrom(0, 126, 300), (rows, earlierCount) => {
      const earlier = Array.from({ length: earlierCount }, (_, nth) => `earlier${nth}`);
      const write = <Writer extends StateWriter>(writer: Writer, isBulk: boolean): Writer => {
        for (const name of earlier) writer.number(name, 1);
        for (const row of rows) {
          if (isBulk) writer.numbers!(NAMES, Float64Array.from(row));
          else NAMES.forEach((name, nth) => writer.number(name, row[nth]!));
        }
        return writer;
      };
      const bytes = write(new StateBytesWriter(), false).toBytes();
      expect(Buffer.compare(write(new StateBytesWriter(), true).toBytes(), bytes)).toBe(0);
      expect(write(new StateHasher(), true).digest()).toBe(write(new StateHasher(), false).digest());

      const [reader, read] = [new StateBytesReader(bytes), new Float64Array(NAMES.length)];
      for (const name of earlier) reader.number(name);
      for (const row of rows) {
        reader.numbers(NAMES, read);
        expect([...read]).toEqual(row.map((value) => value + 0));
      }
      expect(() => reader.numbers(NAMES, read)).toThrow(StateFormatError);
    }),
  );
});

test("reading in bulk checks the names of every row", () => {
  const writer = new StateBytesWriter();
  const values = new Float64Array(NAMES.length);
  for (const names of [NAMES, NAMES, NAMES.toReversed()]) writer.numbers(names, values);
  const reader = new StateBytesReader(writer.toBytes());
  reader.numbers(NAMES, values);
  reader.numbers(NAMES, values);
  expect(() => reader.numbers(NAMES, values)).toThrow(/"price" is expected .* "fee" is there/);
});

test("a section that is written in pieces has the bytes of one that is written whole", () => {
  class LongNotes extends Notes {
    override takeSnapshot(writer: StateWriter): void {
      for (const mib of [5, 4, 9, 0]) writer.text("page", `${mib}`.repeat(mib * 2 ** 20));
    }
  }
  const machine = new StateMachine({ services: () => [new LongNotes()], clusterId: 1, seed: 1 });
  const membership = { index: 0, configuration: EMPTY_CONFIGURATION, members: [] };
  const [, section] = readSections(SnapshotImage.of(machine, { term: 1, hash: 0, membership }));
  const whole = new StateBytesWriter();
  new LongNotes().takeSnapshot(whole);
  expect(Buffer.compare(section!.bytes, whole.toBytes())).toBe(0);
});
