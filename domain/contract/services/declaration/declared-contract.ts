import type {
  ChannelDefinition,
  CommandDefinition,
  Contract,
  ContractDefinition,
  FieldDefinition,
  Fields,
  MessageDefinition,
} from "../../contract.ts";
import { resultNameOf } from "../../contract.ts";
import { completeContract } from "../../define-contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { since as addedIn } from "../../fields.ts";
import { kebab, pascal } from "../../wire/schema/names.ts";
import type { AnyDeclaration, AnyEvent } from "./any-declaration.ts";
import { defaultOf, type Enums, fieldIn } from "./field-values.ts";
import { messageFieldsOf, replyNameOf } from "./declared-messages.ts";
import type { Numbers, PartNumbers } from "./numbers.ts";

/** Channel of all events that name no channel. */
const EVENTS = "events";
/** Channel of the private events, with a stream for each principal. */
const INBOX = "inbox";

/**
 * Makes the contract of a declaration.
 *
 * @param limitsVersion version whose limits the fields get; by default they have the declared ones
 */
export function declaredContract(
  declaration: AnyDeclaration,
  numbers: Numbers,
  limitsVersion: number = Infinity,
): Contract {
  const {
    name,
    doc,
    commands = {},
    queries = {},
    events = {},
    timers = {},
    enums = {},
    sets = {},
  } = declaration;
  const message = (of: string, text: string | undefined, fields: Fields = {}): MessageDefinition => {
    const { id, since, fields: places, formerNames } = numbers.messages[of]!;
    return {
      id,
      doc: text ?? inWords(of),
      fields: placed(fields, places, enums, limitsVersion),
      ...(since === undefined ? {} : { since }),
      ...(formerNames && { formerNames }),
    };
  };
  const requests = { ...commands, ...queries };
  const inUse = new Set(messageFieldsOf(declaration).map(([each]) => numbers.messages[each]!.id));
  const known = [...Object.values(numbers.messages), ...numbers.former].map(({ id }) => id);

  const definition: ContractDefinition = {
    name,
    ...(numbers.formerNames && { storedAs: numbers.formerNames[0]! }),
    doc,
    schemaId: numbers.schemaId,
    version: numbers.version,
    ...(declaration.oldestVersion !== undefined && { oldestVersion: declaration.oldestVersion }),
    reserved: known.filter((id) => !inUse.has(id)),
    enums,
    sets,
    commands: mapped(commands, ({ roles = 0, example, ...command }, of) => ({
      ...message(of, command.doc, command.fields),
      roles,
      reply: replyNameOf(of),
      ...(example === undefined ? {} : { example }),
      ...moneyRight(moneySinceOf(of, declaration, numbers)),
    })),
    queries: mapped(queries, ({ roles, ...query }, of) => ({
      ...message(of, query.doc, query.fields),
      ...(roles === undefined ? {} : { roles }),
      reply: replyNameOf(of),
    })),
    replies: Object.fromEntries(
      Object.entries(requests).map(([of, { reply }]) => [
        replyNameOf(of),
        message(replyNameOf(of), `Answers ${of}.`, reply),
      ]),
    ),
    events: mapped(events, (event, of) => ({
      ...message(of, event.doc, event.fields),
      channel: channelOf(event, of),
    })),
    timers: mapped(timers, (timer, of) => ({ ...message(of, timer.doc, timer.fields), key: "its key" })),
    effects: mapped(declaration.effects ?? {}, ({ orderBy, queueMax, ...effect }, of) => {
      const result = message(resultNameOf(of), undefined, effect.result);
      // An effect exists since its first form: replays must start it wherever the log has its outcome.
      const { since = 0 } = numbers.former.find((former) => former.name === of) ?? numbers.messages[of]!;
      const { storedAs } = numbers.messages[of]!;
      return {
        ...message(of, effect.doc, effect.fields),
        since,
        result: result.fields,
        resultId: result.id,
        ...(storedAs !== undefined && { storedAs }),
        ...(orderBy !== undefined && { orderBy }),
        ...(queueMax !== undefined && { queueMax }),
      };
    }),
    channels: channelsOf(declaration),
    rejections: mapped(declaration.rejections ?? {}, (text, of) => ({
      code: numbers.rejections[of]!,
      doc: text,
    })),
  };
  return completeContract(definition, []);
}

