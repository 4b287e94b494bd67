import type { QueryHost } from "../client-protocol/pending-queries.ts";
import type { PersonalData } from "../personal/personal-data.ts";
import type { Applier } from "../state-machine/applier.ts";
import type { QueryProgress } from "../state-machine/state-machine-queries.ts";
import type { SlowTurns } from "./watches/slow-turns.ts";

/** Runs clients' queries on a node's present state, and times each slice. */
export function stateQueries(
  applier: Pick<Applier, "machine">,
  personal: PersonalData | undefined,
  slowTurns: SlowTurns,
): QueryHost["runQuery"] {
  return (view, length, principalId, roles) => {
    const begin = (): QueryProgress =>
      personal?.beginQuery(view, length, principalId, roles) ??
      applier.machine.queries.begin(view, 0, length, principalId, roles);
    const run = (slice: () => QueryProgress): QueryProgress => {
      const { machine } = applier;
      const beganUs = slowTurns.nowUs();
      const progress = slice();
      slowTurns.noteQuery(view, beganUs);
      if (typeof progress !== "function") return progress;
      // A snapshot or a rebuild may replace the state between two slices.
      return () => run(applier.machine === machine ? progress : begin);
    };
    return run(begin);
  };
}
