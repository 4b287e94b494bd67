import { resolve } from "node:path";
import { application as auction } from "@lockstep/auction/application";
import { application as betting } from "@lockstep/betting/application";
import { application as template } from "@lockstep/template/application";
import { expect, test } from "vitest";
import { DEFAULT_APPLICATION } from "../node/application-folder.ts";
import { type Ready, readyText } from "../node/local-cluster/ready.ts";

/** Stands for the application of `npm start`, whichever a fork has kept. */
const usual = { ...auction, name: DEFAULT_APPLICATION, dataDirectory: "data" };

const ready = (nodeId: number, firstPort: number, developmentKey: string | undefined = "dev"): Ready => ({
  nodeId,
  url: `http://127.0.0.1:${firstPort + nodeId - 1}`,
  nativeAddress: `127.0.0.1:${9_000 + nodeId}`,
  developmentKey,
  position: 0,
  halted: undefined,
});

test("what to try names the application, unless it is the one that tools mean by themselves", () => {
  const nodes = [ready(1, 8_080), ready(2, 8_080), ready(3, 8_080)];
  const inAuction = readyText(auction, nodes, { data: "data/auction" });
  expect(inAuction).toContain("  npm run lockstep -- --app auction status\n");
  const inUsual = readyText(usual, nodes, { data: "data" });
  expect(inUsual).toContain("  npm run lockstep -- status\n");
  expect(inAuction + inUsual).not.toContain("export");
});

test("without steps of its own an application shows its first command and query", () => {
  const text = readyText(template, [ready(1, 8_080)], { data: "data/template" });
  const tool = "  npm run lockstep -- --app template";
  expect(text).toContain(`${tool} contract\n${tool} send add '{"amount":1}'\n${tool} ask total\n`);
});

test("an application's own commands come before those of the package", () => {
  const { firstSteps: _steps, ...plain } = betting;
  const text = readyText(plain, [ready(1, 8_080)], { data: "data/betting" });
  expect(text).toContain("--app betting send create-market '{");
});

test("the first address is the page's", () => {
  const text = readyText(usual, [ready(1, 8_080)], { data: "data" });
  expect(/http:\S+/.exec(text)?.[0]).toBe("http://127.0.0.1:8080/");
});

test("in another directory the tools are told which cluster is meant, in words that a shell takes", () => {
  const nodes = [ready(1, 7_000), ready(2, 7_000)];
  expect(readyText(auction, nodes, { data: "/srv/lots" })).toContain("  export LOCKSTEP_DATA=/srv/lots\n");
  expect(readyText(auction, nodes, { data: "Ann's data" })).toContain(
    `  export LOCKSTEP_DATA='${resolve("Ann")}'\\''s data'\n`,
  );
});

test("in production the first thing to do is to make a key", () => {
  const node = { ...ready(1, 8_080), developmentKey: undefined };
  expect(readyText(usual, [node], { data: "data" })).toContain("Try:\n  npm run lockstep -- create-key 1\n");
});
