import { AccountBinding } from "@lockstep/account/account-messages";
import { application as account } from "@lockstep/account/application";
import type { Application } from "lockstep";
import { protocol, Role } from "lockstep/contract";
import { atmContract } from "./atm-contract.ts";
import { atmCodecs, atmService } from "./atm-messages.ts";
import { Atm } from "./atm-service.ts";

/** Principal under which the machines call the bank. */
const MACHINES = { principalId: 900, roles: Role.Operator };

/**
 * Cash machines. The accounts run in another cluster: `services` does not list them, so `--link` names their nodes.
 * With `accountService(new Account())` in the list, they would run in this cluster, and the machines would not notice.
 */
export const application: Application = {
  name: "atm",
  description: "Cash machines, whose money is in the accounts of another cluster.",
  module: import.meta.url,
  services: () => [atmService(new Atm(new AccountBinding(MACHINES)))],
  protocols: [protocol(atmContract, atmCodecs)],
  calls: [account],
  startCommand: "npm start -w apps/examples/atm",
};
