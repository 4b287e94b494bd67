import { MemoryLog, MemoryLogDisk } from "@lockstep/cluster/log/memory-log";
import { findSkips, replay as replayLog } from "@lockstep/cluster/state-machine/replay";
import { CLUSTER_ID } from "../drawing/batch-maker.ts";
import { MachineRun, newMachine } from "../machine/machine-run.ts";
import { ScenarioError } from "../scenario-error.ts";
import { stateOf } from "../machine/services-state.ts";
import { stepInWords } from "../step.ts";
import { compareStep, type ScenarioRecord } from "./variant.ts";

/** Repeats all steps with new services, which reveals state outside of them and other sources of randomness. */
export function twice(record: ScenarioRecord): void {
  const run = new MachineRun(record.tested, record.vocabulary);
  record.played.forEach(({ step }, at) => compareStep(record, at, run.play(step)));
  compareState(record, stateOf(run.machine));
}

/** Applies the scenario's log to a new machine, as a starting node does. */
export function replay(record: ScenarioRecord): void {
  const { tested, vocabulary, played } = record;
  const run = new MachineRun(tested, vocabulary);
  const disk = new MemoryLogDisk();
  const listener = { onDurable: () => {}, onFatal: () => {} };
  const digests: string[] = [];
  const steps: number[] = [];
  played.forEach(({ step }, at) => {
    run.play(step);
    while (steps.length < run.batches.length) steps.push(at);
    digests[run.batches.length] = run.machine.outputs.digest;
  });
  disk.batches = run.batches.map(({ bytes, length }) => bytes.slice(0, length));
  const log = new MemoryLog({ disk, clusterId: CLUSTER_ID, listener, completion: "manual" });
  const machine = newMachine(tested, vocabulary, findSkips(log, log.lastIndex));
  replayLog({
    log,
    machine,
    onOutputs: ({ index, digest }) => {
      if ((digests[index] ?? digest) === digest) return;
      const at = steps[index - 1];
      throw new ScenarioError(`at step ${at + 1}, ${stepInWords(played[at].step)}, replies or events differ`);
    },
  });
  if (machine.halt !== undefined) throw new ScenarioError(`the replay stands still: ${machine.halt.text}`);
  compareState(record, stateOf(machine));
}

function compareState({ state }: ScenarioRecord, again: string): void {
  if (state === again) return;
  throw new ScenarioError(`the final state of the services differs\n${lineDifferences(state, again)}`);
}

/** Returns the first lines that differ. */
function lineDifferences(was: string, is: string): string {
  const [first, then] = [was.split("\n"), is.split("\n")];
  const lines: string[] = [];
  for (let at = 0; at < Math.max(first.length, then.length) && lines.length < 6; at++) {
    if (first[at] === then[at]) continue;
    lines.push(`  first ${first[at] ?? "nothing"}`, `  then  ${then[at] ?? "nothing"}`);
  }
  return lines.join("\n");
}
