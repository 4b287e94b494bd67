import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { isGroup, nameOf } from "../dictionary/dictionary.ts";
import { dictionaryXml } from "../dictionary/dictionary-xml.ts";
import { Tag } from "../dictionary/fields.ts";
import { type Member, messages } from "../dictionary/messages.ts";
import { standardModule } from "./standard-xml.ts";

test("clients get the messages' published dictionary", async () => {
  await expect(dictionaryXml()).toMatchFileSnapshot("../FIX44.xml");
});

test("the gateway's table of the standard follows from QuickFIX's dictionary", async () => {
  const types = Object.values(messages).map(({ type }) => type);
  await expect(standardModule(types)).toMatchFileSnapshot("../dictionary/standard.ts");
});

test("the manual lists the fields of each message", () => {
  const page = readFileSync("docs/reference/exchange-reference.md", "utf8");
  const rows = Object.entries(messages).flatMap(([name, { type, isAdmin, members }]) =>
    isAdmin === true ? [] : [`| ${name} (${type}) | ${members.map(shown).join(", ")} |`],
  );
  expect(page).toContain(rows.join("\n"));
});

/** Formats a field as the manual does: `Symbol* 55`. */
function shown(member: Member): string {
  if (isGroup(member)) return `${shown(member.count)} (${member.entry.map(shown).join(", ")})`;
  return `${member.replace("!", "*")} ${Tag[nameOf(member)]}`;
}
