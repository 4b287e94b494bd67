import { type FieldDefinition, resultNameOf } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import type { AnyDeclaration, AnyTable } from "./any-declaration.ts";
import { messageFieldsOf, replyNameOf } from "./declared-messages.ts";
import type { FormerMessage, MessageNumbers, Numbers, PartNumber, PartNumbers } from "./numbers.ts";

type Parts = Readonly<Record<string, FieldDefinition | AnyTable>>;
type Rename = readonly [from: string, to: string];

/**
 * Gives the numbers of renamed messages, fields and tables to their new names, so that the log and snapshots keep their bytes. A
 * rename that the numbers have already, or whose old name they lack, changes nothing.
 *
 * @throws ContractError if two parts swap their names
 */
export function withRenames(declaration: AnyDeclaration, known: Numbers): Numbers {
  const present = new Map(messageFieldsOf(declaration));
  let { messages, former } = known;
  for (const [from, to] of inOrder(messageRenames(declaration))) {
    const [old, young] = [messages[from], messages[to]];
    if (old === undefined || (young !== undefined && (present.has(from) || !isLater(young, old)))) continue;
    former = former.map((message) => (message.name === from ? { ...message, name: to } : message));
    if (young === undefined) {
      const queue = declaration.effects?.[to] && { storedAs: old.storedAs ?? from };
      messages = withName(messages, from, to, {
        ...old,
        ...queue,
        formerNames: [...(old.formerNames ?? []), from],
      });
    } else {
      // The rename is declared late: the new name has a message of its own.
      messages = Object.fromEntries(Object.entries(messages).filter(([name]) => name !== from));
      former = [...former, { name: to, ...old }];
    }
  }
  const ofFields = <Message extends MessageNumbers>(name: string, message: Message): Message => ({
    ...message,
    fields: renamedParts(present.get(name) ?? {}, message.fields, undefined),
  });
  const formerNames = formerNamesOf(declaration, known);
  return {
    ...known,
    ...(formerNames.length > 0 && { formerNames }),
    messages: Object.fromEntries(Object.entries(messages).map(([name, one]) => [name, ofFields(name, one)])),
    former: former.map((message): FormerMessage => ofFields(message.name, message)),
    state: renamedParts(declaration.state, known.state, known.version + 1),
  };
}

/** Lists the names that a service had before, the first one first. */
export function formerNamesOf(
  { name, renamedFrom = name }: AnyDeclaration,
  { formerNames = [] }: Numbers,
): readonly string[] {
  const isNew = renamedFrom !== name && renamedFrom !== formerNames.at(-1);
  return isNew ? [...formerNames, renamedFrom] : formerNames;
}

/** Returns the name that a part of the state has in snapshots and hashes, which no rename changes. */
export function storedName(name: string, { form, storedAs }: PartNumber): string {
  // A field that has changed its form is "note before 3".
  return storedAs ?? (form.startsWith("table") ? name : name.split(" ")[0]!);
}

/** Returns the name by which every build knows a part of the state, or a field of a message. */
export function firstName(name: string, part: PartNumber): string {
  return part.formerNames?.[0] ?? storedName(name, part);
}

/** Puts a part of the state aside under a name that no declaration has. */
export function retired(places: PartNumbers, name: string, version: number | undefined): PartNumbers {
  const part = places[name]!;
  const stored = part.form.startsWith("table") ? { storedAs: storedName(name, part) } : {};
  return withName(places, name, `${name} before ${version}`, { ...part, ...stored });
}

function messageRenames({ commands, queries, events, timers, effects }: AnyDeclaration): Rename[] {
  const withAnswers = (renames: Rename[], answerOf: (name: string) => string): Rename[] =>
    renames.flatMap(([from, to]): Rename[] => [
      [from, to],
      [answerOf(from), answerOf(to)],
    ]);
  return [
    ...withAnswers(renamesIn({ ...commands, ...queries }), replyNameOf),
    ...withAnswers(renamesIn({ ...effects }), resultNameOf),
    ...renamesIn({ ...events, ...timers }),
  ];
}

function renamesIn(parts: Readonly<Record<string, { readonly renamedFrom?: string }>>): Rename[] {
  return Object.entries(parts).flatMap(([name, { renamedFrom }]): Rename[] =>
    renamedFrom === undefined || renamedFrom === name ? [] : [[renamedFrom, name]],
  );
}

/** Sorts renames so that each name is free before another part takes it. @throws ContractError for a cycle */
function inOrder(renames: readonly Rename[]): Rename[] {
  if (renames.length === 0) return [];
  const free = renames.filter(([, to]) => !renames.some(([from]) => from === to));
  if (free.length === 0) {
    const [from, to] = renames[0]!;
    const expected = "a name that is free: swap two names in two steps, through a third one";
    throw new ContractError("BAD_CONTRACT", `renamedFrom of ${to}`, from, expected);
  }
  return [...free, ...inOrder(renames.filter((rename) => !free.includes(rename)))];
}

/** @param version the next one, for parts of the state; undefined for the fields of a message */
function renamedParts(parts: Parts, known: PartNumbers, version: number | undefined): PartNumbers {
  let places = known;
  for (const [from, to] of inOrder(renamesIn(parts))) {
    const [old, young] = [places[from], places[to]];
    if (old === undefined) continue;
    if (young !== undefined) {
      // If the rename is declared late, the new name has a place of its own, which the old data replaces.
      if (version === undefined || from in parts || !isLater(young, old)) continue;
      places = retired(places, to, version);
    }
    const record =
      version === undefined
        ? { formerNames: [...(old.formerNames ?? []), from] }
        : { storedAs: storedName(from, old) };
    places = withName(places, from, to, { ...old, ...record });
  }
  const entries = Object.entries(places).map(([name, place]): [string, PartNumber] => {
    const part = parts[name];
    if (place.fields === undefined || part === undefined || !("fields" in part)) return [name, place];
    return [name, { ...place, fields: renamedParts(part.fields, place.fields, version) }];
  });
  return Object.fromEntries(entries);
}

const isLater = (one: { readonly since?: number }, other: { readonly since?: number }): boolean =>
  (one.since ?? 0) > (other.since ?? 0);

/** Replaces a member in its place. */
function withName<Part>(
  parts: Readonly<Record<string, Part>>,
  from: string,
  to: string,
  part: Part,
): Record<string, Part> {
  return Object.fromEntries(Object.entries(parts).map((entry) => (entry[0] === from ? [to, part] : entry)));
}
