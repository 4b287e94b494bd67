import type { ApiOf } from "lockstep/contract";
import type { templateContract } from "./template-contract.ts";
import type { templateHistoryContract } from "./template-history-contract.ts";

/** All requests and events, for programs and pages: `new LockstepClient<Api>(…)`. */
export type Api = ApiOf<typeof templateContract> & ApiOf<typeof templateHistoryContract>;
