import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { Problem } from "@lockstep/gateway/problem";
import type { TextIds } from "@lockstep/host/node/notation/unit";
import {
  CLIENT_ID,
  givenIdOf,
  isNumericId,
  orderNumberOf,
  standsForText,
} from "../adapters/order-numbers.ts";

type Definitions = Readonly<Record<string, FieldDefinition>>;

const ID_FIELD = /^clientOrderId$|ClientOrderId$/;
const EXPECTED = "a number, or 1 to 36 printable ASCII characters without spaces";

/**
 * Lets a client order id be a text, such as a UUID. The exchange gets the number that stands for it, as from the Binance
 * API and FIX, and keeps the text as the order's name.
 *
 * @returns undefined for a request without such ids
 */
export function clientOrderIdsOf(entry: RequestEntry): TextIds | undefined {
  if (entry.service !== "exchange") return undefined;
  const idFields = idFieldsOf(entry.fields);
  const nameFields = idFields.map((field) => field.replace(/Id$/, "Name"));
  const replies = entry.replies.map(({ definition }) => definition.fields);
  const lists = replies.flatMap((fields) =>
    Object.entries(fields).flatMap(([name, field]) =>
      field.kind === "group" && "clientOrderId" in field.fields ? [name] : [],
    ),
  );
  const isInReply = lists.length > 0 || replies.some((fields) => "clientOrderId" in fields);
  if (idFields.length === 0 && !isInReply) return undefined;
  // A command's reply has only the ids of its request, so numeric ones need no translation.
  const findsOthers = isInReply && entry.kind === "query";
  const hasText = (given: Fields): boolean => idFields.some((field) => isText(given[field]));
  return {
    areIn: (given) => findsOthers || hasText(given),
    read(fields) {
      for (const [at, field] of idFields.entries()) readId(entry, fields, field, nameFields[at]);
    },
    write(reply, given) {
      if (!findsOthers && !(isInReply && hasText(given))) return reply;
      if (lists.length === 0) return withText(reply, given);
      const written = { ...withText(reply, given) };
      for (const name of lists) {
        if (name in reply) written[name] = (reply[name] as Fields[]).map((row) => withText(row, given));
      }
      return written;
    },
    describe: (fields) =>
      Object.fromEntries(idFieldsOf(fields).map((name) => [name, schemaOf(fields[name])])),
  };
}

const idFieldsOf = (fields: Definitions): string[] =>
  Object.keys(fields).filter((name) => fields[name].kind === "id" && ID_FIELD.test(name));

const isText = (id: unknown): id is string => typeof id === "string" && !isNumericId(id);

function readId(
  entry: RequestEntry,
  fields: Record<string, unknown>,
  field: string,
  nameField: string,
): void {
  const text = fields[field];
  if (!isText(text)) return;
  // Beside an order's own id, 0 stands for "none", as in the binary protocols.
  if (text === "0" && (fields[field.replace("clientO", "o").replace("Client", "")] ?? "0") !== "0") return;
  if (!CLIENT_ID.test(text)) throw invalid(field, text, EXPECTED);
  fields[field] = orderNumberOf(text);
  if (!(nameField in entry.fields)) return;
  if ((fields[nameField] ?? text) !== text) throw invalid(field, text, `a number if ${nameField} is given`);
  fields[nameField] = text;
}

/**
 * Finds the text in the order's name, or else in the request: the exchange has no name of an order from an old log. An order
 * under a former number keeps showing that, because only that finds it here.
 */
function withText(order: Fields, given: Fields): Fields {
  const clientOrderId = order["clientOrderId"] as string | undefined;
  if (!standsForText(clientOrderId)) return order;
  const clientOrderName = [order["clientOrderName"], given["clientOrderId"]].find(isText);
  return { ...order, clientOrderId: givenIdOf({ clientOrderId, clientOrderName }) };
}

function schemaOf({ doc, optional }: FieldDefinition): object {
  return {
    type: optional === true ? ["string", "null"] : "string",
    pattern: CLIENT_ID.source,
    description: `${doc}: a number, or a text such as a UUID`,
  };
}

function invalid(field: string, text: string, expected: string): Problem {
  const value = text.slice(0, 60);
  const detail = `${field} is ${JSON.stringify(value)}; it takes ${expected}. Nothing was applied.`;
  return new Problem("OUT_OF_RANGE", detail, { field, value, expected });
}
