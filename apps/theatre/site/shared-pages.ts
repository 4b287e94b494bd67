import type { Page, Visit } from "./layout.ts";
import type { Season } from "./season.ts";

/** Longest time for which a page may show an outdated price, or seats of a show that has just sold out. */
const FRESH_MS = 1_000;
const PAGES_MAX = 200;

/** Pages that are the same for all visitors with one language. In a rush, each is written once a second. */
export class SharedPages {
  readonly #pages = new Map<string, { readonly page: Promise<Page>; readonly sources: readonly object[] }>();
  #basis: { readonly venue: Visit["venue"]; readonly season: Season; readonly untilMs: number } | undefined;

  /**
   * @param url path and query
   * @param sources shared answers that the page shows. It is written again as soon as one is renewed
   */
  get(
    { venue, language, origin }: Visit,
    season: Season,
    url: string,
    write: () => Promise<Page>,
    sources: readonly object[] = [],
  ): Promise<Page> {
    const nowMs = performance.now();
    const isFresh =
      this.#basis?.venue === venue && this.#basis.season === season && this.#basis.untilMs > nowMs;
    if (!isFresh || this.#pages.size === PAGES_MAX) {
      this.#pages.clear();
      this.#basis = { venue, season, untilMs: nowMs + FRESH_MS };
    }
    const key = `${language.code} ${origin} ${url}`;
    const known = this.#pages.get(key);
    if (known?.sources.every((source, at) => source === sources[at]) === true) return known.page;
    const page = write();
    this.#pages.set(key, { page, sources });
    return page;
  }
}
