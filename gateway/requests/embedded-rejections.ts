import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { embeddedRejectionsOf } from "@lockstep/domain/contract/errors/embedded-rejections";
import type { Fields } from "../http/field-forms.ts";
import type { ProblemBody } from "../problem.ts";

type Definitions = Readonly<Record<string, FieldDefinition>>;

/** Adds the problems to a decoded reply, also in its lists. @returns the members that it has added to the reply itself */
export type ProblemWriter = (reply: Record<string, unknown>) => string[];

/** @returns undefined if the reply cannot hold a rejection */
export function problemWriter(
  fields: Definitions,
  problemOf: (rejection: Fields) => ProblemBody,
): ProblemWriter | undefined {
  const own = embeddedRejectionsOf(fields);
  const lists = Object.entries(fields).flatMap(([name, field]) => {
    const write = field.kind === "group" ? problemWriter(field.fields, problemOf) : undefined;
    return write === undefined ? [] : [{ name, write }];
  });
  if (own.length + lists.length === 0) return undefined;
  return (reply) => {
    for (const { name, write } of lists) {
      for (const row of (reply[name] ?? []) as Record<string, unknown>[]) write(row);
    }
    const rejected = own.filter(({ field }) => (reply[field] ?? 0) !== 0);
    for (const { field, member } of rejected) {
      reply[member] = problemOf({ code: reply[field], value: reply[`${field}Value`] });
    }
    return rejected.map(({ member }) => member);
  };
}