/** Returns the version from which an API key needs the right to move money for a command; undefined if it never does. */
export function moneySinceOf(
  command: string,
  { commands, moneyUses = [] }: AnyDeclaration,
  { uses }: Numbers,
): number | undefined {
  const { movesMoney } = commands![command]!;
  if (movesMoney !== undefined) return movesMoney ? 1 : undefined;
  return moneyUses.length === 0 ? undefined : Math.min(...moneyUses.map((path) => uses![path]!));
}

function moneyRight(since: number | undefined): Partial<CommandDefinition> {
  return since === undefined ? {} : { movesMoney: true, ...(since > 1 && { movesMoneySince: since }) };
}

/** Lists the declared channels, and those of the events that name none. */
export function channelsOf({
  name,
  events = {},
  channels,
}: AnyDeclaration): Record<string, ChannelDefinition> {
  const isUsed = (channel: string): boolean =>
    Object.entries(events).some(
      ([of, event]) => event.channel === undefined && channelOf(event, of) === channel,
    );
  return {
    ...(isUsed(EVENTS) && { [EVENTS]: { doc: `All public events of ${name}.` } }),
    ...(isUsed(INBOX) && {
      [INBOX]: { doc: `Events of ${name} for one principal.`, key: "principalId", private: true },
    }),
    ...channels,
  };
}

export function eventsIn({ events = {} }: AnyDeclaration, channel: string): AnyEvent[] {
  return Object.entries(events).flatMap(([of, event]) => (channelOf(event, of) === channel ? [event] : []));
}

/** @throws ContractError if a private event could reach others */
function channelOf({ channel, private: isPrivate, fields }: AnyEvent, name: string): string {
  if (isPrivate !== true) return channel ?? EVENTS;
  if (channel !== undefined) {
    throw new ContractError(
      "BAD_CONTRACT",
      `${name}.channel`,
      channel,
      "no channel, because the event is private",
    );
  }
  if (fields?.["principalId"]?.kind !== "u32") {
    const expected = "a u32 with the principal who gets the private event";
    throw new ContractError("MISSING_FIELD", `${name}.principalId`, undefined, expected);
  }
  return INBOX;
}

/** Puts fields into the order of their numbers, and marks later ones. */
function placed(fields: Fields, places: PartNumbers, enums: Enums, limitsVersion: number): Fields {
  const entries = Object.entries(places).map(([name, place]): [string, FieldDefinition] => {
    const { since, fields: inner, formerNames } = place;
    // The numbers have the rename, so the contract stays the same when its declaration is deleted.
    const { renamedFrom: _declared, ...given } = fieldIn(limitsVersion, fields[name]!, place);
    const field = { ...given, ...(formerNames && { formerNames }) };
    const whole =
      field.kind === "group"
        ? { ...field, fields: placed(field.fields, inner!, enums, limitsVersion) }
        : field;
    return [name, since === undefined ? whole : added(since, whole, enums)];
  });
  return Object.fromEntries(entries);
}

/** Marks a field that a later version has added. Older messages have its default. */
export function added(since: number, field: FieldDefinition, enums: Enums): FieldDefinition {
  if (field.optional === true || ["group", "utf8", "data"].includes(field.kind)) return addedIn(since, field);
  return addedIn(since, field, defaultOf(field, enums) as number | bigint | boolean | string);
}

function mapped<Given, Made>(
  parts: Readonly<Record<string, Given>>,
  make: (part: Given, name: string) => Made,
): Record<string, Made> {
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, make(part, name)]));
}

/** Writes `PlaceBid` as "Place bid." */
function inWords(name: string): string {
  return `${pascal(kebab(name).replaceAll("-", " "))}.`;
}
