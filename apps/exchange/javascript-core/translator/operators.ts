// Operators. WebAssembly wraps the result of each operation on integers; the translation wraps it explicitly.
import type {
  AssignmentExpression,
  BinaryExpression,
  Span,
  UnaryExpression,
  UpdateExpression,
} from "oxc-parser";
import { translateAs, translateExpression, unify } from "./expressions.ts";
import { isNumber, isWord, type Type } from "./number-types.ts";
import type { Scope } from "./scope.ts";

const equalities = ["==", "!=", "===", "!=="];
const orderings = ["<", "<=", ">", ">="];
const shifts = ["<<", ">>", ">>>"];
const bitOperators = ["&", "|", "^"];

/** Code before, between and behind two operands. */
type Form = readonly [before: string, between: string, after: string];

export function translateBinary(node: BinaryExpression, scope: Scope, expected: Type | undefined): Type {
  const { left, operator, right } = node;
  const { file } = scope;
  const isOnBits = shifts.includes(operator) || bitOperators.includes(operator);
  const leftType = translateExpression(left, scope, isOnBits && expected === "f64" ? "i64" : expected);
  let type = leftType;
  if (shifts.includes(operator)) {
    // JavaScript does not reduce the count of a bigint's shift to six bits.
    const isCounted = leftType !== "i64" || Number(file.textOf(right)) < 64;
    if (!isCounted || file.textOf(right).startsWith("-")) file.refuse(node, "this count of a shift");
    translateAs(leftType, right, scope);
  } else {
    const rightType = translateExpression(right, scope, leftType);
    type = unify(left, leftType, right, rightType, scope);
    const isMixed = leftType.startsWith("u") !== rightType.startsWith("u") && type !== "f64";
    if (isMixed && orderings.includes(operator)) file.refuse(node, `${leftType} ${operator} ${rightType}`);
  }
  if (equalities.includes(operator) || orderings.includes(operator)) {
    return scope.isRecord(type) ? file.refuse(node, "a comparison of records") : "bool";
  }
  const [before, between, after] = formOf(operator, type, node, scope);
  if (between !== operator) file.replace(left.end, right.start, `${between} `);
  file.wrap(node, before, after);
  return type;
}

export function translateUnary(node: UnaryExpression, scope: Scope, expected: Type | undefined): Type {
  const { argument, operator } = node;
  if (operator === "!") return translateAs("bool", argument, scope);
  if (operator !== "-" && operator !== "~") scope.file.refuse(node, `the operator ${operator}`);
  const type = translateExpression(
    argument,
    scope,
    operator === "~" && expected === "f64" ? "i64" : expected,
  );
  const [before, , after] = formOf(operator === "~" ? "^" : "-", type, node, scope);
  scope.file.wrap(node, before, after);
  return type;
}

/** Translates `=`, `+=` and their like. The setter of a field wraps the value itself. */
export function translateAssignment(node: AssignmentExpression, scope: Scope): void {
  const { left, right } = node;
  const { file } = scope;
  const type = translateAs(translateExpression(left, scope), right, scope);
  if (node.operator === "=") return;
  const operator = node.operator.slice(0, -1);
  const [before, between, after] = formOf(operator, type, node, scope);
  const isField = left.type !== "Identifier";
  if ((isField && between !== operator) || (type === "i64" && shifts.includes(operator))) {
    file.refuse(node, `${node.operator} on this ${type}`);
  }
  if (isField || (before === "" && between === operator)) return;
  file.replace(left.end, right.start, ` = ${before}${left.name} ${between} `);
  file.wrap(right, "(", `)${after}`);
}

/** Translates `++` and `--`. @param isUsed true if an expression takes the value */
export function translateUpdate(node: UpdateExpression, scope: Scope, isUsed: boolean): Type {
  const { argument, operator, prefix } = node;
  const type = translateExpression(argument, scope);
  const [step, back] = operator === "++" ? "+-" : "-+";
  const [before, , after] = formOf(step!, type, node, scope);
  if (before === "") return type;
  if (argument.type !== "Identifier") {
    if (isUsed && prefix) scope.file.wrap(node, before, after);
    return type;
  }
  const one = type === "i64" ? "1n" : "1";
  const assignment = `${argument.name} = ${before}${argument.name} ${step} ${one}${after}`;
  const value = prefix ? `(${assignment})` : `${before}(${assignment}) ${back} ${one}${after}`;
  scope.file.replace(node.start, node.end, isUsed ? value : assignment);
  return type;
}

/** Returns the JavaScript that gives the result of an operator of WebAssembly. */
function formOf(operator: string, type: Type, node: Span, { file }: Scope): Form {
  const plain: Form = ["", operator, ""];
  const wrapped: Form = [`$.${type}(`, operator, ")"];
  if (type === "f64" && ["+", "-", "*", "/"].includes(operator)) return plain;
  if (type === "i32" && ["<<", ">>", ...bitOperators].includes(operator)) return plain;
  if (type === "i64" && [">>", ...bitOperators].includes(operator)) return plain;
  if (type === "i64" && ["+", "-", "*", "<<"].includes(operator)) return wrapped;
  if (isWord(type) && operator === "*") return [`$.${type}(Math.imul(`, ",", "))"];
  if (type === "u32" && operator === ">>") return ["", ">>>", ""];
  if (isWord(type) && ["+", "-", ...shifts, ...bitOperators].includes(operator)) return wrapped;
  const advice = isNumber(type) && type.startsWith("u") && !isWord(type) ? " without a cast to i32" : "";
  return file.refuse(node, `${operator} on ${type}${advice}`);
}
