import type { ApplicationNode } from "@lockstep/host/application-node";
import { Ajv2020 } from "ajv/dist/2020.js";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Message } from "../../../gateway/test/websocket-client.ts";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

let node: ApplicationNode;
let document: Message;
const ajv = new Ajv2020({ strict: false, validateFormats: false });
const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" };

beforeAll(async () => {
  node = await startNodeInProcess(application);
  document = (await (await fetch(`${node.url}/docs/openapi.json`)).json()) as Message;
});
afterAll(() => node.stop());

const errorsOf = (schema: object, value: unknown): unknown => (ajv.validate(schema, value) ? [] : ajv.errors);

/** Sends a request that the document allows. @returns the answer, which the document must describe */
async function ask(path: string, fields: Message, documented = path): Promise<Message> {
  const { get, post } = document.paths[documented];
  expect(errorsOf(post?.requestBody.content["application/json"].schema ?? {}, fields), path).toEqual([]);
  const response = await (post === undefined
    ? fetch(`${node.url}${path}?${new URLSearchParams(fields).toString()}`, { headers })
    : fetch(node.url + path, { method: "POST", headers, body: JSON.stringify(fields) }));
  const { responses } = post ?? get;
  const type = response.headers.get("content-type")!.split(";")[0];
  const { content } = responses[response.status] ?? responses.default;
  expect(Object.keys(content), path).toContain(type);
  if (type === "text/csv") return {};
  const answer = (await response.json()) as Message;
  expect(errorsOf(content[type].schema, answer), path).toEqual([]);
  expect(response.status === 400 ? answer : undefined, path).toBeUndefined();
  const { description = "" } = document.tags.find(({ name }: Message) => name === path.split("/")[2]) ?? {};
  const isRejection = answer.title === "The service refused the request";
  expect(description, path).toContain(isRejection ? `| \`${answer.code}\` | ${response.status} |` : "");
  return answer;
}

/** Lists the operations that are derived from contracts. */
function operations(method: "get" | "post"): [path: string, operation: Message][] {
  return Object.entries<Message>(document.paths).flatMap(([path, { [method]: operation }]) =>
    operation?.responses[200]?.headers?.["X-Log-Position"] !== undefined ? [[path, operation]] : [],
  );
}

test("every operation declares its reply", () => {
  const isDeclared = (schema: Message = {}): boolean =>
    (schema.oneOf ?? schema.anyOf)?.every(isDeclared) ??
    (schema.type === "string" ||
      ["properties", "additionalProperties", "items"].some((word) => word in schema));
  const undeclared = Object.entries<Message>(document.paths).flatMap(([path, methods]) =>
    Object.values<Message>(methods).flatMap(({ responses }) =>
      Object.values<Message>(responses[200]?.content ?? { none: {} }).every(({ schema }) =>
        isDeclared(schema),
      )
        ? []
        : path,
    ),
  );
  expect(undeclared).toEqual([]);
});

test("routes that no contract generates answer as documented, with no further field", async () => {
  const answerOf = async (path: string, fields: Message = {}, documented = path): Promise<Message> => {
    const answer = await ask(path, fields, documented);
    const { get, post } = document.paths[documented];
    const { properties } = (post ?? get).responses[200].content["application/json"].schema;
    expect(Object.keys(properties), path).toEqual(expect.arrayContaining(Object.keys(answer)));
    return answer;
  };
  const { holdId } = await ask("/v1/ticketing/hold-best-available", {
    showId: 1,
    accountId: 1,
    seatCount: 1,
  });
  await ask("/v1/ticketing/buy-hold", { holdId });
  const [{ ticketId }] = (await ask("/v1/ticketing/tickets", { accountId: 1 })).tickets;
  const { code } = await answerOf("/v1/ticketing/ticket-code", { ticketId });
  for (const isLeaving of [false, true]) await answerOf("/v1/ticketing/scan", { code, isLeaving });
  await answerOf("/v1/ticketing/ticket-key");
  await answerOf("/v1/ticketing/proof-challenge", { accountId: 1 });
  await answerOf("/v1/keys", { principalId: 1 });
  await answerOf("/v1/past");
  const [{ position }] = (await answerOf("/v1/past/actions")).actions;
  await answerOf(`/v1/past/${position}`, {}, "/v1/past/{position}");
});

