import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";
import { skipAtNextStart } from "../maintenance/offline-skip.ts";
import { ApplyMark } from "../node/watches/apply-mark.ts";
import { type RunningNode, startNode } from "../node/start-node.ts";
import { Ear } from "./node-rig.ts";
import { Note, note, Notes } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
const directory: string = mkdtempSync(join(tmpdir(), "lockstep-watch-"));
let running: RunningNode | undefined;
afterEach(async () => {
  await running?.stop();
  rmSync(directory, { recursive: true, force: true });
});

/** Starts the node on its directory. @returns its log lines */
async function start(): Promise<string[]> {
  const lines: string[] = [];
  const say = (_facts: object, message: string): void => void lines.push(message);
  running = await startNode({
    nodeId: 1,
    clusterId: 77,
    dataDirectory: directory,
    listen: "127.0.0.1:0",
    services: () => [new Notes()],
    logger: { info: () => {}, warn: say, error: say },
  });
  return lines;
}

/** Stops the node, and leaves its directory as a process does that the system ends while it applies a batch. */
async function end(index: number): Promise<void> {
  await running!.stop();
  new ApplyMark(directory).begin(index, index);
}

test("a command that ended the process twice is named, not applied again, and can be skipped", async () => {
  await start();
  const client = running!.connect({ owner: caller });
  const ear = new Ear();
  client.submit(caller, note(Note.Write, 1, 1), { timeoutMs: 20_000 }, ear, 0);
  await until(() => ear.answers.length === 1, "an answer");
  client.stop();
  const { appliedIndex: index, appliedPosition: position } = running!.node.applier.machine;
  await end(index);

  const first = await start();
  const place = `position ${position}: schema 9, template 1`;
  expect(first).toContain(
    `the node's last process ended while applying ${place}. This one tries it once more`,
  );
  expect(running!.node.applier.machine.halt).toBeUndefined();
  await end(index);

  const second = await start();
  expect(second.join("\n")).toContain(`2 processes of this node ended while applying ${place}`);
  await until(
    () => running!.node.applier.machine.halt?.position === position,
    "the node halts in front of it",
  );
  await running!.stop();

  await expect(skipAtNextStart(directory, position - 1, () => "it")).rejects.toThrow(
    `position ${position}, it`,
  );
  await skipAtNextStart(directory, position, () => "it");
  await start();
  await until(() => running!.node.applier.machine.appliedPosition > position, "the log skips it");
  expect(running!.node.applier.haltedReason).toBeUndefined();
});
