import { ascii, personal, Role, u53, utf8 } from "../../extension.ts";
import { CHANGED, FROM, make, part, type Source } from "./club.ts";

/** A kind of thing that a declaration can have. Edits work on the first one that `club` has. */
export interface Kind {
  /** Path to the object that has them by name. It begins with the member of the declaration. */
  readonly at: string;
  readonly subject?: string;
  readonly added?: readonly [name: string, part: unknown];
  /** Absent where the product gives the names. */
  readonly renamed?: string;
  /** Each returns the changed part. */
  readonly retype?: (old: Source) => unknown;
  readonly widen?: (old: Source) => unknown;
  readonly narrow?: (old: Source) => unknown;
  readonly hasDefault?: true;
  readonly hasHandler?: true;
}

const field = (at: string): Kind => ({
  at,
  added: ["third", make.number(9)],
  renamed: "other",
  retype: (old) => ({ ...old, ...ascii(4, "a text"), absent: "1" }),
  widen: (old) => ({ ...old, kind: "u53" }),
  hasDefault: true,
});
const named = (at: string, added: unknown, changed?: object | number): Kind => ({
  at,
  added: ["Third", added],
  renamed: "Other",
  ...(changed !== undefined && {
    retype: (old) => (typeof changed === "object" ? { ...old, ...changed } : changed),
  }),
});

export const kinds: Readonly<Record<string, Kind>> = {
  value: field("state"),
  table: {
    at: "state",
    subject: "members",
    added: ["third", make.table(9)],
    renamed: "other",
    retype: (old) => ({ ...old, key: utf8(9, "a key") }),
    widen: (old) => ({ ...old, key: u53("a key") }),
  },
  column: field("state.members.fields"),
  "list field": field("state.members.fields.list.fields"),
  index: {
    at: "state.members.indexes",
    added: ["byThree", ["first"]],
    renamed: "other",
    retype: () => ["first"],
  },
  command: {
    ...named("commands", make.request(9), { roles: Role.Clerk }),
    widen: (old) => ({ ...old, movesMoney: true }),
    hasHandler: true,
  },
  "command field": field("commands.Pay.fields"),
  "command text": {
    at: "commands.Pay.fields",
    subject: "note",
    added: [
      "third",
      part(9, { kind: "group", doc: "a list", entriesMax: 1, fields: { first: make.number(1) } }),
    ],
    renamed: "other",
    retype: (old) => personal(old as never),
    widen: (old) => ({ ...old, bytesMax: 40 }),
    narrow: (old) => ({ ...old, bytesMax: 10 }),
  },
  "state list": {
    at: "state.members.fields",
    subject: "list",
    widen: (old) => ({ ...old, entriesMax: 9 }),
    narrow: (old) => ({ ...old, entriesMax: 1 }),
  },
  "reply field": field("commands.Pay.reply"),
  query: { ...named("queries", make.request(9), { roles: Role.Clerk }), hasHandler: true },
  "query field": field("queries.Dues.fields"),
  "query reply": field("queries.Dues.reply"),
  event: named("events", make.event(9, "news"), { channel: "gossip" }),
  "event field": field("events.Paid.fields"),
  timer: { ...named("timers", make.message(9)), hasHandler: true },
  "timer field": field("timers.Renew.fields"),
  effect: {
    ...named("effects", make.message(9), { orderBy: "first" }),
    widen: (old) => ({ ...old, queueMax: 200_000 }),
    hasHandler: true,
  },
  "effect field": field("effects.Mail.fields"),
  "result field": field("effects.Mail.result"),
  channel: {
    ...named("channels", undefined, { key: "first" }),
    added: ["third", { doc: "More." }],
    renamed: "other",
  },
  rejection: named("rejections", "Not now."),
  "enum value": named("enums.Tier.values", 3, 7),
  "set bit": named("sets.Perks.bits", 2, 7),
  role: named("roles", Role.Usher, Role.Usher),
  migration: { ...named("migrations", part(9, {})), hasHandler: true },
  "custom field": { ...field("customFields"), added: ["third", make.custom(9)] },
  hook: { at: "hooks", added: ["afterBilling", part(9, {})], hasHandler: true },
  use: { at: "uses", added: ["accounts.transfer", part(9, {})] },
  "request rule": { at: "access", retype: () => Role.Clerk },
  "channel rule": { at: "access", subject: "news", added: ["gossip", "everyone"], retype: () => Role.Clerk },
  "history list": { at: "history", renamed: "Other" },
};

/** Changes the parts of a kind. @returns undefined where the edit does not exist */
type Edit = (parts: Source, name: string, kind: Kind, source: Source) => Source | undefined;

const replaced = (parts: Source, name: string, newName: string, changed: unknown): Source =>
  Object.fromEntries(Object.entries(parts).map((entry) => (entry[0] === name ? [newName, changed] : entry)));
const isPart = (value: unknown): value is Source => typeof value === "object" && !Array.isArray(value);

export const edits: Readonly<Record<string, Edit>> = {
  add: (parts, _, { added }) => added && { [added[0]]: added[1], ...parts },
  "add, branch": (parts, _, { added }) =>
    isPart(added?.[1]) ? { [added[0]]: { ...added[1], [FROM]: 2 }, ...parts } : undefined,
  remove: (parts, name) => Object.fromEntries(Object.entries(parts).filter(([each]) => each !== name)),
  rename: (parts, name, { renamed }) =>
    renamed === undefined ? undefined : replaced(parts, name, renamed, parts[name]),
  renamedFrom: (parts, name, { renamed, at }) =>
    renamed !== undefined && isPart(parts[name]) && at !== "channels"
      ? replaced(parts, name, renamed, { ...parts[name], renamedFrom: name })
      : undefined,
  retype: (parts, name, { retype }) => retype && { ...parts, [name]: retype(parts[name]) },
  widen: (parts, name, { widen }) => widen && { ...parts, [name]: widen(parts[name]) },
  narrow: (parts, name, { narrow }) => narrow && { ...parts, [name]: narrow(parts[name]) },
  reorder: (parts) => Object.fromEntries(Object.entries(parts).reverse()),
  default: (parts, name, { hasDefault }) => hasDefault && { ...parts, [name]: { ...parts[name], absent: 5 } },
  handler: (parts, name, { hasHandler }) =>
    hasHandler && { ...parts, [name]: { ...parts[name], [CHANGED]: 1 } },
  "handler, branch": (parts, name, { hasHandler }, source) => {
    source["version"] = 2;
    return hasHandler && { ...parts, [name]: { ...parts[name], [CHANGED]: 2 } };
  },
};

/** Applies an edit to the source. @returns false where it does not exist */
export function applyEdit(source: Source, kind: Kind, edit: Edit): boolean {
  const path = kind.at.split(".");
  const owner = path.slice(0, -1).reduce((above, name) => above[name] as Source, source);
  const parts = owner[path.at(-1)!] as Source;
  const changed = edit(parts, kind.subject ?? Object.keys(parts)[0]!, kind, source);
  owner[path.at(-1)!] = changed ?? parts;
  return changed !== undefined;
}
