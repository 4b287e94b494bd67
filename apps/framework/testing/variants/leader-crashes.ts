import { Batch } from "@lockstep/cluster/log/batches/batch";
import { MachineRun, newMachine } from "../machine/machine-run.ts";
import { ScenarioError } from "../scenario-error.ts";
import { stateOf } from "../machine/services-state.ts";
import { type CrashMoment, SmallCluster } from "../machine/small-cluster.ts";
import { type Step, stepInWords } from "../step.ts";
import { isOfHistory } from "../machine/tested.ts";
import { areEqual, compareStep, type ScenarioRecord } from "./variant.ts";

/** Moments of a step at which the leader's failure may have an effect; none for a query, which is not in the log. */
export function crashMoments({ kind }: Step): readonly CrashMoment[] {
  switch (kind) {
    case "query":
      return [];
    case "command":
      return ["once it is in the leader's log", "once others have it", "once it is answered"];
    default:
      return ["before it is sent", "once it is answered"];
  }
}

/** Lets the leader of three nodes fail at each moment of each step, each in a run of its own. */
export function leaderCrashes(record: ScenarioRecord): void {
  record.played.forEach(({ step }, at) => {
    for (const moment of crashMoments(step)) leaderCrash(record, at, moment);
  });
}

/**
 * Plays the scenario on three nodes, whose leader fails at one step: the final replies and state must be equal. Values
 * that depend on positions may differ, because a repeated command has another position; they must still match the log.
 */
export function leaderCrash(record: ScenarioRecord, crashAt: number, moment: CrashMoment): void {
  const { tested, vocabulary, played } = record;
  if (played.some(({ step }) => step.kind === "activate")) return; // A new cluster begins with the highest version.
  const where = `when the leader dies at step ${crashAt + 1}, ${stepInWords(played[crashAt].step)}, ${moment}:`;
  const isExact = !dependsOnPositions(record);
  const cluster = new SmallCluster(tested, vocabulary);
  try {
    played.forEach(({ step, outputs }, at) => {
      // Its rows follow from the log, which is compared below.
      if (step.kind === "query" && isOfHistory(tested, step.message)) return;
      const reply = cluster.play(step, at === crashAt ? moment : undefined);
      if (isExact) compareStep(record, at, { reply, events: [] }, { ...outputs, events: [] });
    });
    const machine = cluster.agree();
    const replayed = newMachine(tested, vocabulary);
    cluster.readLog((bytes) => void replayed.apply(new Batch(bytes)));
    if (stateOf(machine) !== stateOf(replayed)) {
      throw new ScenarioError("a replay of the log comes to another state");
    }
    if (isExact && stateOf(machine) !== record.state) {
      throw new ScenarioError(`the state of the services differs\n${record.state}\n${stateOf(machine)}`);
    }
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new ScenarioError(`${where} ${error.message}`, error);
  } finally {
    cluster.stop();
  }
}

/** True if replies, events or the state depend on positions: through context.random, context.position or the id of an effect. */
function dependsOnPositions({ tested, vocabulary, played, state }: ScenarioRecord): boolean {
  const run = new MachineRun(tested, vocabulary);
  run.pad();
  const differs = played.some(({ step, outputs }) => {
    const { reply, events } = run.play(step);
    return (
      !areEqual(reply, outputs.reply) || events.some((event, nth) => !areEqual(event, outputs.events[nth]))
    );
  });
  return differs || stateOf(run.machine) !== state;
}
