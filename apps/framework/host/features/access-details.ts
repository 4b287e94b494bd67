import type { RequestDetails } from "@lockstep/gateway/documentation/api-groups";

/** Edge cases of the requests of access, for `/docs` and `lockstep contract NAME`. */
export const accessDetails: RequestDetails = {
  keys: [
    "A limited key cannot be used to gain more rights:",
    "- A key with any limit, even just an address or an expiry, cannot send `create-api-key`, `limit-api-key`, " +
      "`change-principal` or `link-identity`. Nor can it read the outbox, which contains sign-in links. With `operate`," +
      " it can use `POST /v1/keys` to create keys within its own limits.",
    "- A key limited to accounts cannot send requests that name no account, such as `buy-hold`, `release-hold` or " +
      "`show-report`. So to keep the customers of a shop apart, give each a principal instead.",
    "- No API key can add a passkey.",
  ],
  "access.unlink-identity": ["Its sessions lose their roles immediately."],
};
