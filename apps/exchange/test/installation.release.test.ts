import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { planAliases } from "@lockstep/host/tools/packaging/aliases";
import { movedModules } from "@lockstep/host/tools/packaging/moved-modules";
import { oldPaths } from "@lockstep/host/tools/packaging/releases";
import { readSurface } from "@lockstep/host/tools/packaging/surface";
import { WorkFolder } from "../../host/test/work-folder.ts";

// What a newcomer does in the first minutes, with the packed packages.

const TSC = join(repositoryRoot, "node_modules/.bin/tsc");
const TSC_OPTIONS = "--noEmit --strict --ignoreConfig --target es2023 --module nodenext --types node".split(
  " ",
);
/** Parts whose modules can be imported without starting a program. */
const LIBRARY = /^(domain|gateway|host|test-kit|web)\/(?!ui\/|.*(main|worker|thread|process)$)/;

const folder = new WorkFolder();
afterAll(() => folder.remove());

const write = (path: string, text: string): void => writeFileSync(join(folder.directory, path), text);

beforeAll(async () => {
  const client = await folder.pack("@lockstep/client");
  await folder.install();
  await folder.run("npm", "pkg", "set", "type=module");
  await folder.run("npm", "install", "@types/node@20.19.43", client);
  mkdirSync(join(folder.directory, "alone"));
  write("alone/package.json", '{ "type": "module" }');
  await folder.runIn("alone", "npm", "install", `.${client}`);
});

test("every export of every release that is not listed as gone can be imported, and has a type", async () => {
  const released = oldPaths();
  const { aliases, gone } = planAliases(released, readSurface(repositoryRoot), movedModules);
  const kept = [...released].flatMap(([module, exports]) => {
    const names = [...exports].filter(([name]) => !gone.includes(`${module}#${name}`));
    return gone.includes(module) ? [] : [{ module, names }];
  });
  const values = kept
    .filter(({ module, names }) => LIBRARY.test(module) && names.length > 0)
    .map(({ module, names }) => [module, names.filter(([, kind]) => kind === "value").map(([name]) => name)]);
  expect(values.length).toBeGreaterThan(600);
  // Some modules of the test kit run the clone's examples, which no package has had in compiled form.
  const examples = readdirSync(join(repositoryRoot, "apps/examples"));
  write(
    "values.js",
    `for (const [module, names] of ${JSON.stringify(values)}) {
      const exports = await import("lockstep/" + module).catch((error) => {
        if (!${JSON.stringify(examples)}.some((name) => error.url?.includes("/dist/" + name + "/"))) throw error;
      });
      if (exports === undefined) continue;
      for (const name of names) if (exports[name] === undefined) console.log("missing:", module, name);
    }`,
  );
  expect(await folder.run(process.execPath, "values.js")).toBe("");

  const aliased = kept.filter(({ module }) => aliases.some((alias) => alias.module === module));
  const imports = aliased.map(({ module, names }, at) => {
    const list = names.map(([name]) => `${name} as ${name}_${at}`).join(", ");
    return `import type { ${list} } from "lockstep/${module}";`;
  });
  write("types.ts", imports.join("\n"));
  const errors = await folder
    .run(TSC, ...TSC_OPTIONS, "types.ts")
    .catch(({ stdout }: { stdout: string }) => stdout);
  // Declarations of some libraries need types that the package does not install.
  const isOwn = (line: string): boolean =>
    /^(types\.ts|error)|lockstep\/dist\/.*Cannot find module '(\.|lockstep)/.test(line) ||
    aliased.some(({ module }) => line.includes(`lockstep/dist/public/${module}.d.ts(`));
  expect(errors.split("\n").filter(isOwn)).toEqual([]);
});

test("a program for an earlier release encodes and decodes an order, and recognises an error by its class", async () => {
  write(
    "earlier.js",
    `import { CancelOrderDecoder, CancelOrderEncoder, validateExchangeRequest } from "lockstep/domain/exchange/exchange-messages";
    import { MessageBuffer } from "lockstep/domain/contract/message-buffer";
    import { applicationFolder, NotCompiledError, UnknownApplicationError } from "lockstep/host/application-folder";
    const buffer = new MessageBuffer();
    new CancelOrderEncoder().claim(buffer).set({ accountId: 7, orderId: 9 });
    console.log(new CancelOrderDecoder().wrap(buffer.view, 0).orderId, validateExchangeRequest(buffer.view, 0, buffer.copy().length));
    try { applicationFolder("none"); } catch (error) { console.log(error instanceof UnknownApplicationError, error instanceof NotCompiledError); }`,
  );
  expect(await folder.run(process.execPath, "earlier.js")).toBe("9 undefined\ntrue false\n");
});

