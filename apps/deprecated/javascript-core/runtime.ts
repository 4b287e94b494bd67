import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { compileFunction } from "node:vm";
import * as numbers from "./numbers.ts";
import { accessTo, type MemoryRecord } from "./records.ts";

/** Translation of one file: the body of a function that takes the runtime as `$`, and returns the file's exports. */
export interface Script {
  /** Name of the file, such as `matching.ts`. */
  readonly name: string;
  readonly code: string;
}

export interface Host {
  readonly buffer: ArrayBuffer;
  /** Implementations of the program's `declare function`s. */
  readonly imports: object;
  /** True if a debugger has to stop in the function that begins. */
  readonly isAtBreakPoint: () => boolean;
}

/** Starts a program on a memory. */
export type Program = (host: Host) => Instance;

export interface Instance {
  /** Exports of each file, by its name. */
  readonly modules: Record<string, unknown>;
  /** Classes of the records. */
  readonly classes: (typeof MemoryRecord)[];
}

/**
 * Compiles translated scripts under the names of their sources, which debuggers and stack traces then show.
 *
 * @param folder folder of the sources
 */
export function programOf(scripts: readonly Script[], folder: string): Program {
  const compiled = scripts.map(({ name, code }) => {
    const filename = pathToFileURL(join(folder, name)).href;
    return { name, define: compileFunction(code, ["$"], { filename }) as (runtime: object) => unknown };
  });
  return ({ buffer, imports, isAtBreakPoint }) => {
    const instance: Instance = { modules: {}, classes: [] };
    const runtime = { ...numbers, ...accessTo(buffer), imports, isAtBreakPoint, ...instance };
    for (const { name, define } of compiled) instance.modules[name] = define(runtime);
    return instance;
  };
}
