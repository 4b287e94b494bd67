import { once } from "node:events";
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Worker } from "node:worker_threads";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { EMPTY_CONFIGURATION } from "../raft/configuration.ts";
import type { FileSnapshots } from "../snapshots/file-snapshots.ts";
import { snapshotDirectory, snapshotPath } from "../snapshots/snapshot-file.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { makeDirectory } from "./log-directories.ts";
import { flipBit, openSnapshots } from "./snapshot-directories.ts";
import { SnapshotReports } from "./snapshot-reports.ts";
import { machineWithSession, newMachine, Note, note } from "./state-machine-notes.ts";

const PLACE = { term: 1, hash: 7, membership: { index: 0, configuration: EMPTY_CONFIGURATION, members: [] } };

/** The snapshots of one machine, a note more in each. They are taken once, and tests get copies. */
const originals = makeDirectory({ keep: true });
let all: readonly SnapshotInfo[];
beforeAll(async () => {
  const reports = new SnapshotReports();
  const store = openSnapshots(originals, reports);
  const { machine, maker, sessionId } = machineWithSession();
  for (const first of [1, 2]) {
    machine.apply(maker.make([{ sessionId, first, commands: [{ message: note(Note.Write, first, 1) }] }]));
    store.take(machine, PLACE);
    await reports.settle();
  }
  await store.close();
  all = reports.snapshots;
});
afterAll(() => rmSync(originals, { recursive: true }));

/** A directory with the first one or two of them. */
function taken(count: number): {
  directory: string;
  snapshots: readonly SnapshotInfo[];
  pathOf: (nth: number) => string;
} {
  const directory = makeDirectory();
  cpSync(originals, directory, { recursive: true });
  const pathOf = (nth: number): string => snapshotPath(snapshotDirectory(directory), all[nth]!.index);
  for (let nth = count; nth < all.length; nth++) unlinkSync(pathOf(nth));
  // A copy was made at another time.
  const snapshots = all.slice(0, count).map((one) => ({ ...one, createdMs: expect.any(Number) as number }));
  return { directory, snapshots, pathOf };
}

function opened(directory: string): { store: FileSnapshots; reports: SnapshotReports; notices: string[] } {
  const notices: string[] = [];
  const reports = new SnapshotReports();
  return {
    reports,
    notices,
    store: openSnapshots(directory, reports, { notice: (text) => notices.push(text) }),
  };
}

const namesIn = (directory: string): string[] => readdirSync(snapshotDirectory(directory)).toSorted();

describe("a file that is not what was written", () => {
  test.each<[string, (path: string) => void, string]>([
    [
      "cut off in its head",
      (path) => truncateSync(path, 1_000),
      "it has 1000 bytes, too few for a snapshot's head",
    ],
    ["cut off behind it", (path) => truncateSync(path, 4_200), "it has 4200 bytes, not the"],
    ["empty", (path) => truncateSync(path, 0), "it has 0 bytes, too few for a snapshot's head"],
    ["of something else", (path) => writeFileSync(path, new Uint8Array(9_000)), "it is not a snapshot"],
    ["with a bit flipped in its head", (path) => flipBit(path, 200), "its head does not match its checksum"],
    [
      "with a bit flipped among the members",
      (path) => flipBit(path, 4_100),
      "(section membership): the section",
    ],
  ])("%s is not listed and its name is told; the older one is", async (_, damage, reason) => {
    const { directory, snapshots, pathOf } = taken(2);
    damage(pathOf(1));
    const { store, notices } = opened(directory);
    expect(store.list).toEqual([snapshots[0]]);
    expect(notices).toEqual([expect.stringContaining(`${pathOf(1)}`)]);
    expect(notices[0]).toContain(reason);
    await store.close();
  });

  test("cannot have a section of its state changed without being found out when it is loaded", async () => {
    const { directory, snapshots, pathOf } = taken(1);
    flipBit(pathOf(0), snapshots[0]!.bytes - 3);
    const { store } = opened(directory);
    expect(() => store.load(store.list[0]!, newMachine())).toThrow(
      `${pathOf(0)} (section notes): the section does not match its checksum`,
    );
    await store.close();
  });

  test("but by another cluster is not used, and says so", async () => {
    const { directory, pathOf } = taken(1);
    const notices: string[] = [];
    const notice = (text: string): void => void notices.push(text);
    const store = openSnapshots(directory, new SnapshotReports(), { notice, clusterId: 5 });
    expect(store.list).toEqual([]);
    expect(notices).toEqual([`${pathOf(0)} belongs to cluster 77, not 5: it is not used`]);
    await store.close();
  });
});

test("an unreadable snapshot is not offered to other nodes, and the older one is", async () => {
  const { directory, snapshots, pathOf } = taken(2);
  const { store, notices } = opened(directory);
  unlinkSync(pathOf(1));
  mkdirSync(pathOf(1)); // Opens, and fails as a disk does.
  expect(store.read(store.list[0]!, 0, 1_000)).toBeUndefined();
  expect(store.list).toEqual([snapshots[0]]);
  expect(notices).toEqual([expect.stringMatching(/cannot be read at byte 0.* It is not used/)]);
  await store.close();
});

