import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Batch } from "@lockstep/cluster/log/batches/batch";
import { LogCompletions } from "@lockstep/cluster/log/log-writer";
import { openLmdbLog } from "@lockstep/cluster/log/recovery/lmdb-log-opening";
import type { StoppedLog } from "@lockstep/cluster/maintenance/compared-logs";
import { SILENT_LOGGER } from "@lockstep/cluster/node/ports";
import { awaitedBy } from "@lockstep/cluster/shared-log/log-move";
import { CLUSTER_ID, makeBatch } from "@lockstep/test-kit/drawing/batch-maker";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { exportLog } from "../features/jetstream/export-log.ts";
import { checkNotImported } from "../features/jetstream/imported-check.ts";
import { parseLogAddress } from "../features/jetstream/log-address.ts";
import { closeLog } from "../features/jetstream/log-closing.ts";
import { joinedMoveOf, markDirectory, OtherLogError } from "../features/jetstream/log-mark.ts";
import { prepareDirectory } from "../features/jetstream/node-directory.ts";
import { openLog } from "../features/jetstream/node-log.ts";
import { EXPORT_ORDERS, NODE_IDS } from "./move-orders.ts";

if (natsMissing !== undefined) console.warn(natsMissing);

let servers: NatsServers;
let logs = 0;

/** Real directories and a real stream, without nodes: the test commits in their place, which is fast enough for every order. */
class Disks {
  readonly acknowledged: Uint8Array[] = [];
  private readonly root: string = makeDirectory();
  readonly prefix: string = `log${++logs}`;

  constructor(private readonly founders: readonly number[] = NODE_IDS) {}

  /** Node 3 lags. With `hasStaleTail`, it was the leader, and has two batches that nobody else got. */
  static async make(hasStaleTail = false): Promise<Disks> {
    const disks = new Disks();
    await disks.commit(NODE_IDS, 1);
    if (hasStaleTail) {
      const second = makeBatch({ index: 2, previousHash: new Batch(disks.acknowledged[0]).hash });
      await disks.store(3, [second, makeBatch({ index: 3, previousHash: new Batch(second).hash })], false);
    }
    await disks.commit([1, 2]);
    return disks;
  }

  directoryOf = (nodeId: number): string => join(this.root, `node-${nodeId}`);

  async commit(nodeIds: readonly number[], term = 2): Promise<void> {
    const last = this.acknowledged.at(-1);
    const index = this.acknowledged.length + 1;
    const batch = makeBatch({ index, term, previousHash: last === undefined ? 0 : new Batch(last).hash });
    this.acknowledged.push(batch);
    await Promise.all(nodeIds.map((nodeId) => this.store(nodeId, [batch], true)));
  }

  export(nodeIds: readonly number[], name = "a", { address } = servers): Promise<unknown> {
    return exportLog(nodeIds.map(this.directoryOf), parseLogAddress(address, this.prefix + name));
  }

  /** Does what an import does that reads none of these directories. */
  close(name = "a"): Promise<boolean> {
    return this.withLog(name, async ({ log }) => closeLog(log, (await log.bounds()).lastIndex, 2 ** 32));
  }

  /** Does what a node does before it starts with `--log`. @returns false if it refuses */
  start(nodeId: number, name = "a"): Promise<boolean> {
    const node = {
      directory: this.directoryOf(nodeId),
      clusterId: CLUSTER_ID,
      nodeId,
      checkLeaving: (source: StoppedLog) =>
        checkNotImported(source, parseLogAddress(servers.address, this.prefix + name), ""),
      logger: SILENT_LOGGER,
    };
    return this.withLog(name, (opened) => prepareDirectory({ ...node, ...opened })).then(
      () => true,
      (error: unknown) => (error instanceof OtherLogError ? false : Promise.reject(error as Error)),
    );
  }

  /** @returns true if a node may write the stream, after checking that it has all that was acknowledged, and that the disks are done */
  isWritable(name = "a"): Promise<boolean> {
    return this.withLog(name, async ({ log }) => {
      const stored = await log.readLease();
      if (stored === undefined || awaitedBy(stored.lease.move).length > 0) return false;
      const batches = await Promise.all(this.acknowledged.map((_, at) => log.read(at + 1)));
      expect(batches.map((bytes) => bytes && new Batch(bytes).hash)).toEqual(
        this.acknowledged.map((bytes) => new Batch(bytes).hash),
      );
      expect(
        NODE_IDS.filter((nodeId) => joinedMoveOf(this.directoryOf(nodeId)).generation === 0).length,
      ).toBeLessThan(2);
      return true;
    });
  }

  private async withLog<Result>(
    name: string,
    use: (opened: Awaited<ReturnType<typeof openLog>>) => Promise<Result>,
  ): Promise<Result> {
    const opened = await openLog(parseLogAddress(servers.address, this.prefix + name));
    try {
      return await use(opened);
    } finally {
      await opened.log.close();
    }
  }

