export * from "@lockstep/theatre/client";
export * from "@lockstep/trading/client";
export { OwnAccount } from "./own-account.ts";
