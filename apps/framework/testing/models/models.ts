import type { AnyModel } from "../checkers/history-check.ts";
import { HistoryFileError, type ModelChoice } from "../checkers/history-file.ts";
import { SIMULATIONS } from "../simulator/simulations.ts";

const MODELS = new Map(SIMULATIONS.flatMap(({ models }) => Object.entries(models)));

/**
 * Creates the model that a history file names: `register`; `account`, of one asset; or a model of a product.
 *
 * @throws HistoryFileError with the missing parameter
 */
export function modelOf(object: string, choice: ModelChoice): AnyModel {
  const wrong = (what: string): HistoryFileError => new HistoryFileError(`${object}: ${what}`);
  const create = MODELS.get(choice.model);
  if (create === undefined) {
    throw wrong(`there is no model ${choice.model}: ${[...MODELS.keys()].join(", ")}`);
  }
  return create(choice, wrong);
}
