import { setImmediate as nextTurn } from "node:timers/promises";
import { beforeEach, expect, test } from "vitest";
import type { RequestEntry } from "../catalog.ts";
import { type LookedUp, type QueuedRequest, RequestQueue } from "../websocket/request-queue.ts";

const [DELIST, PLACE] = [{ name: "delist" }, { name: "place" }] as RequestEntry[];
const BY_SYMBOL: LookedUp = { dependsOn: (command) => command === DELIST };

let queue: RequestQueue;
let left: string[];
beforeEach(() => {
  [queue, left] = [new RequestQueue(), []];
});

function add(name: string, lookUp?: QueuedRequest["lookUp"]): void {
  queue.add({ lookUp, send: () => left.push(name), refuse: () => left.push(`${name} refused`) });
}

test("a request whose names are at hand leaves at once, also behind unanswered orders", () => {
  queue.noteSent(PLACE);
  add("order", () => BY_SYMBOL);
  expect(left).toEqual(["order"]);
});

test("look-ups run side by side, and requests leave in their order", async () => {
  const answers: ((found: LookedUp) => void)[] = [];
  for (const name of ["first", "second"]) add(name, () => new Promise((resolve) => answers.push(resolve)));
  queue.afterLast(() => left.push("turned away"));
  add("by id");
  answers[1]({});
  await nextTurn();
  expect(left).toEqual([]);
  answers[0]({});
  await nextTurn();
  expect(left).toEqual(["first", "second", "turned away", "by id"]);
});

test("a look-up is repeated after an earlier command that could change it", async () => {
  let count = 0;
  queue.noteSent(DELIST);
  add("order", () => (count++, BY_SYMBOL));
  expect(left).toEqual([]);
  queue.noteAnswered(DELIST);
  await nextTurn();
  expect([count, left]).toEqual([2, ["order"]]);
});

test("a name is refused only if it is still unknown after all earlier commands", async () => {
  const known = new Set<string>();
  queue.noteSent(PLACE);
  for (const name of ["placed", "misspelt"]) {
    add(name, () => (known.has(name) ? {} : Promise.reject(new Error("unknown"))));
  }
  await nextTurn();
  known.add("placed");
  queue.noteAnswered(PLACE);
  await nextTurn();
  expect(left).toEqual(["placed", "misspelt refused"]);
});

test("a long queue looks up only its first requests", () => {
  let count = 0;
  for (let nth = 0; nth < 1_000; nth++) add("order", () => new Promise(() => void count++));
  expect(count).toBe(256);
});
