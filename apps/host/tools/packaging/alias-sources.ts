import { type Alias, REFERENCE } from "./aliases.ts";
import { isPlace } from "./move-table.ts";
import { relativeImport, type Surface } from "./surface.ts";

const DEPRECATED = "/** @deprecated Import from an entry point: see docs/building/packages.md. */";

/**
 * Writes an alias as a module of the package. Its types mark every released name as deprecated, which editors show.
 * @param file path of the alias among the modules, without its extension
 */
export function aliasSources(
  { successors, exports, used }: Alias,
  releasedNames: readonly string[],
  file: string,
  present: Surface,
): { readonly code: string; readonly types: string } {
  const from = (target: string): string => `from "${relativeImport(file, target)}";`;
  const locals = [...used.keys()];
  const code = successors.slice(0, 1).map((successor) => `export * ${from(successor)}`);
  const types = [...code];
  const [module] = successors;
  const unchanged = releasedNames
    .filter((name) => !exports.has(name) && present.get(module)?.has(name))
    .map((name) => [name, { module, name }] as const);
  for (const [name, found] of [...unchanged, ...exports]) {
    if (isPlace(found)) {
      const rest = `${found.name} as ${name} } ${from(found.module)}`;
      types.push(`export {\n${DEPRECATED}\n${rest}`);
      // `export *` covers the unchanged names, but never a default export.
      const isCovered = !exports.has(name) && name !== "default";
      if (!isCovered && present.get(found.module)?.get(found.name) === "value") code.push(`export { ${rest}`);
      continue;
    }
    if (found.value !== undefined) {
      code.push(`export const ${name} = ${found.value[0]};`);
      types.push(DEPRECATED, `export declare const ${name}: ${found.value[1]};`);
    }
    if (found.type !== undefined) types.push(DEPRECATED, `export type ${name} = ${found.type};`);
  }
  const withImports = (lines: readonly string[]): string => {
    const text = lines.join("\n");
    const imports = [...used].flatMap(([reference, place], at) =>
      text.includes(reference) ? [`import { ${place.name} as $${at} } ${from(place.module)}`] : [],
    );
    return [
      ...imports,
      text.replaceAll(REFERENCE, (reference) => `$${locals.indexOf(reference)}`),
      "export {};\n",
    ].join("\n");
  };
  return { code: withImports(code), types: withImports(types) };
}

/**
 * Returns the entries of a workspace's `exports` with which a clone finds the modules that have moved inside of that
 * workspace. An entry names one file, so only the package has the rest of a split module, and renamed exports.
 */
export function workspaceAliases(part: string, aliases: readonly Alias[]): Record<string, object> {
  const entries = aliases.flatMap(({ module, successors: [successor = module] }) => {
    if (successor === module || ![module, successor].every((each) => each.startsWith(`${part}/`))) return [];
    const path = successor.slice(part.length + 1);
    return [
      [`.${module.slice(part.length)}`, { source: `./${path}.ts`, default: `./dist/${path}.js` }] as const,
    ];
  });
  return Object.fromEntries(entries.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}
