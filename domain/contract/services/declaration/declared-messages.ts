import { type Fields, resultNameOf } from "../../contract.ts";
import type { AnyDeclaration } from "./any-declaration.ts";

/** Lists all messages of a declaration with their fields. */
export function messageFieldsOf({
  commands = {},
  queries = {},
  events = {},
  timers = {},
  effects = {},
}: AnyDeclaration): [name: string, fields: Fields][] {
  const requests = Object.entries({ ...commands, ...queries }).flatMap(
    ([name, { fields = {}, reply = {} }]): [string, Fields][] => [
      [name, fields],
      [replyNameOf(name), reply],
    ],
  );
  const others = Object.entries({ ...events, ...timers }).map(([name, { fields = {} }]): [string, Fields] => [
    name,
    fields,
  ]);
  const outside = Object.entries(effects).flatMap(
    ([name, { fields = {}, result = {} }]): [string, Fields][] => [
      [name, fields],
      [resultNameOf(name), result],
    ],
  );
  return [...requests, ...others, ...outside];
}

export function replyNameOf(request: string): string {
  return `${request}Reply`;
}
