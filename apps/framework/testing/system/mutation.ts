import { type LoadFnOutput, registerHooks } from "node:module";
import type { SourceEdit } from "./scenario.ts";

/** A function of a module, or a method of its classes, as the compiler prints it. */
const FUNCTION = /^(?<head>(?<indent> {4}|)(?:[a-z]+ )*#?\w+\(.*\) )(?<body>\{\n[^]*?\n\k<indent>\})/gm;

/** Puts a mutant's edits into the compiled modules that this process loads from now on. */
export function mutateModules(edits: readonly SourceEdit[]): void {
  rewriteModules(edits, (url, source) => edited(source, editsOf(url, edits), url));
}

/**
 * Puts many mutants into the modules, each behind a switch, so that one warm process can run them all. An edited function gets
 * one body for each of its mutants. Edits elsewhere, and in functions that run while the modules load, have no effect.
 */
export function addSwitchedMutants(mutants: readonly (readonly SourceEdit[])[]): void {
  rewriteModules(mutants.flat(), (url, source) =>
    source.replaceAll(FUNCTION, (whole, head: string, _indent, body: string, offset: number) => {
      const isInBody = ({ from }: SourceEdit): boolean =>
        source.indexOf(from) === offset + head.length + body.indexOf(from) && body.includes(from);
      const branches = mutants.flatMap((edits, at) => {
        const own = editsOf(url, edits).filter(isInBody);
        return own.length === 0 ? [] : [`if (globalThis.mutant === ${at}) ${edited(body, own, url)} else `];
      });
      return branches.length === 0 ? whole : `${head}{ ${branches.join("")}${body} }`;
    }),
  );
}

/** @param at index in the list of `addSwitchedMutants`; undefined for none */
export function switchMutant(at: number | undefined): void {
  Object.assign(globalThis, { mutant: at });
}

function rewriteModules(
  edits: readonly SourceEdit[],
  rewrite: (url: string, source: string) => string,
): void {
  registerHooks({
    load(url, context, next): LoadFnOutput {
      const loaded = next(url, context);
      if (editsOf(url, edits).length === 0) return loaded;
      return { ...loaded, source: rewrite(url, Buffer.from(loaded.source as Uint8Array).toString()) };
    },
  });
}

function editsOf(url: string, edits: readonly SourceEdit[]): SourceEdit[] {
  return edits.filter(({ module }) => url.endsWith(module));
}

function edited(source: string, edits: readonly SourceEdit[], url: string): string {
  return edits.reduce((text, { from, to }) => {
    if (!text.includes(from)) throw new Error(`a mutant is out of date: ${url} lacks ${from}`);
    return text.replace(from, () => to);
  }, source);
}