  private async store(nodeId: number, batches: readonly Uint8Array[], isCommitted: boolean): Promise<void> {
    const log = await openLmdbLog({
      directory: this.directoryOf(nodeId),
      clusterId: CLUSTER_ID,
      nodeId,
      listener: new LogCompletions(),
    });
    log.saveIdentity({ incarnation: 1, founders: this.founders });
    log.saveHardState({ term: new Batch(batches[0]).term, vote: 0 });
    for (const batch of batches) log.append(batch.slice());
    await until(() => log.durableIndex === log.lastIndex, "the batches are durable");
    if (isCommitted) log.acknowledge(log.lastIndex);
    await log.close();
  }
}

describe.skipIf(natsMissing !== undefined)("a move to NATS", () => {
  beforeAll(async () => void (servers = await NatsServers.start(1)));
  afterAll(stopProcesses);

  test.for(EXPORT_ORDERS)(
    "is complete with a majority, and has all that was acknowledged: $name",
    async ({ steps }) => {
      const disks = await Disks.make();
      const onDisks = new Set([1, 2]);
      let started = 0;
      for (const [action, nodeId] of steps) {
        if (action === "stop") onDisks.delete(nodeId);
        if (action === "move") await disks.export([nodeId]);
        if (action === "start" && (await disks.start(nodeId))) started++;
        if (onDisks.size === 2) await disks.commit([1, 2]);
        if (action === "stop") continue;
        expect(await disks.isWritable()).toBe(started >= 2);
      }
      expect(started).toBe(3);
    },
  );

  test("from all directories at once takes the latest log, not the longest, and needs no start", async () => {
    const disks = await Disks.make(true);
    await disks.export([3, 1, 2]);
    expect(await disks.isWritable()).toBe(true);
  });

  test("of a single node, which cannot run there, leaves it on its own disk", async () => {
    const disks = new Disks([1]);
    await disks.commit([1]);
    expect(await disks.export([1])).toMatchObject({ copied: 1, isAlone: true });
    expect([await disks.isWritable(), joinedMoveOf(disks.directoryOf(1)).generation]).toEqual([false, 0]);
  });

  test("from a deposed leader is refused by the others, and begins again under another name", async () => {
    const disks = await Disks.make(true);
    await disks.export([3]);
    expect([await disks.start(3), await disks.start(1), await disks.start(2)]).toEqual([true, false, false]);
    await disks.export([1], "b");
    expect([await disks.start(1, "b"), await disks.start(2, "b"), await disks.start(3, "b")]).toEqual([
      true,
      true,
      true,
    ]);
    expect([await disks.isWritable("a"), await disks.isWritable("b")]).toEqual([false, true]);
  });

  test("that two operators begin under different names counts each node once", async () => {
    const disks = await Disks.make();
    await disks.export([1], "a");
    await disks.export([2], "b");
    for (const [nodeId, name] of [[1, "a"], [2, "b"], [1, "b"], [2, "a"], [3, "a"], [3, "b"]] as const) await disks.start(nodeId, name); // prettier-ignore
    expect([await disks.isWritable("a"), await disks.isWritable("b")]).toEqual([true, false]);
  });

  test("from another stream needs all nodes, and none of them goes back", async () => {
    const disks = await Disks.make();
    await disks.export(NODE_IDS);
    await disks.export([1], "b");
    await disks.start(1, "b");
    await disks.start(2, "b");
    expect(await disks.isWritable("b")).toBe(false);
    await disks.start(3, "b");
    expect([await disks.isWritable("b"), await disks.start(3, "a")]).toEqual([true, false]);
  });

  test("from a stream that was imported is refused, also if it began before, or goes to other servers", async () => {
    const disks = await Disks.make();
    await disks.export(NODE_IDS);
    await disks.export([1], "early");
    await disks.close();
    const elsewhere = await NatsServers.start(1);
    for (const nodeId of NODE_IDS) {
      expect(await disks.start(nodeId, "early")).toBe(false);
      await expect(disks.export([nodeId], "b")).rejects.toThrow("must never run again");
      await expect(disks.export([nodeId], "b", elsewhere)).rejects.toThrow("must never run again");
    }
  });

  test("from lost servers is refused only if the target's have this cluster's log, and it is closed", async () => {
    const lost = await NatsServers.start(1, { away: [0] });
    const [imported, other] = [await Disks.make(), new Disks()];
    await other.commit(NODE_IDS, 3);
    await imported.export(NODE_IDS);
    await imported.close();
    const present = `${lost.address}/${imported.prefix}a`;
    for (const disks of [imported, other]) markDirectory(disks.directoryOf(1), present);
    await expect(imported.export([1], "b")).rejects.toThrow("must never run again");
    expect(await other.export([1], "b")).toMatchObject({ copied: 1, unasked: present });
  });

  test("does not count a node with an empty disk, however often it starts", async () => {
    const disks = await Disks.make();
    await disks.export([3]);
    await disks.start(3);
    const { directoryOf } = disks;
    disks.directoryOf = (nodeId) => `${directoryOf(nodeId)}-empty`;
    expect([await disks.start(1), await disks.start(1), await disks.isWritable()]).toEqual([
      true,
      true,
      false,
    ]);
  });
});
