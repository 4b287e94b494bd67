import { join } from "node:path";
import { ReplayFindings } from "@lockstep/cli/node-data/replay-findings";
import { ANSWERS_NAME, StoredAnswers } from "@lockstep/cluster/consistency/answer-files";
import type { Batch } from "@lockstep/cluster/log/batches/batch";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Outputs } from "@lockstep/cluster/state-machine/tables/outputs";
import { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import {
  type Recording,
  ReplayComparison as Comparison,
} from "@lockstep/cluster/consistency/replay-comparison";
import type { CommandOutputs } from "@lockstep/cluster/time-travel/command-outputs";
import { newMachine, type Past } from "@lockstep/cluster/time-travel/past";
import type { Application } from "@lockstep/host/application";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";

/** Compares a replay with one kind of record, batch by batch. */
export interface ReplayComparison {
  onBatch(machine: StateMachine, outputs: Outputs, batch: Batch): void;
  readonly lines: readonly string[];
  readonly isSame: boolean;
}

class ComparisonWith extends ReplayFindings implements ReplayComparison {
  readonly onBatch: ReplayComparison["onBatch"];

  constructor(records: Omit<Recording, "log">, past: Past, application: Application) {
    const { name, clusterId, log, snapshots, skips } = past;
    const comparison = new Comparison({ log, ...records }, () =>
      newMachine(past, replayableOf(application, past), new Skips()),
    );
    super(
      comparison,
      { name, clusterId, log, snapshots, skips, outputsAt: records.outputsAt, close: () => past.close() },
      application,
    );
    this.onBatch = (machine, outputs, batch) => {
      for (const difference of comparison.compare(machine, outputs, batch)) this.add(difference, machine);
    };
  }
}

export class SnapshotComparison extends ComparisonWith {
  constructor(past: Past, application: Application) {
    super({ snapshots: past.snapshots }, past, application);
  }
}

export class OutputComparison extends ComparisonWith {
  constructor(past: Past, application: Application, outputs: readonly CommandOutputs[]) {
    super({ outputsAt: (position) => outputs[position - (outputs[0]?.position ?? 0)] }, past, application);
  }
}

export class NotedAnswersComparison extends ComparisonWith {
  constructor(past: Past, application: Application) {
    super({ notes: new StoredAnswers(join(past.name, ANSWERS_NAME)) }, past, application);
  }
}
