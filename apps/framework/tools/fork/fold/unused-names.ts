import type { Node } from "oxc-parser";
import { childrenOf, isPure, type Module, nameOf, replacing, type Rule } from "./module.ts";

/** Deletes the imports, variables, functions and types that their own file no longer uses, unless it exports them. */
export const unusedNames: Rule = (node, module) => {
  const parent = module.parentOf(node);
  const isUnused = (id: Node | null, scope: Node): boolean =>
    id?.type === "Identifier" && !id.name.startsWith("_") && !isUsed(id, scope, module);
  const isInside = ({ start }: Node): boolean => start >= node.start && start < node.end;
  switch (node.type) {
    case "ImportDeclaration": {
      const unused = node.specifiers.filter(({ local }) => isUnused(local, parent));
      if (unused.length > 0 && unused.length === node.specifiers.length) return module.removing(node);
      return unused.map((specifier) => module.removing(specifier));
    }
    case "FunctionDeclaration":
    case "ClassDeclaration":
    case "TSInterfaceDeclaration":
    case "TSTypeAliasDeclaration":
      return /^(Program|BlockStatement)$/.test(parent.type) &&
        usesOf(node.id!, parent, module).every(isInside)
        ? module.removing(node)
        : undefined;
    case "VariableDeclaration": {
      const [{ id, init }, ...others] = node.declarations;
      if (!/^(Program|BlockStatement)$/.test(parent.type) || others.length > 0) return undefined;
      if (node.kind.endsWith("using") || node.declare === true) return undefined;
      if (!isUnused(id, parent) && !isEmptyPattern(id)) return undefined;
      const isIdle = init === null || isPure(init) || parent.type === "Program";
      return isIdle ? module.removing(node) : replacing(node, `${module.textOf(init)};`);
    }
    case "ObjectPattern": {
      // Beside a rest element, a name that is not used still takes its member out.
      const scope = scopeOfPattern(node, module);
      if (scope === undefined || node.properties.some(({ type }) => type === "RestElement")) return undefined;
      return node.properties
        .filter(
          (each) =>
            each.type === "Property" && (isUnused(targetOf(each.value), scope) || isEmptyPattern(each.value)),
        )
        .map((each) => module.removing(each));
    }
    case "ArrayPattern": {
      const scope = scopeOfPattern(node, module);
      const last = node.elements.at(-1);
      const unused = node.elements.filter((each) => scope !== undefined && isUnused(each, scope));
      return unused.map((each) => (each === last ? module.removing(each!) : replacing(each!, "")));
    }
    case "PropertyDefinition":
    case "MethodDefinition": {
      const name = nameOf(node.key) ?? "constructor";
      const isPrivate = node.accessibility === "private" && name !== "constructor";
      if (module.textOf(node).replaceAll(/\s/g, "") === "constructor(){}") return module.removing(node);
      return isPrivate && module.named(name).every(isInside) ? module.removing(node) : undefined;
    }
    default:
      return undefined;
  }
};

export const isEmptyPattern = (node: Node): boolean =>
  (node.type === "ObjectPattern" && node.properties.length === 0) ||
  (node.type === "ArrayPattern" && node.elements.every((each) => each === null));

/** Returns what a parameter or a member of a pattern declares, without its default. */
export const targetOf = (node: Node): Node => {
  if (node.type === "TSParameterProperty") return targetOf(node.parameter);
  return node.type === "AssignmentPattern" ? node.left : node;
};

const declarations = new WeakMap<Node, Node[]>();
const SCOPE = /Function|Statement$/;

/** Lists the uses of a declared name within its scope. */
export const referencesTo = (declared: Node, scope: Node, module: Module): Node[] =>
  usesOf(declared, scope, module).toArray();

export const isUsed = (declared: Node, scope: Node, module: Module): boolean =>
  usesOf(declared, scope, module).some(() => true);

function usesOf(declared: Node, scope: Node, module: Module): IteratorObject<Node> {
  const name = nameOf(declared)!;
  const isHiddenIn = (inner: Node): boolean =>
    inner !== scope &&
    SCOPE.test(inner.type) &&
    declarations
      .getOrInsertComputed(inner, declaredIn)
      .some((other) => other !== declared && nameOf(other) === name);
  return module
    .named(name)
    .values()
    .filter((use) => {
      if (use.start === declared.start || isKey(use, module.parentOf(use))) return false;
      let around = use;
      while (around !== scope && around !== module.program && !isHiddenIn(around)) {
        around = module.parentOf(around);
      }
      return around === scope;
    });
}

function isKey(node: Node, parent: Node): boolean {
  if ("computed" in parent && parent.computed) return false;
  if (parent.type === "MemberExpression") return node === parent.property;
  if (parent.type === "ImportSpecifier") return true;
  if (/^TS(Function|Constructor)Type$|^TSMethodSignature$/.test(parent.type)) return true;
  return "key" in parent && node === parent.key && !("value" in parent && node === parent.value);
}

/** Lists the identifiers that a function or a block declares. */
function declaredIn(scope: Node): Node[] {
  const bound = (pattern: Node): Node[] => {
    if (pattern.type === "Identifier") return [pattern];
    if (pattern.type === "Property") return bound(pattern.value);
    if (pattern.type === "VariableDeclarator") return bound(pattern.id);
    if (pattern.type === "AssignmentPattern") return bound(pattern.left);
    return /Pattern$|^RestElement$|^VariableDeclaration$/.test(pattern.type)
      ? childrenOf(pattern).flatMap(bound)
      : [];
  };
  if (/^(Arrow)?Function/.test(scope.type) && "params" in scope) {
    return (scope.params as Node[]).flatMap(bound);
  }
  return /^(Block|For\w*)Statement$/.test(scope.type)
    ? childrenOf(scope).flatMap((each) => (each.type === "VariableDeclaration" ? bound(each) : []))
    : [];
}

/** @returns undefined if the pattern is exported, or assigns to names that exist already */
function scopeOfPattern(pattern: Node, module: Module): Node | undefined {
  let around = module.parentOf(pattern);
  while (/Pattern$|^(Property|VariableDeclarator|VariableDeclaration)$/.test(around.type)) {
    around = module.parentOf(around);
  }
  return /^(Program|BlockStatement|For\w*Statement|(Arrow)?Function\w+)$/.test(around.type)
    ? around
    : undefined;
}
