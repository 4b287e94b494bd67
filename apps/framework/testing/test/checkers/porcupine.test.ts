import { existsSync } from "node:fs";
import { externalData, missingData } from "../../external-data.ts";
import { afterAll, expect, test } from "vitest";
import { keyValueModel } from "../../checkers/linearizability/key-value-model.ts";
import { checkLinearizability } from "../../checkers/linearizability/linearizability.ts";
import type { Verdict } from "../../checkers/linearizability/linearization-search.ts";
import { registerModel } from "../../checkers/linearizability/register-model.ts";
import { toSequential } from "../../checkers/linearizability/sequential-model.ts";
import { listHistories, readKeyValueHistory, readRegisterHistory } from "./porcupine-files.ts";
import type { RecordedHistory } from "./porcupine-files.ts";

/** Compares the checker with other authors' histories and verdicts. */
const folder = externalData("conformance/porcupine");
const histories = existsSync(folder) ? listHistories(folder) : [];

/** A longer search has no verdict. */
const STEPS_MAX = 20_000_000;
let agreed = 0;

// Stands in for the tests below when their data is absent.
test.for(histories.length === 0 ? [folder] : [])(
  "porcupine: histories are judged as their authors did",
  (_folder, { skip }) => {
    skip(!existsSync(folder), missingData(folder));
    expect(histories, `there is nothing in ${folder}`).not.toEqual([]);
  },
);

test.each(histories)("porcupine: $name is judged as its authors did", (history) => {
  const verdict = judge(history);
  expect(verdict).toBe(history.isLinearizable ? "linearizable" : "not linearizable");
  agreed++;
});

afterAll(() => {
  if (histories.length === 0) return;
  const wrong = histories.length - agreed;
  console.log(
    `porcupine: ${histories.length} histories, ${agreed} verdicts agree, ${wrong} are wrong or undecided`,
  );
});

function judge(history: RecordedHistory): Verdict {
  const bounds = { stepsMax: STEPS_MAX };
  const report =
    history.kind === "register"
      ? checkLinearizability(toSequential(registerModel), readRegisterHistory(history.path), bounds)
      : checkLinearizability(toSequential(keyValueModel), readKeyValueHistory(history.path), bounds);
  return report.verdict;
}
