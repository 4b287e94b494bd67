import { Catalog } from "@lockstep/gateway/catalog";
import { columnsOf } from "@lockstep/gateway/http/csv";
import { nextPageOf, rowsMaxOf } from "@lockstep/gateway/requests/next-page";
import { allProtocolsOf } from "@lockstep/host/application";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { lockstep, makeDirectory } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

const lists = new Catalog(allProtocolsOf(application)).requests.filter(
  (entry) => entry.kind === "query" && columnsOf(entry) !== undefined,
);
const OPERATOR = { principalId: 1, roles: 255 };
const data = makeDirectory();
let node: ApplicationNode;

beforeAll(async () => {
  node = await startNodeInProcess(application, { data });
});
afterAll(() => node.stop());

const send = async (path: string, fields: object): Promise<Readonly<Record<string, unknown>>> =>
  (await node.gateway.app.cluster.send(OPERATOR, path, fields)).body;

/** @returns the rows of both formats */
async function exported(path: string, fields: object = {}): Promise<string[]> {
  const [csv, json] = [
    await lockstep("export", path, JSON.stringify(fields), "--data", data),
    await lockstep("export", path, JSON.stringify(fields), "--data", data, "--json-lines"),
  ];
  expect(csv.stderr + json.stderr).toBe("");
  const rows = json.stdout.split("\n").slice(0, -1);
  expect(csv.stdout.split("\r\n").slice(1, -1)).toHaveLength(rows.length);
  expect(new Set(rows).size).toBe(rows.length);
  return rows;
}

test("every list is exported, unless its service rejects the example", async () => {
  const failures: string[] = [];
  for (const { service, name, example = {} } of lists) {
    const query = [`${service}.${name}`, JSON.stringify(example), "--data", data];
    for (const format of [[], ["--json-lines"]]) {
      const { code, stderr } = await lockstep("export", ...query, ...format);
      if (code !== 0 && stderr !== (await lockstep("ask", ...query)).stderr) {
        failures.push(`${name}: ${stderr}`);
      }
    }
  }
  expect([lists.length > 50, failures]).toEqual([true, []]);
});

test("every list with pages says how to ask for the next one", () => {
  const withoutNext = lists.filter((entry) => {
    const isPaged = Object.keys(entry.fields).some((name) =>
      /^(after|before|skip|offset|cursor|pageSize)/.test(name),
    );
    const group = Object.values(entry.replies[0]!.definition.fields).find(({ kind }) => kind === "group")!;
    const row = Object.fromEntries(
      Object.keys((group as { fields: object }).fields).map((name) => [name, 7]),
    );
    const full = { rows: Array(rowsMaxOf(entry)).fill(row), cursor: "7", nextBeforeId: 7, isLast: false };
    return isPaged && !(Object.keys(nextPageOf(entry, {}, full) ?? {})[0]! in entry.fields);
  });
  // The first lists one change of prices, and the second as many values as it is asked for.
  expect(withoutNext.map(({ name }) => name)).toEqual(["next-prices", "worth"]);
});

test("orders are exported beyond the largest page", async () => {
  const before = (await exported("find-orders")).length;
  // A show limits the tickets of each customer.
  for (let nth = 0; nth < 101; nth++) {
    const principalId = 1_000 + nth;
    await send("access.create-principal", { principalId, name: `Guest ${nth}`, roles: ["trader"] });
    const { accountId } = await send("accounts.open-account", { ownerPrincipalId: principalId });
    await send("accounts.deposit", { accountId, assetId: 1, amount: 100_000 });
    const { holdId } = await send("ticketing.hold-best-available", { showId: 1, accountId, seatCount: 1 });
    await send("ticketing.buy-hold", { holdId });
  }
  expect(await exported("find-orders")).toHaveLength(before + 101);
  expect((await exported("principals")).length).toBeGreaterThan(101);
});

test("lists without cursors are exported beyond their first page", async () => {
  await send("ticketing.build-chart", { chartId: 77, name: "Arena", plan: "Stalls\nA-J: 1-60" });
  expect(await exported("section-seats", { chartId: 77, sectionNumber: 1 })).toHaveLength(600);
  expect(await exported("assets", { pageSize: 1 })).toEqual(await exported("assets"));
});
