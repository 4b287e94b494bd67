import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { layerOf } from "../../apps/framework/tools/layers.ts";
import { violations } from "./architecture-rules.ts";
import { cyclesOf, importedInternals, layerViolation, readDependencies } from "./import-graph.ts";

const skipped = /(^|\/)(node_modules|dist|test)\//;
const files = ["domain", "cluster", "gateway", "loadtest", "apps"]
  .filter(existsSync)
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`),
  )
  .filter((path) => path.endsWith(".ts") && !skipped.test(path));

test("every file keeps to the import table and calls nothing that is banned", () => {
  expect(files.length).toBeGreaterThan(5);
  expect(files.flatMap((file) => violations(file, readFileSync(file, "utf8")))).toEqual([]);
});

test("no node takes the first page of assets, markets or balances for the whole list", () => {
  const firstPage =
    /"(accounts\.(assets|conservation)|exchange\.markets)", \{\}|"accounts\.balances", \{ \w+ \}/;
  const ofNodes = files.filter((path) => !/\/(demo|testing|page)[/.]|^loadtest\//.test(path));
  expect(ofNodes.filter((path) => firstPage.test(readFileSync(path, "utf8")))).toEqual([]);
});

describe("layers", () => {
  const dependencies = readDependencies();

  test("every file, test, project and manifest keeps to the dependency rule of apps/framework/tools/layers.ts", () => {
    expect(dependencies.length).toBeGreaterThan(3_000);
    expect(dependencies.flatMap((each) => layerViolation(each) ?? [])).toEqual([]);
  });

  test("products import only the listed internals of the framework, and the list only shrinks", () => {
    const listed = readFileSync("docs/test/imported-internals.txt", "utf8").match(/^[^#\n].*/gm)!;
    const imported = importedInternals(dependencies);
    const advice = "import from an entry point, such as lockstep, instead";
    expect(
      imported.filter((path) => !listed.includes(path)),
      advice,
    ).toEqual([]);
    const unused = listed.filter((path) => !imported.includes(path));
    const isFork = !existsSync("apps/exchange"); // It has deleted some importers.
    expect(isFork ? [] : unused, "delete the lines that nothing imports").toEqual([]);
    expect(listed.length).toBeLessThanOrEqual(28);
  });

  test("no files import each other in a cycle, other than for types", () => {
    expect(cyclesOf(dependencies)).toEqual([]);
  });

  test("the host's files form no cycle, not even for types", () => {
    const ofHost = dependencies.filter(({ from }) => /^apps\/framework\/host\/(?!test\/)/.test(from));
    expect(ofHost.length).toBeGreaterThan(500);
    expect(cyclesOf(ofHost.map((each) => ({ ...each, isLoaded: true })))).toEqual([]);
  });

  test("the definitions of applications and features reach no feature, not even for a type", () => {
    const reached = new Set(["apps/framework/host/application.ts", "apps/framework/host/feature.ts"]);
    for (const file of reached) {
      for (const { from, to } of dependencies) if (from === file) reached.add(to);
    }
    expect(reached).toContain("apps/framework/host/ports/mailer.ts");
    expect([...reached].filter((file) => file.startsWith("apps/framework/host/features/"))).toEqual([]);
  });

  test.each([
    [
      "a node loads no development tool",
      /^apps\/framework\/host\/(?!tools\/|test\/)/,
      "apps/framework/host/tools/",
    ],
    [
      "the host's core knows no feature",
      /^apps\/framework\/host\/(node\/|ports\/|application-node|run-application)/,
      "apps/framework/host/features/",
    ],
    ["the history knows no feature", /^apps\/framework\/host\/history\//, "apps/framework/host/features/"],
    ["wire formats know no service", /^domain\/contract\/wire\//, "domain/contract/services/"],
  ])("%s", (_, importers, folder) => {
    const own = dependencies.filter(({ from }) => importers.test(from));
    expect(own.length).toBeGreaterThan(20);
    expect(own.filter(({ to }) => to.startsWith(folder))).toEqual([]);
  });

  test.each([
    ["apps/framework/host/application.ts", "apps/trading/feature.ts", false],
    ["apps/framework/testing/test/fuzz.thorough.test.ts", "domain/ticketing/ticketing-service.ts", false],
    ["apps/framework/testing/products.ts", "apps/examples/betting/application.ts", false],
    ["domain/accounts/statement/statement.ts", "domain/exchange/exchange-contract.ts", false],
    ["apps/theatre/page/screens.tsx", "apps/trading/client/index.ts", false],
    ["apps/trading/adapters/fix/acceptor.ts", "apps/trading/adapters/binance/exchange.ts", false],
    ["apps/trading/feature.ts", "apps/trading/adapters/fix/feature.ts", false],
    ["apps/trading/application.ts", "apps/exchange/application.ts", false],
    ["apps/examples/betting/main.ts", "apps/trading/feature.ts", false],
    ["domain/exchange/book.ts", "cluster/node/node.ts", false],
    ["cluster/raft/raft.ts", "cluster/log/batches/batch.ts", false],
    ["cluster/node/node.ts", "domain/accounts/index.ts", false],
    ["gateway/gateway.ts", "cluster/node/node.ts", false],
    ["loadtest/trading/gateway/http.ts", "apps/exchange/application.ts", false],
    ["apps/framework/host/application.ts", "apps/framework/tools/layers.ts", false],
    ["apps/exchange/application.ts", "apps/deprecated/cli/markets.ts", false],
    ["domain/exchange/exchange-service.ts", "domain/exchange/deprecated/orders.ts", false],
    ["apps/examples/atm/application.ts", "apps/examples/betting/application.ts", false],
    ["cluster/test/node.test.ts", "apps/framework/testing/until.ts", true],
    ["apps/coffee-shop/application.ts", "apps/trading/feature.ts", true],
    ["apps/trading/application.ts", "apps/trading/adapters/fix/feature.ts", true],
    ["apps/trading/adapters/fix/acceptor.ts", "domain/exchange/order-life.ts", true],
    ["apps/theatre/feature.ts", "apps/framework/host/feature.ts", true],
    ["apps/exchange/application.ts", "apps/theatre/feature.ts", true],
  ])("%s may use %s: %s", (from, to, isAllowed) => {
    expect(layerViolation({ from, to }) === undefined).toBe(isAllowed);
  });

  test("a cycle is found through any number of files, unless one step is for types", () => {
    const step = (from: string, to: string, isLoaded = true) => ({ from, to, isLoaded });
    expect(cyclesOf([step("a", "b"), step("b", "c"), step("c", "a")])).toEqual(["a > b > c > a"]);
    expect(cyclesOf([step("a", "b"), step("b", "c"), step("c", "a", false)])).toEqual([]);
  });
});

test("every built file that a plain script imports has a source", () => {
  const scripts = readdirSync("cluster/test").filter((name) => name.endsWith(".mjs"));
  const imported = scripts.flatMap((script) => {
    const text = readFileSync(join("cluster/test", script), "utf8");
    return Array.from(text.matchAll(/"\.\.\/dist\/(.+)\.js"/g), ([, path]) => ({
      script,
      source: `cluster/${path}.ts`,
    }));
  });
  expect(imported.length).toBeGreaterThan(0);
  expect(imported.filter(({ source }) => !existsSync(source))).toEqual([]);
});

test.each([
  ["domain/exchange/book.ts", `import { readFileSync } from "node:fs";`, "may not import node:fs"],
  ["cluster/raft/raft.ts", `import { open } from "lmdb";`, "may not import lmdb"],
  ["gateway/client/client.ts", `import { WebSocket } from "ws";`, "may not import ws"],
  ["domain/exchange/book.ts", `const now = Date.now();`, ":1: Date"],
  ["domain/exchange/book.ts", `const now = new Date();`, "Date"],
  ["domain/exchange/book.ts", `\n\nconst r = Math.random();`, ":3: Math.random"],
  ["domain/exchange/book.ts", `const r = Math.sin(1);`, "Math.sin"],
  ["domain/exchange/book.ts", `const r = 2 ** 0.5;`, "**"],
  ["domain/exchange/book.ts", `names.sort((a, b) => a.localeCompare(b));`, "localeCompare"],
  ["domain/exchange/book.ts", `for (const key in object) use(key);`, "for … in"],
  ["domain/exchange/book.ts", `setTimeout(f, 10);`, "setTimeout"],
  ["domain/exchange/book.ts", `const load = async () => 1;`, "async"],
  ["domain/exchange/book.ts", `const m = import("./other.ts");`, "import()"],
  ["cluster/raft/raft.ts", `const t = performance.now();`, "performance"],
  ["apps/examples/auction/auction-service.ts", `const now = Date.now();`, "Date"],
  ["apps/thing/thing-model.ts", `const load = async () => 1;`, "async"],
  ["apps/thing/thing-contract.ts", `import { hash } from "node:crypto";`, "may not import node:crypto"],
  ["apps/thing/thing-service.ts", `import { Node } from "@lockstep/cluster/node/node";`, "may not import"],
  ["cluster/state-machine/state-machine.ts", `crypto.getRandomValues(bytes);`, "crypto"],
])("%s may not hold %j", (path, source, complaint) => {
  expect(violations(path, source).join("\n")).toContain(complaint);
});

test("allowed code has no violations", () => {
  expect(
    violations("domain/exchange/book.ts", `import { a } from "../accounts/accounts.ts"; Math.floor(1);`),
  ).toEqual([]);
  expect(violations("cluster/node/node.ts", `import { setTimeout } from "node:timers"; Date.now();`)).toEqual(
    [],
  );
  expect(violations("apps/thing/main.ts", `Date.now();`)).toEqual([]);
  expect(
    violations(
      "apps/thing/thing-service.ts",
      `import type { Context } from "@lockstep/domain/contract/context"; import { a } from "./thing-model.ts";`,
    ),
  ).toEqual([]);
  expect(violations("apps/cli/main.ts", `import { Command } from "commander";`)).toEqual([]);
});

test("the way of a command passes at most 18 files, which have the functions that the manual names", () => {
  const manual = readFileSync("docs/internals/architecture.md", "utf8");
  const rows = [...manual.matchAll(/^\| \d? ?\| `(\S+\.ts)` \| (.*) \|$/gm)];
  const isKept = (file: string): boolean => layerOf(file)?.folders.some(existsSync) ?? true;
  const missing = rows
    .filter(([, file]) => isKept(file))
    .flatMap(([, file, there]) => {
      const source = readFileSync(file!, "utf8");
      const names = [...there!.matchAll(/`(\w+)`/g)].map(([, name]) => name);
      return names
        .filter((name) => !new RegExp(`\\b${name}\\(`).test(source))
        .map((name) => `${file}: ${name}`);
    });
  expect(missing).toEqual([]);
  expect(rows.length).toBeGreaterThan(10);
  expect(rows.length).toBeLessThanOrEqual(18);
});

test("the function of an effect may wait and read the clock, and the handler beside it may not", () => {
  const source = `import { defineService } from "@lockstep/host/service";
defineService({ effects: { Send: {
  async run() { await import("node:fs"); return Date.now(); },
  handle() { Math.random(); },
} } });`;
  expect(violations("apps/examples/pager/pager.ts", source)).toEqual([
    "apps/examples/pager/pager.ts:4: Math.random in code that is a function of the log",
  ]);
});
