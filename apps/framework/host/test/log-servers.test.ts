import type { JetStreamManager } from "@nats-io/jetstream";
import { pino } from "pino";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { LogServers } from "../features/jetstream/log-servers.ts";

interface Stream {
  /** The setting, which the servers need not fulfil. */
  readonly replicas: number;
  /** Whether each server but the leader is current. */
  readonly followers: readonly boolean[];
  readonly ageMax?: number;
}

const SETTINGS = { storage: "file", retention: "limits", allow_rollup_hdrs: true };
const WHOLE: Stream = { replicas: 3, followers: [true, true] };

/** Watches a log whose other streams are whole. */
async function watch(name: string, stream: Stream): Promise<{ servers: LogServers; lines: string[] }> {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const streams = {
    async info(asked: string) {
      const { replicas, followers, ageMax = 0 } = asked === name ? stream : WHOLE;
      const peers = followers.map((current, at) => ({ name: `n${at + 1}`, current }));
      return {
        config: { ...SETTINGS, name: asked, subjects: [asked], num_replicas: replicas, max_age: ageMax },
        cluster: { name: "nats", leader: "n0", ...(peers.length > 0 && { replicas: peers }) },
      };
    },
    async update(asked: string, config: { num_replicas: number }) {
      if (asked === name && config.num_replicas === 3) stream = WHOLE;
      return { config };
    },
  };
  const lines: string[] = [];
  const servers = new LogServers({
    log: { name: "venue", stream: "venue-log", manager: { streams } as unknown as JetStreamManager },
    logger: pino({}, { write: (line) => lines.push(line) }),
  });
  onTestFinished(() => servers.stop());
  await vi.advanceTimersByTimeAsync(10_000);
  return { servers, lines };
}

describe.each(["venue-log", "KV_venue-lease", "OBJ_venue-snapshots"])("a log whose %s", (name) => {
  test("is on one server counts as one copy, and the writer adds the others", async () => {
    const { servers } = await watch(name, { replicas: 1, followers: [] });
    expect([servers.replicas, servers.replicasWanted]).toEqual([1, 3]);

    servers.isWriter = () => true;
    await vi.advanceTimersByTimeAsync(10_000);
    expect(servers.replicas).toBe(3);
  });

  test("has been given a limit on age is reported once", async () => {
    const { lines } = await watch(name, { ...WHOLE, ageMax: 1e9 });
    expect(lines).toEqual([expect.stringContaining(`${name} would lose or refuse data: max_age`)]);
  });

  test.for([
    { followers: [], copies: 1, says: `${name} is set to 3 replicas, but NATS has placed 1` },
    { followers: [true], copies: 2, says: `${name} is set to 3 replicas, but NATS has placed 2` },
    { followers: [false], copies: 1, says: "n1 is down or behind" },
    { followers: [true, false], copies: 2, says: "n2 is down or behind" },
    { followers: [true, true], copies: 3, says: "all 3 NATS servers have the whole log" },
  ])("is set to three replicas and has the followers $followers counts as $copies", async (row) => {
    const { servers, lines } = await watch(name, { replicas: 3, followers: row.followers });
    expect([servers.replicas, servers.serversAway]).toEqual([row.copies, 3 - row.copies]);
    expect(lines).toEqual([expect.stringContaining(row.says)]);
  });
});