test("trading and buying tickets come first, and operators last", () => {
  const sections = document["x-tagGroups"] as Message[];
  expect(sections[0]).toEqual({ name: "Start here", tags: ["Trade", "Buy tickets"] });
  expect(sections.at(-1)!.name).toBe("For operators");
  expect(sections.flatMap(({ tags }) => tags)).not.toContain("other");
});

test("every request that a group names exists, and has one group", () => {
  const named = application.apiGroups!.flatMap(({ requests }) => Object.keys(requests));
  const always = named.filter((path) => path !== "ticketing.payment-page"); // It needs a payment service.
  expect(always.filter((path) => !(`/v1/${path.replace(".", "/")}` in document.paths))).toEqual([]);
  expect(new Set(named).size).toBe(named.length);
});

test("the first ten examples run against the demo as the page sends them, and the hold can be bought", async () => {
  const { paths } = (await (await fetch(`${node.url}/docs/page.json`)).json()) as Message;
  const answers: Record<string, Message> = {};
  for (const [path, { get, post }] of Object.entries<Message>(paths).slice(0, 10)) {
    const sent = ((get?.parameters ?? []) as Message[]).filter(({ required }) => required);
    const parameters = Object.fromEntries(sent.map(({ name, schema }) => [name, schema.example]));
    answers[path] = await ask(path, post?.requestBody.content["application/json"].example ?? parameters);
    expect(answers[path], path).not.toHaveProperty("code");
  }
  expect(answers["/v1/exchange/open-orders"]!.orders).toHaveLength(1);
  const { holdId } = answers["/v1/ticketing/hold-best-available"]!;
  expect(await ask("/v1/ticketing/buy-hold", { holdId })).not.toHaveProperty("code");
});

test("generated clients need not send a parameter just because it has an example", () => {
  expect(document.paths["/v1/exchange/book"].get.parameters).toContainEqual(
    expect.objectContaining({ name: "market", required: false }),
  );
});

test("orders in every form, and their partly rejected replies, match the document", async () => {
  const own = { accountId: 1, market: "BTC-USD" };
  const bid = { ...own, side: "buy", price: "64500.00", quantity: "0.25" };
  expect(await ask("/v1/exchange/place-order", { ...bid, clientOrderId: "a-1" })).toHaveProperty("orderId");
  const replacement = { ...bid, cancelClientOrderId: "a-1", ifCancelFails: "stop", quantity: "9000000" };
  expect(await ask("/v1/exchange/replace-order", replacement)).toHaveProperty("placedProblem");
  await ask("/v1/exchange/place-order", { ...bid, clientOrderId: "a-2", decimals: false });
  await ask("/v1/exchange/amend-order", { ...own, clientOrderId: "a-2", quantity: "0.20" });
});

test("every query takes its documented parameters, and answers as documented", async () => {
  expect(operations("get").length).toBeGreaterThan(50);
  for (const [path, { parameters }] of operations("get")) {
    const examples = (parameters as Message[]).filter(({ schema }) => "example" in schema);
    const fields = Object.fromEntries(examples.map(({ name, schema }) => [name, schema.example]));
    const offers = (wanted: string): boolean => (parameters as Message[]).some(({ name }) => name === wanted);
    for (const decimals of [true, false]) await ask(path, { ...fields, decimals });
    if (offers("format")) await ask(path, { format: "csv", ...fields });
  }
});

test("every command takes its documented example, and answers as documented", async () => {
  expect(operations("post").length).toBeGreaterThan(50);
  for (const [path, { requestBody }] of operations("post")) {
    const { example = {} } = requestBody.content["application/json"];
    await ask(path, "decimals" in example ? example : { ...example, decimals: true });
  }
});
