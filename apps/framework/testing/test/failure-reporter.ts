import { appendFileSync } from "node:fs";
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import type { Reporter, SerializedError, TestModule } from "vitest/node";

const ERROR_CHARACTERS_MAX = 500;

/** Notes each failed test, hook and file, and each unhandled error. */
export class FailureReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    for (const module of modules) {
      const file = relative(".", module.moduleId);
      for (const suite of [module, ...module.children.allSuites()]) {
        for (const error of suite.errors()) noteFailure(`${file}: ${textOf(error)}`);
      }
      for (const test of module.children.allTests("failed")) {
        const [error] = test.result().errors ?? [];
        const line = error?.stacks?.find((frame) => frame.file === module.moduleId)?.line ?? "";
        noteFailure(`${file}:${line} ${test.fullName}: ${error === undefined ? "" : textOf(error)}`);
      }
    }
    for (const error of unhandled) {
      noteFailure(`unhandled in ${String(error["VITEST_TEST_PATH"])}: ${textOf(error)}`);
    }
  }
}

/** Adds a line to the file `TEST_FAILURES`, which `.ci/run` prints last: a CI server may keep only the end of a log. */
export function noteFailure(text: string): void {
  const path = process.env["TEST_FAILURES"];
  if (path) appendFileSync(path, `${stripVTControlCharacters(text).replaceAll(/\s+/g, " ")}\n`);
}

/** An assertion's message abbreviates the actual value, and a failed command's ends with the cause. */
function textOf({ message, actual }: SerializedError): string {
  const text =
    typeof actual === "string" && actual !== "undefined" ? `${message}; got ${actual}` : String(message);
  const half = ERROR_CHARACTERS_MAX / 2;
  return text.length <= ERROR_CHARACTERS_MAX ? text : `${text.slice(0, half)} … ${text.slice(-half)}`;
}
