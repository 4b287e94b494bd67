import type { SystemMutant } from "../scenario.ts";

/** Faults that the framework once had. */
export const FRAMEWORK_MUTANTS: readonly SystemMutant[] = [];
