import { outcomeId } from "./probes.ts";
import { type Probe, type RecordedStatement, type Statement, statementsOf } from "./statements.ts";

/** A change for which a passed comparison is no evidence. */
export interface Doubt {
  /** Position in the compiled module. */
  readonly offset: number;
  readonly reason: string;
}

/** Adjacent statements that an edit has replaced. */
interface Hunk {
  readonly offset: number;
  readonly removed: RecordedStatement[];
  readonly added: Statement[];
}

/** The differences between a compiled module and its statements at the last comparison. */
export class EditedModule {
  readonly statements: readonly Statement[];
  private readonly hunks: readonly Hunk[];
  private readonly probes: readonly (Probe & { readonly id: string })[];

  /** @param recorded empty for a new file */
  constructor(
    readonly source: string,
    readonly code: string,
    recorded: readonly RecordedStatement[],
  ) {
    this.statements = statementsOf(code);
    this.hunks = hunksOf(recorded, this.statements);
    this.probes = this.hunks
      .flatMap(({ added }) => added.flatMap(({ probes }) => probes))
      .map((probe, at) => ({ ...probe, id: `${source} ${at}` }));
  }

  get isChanged(): boolean {
    return this.hunks.length > 0;
  }

  /** Returns the code with probes in its changed statements. It has the same results and line numbers. */
  instrumented(): string {
    const insertions = new Map<number, string>();
    // Outer probes come first: where several meet, they open first and close last.
    for (const { id, start, end, wrapper: [before, after] = ["", ""] } of this.probes) {
      insertions.set(start, (insertions.get(start) ?? "") + before.replace("#", JSON.stringify(id)));
      insertions.set(end, after + (insertions.get(end) ?? ""));
    }
    return [...this.code.split(""), ""].map((unit, at) => (insertions.get(at) ?? "") + unit).join("");
  }

  /**
   * @param seen outcomes of the probes on commands that the core executed
   * @param isCoreChanged false if the core cannot have a new number, which may take effect only beyond the drawn values
   */
  doubts(seen: ReadonlySet<string>, isCoreChanged: boolean): Doubt[] {
    const doubts = this.probes.flatMap(({ id, start, outcomes }) =>
      outcomes.flatMap((reason, at) => (seen.has(outcomeId(id, at)) ? [] : { offset: start, reason })),
    );
    for (const { offset, removed, added } of this.hunks) {
      const former = removed.flatMap(({ traits }) => traits);
      for (const { start, traits, numbers } of added) {
        const fresh = traits.filter((trait) => !take(former, trait));
        if (!isCoreChanged && fresh.some((trait) => numbers.includes(trait))) {
          doubts.push({ offset: start, reason: "has a new number, but the core is unchanged" });
        }
      }
      if (former.length > 0) {
        doubts.push({
          offset,
          reason: "a statement, condition, call or number was removed or replaced here",
        });
      }
    }
    return doubts;
  }
}

/** Removes one occurrence. @returns false if there is none */
function take(list: string[], value: string): boolean {
  const at = list.indexOf(value);
  if (at >= 0) list.splice(at, 1);
  return at >= 0;
}

/** Finds what lies outside the longest common subsequence, as `diff` does. So a moved statement is a change. */
function hunksOf(before: readonly RecordedStatement[], after: readonly Statement[]): Hunk[] {
  const isSame = (old: number, now: number): boolean => before[old]?.digest === after[now]?.digest;
  const common = Array.from({ length: before.length + 2 }, () => new Uint32Array(after.length + 2));
  for (let old = before.length - 1; old >= 0; old--) {
    for (let now = after.length - 1; now >= 0; now--) {
      common[old][now] = isSame(old, now)
        ? common[old + 1][now + 1] + 1
        : Math.max(common[old + 1][now], common[old][now + 1]);
    }
  }
  const hunks: Hunk[] = [];
  for (let old = 0, now = 0; old < before.length || now < after.length; old++, now++) {
    if (isSame(old, now)) continue;
    const hunk: Hunk = { offset: (after[now] ?? after.at(-1))?.start ?? 0, removed: [], added: [] };
    while (!isSame(old, now)) {
      if (old < before.length && common[old + 1][now] >= common[old][now + 1]) {
        hunk.removed.push(before[old++]);
      } else hunk.added.push(after[now++]);
    }
    hunks.push(hunk);
  }
  return hunks;
}
