import { TimeZone } from "@lockstep/host/node/time-zone";
import Negotiator from "negotiator";
import { en as emailTexts } from "../emails/texts/en.ts";
import { en as afterSaleTexts } from "./after-sale/texts/en.ts";
import { en } from "./languages/en.ts";
import { en as productTexts } from "./products/texts/en.ts";
import type { Performance, Place } from "./programme.ts";

type EnglishTexts = typeof en & typeof afterSaleTexts & typeof emailTexts & typeof productTexts;
export type Texts = { readonly [Key in keyof EnglishTexts]: string };

const ENGLISH: Texts = { ...en, ...afterSaleTexts, ...emailTexts, ...productTexts };

/** Names of all texts, which a language file may have. */
export const textNames: ReadonlySet<string> = new Set(Object.keys(ENGLISH));

/** Order of Unicode CLDR. */
const PLURAL_CATEGORIES = ["zero", "one", "two", "few", "many", "other"] as const;

const DATE_STYLES = {
  moment: { dateStyle: "full", timeStyle: "short" },
  day: { dateStyle: "long" },
  shortDay: { weekday: "short", day: "numeric", month: "short" },
  shortDayAndYear: { weekday: "short", day: "numeric", month: "short", year: "numeric" },
  weekday: { weekday: "short" },
  time: { timeStyle: "short" },
  period: {
    weekday: "short",
    day: "numeric",
    month: "short",
    year: "numeric",
    hour: "2-digit",
    minute: "2-digit",
  },
  month: { month: "long", year: "numeric" },
} as const;
type DateStyle = keyof typeof DATE_STYLES;
const DATES_MAX = 5_000;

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
  readonly #categories: readonly string[];
  /** Making a format takes a hundred times as long as using it. */
  readonly #dateFormats = new Map<string, Intl.DateTimeFormat>();
  readonly #moneyFormats = new Map<string, Intl.NumberFormat>();
  /** Dates that were written before: a programme has the same ones for every visitor. */
  readonly #dates = new Map<string, string>();
  #ofEvents: Language | undefined;

  /** @param texts a missing text appears in English */
  constructor(code: string, texts: Partial<Texts>) {
    this.code = code;
    this.name = texts.language ?? code;
    this.#texts = texts;
    this.#forms = new Intl.PluralRules(code);
    const { pluralCategories } = this.#forms.resolvedOptions();
    this.#categories = PLURAL_CATEGORIES.filter((category) => pluralCategories.includes(category));
  }

  /** Returns the wording for some shows. If all are events, it says "event" and "tickets" for "performance" and "seats". */
  about(performances: readonly Pick<Performance, "isEvent">[]): Language {
    if (performances.length === 0 || !performances.every(({ isEvent }) => isEvent)) return this;
    return (this.#ofEvents ??= new Language(this.code, { ...this.#texts, ...eventTextsOf(this.#texts) }));
  }

  /** Returns a text with its values: `{count}` stands for the value `count`, which also chooses between forms. */
  say(key: keyof Texts, values: Readonly<Record<string, string | number>> = {}): string {
    const forms = this.template(key).split(" | ");
    const form = this.#formFor(Number(values["count"] ?? 1), forms);
    return form.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(values[name] ?? ""));
  }

  /** Returns a text with its forms and placeholders. */
  template(key: keyof Texts): string {
    return this.#texts[key] ?? ENGLISH[key];
  }

  /** Two forms are singular and plural; more follow the plural categories of the language, and the last serves the rest. */
  #formFor(count: number, forms: readonly string[]): string {
    const categories = forms.length > 2 ? this.#categories : ["one"];
    return forms[categories.indexOf(this.#forms.select(count))] ?? forms.at(-1)!;
  }

  /** @param minorUnits amount in the smallest unit, such as cents */
  money(minorUnits: number, { code, decimals }: Currency): string {
    const isCurrency = /^[A-Z]{3}$/.test(code);
    const key = `${code} ${decimals}`;
    const format = this.#moneyFormats.getOrInsertComputed(
      key,
      () =>
        new Intl.NumberFormat(this.code, {
          minimumFractionDigits: decimals,
          maximumFractionDigits: decimals,
          ...(isCurrency && { style: "currency", currency: code }),
        }),
    );
    return format.format(minorUnits / 10 ** decimals) + (isCurrency ? "" : ` ${code}`);
  }

  /** Such as `Tuesday, 2 March 2027 at 19:30`. */
  moment(timeUs: number, timeZone: string): string {
    return this.#date("moment", timeUs, timeZone);
  }

  /** Such as `7%`. @param ppm millionths */
  percent(ppm: number): string {
    return new Intl.NumberFormat(this.code, { style: "percent", maximumFractionDigits: 4 }).format(
      ppm / 1_000_000,
    );
  }

  /** Such as `2 March 2027`. */
  day(timeUs: number, timeZone: string): string {
    return this.#date("day", timeUs, timeZone);
  }

  /** Such as `Tue 2 Mar`, or with the year. */
  shortDay(timeUs: number, timeZone: string, hasYear: boolean = false): string {
    return this.#date(hasYear ? "shortDayAndYear" : "shortDay", timeUs, timeZone);
  }

  /** Such as `Tue`. */
  weekday(timeUs: number, timeZone: string): string {
    return this.#date("weekday", timeUs, timeZone);
  }

  /** Such as `Stalls, Row C, Seat 8`. */
  place({ name, seat }: Pick<Place, "name" | "seat">): string {
    return seat === undefined ? name : `${seat.section}, ${this.say("row", seat)}`;
  }

  /** Such as `19:30`. */
  time(timeUs: number, timeZone: string): string {
    return this.#date("time", timeUs, timeZone);
  }

  /** Such as `March 2027`. */
  month(timeUs: number, timeZone: string): string {
    return this.#date("month", timeUs, timeZone);
  }

  /** Such as `Sat, 6 Mar 2027, 09:00–18:00`. */
  period(fromUs: number, untilUs: number, timeZone: string): string {
    return this.#date("period", fromUs, timeZone, untilUs);
  }

  #date(style: DateStyle, timeUs: number, timeZone: string, untilUs?: number): string {
    const key = `${style} ${timeUs} ${untilUs} ${timeZone}`;
    const known = this.#dates.get(key);
    if (known !== undefined) return known;
    // Most theatres that set English without a region are in Europe.
    const locale = this.code === "en" ? "en-GB" : this.code;
    const format = this.#dateFormats.getOrInsertComputed(
      `${style} ${timeZone}`,
      () =>
        new Intl.DateTimeFormat(locale, {
          ...DATE_STYLES[style],
          timeZone: TimeZone.namedOrLocal(timeZone).name,
        }),
    );
    const text =
      untilUs === undefined
        ? format.format(timeUs / 1_000)
        : format.formatRange(timeUs / 1_000, untilUs / 1_000);
    if (this.#dates.size === DATES_MAX) this.#dates.clear();
    this.#dates.set(key, text);
    return text;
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
  for (const code of new Negotiator({ headers: { "accept-language": accepted } }).languages()) {
    const found = languages.get(code) ?? languages.get(code.split("-")[0]!);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** A venue's own language may lack the texts for events. Its general text is then better than an English one. */
function eventTextsOf(texts: Partial<Texts>): Partial<Texts> {
  const names = [...textNames].filter((name) => name.endsWith("Event")) as (keyof Texts)[];
  return Object.fromEntries(
    names.map((name) => {
      const general = name.replace(/Event$/, "") as keyof Texts;
      const own = texts[general] === ENGLISH[general] ? undefined : texts[general];
      return [general, texts[name] ?? own ?? ENGLISH[name]];
    }),
  );
}
