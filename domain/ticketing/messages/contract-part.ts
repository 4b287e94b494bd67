import type { ContractDefinition, MessageDefinition } from "../../contract/contract.ts";

const sections = [
  "enums",
  "sets",
  "commands",
  "queries",
  "replies",
  "timers",
  "effects",
  "channels",
  "events",
] as const;
type Section = (typeof sections)[number];

/** Messages of one part of the box office. `ticketingContract` joins the parts. */
export type ContractPart = Pick<ContractDefinition, Section>;

/** Marks each message of a part with the version that added it, unless the message names its own. */
export function addedIn<const Part extends ContractPart>(version: number, part: Part): Part {
  const withVersion = (messages: Readonly<Record<string, MessageDefinition>> = {}): unknown =>
    Object.fromEntries(
      Object.entries(messages).map(([name, message]) => [name, { since: version, ...message }]),
    );
  const { commands, queries, replies, timers, effects, events } = part;
  const messages = Object.entries({ commands, queries, replies, timers, effects, events });
  return { ...part, ...Object.fromEntries(messages.map(([section, all]) => [section, withVersion(all)])) };
}

type Joined<Parts, Name extends Section> = Parts extends readonly [infer First, ...infer Rest]
  ? (First extends { readonly [Key in Name]: infer Members } ? Members : unknown) & Joined<Rest, Name>
  : {};

/** Joins parts to the sections of one contract. */
export function joinParts<const Parts extends readonly ContractPart[]>(
  ...parts: Parts
): { readonly [Name in Section]: Joined<Parts, Name> } {
  const joined = sections.map((name) => [name, Object.assign({}, ...parts.map((part) => part[name]))]);
  return Object.fromEntries(joined) as { readonly [Name in Section]: Joined<Parts, Name> };
}
