import { readFileSync } from "node:fs";
import { parseSync, type TSInterfaceDeclaration, Visitor } from "oxc-parser";
import { table } from "./generated-blocks.ts";

// Reads what the manual's tables need and a module cannot export: private constants, and the docstrings of types.

/** Returns the value of a constant or property that a source writes as a number, a product or a power: `2 ** 24 - 1`. */
export function constantIn(path: string, name: string): number {
  const pattern = new RegExp(
    `\\b${name}(?:: number)?(?::| =) (\\d[\\d_]*(?: (?:\\*\\*|\\*|-) [\\d_]+)*)[;,\\s]`,
  );
  const [, expression] = pattern.exec(readFileSync(path, "utf8")) ?? [];
  if (expression === undefined) throw new Error(`${path} has no constant ${name}`);
  const power = (text: string): number =>
    text
      .split(" ** ")
      .map(Number)
      .reduce((base, exponent) => base ** exponent);
  const product = (text: string): number =>
    text
      .split(" * ")
      .map(power)
      .reduce((one, other) => one * other);
  return expression
    .replaceAll("_", "")
    .split(" - ")
    .map(product)
    .reduce((one, other) => one - other);
}

/** A member of an interface. */
export interface Member {
  readonly name: string;
  /** As declared: `fee(fill: Fill): number`. */
  readonly signature: string;
  /** Empty without a docstring. */
  readonly doc: string;
}

/** The interfaces of some sources. */
export class Interfaces {
  private readonly declared = new Map<
    string,
    { own: Member[]; bases: { name: string; omitted: string }[] }
  >();

  constructor(...paths: readonly string[]) {
    for (const path of paths) {
      const source = readFileSync(path, "utf8");
      const { program, comments } = parseSync(path, source);
      const docBefore = (start: number): string => {
        const comment = comments.find(({ end }) => end <= start && source.slice(end, start).trim() === "");
        return (
          comment?.value
            .replaceAll(/^\*|\n\s*\*/g, " ")
            .replaceAll(/\s+/g, " ")
            .trim() ?? ""
        );
      };
      const add = (node: TSInterfaceDeclaration): void => {
        const own = node.body.body.map(({ start, end }) => {
          const signature = source
            .slice(start, end)
            .replace(/^readonly /, "")
            .replace(/;$/, "");
          return { name: /^\w+/.exec(signature)![0], signature, doc: docBefore(start) };
        });
        const bases = node.extends.map(({ start, end }) => {
          const [, name, omitted = ""] = /^(?:Omit<)?(\w+)(?:, "(\w+)">)?/.exec(source.slice(start, end))!;
          return { name, omitted };
        });
        this.declared.set(node.id.name, { own, bases });
      };
      new Visitor({ TSInterfaceDeclaration: add }).visit(program);
    }
  }

  /** Lists its members, the inherited ones first. */
  membersOf(name: string): Member[] {
    const found = this.declared.get(name);
    if (found === undefined) throw new Error(`no source has the interface ${name}`);
    // A base that is no interface is computed from other types, so its members are not in the source.
    const inherited = found.bases
      .filter((base) => this.declared.has(base.name))
      .flatMap((base) => this.membersOf(base.name).filter((member) => member.name !== base.omitted));
    return [...inherited, ...found.own];
  }

  /** @param shown `signature` for the members with their types */
  table(name: string, heading: string, shown: "name" | "signature" = "name"): string {
    return table(
      [heading, "Meaning"],
      this.membersOf(name).map((member) => [`\`${member[shown]}\``, member.doc]),
    );
  }

  /** Lists the members of each of these, with their docstrings in brackets. */
  summary(names: readonly string[]): string {
    const shown = ({ name, doc }: Member): string => `\`${name}\`${doc && ` (${doc.replace(/\.$/, "")})`}`;
    return table(
      ["Type", "Members"],
      names.map((name) => [`\`${name}\``, this.membersOf(name).map(shown).join(", ")]),
    );
  }
}
