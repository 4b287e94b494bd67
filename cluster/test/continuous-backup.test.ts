import { setImmediate as nextTurn } from "node:timers/promises";
import { MemoryObjectStore } from "@lockstep/test-kit/memory/memory-object-store";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, afterEach, beforeEach, expect, test, vi } from "vitest";
import { basesFor, readLog } from "../backup/backup-reader.ts";
import { encodeRecord, VERIFIED } from "../backup/backup-records.ts";
import { DAY_MS, listBases, readManifest } from "../backup/bases.ts";
import { ContinuousBackup } from "../backup/continuous-backup.ts";
import { fetchKeyrings, sendKeyring } from "../backup/keyring-copy.ts";
import { chunkName, firstIndexOf, listChunksFrom } from "../backup/log-chunks.ts";
import { Keyring } from "../personal/keyring.ts";
import { carryKeyrings } from "../personal/stored-keys.ts";
import { BackedUpMember } from "./backup-rig.ts";

let store: MemoryObjectStore;
let leader: BackedUpMember;

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ["Date", "performance"] });
  store = new MemoryObjectStore();
  leader = new BackedUpMember(store);
  await leader.commit(3).round();
});
afterEach(() => void vi.useRealTimers());
afterAll(stopProcesses);

const chunkStarts = async (): Promise<number[]> => (await listChunksFrom(store, 1)).map(firstIndexOf);

/** @returns the positions of the base, and of the end of the log that a restore reads */
async function restored(position?: number): Promise<[number, number]> {
  const target = position === undefined ? undefined : { position };
  const { point } = await readManifest(store, (await basesFor(store, target))[0]);
  let last = point.position;
  for await (const { end } of readLog(store, point, target)) last = end.position;
  return [point.position, last];
}

test("a busy node sends its log in a few of its long turns, however many batches they have appended", async () => {
  let turns = 0;
  let next = setImmediate(function turn() {
    turns++;
    vi.advanceTimersByTime(100);
    next = setImmediate(turn);
  });
  await leader.commit(1_000).round();
  clearImmediate(next);
  expect(await restored()).toEqual([0, 1_003]);
  expect(turns).toBeLessThan(5);
});

test("a leader with many unsent commands does not wait for the next second", async () => {
  vi.useFakeTimers({ toFake: ["Date", "performance", "setInterval", "clearInterval"] });
  const backup = new ContinuousBackup(leader.options);
  backup.start();
  await vi.advanceTimersByTimeAsync(0);
  const sentAfter = async (commands: number): Promise<number> => {
    leader.commit(commands);
    await vi.advanceTimersByTimeAsync(100);
    for (let turn = 0; turn < 10; turn++) await nextTurn();
    return backup.sentPosition;
  };
  expect([await sentAfter(10), await sentAfter(20_000)]).toEqual([3, 20_013]);
  await backup.stop();
});

test.for([
  ["leader", "leader"],
  ["leader", "follower"],
  ["follower", "leader"],
] as const)(
  "a new node that starts as %s and stops as %s leaves a backup that can be restored, however soon it stops",
  async ([first, last]) => {
    for (let turns = 0; turns < 12; turns++) {
      for (const early of [0, 2]) {
        store = new MemoryObjectStore();
        const put = store.put.bind(store);
        store.put = (name, bytes) => nextTurn().then(() => put(name, bytes));
        const member = Object.assign(new BackedUpMember(store).commit(early), { role: first });
        const backup = new ContinuousBackup(member.options);
        backup.start();
        for (let turn = 0; turn < turns; turn++) await nextTurn();
        member.commit(1).role = last;
        await backup.stop();
        if (last === "follower" && (await chunkStarts()).length === 0) continue; // Only a leader begins a backup.
        expect(await restored(), `${early} commands, and ${turns} turns`).toEqual([0, early + 1]);
      }
    }
  },
);

test("a deposed leader and its successor store each batch once", async () => {
  const successor = new BackedUpMember(store, leader.batches);
  await successor.commit(2).round();
  await leader.commit(2).round();
  await successor.commit(2).round();
  expect([await chunkStarts(), await restored()]).toEqual([
    [1, 4, 6],
    [0, 9],
  ]);
});

