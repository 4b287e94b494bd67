import { accessContract } from "@lockstep/domain/access/access-contract";
import { accessCodecs } from "@lockstep/domain/access/access-messages";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import type { Contract } from "@lockstep/domain/contract/contract";
import { type Codecs, type Protocol, protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { expect, test } from "vitest";
import { checkGenerated } from "@lockstep/host/node/versions/generated-messages";

/** Codecs as an earlier build generated them, without a note of their contract. */
function generated(contract: Contract, codecs: Codecs): Protocol {
  return protocol(
    contract,
    codecs.map((codec) => {
      const older = { ...codec };
      delete older.madeFrom;
      return older;
    }),
  );
}

test.each([
  generated(accessContract, accessCodecs),
  generated(accountsContract, accountsCodecs),
  generated(exchangeContract, exchangeCodecs),
  generated(ticketingContract, ticketingCodecs),
])(
  "a node starts with the generated codecs of $contract.name, whatever the fallbacks of its fields are",
  (each) => {
    expect(() => checkGenerated(each)).not.toThrow();
  },
);

test("a field that the generated codecs lack is named", () => {
  const { fields, ...openAccount } = accountsContract.commands["OpenAccount"]!;
  const note = { kind: "u32", doc: "new" } as const;
  const changed = {
    ...accountsContract,
    commands: { ...accountsContract.commands, OpenAccount: { ...openAccount, fields: { ...fields, note } } },
  };
  expect(() => checkGenerated(generated(changed, accountsCodecs))).toThrow(/differ in OpenAccount\.note/);
});
