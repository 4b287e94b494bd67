import { isGroup, isRequired, nameOf } from "./dictionary.ts";
import { type FieldDefinition, fields } from "./fields.ts";
import { header, type Member, messages, trailer } from "./messages.ts";

/** Writes the dictionary in the form of QuickFIX, with which clients check messages. */
export function dictionaryXml(): string {
  const lines = [
    "<!-- Written by npm run generate from apps/trading/adapters/fix/dictionary. -->",
    `<fix type="FIX" major="4" minor="4" servicepack="0">`,
    ` <header>`,
    ...membersXml(header, "  "),
    ` </header>`,
    ` <messages>`,
    ...Object.entries(messages).flatMap(([name, { type, isAdmin, members }]) => [
      `  <message name="${name}" msgtype="${type}" msgcat="${isAdmin ? "admin" : "app"}">`,
      ...membersXml(members, "   "),
      `  </message>`,
    ]),
    ` </messages>`,
    ` <trailer>`,
    ...membersXml(trailer, "  "),
    ` </trailer>`,
    ` <components/>`,
    ` <fields>`,
    ...Object.entries<FieldDefinition>(fields)
      .toSorted(([, one], [, other]) => one.tag - other.tag)
      .flatMap(([name, field]) => fieldXml(name, field)),
    ` </fields>`,
    `</fix>`,
  ];
  return `${lines.join("\n")}\n`;
}

function membersXml(members: readonly Member[], indent: string): string[] {
  const required = (member: string): string => (isRequired(member) ? "Y" : "N");
  return members.flatMap((member) =>
    isGroup(member)
      ? [
          `${indent}<group name="${nameOf(member.count)}" required="${required(member.count)}">`,
          ...membersXml(member.entry, `${indent} `),
          `${indent}</group>`,
        ]
      : [`${indent}<field name="${nameOf(member)}" required="${required(member)}"/>`],
  );
}

function fieldXml(name: string, { tag, type, values }: FieldDefinition): string[] {
  const head = `  <field number="${tag}" name="${name}" type="${type}"`;
  if (values === undefined) return [`${head}/>`];
  return [
    `${head}>`,
    ...Object.entries(values).map(
      ([value, description]) => `   <value enum="${value}" description="${description}"/>`,
    ),
    `  </field>`,
  ];
}
