import type { Capture } from "@lockstep/cluster/time-travel/capture-file";
import {
  type CommandOutputs,
  commandOutputs,
  isSameOutput,
  messageOf,
} from "@lockstep/cluster/time-travel/command-outputs";
import { commandAt, machineBefore, type Past, positionsOf } from "@lockstep/cluster/time-travel/past";
import type { HandlerFailure } from "@lockstep/cluster/state-machine/services/service-context";
import { replay } from "@lockstep/cluster/state-machine/replay";
import type { WrittenPart } from "@lockstep/domain/contract/context";
import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { listedParts } from "@lockstep/domain/contract/services/declaration/outline";
import type { Application } from "../../application.ts";
import { decodedMessageAt, type DecodedMessage } from "../../node/decoded-message.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";
import { convertedLog } from "./converted-log.ts";
import { DraftConversion } from "./draft-conversion.ts";
import type { DevManifest } from "./record-past.ts";
import { withDates } from "./with-dates.ts";

/** Number of changes with a description. The rest are only counted, because a description needs a copy of the batch. */
const DESCRIBED_MAX = 20;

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
  const changed: string[] = [];
  let compared = 0;
  let count = 0;
  let hadStopped = false;
  const note = (position: number, change: string | undefined): void => {
    if (change === undefined || ++count > DESCRIBED_MAX) return;
    const { batch, messageOffset } = commandAt(past, position);
    const command = withDates(decodedMessageAt(batch.view, messageOffset, protocols), protocols);
    const isOwn = batch.view.getUint16(messageOffset + 4, true) === SYSTEM_SCHEMA_ID;
    const subject = isOwn
      ? `timers or effects at position ${position}`
      : `command ${position}, ${commandText(command)},`;
    const failure = failures.get(position);
    changed.push(`${subject} ${change}${failure === undefined ? "" : `: ${failure}`}`);
  };
  replay({
    log: past.log,
    machine,
    onOutputs(outputs, batch) {
      for (const now of commandOutputs(outputs, batch)) {
        const then = capture.outputs[now.position - first];
        // The cluster's own commands count only if timers or outcomes of effects have published something with them.
        const isOwn = [now, then ?? now].every(
          ({ reply, events }) => isOfCluster(reply) && events.length === 0,
        );
        if (isOwn || hadStopped) continue;
        compared++;
        if (then === undefined) {
          hadStopped = true; // The later commands had no answers.
          note(now.position, `stopped the service, and would now be ${result(decode(now.reply))}`);
        } else if (!isSameOutput(then, now)) {
          note(now.position, changeOf(answerOf(then, decodeEarlier), answerOf(now)));
        }
      }
      failures.clear();
    },
  });
  const { halt } = machine;
  if (halt !== undefined && capture.outputs[halt.position - first] !== undefined) {
    compared++;
    note(halt.position, `was answered, and would now stop the service: ${String(halt.error)}`);
  }
  return {
    compared,
    count,
    changed,
    ...changedWrites(capture.manifest, machine.outputs.writes.known, conversion),
  };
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

/** Answer to a command: its reply, and the events that it led to. */
export interface Answer {
  readonly reply: DecodedMessage;
  readonly events: readonly DecodedMessage[];
}

/** Describes how an answer has changed; `undefined` if both are alike. */
export function changeOf(then: Answer, now: Answer): string | undefined {
  if (!isAlike(then.reply, now.reply)) {
    return `was ${result(then.reply)}, and would now be ${result(now.reply)}`;
  }
  const isSame =
    then.events.length === now.events.length &&
    then.events.every((event, at) => isAlike(event, now.events[at]!));
  if (isSame) return undefined;
  return `published ${listed(then.events)}, and would now publish ${listed(now.events)}`;
}

const isRejected = ({ name }: DecodedMessage): boolean => name === "Rejected";

/** True if the messages have the same name, and the same values in the fields that both have. */
function isAlike(one: DecodedMessage, other: DecodedMessage): boolean {
  if (one.name !== other.name) return false;
  const values = new Map(Object.entries(other.fields));
  return Object.entries(one.fields).every(
    ([name, value]) => !values.has(name) || JSON.stringify(value) === JSON.stringify(values.get(name)),
  );
}

function result(reply: DecodedMessage): string {
  if (!isRejected(reply)) return `accepted with ${JSON.stringify(reply.fields)}`;
  const { code, value } = reply.fields as { code: string | number; value?: number };
  return `refused (${code}${value === undefined ? "" : `, ${value}`})`;
}

const listed = (events: readonly DecodedMessage[]): string => events.map(commandText).join(", ") || "nothing";

function commandText({ name, fields }: DecodedMessage): string {
  return Object.keys(fields).length === 0 ? name : `${name} ${JSON.stringify(fields)}`;
}
