import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { NO_SCOPE, type Unit, type UnitSource } from "../../../node/notation/unit.ts";
import type { Lookup, TableUnit } from "../../../ports/reports.ts";
import type { EventTables } from "./event-tables.ts";

/** Asks for the text of a number in a column, by the index of the column's conversion and the id of its instrument. */
export type TextQuestion = readonly [conversionIndex: number, instrumentId: number, value: number];

/** @returns a text for each question; undefined if the cluster does not know the instrument */
export type InstrumentTexts = (questions: readonly TextQuestion[]) => Promise<(string | undefined)[]>;

const QUESTIONS_AT_ONCE = 1_000;

/** Answers on the node's main thread, because events do not tell an asset's decimals or a market's tick size. */
export function instrumentTextsOf({ conversions }: EventTables, cluster: GatewayCluster): InstrumentTexts {
  const lookUp: Lookup = (query, fields) =>
    cluster.query(ANONYMOUS, query, fields).then(({ body }) => body as never, unlessUnknown);
  const sources = new Map<Unit, UnitSource<unknown>>();
  const find = async (unit: Unit | TableUnit, id: number): Promise<unknown> => {
    if ("find" in unit) return unit.find(lookUp, id);
    return sources.getOrInsertComputed(unit, () => unit.open(cluster)).named(id);
  };
  return async (questions) => {
    const found = new Map<string, Promise<unknown>>();
    const answer = async ([index, id, value]: TextQuestion): Promise<string | undefined> => {
      const { readable } = conversions[index];
      const { unit } = readable;
      if (unit === undefined) return readable.write(value, NO_SCOPE, false);
      const thing = await found.getOrInsertComputed(`${unit.name} ${id}`, () =>
        find(unit, id).catch(unlessUnknown),
      );
      const list = { idOf: () => id, withId: () => thing, named: () => thing };
      return thing === undefined ? undefined : readable.write(value, { thing, list }, false);
    };
    // On a busy node each query waits for a turn, so many are sent at once.
    const texts: (string | undefined)[] = [];
    for (let from = 0; from < questions.length; from += QUESTIONS_AT_ONCE) {
      texts.push(...(await Promise.all(questions.slice(from, from + QUESTIONS_AT_ONCE).map(answer))));
    }
    return texts;
  };
}

/** A cluster that cannot be asked may well know the instrument: the rows then wait. */
function unlessUnknown(error: unknown): undefined {
  if (error instanceof RejectedError && error.problem.status === 404) return undefined;
  if (error instanceof Problem && error.code === "UNKNOWN_TYPE") return undefined; // The node has no history.
  throw error;
}
