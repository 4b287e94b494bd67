import type { ExportKind, Exports, Surface } from "../packaging/surface.ts";

/** Rows of former names; `moved-modules.ts` explains them. */
export type Moves = Readonly<Record<string, string | readonly string[] | Derivation>>;

/** Defines a former export by present ones. @returns undefined for a name that it does not know */
export type Derivation = (former: FormerExport) => Definition | undefined;

export interface FormerExport {
  readonly module: string;
  readonly name: string;
  readonly kind: ExportKind;
  /** All that releases exported from its module. */
  readonly siblings: Exports;
}

/** Source text, in which `<<module#name>>` stands for an export, wherever it is now. */
export interface Definition {
  /** JavaScript expression, and its type; absent for a type. */
  readonly value?: readonly [expression: string, type: string];
  /** Meaning of the name as a type, if it has one. */
  readonly type?: string;
}

/** An export of today. */
export interface Place {
  readonly module: string;
  readonly name: string;
}

export type Whereabouts = Place | Definition;

export const isPlace = (found: Whereabouts): found is Place => "module" in found;

interface Row {
  /** One expansion of the table's key. */
  readonly key: string;
  /** Matches modules; its group is what `*` stands for in the target. */
  readonly modules: RegExp;
  /** Exported name, or `*`; undefined for a row of whole modules. */
  readonly name: string | undefined;
  readonly target: Moves[string];
}

/** Finds what has become of former modules and exports, through any number of moves. */
export class MoveTable {
  /** Rows of single names come first. */
  readonly #rows: readonly Row[];
  readonly #present: Surface;
  readonly #wrapped: ReadonlySet<string>;
  readonly #used = new Set<Row>();

  constructor(moves: Moves, present: Surface) {
    const rows = Object.entries(moves).flatMap(([key, target]) => rowsOf(key, target));
    const rank = ({ name }: Row): number => (name === undefined ? 2 : Number(name === "*"));
    this.#rows = rows.toSorted((one, other) => rank(one) - rank(other));
    this.#present = present;
    const wrappers = rows.filter(
      ({ target }) => typeof target === "string" && /^domain\/\w+\/deprecated\//.test(target),
    );
    this.#wrapped = new Set(wrappers.map(({ key }) => key));
  }

  /** Lists the present modules that a former one has become; itself if it still exists. */
  modulesOf(module: string, seen: readonly string[] = []): string[] {
    if (this.#present.has(module)) return [module];
    if (seen.includes(module)) return [];
    for (const [row, target] of this.#matches(module, undefined)) {
      if (typeof target === "function") continue;
      const found = target.flatMap((each) => this.modulesOf(each, [...seen, module]));
      if (found.length === 0) continue;
      this.#used.add(row);
      return found;
    }
    return [];
  }

  /** @returns undefined if no row tells */
  find(former: FormerExport, seen: readonly string[] = []): Whereabouts | undefined {
    const { module, name } = former;
    const kind = this.#present.get(module)?.get(name);
    if ((kind === "value" || kind === former.kind) && !this.#isWrapped(module, name)) return { module, name };
    if (seen.includes(`${module}#${name}`)) return undefined;
    for (const [row, target] of this.#matches(module, name)) {
      const follow = (next: string): Whereabouts | undefined => {
        const [nextModule, nextName = name] = next.split("#");
        return this.find({ ...former, module: nextModule || module, name: nextName }, [
          ...seen,
          `${module}#${name}`,
        ]);
      };
      const found = typeof target === "function" ? target(former) : target.map(follow).find(Boolean);
      if (found === undefined) continue;
      this.#used.add(row);
      return found;
    }
    return undefined;
  }

  /** Lists the rows that no search so far has needed. */
  unusedRows(): string[] {
    return this.#rows.filter((row) => !this.#used.has(row)).map(({ key }) => key);
  }

  /** True if the name is still there with another signature, and a row leads to a wrapper that has the released one. */
  #isWrapped(module: string, name: string): boolean {
    return this.#wrapped.has(`${module}#${name}`);
  }

  *#matches(module: string, name: string | undefined): Iterable<readonly [Row, string[] | Derivation]> {
    for (const row of this.#rows) {
      const isOfName =
        row.name === undefined || (name !== undefined && (row.name === name || row.name === "*"));
      const match = isOfName ? row.modules.exec(module) : null;
      if (match === null) continue;
      const { target } = row;
      if (typeof target === "function") yield [row, target];
      else yield [row, [target].flat().map((each) => each.replace("*", match[1]))];
    }
  }
}

/** Expands the lists in braces of a key. */
function rowsOf(key: string, target: Moves[string]): Row[] {
  const [modules, names] = key.split("#") as [string, string?];
  const [, before = modules, list = "", after = ""] = /^([^{]*)\{([^}]*)\}(.*)$/.exec(modules) ?? [];
  const words = (text: string): string[] => text.split(",").map((word) => word.trim());
  return words(list).flatMap((word) => {
    const pattern = `${before}(${word})${after}`.replace("*()", "(.+)");
    return (names === undefined ? [undefined] : words(names.replace(/^\{|\}$/g, ""))).map((name) => ({
      key: before + word + after + (name === undefined ? "" : `#${name}`),
      modules: new RegExp(`^${pattern}$`),
      name,
      target,
    }));
  });
}
