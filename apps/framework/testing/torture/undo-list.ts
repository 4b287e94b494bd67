const END_MS = 200;

/** Steps of the clean-up at the end of a run, however it ends; the newest step is undone first. */
export class UndoList {
  private readonly steps: { readonly what: string; readonly undo: () => void | Promise<void> }[] = [];

  private isEnded = false;

  /** @param what description for a failure @throws Error after `end` */
  add(what: string, undo: () => void | Promise<void>): void {
    this.steps.push({ what, undo });
    if (this.isEnded) throw new Error(`${what}: the run is being ended`);
  }

  /** Undoes all steps, including those that are added meanwhile. @returns as undoAll */
  async end(): Promise<string[]> {
    this.isEnded = true;
    const failures = await this.undoAll();
    await new Promise((resolve) => setTimeout(resolve, END_MS)); // Gives steps in progress time to end.
    return [...failures, ...(await this.undoAll())];
  }

  /** Undoes all steps, even if some fail. @returns descriptions of the failures */
  async undoAll(): Promise<string[]> {
    const failures: string[] = [];
    for (let step = this.steps.pop(); step !== undefined; step = this.steps.pop()) {
      try {
        await step.undo();
      } catch (error) {
        failures.push(`${step.what}: ${(error as Error).message}`);
      }
    }
    return failures;
  }
}
