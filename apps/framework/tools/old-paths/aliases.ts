import { type Definition, isPlace, MoveTable, type Moves, type Place } from "./move-table.ts";
import type { Surface } from "../packaging/surface.ts";

/** A released module that is no longer there, or that lacks some of its released exports. */
export interface Alias {
  readonly module: string;
  /** Present modules that it has become, the main one first; itself if it still exists. */
  readonly successors: readonly string[];
  /** Released exports that its first successor does not have under their names. */
  readonly exports: ReadonlyMap<string, Place | Definition>;
  /** Places of the exports that these definitions name, by their `<<module#name>>`. */
  readonly used: ReadonlyMap<string, Place>;
}

export interface AliasPlan {
  readonly aliases: readonly Alias[];
  /** Released modules and exports that have vanished without a row, and rows that nothing needs. */
  readonly problems: readonly string[];
}

/** Matches a reference in a definition. A `!` marks a declaration that its module does not export. */
export const REFERENCE: RegExp = /<<([\w/-]+)#(!?)(\w+)>>/g;

/** Works out the aliases with which the present modules offer everything that releases did. */
export function planAliases(released: Surface, present: Surface, moves: Moves): AliasPlan {
  const table = new MoveTable(moves, present);
  const [aliases, problems] = [[] as Alias[], [] as string[]];
  for (const [module, siblings] of released) {
    const successors = table.modulesOf(module);
    const exports = new Map<string, Place | Definition>();
    const lost: string[] = [];
    for (const [name, kind] of siblings) {
      const found = table.find({ module, name, kind, siblings });
      if (found === undefined) lost.push(name);
      else if (
        !isPlace(found) ||
        found.module !== successors[0] ||
        found.name !== name ||
        name === "default"
      ) {
        if (!isPlace(found) || found.module !== module || found.name !== name) exports.set(name, found);
      }
    }
    if (lost.length > 0) problems.push(`no row for ${module}#{${lost.join(", ")}}`);
    else if (successors.length + exports.size === 0) problems.push(`no row for ${module}`);
    const used = placesUsed(table, exports.values(), problems);
    for (const [name, found] of exports) {
      if (referencesOf(found).some(([reference]) => !used.has(reference))) exports.delete(name);
    }
    if ((successors[0] ?? module) === module && exports.size === 0) continue;
    aliases.push({ module, successors, exports, used });
  }
  return {
    aliases,
    problems: [...problems, ...table.unusedRows().map((key) => `nothing needs the row ${key}`)],
  };
}

function referencesOf(found: Place | Definition): RegExpExecArray[] {
  return isPlace(found) ? [] : [...[...(found.value ?? []), found.type ?? ""].join("\n").matchAll(REFERENCE)];
}

function placesUsed(
  table: MoveTable,
  exports: Iterable<Place | Definition>,
  problems: string[],
): Map<string, Place> {
  const used = new Map<string, Place>();
  for (const [reference, module, isUnexported, name] of [...exports].flatMap(referencesOf)) {
    if (used.has(reference)) continue;
    const modules = isUnexported === "" ? undefined : table.modulesOf(module);
    const found = Array.isArray(modules)
      ? modules.map((each) => ({ module: each, name })).at(0)
      : table.find({ module, name, kind: "type", siblings: new Map() });
    if (found !== undefined && isPlace(found)) used.set(reference, found);
    else problems.push(`no row for ${module}#${name}, which a definition names`);
  }
  return used;
}

/** Lists the declarations that aliases need although their modules do not export them. */
export function unexportedPlaces(aliases: readonly Alias[]): Place[] {
  return aliases.flatMap(({ used }) =>
    [...used].flatMap(([reference, place]) => (reference.includes("#!") ? [place] : [])),
  );
}
