import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import {
  type Expression,
  type ObjectExpression,
  type ObjectProperty,
  parseSync,
  type Span,
  Visitor,
  type VisitorObject,
} from "oxc-parser";

// The two edits that `keep` makes in TypeScript. The formatter tidies up after them.

/**
 * Takes names out of a module's imports and exports, and out of its arrays and objects: `[fix]`, `[plugin()]`, `{ fix: round }`.
 * Any other use is the fork's own and stays, so that the compiler points at it.
 */
export function withoutNames(source: string, names: readonly string[]): string {
  const cuts: Span[] = [];
  const isNamed = (node: { readonly type: string; readonly name?: unknown }): boolean =>
    node.type === "Identifier" && names.includes(node.name as string);
  const isListed = (node: Expression): boolean =>
    isNamed(node.type === "CallExpression" && node.arguments.length === 0 ? node.callee : node);
  const cutSpecifiers = (
    statement: Span,
    specifiers: readonly (Span & { local: { type: string } })[],
  ): void => {
    const gone = specifiers.filter(({ local }) => isNamed(local));
    cuts.push(...(gone.length > 0 && gone.length === specifiers.length ? [statement] : gone));
  };
  visit(source, {
    ImportDeclaration: (node) => cutSpecifiers(node, node.specifiers),
    ExportNamedDeclaration: (node) => cutSpecifiers(node, node.specifiers),
    ArrayExpression: ({ elements }) =>
      cuts.push(
        ...elements.flatMap((each) => (each && each.type !== "SpreadElement" && isListed(each) ? each : [])),
      ),
    ObjectExpression: ({ properties }) =>
      cuts.push(...properties.filter((each) => each.type === "Property" && isListed(each.value))),
  });
  return cuts
    .toSorted((one, other) => other.start - one.start)
    .reduce((text, { start, end }) => text.slice(0, start) + text.slice(end).replace(/^,?\n?/, ""), source);
}

/** Returns the name of the brand in an `application.ts`; undefined if it has none, or computes it. */
export function brandNameIn(source: string): string | undefined {
  const name = memberOf(memberOf(definitionIn(source), "brand")?.value, "name")?.value;
  return name?.type === "Literal" && typeof name.value === "string" ? name.value : undefined;
}

/** Sets that name, and leaves the logo and the colour as they are. @throws CodedError OWN_BRAND */
export function withBrandName(source: string, name: string): string {
  const definition = definitionIn(source);
  const brand = memberOf(definition, "brand");
  const [literal, after] = [JSON.stringify(name), memberOf(definition, "name")];
  if (brand === undefined && after !== undefined) {
    return `${source.slice(0, after.end)},\nbrand: { name: ${literal} }${source.slice(after.end)}`;
  }
  const former = memberOf(brand?.value, "name");
  if (former === undefined) {
    throw new CodedError(
      "OWN_BRAND",
      "--name cannot edit this application.ts: set brand.name there yourself",
    );
  }
  return `${source.slice(0, former.start)}name: ${literal}${source.slice(former.end)}`;
}

function definitionIn(source: string): ObjectExpression | undefined {
  let found: ObjectExpression | undefined;
  visit(source, {
    CallExpression({ callee, arguments: [given] }) {
      const isDefinition = callee.type === "Identifier" && callee.name === "defineApplication";
      if (isDefinition && given?.type === "ObjectExpression") found ??= given;
    },
  });
  return found;
}

function memberOf(object: Expression | undefined, name: string): ObjectProperty | undefined {
  if (object?.type !== "ObjectExpression") return undefined;
  return object.properties.find(
    (each): each is ObjectProperty =>
      each.type === "Property" && each.key.type === "Identifier" && each.key.name === name,
  );
}

function visit(source: string, visitor: VisitorObject): void {
  new Visitor(visitor).visit(parseSync("module.ts", source).program);
}
