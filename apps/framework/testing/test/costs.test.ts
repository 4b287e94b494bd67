import { expect, test } from "vitest";
import { COST_MAX } from "../costs/cost-meter.ts";
import { costsOfLargest } from "../costs/cost-run.ts";
import type { Tested } from "../machine/tested.ts";
import { hasService, productApplications } from "../products.ts";
import { testKit } from "../test-kit.ts";
import { withAccounts } from "./accounts.ts";

/**
 * Factor on the limits: a busy machine takes several times as long, while a command that would end a node takes
 * hundreds of times as much.
 */
const TOLERANCE = 10;

const withLedger = (await productApplications()).filter((application) => hasService(application, "accounts"));

test.each(withLedger)("no largest command or query of the $name holds a node up", (application) => {
  const costs = costsOfLargest(application, 1, 1);
  expect(costs.length).toBeGreaterThan(5);
  const far = costs.filter(
    ({ milliseconds, mebibytes }) =>
      milliseconds > TOLERANCE * COST_MAX.milliseconds || mebibytes > TOLERANCE * COST_MAX.mebibytes,
  );
  expect(far).toEqual([]);
});

/** Creates the accounts service with some commands that take more memory than allowed. */
function wasteful(isWasting: () => boolean): Tested {
  const kept: Uint8Array[] = [];
  return withAccounts((service) => {
    const onCommand = service.onCommand.bind(service);
    service.onCommand = (...command) => {
      if (isWasting()) kept.push(new Uint8Array((COST_MAX.mebibytes + 10) * 2 ** 20));
      onCommand(...command);
    };
  });
}

test("sendAnything fails for a command that takes too much each time, and names it", () => {
  const play = testKit(wasteful(() => true));
  expect(() => play(({ sendAnything }) => sendAnything(5), { variants: [] })).toThrow(
    /^step \d+, .*, takes \d+ ms and \d+ MiB; no step may take more than 100 ms and 64 MiB/,
  );
});

test("sendAnything passes over a command that takes much only once", () => {
  let times = 0;
  const play = testKit(wasteful(() => times++ === 0));
  expect(() => play(({ sendAnything }) => sendAnything(5), { variants: [] })).not.toThrow();
});
