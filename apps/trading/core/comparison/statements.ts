import { createHash } from "node:crypto";
import { type Node, parseSync, type Span, visitorKeys } from "oxc-parser";
import { withoutLayout } from "../mirrored-code.ts";

/** What is recorded of a statement, so that a later edit can be told from it without the old text. */
export interface RecordedStatement {
  /** Covers its text and its nesting, but not the statements inside it. */
  readonly digest: string;
  /** Digests of what an edit must not drop unnoticed: its nesting, conditions, calls and numbers. */
  readonly traits: readonly string[];
}

/** A statement, class member or imported name of a compiled module. */
export interface Statement extends RecordedStatement {
  readonly start: number;
  /** Those of its traits that are numbers. */
  readonly numbers: readonly string[];
  readonly probes: readonly Probe[];
}

/** A piece of code whose outcomes the comparison must all have. */
export interface Probe extends Span {
  /** For each outcome, what to report if it never occurred. */
  readonly outcomes: readonly string[];
  /** Code around the span, which calls `Probes` with `#` as the id. Without it, no outcome ever occurs. */
  readonly wrapper?: readonly [before: string, after: string];
}

/** A node with its place in the tree. */
interface Child {
  readonly node: Node;
  readonly parent: Node;
  readonly key: string;
}

const COMPARISONS = new Set(["<", "<=", ">", ">=", "==", "!=", "===", "!==", "in", "instanceof"]);

/** Lists the statements of a compiled module in the order of its text. */
export function statementsOf(code: string): Statement[] {
  const { program, errors } = parseSync("module.mjs", code, { preserveParens: false });
  if (errors.length > 0) throw new SyntaxError(errors[0].message);
  return childrenOf(program).flatMap((child) => statementsFrom(child, "", code));
}

/** Lists a statement, and then those inside it. */
function statementsFrom(statement: Child, nesting: string, code: string): Statement[] {
  const { node } = statement;
  const textOf = ({ start, end }: Span): string => withoutLayout(code.slice(start, end));
  // Only modules with a relative path have fingerprints.
  if (node.type === "ImportDeclaration" && node.source.value.startsWith(".") && node.specifiers.length > 0) {
    return node.specifiers.map((name) => {
      const digest = digestOf(`${name.type} ${textOf(name)} ${node.source.value}`);
      return { start: name.start, digest, traits: [digest], numbers: [], probes: [] };
    });
  }

  const parts: Child[] = [];
  const inner: Statement[] = [];
  let text = "";
  let end = node.start;
  const visit = (child: Child, path: string): void => {
    if (child === statement || !isStatement(child)) {
      parts.push(child);
      for (const next of childrenOf(child.node)) visit(next, path + stepTo(next, textOf));
      return;
    }
    inner.push(...statementsFrom(child, path, code));
    text += textOf({ start: end, end: child.node.start });
    end = child.node.end;
  };
  visit(statement, nesting);
  text += textOf({ start: end, end: node.end });

  const numbers = parts.flatMap(({ node }) => (isNumber(node) ? digestOf(textOf(node)) : []));
  const decisive = parts.filter(
    (part) => isCondition(part) || hidesBranch(part.node) || part.key === "callee",
  );
  const traits = [isDeclaration(statement) ? text : nesting, ...decisive.map(({ node }) => textOf(node))];
  const own: Statement = {
    start: node.start,
    digest: digestOf(`${nesting} ${text}`),
    traits: [...traits.map(digestOf), ...numbers],
    numbers,
    probes: [...executionProbes(statement), ...parts.flatMap((part) => branchProbes(part, code))],
  };
  return [own, ...inner];
}

function executionProbes(statement: Child): Probe[] {
  if (isDeclaration(statement)) return [];
  const { node, parent } = statement;
  const probe = { start: node.start, end: node.end, outcomes: ["did not run"] };
  if (parent.type === "Program" || parent.type === "ClassBody") {
    return [{ ...probe, outcomes: ["runs at startup, so its effect on commands is unknown"] }];
  }
  const isInList = ["BlockStatement", "StaticBlock", "SwitchCase"].includes(parent.type);
  return [{ ...probe, wrapper: isInList ? ["$probes.ran(#);", ""] : ["{$probes.ran(#);", "}"] }];
}

