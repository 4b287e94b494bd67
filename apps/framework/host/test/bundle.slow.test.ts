import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { repositoryRoot } from "../node/application-folder.ts";
import { currentBundle } from "../node/loading/bundle.ts";

// The slow tier's setup has made the bundle.

afterEach(stopProcesses);

const urlOf = (path: string): string => JSON.stringify(pathToFileURL(join(repositoryRoot, path)));
const APPLICATION = urlOf("apps/framework/testing/dist/application.js");
const PRINT_SOURCE = `console.log(prepareImports(${APPLICATION})[0].includes("/.bundle/") ? "bundle" : "files");`;

/** Runs statements in a new process, and returns what they print. */
async function outputOf(statements: string, ...nodeFlags: string[]): Promise<string> {
  const script = join(makeDirectory(), "script.mjs");
  writeFileSync(
    script,
    `import { prepareImports } from ${urlOf("apps/framework/host/dist/launch.js")};\n${statements}`,
  );
  const { stdout, stderr } = await new Program(script, [], { nodeFlags }).ended;
  return (stdout + stderr).trim();
}

test.for(["apps/framework/host/dist/application.js", "node_modules/fastify/fastify.js"])(
  "a program loads the bundle until %s has changed",
  async (path) => {
    const output = await outputOf(`
      import fs from "node:fs";
      import { syncBuiltinESMExports } from "node:module";
      ${PRINT_SOURCE}
      const { readFileSync } = fs; // Other tests use the real files.
      fs.readFileSync = (path, options) => (String(path).endsWith("${path}") ? "changed" : readFileSync(path, options));
      syncBuiltinESMExports();
      ${PRINT_SOURCE}`);
    expect(output).toBe("bundle\nfiles");
  },
);

test("a program with a preloaded module loads the files, which its hooks expect", async () => {
  expect(await outputOf(PRINT_SOURCE, "--import=node:os")).toBe("files");
});

test("a program loads all modules from their files if the bundle lacks one of them", async () => {
  const modules = `[${APPLICATION},${urlOf("apps/framework/host/dist/node/start-error.js")}]`;
  expect(await outputOf(`console.log(JSON.stringify(prepareImports(...${modules})));`)).toBe(modules);
});

test("import.meta and a stack trace name the same file and source line as without the bundle", async () => {
  const statements = `
    const { application } = await import(prepareImports(${APPLICATION})[0]);
    try {
      application.services()[0].loadSnapshot(undefined);
    } catch (error) {
      console.log(application.module, error.stack.match(/\\/[^ ]+\\.ts:\\d+/)[0]);
    }`;
  const fromFiles = await outputOf(statements, "--enable-source-maps", "--import=node:os");
  expect(fromFiles).toMatch(/^file:\S+ \/\S+\.ts:\d+$/);
  expect(await outputOf(statements, "--enable-source-maps")).toBe(fromFiles);
});

test("a node has written its compile cache by the time it is ready, so that a restart after kill -9 has it", async () => {
  const cache = makeDirectory();
  const args = ["--node", "1", "--data", makeDirectory(), "--port", "0", "--client-port", "0"];
  const node = new Program("apps/framework/testing/dist/main.js", args, {
    environment: { NODE_COMPILE_CACHE: cache },
  });
  await node.prints(/Ctrl-C/);
  await node.kill();
  expect(readdirSync(cache, { recursive: true }).length).toBeGreaterThan(20);
});

test("the chunks of a start have one application at most, because a dynamic import runs all of its chunk", () => {
  const bundle = currentBundle()!;
  const sources = readdirSync(bundle)
    .filter((name) => /^start-.*\.map$/.test(name))
    .flatMap(
      (name) => (JSON.parse(readFileSync(join(bundle, name), "utf8")) as { sources: string[] }).sources,
    );
  const applications = sources.filter((path) => /(?<!\/host)\/application\.ts$/.test(path));
  expect(sources.length).toBeGreaterThan(100);
  expect(applications.slice(1)).toEqual([]);
});
