import { expect, test } from "vitest";
import { Calls } from "../system/checkers/calls.ts";

/** Makes calls with these outcomes. */
async function told(...outcomes: string[]): Promise<Calls> {
  const calls = new Calls("a client");
  for (const code of outcomes) {
    await calls.call(() => (code === "applied" ? Promise.resolve() : Promise.reject({ code })));
  }
  return calls;
}

test("a command with an unknown outcome may be in the journal or not", async () => {
  const calls = await told("applied", "OUTCOME_UNKNOWN", "FORBIDDEN", "applied");
  expect(() => calls.check([1, 2, 4])).not.toThrow();
  expect(() => calls.check([1, 4])).not.toThrow();
});

test.for([
  [[1, 4, 2], "commands take effect in the order of their calls"],
  [[1, 3, 4], "what is refused is never applied"],
  [[1, 1, 4], "applied twice"],
  [[1], "is lost"],
] as const)("the journal %j is wrong: %s", async ([applied, message]) => {
  const calls = await told("applied", "OUTCOME_UNKNOWN", "FORBIDDEN", "applied");
  expect(() => calls.check(applied)).toThrow(message);
});
