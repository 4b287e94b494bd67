import type { Definition, Derivation } from "./move-table.ts";

const RUNTIME = "domain/contract/runtime";

/** Defines a former value by an expression. */
export function value(expression: string, type: string): Derivation {
  return () => ({ value: [expression, type] });
}

/** Defines a former type. */
export function type(meaning: string): Derivation {
  return () => ({ type: meaning });
}

/** Offers a function that a module still declares under its former name, and no longer exports. */
export function unexported(module: string, signature: string): Derivation {
  return ({ name }) => ({ value: [`<<${module}#!${name}>>`, signature] });
}

/** Defines a former class of errors that are now `CodedError`s: `instanceof` recognises them by their code. */
export const codedError: Derivation = ({ name }) => {
  const code = name
    .replace(/Error$/, "")
    .replace(/(?<=[a-z])(?=[A-Z])/g, "_")
    .toUpperCase();
  const base = "<<domain/contract/errors/coded-error#CodedError>>";
  const members = `constructor(message) { super("${code}", message); } static [Symbol.hasInstance](error) { return error instanceof ${base} && error.code === "${code}"; }`;
  return { value: [`class extends ${base} { ${members} }`, `new (message: string) => ${base}`], type: base };
};

/**
 * Defines the names that a module `…-messages` had for each message, before it had `decoders`, `encoders` and
 * `Message`, and the functions that it made from its contract.
 */
export const ofMessages: Derivation = ({ module, name, kind, siblings }) => {
  const own = (exported: string): string => `<<${module}#${exported}>>`;
  const isMessage = (message: string): boolean => siblings.get(`${message}Decoder`) === "value";
  const [, message = name, codec] = /^(\w+)(Decoder|Encoder)$/.exec(name) ?? [];
  if (isMessage(message)) {
    if (codec === undefined) return { type: `${own("Message")}<"${message}">` };
    const classes = own(`${codec.toLowerCase()}s`);
    return {
      value: [`${classes}.${message}`, `typeof ${classes}.${message}`],
      type: `${own(codec)}<"${message}">`,
    };
  }
  const ofService = serviceExports(module)[name];
  if (ofService !== undefined || kind === "value") return ofService;

  // What is left are the entries of groups: `TradeListTradesEntry`, `TradeListTradesDecoder`.
  const [, path, suffix] = /^(\w+)(Entry|Decoder|Encoder)$/.exec(name) ?? [];
  const isOwner = (owner: string): boolean => isMessage(owner) || siblings.has(`${owner}Entry`);
  const groupAt = (at: string): string | undefined => {
    const cut = [...at.matchAll(/(?<=.)[A-Z]/g)].findLast(({ index }) => isOwner(at.slice(0, index)))?.index;
    if (cut === undefined) return undefined;
    const owner = at.slice(0, cut);
    const fields = isMessage(owner) ? `${own("Message")}<"${owner}">` : groupAt(owner);
    return `NonNullable<${fields}["${at[cut].toLowerCase()}${at.slice(cut + 1)}"]>[number]`;
  };
  const entry = path === undefined ? undefined : groupAt(path);
  if (entry === undefined) return undefined;
  return { type: suffix === "Entry" ? entry : `<<${RUNTIME}#Group${suffix}>><${entry}>` };
};

function serviceExports(module: string): Readonly<Record<string, Definition | undefined>> {
  const words = module.split("/").at(-1)!.split("-").slice(0, -1);
  const service = words.map((word) => word[0].toUpperCase() + word.slice(1)).join("");
  const contract = `${module.replace(/messages$/, "contract")}#${service[0].toLowerCase()}${service.slice(1)}Contract`;
  const codec = (name: string): string => `<<${RUNTIME}#${name}>>`;
  const messages = `new ${codec("ContractMessages")}(<<${contract}>>)`;
  const [client, reply] = ["Client", "Reply"].map(
    (name) => `${codec(name)}<<<${module}#${service}Messages>>>`,
  );
  return {
    [`validate${service}Request`]: { value: [`${messages}.requestValidator()`, codec("Validator")] },
    [`decode${service}Reply`]: {
      value: [`${codec("replyDecoder")}(${messages})`, `(message: Uint8Array) => ${reply}`],
    },
    [`${service}Reply`]: { type: reply },
    [`${service}Client`]: {
      value: [
        `${codec("typedClient")}(${messages})`,
        `new (channel: ${codec("ClientChannel")}) => ${client}`,
      ],
      type: client,
    },
  };
}

