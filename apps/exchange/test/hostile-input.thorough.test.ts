import { once } from "node:events";
import { PassThrough } from "node:stream";
import { JSON_DEPTH_MAX, JSON_VALUES_MAX } from "@lockstep/domain/contract/wire/json/parse-json";
import type { DeclaredRoute } from "@lockstep/gateway/access/route-access";
import { defaultLimits } from "@lockstep/gateway/limits";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import { signedBy } from "../../framework/host/test/public-node.ts";
import { type Credential, EveryRoute, isOfBinance } from "./every-route.ts";

let node: EveryRoute;
let writes: DeclaredRoute[];
beforeAll(async () => {
  node = await EveryRoute.start();
  writes = node.routes().filter(({ method }) => method !== "GET");
});
afterAll(() => node.stop());

const MARK = "hostile-input";
const JSON_TYPE = "application/json";
const FORM_TYPE = "application/x-www-form-urlencoded";
const DEEP = `["${MARK}",${"[".repeat(JSON_DEPTH_MAX)}${"]".repeat(JSON_DEPTH_MAX)}]`;
const WIDE = `["${MARK}"${",{}".repeat(JSON_VALUES_MAX / 2)}]`;

const pathOf = (url: string): string => url.replaceAll(/:\w+|\*/g, "1");
const hasOwnProof = ({ access }: DeclaredRoute): boolean =>
  typeof access === "object" && "verifiedBy" in access;

/** Returns a function that says whether marked text has reached a parser of JSON or of staff's forms since its last call. */
function watchParsers(): () => boolean {
  const json = vi.spyOn(JSON, "parse");
  const form = vi.spyOn(Response.prototype, "formData");
  onTestFinished(() => void vi.restoreAllMocks());
  return () => {
    const isParsed = form.mock.calls.length > 0 || json.mock.calls.some(([text]) => text.includes(MARK));
    vi.clearAllMocks();
    return isParsed;
  };
}

test("no route that takes a credential parses the body of a caller without a valid one", async () => {
  const hasParsed = watchParsers();
  const strangers: Record<string, Credential> = {
    "no key": {},
    "an unknown key": { key: { key: "key-unknown", secret: "wrong" } },
    "a wrong signature": { key: { ...node.operator, secret: "wrong" } },
  };
  const bodies = { [JSON_TYPE]: `{"${MARK}":1}`, [FORM_TYPE]: `${MARK}=1` };
  const wrong: string[] = [];
  for (const { method, url } of writes.filter(({ access }) => access !== "public")) {
    for (const [name, credential] of Object.entries(strangers)) {
      for (const [type, body] of Object.entries(bodies)) {
        const sent = { method, path: pathOf(url), headers: { "content-type": type }, body };
        const { statusCode } = await node.send(credential, sent);
        if (hasParsed() || statusCode < 400 || statusCode >= 500) {
          wrong.push(`${url}, ${name}: ${statusCode}`);
        }
      }
    }
  }
  expect(writes.length).toBeGreaterThan(200);
  expect(wrong).toEqual([]);
});

test("every route refuses a stranger's large body from its headers, before a byte of it has arrived", async () => {
  const customer = await node.key(await node.principal("trader"));
  const wrong: string[] = [];
  let nth = 0;
  for (const route of writes) {
    const { method, url } = route;
    const { anonymousBodyBytesMax, bodyBytesMax } = defaultLimits;
    const smallest = (hasOwnProof(route) ? bodyBytesMax : anonymousBodyBytesMax) + 1;
    const tries = [
      [smallest, {}],
      [smallest, signedBy({ key: "key-unknown", secret: "wrong" }, method, pathOf(url))],
      [smallest, { "x-lockstep-key": node.operator.key }],
      [13_000_000, signedBy(customer, method, pathOf(url))],
    ] as const;
    for (const [length, proof] of tries) {
      for (const type of [JSON_TYPE, FORM_TYPE]) {
        // A route that waits for the body never answers.
        const { statusCode } = await node.app.inject({
          method: method as "POST",
          url: pathOf(url),
          headers: { ...proof, "content-type": type, "content-length": `${length}` },
          payload: new PassThrough(),
          remoteAddress: `10.200.${++nth >> 8}.${nth & 255}`,
        });
        if (![401, 403, 413, 415].includes(statusCode)) wrong.push(`${url}, ${length} bytes: ${statusCode}`);
      }
    }
  }
  expect(wrong).toEqual([]);
});

