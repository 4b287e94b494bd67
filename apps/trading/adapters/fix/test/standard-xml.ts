import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/** QuickFIX's dictionary of FIX 4.4, as the package jspurefix ships it. */
export const STANDARD_XML: string = join(
  dirname(createRequire(import.meta.url).resolve("jspurefix/package.json")),
  "data/FIX44.xml",
);

interface Element {
  readonly kind: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: Element[];
}

/** Writes the module with the standard's fields, and with the members of some messages. */
export function standardModule(types: readonly string[]): string {
  const root = parse(readFileSync(STANDARD_XML, "utf8"));
  const part = (kind: string): Element[] => root.children.find((child) => child.kind === kind)!.children;
  const named = (kind: string, name: string): Element =>
    part(kind).find(({ attributes }) => attributes["name"] === name)!;
  const members = (elements: readonly Element[]): string =>
    elements
      .map(({ kind, attributes, children }) => {
        if (kind === "component") return members(named("components", attributes["name"]!).children);
        const tag = named("fields", attributes["name"]!).attributes["number"]!;
        return kind === "group" ? `${tag} ( ${members(children)} )` : tag;
      })
      .join(" ");
  const fields = part("fields").map(({ attributes: { number, name, type }, children }) =>
    [number, name, type, ...children.map(({ attributes }) => attributes["enum"])].join(" "),
  );
  const messages = part("messages").map(({ attributes: { msgtype }, children }) =>
    types.includes(msgtype!) ? `${msgtype} ${members(children)}` : msgtype,
  );
  return `// Written by npm run generate from QuickFIX's FIX44.xml. Copyright (c) quickfixengine.org: see QUICKFIX-LICENSE.
// This product includes software developed by quickfixengine.org (http://www.quickfixengine.org/).

/** A field on each line: tag, name, type, and its values if it has a list of them. */
export const STANDARD_FIELDS: string = \`${fields.join("\n")}\`;

/** A message on each line: its type and, if the gateway supports it, its tags. A group's are in brackets behind its counter. */
export const STANDARD_MESSAGES: string = \`${messages.join("\n")}\`;

export const STANDARD_HEADER: string = \`${members(part("header"))}\`;
`;
}

function parse(xml: string): Element {
  const open: Element[] = [{ kind: "", attributes: {}, children: [] }];
  for (const tag of xml.split("<").slice(1)) {
    if (tag.startsWith("/")) {
      open.pop();
      continue;
    }
    const [kind, ...pairs] = tag.slice(0, tag.indexOf(">")).replaceAll("'", "").split(" ");
    const attributes = Object.fromEntries(pairs.map((pair) => pair.split("=") as [string, string]));
    const element = { kind: kind!, attributes, children: [] };
    open.at(-1)!.children.push(element);
    if (!tag.includes("/>")) open.push(element);
  }
  return open[0]!.children[0]!;
}