describe("a crash while a snapshot is made", () => {
  test("before the file has its name leaves the ones there are, and no trace after the next start", async () => {
    const { directory, snapshots, pathOf } = taken(2);
    // As it is while it is written, and as it is when it is whole, but not yet verified or renamed.
    truncateSync(pathOf(1), 5_000);
    renameSync(pathOf(1), `${pathOf(1)}.writing`);
    copyFileSync(pathOf(0), snapshotPath(snapshotDirectory(directory), 999).concat(".writing"));
    writeFileSync(snapshotPath(snapshotDirectory(directory), 998).concat(".receiving"), new Uint8Array(300));
    const { store, notices } = opened(directory);
    expect(store.list).toEqual([snapshots[0]]);
    expect(namesIn(directory)).toEqual([`${String(snapshots[0]!.index).padStart(12, "0")}.snapshot`]);
    expect(notices).toEqual([]);
    await store.close();
  });

  test("after it has its name, before older ones are gone, leaves all of them to choose from", async () => {
    const { directory, snapshots, pathOf } = taken(2);
    const third = snapshotPath(snapshotDirectory(directory), 1);
    copyFileSync(pathOf(0), third);
    const { store, reports } = opened(directory);
    expect(store.list.slice(0, 2)).toEqual(snapshots.toReversed());
    const { machine, maker, sessionId } = machineWithSession();
    for (let first = 1; first < 9; first++) {
      machine.apply(maker.make([{ sessionId, first, commands: [{ message: note(Note.Write, 1, first) }] }]));
    }
    store.take(machine, PLACE);
    await reports.settle();
    expect(existsSync(third)).toBe(false);
    expect(namesIn(directory)).toHaveLength(2);
    await store.close();
  });
});

describe("a snapshot of which nothing comes", () => {
  async function failing(store: FileSnapshots, reports: SnapshotReports): Promise<string> {
    const { machine } = machineWithSession();
    store.take(machine, PLACE);
    await reports.settle();
    expect(store.isBusy).toBe(false);
    return reports.errors.at(-1)!.message;
  }

  test("because the state does not survive it says so, and leaves no file", async () => {
    const directory = makeDirectory();
    const reports = new SnapshotReports();
    const store = openSnapshots(directory, reports, { name: "forgetfulNotes" });
    const { machine, maker, sessionId } = machineWithSession();
    machine.apply(maker.make([{ sessionId, first: 1, commands: [{ message: note(Note.Write, 1, 1) }] }]));
    store.take(machine, PLACE);
    await reports.settle();
    expect(reports.errors[0]!.message).toMatch(
      /000000000002\.snapshot: no snapshot was made: it builds a state with state hash [0-9a-f]{16} at index 2, but was written with/,
    );
    expect([store.list, namesIn(directory)]).toEqual([[], []]);
    await store.close();
  });

  test("because the services cannot be loaded says so", async () => {
    const directory = makeDirectory();
    const reports = new SnapshotReports();
    const store = openSnapshots(directory, reports, { name: "noSuchThing" });
    expect(await failing(store, reports)).toMatch(
      /no snapshot was made: .*saved-notes.mjs exports nothing with services as noSuchThing/,
    );
    await store.close();
  });

  test("because the disk refuses it says so, and the next one counts", async () => {
    const directory = makeDirectory();
    const reports = new SnapshotReports();
    const store = openSnapshots(directory, reports);
    writeFileSync(join(snapshotDirectory(directory), "000000000001.snapshot.writing"), "in the way");
    expect(await failing(store, reports)).toMatch(/no snapshot was made: EEXIST/);
    store.take(machineWithSession().machine, PLACE);
    await reports.settle();
    expect(store.list).toHaveLength(1);
    await store.close();
  });
});

test("small snapshots share a thread, which ends when no more come", async () => {
  const threads: Worker[] = [];
  const count = (thread: Worker): void => void threads.push(thread);
  process.on("worker", count);
  onTestFinished(() => void process.off("worker", count));
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const { store, reports } = opened(makeDirectory());
  const { machine, maker, sessionId } = machineWithSession();
  const take = async (first: number): Promise<number> => {
    machine.apply(maker.make([{ sessionId, first, commands: [{ message: note(Note.Write, first, 1) }] }]));
    store.take(machine, PLACE);
    await reports.settle();
    return threads.length;
  };
  expect([await take(1), await take(2)]).toEqual([1, 1]);
  vi.advanceTimersByTime(30_000);
  await once(threads[0]!, "exit");
  expect([await take(3), reports.snapshots.length, reports.errors]).toEqual([2, 3, []]);
  await store.close();
});

