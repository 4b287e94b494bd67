import { jetstreamManager } from "@nats-io/jetstream";
import { afterEach, describe, expect, test } from "vitest";
import { streamsOfLog } from "../features/jetstream/log-stream.ts";
import { withCreationLock } from "../features/jetstream/creation-lock.ts";
import { connectTo, openWhenReady, untilServersHaveMet } from "./nats-logs.ts";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { pause, until } from "@lockstep/test-kit/until";

afterEach(stopProcesses);

async function visit(servers: NatsServers, name: string): Promise<void> {
  await (await openWhenReady(servers, name)).close();
}

describe.skipIf(natsMissing !== undefined)("the creation of a log", () => {
  test.for([
    { away: [], replicas: 3 },
    { away: [2], replicas: 1 },
  ])("by nodes that start together asks once for each stream of $replicas", async ({ away, replicas }) => {
    const servers = await NatsServers.start(3, { away });
    await untilServersHaveMet(servers, 3 - away.length);
    const connection = await connectTo(servers);
    const asked: string[] = [];
    connection.subscribe("$JS.API.STREAM.CREATE.*", {
      callback(_, message) {
        const { name, num_replicas } = message.json<{ name: string; num_replicas: number }>();
        if (num_replicas === replicas && !name.endsWith("-creation")) asked.push(name);
      },
    });
    const { streams } = await jetstreamManager(connection);
    const logs = ["a", "b", "c", "d"];
    for (const log of logs) await Promise.all([1, 2, 3, 4, 5].map(() => visit(servers, log)));

    const names = logs.flatMap(streamsOfLog);
    for (const name of names) expect((await streams.info(name)).config.num_replicas).toBe(replicas);
    expect(asked.toSorted()).toEqual(names.toSorted());
  });

  test("needs no lock once its streams exist", async () => {
    const servers = await NatsServers.start(3);
    await untilServersHaveMet(servers, 3);
    await visit(servers, "a");
    const { streams } = await jetstreamManager(await connectTo(servers));
    await streams.delete("KV_a-creation");
    await visit(servers, "a");
    expect(await streams.names().next()).not.toContain("KV_a-creation");
  });

  test("goes on after a node has died with the lock", async () => {
    const connection = await connectTo(await NatsServers.start(1));
    const steps: string[] = [];
    void withCreationLock(connection, "a", () => new Promise(() => steps.push("first")));
    await until(() => steps.length > 0);
    const second = withCreationLock(connection, "a", async () => steps.push("second"));
    await pause(1);
    expect(steps).toEqual(["first"]);
    await second;
    expect(steps).toEqual(["first", "second"]);
  });
});
