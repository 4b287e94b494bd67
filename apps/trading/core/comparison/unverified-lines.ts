import { readFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload } from "node:module";
import { compiledPath } from "../mirrored-code.ts";
import type { EditedModule } from "./edited-module.ts";

const CORE_CODE = "domain/exchange/core/core-code.ts";

/** Lists the changes that a passed comparison has not verified, as `FILE:LINE: reason`, with one reason a line. */
export function unverifiedLines(changed: readonly EditedModule[], seen: ReadonlySet<string>): string[] {
  const classes = changed.filter(({ source }) => source !== CORE_CODE);
  const isCoreChanged = classes.length < changed.length;
  if (isCoreChanged && classes.length === 0) {
    return [`${CORE_CODE}:1: only the core has changed, and its branches cannot be measured`];
  }
  return classes.flatMap((module) => {
    const { source, code } = module;
    const map = new SourceMap(
      JSON.parse(readFileSync(`${compiledPath(source)}.map`, "utf8")) as SourceMapPayload,
    );
    const reasons = new Map<number, string>();
    for (const { offset, reason } of module.doubts(seen, isCoreChanged)) {
      const before = code.slice(0, offset).split("\n");
      const entry = map.findEntry(before.length - 1, before.at(-1)!.length);
      const line = "originalLine" in entry ? entry.originalLine + 1 : 1;
      if (!reasons.has(line)) reasons.set(line, reason);
    }
    return [...reasons].toSorted(([a], [b]) => a - b).map(([line, reason]) => `${source}:${line}: ${reason}`);
  });
}

/** @param accepted folders, files and `FILE:LINE`s */
export function isAccepted(line: string, accepted: readonly string[]): boolean {
  return accepted
    .map((place) => place.replace(/[/:]$/, ""))
    .some((place) => line.startsWith(`${place}/`) || line.startsWith(`${place}:`));
}
