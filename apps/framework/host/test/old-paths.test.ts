import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { repositoryRoot as byOldPath } from "@lockstep/host/application-folder";
import { repositoryRoot } from "../node/application-folder.ts";

test("in a clone, the compiler, Vitest and Node find a moved module by its old path", () => {
  expect(byOldPath).toBe(repositoryRoot);
  const program = `import("@lockstep/host/application-folder").then((old) => console.log(old.repositoryRoot))`;
  const printed = execFileSync(process.execPath, ["-e", program], { cwd: repositoryRoot, encoding: "utf8" });
  expect(printed.trim()).toBe(repositoryRoot);
});
