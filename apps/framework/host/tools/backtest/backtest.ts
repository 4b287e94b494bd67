/*
 * A backtest replays the log twice, batch by batch: as it was, compared with what the node recorded, and with a draft in the place of
 * the version that it would replace. It then activates the draft on the first replay's state, to see what its migrations would do.
 * If the draft shifts ids, both replays run again up to that command, and the figures are those of that moment.
 */
import type { BatchVisitor } from "@lockstep/cluster/log/log-store";
import { versionsActivatedFrom } from "@lockstep/cluster/state-machine/replay";
import type { HandlerFailure } from "@lockstep/cluster/state-machine/services/service-context";
import type { ServedService } from "@lockstep/cluster/state-machine/services/service-table";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import {
  comparisonFor,
  HaltedError,
  indexOf,
  type Past,
  type PastLog,
  type Replayable,
} from "@lockstep/cluster/time-travel/past";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { MIGRATION_PARTS } from "@lockstep/domain/contract/services/declaration/migrations";
import { RunningExtension } from "@lockstep/domain/contract/services/extensions/running-extension";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { decodedMessageAt } from "../../node/decoded-message.ts";
import type { CommandChange } from "../changes/command-changes.ts";
import { comparedState, type StateChanges, stateChanges } from "../changes/state-changes.ts";
import { activateNow, hasUrgentWork } from "./activation.ts";
import { ChangedAnswers } from "./changed-answers.ts";
import { type Change, type Failure, Findings } from "./findings.ts";
import { Shadow } from "./shadow.ts";

/** What a version would have done. */
export interface Outcome extends StateChanges {
  /** Number of commands that it would have sent to the product, by path; absent without any. */
  readonly sent?: Readonly<Record<string, number>>;
  readonly failures: readonly Failure[];
  /** Timers and effects that it would have set otherwise, and other writes that `fields` does not show. */
  readonly otherWrites: readonly string[];
}

/** Differences between the past and what the newest version of a service would have made of it. */
export interface BacktestReport extends Outcome {
  readonly extension: string;
  readonly version: number;
  readonly firstPosition: number;
  readonly lastPosition: number;
  /** First position that was replayed, if the draft was not tried from there because earlier versions ran. */
  readonly replayedFrom?: number;
  /** Set if the draft may have given other ids before the last position. All figures but the activation's then end there. */
  readonly shift?: Shift;
  /** Number of commands to the service itself. */
  readonly commandCount: number;
  /** True if its migrations have changed the state before the first position. The differences include that. */
  readonly hasMigrated: boolean;
  /** Number of calls by hook. */
  readonly calls: Readonly<Record<string, number>>;
  /** Decisions of its hooks. */
  readonly changes: readonly Change[];
  readonly commands: readonly CommandChange[];
  /** What its activation would do at the last position; absent if it is active there. */
  readonly activation?: Outcome;
}

export interface Shift {
  /** The last command that means what its sender meant. */
  readonly position: number;
  /** Later commands that would have been rejected instead of accepted, or the reverse, perhaps only because of the ids. */
  readonly reversed: readonly CommandChange[];
}

export interface BacktestOptions {
  readonly past: Past;
  readonly application: Replayable;
  readonly protocols: readonly Protocol[];
  /** Makes a machine at the start of the range. It is called for each replay. */
  readonly begin: (application: Replayable) => StateMachine;
  readonly toPosition?: number | undefined;
  /** Tries the draft from the start of the range, and not only in place of the last version that the range activates. */
  readonly isFromStart?: boolean;
  readonly onBatch?: (index: number) => void;
}

/** @throws CodedError if the application has no such service; HaltedError; DifferenceError */
export function backtest(name: string, options: BacktestOptions): BacktestReport {
  const whole = compareReplays(name, options);
  const { shift, lastPosition, activation } = whole;
  if (shift === undefined) return whole;
  const { activation: _early, ...known } = compareReplays(name, { ...options, toPosition: shift.position });
  return { ...known, lastPosition, shift, ...(activation && { activation }) };
}

function compareReplays(name: string, options: BacktestOptions): BacktestReport {
  const { past, application, protocols, toPosition = Infinity } = options;
  const recorded = new Run(name, options);
  const draft = new Run(name, options, recorded);
  const replayedFrom = draft.machine.appliedPosition + 1;
  const replaced = options.isFromStart
    ? 0
    : versionReplacedBy(draft.served, past.log, draft.machine.appliedIndex + 1, toPosition);
  let trial: Trial | undefined;
  // Until then both replays are the same, so no earlier version's change counts as the draft's.
  const beginIfDue = (): void => {
    const { machine, served } = draft;
    if (trial === undefined && served.version >= replaced && !hasUrgentWork(machine)) {
      trial = beginTrial(recorded, draft);
    }
  };
  const answers = new ChangedAnswers(past.log, protocols);
  beginIfDue();
  comparisonFor(past, application).replay({
    machine: recorded.machine,
    toPosition,
    onOutputs(was, batch) {
      const is = draft.machine.apply(batch, toPosition);
      if (is === undefined) throw new HaltedError(draft.machine);
      if (is.checksum !== was.checksum) answers.add(batch, was, draft.machine);
      recorded.failedInBatch.clear();
      trial?.shadow?.endBatch();
      beginIfDue();
      options.onBatch?.(batch.index);
    },
  });
  if (recorded.machine.halt !== undefined) throw new HaltedError(recorded.machine);
  const lastPosition = recorded.machine.appliedPosition;
  const { findings, firstPosition, hasMigrated } = trial ?? beginTrial(recorded, draft);
  const end = recorded.copyState();
  const outcome = draft.outcomeAgainst(end, findings);
  const ofActivation = recorded.watch();
  const activation = recorded.activate() ? recorded.outcomeAgainst(end, ofActivation) : undefined;
  const { calls, changes, commandCount } = findings;
  const { commands, reversed, shiftPosition: position } = answers;
  const { version } = draft.served.supported;
  return {
    extension: name,
    version,
    firstPosition,
    lastPosition,
    ...(replaced > 1 && { replayedFrom }),
    ...(position < lastPosition && { shift: { position, reversed: reversed.all } }),
    commandCount,
    hasMigrated,
    calls,
    changes,
    commands: commands.all,
    ...outcome,
    ...(activation && { activation }),
  };
}

