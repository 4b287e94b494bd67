import { type ApiGroup, withDetails } from "@lockstep/gateway/documentation/api-groups";
import { accessDetails } from "./access-details.ts";

/** The requests of access in `/docs`. */
export const accessApiGroups: readonly ApiGroup[] = withDetails(accessDetails, [
  {
    title: "Users and API keys",
    section: "operators",
    requests: {
      "access.principals": "List users",
      "access.principal": "Get a user",
      "access.add-user": "Add a user by email",
      "access.create-principal": "Add a user or bot by id",
      "access.change-principal": "Change a user",
      "access.erase-principal": "Erase a user",
      keys: "Create an API key",
      "access.api-keys": "List API keys",
      "access.limit-api-key": "Limit an API key",
      "access.revoke-api-key": "Revoke an API key",
      "access.revoke-all-api-keys": "Revoke all of a user's keys",
      "access.identities": "List sign-in methods",
      "access.link-identity": "Add a sign-in method",
      "access.unlink-identity": "Remove a sign-in method",
      "access.end-browser-sessions": "Sign a user out everywhere",
      "access.set-notice-address": "Set the address for notices",
      "access.notice-addresses": "List addresses for notices",
      "access.notice-recipients": "Find users by notice address",
      "access.set-idempotency-rate": "Size the idempotency table",
    },
  },
  {
    title: "Gateway internals",
    section: "operators",
    description: "Gateways send these themselves, to authenticate requests and to keep sessions.",
    requests: {
      "access.create-api-key": "Store an encrypted API key",
      "access.api-key": "Get an encrypted API key",
      "access.principal-by-subject": "Find a user by JWT subject",
      "access.identity": "Get an identity",
      "access.sign-up": "Sign a visitor up",
      "access.begin-browser-session": "Begin a browser session",
      "access.browser-session": "Get a browser session",
      "access.end-browser-session": "End a browser session",
      "access.open-fix-session": "Open a FIX session",
      "access.record-fix-reports": "Record FIX reports",
      "access.fix-reports": "List FIX reports",
    },
  },
]);
