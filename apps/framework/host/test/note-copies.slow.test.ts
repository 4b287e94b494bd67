import { join } from "node:path";
import { seal } from "@lockstep/cluster/checksum";
import { ANSWERS_NAME, StoredAnswers } from "@lockstep/cluster/consistency/answer-files";
import {
  type AnswerNote,
  NOTE_BYTES_PER_COMMAND,
  NOTE_HEADER_BYTES,
  noteAt,
} from "@lockstep/cluster/consistency/answer-notes";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { parseLogAddress } from "../features/jetstream/log-address.ts";
import { openLog } from "../features/jetstream/node-log.ts";

afterEach(stopProcesses);

/** A message has room for seven notes of so many commands. */
const COMMANDS = 4_096;

function noteOf(index: number): AnswerNote {
  const bytes = new Uint8Array(NOTE_HEADER_BYTES + COMMANDS * NOTE_BYTES_PER_COMMAND);
  const view = new DataView(bytes.buffer);
  view.setUint16(4, COMMANDS, true);
  view.setUint32(8, index, true);
  return noteAt(seal(bytes), 0)!;
}

test.skipIf(natsMissing !== undefined)(
  "notes come back from NATS servers once each, as far as they are not trimmed, and are no snapshot",
  async () => {
    const { address } = await NatsServers.start(1);
    const { log, copies } = await openLog(parseLogAddress(address, "venue"));
    onTestFinished(() => log.close());
    const { notes } = copies;
    const source = { log: { firstIndex: 1, hashAt: () => 0 }, notes: { at: noteOf } };
    const loaded = async (): Promise<number[]> => {
      const directory = makeDirectory();
      const length = await notes.load(directory);
      const stored = new StoredAnswers(join(directory, ANSWERS_NAME));
      return Array.from({ length }, (_, at) => stored.at(at + 1, 0)?.index ?? []).flat();
    };
    const range = (first: number, last: number): number[] =>
      Array.from({ length: last - first + 1 }, (_, at) => first + at);

    await notes.trimBefore(5);
    await notes.send(source, 0, 70);
    await notes.send(source, 60, 100); // As by a writer that did not know of the last message.
    await notes.trimBefore(2);
    expect([await notes.lastIndex(), await loaded()]).toEqual([100, range(1, 100)]);
    await notes.trimBefore(17);
    expect(await loaded()).toEqual(range(15, 100));
    await notes.trimBefore(1_000);
    expect([await notes.lastIndex(), await copies.list()]).toEqual([100, []]);
  },
);
