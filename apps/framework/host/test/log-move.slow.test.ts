import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { parseLogAddress } from "../features/jetstream/log-address.ts";
import { openLog } from "../features/jetstream/node-log.ts";
import { NODE_IDS } from "./move-orders.ts";
import { MovingMachines } from "./moving-machines.ts";

if (natsMissing !== undefined) console.warn(natsMissing);

afterEach(stopProcesses);

const open = (address: string): ReturnType<typeof openLog> => openLog(parseLogAddress(address, "testing"));

/** Takes the stream back to an index, as a power cut of the servers does. */
async function loseAfter(address: string, lastIndex: number): Promise<void> {
  const before = await open(address);
  const batches = await Promise.all(Array.from({ length: lastIndex }, (_, at) => before.log.read(at + 1)));
  await before.connection.manager.streams.delete(before.connection.stream);
  const after = await open(address);
  for (const [at, bytes] of batches.entries()) await after.log.append(at + 1, bytes!);
  await Promise.all([before.log.close(), after.log.close()]);
}

describe.skipIf(natsMissing !== undefined)("a cluster", () => {
  test("in one data directory goes to NATS and back with its own options, and cannot return to a place that it has left", async () => {
    const { address } = await NatsServers.start(1);
    const machines = await MovingMachines.start({
      address,
      isOneMachine: true,
      args: ["--snapshot-commands", "3"],
    });
    const data = machines.dataOf(1);
    await machines.leaveBehind();
    expect((await machines.export(1)).stderr).toContain("is open in another process");
    await machines.stop(...NODE_IDS);
    expect(await machines.start(1, "nats")).toContain("lockstep log export");
    expect(await machines.export(1)).toMatchObject({ code: 0, stderr: "" });
    expect(await machines.start(1, "disks")).toContain("start it with --log");
    await machines.startAll("nats");
    await machines.balances();
    await machines.stop(1, 2);
    await machines.deposit();
    expect((await machines.import(1)).stderr).toContain("is open in another process");
    await machines.stop(3);

    expect(await machines.import(1)).toMatchObject({ code: 0, stderr: "" });
    await machines.startAll("disks");
    await machines.deposit();
    expect(await machines.balances()).toEqual(NODE_IDS.map(() => machines.acknowledged));
    const { clusterId, isPaused } = (await machines.node(1).status(1))!;
    expect([clusterId > 1, isPaused]).toEqual([true, false]);

    await machines.stop(1);
    machines.useData(1, data);
    expect(await machines.start(1, "nats")).toContain(`has made cluster ${clusterId} of it`);
    expect((await machines.import(1)).stderr).toContain("the log there is closed");

    // The directories remember the import, even if the servers do not.
    const { log, connection } = await open(address);
    await connection.manager.streams.delete(connection.stream);
    await log.close();
    for (const place of ["nats", "disks"] as const) {
      expect(await machines.start(1, place)).toContain("must never run again");
    }
    expect((await machines.export(1, `${address}/other`)).stderr).toContain("must never run again");
    await machines.stop(2, 3);
    expect(await machines.export(2, `${address}/other`)).toMatchObject({ code: 0, stderr: "" });
  });

  test("is imported with the commands that NATS has lost, on a machine that has them and on no other", async () => {
    const { address } = await NatsServers.start(1);
    const machines = await MovingMachines.start({ address }, "nats");
    const { lastIndex } = (await machines.node(3).status(3))!;
    await machines.leaveBehind();
    await machines.balances();
    await machines.stop(2);
    await machines.deposit();
    await machines.balances(); // A read puts into the lease what is committed.
    await machines.stop(1);
    await loseAfter(address, lastIndex);

    const into = join(makeDirectory(), "back");
    const refused = await lockstep(
      "log",
      "import",
      "--from",
      address,
      "--data",
      machines.dataOf(3),
      "--into",
      into,
    );
    expect([refused.code, existsSync(into)]).toEqual([1, false]);
    expect(refused.stderr).toContain("Import on the machine of node 1");

    expect((await machines.import(1, "--accept-loss")).stdout).toContain(
      "The data of node 2 and node 3 was not here",
    );
    await machines.startAll("disks");
    expect(await machines.balances()).toEqual(NODE_IDS.map(() => machines.acknowledged));
    expect((await machines.node(1).status(1))!.isPaused).toBe(true);
  });

  test("whose stream and lease were rolled back is imported only with all voters' directories", async () => {
    const { address } = await NatsServers.start(1);
    const machines = await MovingMachines.start({ address }, "nats");
    const { log } = await open(address);
    const [{ lease }, { lastIndex }] = [(await log.readLease())!, await log.bounds()];
    await machines.leaveBehind();
    await machines.stop(1, 2);
    await log.replaceLease(lease, (await log.readLease())!.revision);
    await log.close();
    await loseAfter(address, lastIndex);

    for (const [nodeId, missing] of [
      [1, "node 1 and node 2"],
      [2, "node 2"],
    ] as const) {
      const { code, stderr } = await machines.import(3);
      const [from, to] = [nodeId, 3].map((each) => join(machines.dataOf(each), `node-${nodeId}`));
      expect(code).toBe(2);
      for (const text of [`The data of ${missing} is not here`, to!, "--accept-loss"]) {
        expect(stderr).toContain(text);
      }
      cpSync(from!, to!, { recursive: true });
    }
    expect(await machines.import(3)).toMatchObject({ code: 0, stderr: "" });
    await machines.startAll("disks");
    expect(await machines.balances()).toEqual(NODE_IDS.map(() => machines.acknowledged));
  });

  test("is imported from a trimmed stream on a machine whose own log ends before it", async () => {
    const { address } = await NatsServers.start(1);
    const machines = await MovingMachines.start({ address, args: ["--snapshot-commands", "1"] }, "nats");
    await machines.leaveBehind();
    for (let count = 0; count < 3; count++) await machines.deposit();
    const { log, copies } = await open(address);
    const { commitIndex } = (await machines.node(1).status(1))!;
    await until(async () => {
      await lockstep("snapshot", "--data", machines.dataOf(1));
      return ((await copies.list())[0] ?? 0) >= commitIndex;
    }, "a recent snapshot is beside the log");
    await machines.stop(1, 2);
    await log.trimBefore((await copies.list())[0]!);
    await log.close();

    expect(await machines.import(3, "--accept-loss")).toMatchObject({ code: 0 });
    await machines.startAll("disks");
    expect(await machines.balances()).toEqual(NODE_IDS.map(() => machines.acknowledged));
  });
});
