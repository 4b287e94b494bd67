import type { InitializeHook, LoadHook } from "node:module";
import type { SourceEdit } from "./scenario.ts";

/* Hooks for `module.register`, which put a mutant's edits into compiled modules. */

let edits: readonly SourceEdit[] = [];

export const initialize: InitializeHook<readonly SourceEdit[]> = (given) => {
  edits = given;
};

export const load: LoadHook = async (url, context, next) => {
  const loaded = await next(url, context);
  const own = edits.filter(({ module }) => url.endsWith(module));
  if (own.length === 0) return loaded;
  let source = Buffer.from(loaded.source as Uint8Array).toString();
  for (const { from, to } of own) {
    if (!source.includes(from)) throw new Error(`a mutant is out of date: ${url} lacks ${from}`);
    source = source.replace(from, () => to);
  }
  return { ...loaded, source };
};
