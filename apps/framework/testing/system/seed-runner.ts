import { type ChildProcess, fork } from "node:child_process";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { SHORT_RUN_OPTIONS } from "../v8-options.ts";
import type { Invariant } from "../simulator/history/violation.ts";
import type { SourceEdit } from "./scenario.ts";

/** Memory at which a process is replaced: it keeps something of every node that it has run. */
const RESIDENT_BYTES_MAX = 2 ** 31;

export interface ProcessSetup {
  readonly edits: readonly SourceEdit[];
  /** Edits of the mutants among which each request chooses. */
  readonly switched?: readonly (readonly SourceEdit[])[];
  /** Module of a project's own application; undefined for the products of this repository. */
  readonly applicationUrl?: string | undefined;
}

export interface SystemRequest {
  readonly seed: number;
  readonly scenario: string;
  /** Index in the setup's `switched`. */
  readonly mutant?: number;
  /** Prints every note. */
  readonly isVerbose?: boolean | undefined;
}

export interface SystemOutcome {
  readonly request: SystemRequest;
  readonly violation: { readonly invariant: Invariant; readonly message: string } | undefined;
  readonly notes: readonly string[];
  readonly counts: Readonly<Record<string, number>>;
  /** The actors and the mode that ran together. */
  readonly features: readonly string[];
  /** The same seed gives the same value. */
  readonly traceHash: number;
  readonly simulatedMs: number;
  readonly cpuMs: number;
  readonly residentBytes: number;
}

/** Runs seeds of the whole system in a child process, one at a time. */
export class SeedRunner {
  #child: ChildProcess | undefined;

  constructor(private readonly setup: ProcessSetup = { edits: [] }) {}

  /** @throws an error if the process ends, as it does when it cannot load the code */
  async run(request: SystemRequest): Promise<SystemOutcome> {
    if (this.#child === undefined) {
      const program = compiledBeside(import.meta.url, "seed-process.js");
      this.#child = fork(program, [JSON.stringify(this.setup)], { execArgv: [...SHORT_RUN_OPTIONS] });
      await answerOf(this.#child, request);
    }
    this.#child.send(request);
    const outcome = (await answerOf(this.#child, request)) as SystemOutcome;
    if (outcome.residentBytes > RESIDENT_BYTES_MAX) this.close();
    return outcome;
  }

  close(): void {
    this.#child?.kill();
    this.#child = undefined;
  }
}

function answerOf(child: ChildProcess, { seed, scenario }: SystemRequest): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const fail = (code: number | null): void =>
      reject(new Error(`the process of seed ${seed} of ${scenario} has ended with ${code}`));
    child.once("exit", fail).once("message", (message) => {
      child.off("exit", fail);
      resolve(message);
    });
  });
}
