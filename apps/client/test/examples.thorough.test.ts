import { spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "@lockstep/exchange/application";

let node: ApplicationNode;
beforeAll(async () => {
  node = await startNodeInProcess(application);
  await node.filled;
});
afterAll(() => node.stop());

test("the bid keeper bids below the best one, and takes its order back", async () => {
  expect(await run("bid-keeper", "0.1")).toBe("bid 0.05 at 64980.00\ncancelled; 0.00 was bought\n");
});

test("first steps: the book, a trade, and the order that made it", async () => {
  expect(await run("first-steps")).toBe("best offer 65010.00\norder filled 0.01\ntrade 0.01 at 65010.00\n");
});

test("the seat picker buys what is free side by side, and other seats the next time", async () => {
  const [first, second] = [await run("seat-picker", "1", "3"), await run("seat-picker", "1", "3")];
  expect(first).toMatch(/^3 tickets: ([A-Z])\d+, \1\d+, \1\d+\n$/);
  expect(second).toMatch(/^3 tickets: /);
  expect(second).not.toBe(first);
});

/** Runs a compiled example against the node, as its user would. */
async function run(example: string, ...args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, [`apps/client/dist/examples/${example}.js`, ...args], {
    env: { ...process.env, LOCKSTEP_URL: node.url },
  });
  const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr)]);
  expect(errors).toBe("");
  return output;
}
