import type { Application } from "lockstep";
import {
  accountsCodecs,
  accountsContract,
  type AccountsMessages,
  createAccounts,
  Ledger,
} from "lockstep/accounts";
import { protocol } from "lockstep/contract";
import { bettingContract, Role } from "./betting-contract.ts";
import { bettingCodecs, type BettingMessages, bettingService } from "./betting-messages.ts";
import { Betting } from "./betting-service.ts";
import { demo } from "./demo.ts";

/** Bets and money share one log, so one command moves both. */
export const application: Application<AccountsMessages | BettingMessages> = {
  name: "betting",
  description: "A betting exchange: back, lay, and be paid when the race is run.",
  module: import.meta.url,
  roles: Role,
  services() {
    const ledger = new Ledger();
    return [createAccounts(ledger), bettingService(new Betting(ledger))];
  },
  protocols: [protocol(accountsContract, accountsCodecs), protocol(bettingContract, bettingCodecs)],
  demo,
  firstSteps: ({ tool }) => [
    `${tool} send place-bet '{"marketId": 1, "accountId": 2, "runner": 1, "side": "back", "odds": 300, "stake": 1000}'`,
    `${tool} send place-bet '{"marketId": 1, "accountId": 3, "runner": 1, "side": "lay", "odds": 300, "stake": 1000}'`,
    `${tool} send settle-market '{"marketId": 1, "winner": 1}'`,
    `${tool} ask balances '{"accountId": 2}'`,
  ],
  startCommand: "npm start -w apps/examples/betting",
};
