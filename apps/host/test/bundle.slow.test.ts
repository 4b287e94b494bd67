import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { repositoryRoot } from "../node/application-folder.ts";

// The slow tier's setup has made the bundle.

afterEach(stopProcesses);

const urlOf = (path: string): string => JSON.stringify(pathToFileURL(join(repositoryRoot, path)));
const RUNNER = urlOf("apps/host/dist/run-application.js");
const IS_FROM_FILE = `(await importBundled(${RUNNER})).runApplication === (await import(${RUNNER})).runApplication`;

/** Runs statements in a new process, and returns what they print. */
async function outputOf(statements: string, ...nodeFlags: string[]): Promise<string> {
  const script = join(makeDirectory(), "script.mjs");
  const loader = urlOf("apps/host/dist/node/bundle/bundle.js");
  const names = "bytecodePath, compileChunk, importBundled, openBundle";
  writeFileSync(script, `import { ${names} } from ${loader};\n${statements}`);
  const { stdout, stderr } = await new Program(script, [], { nodeFlags }).ended;
  return (stdout + stderr).trim();
}

test("a program loads the bundle, and V8 accepts all of its bytecode", async () => {
  const output = await outputOf(`
    const { Archive } = await import(${urlOf("apps/host/dist/node/bundle/archive.js")});
    const [{ chunks, index }, bytecode] = [openBundle(), new Archive(bytecodePath())];
    const scripts = index.chunks.map((name) => compileChunk(name, chunks.part(name), bytecode.part(name)));
    console.log(${IS_FROM_FILE}, new Set(scripts.map((script) => script.cachedDataRejected)));`);
  expect(output).toBe("false Set(1) { false }");
});

test.for(["apps/host/dist/application.js", "node_modules/fastify/fastify.js"])(
  "a program loads the files once %s has changed",
  async (path) => {
    const output = await outputOf(`
      import fs from "node:fs";
      import { syncBuiltinESMExports } from "node:module";
      const { statSync } = fs; // Other tests use the real files.
      fs.statSync = (path, options) =>
        Object.assign(statSync(path, options), String(path).endsWith("${path}") && { mtimeMs: 1 });
      syncBuiltinESMExports();
      console.log(${IS_FROM_FILE});`);
    expect(output).toBe("true");
  },
);

test("a program with a preloaded module loads the files, which its hooks expect", async () => {
  expect(await outputOf(`console.log(${IS_FROM_FILE});`, "--import=node:os")).toBe("true");
});

test("a thread whose first module is not in the bundle loads all from files", async () => {
  const first = `await importBundled(${urlOf("apps/host/dist/node/start-error.js")});`;
  expect(await outputOf(`${first} console.log(${IS_FROM_FILE});`)).toBe("true");
});

test("a stack trace names the same source line as source maps do", async () => {
  const statements = `
    const { application } = await importBundled(${urlOf("apps/testing/dist/application.js")});
    try {
      application.services()[0].loadSnapshot(undefined);
    } catch (error) {
      console.log(error.stack.match(/\\/[^ ]+\\.ts:\\d+/)[0]);
    }`;
  const mapped = await outputOf(statements, "--enable-source-maps", "--import=node:os");
  expect(mapped).toMatch(/^\/\S+\.ts:\d+$/);
  expect(await outputOf(statements)).toBe(mapped);
});