interface Trial extends Pick<BacktestReport, "firstPosition" | "hasMigrated"> {
  readonly findings: Findings;
  readonly shadow: Shadow | undefined;
}

/** @returns the last version that the log activates in a range; 0 if that is the newest, which is then tried from the start */
function versionReplacedBy(
  served: ServedService,
  log: PastLog,
  fromIndex: number,
  toPosition: number,
): number {
  const range = {
    firstIndex: log.firstIndex,
    lastIndex: toPosition === Infinity ? log.lastIndex : indexOf(log, toPosition),
    read: (from: number, bytesMax: number, visit: BatchVisitor) =>
      log.read(from, bytesMax, visit, range.lastIndex),
  };
  const last = versionsActivatedFrom(range, fromIndex).get(served.service.schemaId) ?? 0;
  return last < served.supported.version ? last : 0;
}

function beginTrial(recorded: Run, draft: Run): Trial {
  const before = draft.copyState();
  const findings = draft.watch();
  draft.activate();
  const { fields, balances } = stateChanges(before.entities, draft.copyState().entities);
  return {
    findings,
    shadow: recorded.extension && new Shadow(recorded.extension, draft.extension!, findings),
    firstPosition: draft.machine.appliedPosition + 1,
    hasMigrated: fields.length + balances.length > 0 && before.entities.length > 0,
  };
}

interface CopiedState {
  readonly entities: ReturnType<typeof comparedState>;
  /** Digests of all writes so far, by the path of the part. */
  readonly writes: ReadonlyMap<string, number>;
}

/** One of the two replays. */
class Run {
  readonly machine: StateMachine;
  readonly served: ServedService;
  readonly extension: RunningExtension | undefined;
  /** Handlers that have thrown, with their positions. */
  readonly failedInBatch = new Set<string>();
  private findings: Findings | undefined;

  /** @param recorded the replay that applies each batch before this one. What fails there too is no finding */
  constructor(name: string, { application, begin, protocols }: BacktestOptions, recorded?: Run) {
    const onHandlerError = ({ error, handler, position }: HandlerFailure): void => {
      const failure = `${handler} ${position}`;
      if (recorded === undefined) this.failedInBatch.add(failure);
      if (recorded?.failedInBatch.has(failure) !== true) this.findings?.fail(error, handler, position);
    };
    this.machine = begin({ ...application, onHandlerError });
    const { all } = this.machine.services;
    const served = all.find(({ service }) => service.name === name);
    if (served === undefined) {
      const names = all.map(({ service }) => service.name).join(", ");
      throw new CodedError(
        "NO_EXTENSION",
        `the application lists no extension or service ${name}; it has ${names}`,
      );
    }
    this.served = served;
    const { optional } = served.service;
    this.extension = optional instanceof RunningExtension ? optional : undefined;
    this.countRequests(protocols);
  }

  /** Collects failures and requests from now on. */
  watch(): Findings {
    return (this.findings = new Findings());
  }

  /** @returns false if there is nothing to activate, or the replay has stopped within a batch */
  activate(): boolean {
    const { machine, served } = this;
    if (served.version >= served.supported.version || machine.stoppedWithinBatch) return false;
    activateNow(machine, served);
    if (machine.halt !== undefined) throw new HaltedError(machine);
    return true;
  }

  /** Copies the state of the tried service and of all extensions. A product's shows in its replies and events. */
  copyState(): CopiedState {
    const { machine, served } = this;
    const compared = machine.services.all.filter(
      (each) => each === served || each.service.optional !== undefined,
    );
    return {
      entities: comparedState(
        machine,
        compared.map(({ service }) => service.name),
      ),
      writes: new Map(Array.from(machine.outputs.writes.known.values(), ({ path, total }) => [path, total])),
    };
  }

  outcomeAgainst(other: CopiedState, { sent, failures }: Findings): Outcome {
    const own = this.copyState();
    const changes = stateChanges(other.entities, own.entities);
    const isShown = (path: string): boolean =>
      MIGRATION_PARTS.has(path.split(".")[1]!) || changes.fields.some((field) => field.path === path);
    const otherWrites = [...own.writes].flatMap(([path, total]) =>
      total === other.writes.get(path) || isShown(path) ? [] : [path],
    );
    return { ...(Object.keys(sent).length > 0 && { sent }), failures, otherWrites, ...changes };
  }

  private countRequests(protocols: readonly Protocol[]): void {
    const { extension, served } = this;
    for (const { service } of this.machine.services.all) {
      const onCommand = service.onCommand.bind(service);
      service.onCommand = (view, offset, length, context) => {
        if (this.findings !== undefined && service === served.service) this.findings.commandCount++;
        if (this.findings !== undefined && extension?.extensions.actor?.name === served.service.name) {
          const request = decodedMessageAt(view, offset, protocols);
          this.findings.noteSent(`${request.service}.${kebab(request.name)}`);
        }
        onCommand(view, offset, length, context);
      };
    }
  }
}
