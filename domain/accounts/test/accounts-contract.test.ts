import { expect, test } from "vitest";
import { accountsContract } from "../accounts-contract.ts";
import type { Contract } from "../../contract/contract.ts";
import { contractShape } from "../../contract/wire/schema/contract-shape.ts";

test("a right that API keys need for a command leaves the shape as it is, so stored data opens", () => {
  const { Deposit, ...others } = accountsContract.commands;
  const { movesMoney, ...free } = Deposit;
  const before = { ...accountsContract, commands: { ...others, Deposit: free } } as Contract;

  expect(movesMoney).toBe(true);
  expect(contractShape(accountsContract)).toBe(contractShape(before));
});
