import { en as mailTexts } from "../emails/texts/en.ts";
import { en as afterSaleTexts } from "./after-sale/texts/en.ts";
import { en } from "./languages/en.ts";

type EnglishTexts = typeof en & typeof afterSaleTexts & typeof mailTexts;
export type Texts = { readonly [Key in keyof EnglishTexts]: string };

const ENGLISH: Texts = { ...en, ...afterSaleTexts, ...mailTexts };

/** Asset of prices: a currency by its ISO code, or any other name. */
interface Currency {
  readonly code: string;
  readonly decimals: number;
}

/** Texts, dates and amounts in one language. */
export class Language {
  /** Such as `de`, or `pt-BR`. */
  readonly code: string;
  readonly name: string;
  readonly #texts: Partial<Texts>;
  readonly #forms: Intl.PluralRules;

  /** @param texts a missing text appears in English */
  constructor(code: string, texts: Partial<Texts>) {
    this.code = code;
    this.name = texts.language ?? code;
    this.#texts = texts;
    this.#forms = new Intl.PluralRules(code);
  }

  /** Returns a text with its values: `{count}` stands for the value `count`, which also chooses between forms. */
  say(key: keyof Texts, values: Readonly<Record<string, string | number>> = {}): string {
    const [one = "", several = one] = (this.#texts[key] ?? ENGLISH[key]).split(" | ");
    const form = this.#forms.select(Number(values["count"] ?? 1)) === "one" ? one : several;
    return form.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(values[name] ?? ""));
  }

  /** @param minorUnits amount in the smallest unit, such as cents */
  money(minorUnits: number, { code, decimals }: Currency): string {
    const amount = minorUnits / 10 ** decimals;
    const digits = { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
    if (!/^[A-Z]{3}$/.test(code)) return `${new Intl.NumberFormat(this.code, digits).format(amount)} ${code}`;
    return new Intl.NumberFormat(this.code, { style: "currency", currency: code, ...digits }).format(amount);
  }

  /** Such as `Tuesday, 2 March 2027 at 19:30`. */
  moment(timeUs: number, timeZone: string): string {
    return this.#date({ dateStyle: "full", timeStyle: "short", timeZone }, timeUs);
  }

  /** Such as `7%`. @param ppm millionths */
  percent(ppm: number): string {
    return new Intl.NumberFormat(this.code, { style: "percent", maximumFractionDigits: 4 }).format(
      ppm / 1_000_000,
    );
  }

  /** Such as `2 March 2027`. */
  day(timeUs: number, timeZone: string): string {
    return this.#date({ dateStyle: "long", timeZone }, timeUs);
  }

  /** Such as `19:30`. */
  time(timeUs: number, timeZone: string): string {
    return this.#date({ timeStyle: "short", timeZone }, timeUs);
  }

  /** Such as `March 2027`. */
  month(timeUs: number, timeZone: string): string {
    return this.#date({ month: "long", year: "numeric", timeZone }, timeUs);
  }

  #date(options: Intl.DateTimeFormatOptions, timeUs: number): string {
    // Most theatres that set English without a region are in Europe.
    const locale = this.code === "en" ? "en-GB" : this.code;
    return new Intl.DateTimeFormat(locale, options).format(timeUs / 1_000);
  }
}

/**
 * Chooses a language by the browser's settings.
 *
 * @param accepted header `Accept-Language`: `de-AT,de;q=0.9,en;q=0.5`
 * @returns `undefined` if the site has none of these languages
 */
export function chooseLanguage(
  languages: ReadonlyMap<string, Language>,
  accepted: string,
): Language | undefined {
  const wishes = accepted.split(",").map((wish) => {
    const [code = "", weight = "1"] = wish.trim().split(/;\s*q=/);
    return { code, weight: Number(weight) };
  });
  for (const { code } of wishes.toSorted((one, other) => other.weight - one.weight)) {
    const found = languages.get(code) ?? languages.get(code.split("-")[0]!);
    if (found !== undefined) return found;
  }
  return undefined;
}
