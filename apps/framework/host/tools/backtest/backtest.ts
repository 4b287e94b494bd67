import { replay, type ReplayOptions } from "@lockstep/cluster/state-machine/replay";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { HaltedError } from "@lockstep/cluster/time-travel/past";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { RunningExtension } from "@lockstep/domain/contract/services/extensions/running-extension";
import { type Change, type Failure, Findings } from "./findings.ts";
import { Shadow } from "./shadow.ts";
import { Trial } from "./trial.ts";

/** Differences between the past and what the newest version of an extension would have decided. */
export interface BacktestReport {
  readonly extension: string;
  readonly version: number;
  readonly firstPosition: number;
  readonly lastPosition: number;
  /** Number of calls by hook. */
  readonly calls: Readonly<Record<string, number>>;
  /** Number of commands that it would have sent to the product, by path; absent without any. */
  readonly sent?: Readonly<Record<string, number>>;
  readonly changes: readonly Change[];
  readonly failures: readonly Failure[];
}

/**
 * Replays a log, and tries an extension on everything that happened in it.
 *
 * @throws CodedError if the machine has no such extension; HaltedError
 */
export function backtest(name: string, options: ReplayOptions): BacktestReport {
  const { machine } = options;
  const firstPosition = machine.appliedPosition + 1;
  const findings = new Findings();
  const version = shadow(name, machine, findings);
  replay(options);
  if (machine.halt !== undefined) throw new HaltedError(machine);
  const { calls, sent, changes, failures } = findings;
  return {
    extension: name,
    version,
    firstPosition,
    lastPosition: machine.appliedPosition,
    calls,
    ...(Object.keys(sent).length > 0 && { sent }),
    changes,
    failures,
  };
}

/** @returns the version that is tried */
function shadow(name: string, machine: StateMachine, findings: Findings): number {
  const extensions = machine.services.all.filter(({ service }) => service.optional !== undefined);
  const served = extensions.find(({ service }) => service.name === name);
  if (served === undefined) {
    const names = extensions.map(({ service }) => service.name).join(", ") || "none";
    throw new CodedError(
      "NO_EXTENSION",
      `the application lists no extension ${name} in its features; it has ${names}`,
    );
  }
  const { service } = served;
  const real = service.optional as RunningExtension;
  const trial = new Trial(
    machine,
    served,
    (...failure) => findings.fail(...failure),
    (path) => findings.noteSent(path),
  );
  real.extensions.add(new Shadow(real, trial, findings));
  real.extensions.connect();
  // The trial gets the extension's own commands, too, such as those that set a limit.
  const onCommand = service.onCommand.bind(service);
  service.onCommand = (view, offset, length, context) => {
    trial.extension.service.onCommand(view, offset, length, trial.contextAt(context, true));
    onCommand(view, offset, length, context);
  };
  return served.supported.version;
}
