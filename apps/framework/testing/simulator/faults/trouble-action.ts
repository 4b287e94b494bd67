/**
 * An external action on the simulated cluster, with all its drawn parameters. A run with the same actions at the same
 * times has the same trouble, even if changed code draws different numbers.
 */
export interface TroubleAction {
  readonly kind: TroubleKind;
  /** Site of a node, or of a client (CLIENT_SITE and above). */
  readonly at?: number;
  /** Decides which writes survive a crash, and the targets of other actions. */
  readonly salt?: number;
  /** Meaning depends on the kind: a factor, milliseconds, the number of a boundary. */
  readonly amount?: number;
  /** Links from site to site. */
  readonly ways?: readonly (readonly [from: number, to: number])[];
}

export type TroubleKind =
  | "start"
  | "crash"
  /** Orderly stop; a client keeps a connection open for `amount` milliseconds. */
  | "stop"
  /** Crash in the middle of a call to the disk; `amount` is the number of the boundary. */
  | "die"
  | "cut"
  /** Opens all links between members, or, with `at`, all of a site. */
  | "open"
  /** Clogs links for `amount` milliseconds. */
  | "clog"
  /** Resets connections of a site, each by chance. */
  | "reset"
  /** Slows the disk by the factor `amount`. */
  | "slow"
  | "fail"
  | "fill"
  | "free"
  | "wipe"
  | "copy"
  | "restore"
  | "rot"
  | "misdirect"
  | "pause"
  | "resume"
  /** Moves the wall clock by `amount` seconds. */
  | "step"
  | "freeze"
  | "thaw"
  | "transfer"
  /** Uses build `amount` for the node from its next start on. */
  | "deploy"
  /** Activates version `amount` of the services. */
  | "activate"
  | "add"
  | "promote"
  | "remove"
  | "restart client";

/** An action with its time in microseconds of the simulation. */
export type TimedAction = readonly [us: number, action: TroubleAction];

/** The recorded trouble of a run, so that the run can be repeated after changes of the code. */
export interface TroubleScript {
  /** Format number: 1. */
  readonly format: number;
  /** Violation that the run found, and its cause. */
  readonly found: string;
  readonly service: string;
  /** Seed of the delays, the workload and the elections, which are still drawn. */
  readonly seed: number;
  readonly seconds: number;
  readonly faults: Readonly<Record<string, number>>;
  readonly actions: readonly TimedAction[];
}

export const SCRIPT_FORMAT = 1;
