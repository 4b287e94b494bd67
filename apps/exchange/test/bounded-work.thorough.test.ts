import { readFileSync } from "node:fs";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, expect, test } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";
import { addCustomers } from "../testing/large-venue.ts";
import { operatorOf, sweep } from "../testing/request-sweep.ts";
import { countRows } from "./row-meter.ts";

afterAll(stopProcesses);

const [FEW, MANY] = [250, 2_500];

/** Requests that read more in a larger state, each with the limit that ends that. */
const LIMITED: Readonly<Record<string, string>> = {
  "accounts.list-holders": "262,144 accounts",
  "accounts.waiting-withdrawals": "50,000 withdrawals",
  "exchange.cancel-market-orders": "10,000 orders",
  "ticketing.office-figures": "98,304 pending holds",
};

async function rowsWith(customerCount: number): Promise<Map<string, number>> {
  const node = await startNodeInProcess(application, { history: false });
  try {
    return await sweep(
      node,
      application.protocols,
      await addCustomers(operatorOf(node), customerCount),
      countRows,
    );
  } finally {
    await node.stop();
  }
}

test("no request reads more rows in a turn when there are ten times the customers, unless a limit ends that", async () => {
  const [few, many] = [await rowsWith(FEW), await rowsWith(MANY)];
  const growing = [...many].filter(([path, rows]) => rows - few.get(path)! > (MANY - FEW) / 10);
  const queryCount = application.protocols.flatMap(({ contract }) => Object.keys(contract.queries)).length;
  expect(many.size).toBeGreaterThan(2 * queryCount);
  expect(growing.map(([path]) => path).sort()).toEqual(Object.keys(LIMITED).sort());
});

test("the manual states each of those limits", () => {
  const lines = readFileSync(new URL("../../../docs/reference/limits.md", import.meta.url), "utf8").split(
    "\n",
  );
  for (const [path, limit] of Object.entries(LIMITED)) {
    expect(lines.find((line) => line.startsWith(`| \`${path}\``))).toContain(limit);
  }
});
