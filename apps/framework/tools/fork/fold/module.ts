import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { type Comment, type Node, parseSync, type Program, type Span, visitorKeys } from "oxc-parser";

/** Puts a text in the place of a span. The formatter tidies up afterwards. */
export interface Edit extends Span {
  readonly text: string;
}

/** Returns the edits for a node, which apply all together or not at all. */
export type Rule = (node: Node, module: Module) => Edit | readonly Edit[] | undefined;

/** Applies rules until none finds anything. Of overlapping edits, the outer one applies first. */
export function rewritten(module: Module, rules: readonly Rule[]): Module {
  const accepted: Edit[] = [];
  for (const node of module.nodes) {
    const edits = firstEdits(rules, node, module);
    if (edits?.every((edit) => accepted.every((other) => !overlap(edit, other)))) accepted.push(...edits);
  }
  return accepted.length === 0
    ? module
    : rewritten(new Module(module.path, edited(module.text, accepted)), rules);
}

export function edited(text: string, edits: readonly Edit[]): string {
  return edits
    .toSorted((one, other) => other.start - one.start)
    .reduce((result, edit) => result.slice(0, edit.start) + edit.text + result.slice(edit.end), text);
}

export const replacing = ({ start, end }: Span, text: string): Edit => ({ start, end, text });

export function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (const key of visitorKeys[node.type]!) {
    const value = Reflect.get(node, key) as Node | (Node | null)[] | null | undefined;
    for (const child of Array.isArray(value) ? value : [value]) if (child) children.push(child);
  }
  return children;
}

/** True if evaluating it, or leaving it out, cannot change anything. */
export function isPure(node: Node): boolean {
  if (/^(Call|Assignment|Update|Await|Yield|TaggedTemplate)Expression$/.test(node.type)) return false;
  return /Function/.test(node.type) || childrenOf(node).every(isPure);
}

/** Returns the name of an identifier, and undefined for any other node. */
export const nameOf = (node: Node | null | undefined): string | undefined =>
  node?.type === "Identifier" || node?.type === "JSXIdentifier" ? node.name : undefined;

/** A parsed source file. */
export class Module {
  readonly path: string;
  readonly text: string;
  readonly program: Program;
  readonly comments: readonly Comment[];
  /** Outer nodes first. */
  readonly nodes: Node[] = [];
  private readonly parents = new Map<Node, Node>();
  private readonly byName: Map<string | undefined, Node[]>;

  /** @throws CodedError SYNTAX */
  constructor(path: string, text: string) {
    const { program, comments, errors } = parseSync(path, text, { preserveParens: true });
    if (errors.length > 0) throw new CodedError("SYNTAX", `${path}: ${errors[0].codeframe}`);
    [this.path, this.text, this.program, this.comments] = [path, text, program, comments];
    const add = (node: Node, parent: Node): void => {
      this.nodes.push(node);
      this.parents.set(node, parent);
      for (const child of childrenOf(node)) add(child, node);
    };
    add(program, program);
    this.byName = Map.groupBy(this.nodes, nameOf);
  }

  /** Lists the identifiers with a name. */
  named(name: string): readonly Node[] {
    return this.byName.get(name) ?? [];
  }

  parentOf(node: Node): Node {
    return this.parents.get(node)!;
  }

  textOf({ start, end }: Span): string {
    return this.text.slice(start, end);
  }

  /** Lists the comments on the lines directly above a node. */
  commentsAbove(node: Span): Comment[] {
    const above = this.comments.findLast(({ end }) => end <= node.start);
    if (above === undefined || !/^ *(\n *)?$/.test(this.text.slice(above.end, node.start))) return [];
    const indent = this.text.slice(this.text.lastIndexOf("\n", above.start) + 1, above.start);
    // The comment at the top of a file is about the file.
    const isHeading = above.start === 0 && this.text.startsWith("import", node.start);
    return indent.trim() === "" && !isHeading ? [...this.commentsAbove(above), above] : [];
  }

  /** Removes a statement, a member or an entry of a list, with its comments and its separator. */
  removing(node: Node): Edit {
    const parent = this.parentOf(node);
    if (/^Export(Named|Default)Declaration$/.test(parent.type) && node.type !== "ExportSpecifier") {
      return this.removing(parent);
    }
    if (parent.type === "IfStatement" && node === parent.alternate) {
      return { start: parent.consequent.end, end: node.end, text: "" };
    }
    if (/^(If|For\w*|While)Statement$/.test(parent.type)) return replacing(node, "{}");
    const start = this.commentsAbove(node).at(0)?.start ?? node.start;
    const [before] = /(\n|(?<! )) *$/.exec(this.text.slice(Math.max(0, start - 80), start))!;
    const [after] = /^,?( *\/\/.*)?/.exec(this.text.slice(node.end))!;
    return { start: start - before.length, end: node.end + after.length, text: "" };
  }
}

function firstEdits(rules: readonly Rule[], node: Node, module: Module): readonly Edit[] | undefined {
  for (const rule of rules) {
    const found = rule(node, module);
    if (found !== undefined && "text" in found) return [found];
    if (found !== undefined && found.length > 0) return found;
  }
  return undefined;
}

const overlap = (one: Span, other: Span): boolean => one.start < other.end && other.start < one.end;
