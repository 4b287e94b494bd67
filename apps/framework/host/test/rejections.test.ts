import { HistoryFeed } from "@lockstep/cluster/history/history-feed";
import { History, LAST_STEP } from "@lockstep/cluster/history/history";
import { digestOf } from "@lockstep/cluster/history/history-digest";
import { EventRing } from "@lockstep/cluster/client-protocol/event-ring";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { type Message, rejectionsProtocol } from "@lockstep/domain/contract/rejections-messages";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { MachineRun } from "@lockstep/test-kit/machine/machine-run";
import { Vocabulary } from "@lockstep/test-kit/drawing/vocabulary";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import { expect, test, vi } from "vitest";
import { allProtocolsOf, historyOf } from "../application.ts";
import { ascii, defineService, group, optional, Role, u16, u32, u53, utf8 } from "../index.ts";

const application = defineService({
  name: "shop",
  module: import.meta.url,
  doc: "Sells nothing.",
  state: {},
  commands: {
    Buy: {
      fields: {
        accountId: u32("the buyer"),
        price: u53("the price", "cents"),
        pin: u32("a secret"),
        voucher: ascii(8, "a secret"),
        clientId: utf8(40, "the client's id"),
        address: utf8(60_000, "personal"),
      },
      handle: ({ price }, { reject, publish }) => (price > 0 ? reject("TooDear", price) : publish("Given")),
    },
    BuyMany: {
      fields: { accountId: u32("the buyer"), items: group(9, "items", { clientId: u32("the client's id") }) },
      reply: {
        items: group(9, "outcomes", { rejection: u16("code"), rejectionValue: optional(u53("value")) }),
      },
      handle: ({ items }) => ({ items: items.map(({ clientId }) => ({ rejection: clientId % 2 })) }),
    },
  },
  events: { Given: {} },
  rejections: { TooDear: "{value:cents} is too much." },
});
const caller = { name: "Ann", principalId: 5, roles: Role.Trader };
const purchase = { accountId: 3, price: 250, pin: 987_654, voucher: "SESAME", address: "Elm Street" };

/** Plays commands. `batches` has them for another machine. */
function played(commands: readonly (readonly [name: string, fields: object])[]): MachineRun {
  const run = new MachineRun(application, new Vocabulary(allProtocolsOf(application)));
  run.play({ kind: "connect", caller });
  for (const [name, fields] of commands) {
    const output = new MessageBuffer();
    application.protocols[0].named(name)!.encode(fields, output);
    run.play({ kind: "command", caller, message: output.copy(), words: () => name });
  }
  return run;
}

const buys = (count: number, fields: (nth: number) => object = () => ({})): [string, object][] =>
  Array.from({ length: count }, (_, nth) => ["Buy", { ...purchase, clientId: `id-${nth}`, ...fields(nth) }]);

/** Applies a run's batches again, as a node does, and calls back after each. */
function ringOf(run: MachineRun, bytesMax = 1 << 26, onBatch = (_ring: EventRing): void => {}): EventRing {
  const machine = new StateMachine({
    services: () => application.services(),
    seed: 1,
    clusterId: run.machine.clusterId,
  });
  const ring = new EventRing(bytesMax);
  for (const batch of run.batches) {
    ring.appendBatch(machine.apply(batch)!);
    onBatch(ring);
  }
  return ring;
}

const open = (store: MemoryHistoryStore): History =>
  new History(store, historyOf(application), (error) => {
    throw error;
  });

function takeAll(history: History, ring: EventRing): History {
  const feed = new HistoryFeed(ring, true);
  expect(feed.beginAfter(history.cursor)).toBe(true);
  for (let stretch = feed.next(); typeof stretch === "object"; stretch = feed.next()) history.take(stretch);
  return history;
}

function ask(history: History, filter: object = {}): Message<"RejectionList"> {
  const query = new MessageBuffer();
  rejectionsProtocol.named("Rejections")!.fromJson(filter, query);
  const reply = history.query(query.message(), caller.principalId, caller.roles, 0);
  return rejectionsProtocol.named("RejectionList")!.decode(viewOf(reply), 0) as Message<"RejectionList">;
}

