import { expect, expectTypeOf, test } from "vitest";
import type { ArrayCopier } from "../context.ts";
import { f64, StoredRows, tableOf, u8 } from "../services/state/stored-columns.ts";
import {
  flag,
  key,
  list,
  number,
  numbers,
  ownerKey,
  since,
  storedAs,
  StoredEntity,
  type StoredIn,
  text,
} from "../services/state/stored-entity.ts";
import { partOf, StoredState } from "../services/state/stored-state.ts";
import { StateRecorder, StateReplayer } from "./state-record.ts";

const lots = new StoredEntity("lot", {
  lotId: key,
  title: text,
  isOpen: storedAs("open", flag),
  photoIds: numbers("photoId"),
  bids: list("bidCount", { bidderId: number, amount: since(2, number, 1) }),
  reserve: since(2, number, 0),
  currency: since(2, text, ({ title }) => (title === "Clock" ? "GBP" : "EUR")),
});
type Lot = StoredIn<typeof lots>;

const clock: Lot = {
  lotId: 7,
  title: "Clock",
  isOpen: true,
  photoIds: [4, 5],
  bids: [{ bidderId: 3, amount: 50 }],
  reserve: 20,
  currency: "EUR",
};
const vase: Lot = { ...clock, lotId: 2, title: "Vase", isOpen: false, photoIds: [], bids: [] };

function written(write: (recorder: StateRecorder) => void): StateRecorder["entities"] {
  const recorder = new StateRecorder();
  write(recorder);
  return recorder.entities;
}

test("entities are written in the order of their keys, and read back", () => {
  expectTypeOf<Lot["bids"]>().toEqualTypeOf<{ bidderId: number; amount: number }[]>();
  const entities = written((recorder) => lots.write(recorder, 2, [clock, vase]));
  expect(entities.map(({ kind, key }) => [kind, key])).toEqual([
    ["lot", 2],
    ["lot", 7],
  ]);
  expect(entities[1]!.fields).toEqual([
    ["title", "Clock"],
    ["open", 1],
    ["photoIdCount", 2],
    ["photoId", 4],
    ["photoId", 5],
    ["bidCount", 1],
    ["bidderId", 3],
    ["amount", 50],
    ["reserve", 20],
    ["currency", "EUR"],
  ]);
  expect([...lots.read(new StateReplayer(entities), 2)]).toEqual([vase, clock]);
});

test("an older snapshot lacks later fields; they get their fallbacks", () => {
  const entities = written((recorder) => lots.write(recorder, 1, [clock]));
  expect(entities[0]!.fields.map(([name]) => name)).not.toContain("reserve");
  const bids = [{ bidderId: 3, amount: 1 }];
  expect([...lots.read(new StateReplayer(entities), 1)]).toEqual([
    { ...clock, bids, reserve: 0, currency: "GBP" },
  ]);
});

test("the key of a part begins with its owner's", () => {
  const seats = new StoredEntity("seat", { hallId: ownerKey(1_000), seat: key, row: number });
  const entities = written((recorder) => seats.write(recorder, 1, [{ hallId: 3, seat: 999, row: 8 }]));
  expect(entities).toEqual([{ kind: "seat", key: 3_999, fields: [["row", 8]] }]);
  expect([...seats.read(new StateReplayer(entities), 1)]).toEqual([{ hallId: 3, seat: 999, row: 8 }]);
});

test("a row of a table is written from its columns and read into them, also into a table that has grown", () => {
  const fields = { category: u8, price: since(2, f64, 100) };
  class Table extends tableOf(fields) {}
  const table = new Table(2);
  table.category.set([1, 2]);
  table.price.set([30.5, 2 ** 40]);
  const recorded = (version: number): StateRecorder["entities"] =>
    written((recorder) => {
      const rows = new StoredRows(fields, version);
      recorder.entity("seat", 1);
      rows.write(recorder, table, 1);
    });
  expect(recorded(2)[0]!.fields).toEqual([
    ["category", 2],
    ["price", 2 ** 40],
  ]);
  const reader = new StateReplayer([...recorded(1), ...recorded(1)]);
  const rows = new StoredRows(fields, 1);
  const loaded = new Table(1);
  for (const row of [0, 1]) {
    reader.entity("seat");
    if (row === 1) Object.assign(loaded, new Table(2));
    rows.read(reader, loaded, row);
  }
  expect([...loaded.category]).toEqual([0, 2]);
  expect([...loaded.price]).toEqual([0, 100]);
});

interface Saleroom {
  readonly lots: Map<number, Lot>;
  readonly bidders: Set<number>;
}

const saleroom = new StoredState<Saleroom>([
  partOf(
    lots,
    (owner) => owner.lots.values(),
    (owner, lot) => owner.lots.set(lot.lotId, lot),
  ),
  partOf(
    new StoredEntity("caller", { bidderId: key }),
    ({ bidders }) => Array.from(bidders, (bidderId) => ({ bidderId })),
    ({ bidders }, { bidderId }) => bidders.add(bidderId),
    { until: 2 },
  ),
  partOf(
    new StoredEntity("bidder", { bidderId: key }),
    ({ bidders }) => Array.from(bidders, (bidderId) => ({ bidderId })),
    ({ bidders }, { bidderId }) => bidders.add(bidderId),
    { since: 2 },
  ),
]);

test.each([
  [1, ["lot", "lot", "caller"]],
  [2, ["lot", "lot", "bidder"]],
])("a state in parts is written and read as version %i has it", (version, kinds) => {
  const owner = { lots: new Map([clock, vase].map((lot) => [lot.lotId, lot])), bidders: new Set([3]) };
  const entities = written((recorder) => saleroom.write(owner, recorder, version));
  expect(entities.map(({ kind }) => kind)).toEqual(kinds);
  const loaded: Saleroom = { lots: new Map(), bidders: new Set() };
  saleroom.read(loaded, new StateReplayer(entities), version);
  expect([...loaded.lots.keys(), ...loaded.bidders]).toEqual([2, 7, 3]);
});

test("a state in parts is copied for another thread", () => {
  const owner = { lots: new Map([[7, clock]]), bidders: new Set([3]) };
  const copied = structuredClone(saleroom.copy(owner, (array) => array));
  const adopted: Saleroom = { lots: new Map(), bidders: new Set() };
  saleroom.adopt(adopted, copied);
  expect(adopted).toEqual(owner);
});

test("an estimate of the copy's size lists no entities", () => {
  let listings = 0;
  const all = (owner: Lot[]): Lot[] => {
    listings++;
    return owner;
  };
  const state = new StoredState([partOf(lots, all, (owner, lot) => owner.push(lot))]);
  const copy: ArrayCopier = (array) => array;
  expect(state.copy([clock], copy)).toEqual([[clock]]);
  state.copy([clock], Object.assign(copy, { isEstimate: true }));
  expect(listings).toBe(1);
});
