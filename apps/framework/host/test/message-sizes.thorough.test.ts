import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, expect, test } from "vitest";
import { defineService, group, utf8 } from "../index.ts";
import { DEVELOPMENT_KEY, startNodeInProcess } from "./node-in-process.ts";

afterAll(stopProcesses);

const notesOf = (count: number) => ({ notes: group(count, "notes", { text: utf8(4_000, "a note") }) });
const notes = Array.from({ length: 500 }, () => ({ text: "x".repeat(4_000) }));

const application = defineService({
  name: "board",
  module: pathToFileURL(join(makeDirectory(), "board.js")).href,
  doc: "For tests.",
  state: {},
  commands: { Clear: { fields: {}, reply: notesOf(17), handle: () => ({ notes: [] }) } },
  queries: {
    Notes: { reply: notesOf(500), handle: () => ({ notes }) },
    Archive: { reply: notesOf(40_000), handle: () => ({ notes: [] }) },
  },
  events: { Cleared: { fields: notesOf(262) }, Pinned: { fields: notesOf(261) } },
});

test("a node names the replies and events that may outgrow their records, starts, and answers a query of 2 MB", async () => {
  const lines: string[] = [];
  const logOutput = { write: (line: string) => void lines.push(line) };
  const node = await startNodeInProcess(application, { logLevel: "warn", history: false }, { logOutput });
  try {
    expect(lines.flatMap((line) => /(the \w+ [\w. ]+) may outgrow/.exec(line)?.[1] ?? [])).toEqual([
      "the reply of board.Clear",
      "the reply of board.Archive",
      "the event board.Cleared",
    ]);
    const answer = await fetch(`${node.url}/v1/board/notes`, {
      headers: { "x-lockstep-key": DEVELOPMENT_KEY },
    });
    expect(await answer.json()).toEqual({ notes });
  } finally {
    await node.stop();
  }
});
