import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { basesFor, readLog, readParts } from "@lockstep/cluster/backup/backup-reader";
import { readManifest } from "@lockstep/cluster/backup/bases";
import { fetchKeyrings } from "@lockstep/cluster/backup/keyring-copy";
import { batchesOf, listChunksFrom, readChunk } from "@lockstep/cluster/backup/log-chunks";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import type { RestoreTarget } from "@lockstep/cluster/maintenance/restore-point";
import { StoredKeys } from "@lockstep/cluster/personal/stored-keys";
import { loadSnapshot } from "@lockstep/cluster/snapshots/snapshot-format";
import { SnapshotImage } from "@lockstep/cluster/snapshots/snapshot-image";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { type Entity, valuesOf, visitEntities } from "@lockstep/cluster/time-travel/entity";
import { versionOf } from "@lockstep/host/application";
import { serviceVersionsOf } from "@lockstep/host/node/versions/service-versions";
import { application as accountsOnly } from "../../application.ts";
import type { SystemSimulation } from "../scenario.ts";
import { SimulatedStore } from "../simulated-store.ts";
import { SystemCluster } from "../system-cluster.ts";
import { trouble } from "../trouble.ts";
import type { World } from "../world.ts";
import { withGuestList } from "./guest-list.ts";

const WHOLE = "the backup has each batch once";
const RECENT = "a restore loses five seconds at most";
const READABLE = "the erased are unreadable, and all others readable";
const LOSS_MS_MAX = 5_000;
/** Time for a follower to notice that it has to send old log, and for the last late request to arrive. */
const CATCH_UP_MS = 12_000;

const application = withGuestList(accountsOnly);

/** Guests come and every second one is erased, while nodes and the store fail. Then all disks are lost. */
async function play(world: World): Promise<void> {
  const store = new SimulatedStore(world);
  const cluster = await SystemCluster.start(world, { application, args: store.args });
  const registered = new Map<number, number>();
  const erased = new Map<number, number>();
  const visit = async (): Promise<void> => {
    const guestId = registered.size + 1;
    await send(cluster, "guests.register", guestOf(guestId));
    registered.set(guestId, world.nowMs);
    if (guestId % 2 === 0 && guestId > 4) {
      await send(cluster, "guests.forget", { email: guestOf(guestId - 4).email });
      erased.set(guestId - 4, world.nowMs);
    }
    await world.sleep(100);
  };
  const visitFor = async (durationMs: number): Promise<void> => {
    for (const endMs = world.nowMs + durationMs; world.nowMs < endMs;) await visit();
  };
  await visitFor(3_000);
  const earlier = { timeUs: Date.now() * 1_000 };
  if (world.random.chance(0.3)) await intrude(world, store);
  await trouble([cluster], { users: [visit], faults: store.faults });
  await world.sleep(CATCH_UP_MS);
  await visitFor(LOSS_MS_MAX + 1_000);
  for (const node of cluster.nodes) node.kill();

  await checkChunks(world, store.direct);
  const isSafe = (atMs = Infinity): boolean => atMs < world.nowMs - LOSS_MS_MAX;
  for (const target of [undefined, earlier]) {
    const guests = await restoredGuests(cluster, store.direct, target);
    const next = Math.max(...guests.keys()) + 1;
    world.check(RECENT, target !== undefined || !isSafe(registered.get(next)), () => `guest ${next} is lost`);
    for (const [guestId, name] of guests) {
      const isRight =
        name === "" ? erased.has(guestId) : name === guestOf(guestId).name && !isSafe(erased.get(guestId));
      world.check(READABLE, isRight, () => `a restore has guest ${guestId} as "${name}"`);
      world.count("guests restored");
    }
  }
}

/** Runs another cluster with the same id, secrets and prefix, until its log is the longer one. */
async function intrude(world: World, { args }: SimulatedStore): Promise<void> {
  const other = await SystemCluster.start(world, { application, args, nodes: 1, number: 2 });
  for (let count = 0; count < 100; count++) await send(other, "guests.register", guestOf(1e6));
  await world.sleep(2_000);
  other.nodes[0]!.kill();
  world.count("other clusters at the prefix");
}

async function checkChunks(world: World, store: ObjectStore): Promise<void> {
  let last = { index: 0, hash: 0 };
  for (const name of await listChunksFrom(store, 1)) {
    for (const batch of batchesOf(await readChunk(store, name))) {
      const { index, hash } = last;
      world.check(
        WHOLE,
        batch.index === index + 1 && batch.previousHash === hash,
        () => `batch ${batch.index} does not continue batch ${index}`,
      );
      last = batch;
    }
  }
}

/** Builds the state as a restore does, but in memory. @returns the guests' names by id */
async function restoredGuests(
  { world, nodes }: SystemCluster,
  store: ObjectStore,
  target: RestoreTarget | undefined,
): Promise<Map<number, string>> {
  const machine = new StateMachine({
    services: () => application.services(),
    versionMax: versionOf(application),
    versions: serviceVersionsOf(application, nodes.find(({ isDamaged }) => !isDamaged)!.data),
    clusterId: 1,
    seed: 1,
  });
  const base = (await basesFor(store, target))[0]!;
  const manifest = await readManifest(store, base);
  for await (const { path, bytes } of readParts(store, base, manifest)) {
    loadSnapshot(new SnapshotImage(path, new Uint8Array(bytes)), machine);
    world.count("snapshots restored");
  }
  for await (const { batches, end } of readLog(store, manifest.point, target)) {
    for (const batch of batches) machine.apply(batch);
    const { digest } = machine.outputs;
    world.check(
      "equal digests at equal indexes",
      (end.outputDigest ?? digest) === digest,
      () => `a restore differs at index ${end.index}`,
    );
  }
  const directory = mkdtempSync(join(world.directory, "restored-"));
  for (const keyring of await fetchKeyrings(store, directory)) keyring.save();
  const { reveal } = new StoredKeys(directory);
  const rows: Entity[] = [];
  visitEntities(
    machine,
    () => true,
    (row) => rows.push(row),
    { services: ["guests"] },
  );
  return new Map(
    rows.map((row) => [Number(valuesOf(row, "guestId")[0]), reveal(String(valuesOf(row, "name")[0]))]),
  );
}

/** Sends a command until it is confirmed. Both commands may be applied twice. */
async function send({ operator, world }: SystemCluster, path: string, fields: object): Promise<void> {
  for (; ; await world.sleep(500)) {
    try {
      return void (await operator.command(path, fields));
    } catch (error) {
      world.note(`${path}: ${(error as Error).message}`);
    }
  }
}

function guestOf(guestId: number): { guestId: number; isWelcome: true; email: string; name: string } {
  return { guestId, isWelcome: true, email: `guest${guestId}@example.org`, name: `Guest ${guestId}` };
}

export const backupSimulation: SystemSimulation = {
  scenarios: [{ name: "backup", play }],
  mutants: [
    {
      name: "a backup that takes any cluster with its id for its own",
      scenario: "backup",
      invariant: WHOLE,
      edits: [{ module: "/backup/backup-claim.js", from: "log.hashAt(index) !== hash", to: "false" }],
    },
  ],
};
