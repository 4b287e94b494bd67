import type { ImportDeclaration, Node, TSEnumDeclaration } from "oxc-parser";
import { declareClass } from "./classes.ts";
import { type DeclaredFunction, declareFunction, translateImportedFunction } from "./functions.ts";
import type { Members, Scope } from "./scope.ts";
import { translateVariables } from "./statements.ts";

/** Links from a file to the rest of its program. */
export interface Surroundings {
  /** Returns the exports of a file; undefined while that file waits for this one. */
  readonly exportsOf: (name: string) => Members | undefined;
  /** Functions at whose beginning a debugger can stop. */
  readonly stops: readonly string[];
}

/** Translates the declarations of a file in place. @returns its exports */
export function translateModule(scope: Scope, surroundings: Surroundings): Members {
  const { file } = scope;
  const exported: string[] = [];
  const nodes = file.program.body.map((node): Node => {
    if (node.type !== "ExportNamedDeclaration") return node;
    const declaration = node.declaration ?? file.refuse(node, "an export without a declaration");
    const decorators = declaration.type === "ClassDeclaration" ? declaration.decorators : [];
    const keyword = file.text.indexOf("export ", decorators.at(-1)?.end ?? node.start);
    file.replace(keyword, keyword + "export ".length, "");
    exported.push(...namesOf(declaration));
    return declaration;
  });

  // A declaration may use those behind it, so each round needs the results of the rounds before it.
  const statics = new Map<Node, Members>();
  for (const node of nodes) {
    if (node.type === "ImportDeclaration") translateImport(node, scope, surroundings);
    else if (node.type === "TSEnumDeclaration") translateEnum(node, scope);
    else if (node.type === "ClassDeclaration") {
      statics.set(node, new Map());
      scope.declare(node.id!.name, { kind: "class", members: statics.get(node)! });
    } else if (namesOf(node).length === 0) file.refuse(node, "this statement outside a function");
  }
  const functions = nodes.flatMap((node): DeclaredFunction[] => {
    if (node.type === "ClassDeclaration") return declareClass(node, statics.get(node)!, scope);
    if (node.type !== "FunctionDeclaration" && node.type !== "TSDeclareFunction") return [];
    const declared = declareFunction(node, scope);
    scope.declare(node.id!.name, declared.signature);
    if (!node.body) translateImportedFunction(node, declared.signature, scope);
    else if (surroundings.stops.includes(node.id!.name)) {
      file.insert(node.body.start + 1, " if ($.isAtBreakPoint()) debugger;");
    }
    return [declared];
  });
  for (const node of nodes) if (node.type === "VariableDeclaration") translateVariables(node, scope);
  for (const { isGeneric, translateBody } of functions) if (!isGeneric) translateBody();
  for (const { isGeneric, translateBody } of functions) if (isGeneric) translateBody(); // Their calls are known now.
  return new Map(exported.map((name) => [name, scope.find(name)!]));
}

/** Lists the names that a declaration introduces; none for what a file may not declare. */
function namesOf(node: Node): string[] {
  switch (node.type) {
    case "VariableDeclaration": // An import copies a value, so it would miss the changes of a `let`.
      if (node.kind !== "const") return [];
      return node.declarations.flatMap(({ id }) => (id.type === "Identifier" ? id.name : []));
    case "ClassDeclaration":
    case "FunctionDeclaration":
    case "TSDeclareFunction":
    case "TSEnumDeclaration":
      return [node.id!.name];
    default:
      return [];
  }
}

function translateImport(node: ImportDeclaration, scope: Scope, { exportsOf }: Surroundings): void {
  const { file } = scope;
  const module =
    /^\.\/([\w-]+)$/.exec(node.source.value)?.[1] ?? file.refuse(node, "an import from another folder");
  const exports = exportsOf(`${module}.ts`) ?? file.refuse(node, "a cycle of imports");
  const names = node.specifiers.map((specifier) => {
    const name = file.textOf(specifier);
    scope.declare(name, exports.get(name) ?? file.refuse(specifier, "this import"));
    return name;
  });
  file.replace(node.start, node.end, `const { ${names.join(", ")} } = $.modules["${module}.ts"];`);
}

function translateEnum(node: TSEnumDeclaration, scope: Scope): void {
  const { file } = scope;
  const members: Members = new Map();
  file.replace(node.start, node.body.start, `const ${node.id.name} = `);
  for (const member of node.body.members) {
    const { id, initializer } = member;
    if (initializer?.type !== "Literal") return file.refuse(member, "a member of an enum without a literal");
    file.replace(id.end, initializer.start, ": ");
    members.set(file.textOf(id), { kind: "value", type: "i32" });
  }
  file.insert(node.end, ";");
  scope.declare(node.id.name, { kind: "enum", members });
}
