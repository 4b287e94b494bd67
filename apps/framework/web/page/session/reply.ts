import type { LockstepApi } from "@lockstep/gateway/client";

/** Type of a query's reply: `Reply<"accounts.balances">`. */
export type Reply<Path extends keyof LockstepApi["queries"]> = LockstepApi["queries"][Path]["reply"];