test.each([
  ["shorter", (other: BackedUpMember) => other.commit(2)],
  ["longer", (other: BackedUpMember) => other.commit(5)],
  ["trimmed", (other: BackedUpMember) => other.commit(5).snapshot().trim().commit(1)],
])("another cluster with the same id and a %s log writes nothing", async (_, fill) => {
  const before = structuredClone(store.objects);
  await expect(fill(new BackedUpMember(store)).round()).rejects.toThrow("belongs to another cluster");
  expect(store.objects).toEqual(before);
});

test("only the cluster that owns a backup reports its verification", async () => {
  const verifiedAt = "2026-01-31T09:30:00.000Z";
  await store.put(VERIFIED, encodeRecord({ verifiedAt }));
  const figuresOf = async ({ options }: BackedUpMember): Promise<object> => {
    const backup = new ContinuousBackup(options);
    backup.start();
    await backup.stop();
    return backup.figures;
  };
  expect(await figuresOf(leader)).toMatchObject({ verifiedAt, problem: undefined });
  expect(await figuresOf(new BackedUpMember(store).commit(5))).toMatchObject({
    verifiedAt: undefined,
    position: 0,
    problemCode: "BACKUP_TAKEN",
  });
});

test("a store that ignores conditions is refused", async () => {
  store.create = (name, bytes) => store.put(name, bytes).then(() => true);
  await expect(new BackedUpMember(store, leader.batches).round()).rejects.toThrow("If-None-Match");
});

test("the lag grows while the store is down, and the log follows afterwards", async () => {
  vi.spyOn(store, "create").mockRejectedValueOnce(new Error("down"));
  await expect(leader.commit(2).round(40_000)).rejects.toThrow("down");
  expect(leader.shipper.lagMs).toBe(40_000);
  await leader.round();
  expect([leader.shipper.lagMs, await restored()]).toEqual([0, [0, 5]]);
});

test("a follower's lag is the age of the oldest batch that it has not seen in the backup", async () => {
  const follower = new BackedUpMember(store, leader.batches);
  follower.role = "follower";
  await follower.round();
  leader.commit(1);
  for (let second = 0; second < 4; second++) await follower.round();
  expect(follower.shipper.lagMs).toBe(4_000);
  await leader.round();
  await follower.round(10_000);
  expect(follower.shipper.lagMs).toBe(0);
});

test("a follower sends the log that the leader no longer has", async () => {
  const follower = Object.assign(new BackedUpMember(store, leader.batches), { role: "follower" });
  await leader.commit(5).snapshot().trim().commit(1).round();
  await follower.round(10_000);
  await leader.commit(1).round(10_000);
  expect(await chunkStarts()).toEqual([1, 4, 10]);
});

test("a follower downloads a chunk once a minute while the leader keeps up, and helps as soon as it does not", async () => {
  const follower = Object.assign(new BackedUpMember(store, leader.batches), { role: "follower" });
  await follower.round();
  const get = vi.spyOn(store, "get");
  for (let second = 1; second <= 40; second++) {
    await leader.commit(1).round();
    await follower.round(0);
  }
  const chunks = get.mock.calls.filter(([name]) => name.startsWith("log/"));
  expect([chunks, follower.shipper.position]).toEqual([[], 42]);
  await follower.commit(2).round(10_000);
  expect([await restored(), follower.shipper.position]).toEqual([[0, 45], 45]);
});

test("the reported position passes an erasure only when the key has left the store", async () => {
  const keyring = Keyring.create(makeDirectory());
  const erase = (number: number): BackedUpMember => {
    keyring.destroy({ count: 5, isDestroyed: () => true }, [number]);
    return Object.assign(leader, { keys: { stamp: `${number}`, keyring } }).commit(1);
  };
  await erase(5).round();
  const key = Buffer.from(keyring.key(2)!);
  const isStored = (): boolean =>
    [...store.objects.values()].some((bytes) => Buffer.from(bytes).includes(key));
  erase(2);
  for (const failing of ["list", "put", "remove"] as const) {
    vi.spyOn(store, failing).mockRejectedValueOnce(new Error("down"));
    await expect(leader.round()).rejects.toThrow("down");
    expect([leader.shipper.position, isStored()]).toEqual([4, true]);
  }
  await leader.round();
  expect([leader.shipper.position, isStored()]).toEqual([5, false]);
});

