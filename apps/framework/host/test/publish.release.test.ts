import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { afterEach, expect, test } from "vitest";
import { makeDeposits } from "@lockstep/test-kit/processes/deposits";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

if (natsMissing !== undefined) console.warn(natsMissing);

afterEach(stopProcesses);

test.skipIf(natsMissing !== undefined)(
  "a NATS server gets every event once, also when the node is killed",
  async () => {
    const { address } = await NatsServers.start(1);
    const connection = await connect({ servers: new URL(address).host });
    const { streams } = await jetstreamManager(connection);
    const args = ["--publish", `${address}/bank`, "--no-history"];
    let node = await NodeProcess.start({ args });
    const placesOfDeposits = async (count: number): Promise<string[]> => {
      const places: string[] = [];
      await until(async () => {
        const filter = { subjects_filter: "bank.accounts.balances.1" };
        const info = await streams.info("bank", filter).catch(() => undefined); // The node creates the stream.
        return info?.state.subjects?.["bank.accounts.balances.1"] === count;
      }, `${count} deposits in the stream`);
      const { state } = await streams.info("bank");
      for (let seq = 1; seq <= state.last_seq; seq++) {
        const message = await streams.getMessage("bank", { seq });
        places.push((message!.json() as { place: string }).place);
      }
      return places;
    };
    await makeDeposits(node, [1, 2]);
    const before = await placesOfDeposits(3); // With the deposit of the demo.
    await makeDeposits(node, [3]);
    await node.kill();
    node = await node.startAgain(args);
    await makeDeposits(node, [4]);
    const places = await placesOfDeposits(5);
    expect(places.slice(0, before.length)).toEqual(before);
    expect(new Set(places).size).toBe(places.length);
    const numbers = places.map((place) => place.split(".").map(Number) as [number, number]);
    expect(numbers.toSorted(([a, b], [c, d]) => a - c || b - d)).toEqual(numbers);
    await connection.close();
  },
);

test.skipIf(natsMissing !== undefined)(
  "a cluster that begins anew publishes all of its events behind those of the one before",
  async () => {
    const { address } = await NatsServers.start(1);
    const connection = await connect({ servers: new URL(address).host });
    const { streams } = await jetstreamManager(connection);
    const countOf = async (): Promise<number> => {
      const info = await streams.info("bank", { subjects_filter: ">" }).catch(() => undefined);
      return info?.state.subjects?.["bank.accounts.balances.1"] ?? 0;
    };
    for (const through of [5, 8]) {
      const node = await NodeProcess.startInProcess({
        args: ["--publish", `${address}/bank`, "--no-history"],
      });
      await makeDeposits(node, through === 5 ? [1, 2, 3, 4] : [1, 2]);
      await until(async () => (await countOf()) === through, `${through} deposits in the stream`);
      await node.terminate();
    }
    expect(await countOf()).toBe(8);
    await connection.close();
  },
);
