import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { planAliases } from "@lockstep/host/tools/packaging/aliases";
import { movedModules } from "@lockstep/host/tools/packaging/moved-modules";
import { releasedSurface } from "@lockstep/host/tools/packaging/releases";
import { readSurface } from "@lockstep/host/tools/packaging/surface";
import { WorkFolder } from "../../host/test/work-folder.ts";

// What a newcomer does in the first minutes, with the packed packages. CI runs it for every commit, so nothing skips.

const TSC = join(repositoryRoot, "node_modules/.bin/tsc");
const TSC_OPTIONS = "--noEmit --strict --ignoreConfig --target es2023 --module nodenext --types node".split(
  " ",
);
/** Parts whose modules can be imported without starting a program. */
const LIBRARY = /^(domain|gateway|host|test-kit|web)\/(?!.*(main|worker|thread|process)$)/;

const folder = new WorkFolder();
Object.assign(folder.env, { npm_config_prefer_offline: "true", npm_config_update_notifier: "false" });
afterAll(() => folder.remove());

const write = (path: string, text: string): void => writeFileSync(join(folder.directory, path), text);

beforeAll(async () => {
  const packages = [await folder.pack("@lockstep/client"), await folder.pack()];
  write("package.json", '{ "type": "module" }');
  await folder.run("npm", "install", "@types/node@20.19.43", ...packages);
  mkdirSync(join(folder.directory, "alone"));
  write("alone/package.json", '{ "type": "module" }');
  await folder.runIn("alone", "npm", "install", `.${packages[0]}`);
});

test("every export of every release that is not listed as gone can be imported, and has a type", async () => {
  const released = releasedSurface();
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

  const program = readFileSync(join(repositoryRoot, "apps/client/examples/first-steps.ts"), "utf8");
  write("alone/first-steps.js", program);
  expect(await folder.runIn("alone", process.execPath, "first-steps.js")).toContain("best offer");
  write("alone/first-steps.ts", program);
  await folder.runIn("alone", TSC, ...TSC_OPTIONS, "first-steps.ts");
});

test("a module that no release had, and that the manual does not list, cannot be imported", async () => {
  write("inner.js", 'await import("lockstep/host/features"); await import("lockstep/host/forms/units");');
  await expect(folder.run(process.execPath, "inner.js")).rejects.toMatchObject({
    stderr: expect.stringMatching(/ERR_MODULE_NOT_FOUND[^]*forms\/units/),
  });
});

test("a new project has no payment, PDF or wallet library, and is built, starts, and answers", async () => {
  await folder.run("npx", "lockstep", "create", "tally");
  const isIn = (project: string) => (name: string) =>
    existsSync(join(folder.directory, project, "node_modules", name));
  const libraries = ["stripe", "pdfkit", "passkit-generator"];
  expect([libraries.filter(isIn("")), libraries.filter(isIn("tally"))]).toEqual([libraries, []]);
  await folder.runIn("tally", "npm", "run", "build");
  await folder.startNodes("tally", "dist/main.js");
  expect(await folder.runIn("tally", "npx", "lockstep", "send", "add", '{"amount":5}')).toContain(
    '{"total":5}',
  );
  await folder.stopNodes();
});

test("that project simulates its own service", async () => {
  const printed = await folder.runIn(
    "tally",
    "npm",
    "run",
    "simulate",
    "--",
    "--seeds",
    "2",
    "--threads",
    "1",
  );
  expect(printed).toMatch(/^services: 1 seeds.* requests with a reply/m);
  expect(printed).toMatch(/^clients: 1 seeds.* calls applied/m);
});
