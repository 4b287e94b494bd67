import type { Capture } from "@lockstep/cluster/time-travel/capture-file";
import {
  type CommandOutputs,
  commandOutputs,
  messageOf,
} from "@lockstep/cluster/time-travel/command-outputs";
import { commandAt, machineBefore, type Past, positionsOf } from "@lockstep/cluster/time-travel/past";
import type { HandlerFailure } from "@lockstep/cluster/state-machine/services/service-context";
import { ReplayComparison } from "@lockstep/cluster/consistency/replay-comparison";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { WrittenPart } from "@lockstep/domain/contract/context";
import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { listedParts } from "@lockstep/domain/contract/services/declaration/outline";
import type { Application } from "../../application.ts";
import { decodedMessageAt, type DecodedMessage } from "../../node/decoded-message.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";
import { type Answer, changeOf, messageText, resultText } from "../changes/answer-changes.ts";
import { changeTable } from "../changes/change-table.ts";
import { comparedState, stateChanges } from "../changes/state-changes.ts";
import { withDates } from "../changes/with-dates.ts";
import { convertedLog } from "./converted-log.ts";
import { DraftConversion } from "./draft-conversion.ts";
import type { DevManifest } from "./record-past.ts";

/** Number of changes with a description. The rest are only counted, because a description needs a copy of the batch. */
const DESCRIBED_MAX = 10;

/** Commands of a recorded log that a build answers differently. */
export interface ChangedAnswers {
  /** Number of commands of clients, and of moments at which timers or effects have published events. */
  readonly compared: number;
  /** Number of commands with other answers. */
  readonly count: number;
  /** Descriptions of the first changes: `command 12, Add {"amount":5}, was refused (TOO_MUCH), and would now be accepted with {}`. */
  readonly changed: readonly string[];
  /** Parts of declared services that end up with other values: `referral.owed`. */
  readonly changedState?: readonly string[];
  /** Lines of a table with these parts and the balances that differ, and by how much. */
  readonly table?: readonly string[];
  /** Descriptions of the data that the build has no place for. */
  readonly lost?: readonly string[];
  /** True if all that data belongs to edits since a release, which are being undone. */
  readonly isUndo?: boolean;
}

/**
 * Applies a recorded log to new services, and compares their answers with the recorded ones. A field that only one of the two builds
 * knows is no difference.
 */
export function changedAnswers(application: Application, capture: Capture): ChangedAnswers {
  const { protocols } = application;
  const { past, conversion } = pastFor(application, capture);
  const { first } = positionsOf(past.log);
  /** Exceptions in the present batch, by position. */
  const failures = new Map<number, string>();
  const onHandlerError = ({ position, handler, error }: HandlerFailure): void =>
    void failures.set(position, `${handler} throws ${String(error)}`);
  const machine = machineBefore(past, { ...replayableOf(application, capture), onHandlerError }, first - 1);
  const decode = (record: Uint8Array): DecodedMessage =>
    withDates(decodedMessageAt(messageOf(record), 0, protocols), protocols);
  const decodeEarlier = (record: Uint8Array): DecodedMessage =>
    withDates(conversion.output(messageOf(record)), protocols);
  const answerOf = ({ reply, events }: CommandOutputs, read = decode): Answer => ({
    reply: read(reply),
    events: events.map(read),
  });
  let count = 0;
  let hadStopped = false;
  /** Commands are looked up after the replay, which is reading the log. */
  const described: (() => string)[] = [];
  const note = (position: number, change: string | undefined): void => {
    if (change === undefined || ++count > DESCRIBED_MAX) return;
    const failure = failures.get(position);
    described.push(
      () => `${subjectAt(past, position, protocols)} ${change}${failure === undefined ? "" : `: ${failure}`}`,
    );
  };
  // The cluster's own commands count only if timers or outcomes of effects have published something with them.
  const isOwn = ({ reply, events }: CommandOutputs): boolean => isOfCluster(reply) && events.length === 0;
  let compared = capture.outputs.filter((each) => !isOwn(each)).length;
  /** Position of the command that has stopped the recorded build. Later ones have no answers. */
  const stoppedAt = first + capture.outputs.length;
  new ReplayComparison({ log: past.log, outputsAt: capture.outputsAt }).replay({
    machine,
    onDifference(difference) {
      if (difference.kind !== "outputs") return;
      const { position, was, is } = difference;
      if (isOwn(was) && isOwn(is)) return;
      if (isOwn(was)) compared++;
      note(position, changeOf(answerOf(was, decodeEarlier), answerOf(is)));
    },
    onOutputs(outputs, batch) {
      const unanswered = outputs.position < stoppedAt || hadStopped ? [] : commandOutputs(outputs, batch);
      const stopping = unanswered.find((each) => each.position >= stoppedAt && !isOwn(each));
      if (stopping !== undefined) {
        hadStopped = true;
        compared++;
        note(
          stopping.position,
          `stopped the service, and would now be ${resultText(decode(stopping.reply))}`,
        );
      }
      failures.clear();
    },
  });
  const { halt } = machine;
  if (halt !== undefined && capture.outputs[halt.position - first] !== undefined) {
    note(halt.position, `was answered, and would now stop the service: ${String(halt.error)}`);
  }
  const writes = changedWrites(capture.manifest, machine.outputs.writes.known, conversion);
  const table = halt === undefined ? tableOf(capture.manifest, machine, writes.changedState ?? []) : [];
  return { compared, count, changed: described.map((describe) => describe()), table, ...writes };
}

