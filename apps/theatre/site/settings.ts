import type { ServedBrand } from "@lockstep/gateway/brand";
import { TimeZone } from "@lockstep/host/node/time-zone";
import { createRequire } from "node:module";
import type { Ajv, SchemaObject } from "ajv";
import { folderError } from "./folder-error.ts";

/** Link in the site's footer, such as the imprint that some countries require. */
interface Link {
  readonly text: string;
  readonly url: string;
}

interface Returns {
  /** Hours before a show until which guests may give tickets back. */
  readonly untilHours: number;
  /** Part of each price that the venue keeps, such as 2.5; absent for none. */
  readonly fee?: number;
}

/** Texts by the code of their language; the empty code is for all languages. */
export type Translated = Readonly<Record<string, string>>;

/** Settings of a theatre's site, as `site.json` has them. */
export interface Settings {
  readonly name: string;
  /** Street and town. */
  readonly address?: string;
  readonly timeZone: string;
  readonly language: string;
  readonly colour: string;
  /** Background of the header. */
  readonly headerColour: string;
  /** Public address, such as `https://tickets.example`; by default the address of the request. */
  readonly url?: string;
  readonly welcome?: string | Translated;
  /** Terms of sale, shown in the cart and printed on tickets. */
  readonly terms?: string | Translated;
  readonly links: readonly Link[];
  /** Terms on which guests give tickets back on the site; false if they may not. */
  readonly returns: Returns | false;
  /** Sites that may show this one in a frame. */
  readonly frames: readonly string[];
}

const TEXT = { type: "string" };
const ORIGIN = { type: "string", format: "origin" };
const COLOUR = { ...TEXT, pattern: "^#[0-9a-fA-F]{6}$", description: 'a colour such as "#8a1c3b"' };
const AMOUNT = { type: "number", minimum: 0 };
const TRANSLATED = {
  anyOf: [
    { ...TEXT, nullable: true },
    { type: "object", additionalProperties: TEXT },
  ],
  description: 'a text, or one for each language: {"en": "Welcome"}',
};

/** JSON Schemas of the settings. A description completes "it takes" in an error message. */
const SCHEMAS: Readonly<Record<keyof Settings, SchemaObject>> = {
  name: { ...TEXT, minLength: 1, description: "the name of the venue" },
  timeZone: { ...TEXT, format: "time-zone", description: 'a place, such as "Europe/Berlin"' },
  language: { ...TEXT, description: 'a language code, such as "en"' },
  colour: COLOUR,
  headerColour: COLOUR,
  links: {
    type: "array",
    items: {
      type: "object",
      required: ["text", "url"],
      properties: { text: TEXT, url: { ...TEXT, pattern: "^(https?://|mailto:|/)" } },
    },
    description: 'a list such as [{"text": "Imprint", "url": "https://theatre.example/imprint"}]',
  },
  returns: {
    anyOf: [
      { const: false },
      {
        type: "object",
        required: ["untilHours"],
        properties: { untilHours: AMOUNT, fee: { ...AMOUNT, nullable: true } },
      },
    ],
    description: 'false, or hours before the show and a fee, such as {"untilHours": 24, "fee": 2.5}',
  },
  frames: {
    type: "array",
    items: ORIGIN,
    description: 'a list of sites, such as ["https://www.theatre.example"]',
  },
  address: { ...TEXT, description: "street and town" },
  url: { ...ORIGIN, description: 'an address such as "https://tickets.example"' },
  welcome: TRANSLATED,
  terms: TRANSLATED,
};

let ajv: Ajv | undefined;

/** Loads the validator at its first use: a venue without settings starts without its 60 modules. */
function validator(): Ajv {
  const library = createRequire(import.meta.url)("ajv") as { Ajv: typeof Ajv };
  return (ajv ??= new library.Ajv({
    meta: false, // Compiling the schema of schemas would delay the node's start.
    validateSchema: false,
    formats: {
      origin: /^https?:\/\/[^/\s;,]+$/,
      "time-zone": (name: string) => TimeZone.named(name) !== undefined,
    },
  }));
}

/**
 * Reads the text of `site.json`; a missing setting has the brand's value, or else its default.
 *
 * @throws CodedError SITE_FOLDER with the file and the wrong value
 */
export function readSettings(path: string, text: string = "{}", brand?: ServedBrand): Settings {
  const given = objectIn(text);
  if (typeof given === "string") throw folderError(path, given);
  for (const [name, value] of Object.entries(given)) {
    if (!Object.hasOwn(SCHEMAS, name)) {
      throw folderError(path, `${JSON.stringify(name)} is none of ${Object.keys(SCHEMAS).join(", ")}`);
    }
    const schema = SCHEMAS[name as keyof Settings];
    if (validator().validate(schema, value)) continue;
    throw folderError(path, `${name} is ${JSON.stringify(value)}; it takes ${schema["description"]}`);
  }
  return {
    name: brand?.name ?? "Theatre",
    timeZone: TimeZone.namedOrLocal().name,
    language: "en",
    colour: brand?.colour ?? "#8a1c3b",
    headerColour: "#ffffff",
    links: [],
    returns: { untilHours: 24 },
    frames: [],
    ...given,
  };
}

/** Parses a JSON object. @returns a sentence about the mistake, if there is one */
export function objectIn(text: string): Readonly<Record<string, unknown>> | string {
  try {
    const value: unknown = JSON.parse(text);
    const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
    return isObject
      ? (value as Record<string, unknown>)
      : 'it takes an object, such as {"name": "Old Town Theatre"}';
  } catch (error) {
    const hint = /[“”„]/.test(text) ? '; JSON needs straight quotes: "' : "";
    return (error as Error).message + hint;
  }
}
