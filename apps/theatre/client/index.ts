export * from "@lockstep/gateway/client";
export type { ticketing, ticketingHistory } from "./theatre-api.ts";
