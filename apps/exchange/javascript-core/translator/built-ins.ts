// Functions that AssemblyScript has without an import.
import type { CallExpression } from "oxc-parser";
import { translateAs, translateExpression } from "./expressions.ts";
import { isNumber, isWord, type Type } from "./number-types.ts";
import type { Scope } from "./scope.ts";

/** Instructions that access the memory, with the type of the value in the memory and in the program. */
const instructions: ReadonlyMap<string, readonly [stored: Type, type: Type]> = new Map([
  ["i32.load8_u", ["u8", "i32"]],
  ["i32.load16_u", ["u16", "i32"]],
  ["i32.load", ["i32", "i32"]],
  ["i64.load", ["i64", "i64"]],
  ["i32.store8", ["u8", "i32"]],
  ["i32.store16", ["u16", "i32"]],
  ["i32.store", ["i32", "i32"]],
  ["i64.store", ["i64", "i64"]],
]);

/** @returns the type of the result; undefined if the call is of another function */
export function translateBuiltIn(node: CallExpression, scope: Scope): Type | undefined {
  const name = scope.file.textOf(node.callee);
  if (scope.find(name) !== undefined) return undefined;
  const instruction = instructions.get(name);
  if (instruction !== undefined) return translateAccess(node, name, ...instruction, scope);
  switch (name) {
    case "load":
    case "store": {
      const type = typeArgumentOf(node, scope);
      return translateAccess(node, name, type, type, scope);
    }
    case "changetype":
      return translateChangeOfType(node, scope);
    case "min":
    case "max":
      rename(node, `Math.${name}`, 2, scope);
      return translateExtreme(node, scope);
    case "clz":
    case "ctz": {
      rename(node, name === "clz" ? "Math.clz32" : "$.ctz", 1, scope);
      const type = translateExpression(node.arguments[0]!, scope, "i32");
      return isWord(type) ? type : scope.file.refuse(node, `${name} of ${type}`);
    }
    case "Math.floor":
    case "Math.ceil":
    case "Math.trunc":
    case "Math.abs":
      rename(node, name, 1, scope);
      return translateAs("f64", node.arguments[0]!, scope);
    default:
      return undefined;
  }
}

/** Translates `load(address, offset)` or `store(address, value, offset)`, whose offset is optional. */
function translateAccess(node: CallExpression, name: string, stored: Type, type: Type, scope: Scope): Type {
  if (!isNumber(stored)) scope.file.refuse(node, `${name} of ${stored}`);
  const isStore = name.includes("store");
  const types = isStore ? ["u32", type, "u32"] : ["u32", "u32"];
  const count = node.arguments.length === types.length ? types.length : types.length - 1;
  rename(node, `$.${isStore ? "store" : "load"}.${stored}`, count, scope);
  for (const [at, argument] of node.arguments.entries()) translateAs(types[at]!, argument, scope);
  return isStore ? "void" : type;
}

/** Translates a change from an address to a record, or back. */
function translateChangeOfType(node: CallExpression, scope: Scope): Type {
  const type = typeArgumentOf(node, scope);
  const isToRecord = scope.records.has(type);
  rename(node, isToRecord ? `new ${type}` : "$.addressOf", 1, scope);
  const from = translateExpression(node.arguments[0]!, scope);
  const isSupported = isToRecord ? isWord(from) : type === "u32" && scope.isRecord(from);
  return isSupported ? type : scope.file.refuse(node, `changetype from ${from} to ${type}`);
}

/** Translates the arguments of `min` or `max`. A literal takes the type of the other argument. */
function translateExtreme(node: CallExpression, scope: Scope): Type {
  const { file } = scope;
  const isLiteralFirst = /^-?[\d._]+$|^0x\w+$/.test(file.textOf(node.arguments[0]!));
  const [one, other] = isLiteralFirst ? node.arguments.toReversed() : node.arguments;
  const type = translateExpression(one!, scope, "f64");
  translateAs(type, other!, scope);
  const isSupported = !node.typeArguments && (isWord(type) || type === "f64");
  return isSupported ? type : file.refuse(node, "this minimum or maximum");
}

function typeArgumentOf(node: CallExpression, scope: Scope): Type {
  return scope.typeOf(node.typeArguments?.params[0] ?? scope.file.refuse(node, "this call without a type"));
}

/** Replaces the name of a function and its type argument, and checks the number of arguments. */
function rename(node: CallExpression, name: string, count: number, { file }: Scope): void {
  if (node.arguments.length !== count) file.refuse(node, "this number of arguments");
  file.replace(node.callee.start, (node.typeArguments ?? node.callee).end, name);
}
