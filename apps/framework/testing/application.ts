import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { Application } from "@lockstep/host/application";
import { access, accounts, defineApplication, defineFeature } from "@lockstep/host/features";

/** The statement of accounts, and a demo with the developer's account. */
const statements = defineFeature({
  name: "statements",
  needs: ["accounts"],
  projections: ({ statement }) => [statement],
  demo: {
    fill: async (data) => void (await data.developerAccount()),
    async isComplete(channel) {
      const answer = await new AccountsClient(channel).balances({ accountId: 1 });
      return answer.template !== "Rejected" && answer.balances.length > 0;
    },
  },
});

/** The application on which the framework tests its clusters and its CLI. It has no business. */
export const application: Application = defineApplication({
  name: "testing",
  description: "Accounts and access only, for the tests of the framework.",
  module: import.meta.url,
  features: [accounts, access, statements],
  startCommand: "npm start -w apps/framework/testing",
});