test("a service's rejections are kept by themselves, without its texts and secrets", () => {
  const store = new MemoryHistoryStore();
  const history = takeAll(open(store), ringOf(played(buys(2))));
  history.commit();
  expect(ask(history, { clientId: " id-1 " }).rejections).toMatchObject([
    { accountId: 3, command: "shop.buy", code: "TOO_DEAR", detail: "2.50 is too much.", clientId: "id-1" },
  ]);
  const stored = Buffer.concat([...store.events.range({ from: [""], to: ["~"] })].map(({ value }) => value));
  expect(stored.includes('{"accountId":3,"price":250}')).toBe(true);
  expect(["SESAME", "Elm", "987654"].filter((secret) => stored.includes(secret))).toEqual([]);
});

test("each rejected entry of a list is found by its own client id", () => {
  const items = [1, 2, 3].map((clientId) => ({ clientId }));
  const history = takeAll(
    open(new MemoryHistoryStore()),
    ringOf(played([["BuyMany", { accountId: 4, items }]])),
  );
  expect(ask(history, { accountId: 4 }).rejections).toMatchObject([{ clientId: "3" }, { clientId: "1" }]);
  expect(ask(history, { clientId: "2" }).rejections).toEqual([]);
});

test("rows are equal whether they were taken at once, or between commits and crashes", () => {
  const run = played(buys(45, (nth) => ({ price: nth % 3, clientId: "x".repeat(nth % 40) })));
  const [whole, crashing] = [new MemoryHistoryStore(), new MemoryHistoryStore()];
  const ring = ringOf(run, undefined, (soFar) => {
    const history = takeAll(open(crashing), soFar);
    if (soFar.end.position % 7 === 0) history.commit();
  });
  for (const store of [whole, crashing]) takeAll(open(store), ring).commit();
  expect(digestOf(crashing)).toEqual(digestOf(whole));
  expect(ask(open(crashing), { pageSize: 1_000 }).rejections).toHaveLength(30);
});

test("a flood pushes no event out of memory, and sends only the history to the log", () => {
  const ring = ringOf(played(buys(60, (nth) => ({ price: nth, address: "x".repeat(60_000) }))), 1 << 21);
  const start = { position: 0, step: LAST_STEP };
  expect([false, true].map((hasRejected) => new HistoryFeed(ring, hasRejected).beginAfter(start))).toEqual([
    true,
    false,
  ]);
});

test("a look-up reads one list and one block, among a thousand rejections", () => {
  const store = new MemoryHistoryStore();
  const history = takeAll(open(store), ringOf(played(buys(1_000))));
  history.commit();
  const range = vi.spyOn(store.events, "range");
  expect(ask(history, { clientId: "id-0" })).toEqual({
    rejections: [expect.objectContaining({ clientId: "id-0" })],
  });
  expect(range.mock.calls.length).toBeLessThanOrEqual(3);
});

test("rows that an earlier build began say from when they have the rejections", () => {
  const run = played([]);
  const store = new MemoryHistoryStore();
  takeAll(open(store), ringOf(run)).commit();
  const { rejectedSinceUs: _, ...progress } = store.rows.get(["", "progress"]) as Record<string, unknown>;
  store.transaction(() => store.rows.set(["", "progress"], progress));
  const history = takeAll(open(store), ringOf(played(buys(1))));
  const { completeSinceUs, rejections } = ask(history);
  expect(completeSinceUs).toBe(rejections[0].timeUs);
});

test("retention removes old rejections with their index, and says so", async () => {
  const run = played([]);
  const store = new MemoryHistoryStore();
  const output = new MessageBuffer();
  for (const [, fields] of buys(400)) {
    run.play({ kind: "time", toUs: run.nowUs + 1_000_000 });
    application.protocols[0].named("Buy")!.encode(fields, output);
    run.play({ kind: "command", caller, message: output.copy(), words: () => "Buy" });
  }
  const history = open(store);
  ringOf(run, undefined, (ring) => takeAll(history, ring).commit());
  const { events } = digestOf(store);
  const cutUs = run.nowUs - 100_000_000;
  await history.forgetBefore(cutUs, () => Promise.resolve());
  expect(digestOf(store).events).toBeLessThan(events / 3);
  expect(ask(history, { clientId: "id-0" })).toMatchObject({ rejections: [], completeSinceUs: cutUs });
  expect(ask(history, { clientId: "id-399" }).rejections).toHaveLength(1);
});
