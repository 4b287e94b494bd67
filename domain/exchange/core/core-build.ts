import type { WebAssemblyMemory } from "./web-assembly.ts";

/**
 * Starts one translation of the text in `assembly/` on the memory of an exchange. The domain has the build in
 * WebAssembly. A host that wants the build in JavaScript loads it, and passes it to `createExchange`.
 */
export type CoreBuild = (memory: WebAssemblyMemory, rareFunctions: RareFunctions) => CompiledCore;

/** Functions that the core calls in rare cases; see assembly/exchange.ts. */
export type RareFunctions = Readonly<Record<string, (...values: number[]) => number | void>>;

/** Exports of assembly/core.ts. */
export interface CompiledCore {
  run(count: number): number;
}
