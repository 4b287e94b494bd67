import { type LoadFnOutput, registerHooks } from "node:module";
import type { SourceEdit } from "./scenario.ts";

/** Puts a mutant's edits into the compiled modules that this process loads from now on. */
export function mutateModules(edits: readonly SourceEdit[]): void {
  registerHooks({ load: (url, context, next) => mutated(edits, url, next(url, context)) });
}

function mutated(edits: readonly SourceEdit[], url: string, loaded: LoadFnOutput): LoadFnOutput {
  const own = edits.filter(({ module }) => url.endsWith(module));
  if (own.length === 0) return loaded;
  let source = Buffer.from(loaded.source as Uint8Array).toString();
  for (const { from, to } of own) {
    if (!source.includes(from)) throw new Error(`a mutant is out of date: ${url} lacks ${from}`);
    source = source.replace(from, () => to);
  }
  return { ...loaded, source };
}
