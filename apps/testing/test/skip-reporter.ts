import type { Reporter, TestModule } from "vitest/node";

/** Tests that may skip on a machine with all tools, by what they lack. */
const MAY_SKIP: readonly RegExp[] = [
  // Data beside the checkout.
  /(\/lobster|\/import|\/history-import|\/released-data)\.slow\.test\.ts$|\/ticketing-halls\.test\.ts$/,
  // Rights to mount, to trace or to make namespaces, and a second disk.
  /(\/log-process|\/history-full-disk|\/crash-images)\.slow\.test\.ts$|\/log-archive\.test\.ts$/,
];
/** Tests that only stand in for absent test data of other projects, and skip when it is there. */
const STAND_IN = /^skipped: set \w+_TESTDATA/;

/** Fails a run in which a test was skipped: a missing tool must not pass for a green test. */
export class SkipReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const skipped = modules
      .filter(({ moduleId }) => !MAY_SKIP.some((file) => file.test(moduleId)))
      .flatMap((module) => [...module.children.allTests("skipped")])
      .filter(({ name }) => !STAND_IN.test(name));
    for (const { module, fullName } of skipped) {
      console.error(`must not skip: ${module.moduleId}: ${fullName}`);
    }
    if (skipped.length > 0) process.exitCode = 1;
  }
}
