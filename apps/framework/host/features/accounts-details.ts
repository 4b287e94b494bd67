import type { RequestDetails } from "@lockstep/gateway/documentation/api-groups";

/** Edge cases of the accounts' requests, for `/docs` and `lockstep contract NAME`. */
export const accountsDetails: RequestDetails = {
  "accounts.statement": [
    "Each line has the `change` (including `feeAmount`), its reason and the new balance, and names its provider's " +
      "`reference`, its `withdrawalId` or its `extension`. A bounced payout has the reason `withdrawalReturned`, and a " +
      "reversal `depositReversed`. A busted trade is a `tradeBusted` line with a negative fee. Retired assets keep " +
      "their statements, by `assetId` and in minor units.",
  ],
};
