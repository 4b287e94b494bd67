import { Role } from "@lockstep/domain/contract/context";
import { Catalog } from "@lockstep/gateway/catalog";
import type { RelayedAnswer, RelayedRequest } from "@lockstep/host/features/bank/relayed-requests";
import { Vocabulary } from "../drawing/vocabulary.ts";
import { MachineRun } from "../machine/machine-run.ts";
import { stateOf } from "../machine/services-state.ts";
import type { Tested } from "../machine/tested.ts";
import type { Played } from "../scenario.ts";
import type { Step } from "../step.ts";
import { runVariants } from "../variants/choice.ts";

export const STAFF: { readonly principalId: number; readonly roles: number } = {
  principalId: 1,
  roles: Role.Operator | Role.Gateway,
};

/** Takes the requests of a gateway in JSON, on a state machine without a node. */
export class JsonRun {
  private readonly played: Played[] = [];
  private readonly run: MachineRun;

  private constructor(
    private readonly tested: Tested,
    private readonly vocabulary: Vocabulary,
    private readonly catalog: Catalog,
  ) {
    this.run = new MachineRun(tested, vocabulary);
    this.play({ kind: "connect", caller: STAFF });
  }

  /** Makes the function that starts a run, at the highest versions but those that it gets. */
  static of(tested: Tested): (activeVersions?: Readonly<Record<string, number>>) => JsonRun {
    const [vocabulary, catalog] = [new Vocabulary(tested.protocols), new Catalog(tested.protocols)];
    return (activeVersions = {}) =>
      new JsonRun({ ...tested, projections: [], activeVersions }, vocabulary, catalog);
  }

  get nowUs(): number {
    return this.run.nowUs;
  }

  /** Answers as a `StatementThread` does. */
  readonly ask = async (question: unknown): Promise<RelayedAnswer> => {
    const { kind: sent, path, fields } = question as RelayedRequest;
    const kind = sent === "send" ? "command" : "query";
    const message = this.catalog.request(kind, path).encode(fields).slice();
    const answer = this.catalog.answer(this.play({ kind, caller: STAFF, message, words: () => path })!);
    return answer.kind === "reply"
      ? { reply: answer.body }
      : { code: answer.problem.code, message: `${path}: ${answer.problem.detail}` };
  };

  /** @returns the reply */
  play(step: Step): Uint8Array | undefined {
    const outputs = this.run.play(step);
    if (step.kind === "query") return outputs.reply;
    this.played.push({ step, outputs });
    const violations = this.run.violations();
    if (violations.length > 0) throw new Error(violations.join("\n"));
    return outputs.reply;
  }

  /** Repeats the run with a restart from a snapshot after every step. @throws ScenarioError if anything differs */
  repeatWithSnapshots(): void {
    const { tested, vocabulary, played } = this;
    runVariants({ tested, vocabulary, played, state: stateOf(this.run.machine) }, ["snapshots"], 1);
  }
}
