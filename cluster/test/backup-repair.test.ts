import { MemoryObjectStore } from "@lockstep/test-kit/memory/memory-object-store";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, afterEach, beforeEach, expect, test, vi } from "vitest";
import { basesFor, readBatches, readLog, readParts } from "../backup/backup-reader.ts";
import { encodeRecord, getRequired, OWNER, SETUP } from "../backup/backup-records.ts";
import type { HistorySource } from "../backup/backup-source.ts";
import { DAY_MS, listBases, readManifest } from "../backup/bases.ts";
import { EncryptedStore } from "../backup/encrypted-store.ts";
import { fetchKeyrings } from "../backup/keyring-copy.ts";
import { batchesOf, chunkName, readChunk } from "../backup/log-chunks.ts";
import { Keyring } from "../personal/keyring.ts";
import { BackedUpMember } from "./backup-rig.ts";

let raw: MemoryObjectStore;
let store: EncryptedStore;

const history: HistorySource = {
  position: () => Infinity,
  copy: async () => ({ files: [{ path: "history/data.mdb", content: [new Uint8Array(9)] }], close() {} }),
};

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date", "performance"] });
  emptyStore();
});
afterEach(() => void vi.useRealTimers());
afterAll(stopProcesses);

function emptyStore(): void {
  raw = new MemoryObjectStore();
  store = new EncryptedStore(raw, "key");
}

/** Makes a backup of twelve commands in six chunks, with keys, and with a base at position 6. */
async function backedUp(): Promise<BackedUpMember> {
  emptyStore();
  const leader = new BackedUpMember(store, [], history);
  const keyring = Keyring.create(makeDirectory());
  keyring.destroy({ count: 5, isDestroyed: () => true }, [5]);
  leader.keys = { stamp: "", keyring };
  for (let round = 1; round <= 6; round++) {
    leader.commit(2);
    if (round === 3) leader.snapshot();
    await leader.round();
  }
  return leader;
}

const reported = ({ shipper }: BackedUpMember): number => shipper.restorable?.position ?? 0;

/** Reads all that a restore does. @returns the first and the last position of its log */
async function restored(): Promise<[number, number]> {
  for (const name of [OWNER, SETUP]) await getRequired(store, name);
  const [base] = await basesFor(store, undefined);
  const manifest = await readManifest(store, base);
  for await (const _ of readParts(store, base, manifest));
  let [first, last] = [base.chainStart + 1, manifest.point.position];
  for await (const _ of readBatches(
    store,
    base.chainStart,
    base.index,
    (_error, index) => (first = index + 1),
  ));
  for await (const { end } of readLog(store, manifest.point, undefined)) last = end.position;
  return [first, last];
}

/** A round may fail, as when it finds the damage. */
async function rounds(member: BackedUpMember, count: number): Promise<void> {
  for (let round = 0; round < count; round++) await Promise.allSettled([member.round(6_000)]);
}

async function failVerification({ chain }: BackedUpMember, objects: string[]): Promise<void> {
  const baseId = (await listBases(store))[0]?.id;
  chain.onVerification({ failedAt: new Date().toISOString(), problem: "damage", baseId, objects });
}

test.each(
  ["lost", "changed"].flatMap((fault) => ["log", "archive", "snapshot"].map((from) => [fault, from])),
)("whichever object is %s, the backup is repaired from the %s", async (fault, from) => {
  for (let at = 0; at < 14; at++) {
    const leader = await backedUp();
    expect(raw.objects.size).toBe(14);
    const [name, bytes] = [...raw.objects][at];
    if (from !== "log") Object.assign(leader.snapshot().trim(), { hasArchive: from === "archive" });
    await leader.commit(1).round();
    if (fault === "lost") raw.objects.delete(name);
    else {
      bytes[40] ^= 1;
      await failVerification(leader, [name]);
    }
    await rounds(leader, 14);
    const [first, last] = await restored();
    expect([last, reported(leader), leader.chain.damage], name).toEqual([13, 13, undefined]);
    expect(first > 1, name).toBe(from === "snapshot" && name.startsWith("log/"));
    const [keyring] = await fetchKeyrings(store, makeDirectory());
    expect(keyring.key(2), name).toEqual(leader.keys!.keyring!.key(2));
  }
});

test("a node that starts on a damaged last chunk sends it again", async () => {
  const { batches } = await backedUp();
  raw.objects.get(chunkName(11))![40] ^= 1;
  const restarted = new BackedUpMember(store, batches, history);
  await restarted.commit(1).round();
  expect([await restored(), reported(restarted)]).toEqual([[1, 13], 13]);
});

