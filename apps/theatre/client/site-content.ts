import type * as ticketing from "./messages/ticketing.ts";

/** Texts of each topic by the code of their language, which is empty for all languages. A picture's text is its tag. */
export type SiteValues = Readonly<Record<ticketing.SiteTopic, Readonly<Record<string, string>>>>;

/** Answer of `GET /staff/site?production=NAME`. */
export interface SiteContent {
  readonly languages: readonly { readonly code: string; readonly name: string }[];
  /** Values that guests see. */
  readonly shown: SiteValues;
  /** Values of the venue's folder, or the defaults. */
  readonly folder: SiteValues;
  /** Terms on which guests return tickets now; false if they may not. */
  readonly returns: { readonly untilHours: number; readonly fee?: number } | false;
  /** Sentences about files in the folder that the site does not use. */
  readonly problems: readonly string[];
}
