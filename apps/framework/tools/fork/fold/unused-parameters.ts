import type { CallExpression, NewExpression, Node } from "oxc-parser";
import { type Edit, edited, isPure, type Module, nameOf, replacing } from "./module.ts";
import type { SourceTree } from "./source-tree.ts";
import { isEmptyPattern, isUsed, targetOf } from "./unused-names.ts";

type Call = CallExpression | NewExpression;

interface Parameter {
  readonly owner: Node & { readonly params: readonly Node[] };
  readonly index: number;
  readonly name: string;
}

/**
 * Removes the parameters that a file no longer uses, and their arguments. Without types, that is safe only if the function's name
 * finds all of its calls and nothing else. Otherwise the parameter gets an underscore.
 */
export function dropUnusedParameters(tree: SourceTree, path: string): void {
  for (let module = tree.parse(path), found; (found = unusedParameterIn(module)); module = tree.parse(path)) {
    const { owner, index, name } = found;
    const parameter = owner.params[index];
    const calls = callsOf(found, module, tree);
    const isLast = index === owner.params.length - 1;
    const isCallback = /^(CallExpression|Property)$/.test(module.parentOf(owner).type);
    if (calls === undefined && !(isLast && isCallback)) {
      const target = targetOf(parameter);
      const end =
        "typeAnnotation" in target && target.typeAnnotation ? target.typeAnnotation.start : target.end;
      const optional = "optional" in target && target.optional === true ? "?" : "";
      tree.set(path, edited(module.text, [{ start: target.start, end, text: `_${name}${optional}` }]));
      continue;
    }
    const edits = new Map<Module, Edit[]>([
      [module, [module.removing(parameter), ...undocumenting(found, module)]],
    ]);
    for (const [caller, call] of calls ?? []) {
      if (index < call.arguments.length) {
        edits.getOrInsert(caller, []).push(caller.removing(call.arguments[index]));
      }
    }
    for (const [each, own] of edits) tree.set(each.path, edited(each.text, own));
  }
}

function unusedParameterIn(module: Module): Parameter | undefined {
  for (const owner of module.nodes) {
    const isFunction = owner.type === "FunctionDeclaration" || owner.type === "FunctionExpression";
    if (!isFunction && owner.type !== "ArrowFunctionExpression") continue;
    for (const [index, target] of [...owner.params.map(targetOf).entries()].toReversed()) {
      if (isEmptyPattern(target)) {
        const [type] = /(?<=: )\w+/.exec(module.textOf(target)) ?? ["unused"];
        return { owner, index, name: type[0].toLowerCase() + type.slice(1) };
      }
      const name = nameOf(target) ?? "_";
      const parameter = owner.params[index];
      const isUnused =
        parameter.type === "TSParameterProperty"
          ? parameter.accessibility === "private" &&
            !readsMember(module.text, name) &&
            !isUsed(target, owner, module)
          : !isUsed(target, owner, module);
      if (isUnused && !/^(_|this$)/.test(name)) return { owner, index, name };
    }
  }
  return undefined;
}

/** @returns undefined unless every use of the function is a call whose argument can go */
function callsOf(
  { owner, index, name: parameter }: Parameter,
  home: Module,
  tree: SourceTree,
): [Module, Call][] | undefined {
  const around = home.parentOf(owner);
  const isMethod = around.type === "MethodDefinition" && around.kind !== "constructor";
  const id = idOf(owner, home);
  const name = nameOf(id);
  if (name === undefined) return undefined;
  if (around.type === "VariableDeclarator" && around.id.typeAnnotation) return undefined;
  if (isMethod && around.accessibility !== "private" && declarationsOf(name, tree) !== 1) return undefined;
  const mayUse = (path: string): boolean =>
    isMethod
      ? around.accessibility !== "private" && tree.texts.get(path)!.includes(`.${name}(`)
      : tree.importsOf(path).some(({ from }) => from === home.path);
  const users = tree.having(name).filter((path) => path !== home.path && mayUse(path));
  const calls: [Module, Call][] = [];
  for (const module of [home, ...users.map((path) => tree.parse(path))]) {
    for (const use of module.named(name)) {
      const parent = module.parentOf(use);
      if (use === id || /^(ImportSpecifier|TSTypeReference)$/.test(parent.type)) continue;
      const isMember = parent.type === "MemberExpression" && use === parent.property;
      if (isMethod && !isMember && !("key" in parent)) continue; // A variable of that name.
      const callee = isMember ? parent : use;
      const call = module.parentOf(callee);
      if (isMember !== isMethod || !("callee" in call) || call.callee !== callee) return undefined;
      if (call.arguments.slice(0, index + 1).some(({ type }) => type === "SpreadElement")) return undefined;
      const given = call.arguments.at(index);
      // Another class may have a method of that name.
      const isSure =
        !isMethod ||
        (call.arguments.length === owner.params.length && module.textOf(given!).endsWith(parameter));
      if (!isSure || (given !== undefined && !isPure(given))) return undefined;
      calls.push([module, call]);
    }
  }
  return calls.length > 0 ? calls : undefined;
}

/** Finds the name by which a function is called. */
function idOf(owner: Node, module: Module): Node | undefined {
  const around = module.parentOf(owner);
  if (around.type === "VariableDeclarator") return around.id;
  if (around.type !== "MethodDefinition") return "id" in owner ? (owner.id ?? undefined) : undefined;
  return around.kind === "constructor" ? idOf(module.parentOf(module.parentOf(around)), module) : around.key;
}

function readsMember(text: string, name: string): boolean {
  const destructured = text.match(/\{[^{}]*\} = this;/g) ?? [];
  return new RegExp(`this\\.${name}\\b`).test(text) || new RegExp(`\\b${name}\\b`).test(destructured.join());
}

function declarationsOf(method: string, tree: SourceTree): number {
  const declaration = new RegExp(`^ +(?:(?:protected|private|override|async) )*${method}\\??\\([^;]*`, "gm");
  const statements = tree.having(method).flatMap((path) => tree.texts.get(path)!.match(declaration) ?? []);
  return statements.filter((text) => text.includes("): ")).length;
}

function undocumenting({ owner, name }: Parameter, module: Module): Edit[] {
  let declaration: Node = owner;
  while (/^(Method|Variable|ExportNamed)/.test(module.parentOf(declaration).type)) {
    declaration = module.parentOf(declaration);
  }
  const tag = new RegExp(`(\\n *\\*)? @param ${name} [^@]*?(?=(\\n *\\*)? @|(?<!\\s)\\s*\\*/)`);
  return module.commentsAbove(declaration).map((comment) =>
    replacing(
      comment,
      module
        .textOf(comment)
        .replace(tag, "")
        .replace(/^\/\*\*\s*\*\/$/, ""),
    ),
  );
}
