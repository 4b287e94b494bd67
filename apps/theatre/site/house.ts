import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, parse } from "node:path";
import { folderError } from "./folder-error.ts";
import { readTextFile } from "@lockstep/host/files/text-file";
import { TimeZone } from "@lockstep/host/time-zone";
import { type PassSigner, readPassSigner } from "../documents/pass-signer.ts";
import { Language, type Texts } from "./language.ts";
import { de } from "./languages/de.ts";
import { en } from "./languages/en.ts";
import { es } from "./languages/es.ts";
import { fr } from "./languages/fr.ts";

/** Link in the site's footer, such as the imprint that some countries require. */
interface Link {
  readonly text: string;
  readonly url: string;
}

interface Returns {
  /** Hours before a show until which guests may give tickets back. */
  readonly untilHours: number;
  /** Part of each price that the house keeps, such as 2.5; absent for none. */
  readonly fee?: number;
}

/** Settings of a theatre's site, as `site.json` has them. */
interface Settings {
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

/** A file of the house's folder, with its type. */
export interface Picture {
  readonly path: string;
  readonly type: string;
}

/** The house behind a site: its settings, languages, texts and pictures. */
export interface House extends Settings {
  readonly languages: ReadonlyMap<string, Language>;
  readonly logo: Picture | undefined;
  /** Logo as PNG or JPEG, for tickets and mails. */
  readonly printedLogo: Picture | undefined;
  /** Path of the font of printed tickets; undefined for the usual one, which lacks Chinese, Japanese and Korean. */
  readonly printedFont: string | undefined;
  /** Lines below receipts and invoices, such as the bank account and the tax number; may be empty. */
  readonly invoiceTerms: string;
  /** Undefined if the house has no certificate for passes in the wallets of phones. */
  readonly passSigner: PassSigner | undefined;
  /** Returns the text about a show in this language, or else the text for all languages. */
  textOf(show: string, language: Language): string | undefined;
  pictureOf(show: string): Picture | undefined;
}

const OWN: Readonly<Record<string, Partial<Texts>>> = { en, de, fr, es };
const PICTURES: Readonly<Record<string, string>> = {
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".jpg": "image/jpeg",
  ".jpeg": "image/jpeg",
  ".webp": "image/webp",
};

/**
 * Reads the folder of a house: `site.json`, `logo.svg`, `font.ttf`, `invoice.txt`, `shows/othello.txt` and `.jpg`, `languages/it.json`,
 * `wallet/certificate.pem`. All files are optional.
 *
 * @throws CodedError SITE_FOLDER with the file and the wrong value
 */
export function readHouse(folder: string): House {
  if (!existsSync(folder)) throw folderError(folder, "there is no such folder; create it, it may be empty");
  const settings = readSettings(join(folder, "site.json"));
  const languages = new Map(Object.entries(OWN).map(([code, texts]) => [code, new Language(code, texts)]));
  for (const file of filesIn(join(folder, "languages"))) {
    const { name: code, ext } = parse(file);
    if (ext !== ".json") continue;
    languages.set(code, languageOf(file, code, { ...OWN[code], ...readJsonFile(file) }));
  }
  if (!languages.has(settings.language)) {
    throw folderError(
      join(folder, "site.json"),
      `there are no texts for the language ${quoted(settings.language)}`,
    );
  }
  const ofShows = new Map(filesIn(join(folder, "shows")).map((file) => [parse(file).base, file]));
  const logos = filesIn(folder).filter((file) => parse(file).name === "logo" && typeOf(file) !== undefined);
  const [logo] = logos;
  const invoiceTerms = join(folder, "invoice.txt");
  const printedLogo = logos.find((file) => /^image\/(png|jpeg)$/.test(typeOf(file)!));
  return {
    ...settings,
    languages,
    logo: logo === undefined ? undefined : pictureAt(logo),
    printedLogo: printedLogo === undefined ? undefined : pictureAt(printedLogo),
    printedFont: filesIn(folder).find((file) => /^font\.(ttf|otf|woff2?)$/.test(parse(file).base)),
    invoiceTerms: existsSync(invoiceTerms) ? readTextFile(invoiceTerms).trim() : "",
    passSigner: readPassSigner(join(folder, "wallet")),
    textOf(show, { code }) {
      const file = ofShows.get(`${slugOf(show)}.${code}.txt`) ?? ofShows.get(`${slugOf(show)}.txt`);
      return file === undefined ? undefined : readTextFile(file).trim();
    },
    pictureOf(show) {
      const file = Object.keys(PICTURES)
        .map((ending) => ofShows.get(slugOf(show) + ending))
        .find(Boolean);
      return file === undefined ? undefined : pictureAt(file);
    },
  };
}

/** Name of a show in files: `a-midsummer-night-s-dream`. */
export function slugOf(show: string): string {
  const plain = show.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();
  return plain.replaceAll(/[^\p{L}\p{N}]+/gu, "-").replaceAll(/^-|-$/g, "");
}

function readSettings(path: string): Settings {
  const given = existsSync(path) ? readJsonFile(path) : {};
  const usual: Settings = {
    name: "Theatre",
    timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    language: "en",
    colour: "#8a1c3b",
    links: [],
    returns: { untilHours: 24 },
    frames: [],
  };
  const known = [...Object.keys(usual), "address", "url", "welcome", "terms"];
  for (const name of Object.keys(given)) {
    if (!known.includes(name)) throw folderError(path, `${quoted(name)} is none of ${known.join(", ")}`);
  }
  const settings = { ...usual, ...given } as Settings;
  const check = (isGood: boolean, name: keyof Settings, expected: string): void => {
    if (!isGood) throw folderError(path, `${name} is ${quoted(settings[name])}; it takes ${expected}`);
  };
  const isSite = (text: unknown): boolean => typeof text === "string" && /^https?:\/\/[^/\s;,]+$/.test(text);
  const isLink = (link: Partial<Link> | null): boolean =>
    typeof link?.text === "string" && /^(https?:\/\/|mailto:|\/)/.test(String(link.url));
  check(typeof settings.name === "string" && settings.name !== "", "name", "the name of the house");
  const { address = "" } = settings;
  check(typeof address === "string", "address", "street and town");
  for (const name of ["welcome", "terms"] as const) {
    const text = settings[name] ?? "";
    const texts: readonly unknown[] = typeof text === "object" ? Object.values(text) : [text];
    const isText = texts.every((each) => typeof each === "string");
    check(isText, name, 'a text, or one for each language: {"en": "Welcome"}');
  }
  check(
    typeof settings.timeZone === "string" && TimeZone.named(settings.timeZone) !== undefined,
    "timeZone",
    'a place, such as "Europe/Berlin"',
  );
  check(/^#[0-9a-f]{6}$/i.test(settings.colour), "colour", 'a colour such as "#8a1c3b"');
  check(
    settings.url === undefined || isSite(settings.url),
    "url",
    'an address such as "https://tickets.example"',
  );
  check(
    Array.isArray(settings.links) && settings.links.every(isLink),
    "links",
    'a list such as [{"text": "Imprint", "url": "https://theatre.example/imprint"}]',
  );
  check(
    isReturns(settings.returns),
    "returns",
    'false, or hours before the show and a fee, such as {"untilHours": 24, "fee": 2.5}',
  );
  check(
    Array.isArray(settings.frames) && settings.frames.every(isSite),
    "frames",
    'a list of sites, such as ["https://www.theatre.example"]',
  );
  return settings;
}

function isReturns(returns: Partial<Returns> | false | null): boolean {
  if (returns === false) return true;
  const isAmount = (value: unknown): boolean => typeof value === "number" && value >= 0;
  return isAmount(returns?.untilHours) && isAmount(returns?.fee ?? 0);
}

function languageOf(file: string, code: string, texts: Partial<Texts>): Language {
  try {
    return new Language(code, texts);
  } catch {
    throw folderError(file, `${quoted(code)} is no language; name the file it.json for Italian`);
  }
}

function readJsonFile(path: string): Readonly<Record<string, unknown>> {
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

const filesIn = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
const typeOf = (path: string): string | undefined => PICTURES[parse(path).ext.toLowerCase()];
const pictureAt = (path: string): Picture => ({ path, type: typeOf(path)! });
const quoted = (value: unknown): string => JSON.stringify(value);
