// A service whose effect runs in a worker thread. Threads import compiled code, which tests have none of.
import { isMainThread } from "node:worker_threads";
import { defineService, u32, utf8 } from "@lockstep/host/service";

const fields = { milliseconds: u32("time to keep a core busy") };
const report = { report: utf8(100, "what the function saw, or why it has failed") };

export const application = defineService({
  name: "spinner",
  doc: "Keeps a core busy.",
  module: import.meta.url,
  version: 2,
  state: report,
  commands: {
    Compute: { fields, handle: (given, { start }) => start("Spin", given) },
    Glance: { handle: (_, { start }) => start("Look", {}) },
  },
  queries: { Last: { reply: report, handle: (_, { state }) => ({ report: state.report }) } },
  effects: {
    Spin: {
      fields,
      worker: true,
      attemptsMax: 1,
      timeoutMs: 4_000,
      async run({ milliseconds }) {
        const endMs = performance.now() + milliseconds;
        while (performance.now() < endMs);
      },
      handle({ reason }, { state }) {
        state.report = reason;
      },
    },
    // Without a short timeout, which the start of a thread would use up on a busy machine.
    Look: {
      result: report,
      worker: true,
      async run(_, { query, secretFor }) {
        const last = await query("spinner.last");
        return {
          report: `main thread ${isMainThread}, ${secretFor("test").length} bytes, after: ${String(last.report)}`,
        };
      },
      handle({ result, reason }, { state }) {
        state.report = result?.report ?? reason;
      },
    },
  },
});
