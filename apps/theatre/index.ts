// The entry point `lockstep/theatre`: the ticket office as a feature, and its messages.
export { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
export * from "@lockstep/domain/ticketing/ticketing-messages";
export type { TheatreRequests } from "@lockstep/domain/ticketing/extensions/theatre-hooks";
export { theatre } from "./feature.ts";

// Adds its requests to the types of `lockstep/ui`.
export type {} from "./client/theatre-api.ts";
