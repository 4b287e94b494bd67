import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type BindingPattern, type ModuleExportName, parseSync, type Program, type Span } from "oxc-parser";
import { partsOf } from "../parts.ts";
import { importedModule, readSurface, type Surface } from "./surface.ts";

interface Declarations {
  /** The compiled `.d.ts`, with blanks in place of its comments. */
  readonly text: string;
  readonly body: Program["body"];
}

type Declared = Span & { readonly id?: BindingPattern | null };

/** Lists what modules export, with the declarations that the compiler wrote, so that a change to the API shows in a diff. */
export class ApiReporter {
  readonly #folders: ReadonlyMap<string, string>;
  readonly #surface: Surface;
  readonly #parsed = new Map<string, Declarations>();

  /** @param root of a compiled clone */
  constructor(root: string) {
    this.#folders = new Map(partsOf(root).map(({ name, folder }) => [name, folder]));
    this.#surface = readSurface(root);
  }

  report(module: string): string {
    const names = [...this.#surface.get(module)!.keys()].sort();
    return names.map((name) => `// ${name}\n${this.#declarationOf(module, name)}\n`).join("\n");
  }

  /** Follows re-exports to the module that declares a name. */
  #declarationOf(module: string, name: string): string {
    const { text, body } = this.#declarationsOf(module);
    const own = body.flatMap(declaredBy).flatMap((declared) => textsOf(name, declared, text));
    if (own.length > 0) return tidy(own.join("\n"));
    for (const statement of body) {
      if (!("source" in statement) || statement.source === null) continue;
      const from = importedModule(module, statement.source.value);
      if (statement.type === "ExportAllDeclaration") {
        if (statement.exported === null && this.#surface.get(from)?.has(name)) {
          return this.#declarationOf(from, name);
        }
        if (statement.exported !== null && nameOf(statement.exported) === name) {
          return this.#namespace(name, from);
        }
      } else if (statement.type === "ExportNamedDeclaration") {
        const found = statement.specifiers.find(({ exported }) => nameOf(exported) === name);
        if (found === undefined) continue;
        return from === ""
          ? `from ${statement.source.value}`
          : this.#declarationOf(from, nameOf(found.local));
      } else {
        const found = statement.specifiers.find(({ local }) => local.name === name);
        if (found?.type === "ImportNamespaceSpecifier") return this.#namespace(name, from);
        if (found?.type === "ImportSpecifier") return this.#declarationOf(from, nameOf(found.imported));
      }
    }
    throw new RangeError(`${module} does not declare ${name}: compile first`);
  }

  #namespace(name: string, module: string): string {
    return `namespace ${name} {\n${this.report(module).replaceAll(/^(?=.)/gm, "    ")}}`;
  }

  #declarationsOf(module: string): Declarations {
    const known = this.#parsed.get(module);
    if (known !== undefined) return known;
    const [part, ...rest] = module.split("/");
    const path = `${join(this.#folders.get(part)!, "dist", ...rest)}.d.ts`;
    let text = readFileSync(path, "utf8");
    const { program, comments } = parseSync(path, text);
    for (const { start, end } of comments) text = text.slice(0, start).padEnd(end) + text.slice(end);
    this.#parsed.set(module, { text, body: program.body });
    return { text, body: program.body };
  }
}

/** One statement may declare several variables. */
function declaredBy(statement: Program["body"][number]): Declared[] {
  const declaration = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
  if (declaration === null) return [];
  return (
    declaration.type === "VariableDeclaration" ? declaration.declarations : [declaration]
  ) as Declared[];
}

/** Returns a declaration if it declares the name. Of `const { a, b }: T`, it returns only that name's part. */
function textsOf(name: string, { id, start, end }: Declared, text: string): string[] {
  if (id?.type === "Identifier") return id.name === name ? [text.slice(start, end)] : [];
  if (id?.type !== "ObjectPattern") return [];
  const [, type] = /^[^}]*\}: ([^]*)$/.exec(text.slice(start, end))!;
  return id.properties.flatMap((property) =>
    property.type === "Property" && property.value.type === "Identifier" && property.value.name === name
      ? [`${name}: ${type}["${text.slice(property.key.start, property.key.end)}"]`]
      : [],
  );
}

function nameOf(name: ModuleExportName): string {
  return name.type === "Identifier" ? name.name : name.value;
}

/** Leaves out what changes without a change to the API: private members, and the paths of imported types. */
function tidy(declaration: string): string {
  return declaration
    .replaceAll(/^(export )?(declare )?/gm, "")
    .replaceAll(/import\("[^"]*"\)\./g, "")
    .split("\n")
    .map((line) => line.trimEnd())
    .filter((line) => line !== "" && !/^(private |#private)/.test(line.trimStart()))
    .join("\n");
}
