import { readFileSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";

const RELATIVE_IMPORT = /\b(?:from|import)[ (]{0,2}["'](\.[^"'\n]{0,300})["']/g;

/** Lists a TypeScript file and all that it imports by relative paths, directly or not. */
export function importedFiles(entry: string): string[] {
  const files = new Set([entry]);
  for (const file of files) {
    if (!isFile(file)) continue; // An editor is replacing it.
    for (const [, specifier] of readFileSync(file, "utf8").matchAll(RELATIVE_IMPORT)) {
      const path = resolve(dirname(file), specifier!);
      const candidates = [path.replace(/\.(m?)js$/, ".$1ts"), `${path}.ts`, `${path}/index.ts`];
      const found = candidates.find((candidate) => /\.m?ts$/.test(candidate) && isFile(candidate));
      if (found !== undefined) files.add(found);
    }
  }
  return [...files];
}

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
