import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { seal } from "../checksum.ts";
import { KeyTable } from "../personal/key-table.ts";
import { KeyringKeeper } from "../personal/keyring-keeper.ts";
import { checksumsOf, type KeyringPeers } from "../personal/keyring-repair.ts";
import { Keyring, keyringPath } from "../personal/keyring.ts";
import { keyringFault } from "../personal/stored-keys.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const ERASED = [3, 20];
const slotAt = (number: number): number => 32 + 32 * number;

/** Nodes that have applied the same log: so many keys, of which `ERASED` are destroyed. */
async function cluster(size: number, keyCount = 22) {
  const root = mkdtempSync(join(tmpdir(), "lockstep-keyring-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const original = Keyring.create(mkdtempSync(join(root, "original-")));
  const keyringOf = (nodeId: number): Keyring => {
    const keyring = nodes[nodeId - 1].keeper.keyringWith(original.id);
    if (keyring === undefined) throw new Error("it lacks the keyring, too");
    return keyring;
  };
  const peers: KeyringPeers = {
    fetch: async (nodeId, _id, page) => keyringOf(nodeId).bytesOf(page),
    checksums: async (nodeId, _id, page) => checksumsOf(keyringOf(nodeId), page, keyCount + 1),
    give: async (nodeId, bytes) => nodes[nodeId - 1].keeper.take(bytes),
  };
  const ids = Array.from({ length: size }, (_, at) => at + 1);
  const nodes = ids.map((nodeId) => {
    const directory = mkdtempSync(join(root, "node-"));
    Keyring.from(directory, original.bytesOf()).save();
    const table = new KeyTable();
    for (let number = 1; number <= keyCount; number++) {
      table.add({ keyringId: original.id, number, owner: `1/id/${number}` });
    }
    for (const id of ERASED) table.erase(1, { id });
    const logger = { info() {}, warn() {}, error() {}, debug() {} };
    const start = (wasRestored = false): KeyringKeeper =>
      new KeyringKeeper({
        directory, peers, nodeId, logger, wasRestored,
        table: () => table, members: () => ids, voters: () => ids, log: { appliedIndex: 1, lastIndex: 1 }, nowMs: () => Date.now(),
      }); // prettier-ignore
    return { directory, table, path: keyringPath(directory, original.id), keeper: start(), start };
  });
  const run = async (seconds: number): Promise<void> => {
    for (let turn = 0; turn < 4 * seconds; turn++) {
      for (const { keeper } of nodes) keeper.work();
      await vi.advanceTimersByTimeAsync(250);
    }
  };
  await run(1);
  const [node] = nodes;
  const restart = (wasRestored?: boolean): void => void (node.keeper = node.start(wasRestored));
  return { original, node, nodes, run, restart, good: readFileSync(node.path) };
}

const edit = (path: string, change: (bytes: Buffer) => unknown): void => {
  const bytes = readFileSync(path);
  change(bytes);
  writeFileSync(path, bytes);
};

const damages: Record<string, (path: string, original: Keyring) => void> = {
  "zeros in place of keys": (path) => edit(path, (bytes) => bytes.fill(0, slotAt(2), slotAt(6))),
  "a flipped bit in a key": (path) => edit(path, (bytes) => (bytes[slotAt(7) + 9] ^= 4)),
  "a damaged header": (path) => edit(path, (bytes) => (bytes[40] ^= 1)),
  "a cut file": (path) => truncateSync(path, slotAt(9) + 5),
  "an empty file": (path) => truncateSync(path, 0),
  "a deleted folder": (path) => rmSync(dirname(path), { recursive: true }),
  "the file from before the erasures": (path, original) => writeFileSync(path, original.bytesOf()),
  "another cluster's keyring": (path) => {
    const other = Keyring.create(mkdtempSync(join(dirname(dirname(path)), "other-")));
    other.destroy({ count: 30, isDestroyed: (number) => number === 30 });
    writeFileSync(path, other.bytesOf(0));
  },
  "two keys in each other's places": (path) =>
    edit(path, (bytes) => {
      const first = Buffer.from(bytes.subarray(slotAt(1), slotAt(2)));
      bytes.copy(bytes, slotAt(1), slotAt(2), slotAt(3));
      first.copy(bytes, slotAt(2));
    }),
};

describe.each(Object.entries(damages))("%s", (_name, damage) => {
  it("is repaired from memory under a running node", async () => {
    const { original, node, run, good } = await cluster(1);
    damage(node.path, original);
    await run(2);
    expect(readFileSync(node.path)).toEqual(good);
    expect(node.keeper.status).toEqual({ keys: 20, lostKeys: 0, repairs: 1, problem: undefined });
  });

  it("is repaired from the members after a start", async () => {
    const { original, node, run, restart, good } = await cluster(3);
    damage(node.path, original);
    restart();
    await run(2);
    expect(readFileSync(node.path)).toEqual(good);
    expect(node.keeper.status).toMatchObject({ lostKeys: 0, problem: undefined });
  });
});

it("nodes that have each lost other keys repair each other", async () => {
  const { nodes, run, good } = await cluster(2);
  for (const [at, node] of nodes.entries()) {
    edit(node.path, (bytes) => bytes.fill(0, slotAt(5 + at), slotAt(6 + at)));
    node.keeper = node.start();
  }
  await run(1);
  expect(nodes.map(({ path }) => readFileSync(path))).toEqual([good, good]);
});

it("a keyring that exceeds a frame is fetched page by page", async () => {
  const { node, nodes, run, restart } = await cluster(2, 40_000);
  for (const { table } of nodes) table.erase(1, { id: 40_000 });
  await run(1);
  rmSync(node.path);
  restart();
  await run(1);
  expect(readFileSync(node.path).equals(readFileSync(nodes[1].path))).toBe(true);
});

it("a node alone reports lost keys, serves none, and takes them from the oldest backup", async () => {
  const { original, node, run, restart, good } = await cluster(1);
  damages["zeros in place of keys"](node.path, original);
  expect(keyringFault(node.directory, node.table)?.message).toContain("3 of 20 keys are lost");
  restart();
  await run(4);
  expect(node.keeper.status).toMatchObject({
    lostKeys: 3,
    problem: expect.stringContaining("lacks 3 keys") as string,
  });
  expect([node.keeper.isLacking, node.keeper.lostKeys]).toEqual([true, [2, 4, 5]]);
  writeFileSync(node.path, original.bytesOf());
  await run(2);
  expect([node.keeper.status?.problem, readFileSync(node.path)]).toEqual([undefined, good]);
});

it("keys that are given up no longer count as lost", async () => {
  const { original, node, run, restart } = await cluster(1);
  damages["zeros in place of keys"](node.path, original);
  restart();
  await run(4);
  node.table.giveUp(original.id, [2, 4, 5]);
  await run(1);
  expect(node.keeper.status).toMatchObject({ keys: 17, lostKeys: 0, problem: undefined });
  expect(keyringFault(node.directory, node.table)).toBeUndefined();
});

it("two nodes that differ both say so, and neither gives in", async () => {
  const { original, node, nodes, run, restart, good } = await cluster(2);
  damages["two keys in each other's places"](node.path, original);
  restart();
  await run(11);
  for (const { keeper } of nodes) expect(keeper.status?.problem).toContain("differs from that of node");
  expect(readFileSync(nodes[1].path)).toEqual(good);
});

describe("a file of version 4, with zeros for destroyed keys", () => {
  const asInVersion4 = (path: string, numbers: readonly number[]): void =>
    edit(path, (bytes) => {
      for (const number of numbers) bytes.fill(0, slotAt(number), slotAt(number + 1));
      seal(bytes.fill(0, 22, 23).subarray(0, 64));
    });

  it("opens whole, and gets its tombstones", async () => {
    const { node, run, restart, good } = await cluster(1);
    asInVersion4(node.path, ERASED);
    restart();
    await run(1);
    expect([node.keeper.status?.repairs, readFileSync(node.path)]).toEqual([0, good]);
  });

  it.each([
    [false, 1],
    [true, 0],
  ])("if restored is %s, has lost %i keys that its log has alive", async (wasRestored, lostKeys) => {
    const { node, run, restart } = await cluster(1);
    asInVersion4(node.path, [...ERASED, 7]);
    restart(wasRestored);
    await run(1);
    expect(node.keeper.status?.lostKeys).toBe(lostKeys);
  });
});

it("a leader gets a new keyring to a majority while all nodes still ask for the lost one", async () => {
  const { nodes, node, run } = await cluster(3);
  for (const each of nodes) {
    rmSync(dirname(each.path), { recursive: true });
    each.keeper = each.start();
  }
  await run(4);
  node.keeper.work();
  expect(node.keeper.propose()).toBeUndefined();
  await run(1);
  expect(node.keeper.propose()).toBeDefined();
});

it("the file follows the table, so that the erasure of a new key has few to write", async () => {
  const { original, node, run } = await cluster(1, 20_000);
  await run(1);
  const stored = Keyring.open(node.directory, original.id)!;
  expect(20_000 - stored.storedCount).toBeLessThan(4_096);
  expect([21, 10_000, 20_000].map((each) => stored.key(each))).toEqual(
    [21, 10_000, 20_000].map((each) => original.key(each)),
  );
  expect(node.keeper.status).toMatchObject({ lostKeys: 0, repairs: 0 });
});