test("the quickstart works on three nodes, and so does the first program of the client with nothing but its package", async () => {
  const reader = await PageRunner.in(folder);
  onTestFinished(() => reader.stop());
  const page = readFileSync("docs/getting-started/first-steps.md", "utf8");
  // The page names these two replacements for the package.
  await reader.follow(
    page.replace("\nnpm start\n", "\nnpx lockstep start\n").replace("npm run -s lockstep --", "npx lockstep"),
  );
  await reader.type(/^buy it with: (.+)$/m.exec(reader.transcript)![1]!);
  for (const text of ['"status":"filled"', "filled, 0.10 executed", "state hash"]) {
    expect(reader.transcript).toContain(text);
  }
  expect(reader.transcript).toContain("  npx lockstep book BTC-USD\n");
  const url = folder.env["LOCKSTEP_URL"]!.split(",")[1]!; // The page has killed node 1.
  const script = /src="(\/assets\/[^"]+\.js)"/.exec(await (await fetch(url)).text())![1]!;
  expect((await fetch(url + script)).status).toBe(200);

  const program = readFileSync(join(repositoryRoot, "apps/client/examples/first-steps.ts"), "utf8");
  write("alone/first-steps.js", program);
  expect(await folder.runIn("alone", process.execPath, "first-steps.js")).toContain("best offer");
  write("alone/first-steps.ts", program);
  await folder.runIn("alone", TSC, ...TSC_OPTIONS, "first-steps.ts");
});

test("npx lockstep replay of the quickstart ends in the same state with each choice of --core", async () => {
  const stateHashWith = async (core: string): Promise<string> =>
    /^state hash .*/m.exec(await folder.run("npx", "lockstep", "replay", "--core", core))![0];
  const plain = await stateHashWith("none");
  expect([await stateHashWith("javascript"), await stateHashWith("webassembly")]).toEqual([plain, plain]);
});

test("npx lockstep start --partitions 2 runs two logs, with markets in each and one gateway in front", async () => {
  const printed = await folder.startNodes(
    "",
    "node_modules/lockstep/dist/cli/main.js",
    "start",
    "--partitions",
    "2",
  );
  expect(printed).toContain("2 partitions are ready");
  const answer = await fetch(`${folder.url}/v1/exchange/markets`, { headers: { "x-lockstep-key": "dev" } });
  const { markets } = (await answer.json()) as { markets: readonly { marketId: number }[] };
  const partitions = new Set(markets.map(({ marketId }) => Math.ceil(marketId / 100)));
  expect([...partitions].toSorted((a, b) => a - b)).toEqual([1, 2]);
  await folder.stopNodes();
});

test("a module that no release had, and that the manual does not list, cannot be imported", async () => {
  write("inner.js", 'await import("lockstep/host/features"); await import("lockstep/host/forms/units");');
  await expect(folder.run(process.execPath, "inner.js")).rejects.toMatchObject({
    stderr: expect.stringMatching(/ERR_MODULE_NOT_FOUND[^]*forms\/units/),
  });
});

test("the package's modules and their types are found in every way that ESM has", async () => {
  const modules = [
    ".",
    "client",
    "testing",
    "domain/contract/context",
    "host/run-application",
    "test-kit/test-kit",
  ];
  expect(
    await folder.run("npx", "--yes", "publint@0.3.25", "node_modules/lockstep", "--pack", "false"),
  ).toContain("All good!");
  // The judge searches all files for each import, so it gets only those that these modules can lead to.
  const entries = modules.map((module) => `dist/public/${module === "." ? "index" : module}.*`).join(" ");
  const files = `package.json ${entries} $(find dist -name '*.d.ts' ! -path 'dist/public/*')`;
  await folder.runIn(
    "node_modules/lockstep",
    "sh",
    "-c",
    `tar czf ../../types.tgz --transform s,^,package/, ${files}`,
  );
  const judge = ["@arethetypeswrong/cli@0.18.5", "types.tgz", "--profile", "esm-only"];
  expect(await folder.run("npx", "--yes", ...judge, "--entrypoints", ...modules)).toContain("🟢 (ESM)");
});

test("a stack names lines of the sources", async () => {
  const program = `
    import { defineContract } from "lockstep/domain/contract/define-contract";
    try { defineContract({ name: "A B" }); } catch (error) { console.log(error.stack); }`;
  write("program.mjs", program);
  expect(await folder.run(process.execPath, "--enable-source-maps", "program.mjs")).toMatch(
    /lockstep\/dist\/domain\/contract\/\S+\.ts:\d+/,
  );
});
