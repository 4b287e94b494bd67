import { checkHistory } from "../../checkers/history-check.ts";
import type { Historian } from "./historian.ts";
import type { HistoryRecorder } from "./history-recorder.ts";
import { InvariantViolation } from "./violation.ts";

/**
 * Limit of the search for each object. Only an incorrect history needs a search: its positions have shown
 * the violation already, and the search finds out whether a client could have noticed it.
 */
const STEPS_MAX = 200_000;

/**
 * Compares all answers with models that are independent of the cluster and share no code with its
 * services. Only this finds a mistake on which all replicas agree.
 *
 * @returns the number of judged operations
 * @throws InvariantViolation
 */
export function judgeHistory(recorder: HistoryRecorder, historian: Historian): number {
  const history = recorder.history(historian);
  const { verdict, objects, violations } = checkHistory(
    history,
    (object) => historian.modelOf(object),
    () => ({ stepsMax: STEPS_MAX }),
  );
  if (verdict === "linearizable") return history.operations.length;
  const details = violations.map(({ rule, detail }) => `${rule}: ${detail}`);
  const { explanation } = objects.find((one) => one.explanation !== undefined) ?? {};
  if (explanation !== undefined) details.push(explanation);
  if (verdict === "not linearizable") {
    throw new InvariantViolation("every object is linearizable", details.slice(0, 3).join("\n"));
  }
  const undecided = objects.filter((one) => one.verdict === "undecided").map(({ object }) => object);
  throw new InvariantViolation("the checker has an answer", `undecided: ${undecided.join(", ")}`);
}
