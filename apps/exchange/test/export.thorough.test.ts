import { Catalog } from "@lockstep/gateway/catalog";
import { columnsOf } from "@lockstep/gateway/http/csv";
import { nextPageOf } from "@lockstep/gateway/requests/next-page";
import { listsOf, type ReplyList } from "@lockstep/gateway/requests/reply-lists";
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
async function exported(path: string, fields: object = {}, ...options: string[]): Promise<string[]> {
  const [csv, json] = [
    await lockstep("export", path, JSON.stringify(fields), "--data", data, ...options),
    await lockstep("export", path, JSON.stringify(fields), "--data", data, "--json-lines", ...options),
  ];
  expect(csv.stderr + json.stderr).toBe("");
  const rows = json.stdout.split("\n").slice(0, -1);
  expect(csv.stdout.split("\r\n").slice(1, -1)).toHaveLength(rows.length);
  expect(new Set(rows).size).toBe(rows.length);
  return rows;
}

test("every list is exported, unless its service rejects the example", async () => {
  const failures: string[] = [];
  for (const entry of lists) {
    const { service, name, example } = entry;
    const others = listsOf(entry)
      .slice(1)
      .map((list) => ["--list", list.name]);
    const query = [`${service}.${name}`, JSON.stringify(example), "--data", data];
    for (const format of [[], ["--json-lines"], ...others]) {
      const { code, stderr } = await lockstep("export", ...query, ...format);
      if (
        code !== 0 &&
        stderr.replace(/^.*--list takes.*\n/, "") !== (await lockstep("ask", ...query)).stderr
      ) {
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
    const pages = listsOf(entry).map(({ name, fields, entriesMax }) => [
      name,
      Array(entriesMax).fill(Object.fromEntries(Object.keys(fields).map((field) => [field, 7]))),
    ]);
    const ends = { cursor: "7", nextBeforeId: 7, nextDay: "2027-01-07", nextNumber: 7, isLast: false };
    const full = { ...Object.fromEntries(pages), ...ends };
    const goesOn = (list: ReplyList): boolean => {
      try {
        return Object.keys(nextPageOf(entry, {}, full, list) ?? {})[0]! in entry.fields;
      } catch (error) {
        if (!String(error).includes("lack rows")) throw error;
        return false;
      }
    };
    return isPaged && !listsOf(entry).some(goesOn);
  });
  // The first lists one change of prices, and the second as many values as it is asked for.
  expect(withoutNext.map(({ name }) => name)).toEqual(["next-prices", "worth"]);
});

test("pages that would begin again end with an error", () => {
  const entry = lists.find(({ name }) => name === "bank-entries")!;
  expect(() => nextPageOf(entry, {}, { nextDay: "", nextNumber: 7 })).toThrow("would lack rows");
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

test("of a reply with several lists, the first is exported unless another is named", async () => {
  const query = ["export", "tickets-of-show", '{"showId": 1}', "--data", data];
  const { stdout, stderr } = await lockstep(...query);
  expect([stdout, stderr]).toEqual([
    expect.stringMatching(/ticketId,accountId/),
    expect.stringContaining("tickets, entrances"),
  ]);
  expect((await lockstep(...query, "--list", "entrances")).stdout).toMatch(/^ticketId,sectionNumber/);
  expect((await lockstep(...query, "--list", "seats")).stderr).toContain("there are: tickets, entrances");
});

test("a later list is exported beyond its first page, and the first one only once", async () => {
  const texts = { invoices: [], bookedOn: "2026-01-05", payer: "Ann", purpose: "Gift", iban: "", holder: "" };
  for (let nth = 1; nth <= 60; nth++) {
    await send("ticketing.record-transfer", {
      transferId: `${nth}`,
      contentId: `${nth}`,
      assetId: 1,
      amount: nth,
      ...texts,
    });
  }
  expect(await exported("bank-entries", {}, "--list", "entries")).toHaveLength(60);
  expect(await exported("bank-reconciliation", {}, "--list", "differences")).toHaveLength(60);
  expect(await exported("bank-reconciliation", {}, "--list", "currencies")).toHaveLength(1);
});
