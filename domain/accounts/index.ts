// The entry point `lockstep/accounts`: the ledger, and the service that offers it. It uses no Node API.
export * from "./accounts.ts";
export { accountsContract } from "./accounts-contract.ts";
export * from "./accounts-messages.ts";
export { accountsRejections } from "./accounts-rejections.ts";
export { createAccounts } from "./accounts-service.ts";
export { type Asset, Ledger } from "./ledger.ts";
