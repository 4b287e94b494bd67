import { existsSync, readFileSync } from "node:fs";
import { TimeZone } from "@lockstep/host/time-zone";
import { Ajv, type SchemaObject } from "ajv";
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

/** Settings of a theatre's site, as `site.json` has them. */
export interface Settings {
  readonly name: string;
  /** Street and town. */
  readonly address?: string;
  readonly timeZone: string;
  readonly language: string;
  readonly colour: string;
  /** Public address, such as `https://tickets.example`; by default the address of the request. */
  readonly url?: string;
  readonly welcome?: string | Readonly<Record<string, string>>;
  /** Terms printed on tickets. */
  readonly terms?: string | Readonly<Record<string, string>>;
  readonly links: readonly Link[];
  /** Terms on which guests give tickets back on the site; false if they may not. */
  readonly returns: Returns | false;
  /** Sites that may show this one in a frame. */
  readonly frames: readonly string[];
}

const TEXT = { type: "string" };
const ORIGIN = { type: "string", format: "origin" };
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
  colour: { ...TEXT, pattern: "^#[0-9a-fA-F]{6}$", description: 'a colour such as "#8a1c3b"' },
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

const ajv = new Ajv({
  meta: false, // Compiling the schema of schemas would delay the node's start.
  validateSchema: false,
  formats: {
    origin: /^https?:\/\/[^/\s;,]+$/,
    "time-zone": (name: string) => TimeZone.named(name) !== undefined,
  },
});

/**
 * Reads `site.json`; a missing file or setting has its default.
 *
 * @throws CodedError SITE_FOLDER with the file and the wrong value
 */
export function readSettings(path: string): Settings {
  const given = existsSync(path) ? readJsonFile(path) : {};
  for (const [name, value] of Object.entries(given)) {
    if (!Object.hasOwn(SCHEMAS, name)) {
      throw folderError(path, `${JSON.stringify(name)} is none of ${Object.keys(SCHEMAS).join(", ")}`);
    }
    const schema = SCHEMAS[name as keyof Settings];
    if (ajv.validate(schema, value)) continue;
    throw folderError(path, `${name} is ${JSON.stringify(value)}; it takes ${schema["description"]}`);
  }
  return {
    name: "Theatre",
    timeZone: TimeZone.namedOrLocal().name,
    language: "en",
    colour: "#8a1c3b",
    links: [],
    returns: { untilHours: 24 },
    frames: [],
    ...given,
  };
}

/** @throws CodedError SITE_FOLDER */
export function readJsonFile(path: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(readFileSync(path, "utf8").replace(/^\uFEFF/, ""));
    if (typeof value === "object" && value !== null && !Array.isArray(value)) {
      return value as Record<string, unknown>;
    }
  } catch (error) {
    throw folderError(path, (error as Error).message);
  }
  throw folderError(path, 'it takes an object, such as {"name": "Old Town Theatre"}');
}
