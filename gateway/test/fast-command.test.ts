import { protocol } from "@lockstep/domain/contract/protocol";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { expect, test } from "vitest";
import { compareReadings } from "./fast-commands.ts";

const accounts = protocol(accountsContract, accountsCodecs);

test("every command that is read from its bytes, damaged or not, is the one that the full parser reads", () => {
  expect(compareReadings(accounts)).toBeGreaterThan(100);
});
