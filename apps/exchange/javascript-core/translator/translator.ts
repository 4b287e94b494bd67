import type { Script } from "../runtime.ts";
import { translateModule } from "./modules.ts";
import type { Type } from "./number-types.ts";
import { type Members, Scope } from "./scope.ts";
import { SourceFile } from "./source-file.ts";

/**
 * Translates a program in a subset of AssemblyScript to JavaScript with the same results. Each line stays where it is,
 * and each name stays what it is. domain/exchange/core/README.md describes the subset.
 *
 * @param entry name of the file that imports the others
 * @param read returns the text of a file by its name
 * @param stops functions at whose beginning a debugger can stop
 * @returns a script for each file, behind the scripts that it imports
 * @throws SyntaxError with the file and line of a construct outside the subset
 */
export function translate(
  entry: string,
  read: (name: string) => string,
  stops: readonly string[] = [],
): Script[] {
  const scripts: Script[] = [];
  const records = new Map<Type, Members>();
  const modules = new Map<string, Members | undefined>();
  const exportsOf = (name: string): Members | undefined => {
    if (modules.has(name)) return modules.get(name);
    modules.set(name, undefined);
    const file = new SourceFile(name, read(name));
    const exports = translateModule(new Scope(file, records), { exportsOf, stops });
    modules.set(name, exports);
    scripts.push({ name, code: file.toScript([...exports.keys()]) });
    return exports;
  };
  exportsOf(entry);
  return scripts;
}