/** Defines the ticket office's former snapshot functions by the parts of its state. Those without a `version` had version 2. */
export const ofStateParts: Derivation = ({ name, kind }) => {
  const own = (place: string): string => `<<domain/ticketing/${place}>>`;
  const types: Readonly<Record<string, string>> = {
    accounts: "<<domain/accounts/accounts#Accounts>>",
    catalogue: own("halls/catalogue#Catalogue"),
    charts: `readonly ${own("halls/chart#Chart")}[]`,
    copied: "readonly unknown[]",
    copy: "<<domain/contract/context#ArrayCopier>>",
    kind: "string",
    load: "(key: number) => unknown",
    office: own("office/office#Office"),
    reader: "<<domain/contract/context#StateReader>>",
    series: `Map<number, ${own("series/series-handlers#Series")}>`,
    show: own("halls/show#Show"),
    shows: `ReadonlyMap<number, ${own("halls/show#Show")}>`,
    showList: `readonly ${own("halls/show#Show")}[]`,
    tickets: own("tickets/ticket-table#TicketTable"),
    writer: "<<domain/contract/context#StateWriter>>",
  };
  const define = (parameters: string, body: string, result = "void"): Definition => {
    const typed = parameters.split(", ").map((each) => `${each}: ${types[each] ?? "number"}`);
    return { value: [`(${parameters}) => ${body}`, `(${typed.join(", ")}) => ${result}`] };
  };
  if (kind === "type") return name.endsWith("Copy") ? { type: types.copied } : undefined;
  if (name === "eachEntity") {
    return define(
      "reader, kind, load",
      "{ for (let key; (key = reader.entity(kind)) !== undefined; ) load(key); }",
    );
  }
  const stateOf = (parts: string): string =>
    `new <<domain/contract/services/state/stored-state#StoredState>>(${parts})`;
  const [whole, shows, afterSale] = [
    own("ticketing-snapshot#ticketingState"),
    own("shows/show-state#showParts"),
    own("after-sale/after-sale-state#afterSaleParts"),
  ];
  const byId = "new Map(showList.map((show) => [show.terms.id, show]))";
  const ofShows = {
    write: ["showList", `{ catalogue: { shows: ${byId} }, office: { shows: ${byId} } }`],
    load: ["shows", "{ office: { shows } }"],
  };
  const both = ["catalogue, office", "{ catalogue, office }"];
  const oneShow = ["show", "{ office: { shows: new Map([[show.terms.id, show]]) } }"];
  // For each subject: its state, and for each verb the first parameters and the owner that they make.
  const subjects: Readonly<Record<string, readonly [string, Readonly<Record<string, string[]>>]>> = {
    State: [whole, { write: both, load: both }],
    Ticketing: [whole, { copy: both, adopt: both }],
    Charts: [
      own("halls/catalogue-state#chartsPart"),
      { write: ["charts", "{ catalogue: { charts } }"], load: ["catalogue", "{ catalogue }"] },
    ],
    Shows: [
      stateOf(`${shows}.slice(0, 4)`),
      {
        ...ofShows,
        load: ["catalogue, accounts", "{ catalogue, office: { accounts, shows: catalogue.shows } }"],
      },
    ],
    Changes: [stateOf(`${shows}.slice(5, 8)`), ofShows],
    Fairness: [
      stateOf(own("fairness/fairness-state#fairnessParts")),
      { ...ofShows, copy: oneShow, adopt: oneShow },
    ],
    Series: [
      `${afterSale}[0]`,
      { write: ["series", "{ office: { series } }"], load: ["series", "{ office: { series } }"] },
    ],
    AfterSale: [stateOf(afterSale), { write: ["office", "{ office }"], load: ["office", "{ office }"] }],
    Hold: [
      own("holds/claims-state#holdsPart"),
      {
        write: [
          "office, slot",
          "{ office: { holds: { __proto__: office.holds, slotsById: () => [slot] } } }",
        ],
        load: ["office, id", "{ office }"],
      },
    ],
    Ticket: [
      own("holds/claims-state#ticketsPart"),
      {
        write: [
          "tickets, id",
          "{ office: { tickets: { __proto__: tickets, next: (after) => (after === 0 ? id : 0) } } }",
        ],
        load: ["office, id", "{ office }"],
      },
    ],
  };
  const [, verb, subject] = /^(write|load|copy|adopt)(\w+)$/.exec(name) ?? [];
  const [state, verbs] = subjects[subject] ?? [];
  const [first, owner] = verbs?.[verb] ?? [];
  if (first === undefined) return undefined;
  if (verb === "copy") return define(`${first}, copy`, `${state}.copy(${owner}, copy)`, types.copied);
  if (verb === "adopt") return define(`${first}, copied`, `${state}.adopt(${owner}, copied)`);
  const [last, version] = /^(State|Shows|Hold|Ticket)$/.test(subject) ? [", version", "version"] : ["", "2"];
  if (verb === "write") {
    return define(`${first}, writer${last}`, `${state}.write(${owner}, writer, ${version})`);
  }
  // The caller of a function for one entity has read its key already.
  const one = "{ keys: [id], entity() { return this.keys.pop(); }, number: (name) => reader.number(name) }";
  return define(
    `${first}, reader${last}`,
    `${state}.read(${owner}, ${first.endsWith("id") ? one : "reader"}, ${version})`,
  );
};
