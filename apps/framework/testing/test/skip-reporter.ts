import { existsSync } from "node:fs";
import { relative } from "node:path";
import type { Reporter, TestCase, TestModule, Vitest } from "vitest/node";
import { externalData } from "../external-data.ts";
import { noteFailure } from "./failure-reporter.ts";

/** Words in the reason or the name of a test that is skipped because its external data is absent. */
const NO_DATA = /no test data in (\S+): see/;
/** Tests that need the right to mount, to trace or to make namespaces, or a second disk. */
const NEEDS_RIGHTS = /\/(log-process|history-full-disk|crash-images|log-archive)\.[\w.]+$/;
/** Tests that need an account at an outside service, which CI has not. */
const NEEDS_ACCOUNT = /-test-mode\.release\.test\.ts$/;

/** Lists the skipped tests, and fails the run unless each has an excuse: a missing tool must not pass for a green test. */
export class SkipReporter implements Reporter {
  /** A run that picks tests by name skips the others on purpose. */
  private picksByName = false;

  onInit({ config }: Vitest): void {
    this.picksByName = config.testNamePattern !== undefined;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    if (this.picksByName) return;
    for (const test of modules.flatMap((module) => [...module.children.allTests("skipped")])) {
      const excuse = excuseOf(test);
      const verdict = excuse === undefined ? "must not skip" : `skipped, ${excuse}`;
      const line = `${verdict}: ${relative(".", test.module.moduleId)}: ${test.fullName}`;
      console.log(line);
      if (excuse !== undefined) continue;
      noteFailure(line);
      process.exitCode = 1;
    }
  }
}

function excuseOf(test: TestCase): string | undefined {
  if (NEEDS_RIGHTS.test(test.module.moduleId)) return "for lack of rights";
  if (NEEDS_ACCOUNT.test(test.module.moduleId)) {
    return "for lack of a key";
  }
  const result = test.result();
  const [, path] = NO_DATA.exec(`${test.fullName} ${result.state === "skipped" ? result.note : ""}`) ?? [];
  if (path === undefined) return undefined;
  // If the folder is there, the test has looked in the wrong place.
  const folder = externalData(relative(externalData(""), path).split("/")[0]!);
  return existsSync(folder) ? undefined : `without ${folder}`;
}
