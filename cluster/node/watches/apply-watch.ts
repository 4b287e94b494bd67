import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { getHeapStatistics } from "node:v8";
import type { Service, Context } from "@lockstep/domain/contract/context";
import type { LogStore } from "../../log/log-store.ts";
import { skipFor } from "../../state-machine/state-machine-halt.ts";
import { encodeSkipCommand, schemaIdOf, templateIdOf } from "../../state-machine/system-messages.ts";
import { type ApplyEnding, endingPath, forgetEnding, lookAtEnding, saveEnding } from "./apply-ending.ts";
import { ApplyMark } from "./apply-mark.ts";
import { type CommandsOfPlace, commandsAt } from "../administration/commands-of-place.ts";
import type { Node } from "../node.ts";
import type { Logger, Scheduler } from "../ports.ts";
import type { StartNodeOptions } from "../start-options.ts";

/** Crashes at one position from which its command counts as their cause. One proves nothing: it may have been a kill. */
const ENDS_MAX = 2;
/** Length to which a command is cut in the node's log output. A seating plan can have 60,000 characters. */
const WORDS_MAX = 500;
const SKIP_TRY_MS = 1_000;
/** Batches replayed between two reports of a recovery. */
const SLICE_BATCHES = 64;

/**
 * Breaks the crash loop of a poison command: one that exhausts memory or crashes the runtime, and so would end the process at
 * every start. After the first crash, the next start logs the command, and records each position before applying it. After a
 * second crash at the same position, the node halts before that command, as if its handler had thrown. It still replicates,
 * votes and answers `HALTED`, so an operator can run `lockstep skip`.
 */
export class ApplyWatch {
  readonly mark: ApplyMark;
  /** The node's options, with its services and its recovery wrapped by this watch. */
  readonly options: StartNodeOptions;
  private readonly directory: string;
  private readonly ending: ApplyEnding | undefined;
  /** Range of the commands that were being applied when the last process crashed. */
  private readonly firstPosition: number;
  private readonly lastPosition: number;
  private position = 0;
  private step = 0;
  private isPast = false;
  /** Logs the command, once there are services that can describe it. */
  private report: ((services: readonly Service[]) => void) | undefined;

  constructor(log: LogStore, options: StartNodeOptions, logger: Logger) {
    const { dataDirectory: directory, services, onRecovery } = options;
    const found = lookAtEnding(directory, conditionsOf(options));
    const commands = found && commandsAt(log, found);
    const isOne = found?.position === 0 && commands?.first === commands?.last;
    const ending = isOne ? { ...found, position: commands!.first } : found;
    this.directory = directory;
    this.options = {
      ...options,
      services: () => this.watched(services()),
      onRecovery: (progress) => {
        const { appliedIndex, toIndex } = progress;
        this.mark.begin(appliedIndex + 1, Math.min(appliedIndex + SLICE_BATCHES, toIndex));
        onRecovery?.(progress);
      },
    };
    this.firstPosition = commands?.first ?? 0;
    this.lastPosition = commands?.last ?? 0;
    if (ending !== undefined && commands !== undefined) {
      this.ending = ending;
      saveEnding(directory, ending);
      this.report = (made) => report(ending, commands, made, logger);
    }
    this.mark = new ApplyMark(directory);
  }

  /** Returns the services unchanged, unless the last process crashed while it applied commands. */
  private watched(services: readonly Service[]): readonly Service[] {
    if (this.ending === undefined) return services;
    this.report?.(services);
    this.report = undefined;
    this.position = 0;
    for (const service of services) this.watchOne(service);
    return services;
  }

  /** Skips the position that the operator named while the node was stopped. @returns a function that ends the watch */
  skipWhenWanted(node: Node, scheduler: Scheduler): () => void {
    const { ending } = this;
    if (ending?.isSkipWanted !== true) return () => {};
    const stop = scheduler.every(SKIP_TRY_MS, () => {
      const { halt, appliedPosition } = node.applier.machine;
      if (halt === undefined && appliedPosition >= ending.position) return stop();
      if (!node.nodeState.isLeader || halt?.position !== ending.position) return;
      node.builder.addOwn(encodeSkipCommand(skipFor(halt)));
      node.wake();
    });
    return stop;
  }

