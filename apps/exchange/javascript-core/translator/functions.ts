import type { Function as FunctionNode } from "oxc-parser";
import type { Type } from "./number-types.ts";
import type { Scope, Signature } from "./scope.ts";
import { translateStatement } from "./statements.ts";

/** A function whose body waits until all names of its file are known. */
export interface DeclaredFunction {
  readonly signature: Signature;
  readonly isGeneric: boolean;
  readonly translateBody: () => void;
}

/**
 * Translates the head of a function or a method.
 *
 * @param result type of the result, for a setter, which names none
 */
export function declareFunction(node: FunctionNode, outer: Scope, result?: Type): DeclaredFunction {
  const { file } = outer;
  const scope = outer.inner();
  for (const { name } of node.typeParameters?.params ?? []) {
    scope.declareTypeParameter(name.name, node.id?.name ?? file.refuse(node, "a generic method"));
  }
  file.remove(node.typeParameters);
  const parameters = node.params.map((parameter) => {
    if (parameter.type !== "Identifier") return file.refuse(parameter, "this parameter");
    const type = scope.takeType(parameter, parameter.typeAnnotation);
    scope.declare(parameter.name, { kind: "value", type });
    return type;
  });
  const signature: Signature = {
    kind: "function",
    parameters,
    result: result ?? scope.takeType(node, node.returnType),
  };
  const translateBody = (): void => {
    for (const statement of node.body?.body ?? []) translateStatement(statement, scope, signature.result);
  };
  return { signature, isGeneric: Boolean(node.typeParameters), translateBody };
}

/** Gives a `declare function` a body that calls the host, and converts the result as WebAssembly does. */
export function translateImportedFunction(node: FunctionNode, signature: Signature, { file }: Scope): void {
  const { parameters, result } = signature;
  if (parameters.some((type) => type !== "i32") || !["i32", "void"].includes(result)) {
    file.refuse(node, "an imported function with other types than i32");
  }
  const names = node.params.map((parameter) => /^\w+/.exec(file.textOf(parameter))![0]);
  const call = `$.imports.${node.id!.name}(${names.join(", ")})`;
  file.replace(node.start, node.start + "declare ".length, "");
  file.insert(node.returnType!.end, result === "void" ? ` { ${call}; }` : ` { return $.i32(${call}); }`);
}
