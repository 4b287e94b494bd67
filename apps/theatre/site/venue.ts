import { existsSync, readdirSync } from "node:fs";
import { join, parse } from "node:path";
import { folderError } from "./folder-error.ts";
import { readTextFile } from "@lockstep/host/files/text-file";
import { type PassSigner, readPassSigner } from "../documents/pass-signer.ts";
import { Language, type Texts } from "./language.ts";
import { de } from "./languages/de.ts";
import { en } from "./languages/en.ts";
import { es } from "./languages/es.ts";
import { fr } from "./languages/fr.ts";
import { readJsonFile, readSettings, type Settings } from "./settings.ts";

/** A file of the venue's folder, with its type. */
export interface Picture {
  readonly path: string;
  readonly type: string;
}

/** The venue behind a site: its settings, languages, texts and pictures. */
export interface Venue extends Settings {
  readonly languages: ReadonlyMap<string, Language>;
  readonly logo: Picture | undefined;
  /** Logo as PNG or JPEG, for tickets and emails. */
  readonly printedLogo: Picture | undefined;
  /** Path of the font of printed tickets; undefined for the usual one, which lacks Chinese, Japanese and Korean. */
  readonly printedFont: string | undefined;
  /** Lines below receipts and invoices, such as the bank account and the tax number; may be empty. */
  readonly invoiceTerms: string;
  /** Undefined if the venue has no certificate for passes in the wallets of phones. */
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
 * Reads the folder of a venue: `site.json`, `logo.svg`, `font.ttf`, `invoice.txt`, `shows/othello.txt` and `.jpg`, `languages/it.json`,
 * `wallet/certificate.pem`. All files are optional.
 *
 * @throws CodedError SITE_FOLDER with the file and the wrong value
 */
export function readVenue(folder: string): Venue {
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
      `there are no texts for the language ${JSON.stringify(settings.language)}`,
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

function languageOf(file: string, code: string, texts: Partial<Texts>): Language {
  try {
    return new Language(code, texts);
  } catch {
    throw folderError(file, `${JSON.stringify(code)} is no language; name the file it.json for Italian`);
  }
}

const filesIn = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
const typeOf = (path: string): string | undefined => PICTURES[parse(path).ext.toLowerCase()];
const pictureAt = (path: string): Picture => ({ path, type: typeOf(path)! });