test("whenever a new node dies, the position that it has reported restores", async () => {
  const leader = new BackedUpMember(store);
  const put = raw.put.bind(raw);
  const seen: number[] = [];
  raw.put = async (name, bytes) => {
    expect(reported(leader) && (await restored())[1]).toBeGreaterThanOrEqual(reported(leader));
    seen.push(reported(leader));
    await put(name, bytes);
  };
  for (let round = 0; round < 3; round++) await leader.commit(2).round();
  expect(seen).toEqual([0, 0, 0, 0, 2, 4]);
});

test.each(["with", "without"])(
  "every member reports only the log before a gap, %s checksums of names",
  async (kind) => {
    const leader = await backedUp();
    for (const name of kind === "with" ? [] : await store.list("log/")) {
      const chunk = await readChunk(store, name);
      const end = encodeRecord({ ...chunk.end, namesChecksum: undefined });
      const length = new Uint8Array(Uint32Array.of(end.length).buffer);
      await store.put(name, Buffer.concat([...[...batchesOf(chunk)].map(({ bytes }) => bytes), end, length]));
    }
    raw.objects.delete(chunkName(9));
    vi.spyOn(raw, "put").mockRejectedValue(new Error("read-only"));
    const follower = Object.assign(new BackedUpMember(store, leader.batches, history), { role: "follower" });
    for (const member of [leader, follower]) {
      await rounds(member, 11);
      expect([reported(member), member.chain.damage?.message]).toEqual([
        8,
        "it lacks the log from index 9 to 10",
      ]);
    }
  },
);

test("a new leader finds a gap among thousands of chunks by reading a few", async () => {
  const leader = new BackedUpMember(raw);
  for (let round = 0; round < 2_100; round++) await leader.commit(1).round(1);
  const lost = [50, 1_101].map(chunkName);
  await raw.remove(lost);
  const get = vi.spyOn(raw, "get");
  await new BackedUpMember(raw, leader.batches).round();
  expect(lost.map((name) => raw.objects.has(name))).toEqual([true, true]);
  expect(get.mock.calls.length).toBeLessThan(80);
});

test("a store that is rolled back gets its log again", async () => {
  const leader = await backedUp();
  await store.remove([9, 11].map(chunkName));
  await expect(leader.commit(1).round()).rejects.toThrow("no longer has");
  expect(reported(leader)).toBe(0);
  await leader.round();
  expect([await restored(), reported(leader)]).toEqual([[1, 13], 13]);
});

test("a verification that fails for no known reason brings a new base", async () => {
  const leader = await backedUp();
  await failVerification(leader, []);
  expect([reported(leader), leader.chain.damage?.message]).toEqual([
    0,
    "its verification has failed: damage",
  ]);
  await rounds(leader, 1);
  expect([reported(leader), leader.chain.damage, (await listBases(store)).length]).toEqual([
    12,
    undefined,
    3,
  ]);
});

test("without the history, the state is sent but not reported, until any member sends the history", async () => {
  const copy = (): Promise<never> => Promise.reject(new Error("no room"));
  const leader = new BackedUpMember(store, [], { ...history, copy }).commit(4).snapshot().trim().commit(1);
  await rounds(leader, 5);
  expect([await restored(), reported(leader)]).toEqual([[5, 5], 0]);
  await expect(leader.round()).rejects.toThrow("no room");
  await Object.assign(new BackedUpMember(store, leader.batches, history), { role: "follower" })
    .snapshot()
    .round();
  await leader.round(6_000);
  expect(reported(leader)).toBe(5);
});

test("a store that takes no write is still pruned", async () => {
  const leader = await backedUp();
  vi.advanceTimersByTime(4 * DAY_MS);
  const { size } = raw.objects;
  const create = raw.create.bind(raw);
  raw.create = (name, bytes) =>
    raw.objects.size < size ? create(name, bytes) : Promise.reject(new Error("full"));
  const restarted = new BackedUpMember(store, leader.batches, history).commit(1);
  await rounds(restarted, 2);
  expect([await restored(), reported(restarted)]).toEqual([[7, 13], 13]);
});

test.each([0, 1, 20])(
  "an old image of a node is halted, also after %i commands of its own; another cluster is not",
  async (count) => {
    const { batches } = await backedUp();
    const image = new BackedUpMember(store, batches.slice(0, 5)).commit(count);
    const other = new BackedUpMember(store).commit(5 + count);
    await expect(image.round()).rejects.toMatchObject({ code: "BACKUP_AHEAD" });
    await expect(other.round()).rejects.toMatchObject({ code: "BACKUP_TAKEN" });
    expect([image.required?.index, other.required, reported(image)]).toEqual([12, undefined, 0]);
  },
);
