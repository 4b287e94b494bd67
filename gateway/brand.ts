/** The venue as its visitors know it. The host makes it from an application's `brand`, which it has checked. */
export interface ServedBrand {
  /** Plain text. */
  readonly name: string;
  /** `#rrggbb`. */
  readonly colour?: string | undefined;
  readonly logo?: Logo | undefined;
}

export interface Logo {
  readonly path: string;
  /** Media type. */
  readonly type: string;
  readonly content: Buffer;
}

/** Name on the pages, documents and emails of an application without a brand. */
export const DEFAULT_NAME = "Lockstep";
