// What differs between two answers to one command, for `backtest`, `dev` and the test kit.
import type { DecodedMessage } from "../../node/decoded-message.ts";

/** Answer to a command: its reply, and the events that it led to. */
export interface Answer {
  readonly reply: DecodedMessage;
  readonly events: readonly DecodedMessage[];
}

/** A reply or event that differs. One side is missing if only the other has such an event. */
export interface MessageChange {
  readonly was: DecodedMessage | undefined;
  readonly is: DecodedMessage | undefined;
  /** Fields with other values; empty unless both sides have the same message. */
  readonly fields: readonly string[];
}

const EVENTS_SHOWN_MAX = 3;
const TEXT_MAX = 120;

/** Lists the reply, if it differs, and then the events that do. A field that only one of two builds knows is no difference. */
export function messageChanges(was: Answer, is: Answer): MessageChange[] {
  const ofReply = isAlike(was.reply, is.reply) ? [] : [changeBetween(was.reply, is.reply)];
  return [...ofReply, ...eventChanges(was.events, is.events)];
}

/** Describes how an answer has changed, in one short line; `undefined` if both are alike. */
export function changeOf(was: Answer, is: Answer): string | undefined {
  if (!isAlike(was.reply, is.reply)) {
    const { fields } = changeBetween(was.reply, is.reply);
    return `was ${resultText(was.reply, fields)}, and would now be ${resultText(is.reply, fields)}`;
  }
  const changes = eventChanges(was.events, is.events);
  if (changes.length === 0) return undefined;
  const shown = changes.slice(0, EVENTS_SHOWN_MAX);
  const listed = (side: "was" | "is"): string =>
    shown.flatMap((change) => (change[side] ? messageText(change[side], change.fields) : [])).join(", ") ||
    "nothing";
  const more = changes.length > shown.length ? `; ${changes.length - shown.length} more events differ` : "";
  return `published ${listed("was")}, and would now publish ${listed("is")}${more}`;
}

/** @param fields those to show; all if it is empty */
export function resultText(reply: DecodedMessage, fields: readonly string[] = []): string {
  return rejectionText(reply) ?? `accepted with ${fieldsText(reply, fields)}`;
}

/** @returns undefined unless the reply is a rejection */
export function rejectionText({ name, fields }: DecodedMessage): string | undefined {
  const { code, value } = fields as { code: string | number; value?: number };
  return name === "Rejected" ? `refused (${code}${value === undefined ? "" : `, ${value}`})` : undefined;
}

/** @param fields those to show, beside the account that it is about; all if it is empty */
export function messageText(message: DecodedMessage, fields: readonly string[] = []): string {
  if (Object.keys(message.fields).length === 0) return message.name;
  return `${message.name} ${fieldsText(message, fields.length === 0 ? [] : ["accountId", ...fields])}`;
}

function fieldsText({ fields }: DecodedMessage, names: readonly string[]): string {
  const shown = Object.entries(fields).filter(([name]) => names.length === 0 || names.includes(name));
  const text = JSON.stringify(Object.fromEntries(shown));
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;
}

/** Leaves out the events that both have, and pairs the others by their names. */
function eventChanges(was: readonly DecodedMessage[], is: readonly DecodedMessage[]): MessageChange[] {
  const moved = was.findIndex((event, at) => at >= is.length || !isAlike(event, is[at]!));
  const from = moved < 0 ? was.length : moved;
  const gained = is.slice(from);
  const take = (isWanted: (event: DecodedMessage) => boolean): DecodedMessage | undefined => {
    const at = gained.findIndex(isWanted);
    return at < 0 ? undefined : gained.splice(at, 1)[0];
  };
  const lost = was.slice(from).filter((event) => take((other) => isAlike(event, other)) === undefined);
  const changes = lost.map((event) =>
    changeBetween(
      event,
      take(({ name }) => name === event.name),
    ),
  );
  changes.push(...gained.map((event) => changeBetween(undefined, event)));
  // The same events in another order.
  return changes.length === 0 && moved >= 0 ? [changeBetween(was[moved], is[moved])] : changes;
}

function changeBetween(was: DecodedMessage | undefined, is: DecodedMessage | undefined): MessageChange {
  return { was, is, fields: was !== undefined && was.name === is?.name ? differingFields(was, is) : [] };
}

function isAlike(one: DecodedMessage, other: DecodedMessage): boolean {
  return one.name === other.name && differingFields(one, other).length === 0;
}

function differingFields(one: DecodedMessage, other: DecodedMessage): string[] {
  const values = new Map(Object.entries(other.fields));
  return Object.entries(one.fields).flatMap(([name, value]) =>
    !values.has(name) || JSON.stringify(value) === JSON.stringify(values.get(name)) ? [] : [name],
  );
}
