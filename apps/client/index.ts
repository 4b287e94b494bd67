export * from "@lockstep/theatre/client";
export * from "@lockstep/trading/client";
