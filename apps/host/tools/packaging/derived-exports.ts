import type { Definition, Derivation } from "./move-table.ts";

const RUNTIME = "domain/contract/runtime";

/** Defines a former value by an expression. */
export function value(expression: string, type: string): Derivation {
  return () => ({ value: [expression, type] });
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
