import { AnyRequest } from "@lockstep/test-kit/drawing/any-request";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { accountsContract } from "../accounts-contract.ts";
import { accountsCodecs } from "../accounts-messages.ts";
import { createAccounts } from "../accounts-service.ts";
import { Ledger } from "../ledger.ts";
import { Role } from "../../contract/context.ts";
import { Scenario } from "../../contract/test/scenario.ts";

const largest = Number.MAX_SAFE_INTEGER;

const requests = new AnyRequest<Ledger>(accountsContract, [
  [/accountId/i, (_, random) => random.below(6)],
  [/assetId/i, (_, random) => random.below(4)],
  [/principalId/i, (_, random) => random.pick([1, 2, 3, largest])],
  [/amount/i, (_, random) => random.pick([0, 1, 500, 1_000_000, largest - 1, largest])],
  [/code/i, (_, random) => random.pick(["USD", "BTC", "X", ""])],
]);

test("accounts answer every command, and no money appears or disappears", () => {
  const random = new Random(1);
  const ledger = new Ledger();
  const service = createAccounts(ledger);
  const scenario = new Scenario({ service, contract: accountsContract, codecs: accountsCodecs });
  scenario.activate(2);
  const { commands, queries } = accountsContract;
  const names = [...Object.keys(commands), ...Object.keys(queries)];
  const wrong: string[] = [];
  for (let nth = 0; nth < 5_000; nth++) {
    const name = random.pick(names);
    const fields = requests.of(ledger, name, random);
    scenario.as(random.between(1, 3), random.pick([Role.Operator, Role.Trader]));
    const { reply } = name in queries ? scenario.ask(name, fields) : scenario.when(name, fields);
    expect(reply, `${name} ${JSON.stringify(fields)}`).toBeDefined();
    if (nth % 50 === 0) wrong.push(...ledger.violations());
  }
  expect(wrong).toEqual([]);
});
