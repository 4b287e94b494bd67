import { posix } from "node:path";
import { type Edit, edited, type Module, replacing } from "./module.ts";
import type { SourceTree } from "./source-tree.ts";
import { referencesTo } from "./unused-names.ts";

const EMPTY_SUBCLASS = /^export class (\w+) extends (\w+) \{\s*\}/gm;

/** Makes the importers of each subclass that has lost all its members use the base class. */
export function bypassEmptySubclasses(tree: SourceTree): void {
  for (const path of [...tree.changed].filter((each) => tree.texts.has(each))) {
    for (const [, subclass, base] of tree.texts.get(path)!.matchAll(EMPTY_SUBCLASS)) {
      const home = tree.importsOf(path).find(({ names }) => names.includes(base))?.from ?? path;
      const imports = (user: string): boolean => tree.importsOf(user).some(({ from }) => from === path);
      for (const user of tree.having(subclass).filter(imports)) {
        const module = tree.parse(user);
        const specifier = module.named(subclass)[0];
        const uses = referencesTo(specifier, module.program, module).map((use) => replacing(use, base));
        tree.set(user, edited(module.text, [...uses, ...importing(base, home, module)]));
      }
    }
  }
}

/** Imports a class as a value. The module may have it as a type already. */
function importing(name: string, home: string, module: Module): Edit[] {
  const imports = module.program.body.filter((statement) => statement.type === "ImportDeclaration");
  const present = imports.find(({ specifiers }) => specifiers.some(({ local }) => local.name === name));
  if (present === undefined) {
    const relative = posix.relative(posix.dirname(module.path), home).replace(/^(?!\.)/, "./");
    const { end } = imports.at(-1)!;
    return [{ start: end, end, text: `\nimport { ${name} } from "${relative}";` }];
  }
  const names = present.specifiers.map((each) => {
    if (each.local.name === name) return name;
    return present.importKind === "type" ? `type ${module.textOf(each)}` : module.textOf(each);
  });
  return [replacing(present, `import { ${names.join(", ")} } from ${module.textOf(present.source)};`)];
}
