import Module, { type InitializeHook, type LoadFnOutput, type LoadHook } from "node:module";
import type { SourceEdit } from "./scenario.ts";

let edits: readonly SourceEdit[] = [];

/** Puts a mutant's edits into the compiled modules that this process loads from now on. */
export function mutateModules(given: readonly SourceEdit[]): void {
  const { registerHooks } = Module as { registerHooks?: (hooks: { load: SyncLoadHook }) => void };
  edits = given;
  // Node 20 runs hooks only in another thread, which makes loading much slower.
  if (registerHooks === undefined) Module.register(import.meta.url, { data: given });
  else registerHooks({ load: (url, context, next) => mutated(url, next(url, context)) });
}

type SyncLoadHook = (
  url: string,
  context: object,
  next: (url: string, context: object) => LoadFnOutput,
) => LoadFnOutput;

export const initialize: InitializeHook<readonly SourceEdit[]> = (given) => {
  edits = given;
};

export const load: LoadHook = async (url, context, next) => mutated(url, await next(url, context));

function mutated(url: string, loaded: LoadFnOutput): LoadFnOutput {
  const own = edits.filter(({ module }) => url.endsWith(module));
  if (own.length === 0) return loaded;
  let source = Buffer.from(loaded.source as Uint8Array).toString();
  for (const { from, to } of own) {
    if (!source.includes(from)) throw new Error(`a mutant is out of date: ${url} lacks ${from}`);
    source = source.replace(from, () => to);
  }
  return { ...loaded, source };
}
