import type { IfStatement, MethodDefinition, Node, TryStatement } from "oxc-parser";
import { type Edit, isPure, type Module, nameOf, replacing, type Rule } from "./module.ts";
import { referencesTo } from "./unused-names.ts";

/** Stands for the result of a comparison. Unlike `true` and `false`, it tells what folding has made from what was written. */
export const known = (value: boolean): string => `$known_${value}`;

export const withLiterals = (text: string): string => text.replaceAll("$known_", "");

/** Carries known results outwards, and deletes what they make unreachable. */
export const deadBranches: Rule = (node, module) => {
  const by = (other: Node): Edit => replacing(node, module.textOf(other));
  switch (node.type) {
    case "ParenthesizedExpression":
      return valueOf(node.expression) === undefined ? undefined : by(node.expression);
    case "UnaryExpression": {
      const value = valueOf(node.argument);
      return node.operator === "!" && value !== undefined ? replacing(node, known(!value)) : undefined;
    }
    case "LogicalExpression": {
      const { left, right, operator } = node;
      if (operator === "??") return undefined;
      const neutral = operator === "&&";
      if (valueOf(left) !== undefined) return by(valueOf(left) === neutral ? right : left);
      if (valueOf(right) === neutral) return by(left);
      return valueOf(right) !== undefined && isPure(left) ? by(right) : undefined;
    }
    case "ConditionalExpression": {
      const value = valueOf(node.test);
      return value === undefined ? undefined : by(value ? node.consequent : node.alternate);
    }
    case "SpreadElement":
      return spread(node, node.argument, module);
    case "Property":
      return /^migrations: \{\s*\}$/.test(module.textOf(node)) ? module.removing(node) : undefined;
    case "TryStatement":
      return onlyRethrows(node, module)
        ? replacing(node, module.textOf(node.block).slice(1, -1).trim())
        : undefined;
    case "VariableDeclaration":
      return inlined(node, module);
    case "ExpressionStatement":
      return isEmptySuite(node.expression, module) ? module.removing(node) : undefined;
    case "IfStatement":
      return decided(node, module);
    case "WhileStatement":
      return valueOf(node.test) === false ? module.removing(node) : undefined;
    case "ForOfStatement":
      return module.textOf(node.body) === "{}" && isPure(node.right) ? module.removing(node) : undefined;
    case "BlockStatement":
      return unreachable(node, node.body, module);
    case "MethodDefinition":
      return onlyCallsSuper(node, module) || isIdleHook(node) ? module.removing(node) : undefined;
    default:
      return undefined;
  }
};

const valueOf = (node: Node | null): boolean | undefined =>
  [true, false].find((value) => nameOf(node) === known(value));

function spread(node: Node, argument: Node, module: Module): Edit | undefined {
  if (argument.type === "ParenthesizedExpression") {
    const { expression } = argument;
    if (valueOf(expression) === false) return module.removing(node);
    if (expression.type !== "ObjectExpression" && expression.type !== "ArrayExpression") return undefined;
    const entries = module.textOf(expression).slice(1, -1).trimEnd().replace(/,$/, "");
    return entries === "" ? module.removing(node) : replacing(node, entries);
  }
  return valueOf(argument) === false ? module.removing(node) : undefined;
}

/** Puts a constant with a known value in the place of its uses. */
function inlined(node: Node & { type: "VariableDeclaration" }, module: Module): Edit[] | undefined {
  const [{ id, init }] = node.declarations;
  const value = valueOf(init);
  if (node.kind !== "const" || id.type !== "Identifier" || value === undefined) return undefined;
  if (module.parentOf(node).type === "ExportNamedDeclaration") return undefined;
  const uses = referencesTo(id, module.parentOf(node), module).map((use) => {
    const parent = module.parentOf(use);
    const key = parent.type === "Property" && parent.shorthand ? `${id.name}: ` : "";
    return replacing(use, key + known(value));
  });
  return [module.removing(node), ...uses];
}

function decided(node: IfStatement, module: Module): Edit | undefined {
  const value = valueOf(node.test);
  if (value === undefined) {
    const isEmpty = node.alternate === null && /^\{\s*\}$/.test(module.textOf(node.consequent));
    return isEmpty && isPure(node.test) ? module.removing(node) : undefined;
  }
  const kept = value ? node.consequent : node.alternate;
  if (kept === null) return module.removing(node);
  const isUnwrapped = kept.type === "BlockStatement" && module.parentOf(node).type === "BlockStatement";
  return replacing(node, isUnwrapped ? module.textOf(kept).slice(1, -1).trim() : module.textOf(kept));
}

function unreachable(block: Node, statements: readonly Node[], module: Module): Edit[] | undefined {
  const exit = statements.findIndex(({ type }) => /^(Return|Throw|Continue|Break)Statement$/.test(type));
  if (exit < 0) return undefined;
  const isIdle =
    module.textOf(statements[exit]) === "return;" && /Function/.test(module.parentOf(block).type);
  return statements
    .slice(isIdle ? exit : exit + 1)
    .filter(({ type }) => type !== "FunctionDeclaration") // It is hoisted.
    .map((statement) => module.removing(statement));
}

function onlyCallsSuper({ override, key, value }: MethodDefinition, module: Module): boolean {
  if (override !== true || value.body === null) return false;
  const call = `super.${nameOf(key)}(${value.params.map(nameOf).join()});`;
  const body = value.body.body.map((each) => module.textOf(each).replaceAll(/\s|,(?=\s*\))/g, "")).join("");
  return body === call || body === `return${call}` || /^const(\w+)=(.*)return\1;$/.exec(body)?.[2] === call;
}

const isIdleHook = ({ key, value }: MethodDefinition): boolean =>
  nameOf(key) === "onVersionActivated" && value.body?.body.length === 0;

const onlyRethrows = ({ handler, finalizer }: TryStatement, module: Module): boolean =>
  finalizer === null && /^catch \((\w+)\) \{\s*throw \1;\s*\}$/.test(module.textOf(handler!));

/** True for a `describe` that has only declarations and hooks. */
function isEmptySuite(call: Node, module: Module): boolean {
  if (call.type !== "CallExpression" || !module.text.startsWith("describe", call.start)) return false;
  const suite = call.arguments.at(-1);
  if (suite?.type !== "ArrowFunctionExpression" || suite.body.type !== "BlockStatement") return false;
  return suite.body.body.every((each) =>
    /^(const|let|function|async|before|after)/.test(module.textOf(each)),
  );
}
