import { type Alias, REFERENCE } from "./aliases.ts";
import { isPlace } from "./move-table.ts";
import { type Exports, relativeImport, type Surface, writeSurface } from "../packaging/surface.ts";

const DEPRECATED = "/** @deprecated Import from an entry point: see docs/reference/package.md. */";

/**
 * Writes an alias as a module of the package. It has the released names and no others; its types mark them as deprecated.
 * @param file path of the alias among the modules, without its extension
 */
export function aliasSources(
  { successors, exports, used }: Alias,
  released: Exports,
  file: string,
  present: Surface,
): { readonly code: string; readonly types: string } {
  const from = (target: string): string => `from "${relativeImport(file, target)}";`;
  const locals = [...used.keys()];
  // Some modules are imported for their effects alone: they start a program, or augment a type.
  const code = successors.slice(0, 1).map((successor) => `import "${relativeImport(file, successor)}";`);
  const types = [...code];
  const [module] = successors;
  const unchanged = [...released.keys()]
    .filter((name) => !exports.has(name) && present.get(module)?.has(name))
    .map((name) => [name, { module, name }] as const);
  for (const [name, found] of [...unchanged, ...exports]) {
    if (isPlace(found)) {
      const rest = `${found.name} as ${name} } ${from(found.module)}`;
      // An interface that has become a class stays a type here.
      const isValue = released.get(name) === "value";
      types.push(`export ${isValue ? "" : "type "}{\n${DEPRECATED}\n${rest}`);
      if (isValue) code.push(`export { ${rest}`);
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
 * Writes the table by which a clone finds the modules that have moved inside of their workspace. A line has the old path,
 * the present one, and the released exports that are still there. Only the package has the rest of a split module.
 */
export function forwardingTable(aliases: readonly Alias[], released: Surface, present: Surface): string {
  const rows = aliases.flatMap(({ module, successors: [successor = module] }) => {
    const [part] = module.split("/");
    const hasPaths = part !== "client" && part !== "partitions";
    if (!hasPaths || successor === module || !successor.startsWith(`${part}/`)) return [];
    const kept = [...present.get(successor)!].filter(([name]) => released.get(module)!.has(name));
    return [[`${module} ${successor}`, new Map(kept)] as const];
  });
  return writeSurface(new Map(rows));
}
