/* oxlint-disable typescript/no-explicit-any -- The handlers work on whatever an edit has left of the declaration. */
import {
  enumeration,
  enumOf,
  flags,
  group,
  optional,
  Role,
  setOf,
  table,
  u32,
  utf8,
  whenAbsent,
} from "../../extension.ts";

/** The source of an extension as data, which an edit changes in place. */
export type Source = Record<string, any>;

/** Identifies a part through renames and moves. Its sample value follows from it. */
export const ID = Symbol("id");
/** Version from which the handlers use a part: the `if (version >= 2)` of real code. */
export const FROM = Symbol("from");
/** Version from which a handler computes something else. */
export const CHANGED = Symbol("changed");

export const part = (id: number, definition: object): Source => ({ ...definition, [ID]: id });
const number = (id: number): Source => part(id, whenAbsent(1, u32("a number")));
const fields = (): Source => ({ first: number(1), second: number(2) });
const row = (): Source => ({ ...fields(), list: part(3, group(2, "a list", fields())) });
const request = (id: number): Source => part(id, { fields: fields(), reply: fields() });
const event = (id: number, channel: string): Source => part(id, { fields: fields(), channel });

/** Makers of the parts that edits add, too. */
export const make = {
  number,
  request,
  event,
  table: (id: number): Source =>
    part(id, table(u32("a key"), row(), { byOne: ["second"], byTwo: ["second"] })),
  message: (id: number): Source => part(id, { fields: fields(), result: fields() }),
  custom: (id: number): Source => part(id, optional(u32("a custom field"))),
};

/** Returns an extension with two parts of every kind. */
export function club(): Source {
  const Pay = request(1);
  Object.assign(Pay["fields"], {
    tier: part(3, enumOf("Tier", "a tier")),
    perks: part(4, setOf("Perks", "perks")),
    note: part(5, utf8(20, "a note")),
  });
  return {
    state: {
      ...fields(),
      tier: part(3, enumOf("Tier", "a tier")),
      members: make.table(4),
      guests: make.table(5),
    },
    commands: { Pay, Join: request(2) },
    queries: { Dues: request(1), Rank: request(2) },
    events: { Paid: event(1, "news"), Joined: event(2, "news") },
    timers: { Renew: make.message(1), Expire: make.message(2) },
    effects: { Mail: make.message(1), Print: make.message(2) },
    channels: { news: { doc: "News." }, gossip: { doc: "Gossip." } },
    rejections: { Closed: "It is closed.", Full: "It is full." },
    enums: { Tier: enumeration("u8", { Silver: 1, Gold: 2 }) },
    sets: { Perks: flags("u8", { Sauna: 0, Pool: 1 }) },
    roles: { Member: Role.Trader, Coach: Role.MarketMaker },
    migrations: { Prepare: part(1, {}), Sweep: part(2, {}) },
    customFields: { first: make.custom(1), second: make.custom(2) },
    hooks: { afterPacking: part(1, {}), afterDelivery: part(2, {}) },
    uses: { "accounts.balance": part(1, {}), "accounts.account": part(2, {}) },
    access: { Pay: "everyone", Join: "everyone", Dues: "everyone", Rank: "everyone", news: "everyone" },
    history: { Payments: "Paid", Joinings: "Joined" },
  };
}

/** Lists the parts that the code uses in a version, in an order that no edit changes. */
export function used(parts: Source, version: number): [string, Source][] {
  return Object.entries(parts)
    .filter(([, each]) => version >= (each[FROM] ?? 0))
    .sort(([, one], [, other]) => one[ID] - other[ID]);
}

/** Gives each field a value that depends on `seed`. */
export function samples(all: Source, seed: number, version: number): Source {
  const sampleOf = ({ kind, fields: inner, [ID]: id }: any): unknown => {
    if (kind === "group") return [samples(inner, seed, version)];
    if (kind === "enum" || kind === "set") return 2;
    return kind === "utf8" || kind === "ascii" ? `${seed % 100}` : 2 + ((seed + id) % 1_000);
  };
  const plain = Object.entries(all).filter(([, { kind }]) => kind !== "table");
  return Object.fromEntries(
    plain.map(([name, field]) => [name, version >= (field[FROM] ?? 0) ? sampleOf(field) : field.absent]),
  );
}

