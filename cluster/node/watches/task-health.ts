import type { TaskFailure } from "../../client/admin-messages.ts";

/**
 * Knows which of a node's background tasks fail. Nobody waits for such a task, so its failure would otherwise show only in
 * the log. While one fails, `lockstep status` does not say "good", `lockstep doctor` has an error, and an alert fires.
 *
 * A task's name is a metric's label, so there are few names.
 * docs/reference/operations-reference.md lists them.
 */
export class TaskHealth {
  private readonly problems = new Map<string, () => string | undefined>();

  /** Adds a task that keeps its own state. @param problem says why it fails now; undefined while it works */
  watch(task: string, problem: () => string | undefined): void {
    this.problems.set(task, problem);
  }

  /** Records the outcome of a task's latest attempt. @param problem undefined for a success */
  report(task: string, problem: string | undefined): void {
    this.watch(task, () => problem);
  }

  get names(): string[] {
    return [...this.problems.keys()];
  }

  get failures(): TaskFailure[] {
    return [...this.problems].flatMap(([task, read]) => {
      const problem = read();
      return problem === undefined ? [] : { task, problem };
    });
  }
}
