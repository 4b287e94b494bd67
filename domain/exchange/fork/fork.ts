// This folder is yours: no release changes it. docs/getting-started/fork.md shows a rule, a field, a command and a rejection.
import { defineFork } from "../../contract/services/forks/fork.ts";
import { exchangeContract } from "../exchange-contract.ts";

export const fork = defineFork(exchangeContract, {
  name: "exchange-fork",
  doc: "What this venue has added to the exchange.",
  version: 0,
});
