import { Agent, request } from "node:http";
import type { Application } from "@lockstep/host/application";
import { defineService, u32, u53, utf8 } from "@lockstep/host/service";

export const CONCURRENCY = 64;

const url = utf8(100, "of the server");
const totals = { succeeded: u53("effects"), others: u53("outcomes") };

/** Service of the load: each effect posts its key to a server. */
export const application: Application = defineService({
  name: "caller",
  doc: "Calls a server.",
  module: import.meta.url,
  state: { started: u53("effects"), ...totals },
  commands: {
    Begin: {
      fields: { url, count: u32("effects to start") },
      handle(fields, { state, start }) {
        for (let left = fields.count; left > 0; left--) {
          start("Post", { url: fields.url, number: ++state.started });
        }
      },
    },
  },
  queries: {
    Totals: {
      reply: totals,
      handle: (_, { state }) => ({ succeeded: state.succeeded, others: state.others }),
    },
  },
  effects: {
    Post: {
      fields: { url, number: u53("of the effect") },
      queueMax: 500_000,
      concurrency: CONCURRENCY,
      attemptsMax: 100,
      backoffMs: 10,
      backoffMsMax: 100,
      run: (fields, { idempotencyKey, signal }) => post(fields.url, idempotencyKey, signal),
      handle({ status }, { state }) {
        if (status === "succeeded") state.succeeded++;
        else state.others++;
      },
    },
  },
});

const agent = new Agent({ keepAlive: true });

/** Posts without `fetch`, which would take more CPU time than all that the load measures. */
export function post(to: string, idempotencyKey: string, signal?: AbortSignal): Promise<void> {
  const options = {
    agent,
    method: "POST",
    headers: { "idempotency-key": idempotencyKey },
    ...(signal && { signal }),
  };
  return new Promise((resolve, reject) => {
    const sent = request(to, options, (response) => {
      const { statusCode } = response;
      response
        .resume()
        .on("end", () => (statusCode === 200 ? resolve() : reject(new Error(`status ${statusCode}`))));
    });
    sent.on("error", reject).end();
  });
}
