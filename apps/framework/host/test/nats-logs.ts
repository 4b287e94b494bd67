import { jetstreamManager } from "@nats-io/jetstream";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { onTestFinished } from "vitest";
import type { JetStreamLog } from "../features/jetstream/jetstream-log.ts";
import { parseLogAddress } from "../features/jetstream/log-address.ts";
import { openLog } from "../features/jetstream/node-log.ts";
import type { NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { until } from "@lockstep/test-kit/until";

/** Connects for the rest of the test. */
export async function connectTo({ address }: NatsServers): Promise<NatsConnection> {
  const connection = await connect({ servers: address.slice("nats://".length).split(",") });
  onTestFinished(() => connection.close());
  return connection;
}

/** Waits until a stream gets `count` replicas. One that gets them later elects a new leader, and takes nothing meanwhile. */
export async function untilServersHaveMet(servers: NatsServers, count: number): Promise<void> {
  const connection = await connectTo(servers);
  const add = async (): Promise<boolean> => {
    const { streams } = await jetstreamManager(connection);
    await streams.add({ name: "probe", num_replicas: count });
    return true;
  };
  await until(() => add().catch(() => false), `${count} servers take a stream`);
}

/** Opens a log. Servers that have just started take a moment to elect a leader for the stream. */
export async function openWhenReady({ address }: NatsServers, name = "test"): Promise<JetStreamLog> {
  let log: JetStreamLog | undefined;
  await until(async () => {
    log = await openLog(parseLogAddress(address, name)).then(
      (opened) => opened.log,
      () => undefined,
    );
    return log !== undefined;
  }, "the servers keep a log");
  return log!;
}
