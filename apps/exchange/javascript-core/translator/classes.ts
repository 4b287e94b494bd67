import type { Class, MethodDefinition } from "oxc-parser";
import { type DeclaredFunction, declareFunction } from "./functions.ts";
import { bytesOf } from "./number-types.ts";
import type { Members, Scope } from "./scope.ts";

/**
 * Translates an `@unmanaged` class to a class whose objects have an address. Its fields lie in the order of their
 * declarations, each at a multiple of its size.
 *
 * @param statics gets the static methods
 * @returns the methods
 */
export function declareClass(node: Class, statics: Members, outer: Scope): DeclaredFunction[] {
  const { file, records } = outer;
  const { name, end: nameEnd } = node.id!;
  const isUnmanaged = node.decorators.map((decorator) => file.textOf(decorator)).join() === "@unmanaged";
  if (!isUnmanaged) file.refuse(node.id!, "a class without @unmanaged");
  if (node.superClass || node.typeParameters) file.refuse(node.id!, "a derived or generic class");
  if (records.has(name)) file.refuse(node.id!, "two classes with one name");
  const members: Members = new Map();
  records.set(name, members);
  const scope = outer.inner();
  scope.declare("this", { kind: "value", type: name });
  file.remove(node.decorators[0]);
  file.insert(nameEnd, " extends $.Record");
  file.insert(node.end, ` $.classes.push(${name});`);

  const methods: DeclaredFunction[] = [];
  let end = 0;
  for (const member of node.body.body) {
    if (member.type === "MethodDefinition" && member.kind !== "constructor") {
      methods.push(declareMethod(member, member.static ? statics : members, scope));
    } else if (
      member.type === "PropertyDefinition" &&
      member.typeAnnotation &&
      !member.value &&
      !member.static
    ) {
      const field = file.textOf(member.key);
      const type = scope.typeOf(member.typeAnnotation.typeAnnotation);
      const bytes = bytesOf.get(type) ?? file.refuse(member, "a field that is no number");
      const offset = Math.ceil(end / bytes) * bytes;
      end = offset + bytes;
      members.set(field, { kind: "value", type });
      file.replace(member.start, member.end, `static { $.field(this, "${field}", "${type}", ${offset}); }`);
    } else file.refuse(member, "this member");
  }
  return methods;
}

function declareMethod(node: MethodDefinition, members: Members, scope: Scope): DeclaredFunction {
  const { file } = scope;
  for (const decorator of node.decorators) {
    if (file.textOf(decorator) !== "@inline") file.refuse(decorator, "this decorator");
    file.remove(decorator);
  }
  if (node.accessibility) file.refuse(node, `a ${node.accessibility} method`);
  const method = declareFunction(node.value, scope, node.kind === "set" ? "void" : undefined);
  const { signature } = method;
  const type = node.kind === "set" ? signature.parameters[0]! : signature.result;
  members.set(file.textOf(node.key), node.kind === "method" ? signature : { kind: "value", type });
  return method;
}