function subjectAt(past: Past, position: number, protocols: Application["protocols"]): string {
  const { batch, messageOffset } = commandAt(past, position);
  if (batch.view.getUint16(messageOffset + 4, true) === SYSTEM_SCHEMA_ID) {
    return `timers or effects at position ${position}`;
  }
  return `command ${position}, ${messageText(withDates(decodedMessageAt(batch.view, messageOffset, protocols), protocols))},`;
}

/** @param paths the parts that differ by their digests, which follow renames */
function tableOf(
  { services = [], state }: DevManifest,
  machine: StateMachine,
  paths: readonly string[],
): string[] {
  if (state === undefined) return [];
  const changes = stateChanges(
    state,
    comparedState(
      machine,
      services.map(({ name }) => name),
    ),
  );
  return changeTable([], { ...changes, fields: changes.fields.filter(({ path }) => paths.includes(path)) });
}

/** Returns the log of a capture in the messages of this build. */
export function pastFor(
  application: Application,
  capture: Capture,
): { past: Past; conversion: DraftConversion } {
  const conversion = new DraftConversion(application, (capture.manifest as DevManifest).services ?? []);
  if (!conversion.isNeeded) return { past: capture, conversion };
  const { name, clusterId, snapshots, skips } = capture;
  const log = convertedLog(capture.log, conversion.command);
  return { past: { name, clusterId, snapshots, skips, log, close: () => capture.close() }, conversion };
}

function changedWrites(
  { writes = [] }: DevManifest,
  known: ReadonlyMap<number, WrittenPart>,
  { drafts }: DraftConversion,
): Pick<ChangedAnswers, "changedState" | "lost" | "isUndo"> {
  const totals = new Map([...known.values()].map(({ path, total }) => [path, total]));
  // A part that nothing had written is being put to use.
  const filled = writes.filter(({ total }) => total !== 0);
  const changedState = filled.flatMap(({ path, total }) =>
    (totals.get(path) ?? total) === total ? [] : [path],
  );
  const lost = drafts.flatMap(({ service, lost: unreadable, discarded }) => {
    const hadData = (path: string): boolean =>
      filled.some(
        (part) => part.path === `${service.name}.${path}` && known.get(part.id)?.total !== part.total,
      );
    const { name, released } = service;
    const releasedPaths = released?.outline && listedParts(released.outline).map(({ path }) => path);
    return unreadable
      .filter((field) => discarded.has(field) || hadData(field.path))
      .map(({ path, what }) => ({
        text: `${name}: ${path} has data, and ${what}`,
        isUndo: releasedPaths?.includes(path) === false,
      }));
  });
  return { changedState, lost: lost.map(({ text }) => text), isUndo: lost.every(({ isUndo }) => isUndo) };
}

/** True for a reply of the cluster itself, unless it stands for a handler that has failed. */
function isOfCluster(record: Uint8Array): boolean {
  const view = messageOf(record);
  const isRejection = view.getUint16(2, true) === REJECTED_TEMPLATE_ID;
  const hasFailed = isRejection && view.getUint16(8, true) === SystemRejection.COMMAND_FAILED;
  return view.getUint16(4, true) === SYSTEM_SCHEMA_ID && !hasFailed;
}
