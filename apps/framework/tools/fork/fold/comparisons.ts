import type { CallExpression, Node } from "oxc-parser";
import { known } from "./dead-branches.ts";
import { type Edit, type Module, nameOf, replacing, type Rule } from "./module.ts";
import { referencesTo } from "./unused-names.ts";

/** What a file knows of the versions that are gone. */
export interface Past {
  /** Oldest version of each folded service, by its name. */
  readonly oldest: Readonly<Record<string, number>>;
  /** The constants that the file imports, if they name the oldest version of their service or an earlier one. */
  readonly constants: ReadonlyMap<string, { readonly version: number; readonly oldest: number }>;
  /** Oldest version of the service that the file belongs to. Only there does a literal stand for one of its versions. */
  readonly ownOldest: number | undefined;
}

/** Marks what exists only for earlier versions, where no comparison says so: `// @before ticketing 6`. */
export const MARK: RegExp = /@before ([a-z-]+) (\d+)/;

const ACTIVE_VERSION = /^((this\.)?(context|naive)\.|this\.)?version$/;

/** Decides everything that asks for a version below the oldest. */
export function comparisons(past: Past): Rule {
  return (node, module) => {
    if (isMarked(node, module, past)) return withoutMarked(node, module);
    if (node.type === "Property" && nameOf(node.key) === "since") return partSince(node, module, past);
    if (node.type === "Property" && nameOf(node.key) === "until" && pastVersion(node.value, past, false)) {
      return module.removing(module.parentOf(module.parentOf(node))); // No snapshot that is left has this part.
    }
    if (node.type === "BinaryExpression") {
      const active = module.textOf(node.left);
      const other = /version$/i.test(active)
        ? pastVersion(node.right, past, ACTIVE_VERSION.test(active))
        : undefined;
      const result = other && resultOf(node.operator, other.version, other.oldest);
      return result === undefined ? undefined : replacing(node, known(result));
    }
    return node.type === "CallExpression"
      ? (storedSince(node, module, past) ?? activation(node, module, past))
      : undefined;
  };
}

/**
 * Replaces the constants that are left by numbers. In a contract, a field's version fixes its place in messages. A test asks for a
 * version that has the feature, and the oldest one does.
 */
export function numbers({ constants }: Past): Rule {
  return (node, module) => {
    const constant = constants.get(nameOf(node) ?? "");
    const { type } = module.parentOf(node);
    if (constant === undefined || type === "ImportSpecifier") return undefined;
    return replacing(node, `${module.path.includes("/test/") ? constant.oldest : constant.version}`);
  };
}

function isMarked(node: Node, module: Module, { oldest }: Past): boolean {
  const parent = module.parentOf(node);
  if (node === parent || !/\d\s+$/.test(module.text.slice(Math.max(0, node.start - 40), node.start))) {
    return false;
  }
  if (parent !== module.program && parent.start === node.start) return false;
  const [, service, version] = MARK.exec(module.commentsAbove(node).at(-1)?.value ?? "") ?? [];
  return service !== undefined && Number(version) <= (oldest[service] ?? 0);
}

/** Of `[...marked, ...list]`, only the list is left. */
function withoutMarked(node: Node, module: Module): Edit {
  const parent = module.parentOf(node);
  const [other, ...more] =
    parent.type === "ArrayExpression" ? parent.elements.filter((each) => each !== node) : [];
  const isList =
    other?.type === "SpreadElement" && more.length === 0 && !module.textOf(other).endsWith(".values()");
  return isList ? replacing(parent, module.textOf(other.argument)) : module.removing(node);
}

function pastVersion(
  node: Node | undefined,
  { constants, ownOldest }: Past,
  mayBeLiteral: boolean,
): { readonly version: number; readonly oldest: number } | undefined {
  if (node?.type !== "Literal") return constants.get(nameOf(node) ?? "");
  const { value } = node;
  if (!mayBeLiteral || ownOldest === undefined || typeof value !== "number") return undefined;
  return value > 0 && value <= ownOldest ? { version: value, oldest: ownOldest } : undefined;
}

/** @returns undefined if the result differs between the oldest version and later ones */
function resultOf(operator: string, version: number, oldest: number): boolean | undefined {
  if (operator === ">=" || operator === "<") return operator === ">=";
  if (version === oldest) return undefined;
  return { ">": true, "!==": true, "<=": false, "===": false }[operator];
}

/** Every snapshot that is left has the field of `since(VERSION, field, fallback)`. */
function storedSince(node: CallExpression, module: Module, past: Past): Edit | undefined {
  const [version, field] = node.arguments;
  if (nameOf(node.callee) !== "since" || pastVersion(version, past, true) === undefined) return undefined;
  const isOfSnapshots = module.text
    .split(";")
    .some((statement) => /stored-entity(\.ts)?"$/.test(statement) && /\bsince\b/.test(statement));
  return isOfSnapshots ? replacing(node, module.textOf(field)) : undefined;
}

/** Every snapshot that is left has the part of the state that is declared with `{ since: VERSION }`. */
function partSince(node: Node & { type: "Property" }, module: Module, past: Past): Edit | Edit[] | undefined {
  if (!module.text.includes("/stored-state.ts") || pastVersion(node.value, past, true) === undefined) {
    return undefined;
  }
  const object = module.parentOf(node);
  if (object.type !== "ObjectExpression" || object.properties.length > 1) return module.removing(node);
  const around = module.parentOf(object);
  if (around.type === "AssignmentPattern") return replacing(object, "{}");
  if (around.type !== "VariableDeclarator") return module.removing(object);
  const uses = referencesTo(around.id, module.program, module).map((use) =>
    module.parentOf(use).type === "SpreadElement" ? module.parentOf(use) : use,
  );
  return [module.parentOf(around), ...uses].map((each) => module.removing(each));
}

/** A test begins in the oldest version, so `host.activate(VERSION)` does nothing. */
function activation(node: CallExpression, module: Module, past: Past): Edit | undefined {
  const { callee, arguments: given } = node;
  if (callee.type !== "MemberExpression" || nameOf(callee.property) !== "activate") return undefined;
  if (past.ownOldest === undefined || given.length > 1 || !pastVersion(given[0], past, true)) {
    return undefined;
  }
  const parent = module.parentOf(node);
  const isAlone = parent.type === "ExpressionStatement" && /^[\w.]+$/.test(module.textOf(callee));
  return isAlone ? module.removing(parent) : replacing(node, module.textOf(callee.object));
}
