import type { Application } from "lockstep";
import { protocol } from "lockstep/contract";
import { accountContract } from "./account-contract.ts";
import { accountCodecs, accountService } from "./account-messages.ts";
import { Account } from "./account-service.ts";

export const application: Application = {
  name: "account",
  description: "Bank accounts, for services that debit them.",
  module: import.meta.url,
  services: () => [accountService(new Account())],
  protocols: [protocol(accountContract, accountCodecs)],
  startCommand: "npm start -w apps/examples/account",
};
