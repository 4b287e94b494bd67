import type { Batch } from "@lockstep/cluster/log/batches/batch";
import {
  type CommandOutputs,
  commandOutputs,
  isSame,
  isSameOutput,
  messageOf,
} from "@lockstep/cluster/time-travel/command-outputs";
import { compareWithSnapshot } from "@lockstep/cluster/consistency/snapshot-comparison";
import { differences } from "@lockstep/cluster/time-travel/entity-differences";
import { type Entity, visitEntities } from "@lockstep/cluster/time-travel/entity";
import type { Outputs } from "@lockstep/cluster/state-machine/tables/outputs";
import { newMachine, type Past } from "@lockstep/cluster/time-travel/past";
import { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import type { SnapshotInfo } from "@lockstep/cluster/snapshots/snapshot-store";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Application } from "@lockstep/host/application";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import { decodedMessageAt } from "@lockstep/host/node/decoded-message";
import { decodedCommandAt, messageText, senderText } from "./decoded-commands.ts";
import { differenceText } from "../output/entity-text.ts";

const DIFFERENCES_MAX = 5;

/** Compares a replay with recorded results, batch by batch. */
export interface ReplayComparison {
  /** Called after each batch; the arguments are valid only during the call. */
  onBatch(machine: StateMachine, outputs: Outputs, batch: Batch): void;
  /** Findings, one per line. */
  readonly lines: readonly string[];
  readonly isSame: boolean;
}

/** Compares with the node's snapshots, which have a digest of all outputs and a hash of the state. */
export class SnapshotComparison implements ReplayComparison {
  readonly lines: string[] = [];
  isSame = true;
  private agreed: SnapshotInfo | undefined;

  constructor(
    private readonly past: Past,
    private readonly application: Application,
  ) {}

  onBatch(machine: StateMachine, outputs: Outputs, batch: Batch): void {
    const { snapshots } = this.past;
    const snapshot = snapshots.list.find(({ index }) => index === batch.index);
    // A replay that stops within the batch does not reach the snapshot's position.
    if (snapshot === undefined || machine.appliedPosition !== snapshot.position || !this.isSame) return;
    const { stateHash, hasSameOutputs, hasSameState, taken, unreadable } = compareWithSnapshot(
      machine,
      snapshot,
      snapshots,
      () => newMachine(this.past, replayableOf(this.application, this.past), new Skips()),
    );
    const place = `${snapshots.nameOf(snapshot)}, position ${snapshot.position}`;
    if (hasSameOutputs && hasSameState !== false) {
      this.agreed = snapshot;
      const isSameHash = stateHash === snapshot.stateHash;
      const exception = unreadable === undefined ? "" : `; the state is not compared: ${unreadable}`;
      this.lines.push(
        isSameHash ? `the same as ${place}` : `the same replies and events as ${place}${exception}`,
      );
      return;
    }
    this.isSame = false;
    const since = this.agreed === undefined ? "the beginning" : `position ${this.agreed.position}`;
    this.lines.push(
      `DIFFERS from ${snapshots.nameOf(snapshot)} at position ${snapshot.position}, and not at ${since}: ` +
        `state hash ${stateHash}, not ${snapshot.stateHash}; output digest ${outputs.digest}, not ${snapshot.outputDigest}`,
      ...(unreadable === undefined ? [] : [`    its state is not compared: ${unreadable}`]),
      ...(taken === undefined ? [] : this.differences(taken, machine)),
    );
  }

  private differences(then: StateMachine, now: StateMachine): string[] {
    const found = differences(entitiesOf(then), entitiesOf(now));
    const lines = found
      .slice(0, DIFFERENCES_MAX)
      .map((each) => `    ${differenceText(this.application, each)}`);
    return found.length > lines.length ? [...lines, `    and ${found.length - lines.length} more`] : lines;
  }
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

/** Compares with the answers in a capture, command by command. */
export class OutputComparison implements ReplayComparison {
  private readonly found: string[] = [];
  private compared = 0;
  private differing = 0;

  constructor(
    private readonly past: Past,
    private readonly application: Application,
    private readonly outputs: readonly CommandOutputs[],
  ) {}

  get isSame(): boolean {
    return this.differing === 0;
  }

  get lines(): readonly string[] {
    const { compared, differing } = this;
    const summary = this.isSame
      ? `all ${compared} commands are answered as they were`
      : `${differing} of ${compared} commands have different replies or publish different events`;
    return [...this.found, summary];
  }

  onBatch(_machine: StateMachine, outputs: Outputs, batch: Batch): void {
    const first = this.outputs[0]?.position ?? Infinity;
    for (const now of commandOutputs(outputs, batch)) {
      const then = this.outputs[now.position - first];
      if (then === undefined) continue;
      this.compared++;
      if (isSameOutput(then, now)) continue;
      this.differing++;
      if (this.differing === 1) this.found.push(...this.describe(then, now));
    }
  }

  private describe(then: CommandOutputs, now: CommandOutputs): string[] {
    const { protocols } = this.application;
    const { position } = now;
    const command = decodedCommandAt(this.past, position, protocols);
    const textOf = (record: Uint8Array): string => {
      const { service, name, fields } = decodedMessageAt(messageOf(record), 0, protocols);
      return messageText(service, name, fields);
    };
    const isIn = (record: Uint8Array, records: readonly Uint8Array[]): boolean =>
      records.some((each) => isSame(each, record));
    const lost = then.events.filter((each) => !isIn(each, now.events));
    const gained = now.events.filter((each) => !isIn(each, then.events));
    return [
      `position ${position} is the first that DIFFERS: ${senderText(command)} ` +
        messageText(command.service, command.command, command.fields),
      ...(isSame(then.reply, now.reply)
        ? [`    reply, then and now  ${textOf(now.reply)}`]
        : [`    reply then  ${textOf(then.reply)}`, `    reply now   ${textOf(now.reply)}`]),
      ...lost.map((event) => `    event then  ${textOf(event)}`),
      ...gained.map((event) => `    event now   ${textOf(event)}`),
    ];
  }
}
