import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { afterEach, expect, test } from "vitest";
import { ExchangeProcess } from "@lockstep/test-kit/processes/exchange-process";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { buy } from "../../trading/test/history-rows.ts";

if (natsMissing !== undefined) console.warn(natsMissing);

afterEach(stopProcesses);

test.skipIf(natsMissing !== undefined)(
  "a NATS server gets every event once, also when the node is killed",
  async () => {
    const { address } = await NatsServers.start(1);
    const connection = await connect({ servers: new URL(address).host });
    const { streams } = await jetstreamManager(connection);
    const args = ["--publish", `${address}/market`];
    let node = await ExchangeProcess.start({ args });
    const placesOfTrades = async (count: number): Promise<string[]> => {
      const places: string[] = [];
      await until(async () => {
        const filter = { subjects_filter: "market.exchange.trades.2" };
        const info = await streams.info("market", filter).catch(() => undefined); // The node creates the stream.
        return info?.state.subjects?.["market.exchange.trades.2"] === count;
      }, `${count} trades in the stream`);
      const { state } = await streams.info("market");
      for (let seq = 1; seq <= state.last_seq; seq++) {
        const message = await streams.getMessage("market", { seq });
        places.push((message!.json() as { place: string }).place);
      }
      return places;
    };
    await buy(node, [1, 2]);
    const before = await placesOfTrades(2);
    await buy(node, [3]);
    await node.kill();
    node = await node.startAgain(args);
    await buy(node, [4]);
    const places = await placesOfTrades(4);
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
      const info = await streams.info("market", { subjects_filter: ">" }).catch(() => undefined);
      return info?.state.subjects?.["market.exchange.trades.2"] ?? 0;
    };
    for (const through of [4, 6]) {
      const node = await ExchangeProcess.start({ args: ["--publish", `${address}/market`] });
      await buy(node, through === 4 ? [1, 2, 3, 4] : [1, 2]);
      await until(async () => (await countOf()) === through, `${through} trades in the stream`);
      await node.kill();
    }
    expect(await countOf()).toBe(6);
    await connection.close();
  },
);
