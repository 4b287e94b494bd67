import type { FieldDefinition } from "../../contract.ts";

type Fields = Readonly<Record<string, FieldDefinition>>;

/** Part of a message's bytes that has the field, within its version: 0 for fixed fields, 1 for groups, 2 for data. */
export function partOf({ kind }: FieldDefinition): 0 | 1 | 2 {
  if (kind === "group") return 1;
  return kind === "utf8" || kind === "data" ? 2 : 0;
}

/**
 * Sorts the fields of messages in the order of their bytes. A contract may list them in another order,
 * because new fields come last.
 */
export function inByteOrder<Message extends { readonly fields: Fields }>(
  messages: Readonly<Record<string, Message>>,
): Readonly<Record<string, Message>> {
  return Object.fromEntries(
    Object.entries(messages).map(([name, message]) => [
      name,
      { ...message, fields: ordered(message.fields) },
    ]),
  );
}

export function ordered(fields: Fields): Fields {
  const entries = Object.entries(fields).map(([name, field]): [string, FieldDefinition] => [
    name,
    field.kind === "group" ? { ...field, fields: ordered(field.fields) } : field,
  ]);
  // SBE has all groups before all data. A later version's group still goes after the earlier data, where older readers ignore it.
  const versionOf = (field: FieldDefinition): number => (partOf(field) === 0 ? -1 : (field.since ?? 0));
  return Object.fromEntries(
    entries.toSorted(
      ([, one], [, other]) => versionOf(one) - versionOf(other) || partOf(one) - partOf(other),
    ),
  );
}
