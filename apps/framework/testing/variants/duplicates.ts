import { MachineRun } from "../machine/machine-run.ts";
import { ScenarioError } from "../scenario-error.ts";
import { stateOf } from "../machine/services-state.ts";
import { stepInWords } from "../step.ts";
import { areEqual, compareStep, type ScenarioRecord } from "./variant.ts";

/**
 * Sends each command twice with the same correlation id, as a client does that received no reply: the second one gets
 * the same reply and is not applied. A second log has an empty position in place of each repetition, so that positions,
 * and the random numbers that depend on them, are equal.
 */
export function duplicates(record: ScenarioRecord): void {
  const { tested, vocabulary, played } = record;
  const doubled = new MachineRun(tested, vocabulary);
  const padded = new MachineRun(tested, vocabulary);
  played.forEach(({ step }, at) => {
    const first = doubled.play(step);
    compareStep(record, at, first, padded.play(step));
    if (step.kind !== "command") return;
    const before = stateOf(doubled.machine);
    const again = doubled.repeat(step);
    padded.pad();
    const where = `step ${at + 1}, ${stepInWords(step)}, sent again,`;
    if (!areEqual(first.reply, again.reply)) throw new ScenarioError(`${where} has another reply`);
    if (again.events.length > 0) throw new ScenarioError(`${where} publishes again`);
    if (stateOf(doubled.machine) !== before) throw new ScenarioError(`${where} changes the state`);
  });
}
