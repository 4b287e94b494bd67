import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "../catalog.ts";

type Row = Readonly<Record<string, unknown>>;

export type ReplyList = Extract<FieldDefinition, { readonly kind: "group" }> & { readonly name: string };

/** Returns the lists of a query's reply in their order, but one with the query's name first. The first is exported by default. */
export function listsOf({ name: query, replies }: RequestEntry): ReplyList[] {
  if (replies.length !== 1) return [];
  return Object.entries(replies[0].definition.fields)
    .flatMap(([name, field]) => (field.kind === "group" ? { ...field, name } : []))
    .sort((one, other) => Number(other.name === query) - Number(one.name === query));
}

/** Returns the rows of a list. A reply of an earlier version may lack it. */
export const rowsIn = (reply: Row, { name }: ReplyList): readonly Row[] =>
  (reply[name] as readonly Row[] | undefined) ?? [];
