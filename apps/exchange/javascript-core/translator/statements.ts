import type { Expression, Statement, VariableDeclaration } from "oxc-parser";
import { translateAs, translateExpression } from "./expressions.ts";
import type { Type } from "./number-types.ts";
import { translateAssignment, translateUpdate } from "./operators.ts";
import type { Scope } from "./scope.ts";

/** Translates a statement in place. @param result type that its function returns */
export function translateStatement(node: Statement, scope: Scope, result: Type): void {
  switch (node.type) {
    case "BlockStatement": {
      const inner = scope.inner();
      for (const statement of node.body) translateStatement(statement, inner, result);
      return;
    }
    case "VariableDeclaration":
      return translateVariables(node, scope);
    case "ExpressionStatement":
      return translateEffect(node.expression, scope);
    case "ReturnStatement":
      if (node.argument) translateAs(result, node.argument, scope);
      return;
    case "IfStatement":
      translateAs("bool", node.test, scope);
      translateStatement(node.consequent, scope, result);
      if (node.alternate) translateStatement(node.alternate, scope, result);
      return;
    case "WhileStatement":
    case "DoWhileStatement":
      translateAs("bool", node.test, scope);
      return translateStatement(node.body, scope, result);
    case "ForStatement": {
      const inner = scope.inner();
      if (node.init?.type === "VariableDeclaration") translateVariables(node.init, inner);
      else if (node.init) translateEffect(node.init, inner);
      if (node.test) translateAs("bool", node.test, inner);
      if (node.update) translateEffect(node.update, inner);
      return translateStatement(node.body, inner, result);
    }
    case "BreakStatement":
    case "ContinueStatement":
      return;
    default:
      scope.file.refuse(node, "this statement");
  }
}

/** Translates `const` or `let`, and declares the names. */
export function translateVariables({ declarations }: VariableDeclaration, scope: Scope): void {
  for (const declaration of declarations) {
    const { id, init } = declaration;
    if (id.type !== "Identifier" || !init) return scope.file.refuse(declaration, "this variable");
    const type = id.typeAnnotation
      ? translateAs(scope.takeType(id, id.typeAnnotation), init, scope)
      : translateExpression(init, scope);
    scope.declare(id.name, { kind: "value", type });
  }
}

/** Translates an expression whose value the program does not use. */
function translateEffect(node: Expression, scope: Scope): void {
  const { file } = scope;
  if (node.type === "AssignmentExpression") translateAssignment(node, scope);
  else if (node.type === "UpdateExpression") translateUpdate(node, scope, false);
  else if (file.textOf(node) !== "unreachable()") translateExpression(node, scope);
  else file.replace(node.start, node.end, 'throw new Error("unreachable")');
}