function branchProbes(part: Child, code: string): Probe[] {
  const { node, parent, key } = part;
  const { start, end } = node;
  const quote = (span: Span): string => `\`${code.slice(span.start, span.end).replaceAll(/\s+/g, " ")}\``;
  const probes: Probe[] = [];
  if (key === "body" && parent.type.includes("Function")) {
    const outcomes = ["was not called"];
    probes.push(
      node.type === "BlockStatement"
        ? { start: start + 1, end, outcomes, wrapper: ["$probes.ran(#);", ""] }
        : { start, end, outcomes, wrapper: ["($probes.ran(#),", ")"] },
    );
  }
  if (isCondition(part)) {
    const outcomes = [false, true].map((value) => `${quote(node)} was never ${value}`);
    probes.push({ start, end, outcomes, wrapper: ["$probes.condition(#,(", "))"] });
  }
  if (key === "callee" && parent.type === "CallExpression" && /^`Math\.m(in|ax)`$/.test(quote(node))) {
    const outcomes = parent.arguments.map((value) => `${quote(node)} never chose ${quote(value)}`);
    probes.push({ start, end, outcomes, wrapper: ["$probes.choice(#,", ")"] });
  }
  if (hidesBranch(node)) probes.push({ start, end, outcomes: ["has a branch that cannot be measured"] });
  return probes;
}

function childrenOf(parent: Node): Child[] {
  const members = parent as unknown as Record<string, Node | (Node | null)[] | undefined>;
  return visitorKeys[parent.type].flatMap((key) =>
    [members[key]].flat().flatMap((node) => (node ? { node, parent, key } : [])),
  );
}

/** Names a level of nesting. Braces are none. */
function stepTo({ parent, key }: Child, textOf: (span: Span) => string): string {
  if (parent.type === "BlockStatement") return "";
  const name = "key" in parent ? parent.key : "id" in parent ? parent.id : undefined;
  return `/${name ? textOf(name) : key}`;
}

function isStatement({ node, parent, key }: Child): boolean {
  if (parent.type === "ClassBody") return true;
  const isPartOfParent = ["init", "left", "declaration"].includes(key) || parent.type === "LabeledStatement";
  return /(Statement|Declaration)$/.test(node.type) && node.type !== "BlockStatement" && !isPartOfParent;
}

/** True for a statement that only gives a name to a function, a class or a literal. */
function isDeclaration({ node, parent }: Child): boolean {
  const declared = (node.type === "ExportNamedDeclaration" ? node.declaration : undefined) ?? node;
  if (declared.type !== "VariableDeclaration") {
    return ["FunctionDeclaration", "ClassDeclaration", "MethodDefinition"].includes(declared.type);
  }
  return parent.type === "Program" && declared.declarations.every(({ init }) => init?.type === "Literal");
}

/** Each operand of `&&` and `||` is a condition of its own, and so is a comparison that no branch tests. */
function isCondition({ node, parent, key }: Child): boolean {
  if (node.type === "LogicalExpression") return false;
  return (
    (key === "test" && parent.type !== "SwitchCase") ||
    (parent.type === "LogicalExpression" && parent.operator !== "??") ||
    (node.type === "UnaryExpression" && node.operator === "!") ||
    (node.type === "BinaryExpression" && COMPARISONS.has(node.operator))
  );
}

function hidesBranch(node: Node): boolean {
  return (
    ["AssignmentPattern", "CatchClause", "ChainExpression", "SwitchCase"].includes(node.type) ||
    ("operator" in node && ["??", "??=", "&&=", "||="].includes(node.operator))
  );
}

function isNumber(node: Node): boolean {
  return node.type === "Literal" && ["number", "bigint"].includes(typeof node.value);
}

/** Short, because it is compared only with the digests of one file. */
function digestOf(text: string): string {
  return createHash("sha1").update(text).digest("base64url").slice(0, 5);
}
