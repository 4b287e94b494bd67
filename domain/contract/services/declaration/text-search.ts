import { searchForm } from "../../values/text.ts";

export interface SearchPlan<Item, Reply, Context> {
  /** An item matches if its texts contain every word of this text. Both may be personal. */
  readonly text: string;
  /** The search ends with this many matches. */
  readonly limit: number;
  /** Reads the few items that follow `last`; none ends the search. It must not keep its context. */
  next(last: Item | undefined, context: Context): readonly (Item & { readonly texts: readonly string[] })[];
  /** @param last the last item that was read */
  answer(found: readonly Item[], last: Item | undefined, context: Context): Reply;
}

/** A `TextSearch` of any items. */
export interface Searching<Reply, Context> {
  step(context: Context, reveal: (value: string) => string): Reply | Searching<Reply, Context>;
}

/**
 * Answer of a query that has to look through a whole table. The node reads one slice in a turn, so commands pass between the slices,
 * and it decrypts the texts itself, so the handler still sees only tokens.
 */
export class TextSearch<Item, Reply, Context> implements Searching<Reply, Context> {
  private readonly found: Item[] = [];
  private last: Item | undefined;

  constructor(private readonly plan: SearchPlan<Item, Reply, Context>) {}

  /** Reads a slice. If that throws, nothing has changed. @returns this until the reply is known */
  step(context: Context, reveal: (value: string) => string): Reply | this {
    const { plan, found } = this;
    const words = searchForm(reveal(plan.text)).split(/\s+/).filter(Boolean);
    const isErased = words.length === 0 && plan.text.trim() !== "";
    const items = isErased ? [] : plan.next(this.last, context);
    const matches = items.filter(({ texts }) => {
      const known = words.length === 0 ? "" : searchForm(texts.map(reveal).join(" "));
      return words.every((word) => known.includes(word));
    });
    if (items.length === 0 || found.length + matches.length >= plan.limit) {
      return plan.answer([...found, ...matches].slice(0, plan.limit), items.at(-1) ?? this.last, context);
    }
    found.push(...matches);
    this.last = items.at(-1);
    return this;
  }
}
