/*
 * Invariant: whatever replays the log compares its result with what was recorded, and nothing that differs is stored or served.
 *
 * Each way to replay a log gets a build with the same replies and events, which stores another share. docs/test/architecture.test.ts
 * lists the code that applies commands: a new caller there needs a row here.
 */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeRecord } from "@lockstep/cluster/backup/backup-records";
import { batchesOf, LOG_FOLDER, readChunk } from "@lockstep/cluster/backup/log-chunks";
import { Role } from "@lockstep/domain/contract/context";
import type { Numbers } from "@lockstep/domain/contract/services/declaration/numbers";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { LoopbackPorts } from "@lockstep/test-kit/processes/node-network";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openStore } from "../features/backup/open-store.ts";
import { build, cliOf } from "./referral-project.ts";

const KEY = "ab".repeat(32);
const REFUSED = /ANSWERS_DIFFER[^]*referral\.owed/;
const REPORTED = /DIFFERS[^]*referral\.owed/;
const NOT_REPRODUCED = /does not reproduce[^]*referral\.owed/;

/** A cluster whose only two charges, of 20 each, are in one batch. */
class Venue {
  readonly right: string = build("", "20");
  changed!: string;
  cluster!: ClusterProcesses;
  /** Position of the first charge. */
  position = 0;
  /** Build of the nodes that start next. */
  running: string = this.right;

  async open(nodes: number, ...args: string[]): Promise<this> {
    const cluster = (this.cluster = await ClusterProcesses.start(nodes, {
      program: nodeProgram(() => join(this.running, "main.js"), ...args),
      inProcess: "all",
    }));
    await until(
      async () => (await cluster.rawQuery(1, "referral/owed")).status === 200,
      "the extension is added",
    );
    this.changed = build("", "10", this.right);
    const { schemaId, messages } = JSON.parse(
      readFileSync(join(this.right, "referral.numbers.json"), "utf8"),
    ) as Numbers;
    const charge = new Uint8Array(Uint16Array.of(0, messages["Charge"]!.id, schemaId, 1).buffer);
    const positions: number[] = [];
    const listener = {
      onAnswer: (_tag: number, _outcome: unknown, _reply: Uint8Array, position: number) =>
        void positions.push(position),
    };
    const client = cluster.client();
    for (const tag of [1, 2]) {
      client.submit({ principalId: 1, roles: Role.Operator }, charge, { timeoutMs: 30_000 }, listener, tag);
    }
    await until(() => positions.length === 2, "both charges are answered");
    this.position = positions[0]!;
    return this;
  }

  /** Copies the data of the stopped cluster. */
  copy(): string {
    const data = makeDirectory();
    cpSync(this.cluster.data, data, { recursive: true });
    return data;
  }

  /** Runs the CLI of the changed build, on a copy of the data. */
  cli(...words: string[]): Promise<string> {
    return cliOf(this.changed, this.copy(), ...words);
  }

  /** Starts the changed build on a directory. @param made output of the command that wrote the directory */
  async start(data: string, made: string = "", members: number[] = [1]): Promise<string> {
    const cluster = /--cluster (\d+)/.exec(made)?.[1] ?? "1";
    const program = nodeProgram(() => join(this.changed, "main.js"), "--cluster", cluster);
    const nodes = new ClusterProcesses(await LoopbackPorts.take(members.length), members, { data, program });
    return (await nodes.startAndFail(1)).stderr;
  }

  /** Runs a command of the right build that writes a data directory, and starts the changed build on that. */
  async startAfter(...words: string[]): Promise<string> {
    const into = newPath();
    return this.start(into, await cliOf(this.right, this.copy(), ...words, "--into", into));
  }
}

const newPath = (): string => join(makeDirectory(), "made");

/** Copies a backup as an earlier release wrote it, with one digest of the outputs in place of the notes. */
async function withoutNotes(from: string, outputDigest: string): Promise<string> {
  const url = makeDirectory();
  cpSync(from, url, { recursive: true });
  const store = await openStore({ url, key: KEY });
  for (const [age, name] of (await store.list(LOG_FOLDER)).entries()) {
    const chunk = await readChunk(store, name);
    const end = encodeRecord({ ...chunk.end, ...(age === 0 && { outputDigest }) });
    const batches = Array.from(batchesOf(chunk), ({ bytes }) => bytes);
    await store.put(
      name,
      Buffer.concat([...batches, end, new Uint8Array(Uint32Array.of(end.length).buffer)]),
    );
  }
  return url;
}

