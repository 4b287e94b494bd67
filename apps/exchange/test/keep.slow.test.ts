import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { CleanClone } from "../../host/test/clean-clone.ts";

// Each fork is made from the last commit, as docs/fork.md says.

const GIT = ["-c", "user.name=Fork", "-c", "user.email=fork@example.org"];

describe.each([
  {
    product: "trading",
    folder: "apps/trading",
    ask: "book BTC-USD",
    answer: "65010.00",
    lacks: /stripe|pdfkit|jsqr/,
  },
  {
    product: "theatre",
    folder: "apps/theatre",
    ask: "shows",
    answer: "on sale",
    lacks: /lightweight-charts|assemblyscript/,
  },
  {
    product: "framework",
    folder: "apps/examples/counter",
    ask: "ask total",
    answer: '"total":0',
    lacks: /stripe|assemblyscript/,
  },
])("npm run keep -- $product", ({ product, folder, ask, answer, lacks }) => {
  let fork: CleanClone;
  afterAll(() => fork.remove());
  const path = (file: string): string => join(fork.directory, file);
  const keep = (): Promise<string> => fork.run("npm", "run", "keep", "--", product);
  const commit = async (message: string): Promise<void> => {
    await fork.run("git", ...GIT, "commit", "--quiet", "-am", message);
  };

  test("deletes nothing while a file that it would delete is unknown to git", async () => {
    fork = await CleanClone.make();
    writeFileSync(path("apps/exchange/mine.ts"), "");
    await expect(keep()).rejects.toMatchObject({ stderr: expect.stringContaining("apps/exchange/mine.ts") });
    await fork.run("git", "clean", "--force", "apps/exchange/mine.ts");
    expect(await fork.run("git", "status", "--porcelain")).toBe("");
  });

  test("deletes the rest with its packages, and changes nothing the second time", async () => {
    await fork.run("git", "branch", "release");
    expect(await keep()).toContain("apps/exchange");
    expect(existsSync(path("apps/exchange"))).toBe(false);
    expect(readFileSync(path("package-lock.json"), "utf8")).not.toMatch(
      new RegExp(`node_modules/(${lacks.source})"`),
    );
    await commit("Keep");
    await keep();
    expect(await fork.run("git", "status", "--porcelain")).toBe("");
  });

  test("leaves a project that passes its tests", async () => {
    expect(await fork.run("npm", "test")).toMatch(/Test Files .*\d+ passed/);
  });

  test("leaves an application that starts, and that the CLI talks to", async () => {
    await fork.run("npm", "run", "build");
    await fork.startNodes("", `${folder}/dist/main.js`);
    expect(await fork.run("npm", "run", "lockstep", "--", ...ask.split(" "))).toContain(answer);
    expect(await (await fetch(fork.url)).text()).toContain("/assets/");
    await fork.stopNodes();
  });

  test("gives the same files for the same release, so that a later one merges without conflicts", async () => {
    await fork.run("git", "read-tree", "-u", "--reset", "release");
    await keep();
    await fork.run("git", "add", "-A");
    expect(await fork.run("git", "status", "--porcelain")).toBe("");
  });
});