test("after unsent log was dropped, the backup continues from a snapshot, and a restore into the gap is refused", async () => {
  await leader.commit(5).snapshot().trim().commit(1).round();
  await leader.round(15_000);
  expect([await restored(), await restored(3)]).toEqual([
    [8, 9],
    [0, 3],
  ]);
  await expect(restored(5)).rejects.toThrow("--to 3 restores that");
});

test("a restore names a missing chunk, and does not end there silently", async () => {
  for (let count = 0; count < 2; count++) await leader.commit(2).round();
  await store.remove([chunkName(4)]);
  await expect(restored()).rejects.toThrow(/begins at position 6, and the log before it is missing.*--to 3/);
});

test("a backup that somebody deletes begins again at once", async () => {
  store.objects.clear();
  await expect(leader.commit(1).round()).rejects.toThrow("no longer has what it was sent");
  expect(leader.shipper.restorable).toBeUndefined();
  await leader.commit(1).round();
  expect(await restored()).toEqual([0, 5]);
});

test("a snapshot is sent when the log since the last one is as large, or a day has passed", async () => {
  for (const count of [1, 9, 1, 1]) await leader.commit(count).snapshot().round();
  expect((await listBases(store)).map(({ index }) => index)).toEqual([14, 4, 0]);
  await leader.round(DAY_MS);
  expect(await restored()).toEqual([15, 15]);
});

test("a snapshot waits until the history has reached it, and serves no target before the history's copy", async () => {
  let position = 3;
  const files = [{ path: "history/data.mdb", content: [new Uint8Array(9_000_000)] }];
  const member = new BackedUpMember(store, leader.batches, {
    position: () => position,
    copy: async () => ({ files, close() {} }),
  });
  await member.commit(1).snapshot().round();
  expect(await restored()).toEqual([0, 4]);
  position = 6;
  await member.commit(2).round();
  expect([await restored(), await restored(5)]).toEqual([
    [4, 6],
    [0, 6],
  ]);
  expect(await store.list("parts/")).toHaveLength(3);
});

test("retention keeps what a restore to any time in the period needs, and always the last state", async () => {
  for (let day = 1; day <= 6; day++) await leader.commit(10).snapshot().commit(1).round(DAY_MS);
  expect([await chunkStarts(), await restored(35)]).toEqual([
    [26, 37, 48, 59],
    [35, 36],
  ]);
  await expect(restored(34)).rejects.toThrow("goes back only to position 35");
  await leader.round(100 * DAY_MS);
  expect([await chunkStarts(), await restored()]).toEqual([[59], [68, 69]]);
  expect(await store.list("parts/")).toHaveLength(1);
});

test("an erased key leaves the store, and the late write of a deposed leader does not bring it back", async () => {
  const keyring = Keyring.create(makeDirectory());
  const erase = async (number: number): Promise<void> => {
    keyring.destroy({ count: number, isDestroyed: () => true }, [number]);
    await sendKeyring(store, keyring, () => true);
  };
  await erase(5);
  const [late, key] = [new Map(store.objects), Buffer.from(keyring.key(2)!)];
  for (const number of [2, 5_000]) await erase(number);
  for (const [name, bytes] of late) await store.put(name, bytes);

  const [copy] = await fetchKeyrings(store, makeDirectory());
  expect([2, 5_000, 4_999, 5_001].map((number) => copy.key(number))).toEqual([
    undefined,
    undefined,
    keyring.key(4_999),
    keyring.key(5_001),
  ]);
  await sendKeyring(store, keyring, () => true);
  expect([...store.objects.values()].some((bytes) => Buffer.from(bytes).includes(key))).toBe(false);
  expect(await store.list("keys/")).toHaveLength(3);
});

test("an erasure that only a surviving disk knows holds in a restore with that disk", () => {
  const [disk, backup, into] = [makeDirectory(), makeDirectory(), makeDirectory()];
  const keyring = Keyring.create(disk);
  carryKeyrings([disk], backup);
  keyring.destroy({ count: 3, isDestroyed: (number) => number === 2 });
  keyring.save();
  carryKeyrings([backup, disk], into);
  const copy = Keyring.open(into, keyring.id)!;
  expect([1, 2, 3].map((number) => copy.key(number))).toEqual([keyring.key(1), undefined, keyring.key(3)]);
});
