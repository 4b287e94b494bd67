import { parentPort } from "node:worker_threads";
import { giveWay } from "@lockstep/cluster/thread-priority";
import { guardGlobalFetch } from "@lockstep/gateway/client/requests/outgoing";
import type { Ask, FromThread, ToThread } from "./worker-pool.ts";

/* Runs the tasks of a WorkerPool. */
giveWay();
guardGlobalFetch();

const port = parentPort!;
const send = (message: FromThread): void => port.postMessage(message);
const questions = new Map<number, { resolve(value: unknown): void; reject(error: unknown): void }>();
let lastQuestionId = 0;

const ask: Ask = (question) =>
  new Promise((resolve, reject) => {
    questions.set(++lastQuestionId, { resolve, reject });
    send({ questionId: lastQuestionId, question });
  });

async function run(url: string, name: string, input: unknown): Promise<void> {
  try {
    const exported = ((await import(url)) as Record<string, unknown>)[name];
    if (typeof exported !== "function") throw new TypeError(`${url} exports no function ${name}`);
    send({ value: await (exported as (input: unknown, ask: Ask) => unknown)(input, ask) });
  } catch (error) {
    send({ error: error instanceof DOMException ? new Error(error.message) : error });
  }
}

port.on("message", (message: ToThread) => {
  if ("url" in message) return void run(message.url, message.name, message.input);
  const answer = questions.get(message.questionId)!;
  questions.delete(message.questionId);
  if ("error" in message) answer.reject(message.error);
  else answer.resolve(message.value);
});
