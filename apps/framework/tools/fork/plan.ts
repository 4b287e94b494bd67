import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { type Layer, layers, type Option, options } from "../layers.ts";

/** What a fork deletes. */
export interface Plan {
  /** With those that they imply, in the order of the table. */
  readonly without: readonly Option[];
  readonly gone: readonly Layer[];
}

const ALL = Object.keys(options) as Option[];

/**
 * Decides which layers go, so that none that stays uses one of them.
 *
 * @param product name of one of the `products`
 * @throws CodedError UNKNOWN_OPTION, STILL_USED
 */
export function planOf(product: string, asked: readonly string[]): Plan {
  const offered = optionsOf(product);
  const unknown = asked.find((name) => !offered.includes(name as Option));
  if (unknown !== undefined) {
    const advice = `--without takes ${offered.join(", ")}`;
    throw new CodedError("UNKNOWN_OPTION", `${product} cannot leave out ${unknown}: ${advice}`);
  }
  const named = (asked as Option[]).flatMap((name) => [name, ...(options[name].implies ?? [])]);
  const without = ALL.filter((name) => named.includes(name));
  const gone = layers.filter(
    (layer) => !isOf(product, layer) || (layer.option !== undefined && without.includes(layer.option)),
  );
  for (const { name, option } of gone.toReversed()) {
    const user = layers.find((layer) => !gone.includes(layer) && layer.uses.includes(name));
    if (user === undefined) continue;
    throw new CodedError(
      "STILL_USED",
      `${user.folders[0]} imports ${option}: add ${user.option} to --without, or keep both. ` +
        "To switch a feature off and keep its code, take it out of the list in application.ts.",
    );
  }
  return { without, gone };
}

/** Lists what a product has and can do without. */
export function optionsOf(product: string): Option[] {
  const own = layers.filter((layer) => isOf(product, layer));
  const needed = own.filter(({ option }) => option === undefined).flatMap(({ uses }) => uses);
  return ALL.filter((name) => {
    const deleted = own.filter(({ option }) => option === name);
    if (deleted.length === 0) return !layers.some(({ option }) => option === name);
    return !deleted.some((layer) => needed.includes(layer.name));
  });
}

const isOf = (product: string, { of }: Layer): boolean => of === undefined || of === product;