describe("a build that differs only in what it stores", () => {
  let venue: Venue;
  let backup: string[];
  let quarantine: string | undefined;
  /** Bodies of all that the member with the new disk has answered, from its start on. */
  const served = new Set<string>();

  beforeAll(async () => {
    const [store, key] = [makeDirectory(), newPath()];
    writeFileSync(key, KEY);
    backup = [store, "--backup-key-file", key];
    venue = await new Venue().open(3, `--backup=${store}`, `--backup-key-file=${key}`);
    const { cluster } = venue;
    await cluster.makeLeader(1);
    await cluster.terminate(3);
    rmSync(cluster.directoryOf(3), { recursive: true });
    venue.running = venue.changed;
    await cluster.rawStartNodes(3);
    await until(async () => {
      const { status, body } = await cluster.rawQuery(3, "referral/owed");
      if (status === 200) served.add(JSON.stringify(body));
      quarantine = (await cluster.status(3))?.quarantine?.text;
      return quarantine?.includes("somewhere after") === true && served.size > 0;
    }, "node 3 has located its difference");
    await until(
      async () => ((await cluster.status(1))?.backup?.position ?? 0) > venue.position,
      "the backup has both charges",
    );
    await cluster.stop();
    rmSync(cluster.directoryOf(3), { recursive: true });
  });
  afterAll(stopProcesses);

  test("is quarantined as a member with a new disk", () => {
    expect(quarantine).toContain("the replies and events agree, but its state, timers or effects do not");
    expect([...served]).toEqual(['{"owed":40}']); // Its gateway asks the other members.
  });

  test("is the only one that fails to verify the backup", async () => {
    const printed = await cliOf(venue.right, venue.copy(), "backup", "verify", ...backup);
    expect(printed).toContain("verified: the backup was restored");
    expect(printed).not.toContain("not compared");
  });

  test.for<[string, () => Promise<string>, RegExp]>([
    ["a start", () => venue.start(venue.copy(), "", [1, 2, 3]), REFUSED],
    ["replay", () => venue.cli("replay"), REPORTED],
    ["state-at", () => venue.cli("state-at", `${venue.position}`), NOT_REPRODUCED],
    ["backtest", () => venue.cli("backtest", "referral"), /referral\.owed/],
    [
      "capture",
      () => venue.cli("capture", "--around", `${venue.position}`, "--out", newPath()),
      NOT_REPRODUCED,
    ],
    ["the replay of a capture", replayCapture, REPORTED],
    ["history rebuild", () => venue.cli("history", "rebuild"), NOT_REPRODUCED],
    ["backup verify", () => venue.cli("backup", "verify", ...backup), NOT_REPRODUCED],
    ["restore", () => venue.cli("restore", ...backup, "--into", newPath()), NOT_REPRODUCED],
    [
      "restore --to, within a batch",
      () => venue.cli("restore", ...backup, "--to", `${venue.position}`, "--into", newPath()),
      NOT_REPRODUCED,
    ],
    ["a start after restore", () => venue.startAfter("restore", ...backup), REFUSED],
    [
      "backup --into",
      () => venue.cli("backup", "--into", newPath()),
      /DIFFERS[^]*referral\.owed[^]*not verified/,
    ],
    [
      "restore --to of a copy",
      () => venue.cli("restore", venue.copy(), "--to", `${venue.position}`, "--into", newPath()),
      NOT_REPRODUCED,
    ],
    ["a start after the restore of a copy", () => venue.startAfter("restore", venue.copy()), REFUSED],
    ["a start after recover", () => venue.startAfter("recover", "--force-single", "--accept-loss"), REFUSED],
  ])("is found out by %s", async ([, replay, outcome]) => {
    expect(await replay()).toMatch(outcome);
  });

  test("passes a backup of an earlier release, which says what it could not compare", async () => {
    const [url, ...withKey] = backup;
    const verified = await cliOf(venue.right, venue.copy(), "backup", "verify", ...backup);
    const [, last, digest] = /position +(\d+)[^]*output digest +(\w+)/.exec(verified)!;
    expect(await venue.cli("backup", "verify", await withoutNotes(url!, digest!), ...withKey)).toContain(
      `not compared   positions 1 to ${last}, except for the replies and events up to position ${last}`,
    );
    expect(
      await venue.cli("backup", "verify", await withoutNotes(url!, "0".repeat(16)), ...withKey),
    ).toContain(`does not reproduce what was recorded for one of the positions 1 to ${last}`);
  });

  test("starts after a restore with --accept-answers, and has its own results", async () => {
    const data = newPath();
    const printed = await venue.cli("restore", ...backup, "--accept-answers", "--into", data);
    const program = nodeProgram(
      () => join(venue.changed, "main.js"),
      "--cluster",
      /--cluster (\d+)/.exec(printed)![1]!,
    );
    const restored = new ClusterProcesses(await LoopbackPorts.take(1), [1], {
      data,
      program,
      inProcess: "all",
    });
    await restored.startNodes(1);
    expect((await restored.query(1, "referral/owed")).body).toEqual({ owed: 20 });
    await restored.stop();
  });

  test.skipIf(natsMissing !== undefined)(
    "is found out by log export, by log import without any disk, and by a start after that",
    async () => {
      const { address } = await NatsServers.start(1);
      const [data, into] = [venue.copy(), newPath()];
      expect(await cliOf(venue.changed, data, "log", "export", "--to", address)).toMatch(REPORTED);
      for (const name of ["node-1", "node-2"]) rmSync(join(data, name), { recursive: true });
      const printed = await cliOf(
        venue.changed,
        data,
        "log",
        "import",
        "--from",
        address,
        "--accept-loss",
        "--into",
        into,
      );
      expect(printed).toMatch(REPORTED);
      expect(await venue.start(into, printed, [1, 2, 3])).toMatch(REFUSED);
    },
  );

  test.skipIf(natsMissing !== undefined)(
    "is refused on NATS servers after all disks are lost, where the right one goes on",
    async () => {
      const { address } = await NatsServers.start(1);
      const onNats = await new Venue().open(2, `--log=${address}`);
      const { cluster } = onNats;
      await cluster.stop();
      for (const nodeId of cluster.nodeIds) rmSync(cluster.directoryOf(nodeId), { recursive: true });
      onNats.running = onNats.changed;
      expect((await cluster.startAndFail(1)).stderr).toMatch(REFUSED);
      onNats.running = onNats.right;
      await cluster.startNodes(1, 2);
      for (const nodeId of cluster.nodeIds) {
        expect((await cluster.query(nodeId, "referral/owed")).body).toEqual({ owed: 40 });
      }
    },
  );

  async function replayCapture(): Promise<string> {
    const file = newPath();
    await cliOf(venue.right, venue.copy(), "capture", "--around", `${venue.position}`, "--out", file);
    return venue.cli("replay", file);
  }
});
