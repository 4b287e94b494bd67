import { join } from "node:path";
import { AnswerComparison } from "@lockstep/cluster/consistency/answer-comparison";
import { ANSWERS_NAME, StoredAnswers } from "@lockstep/cluster/consistency/answer-files";
import type { Batch } from "@lockstep/cluster/log/batches/batch";
import type { Outputs } from "@lockstep/cluster/state-machine/tables/outputs";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Past } from "@lockstep/cluster/time-travel/past";
import type { Application } from "@lockstep/host/application";
import { changedAnswerLines } from "@lockstep/host/node/versions/changed-answer";
import type { ReplayComparison } from "./replay-comparison.ts";
import { shownText } from "../output/terminal-text.ts";

/** Compares a replay with the notes that a node keeps of its answers, up to the first difference. */
export class NotedAnswersComparison implements ReplayComparison {
  isSame = true;
  private found: readonly string[] = [];
  private readonly application: Application;
  private readonly comparison: AnswerComparison;

  /** @param past opened from a node's directory */
  constructor(past: Past, application: Application) {
    this.application = application;
    this.comparison = new AnswerComparison(new StoredAnswers(join(past.name, ANSWERS_NAME)), past.log);
  }

  onBatch(_machine: StateMachine, outputs: Outputs, batch: Batch): void {
    if (!this.isSame) return;
    const difference = this.comparison.compare(batch, outputs);
    if (difference === undefined) return;
    this.isSame = false;
    this.found = changedAnswerLines(difference, this.application.protocols);
  }

  get lines(): readonly string[] {
    const { compared } = this.comparison;
    if (!this.isSame) return this.found.map(shownText);
    return compared === 0 ? [] : [`${compared} commands have the answers that the node recorded`];
  }
}
