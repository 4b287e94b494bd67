import { mkdtempSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { Archive, writeArchive } from "../node/bundle/archive.ts";
import { chunkFunction } from "../tools/bundle/chunk-function.ts";

describe("a chunk as a function", () => {
  const library = { default: "the default", one: 1, two: 2 };
  const run = (code: string): Promise<Record<string, unknown>> =>
    runInThisContext(chunkFunction(code, "file:///chunks"))(async () => library);

  test.for([
    [
      'import { one, two as b } from "./a.js";\nconst c = one + b;\nexport { c as sum, one };',
      { sum: 3, one: 1 },
    ],
    ['import a, * as all from "./a.js";\nconst b = all.two;\nexport { a, b };', { a: "the default", b: 2 }],
    ['#!/usr/bin/env node\nimport "./a.js";\nexport {};\n', {}],
    ['export { two as b } from "./a.js";', { b: 2 }],
    ['export * from "./a.js";', { one: 1, two: 2 }],
    ["export default [1].concat(2);", { default: [1, 2] }],
    [
      'const { one } = await import("./a.js");\nconst { url } = import.meta;\nexport { one, url };',
      { one: 1, url: "file:///chunks" },
    ],
  ] as const)("has the exports of the module %j", async ([code, exports]) => {
    expect(await run(code)).toMatchObject(exports);
  });

  test("leaves alone text that looks like imports and exports", async () => {
    const text = 'é😀\nimport { a } from "b";\nexport { a };\nimport("c")';
    expect(await run(`const text = \`${text}\`;\nexport { text };`)).toEqual({ text });
  });

  test("keeps the number of each line", async () => {
    const code = 'import { one } from "./a.js";\nexport { two } from "./a.js";\nthrow new Error(one);';
    await expect(run(code)).rejects.toMatchObject({ stack: expect.stringMatching(/^Error: 1\n.*:3:\d+/) });
  });

  test("cannot export a variable, whose importers would keep its first value", () => {
    expect(() => run("let count = 0;\nexport { count };")).toThrow(
      "count is exported, but is not a constant",
    );
  });
});

describe("an archive", () => {
  const archiveOf = (
    text: string,
    path = join(mkdtempSync(join(tmpdir(), "archive-")), "chunks"),
  ): string => {
    writeArchive(
      path,
      new Map([
        ["empty", Buffer.alloc(0)],
        ["code", Buffer.from(text)],
      ]),
    );
    return path;
  };

  test("keeps its parts for a reader when a build replaces it", () => {
    const path = archiveOf("old");
    const reader = new Archive(path);
    archiveOf("newer", path);
    expect([reader, new Archive(path)].map((each) => String(each.part("code")))).toEqual(["old", "newer"]);
    expect(reader.part("constructor")).toBeUndefined();
  });

  test("that is truncated says how to repair it", () => {
    const path = archiveOf("code");
    truncateSync(path, 10);
    expect(() => new Archive(path)).toThrow("delete that folder");
  });
});
