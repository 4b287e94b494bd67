// The entry point `lockstep/trading`: the exchange and its adapters as features, and its messages.
export { binance } from "@lockstep/binance/feature";
export type { CustomerRoutes } from "@lockstep/customers/api";
export { customers, depositAddresses } from "@lockstep/customers/feature";
export { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
export * from "@lockstep/domain/exchange/exchange-messages";
export type { ExchangeRequests } from "@lockstep/domain/exchange/extensions/exchange-hooks";
export { fix } from "@lockstep/fix/feature";
export { trading } from "./feature.ts";

// Adds its requests to the types of `lockstep/ui`.
export type {} from "./client/trading-api.ts";
