import type { Invariant } from "../simulator/history/violation.ts";
import type { World } from "./world.ts";

/** A run of the whole system: it starts clusters and providers, uses them through faults, and judges what it saw. */
export interface SystemScenario {
  /** Value of `--scenario`. */
  readonly name: string;
  /** True if it starts no node, and so runs only by its name and for its mutants. */
  readonly isInProcess?: boolean;
  /** Runs as a simulated process, so timers, sockets and `fetch` are virtual. It reports with `world.check`. */
  play(world: World): Promise<void>;
}

/** A fault that the product once had. It is put back into the compiled code while that is loaded. */
export interface SystemMutant {
  /** Says what is wrong: "a client that retries commands out of order". */
  readonly name: string;
  readonly scenario: string;
  /** The invariant that must find it. */
  readonly invariant: Invariant;
  readonly edits: readonly SourceEdit[];
  /** A seed that has found it. It is tried first, to save time. */
  readonly foundBy?: number;
}

export interface SourceEdit {
  /** End of the compiled module's path, such as `/requests/requests-in-flight.js`. */
  readonly module: string;
  /** Text of that module. A run fails if the text is gone. */
  readonly from: string;
  readonly to: string;
}

/** A product's part of the whole-system simulation; its `testing/system/index.ts` exports it as `system`. */
export interface SystemSimulation {
  readonly scenarios: readonly SystemScenario[];
  readonly mutants: readonly SystemMutant[];
}
