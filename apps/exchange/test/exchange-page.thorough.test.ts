import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type ApplicationNode } from "@lockstep/host/application-node";
import { beforeEach, expect, test } from "vitest";
import { WebSocket } from "ws";
import { type Snippet, snippetsOf } from "../../../docs/test/page-snippets.ts";
import { application } from "../application.ts";
import { request } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";

/** Reads the requests of a page, with their answers. @param heading selects the section below it */
function requestsOf(name: string, heading?: string): Snippet[] {
  const page = readFileSync(join(import.meta.dirname, `../../../docs/exchange/${name}.md`), "utf8");
  const text = heading === undefined ? page : page.split(`## ${heading}\n`)[1]!.split("\n## ")[0]!;
  return snippetsOf(text).filter(({ language }) => language === "http");
}

let node: ApplicationNode;

beforeEach(async () => {
  node = await startNodeInProcess(application, { demo: false });
  return async () => {
    await node.stop();
    await stopProcesses();
  };
});

/** Returns status and body that the page shows. */
function shownAnswer({ text, line }: Snippet): object {
  const [, status, fields] = /^(\d+)\n([^]*)$/.exec(text.split("\n\n")[1]!)!;
  return { line, status: Number(status), body: JSON.parse(fields!) as object };
}

/** Sends the requests in turn. */
async function answersTo(requests: readonly Snippet[]): Promise<object[]> {
  const answers: object[] = [];
  for (const { text, line } of requests) {
    const [, method, path, body] = /^(\w+) (\S+)\n?([^]*)$/.exec(text.split("\n\n")[0]!)!;
    const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" };
    const options = { method: method!, headers, ...(method === "GET" ? {} : { body: body! }) };
    answers.push({ line, ...(await request(`${node.url}${path}`, options)) });
  }
  return answers;
}

const marketSetup = requestsOf("markets", "Set up a market");

test("each request about running a market is answered as its page says", async () => {
  const requests = requestsOf("markets");
  expect(requests.length).toBeGreaterThan(15);
  expect(await answersTo(requests)).toMatchObject(requests.map(shownAnswer));
});

test("each request about orders is answered as its page says", async () => {
  await answersTo(marketSetup);
  const requests = requestsOf("place-orders");
  expect(requests.length).toBeGreaterThan(8);
  expect(await answersTo(requests)).toMatchObject(requests.map(shownAnswer));
});

test("an account that has asked for it loses its orders with its connection", async () => {
  await answersTo(marketSetup);
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" };
  const ask = async (method: string, path: string, body?: object): Promise<Record<string, never>> => {
    const options = { method, headers, ...(body === undefined ? {} : { body: JSON.stringify(body) }) };
    const { status, body: answer } = await request(`${node.url}/v1/${path}`, options);
    expect({ path, status }).toEqual({ path, status: 200 });
    return answer as Record<string, never>;
  };
  const opened = await ask("POST", "accounts/open-account", { ownerPrincipalId: 1 });
  const accountId: number = opened["accountId"]!;
  await ask("POST", "accounts/deposit", { accountId, assetId: 1, amount: 10 });
  const socket = new WebSocket(`${node.url.replace("http", "ws")}/v1/ws`, { headers });
  const answers: { type: string }[] = [];
  socket.on("message", (data: Buffer) => answers.push(JSON.parse(data.toString()) as { type: string }));
  await once(socket, "open");
  const wish = { accountId, isWanted: true };
  socket.send(JSON.stringify({ id: 1, command: "exchange.cancel-on-disconnect", body: wish }));
  const offer = { accountId, marketId: 1, offerPriceTicks: 10_500, offerQuantityLots: 1 };
  const quote = { ...offer, bidPriceTicks: 0, bidQuantityLots: 0 };
  socket.send(JSON.stringify({ id: 2, command: "exchange.place-quote", body: quote }));
  await expect.poll(() => answers).toHaveLength(2);
  expect(answers).toMatchObject([{ type: "reply" }, { type: "reply", reply: { offerRejection: 0 } }]);
  const open = async (): Promise<unknown> => {
    const { orders } = await ask("GET", `exchange/open-orders?accountId=${accountId}`);
    return orders;
  };
  expect(await open()).toHaveLength(1);
  socket.close();
  await expect.poll(open).toEqual([]);
});