test("a snapshot that the disk refuses is reported once, and received the next time", async () => {
  const { store: giver } = opened(taken(1).directory);
  const snapshot = giver.list[0]!;
  const bytes = giver.read(snapshot, 0, snapshot.bytes)!;
  const directory = makeDirectory();
  const { store, reports } = opened(directory);
  const final = snapshotPath(snapshotDirectory(directory), snapshot.index);
  symlinkSync(join(directory, "missing", "folder"), `${final}.receiving`);
  const receive = async (): Promise<void> => {
    store.receive(snapshot);
    store.receivePiece(0, bytes.subarray(0, 1_000));
    store.receivePiece(1_000, bytes.subarray(1_000));
    await reports.settle();
  };
  await receive();
  expect(reports.errors.map(({ message }) => message)).toEqual([expect.stringContaining("ENOENT")]);
  await receive();
  expect(store.list).toHaveLength(1);
  await Promise.all([giver.close(), store.close()]);
});

test("an old snapshot that the disk does not let go stops nothing", async () => {
  const { directory, pathOf } = taken(2);
  const { store, reports, notices } = opened(directory);
  const stuck = join(dirname(pathOf(0)), "000000000000.snapshot");
  mkdirSync(stuck);
  const { machine, maker, sessionId } = machineWithSession();
  for (const first of [1, 2, 3]) {
    machine.apply(maker.make([{ sessionId, first, commands: [{ message: note(Note.Write, first, 1) }] }]));
  }
  store.take(machine, PLACE);
  await reports.settle();
  expect([reports.snapshots.length, reports.errors]).toEqual([1, []]);
  expect(notices.join()).toContain(`${stuck} cannot be removed`);
  await store.close();
});

test("closing drops work under way without a report", async () => {
  const directory = makeDirectory();
  const reports = new SnapshotReports();
  const store = openSnapshots(directory, reports);
  store.take(machineWithSession().machine, PLACE);
  await store.close();
  expect([reports.snapshots, reports.errors]).toEqual([[], []]);
});

test("whose turn is behind others' waits as long as they need, and may be dropped meanwhile", async () => {
  const reports = new SnapshotReports();
  const store = openSnapshots(makeDirectory(), reports);
  const { machine } = machineWithSession();
  store.take(machine, PLACE, 2); // How long one takes is not known yet.
  await reports.settle();
  expect(store.list).toHaveLength(1);
  store.take(machine, PLACE, 1e6);
  expect(store.isBusy).toBe(true);
  await store.close();
  expect([reports.snapshots.length, reports.errors]).toEqual([1, []]);
});

test("memory grows with the state, and the snapshot is the same as without", async () => {
  const reports = new SnapshotReports();
  const store = openSnapshots(makeDirectory(), reports);
  const { machine } = machineWithSession();
  store.prepare(machine);
  expect(store.readyBytes).toBe(0); // So small a state needs none.
  store.take(machine, PLACE);
  await reports.settle();
  const copyState = machine.timers.copyState.bind(machine.timers);
  const large = new Uint8Array(20_000_000);
  machine.timers.copyState = (copy) => {
    copy(large);
    return copyState(copy);
  };
  store.prepare(machine);
  store.prepare(machine); // Once is enough.
  expect(store.readyBytes).toBeGreaterThan(large.length);
  store.take(machine, PLACE); // The other thread is still preparing the pages.
  await reports.settle();
  expect(reports.errors).toEqual([]);
  expect(new Set(reports.snapshots.map(({ checksum }) => checksum)).size).toBe(1);
  await store.close();
});

/** Adds a gradual copy of so many steps to the copies of a machine. */
function addGradualCopy(machine: StateMachine, steps: number): { left: number; buffer: ArrayBuffer } {
  const gradual = { left: steps, buffer: new ArrayBuffer(8) };
  const copyState = machine.timers.copyState.bind(machine.timers);
  machine.timers.copyState = (copy) => {
    copy.later?.({ bytes: steps * 2 ** 20, buffers: [gradual.buffer], step: () => --gradual.left === 0 });
    return copyState(copy);
  };
  return gradual;
}

test("a gradual copy is completed in later turns, and its memory then moves to the thread", async () => {
  const reports = new SnapshotReports();
  const store = openSnapshots(makeDirectory(), reports);
  const { machine } = machineWithSession();
  const gradual = addGradualCopy(machine, 3);
  store.take(machine, PLACE);
  expect([gradual.left, gradual.buffer.byteLength, store.isBusy]).toEqual([3, 8, true]);
  await reports.settle();
  expect([gradual.left, gradual.buffer.byteLength, reports.errors]).toEqual([0, 0, []]);
  expect(store.list).toHaveLength(1);
  await store.close();
});

test("a gradual copy of one step is completed at once", async () => {
  const store = openSnapshots(makeDirectory(), new SnapshotReports());
  const { machine } = machineWithSession();
  const gradual = addGradualCopy(machine, 1);
  store.take(machine, PLACE);
  expect(gradual.left).toBe(0);
  await store.close();
});

test("closing drops a gradual copy", async () => {
  const store = openSnapshots(makeDirectory(), new SnapshotReports());
  const { machine } = machineWithSession();
  const gradual = addGradualCopy(machine, 3);
  store.take(machine, PLACE);
  await store.close();
  await nextTurn();
  expect(gradual.left).toBe(3);
});
