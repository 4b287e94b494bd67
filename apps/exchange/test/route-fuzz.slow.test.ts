import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { Parameters } from "@lockstep/binance/requests/parameters";
import type { FastifyRequest } from "fastify";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { type Credential, EveryRoute, isOfBinance, type Route, type Sent } from "./every-route.ts";

/**
 * Sends every route texts that make patterns backtrack and parsers work hard, in one field after the other. The fields
 * are learnt by watching what the handlers read, so that a new route or field needs no entry here.
 */
const CPU_MS_MAX = 1_000;
const HANDLER_START = "tracing:fastify.request.handler:start";
const HEADERS = [
  "accept",
  "accept-language",
  "authorization",
  "cookie",
  "host",
  "idempotency-key",
  "origin",
  "range",
];
/** Longest texts that the server takes. */
const [URL_CHARACTERS, BODY_CHARACTERS] = [5_000, 80_000];

/** Stands for a new email address in each request, so that the limit of emails to one address ends no handler early. */
const ANY_ADDRESS = "guest@example.org";
let addressCount = 0;

/** Makes long runs that end in a character that does not fit, and a few short odd values. */
function hostileTexts(length: number): string[] {
  const runs = ["a", "1", "0", " ", "/a", "a.", "a@", "1,", '"\\'].map((unit) =>
    unit.repeat(length / unit.length),
  );
  return [
    ...runs.map((run) => `${run}!`),
    `/${"a".repeat(length)}!`,
    `1.${"0".repeat(length)}1`,
    "",
    "-1",
    "1e999",
    "\0",
    "__proto__",
  ];
}

/** Values that pass the first checks, so that a handler goes on to its other fields. */
function usualValue(name: string): string {
  const usual = {
    symbol: "BTCUSD",
    side: "BUY",
    type: "LIMIT",
    timeInForce: "GTC",
    interval: "1m",
    month: "2027-01",
  };
  if (/mail/i.test(name)) return ANY_ADDRESS;
  return /^(day|until)$/.test(name) ? "2027-01-01" : (usual[name as keyof typeof usual] ?? "1");
}

let node: EveryRoute;
let credential: Credential;
/** Names that the handler of the last request has read. */
const read = new Set<string>();
/** Headers that the handler of the present route has read. */
const readHeaders = new Set<string>();

function watched<Target extends object>(value: Target, names: Set<string>): Target {
  return new Proxy(value, {
    get(target, name) {
      if (typeof name === "string" && !(name in Object.prototype)) names.add(name);
      return Reflect.get(target, name) as unknown;
    },
  });
}

function watchFields(message: unknown): void {
  const { request } = message as { request: FastifyRequest };
  for (const part of ["query", "body"] as const) {
    let value: unknown;
    try {
      value = request[part];
    } catch {
      continue; // A malformed body, which the handler refuses when it reads it.
    }
    if (typeof value !== "object" || value === null || Symbol.iterator in value) continue;
    request[part] = watched(value, read);
  }
  request.raw.headers = watched(request.raw.headers, readHeaders);
}

function watchCalls(owner: object, method: string): void {
  const methods = owner as Record<string, (name: string) => unknown>;
  const original = methods[method]!;
  vi.spyOn(methods, method).mockImplementation(function (this: unknown, name) {
    read.add(name);
    return original.call(this, name);
  });
}

beforeAll(async () => {
  node = await EveryRoute.start();
  const principalId = await node.principal("operator");
  await node.operate("accounts.open-account", { ownerPrincipalId: principalId });
  const hold = { method: "POST", path: "/shows/1/hold", headers: FORM, body: "count=2" };
  const [guest] = (await node.send({}, hold)).cookies;
  credential = { key: await node.key(principalId), headers: { cookie: `guest=${guest!.value}` } };
  subscribe(HANDLER_START, watchFields);
  for (const form of [URLSearchParams, FormData]) {
    for (const get of ["get", "getAll"]) watchCalls(form.prototype, get);
  }
  watchCalls(Parameters.prototype, "text");
});
afterAll(async () => {
  unsubscribe(HANDLER_START, watchFields);
  vi.restoreAllMocks();
  await node.stop();
});

