import { expect, test } from "vitest";
import { EditedModule } from "../core/comparison/edited-module.ts";
import { statementsOf } from "../core/comparison/statements.ts";
import { compare } from "../core/comparison/test-runs.ts";
import { unverifiedLines } from "../core/comparison/unverified-lines.ts";
import { readCompiled } from "../core/mirrored-code.ts";
import { isCoreTested } from "../testing/tested-core.ts";

const SERVICE = "domain/exchange/exchange-service.ts";

/** Puts a rule in front of the classes' handler of new orders, whatever their text is. */
const withRule = (rule: string): string => `${readCompiled(SERVICE)}
import { TimeInForce as Kinds } from "./exchange-messages.js";
const { onPlaceOrder } = OrderEntry.prototype;
OrderEntry.prototype.onPlaceOrder = function (order, ...rest) {
  ${rule}
  return onPlaceOrder.call(this, order, ...rest);
};`;

test.runIf(isCoreTested)(
  "a branch counts only on orders that the core executes, so not on fill-or-kill",
  () => {
    const rule = "if (order.side) void order; if (order.timeInForce === Kinds.FillOrKill) {}";
    const edited = [new EditedModule(SERVICE, withRule(rule), statementsOf(withRule("")))];
    const seen = compare(edited, "--testNamePattern=fills of every size")!;
    const reason = "`order.timeInForce === Kinds.FillOrKill` was never true";
    expect(edited[0].doubts(seen, false)).toMatchObject([{ reason }]);
    expect(unverifiedLines(edited, seen)).toEqual([
      expect.stringMatching(/exchange-service\.ts:\d{2,}: `order/),
    ]);
  },
);