  private watchOne(service: Service): void {
    for (const name of HANDLERS) {
      const handler = service[name] as ((...given: unknown[]) => void) | undefined;
      if (handler === undefined) continue;
      const watched = (...given: unknown[]): void => {
        this.look(given.at(-1) as Context, name === "onTimer");
        handler.apply(service, given);
      };
      Object.assign(service, { [name]: watched });
    }
  }

  /** @throws EndedProcessError before the command that has crashed the node twice */
  private look({ position }: Context, isTimer: boolean): void {
    const { ending, firstPosition, lastPosition } = this;
    if (ending === undefined || position < firstPosition) return;
    if (position > lastPosition) {
      if (!this.isPast) forgetEnding(this.directory);
      this.isPast = true;
      return;
    }
    this.step = position === this.position ? this.step + 1 : 1;
    this.position = position;
    const isThere =
      position === ending.position && (ending.step === 0 ? !isTimer : ending.step === this.step);
    if (isThere && (ending.count >= ENDS_MAX || ending.isSkipWanted === true)) {
      throw new EndedProcessError(ending.count, endingPath(this.directory));
    }
    this.mark.begin(ending.fromIndex, ending.toIndex, position, this.step);
  }
}

function report(
  ending: ApplyEnding,
  { first, last, named }: CommandsOfPlace,
  services: readonly Service[],
  logger: Logger,
): void {
  const { count, isSkipWanted } = ending;
  const { position, message } = named;
  const command = inWords(message, services);
  if (isSkipWanted === true) {
    logger.warn(
      { position, command },
      `the log will skip position ${position}, as an operator asked: ${command}`,
    );
    return;
  }
  const facts = { position, command, count };
  if (ending.position === 0 && last > first) {
    const range = `one of the positions ${first} to ${last}`;
    logger.error(
      facts,
      `the node's last process ended while it applied ${range}; this one records each position before applying it`,
    );
    return;
  }
  const ended = count === 1 ? "the node's last process" : `${count} processes of this node`;
  const advice =
    count < ENDS_MAX
      ? "This one tries it once more"
      : "It is not applied again: start a build that handles it, give the node more memory, " +
        `or skip it with: lockstep skip ${position}`;
  logger.error(facts, `${ended} ended while applying position ${position}: ${command}. ${advice}`);
}

function inWords(message: DataView, services: readonly Service[]): string {
  const schemaId = schemaIdOf(message, 0);
  const service = services.find((each) => each.schemaId === schemaId);
  const words = service?.describe?.(message, 0) ?? `schema ${schemaId}, template ${templateIdOf(message, 0)}`;
  if (words.length <= WORDS_MAX) return words;
  return `${words.slice(0, WORDS_MAX)}… (${words.length} characters)`;
}

/** Describes the build and the memory limit. If either changes, the command gets another try. */
function conditionsOf({ build }: StartNodeOptions): string {
  const memoryMiB = Math.round(getHeapStatistics().heap_size_limit / 2 ** 20);
  return `commit ${build?.commit ?? "unknown"}, version ${build?.version ?? 1}, ${memoryMiB} MiB`;
}

const HANDLERS = [
  "onCommand",
  "onTimer",
  "onSessionOpened",
  "onSessionClosed",
  "onOutcome",
  "onVersionActivated",
  "onRestored",
] as const;

/** Thrown instead of applying a command that has crashed the node repeatedly. */
export class EndedProcessError extends CodedError {
  constructor(count: number, path: string) {
    const reason =
      count === 0
        ? "an operator asked to skip it"
        : `it ended ${count === 1 ? "a process" : `${count} processes`} of this node`;
    super("ENDED_PROCESS", `${reason}, and it is not applied again; a node without ${path} tries it anew`);
  }
}
