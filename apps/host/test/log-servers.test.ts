import type { JetStreamManager } from "@nats-io/jetstream";
import { pino } from "pino";
import { expect, onTestFinished, test, vi } from "vitest";
import { LogServers } from "../features/jetstream/log-servers.ts";

test.each(["venue-log", "KV_venue-lease", "OBJ_venue-snapshots"])(
  "a log counts as one copy while %s is on one server, and the writer adds the others",
  async (single) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const replicas = new Map([[single, 1]]);
    const streams = {
      info: async (name: string) => ({
        config: { num_replicas: replicas.get(name) ?? 3 },
        cluster: { name: "nats" },
      }),
      update: async (name: string, config: { num_replicas: number }) => {
        replicas.set(name, config.num_replicas);
        return { config };
      },
    };
    const manager = { streams } as unknown as JetStreamManager;
    const servers = new LogServers({
      log: { name: "venue", stream: "venue-log", manager },
      logger: pino({ level: "silent" }),
    });
    await vi.advanceTimersByTimeAsync(10_000);
    expect([servers.replicas, servers.replicasWanted]).toEqual([1, 3]);

    servers.isWriter = () => true;
    await vi.advanceTimersByTimeAsync(10_000);
    expect([servers.replicas, replicas.get(single)]).toEqual([3, 3]);
    servers.stop();
  },
);
