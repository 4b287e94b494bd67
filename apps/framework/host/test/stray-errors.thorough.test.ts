import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const compiled = (path: string): string =>
  JSON.stringify(new URL(`../../../../${path}`, import.meta.url).href);

/** Runs code as an effect's function would run, in a process of its own: the test runner catches errors itself. */
function runContained(code: string, afterwards = ""): { status: number | null; stdout: string } {
  const program = `
    import { EventEmitter } from "node:events";
    import { assert } from ${compiled("cluster/dist/assert.js")};
    import { afterClients } from ${compiled("cluster/dist/client/turn-end.js")};
    import { StrayErrors } from ${compiled("apps/framework/host/dist/features/effects/stray-errors.js")};
    const fail = () => { throw new Error("boom"); };
    new StrayErrors().contain(0, (error) => console.log(error.message), () => { ${code} });
    ${afterwards}`;
  const { status, stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", program], {
    encoding: "utf8",
  });
  return { status, stdout };
}

test.each([
  ["an exception in a timer", "setTimeout(fail)"],
  [
    "an error event without a listener",
    'process.nextTick(() => new EventEmitter().emit("error", new Error("boom")))',
  ],
  ["a promise that nobody awaits", "void Promise.resolve().then(fail)"],
])("%s reaches the effect, and the process goes on", (_name, code) => {
  expect(runContained(code)).toEqual({ status: 0, stdout: "boom\n" });
});

test.each([
  ["an error of other code", "setTimeout(fail, 1)", "setTimeout(fail, 2)"],
  ["a rejection of other code", "", "void Promise.resolve().then(fail)"],
  ["an error in a node's turn that the effect has asked for", "afterClients(fail)", ""],
  ["a failed assertion", "setTimeout(() => assert(false))", ""],
])("%s still ends the process", (_name, code, afterwards) => {
  expect(runContained(code, afterwards).status).toBe(1);
});
