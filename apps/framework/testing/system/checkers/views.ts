import { isDeepStrictEqual } from "node:util";
import { InvariantViolation } from "../../simulator/history/violation.ts";

const POLL_MS = 200;

/** State that a client keeps from a stream. */
export interface View {
  readonly name: string;
  /** Returns what the client shows. */
  kept(): unknown;
  /** Asks the cluster for the same thing, in the same form. */
  fresh(): Promise<unknown>;
}

/** Checks that a view comes to equal a fresh query, once nothing changes any more. @throws InvariantViolation */
export async function checkView(view: View, timeoutMs = 10_000): Promise<void> {
  const endMs = performance.now() + timeoutMs;
  for (;;) {
    const fresh = await view.fresh();
    const kept = await view.kept();
    if (isDeepStrictEqual(kept, fresh)) return;
    if (performance.now() > endMs) {
      const detail = `${view.name} shows ${partNotIn(kept, fresh)}, and a query ${partNotIn(fresh, kept)}`;
      throw new InvariantViolation("a view equals a fresh query", detail);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** Writes a value. Of a list, it leaves out the entries that the other one has too, unless only their order differs. */
function partNotIn(value: unknown, other: unknown): string {
  if (!Array.isArray(value) || !Array.isArray(other)) return JSON.stringify(value);
  const lacking = (list: unknown[], from: unknown[]): unknown[] =>
    list.filter((entry) => !from.some((each) => isDeepStrictEqual(entry, each)));
  const own = lacking(value, other);
  return JSON.stringify(own.length + lacking(other, value).length === 0 ? value : own);
}
