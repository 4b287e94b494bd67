// Each function translates one kind of expression in place, and returns its type.
import type { CallExpression, ConditionalExpression, Node, Span } from "oxc-parser";
import { translateBuiltIn } from "./built-ins.ts";
import { commonType, conversionOf, isAssignable, literalType, type Type } from "./number-types.ts";
import { translateBinary, translateUnary, translateUpdate } from "./operators.ts";
import type { Meaning, Scope } from "./scope.ts";

/** @param expected type that the context gives to literals */
export function translateExpression(node: Node, scope: Scope, expected?: Type): Type {
  switch (node.type) {
    case "Literal":
      return typeof node.value === "boolean" ? "bool" : translateNumber(node, scope, expected);
    case "Identifier":
    case "ThisExpression":
    case "MemberExpression": {
      const meaning = meaningOf(node, scope);
      return meaning.kind === "value"
        ? meaning.type
        : scope.file.refuse(node, `a ${meaning.kind} as a value`);
    }
    case "ParenthesizedExpression":
      return translateExpression(node.expression, scope, expected);
    case "TSTypeAssertion":
    case "TSAsExpression": {
      const { expression } = node;
      const type = scope.typeOf(node.typeAnnotation);
      if (node.type === "TSAsExpression") scope.file.replace(expression.end, node.end, "");
      else scope.file.replace(node.start, expression.start, "");
      convert(expression, translateExpression(expression, scope, type), type, scope);
      return type;
    }
    case "UnaryExpression":
      return node.operator === "-" && node.argument.type === "Literal"
        ? translateNumber(node, scope, expected)
        : translateUnary(node, scope, expected);
    case "BinaryExpression":
      if (node.operator === "in") return scope.file.refuse(node, "the operator in");
      return translateBinary(node, scope, expected);
    case "UpdateExpression":
      return translateUpdate(node, scope, true);
    case "LogicalExpression":
      translateAs("bool", node.left, scope);
      return translateAs("bool", node.right, scope);
    case "ConditionalExpression":
      return translateConditional(node, scope, expected);
    case "CallExpression":
      return translateBuiltIn(node, scope) ?? translateCall(node, scope);
    default:
      return scope.file.refuse(node, "this expression");
  }
}

/** Translates an expression whose value must have a type, or convert to it without a cast. */
export function translateAs(type: Type, node: Node, scope: Scope): Type {
  const own = translateExpression(node, scope, type);
  if (scope.bind(type, own)) return type;
  if (!isAssignable(own, type)) scope.file.refuse(node, `${own} in the place of ${type}`);
  convert(node, own, type, scope);
  return type;
}

/** Converts two translated operands to their common type. */
export function unify(left: Node, leftType: Type, right: Node, rightType: Type, scope: Scope): Type {
  const both = { start: left.start, end: right.end };
  const type = commonType(leftType, rightType) ?? scope.file.refuse(both, `${leftType} with ${rightType}`);
  convert(left, leftType, type, scope);
  convert(right, rightType, type, scope);
  return type;
}

function convert(node: Span, from: Type, to: Type, { file }: Scope): void {
  const functions = conversionOf(from, to) ?? file.refuse(node, `a conversion from ${from} to ${to}`);
  for (const name of functions) file.wrap(node, `${name}(`, ")");
}

/** Translates a literal, with its minus sign if it has one. */
function translateNumber(node: Span, { file }: Scope, expected: Type | undefined): Type {
  const text = file.textOf(node).replaceAll("_", "");
  const [, minus, digits] = /^(-?)(\d+|0x[\da-f]+|0b[01]+)$/i.exec(text) ?? [];
  if (digits === undefined) return Number.isNaN(Number(text)) ? file.refuse(node, "this literal") : "f64";
  const value = minus === "" ? BigInt(digits) : -BigInt(digits);
  if (value !== BigInt.asIntN(64, value) && expected !== "f64") file.refuse(node, "a literal beyond i64");
  const type = literalType(value, expected);
  if (type === "i64") file.wrap(node, "", "n");
  return type;
}

/** Finds what a name or a member means, and translates the expression before the dot. */
function meaningOf(node: Node, scope: Scope): Meaning {
  const { file } = scope;
  if (node.type !== "MemberExpression") {
    const name = file.textOf(node);
    if (name === "Infinity") return { kind: "value", type: "f64" };
    return scope.find(name) ?? file.refuse(node, "this name");
  }
  if (node.computed) file.refuse(node, "an index");
  const name = file.textOf(node.property);
  const owner = scope.find(file.textOf(node.object));
  const isStatic = owner?.kind === "class" || owner?.kind === "enum";
  const member = isStatic
    ? owner.members.get(name)
    : scope.memberOf(translateExpression(node.object, scope), name);
  return member ?? file.refuse(node, "this member");
}

function translateConditional(node: ConditionalExpression, scope: Scope, expected: Type | undefined): Type {
  const { test, consequent, alternate } = node;
  translateAs("bool", test, scope);
  const first = translateExpression(consequent, scope, expected);
  return unify(consequent, first, alternate, translateExpression(alternate, scope, expected ?? first), scope);
}

function translateCall(node: CallExpression, scope: Scope): Type {
  const callee = meaningOf(node.callee, scope);
  if (callee.kind !== "function" || callee.parameters.length !== node.arguments.length) {
    return scope.file.refuse(node, "this call");
  }
  scope.file.remove(node.typeArguments);
  for (const [at, argument] of node.arguments.entries()) translateAs(callee.parameters[at]!, argument, scope);
  return callee.result;
}
