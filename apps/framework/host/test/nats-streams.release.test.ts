import { jetstreamManager, type StreamConfig } from "@nats-io/jetstream";
import { afterEach, describe, expect, onTestFinished, test } from "vitest";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { parseLogAddress } from "../features/jetstream/log-address.ts";
import { openLogConnection } from "../features/jetstream/log-connection.ts";
import { streamsOfLog } from "../features/jetstream/log-stream.ts";
import { closeNats } from "../features/nats-connection.ts";
import { JetStream } from "../features/publish/jet-stream.ts";
import { parseStreamAddress } from "../features/publish/stream-address.ts";
import { connectTo } from "./nats-logs.ts";

if (natsMissing !== undefined) console.warn(natsMissing);

afterEach(stopProcesses);

const [LOG, LEASE, SNAPSHOTS] = streamsOfLog("test");
const ALL = [LOG, LEASE, SNAPSHOTS];

/** Changes to the settings with which the nodes create their streams, and the streams in which each is refused. */
const CHANGES: readonly [change: Partial<StreamConfig>, refusedIn: readonly string[]][] = [
  [{}, []],
  [{ max_bytes: 2 ** 24 }, []],
  [{ storage: "memory" }, ALL],
  [{ retention: "interest" }, ALL],
  [{ max_age: 3_600e9 }, ALL],
  [{ max_msgs: 1_000, discard: "old" }, ALL],
  [{ max_bytes: 2 ** 24, discard: "old" }, ALL],
  [{ max_msgs_per_subject: 5 }, [LOG, SNAPSHOTS]],
  [{ discard_new_per_subject: true, max_msgs_per_subject: 1_000 }, [LEASE]],
  [{ max_msg_size: 100 }, ALL],
  [{ max_msg_size: 200_000 }, [LOG]],
  [{ no_ack: true }, ALL],
  [{ sources: [{ name: "other" }] }, ALL],
  [{ allow_rollup_hdrs: false }, [SNAPSHOTS]],
];

describe.skipIf(natsMissing !== undefined)("with NATS servers", () => {
  test("a prepared stream or bucket is refused, with the setting's name, if it would lose or refuse data", async () => {
    const servers = await NatsServers.start(1);
    const { streams } = await jetstreamManager(await connectTo(servers));
    const open = (): Promise<string> =>
      openLogConnection(parseLogAddress(servers.address, "test")).then(
        ({ connection }) => closeNats(connection).then(() => "opened"),
        String,
      );
    expect(await open()).toBe("opened");
    for (const name of ALL) {
      const { config } = await streams.info(name);
      for (const [change, refusedIn] of [...CHANGES, CHANGES[0]!]) {
        await streams.delete(name);
        await streams.add({ ...config, ...change });
        const expected = refusedIn.includes(name)
          ? `${name} would lose .*${Object.keys(change)[0]}`
          : "^opened$";
        expect(await open(), JSON.stringify([name, change])).toMatch(new RegExp(expected));
      }
    }
  });

  test.for([
    ["4G", 2 ** 30],
    ["200M", 64 * 2 ** 20],
  ] as const)("a new event stream on a server with %s has a limit", async ([room, bytes]) => {
    const servers = await NatsServers.start(1, { settings: `jetstream { max_file_store: ${room} }` });
    await (await JetStream.open(parseStreamAddress(servers.address), 1)).close();
    const { streams } = await jetstreamManager(await connectTo(servers));
    expect((await streams.info("lockstep")).config).toMatchObject({ max_bytes: bytes, discard: "old" });
  });

  test("an event stream without a limit, as earlier releases made it, stays as it is, with a warning", async () => {
    const servers = await NatsServers.start(1);
    const { streams } = await jetstreamManager(await connectTo(servers));
    const { config } = await streams.add({ name: "lockstep", subjects: ["lockstep.>"] });
    const lines: string[] = [];
    const logger = { info: () => {}, warn: (_facts: object, text: string) => void lines.push(text) };
    await (await JetStream.open(parseStreamAddress(servers.address), 1, logger)).close();
    expect((await streams.info("lockstep")).config).toEqual(config);
    expect(lines).toEqual([expect.stringContaining("has no limit")]);
  });

  test("an event stream that is created while the first server is down gets three replicas when it is up", async () => {
    const servers = await NatsServers.start(3, { away: [0] });
    const open = async (): Promise<boolean> => {
      const stream = await JetStream.open(parseStreamAddress(servers.address), 1);
      onTestFinished(() => stream.close());
      return true;
    };
    await until(() => open().catch(() => false), "two servers take a stream");
    await servers.startServer(0);
    // The server that has just started may not answer yet.
    const { streams } = await jetstreamManager(await connectTo(servers), { checkAPI: false });
    let config: StreamConfig | undefined;
    const hasThree = async (): Promise<boolean> => {
      ({ config } = await streams.info("lockstep"));
      return config.num_replicas === 3;
    };
    await until(() => hasThree().catch(() => false), "the stream has three replicas");
    expect(config).toMatchObject({
      storage: "file",
      max_bytes: expect.toSatisfy((bytes: number) => bytes > 0),
    });
  });
});
