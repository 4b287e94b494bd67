import { rowReads } from "@lockstep/domain/contract/services/declaration/row-reads";
import { Role } from "@lockstep/host/index";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { beforeAll, expect, test } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

interface Found {
  readonly customers: readonly { readonly accountId: number; readonly name: string }[];
  readonly nextBeforeId?: number;
}

const STAFF = { principalId: 1, roles: Role.Operator };
const COUNT = 2_100;
let send: (name: string, fields: object) => Promise<unknown>;
let ask: (name: string, fields: object) => Promise<Found>;

beforeAll(async () => {
  const node = await startNodeInProcess(application, { demo: false, history: false });
  const { cluster } = node.gateway.app;
  send = (name, fields) => cluster.send(STAFF, `customers.${name}`, fields);
  ask = async (name, fields) =>
    (await cluster.query(STAFF, `customers.${name}`, fields)).body as unknown as Found;
  for (let from = 1; from <= COUNT; from += 150) {
    const enrolled = Array.from({ length: 150 }, async (_, at) => {
      const principalId = 100 + from + at;
      await cluster.send(STAFF, "access.create-principal", {
        principalId,
        name: "Trader",
        roles: ["trader"],
      });
      const { body } = await cluster.send(STAFF, "accounts.open-account", { ownerPrincipalId: principalId });
      const { accountId } = body as { accountId: number };
      const name = accountId === 7 ? "Zoë Quist" : `Customer ${accountId}`;
      const mail = accountId <= 20 ? `c${accountId}@example.org` : "";
      await cluster.send(STAFF, "customers.enrol-customer", { accountId, name, mail, level: 1 });
    });
    await Promise.all(enrolled);
  }
  return async () => {
    await node.stop();
    await stopProcesses();
  };
});

const idsOf = ({ customers }: Found): number[] => customers.map(({ accountId }) => accountId);

test.each(["7", " C7@Example.org "])("%j is looked up without a search", async (text) => {
  const before = rowReads.count;
  expect((await ask("find-customers", { text })).customers).toMatchObject([{ name: "Zoë Quist" }]);
  expect(rowReads.count - before).toBeLessThan(100);
});

test("the pages of a search by part of a name or an address reach the oldest customers", async () => {
  const first = await ask("search-customers", { text: "zoe c7@ex" });
  expect(first).toEqual({ customers: [], nextBeforeId: 101 });
  const second = await ask("search-customers", { text: "zoe c7@ex", beforeId: 101 });
  expect([idsOf(second), second.nextBeforeId]).toEqual([[7], undefined]);
});

test("a customer whom a search has found is not found after her erasure", async () => {
  const found = async (): Promise<number[]> =>
    idsOf(await ask("search-customers", { text: "c9@exa", beforeId: 20 }));
  expect(await found()).toEqual([9]);
  await send("close-customer", { accountId: 9 });
  await send("erase-customer", { accountId: 9 });
  expect(await found()).toEqual([]);
  expect(idsOf(await ask("search-customers", { text: "customer", beforeId: 10 }))).not.toContain(9);
});

test("a full page ends a search, and the next one follows it without a gap", async () => {
  const first = await ask("search-customers", { text: "custom" });
  const second = await ask("find-customers", { text: "custom", beforeId: first.nextBeforeId });
  expect([...idsOf(first), ...idsOf(second)]).toEqual(Array.from({ length: 100 }, (_, at) => COUNT - at));
});
