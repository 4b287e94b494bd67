import { accessContract } from "@lockstep/domain/access/access-contract";
import { AccessClient, accessCodecs, accessService } from "@lockstep/domain/access/access-messages";
import { Access } from "@lockstep/domain/access/access-service";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { AccountsClient, accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { statementOf } from "@lockstep/domain/accounts/statement/statement";
import { protocol } from "@lockstep/domain/contract/protocol";
import type { Application, Demo } from "@lockstep/host/application";
import { accepted } from "@lockstep/host/cluster-channel";
import { DEVELOPER } from "@lockstep/host/demo/developer";

/** The developer's account 1, with a million of asset 1. */
const demo: Demo = {
  async isThere(channel) {
    const answer = await new AccountsClient(channel).balances({ accountId: 1 });
    return answer.template !== "Rejected" && answer.balances.length > 0;
  },
  async fill(channel) {
    const accounts = new AccountsClient(channel);
    accepted(
      await new AccessClient(channel).createPrincipal({ ...DEVELOPER, name: "Developer", subject: "" }),
    );
    const { assetId } = accepted(await accounts.createAsset({ code: "USD", decimals: 2 }));
    const { accountId } = accepted(await accounts.openAccount({ ownerPrincipalId: DEVELOPER.principalId }));
    accepted(await accounts.deposit({ accountId, assetId, amount: 1_000_000_00 }));
  },
};

/** The application on which the framework tests its clusters and its CLI. It has no business. */
export const application: Application = {
  name: "testing",
  description: "Accounts and access only, for the tests of the framework.",
  module: import.meta.url,
  services: () => [createAccounts(new Ledger()), accessService(new Access())],
  protocols: [protocol(accountsContract, accountsCodecs), protocol(accessContract, accessCodecs)],
  projections: [statementOf([])],
  demo,
  startCommand: "node apps/testing/dist/main.js",
};
