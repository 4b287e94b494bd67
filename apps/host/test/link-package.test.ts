import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { repositoryRoot } from "../node/application-folder.ts";
import { publicModules } from "../tools/packaging/public-modules.ts";

test("in a clone, each public module lockstep/NAME is the file of @lockstep/NAME", () => {
  const clone = mkdtempSync(join(tmpdir(), "lockstep-link-"));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  mkdirSync(join(clone, "node_modules"));
  symlinkSync(join(repositoryRoot, "node_modules/@lockstep"), join(clone, "node_modules/@lockstep"));
  execFileSync(process.execPath, [join(repositoryRoot, "apps/host/link-package.mjs")], { cwd: clone });

  const require = createRequire(join(clone, "index.js"));
  const fileOf = (specifier: string): string | undefined => {
    try {
      return require.resolve(specifier);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ERR_PACKAGE_PATH_NOT_EXPORTED") return undefined;
      if ((error as NodeJS.ErrnoException).code === "MODULE_NOT_FOUND") return undefined; // A fork has deleted it.
      throw error;
    }
  };
  expect(fileOf("lockstep/host/service")).toContain(join("apps", "host"));
  expect(publicModules.map((name) => fileOf(`lockstep/${name}`))).toEqual(
    publicModules.map((name) => fileOf(`@lockstep/${name}`)),
  );
});