/** Makes the declaration, with handlers that read every field that they get, and write to every part. */
export function declarationOf(source: Source): Source {
  const { hooks, uses, ...rest } = source;
  const sum = (all: Source, values: Source, version: number): number =>
    used(all, version).reduce(
      (total, [name, field]: any) => total + field[ID] * (Number(values[name]) || 0),
      0,
    );
  const write = (handler: any, input: number, { state, version, position }: any): number => {
    const seed = position + input + handler[ID] + (version >= handler[CHANGED] ? 100 : 0);
    Object.assign(state, samples(source["state"], seed, version));
    for (const [name, { kind, key, fields: columns }] of used(source["state"], version)) {
      if (kind === "table") {
        state[name].set(key.kind === "utf8" ? `${seed}` : seed, samples(columns, seed, version));
      }
    }
    return seed;
  };
  const command = (own: any) => (given: Source, context: any) => {
    const { version, now, position } = context;
    write(own, sum(own.fields, given, version), context);
    const each = (parts: Source, act: (name: string, values: Source) => void): void => {
      for (const [name, message] of used(parts, version)) {
        act(name, samples(message["fields"], position, version));
      }
    };
    each(source["events"], context.publish);
    each(source["timers"], (name, values) => context.schedule(name, now + 1, position, values));
    each(source["effects"], context.start);
    for (const [path] of used(uses, version)) {
      if (path === "accounts.transfer") {
        context.send(path, { accountId: 1, toAccountId: 2, assetId: 1, amount: 1 });
      }
    }
    return samples(own.reply, position, version);
  };
  const withHandlers = (
    member: string,
    handlerOf: (own: any) => (given: any, context: any) => unknown,
  ): Source =>
    Object.fromEntries(
      Object.entries<Source>(source[member]).map(([name, own]) => [name, { ...own, handle: handlerOf(own) }]),
    );
  const hookHandlers = withHandlers(
    "hooks",
    (own) => (order, context) =>
      void write(own, sum(source["customFields"], order.customFields, context.version), context),
  );
  const names = { ...source["commands"], ...source["queries"], ...source["channels"] };
  const present = (parts: Source, name: string): string | undefined =>
    Object.keys(parts).find((each) => each === name || parts[each].renamedFrom === name);
  const channel = "news" in source["channels"] ? "news" : Object.keys(source["channels"])[0];
  return {
    ...rest,
    ...Object.fromEntries(Object.keys(hooks).map((name) => [name, hookHandlers[name].handle])),
    uses: Object.keys(uses),
    commands: withHandlers("commands", command),
    queries: withHandlers(
      "queries",
      (own) =>
        (given, { version }) =>
          samples(own.reply, sum(own.fields, given, version) + (version >= own[CHANGED] ? 100 : 0), version),
    ),
    timers: withHandlers(
      "timers",
      (own) => (given, context) => void write(own, sum(own.fields, given, context.version), context),
    ),
    effects: withHandlers(
      "effects",
      (own) => (outcome, context) =>
        void write(own, sum(own.result, outcome.result, context.version), context),
    ),
    migrations: withHandlers("migrations", (own) => (_, context) => void write(own, 0, context)),
    // The compiler makes a developer follow an edit in these three.
    events: Object.fromEntries(
      Object.entries<Source>(source["events"]).map(([name, own]) => [
        name,
        own["channel"] === "news" ? { ...own, channel } : own,
      ]),
    ),
    access: Object.fromEntries(
      Object.entries(source["access"])
        .map(([name, rule]) => [present(names, name), rule])
        .filter(([name]) => name),
    ),
    history: Object.fromEntries(
      Object.entries<string>(source["history"])
        .map(([list, name]) => [list, present(source["events"], name)])
        .filter(([, name]) => name),
    ),
  };
}