const FORM = { "content-type": "application/x-www-form-urlencoded" };
const encoded = (fields: object): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}=${encodeURIComponent(String(value))}`)
    .join("&");

function requestWith({ method, url }: Route, given: object, parameter = "1"): Sent {
  const fresh = (value: unknown): unknown =>
    value === ANY_ADDRESS ? `${addressCount++}${ANY_ADDRESS}` : value;
  const fields = Object.fromEntries(Object.entries(given).map(([name, value]) => [name, fresh(value)]));
  const path = url.replaceAll(/:\w+|\*/g, () => encodeURIComponent(parameter));
  if (method !== "POST") return { method, path, query: encoded(fields) };
  if (isOfBinance(url) || !/^\/(v1|webhooks)\//.test(url)) {
    return { method, path, headers: FORM, body: encoded(fields) };
  }
  return { method, path, headers: { "content-type": "application/json" }, body: JSON.stringify(fields) };
}

/** Finds the fields of a route, each with a usual value. */
async function fieldsOf(route: Route): Promise<Record<string, unknown>> {
  const entry = node.app.cluster.catalog.requests.find(({ url }) => url === route.url);
  if (entry !== undefined) {
    // Other forms of a field, such as `price` for `priceTicks`, have readers of their own.
    const forms = node.app.fieldForms?.describe(entry.fields, "request").map(({ name }) => name) ?? [];
    return {
      ...Object.fromEntries([...Object.keys(entry.fields), ...forms].map((name) => [name, undefined])),
      ...entry.example,
    };
  }
  const fields: Record<string, string> = {};
  for (let count = -1; count < Object.keys(fields).length;) {
    count = Object.keys(fields).length;
    read.clear();
    await node.send(credential, requestWith(route, fields));
    for (const name of read) {
      if (!/^(timestamp|signature|recvWindow)$/.test(name)) fields[name] = usualValue(name);
    }
  }
  return fields;
}

function* hostileRequests(route: Route, fields: Record<string, unknown>): Generator<readonly [string, Sent]> {
  const usual = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
  const inFields = hostileTexts(route.method === "POST" ? BODY_CHARACTERS : URL_CHARACTERS);
  for (const name of Object.keys(fields)) {
    const others = Object.fromEntries(Object.entries(usual).filter(([other]) => !other.startsWith(name)));
    for (const text of inFields) yield [name, requestWith(route, { ...others, [name]: text })];
  }
  const plain = requestWith(route, usual);
  for (const text of hostileTexts(URL_CHARACTERS).filter((each) => each !== "\0")) {
    for (const name of HEADERS) yield [name, { ...plain, headers: { ...plain.headers, [name]: text } }];
  }
  if (/[:*]/.test(route.url)) {
    for (const text of hostileTexts(90)) yield ["path", requestWith(route, usual, text)];
  }
  if (route.method !== "POST") return;
  for (const body of ["null", "[]", "7", '"text"', "{"]) {
    yield ["body", { ...plain, headers: { "content-type": "application/json" }, body }];
  }
  yield ["body", { method: plain.method, path: plain.path }];
}

/** A route's first use may start a worker thread. That is not the text's cost, so the warm run counts. */
async function costOf(request: Sent, isWarm = false): Promise<{ statusCode: number; cpuMs: number }> {
  const before = process.cpuUsage();
  const { statusCode } = await node.send(credential, request);
  const cpuMs = process.cpuUsage(before).user / 1_000;
  return isWarm || statusCode === 500 || cpuMs < CPU_MS_MAX ? { statusCode, cpuMs } : costOf(request, true);
}

test("no route fails on a hostile text, or takes long for it", async () => {
  const faults = new Map<string, string>();
  /**
   * Fields of contracts and of Binance's API that have one name have one reader. So have the headers that only hooks read,
   * among the routes whose paths begin alike.
   */
  const tried = new Set<string>();
  let [fieldCount, requestCount] = [0, 0];
  for (const route of node.routes()) {
    readHeaders.clear();
    const fields = await fieldsOf(route);
    fieldCount += Object.keys(fields).length;
    const isOfContract = node.app.cluster.catalog.requests.some(({ url }) => url === route.url);
    const api = isOfContract ? "contract" : isOfBinance(route.url) ? "Binance" : undefined;
    const earlier = new Set(tried);
    for (const [field, request] of hostileRequests(route, fields)) {
      const isOfHooks = HEADERS.includes(field) && !readHeaders.has(field);
      const reader = `${route.method} ${api ?? (isOfHooks ? route.url.split("/")[1] : route.url)} ${field}`;
      if (earlier.has(reader)) continue;
      tried.add(reader);
      const { statusCode, cpuMs } = await costOf(request);
      requestCount++;
      if (statusCode !== 500 && cpuMs < CPU_MS_MAX) continue;
      const start = JSON.stringify(request).slice(0, 200);
      faults.set(
        `${route.method} ${route.url} ${field}`,
        `${statusCode} after ${Math.round(cpuMs)} ms: ${start}`,
      );
    }
  }
  console.log(`${node.routes().length} routes, ${fieldCount} fields, ${requestCount} requests`);
  expect(Object.fromEntries(faults)).toEqual({});
  expect(await fieldsOf({ method: "POST", url: "/v1/session/code" })).toHaveProperty("page");
  await fieldsOf({ method: "GET", url: "/cart" });
  expect(readHeaders).toContain("accept-language");
});
