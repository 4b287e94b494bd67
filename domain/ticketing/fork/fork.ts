// This folder is yours: no release changes it. docs/getting-started/fork.md shows a rule, a field, a command and a rejection.
import { defineFork } from "../../contract/services/forks/fork.ts";
import { ticketingContract } from "../ticketing-contract.ts";

export const fork = defineFork(ticketingContract, {
  name: "ticketing-fork",
  doc: "What this venue has added to the ticket office.",
  version: 0,
});
