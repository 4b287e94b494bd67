import type { Node } from "oxc-parser";
import { nameOf, replacing, type Rule } from "./module.ts";
import type { SourceTree } from "./source-tree.ts";
import { referencesTo } from "./unused-names.ts";

const isLegacy = (path: string): boolean => path.includes("/legacy/");

/** Deletes the files of `legacy` folders that only import each other, and the files that have nothing left. */
export function deleteUnusedFiles(tree: SourceTree): void {
  const reached = new Set(tree.texts.keys().filter((path) => !isLegacy(path)));
  for (const path of reached) {
    for (const { from } of tree.importsOf(path)) if (tree.texts.has(from)) reached.add(from);
  }
  for (const path of tree.texts.keys()) {
    const isEmpty = tree.changed.has(path) && !hasContent(path, tree.texts.get(path)!);
    if (isEmpty || !reached.has(path)) tree.delete(path);
  }
  for (const path of tree.texts.keys()) {
    const lost = tree
      .importsOf(path)
      .find(({ from, namespace }) => namespace && isLegacy(from) && !tree.texts.has(from));
    if (lost === undefined) continue;
    tree.rewrite(path, (node, module) =>
      nameOf(addedBy(node)) === lost.namespace ? module.removing(node) : undefined,
    );
  }
}

/** Deletes the exports that `before` imported and `tree` does not. One that its own file uses stays as it is. */
export function deleteUnusedExports(tree: SourceTree, before: SourceTree): void {
  const imported = importedNames(tree);
  const lost = importedNames(before).difference(imported);
  for (const [path, names] of Map.groupBy(lost, (each) => each.split("#")[0])) {
    if (!tree.texts.has(path) || imported.has(`${path}#*`)) continue;
    const isLost = (id: Node | undefined): boolean => names.includes(`${path}#${nameOf(id)}`);
    tree.rewrite(path, (node, module) => {
      if (node.type === "ExportSpecifier") return isLost(node.exported) ? module.removing(node) : undefined;
      if (node.type !== "ExportNamedDeclaration") return undefined;
      if (node.declaration === null) return node.specifiers.length === 0 ? module.removing(node) : undefined;
      const id = idOf(node.declaration);
      if (!isLost(id)) return undefined;
      const uses = referencesTo(id!, module.program, module);
      return uses.every(({ start }) => start > node.start && start < node.end)
        ? module.removing(node)
        : undefined;
    });
  }
}

/** Deletes the members of classes that `before` used and `tree` does not. It goes by names, so a namesake keeps a member. */
export function deleteUnusedMembers(tree: SourceTree, before: SourceTree, folders: readonly string[]): void {
  const rarer = new Set([...tree.changed].flatMap((path) => lostWords(path, tree, before)));
  for (const [path, text] of tree.texts) {
    if (!folders.some((folder) => path.startsWith(`${folder}/`))) continue;
    const members = Array.from(
      text.matchAll(/^ {2}(?:(?:protected|readonly|get) )*(\w+)[(:]/gm),
      ([, name]) => name,
    );
    // Handlers are called by their names, which no source needs to have.
    const unused = members.filter((name) => rarer.has(name) && !/^on[A-Z]/.test(name) && tree.hasOnce(name));
    if (unused.length === 0) continue;
    tree.rewrite(path, (node, module) => {
      const isMember = node.type === "MethodDefinition" || node.type === "PropertyDefinition";
      return isMember && unused.includes(nameOf(node.key)!) ? module.removing(node) : undefined;
    });
  }
}

/** Takes the members that classes have lost out of each `Pick<…>` of their service. */
export function unpickLostMembers(tree: SourceTree, before: SourceTree, folder: string): void {
  const paths = [...tree.texts.keys()].filter((path) => path.startsWith(`${folder}/`));
  const membersIn = (source: SourceTree): Set<string> =>
    new Set(
      paths
        .filter((path) => tree.changed.has(path))
        .flatMap((path) => source.texts.get(path)!.match(/(?<=^ {2}readonly )\w+/gm) ?? []),
    );
  const lost = [...membersIn(before).difference(membersIn(tree))].map((name) => `"${name}"`);
  for (const path of paths) {
    if (lost.some((name) => tree.texts.get(path)!.includes(name))) tree.rewrite(path, unpicking(lost));
  }
}

/** Returns the module that a member or a call hands to the rules: `legacy = legacy`, or `addLegacy(legacy);`. */
function addedBy(node: Node): Node | null | undefined {
  if (node.type === "PropertyDefinition") return node.value;
  const call = node.type === "ExpressionStatement" ? node.expression : undefined;
  return call?.type === "CallExpression" ? call.arguments[0] : undefined;
}

function unpicking(lost: readonly string[]): Rule {
  return (node, module) => {
    if (node.type !== "TSTypeReference" || nameOf(node.typeName) !== "Pick") return undefined;
    const keys = node.typeArguments!.params[1];
    const all = (keys.type === "TSUnionType" ? keys.types : [keys]).map((key) => module.textOf(key));
    const left = all.filter((key) => !lost.includes(key));
    return left.length < all.length ? replacing(keys, left.join(" | ") || "never") : undefined;
  };
}

/** Lists the names that files import, as `path#name`. */
function importedNames(tree: SourceTree): Set<string> {
  const imports = [...tree.texts.keys()].flatMap((path) => tree.importsOf(path));
  return new Set(
    imports.flatMap(({ from, names, namespace }) => {
      // A service hands its legacy module to the rules, so any file may use it.
      if (namespace === undefined || !isLegacy(from)) return names.map((name) => `${from}#${name}`);
      const member = new RegExp(`(?<=\\b${namespace}\\.)\\w+`, "g");
      const used = tree.having(namespace).flatMap((path) => tree.texts.get(path)!.match(member) ?? []);
      return used.map((name) => `${from}#${name}`);
    }),
  );
}

function lostWords(path: string, tree: SourceTree, before: SourceTree): string[] {
  const now = tree.wordsOf(path);
  return [...before.wordsOf(path)].flatMap(([word, count]) => ((now.get(word) ?? 0) < count ? word : []));
}

function idOf(declaration: Node): Node | undefined {
  if (declaration.type === "VariableDeclaration") return declaration.declarations[0].id;
  return "id" in declaration ? (declaration.id ?? undefined) : undefined;
}

function hasContent(path: string, text: string): boolean {
  return path.endsWith(".test.ts")
    ? /\b(test|describe)\w*[.(]/.test(text)
    : /^(?!import|[/ }]|$)/m.test(text);
}
