import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { STAGES } from "@lockstep/cluster/node/watches/stage-latencies";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { command, DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, expect, test } from "vitest";

interface ExportedSpan {
  readonly name: string;
  readonly attributes: Readonly<Record<string, number>>;
  readonly duration: readonly [seconds: number, nanoseconds: number];
  readonly parent?: { readonly traceId: string; readonly spanId: string };
  readonly program: string;
}

const spansFile = join(makeDirectory(), "spans");
let cluster: ClusterProcesses;

beforeAll(async () => {
  writeFileSync(spansFile, "");
  const NODE_OPTIONS = `--import=${new URL("telemetry-sdk.mjs", import.meta.url).href}`;
  cluster = await ClusterProcesses.start(2, {
    args: ["--no-history"],
    argsOf: (nodeId) => ["--gateways", nodeId === 2 ? "1" : "0"],
    processOptions: () => ({ environment: { NODE_OPTIONS, SPANS_FILE: spansFile } }),
  });
  await cluster.makeLeader(1);
  await command(cluster.urlOf(2), "accounts/create-asset?forward=true", { code: "USD", decimals: 2 });
});
afterAll(stopProcesses);

/** Sends a request as a traced client does. @returns the answer, and the spans that continue the client's */
async function traced(nodeId: number, path: string, spanCount: number, body?: object) {
  const [traceId, spanId] = [16, 8].map((size) => randomBytes(size).toString("hex"));
  const response = await fetch(cluster.urlOf(nodeId) + path, {
    method: body === undefined ? "GET" : "POST",
    headers: {
      traceparent: `00-${traceId}-${spanId}-01`,
      "x-request-id": "r-1",
      "x-lockstep-key": DEVELOPMENT_KEY,
      "content-type": "application/json",
    },
    body: JSON.stringify(body),
  });
  await response.arrayBuffer();
  expect([response.status, response.headers.get("x-request-id")]).toEqual([200, "r-1"]);
  const read = (): ExportedSpan[] =>
    readFileSync(spansFile, "utf8")
      .split("\n")
      .slice(0, -1)
      .map((line) => JSON.parse(line) as ExportedSpan)
      .filter(({ parent }) => parent?.traceId === traceId && parent.spanId === spanId);
  await until(() => read().length === spanCount, "the spans of the request");
  return { position: Number(response.headers.get("x-log-position")), spans: read() };
}

test.each([
  ["the leader", 1, "main.js"],
  ["a follower's gateway process", 2, "gateway-process.js"],
])(
  "an SDK receives the trace of a command through %s, with its position and stages",
  async (_, nodeId, file) => {
    const path = "/v1/accounts/open-account";
    const { position, spans } = await traced(nodeId, `${path}?forward=true`, 1, { ownerPrincipalId: 1 });
    const [{ name, attributes, duration, program }] = spans;
    expect([name, attributes["lockstep.position"]]).toEqual([`POST ${path}`, position]);
    expect(program).toContain(file);
    expect(STAGES.filter((stage) => !(`lockstep.stage.${stage}_us` in attributes))).toEqual([]);
    const [commitUs, totalUs] = ["commit", "total"].map((stage) => attributes[`lockstep.stage.${stage}_us`]);
    expect(commitUs).toBeGreaterThan(0);
    expect(totalUs).toBeGreaterThan(commitUs);
    expect(duration[0] * 1e6 + duration[1] / 1e3).toBeGreaterThan(commitUs);
  },
);

test("a redirected command has a span at both nodes, and keeps its id", async () => {
  const { spans } = await traced(2, "/v1/accounts/open-account", 2, { ownerPrincipalId: 1 });
  expect(
    spans.map(({ attributes }) => attributes["http.response.status_code"]).toSorted((a, b) => a - b),
  ).toEqual([200, 307]);
});

test("a request that a gateway process passes to its node is traced there, and keeps its id", async () => {
  const { spans } = await traced(2, "/v1/cluster", 1);
  expect(spans).toMatchObject([{ name: "GET /v1/cluster", program: expect.stringContaining("main.js") }]);
});
