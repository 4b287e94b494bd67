import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { optionsOf, type Plan, planOf } from "../../apps/framework/tools/fork/plan.ts";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";
import { withoutNames } from "../../apps/framework/tools/fork/sources.ts";
import { isInside, layerOf, layers, options, products } from "../../apps/framework/tools/layers.ts";
import { violations } from "./architecture-rules.ts";
import { cyclesOf, importedInternals, isManifest, layerViolation, readDependencies } from "./import-graph.ts";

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

test("whatever replays a stored log compares it with what was recorded", () => {
  const importsReplay = /import \{[^}]*\breplay\b[^}]*\} from "[^"]*\/replay(\.ts)?"/;
  expect(files.filter((path) => importsReplay.test(readFileSync(path, "utf8"))).sort()).toEqual([
    "apps/framework/testing/variants/repeated.ts", // It compares with the scenario's first run.
    "cluster/consistency/replay-comparison.ts",
    "cluster/node/node-recovery.ts", // NodeAnswers gives each of its batches to the comparison.
    "cluster/state-machine/retired-past.ts", // It only asks whether the replay halts.
  ]);
});

test("no other code applies commands; every-replay.slow.test.ts runs a changed build through each way", () => {
  const applying = files.filter(
    (path) => !path.includes("/testing/") && /[mM]achine\.apply\(/.test(readFileSync(path, "utf8")),
  );
  expect(applying.sort()).toEqual([
    // These two run the draft, which is meant to differ, beside a compared replay.
    "apps/framework/host/tools/backtest/activation.ts",
    "apps/framework/host/tools/backtest/backtest.ts",
    "cluster/consistency/batch-outputs.ts", // It only locates a difference between members.
    "cluster/state-machine/applier.ts", // The members compare its digests.
    "cluster/state-machine/replay.ts",
  ]);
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

  test.each(Object.keys(products))("no choice of keep %s leaves an import of a deleted file", (product) => {
    const plans = plansOf(product);
    expect(plans.length).toBeGreaterThanOrEqual(4);
    const imports = dependencies.filter(({ from }) => !isManifest(from));
    const paths = [...new Set(imports.flatMap(({ from, to }) => [from, to]))];
    for (const { without, gone } of plans) {
      const folders = gone.flatMap((layer) => layer.folders);
      const endings = without.flatMap((option) => options[option].ending ?? []);
      const deleted = new Set(
        paths.filter(
          (path) =>
            folders.some((folder) => isInside(path, folder)) ||
            endings.some((ending) => path.endsWith(ending)),
        ),
      );
      const broken = imports
        .filter(({ from, to }) => deleted.has(to) && !deleted.has(from))
        .filter(({ from, to }) => !layerOf(to)?.listed?.files.includes(from));
      expect(broken, `without ${without.join()}`).toEqual([]);
    }
  });

  test("the files that list an optional layer neither import nor use it once keep has edited them", () => {
    const left = layers.flatMap((layer) => {
      const { names = [], files: listing = [] } = layer.listed ?? {};
      return listing.filter(existsSync).flatMap((file) => {
        const edited = withoutNames(readFileSync(file, "utf8"), names);
        const imported = readDependencies([file], () => edited).filter(({ to }) => layerOf(to) === layer);
        const code = edited.replaceAll(/"[^"\n]*"|`[^`]*`|\/\/.*|\/\*[^]*?\*\//g, "");
        const used = names.filter((name) => new RegExp(`\\b${name}\\b`).test(code));
        return [...imported.map(({ to }) => to), ...used].map((each) => `${file}: ${each}`);
      });
    });
    expect(left).toEqual([]);
  });

  test("no other layer imports a library that goes with an optional one", () => {
    const owners = layers.filter(({ libraries, folders }) => libraries && existsSync(folders[0]));
    const strays = repositoryFiles(".", "*.ts", "*.tsx").flatMap((file) => {
      const others = owners.filter((layer) => layer !== layerOf(file)).flatMap((layer) => layer.libraries!);
      const source = others.length === 0 ? "" : readFileSync(file, "utf8");
      return others
        .filter((name) => new RegExp(`(from |\\()"${name}["/]`).test(source))
        .map((name) => `${file}: ${name}`);
    });
    expect(strays).toEqual([]);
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
    expect(listed.length).toBeLessThanOrEqual(26);
  });

  test("one file adds legacy/ to each service, and no rule loads any", () => {
    const services = Object.values(products).flatMap((product) => product.services);
    const folders = ["domain/bank", ...services.map(({ versions }) => dirname(versions))];
    const isRule = (path: string): boolean =>
      folders.some((folder) => isInside(path, folder)) &&
      !/\/(legacy|test)\//.test(path) &&
      !services.some(({ legacyUser }) => legacyUser === path);
    expect(
      dependencies.filter(({ from, to, isLoaded }) => isLoaded && to.includes("/legacy/") && isRule(from)),
    ).toEqual([]);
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
    ["apps/examples/atm/application.ts", "apps/examples/betting/application.ts", false],
    ["apps/framework/host/test/node.test.ts", "apps/framework/host/features/bank/sepa.ts", false],
    ["loadtest/trading/gateway/ws.ts", "loadtest/trading/fix/fix.ts", false],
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

/** Lists every combination of options that `keep` accepts. */
function plansOf(product: string): Plan[] {
  const subsets = optionsOf(product).reduce<string[][]>(
    (all, option) => [...all, ...all.map((each) => [...each, option])],
    [[]],
  );
  return subsets.flatMap((without) => {
    try {
      return planOf(product, without);
    } catch (error) {
      if ((error as { code?: string }).code === "STILL_USED") return [];
      throw error;
    }
  });
}

test("every test that npm run test:product names exists", () => {
  const named = Object.values(products).flatMap(({ application, tests }) =>
    existsSync(application) ? tests : [],
  );
  expect(named.length).toBeGreaterThan(0);
  // A pattern is for the tests that a fork adds.
  expect(named.filter((path) => !existsSync(path.includes("*") ? dirname(path) : path))).toEqual([]);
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
  ["domain/exchange/book.ts", `const day = Temporal.Now.plainDateISO();`, "Temporal.Now"],
  ["domain/exchange/book.ts", `day.toZonedDateTime("Europe/Berlin");`, "toZonedDateTime"],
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
  const manual = readFileSync("cluster/README.md", "utf8")
    .split("\n## A command through the code\n")[1]
    .split("\n## ")[0];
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
