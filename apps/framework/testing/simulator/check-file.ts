import { checkHistory, type HistoryReport } from "../checkers/history-check.ts";
import type { SearchBounds } from "../checkers/linearizability/linearization-search.ts";
import { parseHistory } from "../checkers/history-file.ts";
import { parseJson } from "@lockstep/domain/contract/wire/json/parse-json";
import { readTextFile } from "@lockstep/host/node/files/text-file";
import { modelOf } from "../models/models.ts";

/** Limits of the search for one object: a search that reaches one is undecided, which is not a pass. */
const SECONDS_MAX = 300;
const STEPS_MAX = 20_000_000;

/** Judges a history that another program recorded. @throws HistoryFileError, TextFileError, ENOENT */
export function checkHistoryFile(path: string): HistoryReport {
  const history = parseHistory(readTextFile(path), path, parseJson);
  const models = new Map(
    Object.entries(history.header.objects).map(([object, choice]) => [object, modelOf(object, choice)]),
  );
  return checkHistory(history, (object) => models.get(object)!, boundsFromNow);
}

/** Describes the result of each object, one per line, and the violations. */
export function describeReport({ verdict, objects, violations }: HistoryReport): string {
  const width = Math.max(0, ...objects.map(({ object }) => object.length));
  const operations = objects.reduce((sum, one) => sum + one.operations, 0);
  return [
    ...objects.map(
      (one) =>
        `${one.object.padEnd(width)}  ${one.verdict}: ${one.operations} operations, ${one.unknown} of unknown outcome`,
    ),
    ...violations.map(({ rule, detail }) => `broken: ${rule}: ${detail}`),
    ...objects.flatMap(({ object, explanation }) =>
      explanation === undefined ? [] : [`${object}: ${explanation}`],
    ),
    `${verdict}: ${objects.length} objects, ${operations} operations`,
  ].join("\n");
}

function boundsFromNow(): SearchBounds {
  const end = performance.now() + SECONDS_MAX * 1_000;
  return { stepsMax: STEPS_MAX, isOver: () => performance.now() > end };
}
