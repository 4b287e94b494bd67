import { expect, test } from "vitest";
import { refuseOutdatedCore } from "../orders/current-core.ts";

const edited = ["domain/accounts/ledger.ts"];

test.for(["", "webassembly"])(
  "an outdated core is refused with its cause and remedy (LOCKSTEP_CORE=%s)",
  (core) => {
    expect(() => refuseOutdatedCore(core, edited)).toThrow(/ledger\.ts.*npm run generate/);
  },
);

test("a current core is measured, and so are the classes on purpose", () => {
  expect(() => refuseOutdatedCore("", [])).not.toThrow();
  expect(() => refuseOutdatedCore("none", edited)).not.toThrow();
});