test("no route parses JSON that is too deep or too wide, even for an operator", async () => {
  const hasParsed = watchParsers();
  const wrong: string[] = [];
  for (const { method, url } of writes) {
    for (const body of [DEEP, WIDE]) {
      const sent = { method, path: pathOf(url), headers: { "content-type": JSON_TYPE }, body };
      const { statusCode } = await node.send({ key: node.operator }, sent);
      if (hasParsed() || statusCode < 400 || statusCode >= 500) wrong.push(`${url}: ${statusCode}`);
    }
  }
  for (const { url } of node.routes().filter((route) => route.method === "GET" && isOfBinance(route.url))) {
    const query = new URLSearchParams({ symbols: DEEP }).toString();
    await node.send({ key: node.operator }, { method: "GET", path: url, query });
    if (hasParsed()) wrong.push(url);
  }
  expect(wrong).toEqual([]);
});

test.each([
  [FORM_TYPE, "a&".repeat(10_000)],
  [FORM_TYPE, `a=${"%41".repeat(1_000_000)}`],
  [
    "multipart/form-data; boundary=b",
    '--b\r\ncontent-disposition: form-data; name="a"\r\n\r\n\r\n'.repeat(10_000),
  ],
])("an upload as %s with very many fields or escapes is not parsed", async (type, body) => {
  const hasParsed = watchParsers();
  const sent = { method: "POST", path: "/staff/money/bank", headers: { "content-type": type }, body };
  expect((await node.send({ key: node.operator }, sent)).statusCode).toBe(413);
  expect(hasParsed()).toBe(false);
});

test("no WebSocket parses deep JSON, or a large message before a login", async () => {
  const hasParsed = watchParsers();
  const urls = node
    .routes()
    .filter((route) => route.method === "GET" && hasOwnProof(route) && !route.url.startsWith("/v1/cluster"))
    .map(({ url }) => url);
  expect(urls).toEqual(expect.arrayContaining(["/v1/ws", "/stream", "/ws-api/v3"]));
  const large = `{"id":1,"ping":"${MARK}${" ".repeat(defaultLimits.anonymousFrameBytesMax)}"}`;
  for (const url of urls) {
    for (const protocols of url === "/v1/ws" ? [[], ["lockstep.sbe.v1"]] : [[]]) {
      for (const text of [`{"id":1,"ping":${DEEP}}`, large]) {
        const socket = new WebSocket(`ws://${node.addresses[0]}${pathOf(url)}`, protocols);
        await once(socket, "open");
        socket.send(protocols.length === 0 ? text : loginItem(text));
        const refusal = await new Promise<string>((resolve) => {
          socket.on(
            "message",
            (data: Buffer) => /error|"status":4/.test(String(data)) && resolve(String(data)),
          );
          socket.on("close", (code) => resolve(`${code}`));
        });
        socket.terminate();
        expect([url, refusal]).toEqual([url, expect.stringMatching(/JSON|BODY_TOO_LARGE|^1009$/)]);
        expect([url, hasParsed()]).toEqual([url, false]);
      }
    }
  }
});

function loginItem(text: string): Buffer {
  const item = Buffer.alloc(16 + Math.ceil(text.length / 8) * 8);
  item.writeUInt32LE(16 + item.write(text, 16));
  item[4] = 3;
  return item;
}
