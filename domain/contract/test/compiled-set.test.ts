import { expect, onTestFinished, test, vi } from "vitest";
import { defineContract } from "../define-contract.ts";
import { bool, i32, i53, id, optional, since, u8, u16, u32, u53, utf8 } from "../fields.ts";
import { MessageBuffer } from "../message-buffer.ts";
import { ContractMessages } from "../runtime.ts";

const numbers = { a: u8("a"), b: u16("b"), c: u32("c"), d: i32("d"), e: u53("e"), f: i53("f"), g: bool("g") };
const fields = { ...numbers, h: optional(id("h")), i: since(2, u32("i"), 7), j: since(2, utf8(8, "j")) };
const usual = { a: 1, b: 2, c: 3, d: -4, e: 2 ** 40, f: -(2 ** 40), g: true, h: 9, i: 10, j: "text" };
const EDGES = [8, 16, 31, 32, 53].flatMap((bits) => [2 ** bits - 1, 2 ** bits, -(2 ** bits), 1 - 2 ** bits]);
const VALUES = [...EDGES, 0, -0, -1, 0.5, NaN, Infinity, true, false, undefined, null, "", "1", "é", 1n];

/** Sets each field to each value, in both versions. @returns the bytes, or the error */
function outcomes(): string[] {
  const contract = defineContract({
    name: "sample",
    schemaId: 900,
    version: 2,
    doc: "Has a field of each kind.",
    channels: { all: { doc: "All events." } },
    events: { Sampled: { id: 1, doc: "A sample.", channel: "all", fields } },
  });
  const encoder = new (new ContractMessages(contract).encoders().Sampled)();
  const encode = (version: number, value: object): string => {
    const buffer = new MessageBuffer();
    try {
      encoder.claim(buffer, version).set({ ...usual, ...value });
      return buffer.message().join();
    } catch (error) {
      return String(error);
    }
  };
  return [1, 2].flatMap((version) =>
    Object.keys(fields).flatMap((name) => VALUES.map((value) => encode(version, { [name]: value }))),
  );
}

test("a compiled `set` writes and refuses the same as the loop of a runtime that forbids code generation", () => {
  const compiled = outcomes();
  onTestFinished(() => void vi.unstubAllGlobals());
  const forbidden = vi.fn<() => never>(function () {
    throw new EvalError("code generation from strings is disallowed");
  });
  vi.stubGlobal("Function", forbidden);
  const looped = outcomes();
  vi.unstubAllGlobals();
  expect(forbidden).toHaveBeenCalledOnce();
  expect(compiled).toEqual(looped);
  expect(compiled.filter((outcome) => /^\d/.test(outcome)).length).toBeGreaterThan(150);
});
