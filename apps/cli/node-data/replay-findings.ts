import {
  differenceReason,
  type PassedSnapshot,
  type ReplayComparison,
  type ReplayDifference,
} from "@lockstep/cluster/consistency/replay-comparison";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { type CommandOutputs, isSame, messageOf } from "@lockstep/cluster/time-travel/command-outputs";
import { type Entity, visitEntities } from "@lockstep/cluster/time-travel/entity";
import { differences } from "@lockstep/cluster/time-travel/entity-differences";
import type { Past } from "@lockstep/cluster/time-travel/past";
import type { Application } from "@lockstep/host/application";
import { decodedMessageAt } from "@lockstep/host/node/decoded-message";
import { changedAnswerLines } from "@lockstep/host/node/versions/changed-answer";
import { differenceText } from "../output/entity-text.ts";
import { shownText } from "../output/terminal-text.ts";
import { decodedCommandAt, messageText, senderText } from "./decoded-commands.ts";

const ENTITIES_MAX = 5;

/** Describes what the comparison of a replay has found: the first command and the first snapshot that differ. */
export class ReplayFindings {
  private ofCommand: ReplayDifference | undefined;
  private ofSnapshot: string[] = [];
  private differingCount = 0;

  constructor(
    private readonly comparison: ReplayComparison,
    private readonly past: Past,
    private readonly application: Application,
  ) {}

  get isSame(): boolean {
    return this.ofCommand === undefined && this.ofSnapshot.length === 0;
  }

  get lines(): string[] {
    const { comparison, ofCommand, past, application } = this;
    return [
      ...(ofCommand === undefined ? [] : differenceLines(ofCommand, past, application)),
      ...this.summary(),
      ...comparison.agreed.map(agreementLine),
      ...this.ofSnapshot,
    ];
  }

  /** @param machine that of the replay, which has just met the difference */
  add(difference: ReplayDifference, machine: StateMachine): void {
    if (difference.kind !== "snapshot") {
      this.ofCommand ??= difference;
      this.differingCount++;
    } else if (this.ofSnapshot.length === 0) {
      const taken = difference.verdict?.taken;
      this.ofSnapshot = [
        ...differenceLines(difference, this.past, this.application),
        ...(taken === undefined ? [] : entityLines(taken, machine, this.application)),
      ];
    }
  }

  private summary(): string[] {
    const { compared } = this.comparison;
    if (this.past.outputsAt === undefined || this.ofCommand?.kind === "note") {
      return this.differingCount > 0 || compared === 0
        ? []
        : [`${compared} commands have the answers that the node recorded`];
    }
    return this.differingCount === 0
      ? [`all ${compared} commands are answered as they were`]
      : [`${this.differingCount} of ${compared} commands have different replies or publish different events`];
  }
}

export function differenceLines(
  difference: ReplayDifference,
  past: Past,
  application: Application,
): string[] {
  if (difference.kind === "note") {
    return changedAnswerLines(difference.answer, application.protocols).map(shownText);
  }
  if (difference.kind === "outputs") return outputLines(difference.was, difference.is, past, application);
  if (difference.kind === "digest") return [differenceReason(difference)];
  const { name, position, snapshot, verdict } = difference;
  const { stateHash, outputDigest, unreadable } = verdict!;
  return [
    `DIFFERS from ${name} at position ${snapshot.position}, and not at ${position === 1 ? "the beginning" : `position ${position - 1}`}: ` +
      `state hash ${stateHash}, not ${snapshot.stateHash}; output digest ${outputDigest}, not ${snapshot.outputDigest}`,
    ...(unreadable === undefined ? [] : [`    its state is not compared: ${unreadable}`]),
  ];
}

function agreementLine({ name, snapshot, verdict }: PassedSnapshot): string {
  const place = `${name}, position ${snapshot.position}`;
  if (verdict?.stateHash === snapshot.stateHash) return `the same as ${place}`;
  const exception =
    verdict?.unreadable === undefined ? "" : `; the state is not compared: ${verdict.unreadable}`;
  return `the same replies and events as ${place}${exception}`;
}

function entityLines(then: StateMachine, now: StateMachine, application: Application): string[] {
  const found = differences(entitiesOf(then), entitiesOf(now));
  const lines = found.slice(0, ENTITIES_MAX).map((each) => `    ${differenceText(application, each)}`);
  return found.length > lines.length ? [...lines, `    and ${found.length - lines.length} more`] : lines;
}

function entitiesOf(machine: StateMachine): Entity[] {
  const entities: Entity[] = [];
  visitEntities(
    machine,
    () => true,
    (entity) => entities.push(entity),
  );
  return entities;
}

function outputLines(
  then: CommandOutputs,
  now: CommandOutputs,
  past: Past,
  { protocols }: Application,
): string[] {
  const { position } = now;
  const command = decodedCommandAt(past, position, protocols);
  const textOf = (record: Uint8Array): string => {
    const { service, name, fields } = decodedMessageAt(messageOf(record), 0, protocols);
    return messageText(service, name, fields);
  };
  const lacking = (records: readonly Uint8Array[], others: readonly Uint8Array[]): string[] =>
    records.filter((record) => !others.some((other) => isSame(other, record))).map(textOf);
  return [
    `position ${position} is the first that DIFFERS: ${senderText(command)} ` +
      messageText(command.service, command.command, command.fields),
    ...(isSame(then.reply, now.reply)
      ? [`    reply, then and now  ${textOf(now.reply)}`]
      : [`    reply then  ${textOf(then.reply)}`, `    reply now   ${textOf(now.reply)}`]),
    ...lacking(then.events, now.events).map((event) => `    event then  ${event}`),
    ...lacking(now.events, then.events).map((event) => `    event now   ${event}`),
  ];
}
