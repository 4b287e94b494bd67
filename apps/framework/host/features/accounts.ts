import { idFrom, type Subject } from "@lockstep/cluster/time-travel/subject";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs, type AccountsMessages } from "@lockstep/domain/accounts/accounts-messages";
import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { accountInKey, assetInKey } from "@lockstep/domain/accounts/balances/balance-key";
import { protocol } from "@lockstep/domain/contract/protocol";
import { defineFeature, type Feature } from "../feature.ts";
import { accountsApiGroups } from "./accounts-api-groups.ts";

const accountSubject: Subject = {
  name: "account",
  argument: "<id>",
  description: "an account: its owner, its flags, its balances",
  entities(text) {
    const id = idFrom(text);
    const isWanted = (_service: string, kind: string, key: number): boolean =>
      kind === "account" ? key === id : kind === "balance" && accountInKey(key) === id;
    return { services: ["accounts"], only: { kind: "account", id }, isWanted, isOf: () => true };
  },
};

/** Assets, accounts and their balances, in the ledger that other features share. */
export const accounts: Feature<unknown, AccountsMessages> = defineFeature({
  name: "accounts",
  services: ({ ledger, extensions }) => [createAccounts(ledger, extensions)],
  protocols: [protocol(accountsContract, accountsCodecs)],
  apiGroups: accountsApiGroups,
  plugins: async () => [(await import("./funding/default-provider.ts")).defaultProviderPlugin],
  feed: async (setup) => [(await import("./balances/balances-channel.ts")).balancesChannel(setup)],
  reports: async () => (await import("./balances/account-reports.ts")).accountReports,
  subjects: [accountSubject],
  // The key of a balance combines two numbers.
  labelOf: ({ kind, key }) =>
    kind === "balance" ? `account ${accountInKey(key)}, asset ${assetInKey(key)}` : undefined,
});
