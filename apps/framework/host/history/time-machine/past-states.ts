import { statSync } from "node:fs";
import {
  commandOutputs,
  type CommandOutputs,
  messageOf,
} from "@lockstep/cluster/time-travel/command-outputs";
import { type Difference, differences } from "@lockstep/cluster/time-travel/entity-differences";
import { type Entity, visitEntities, idOf } from "@lockstep/cluster/time-travel/entity";
import {
  batchAt,
  commandAt,
  indexOf,
  machineBefore,
  type Past,
  positionsOf,
  type Replayable,
} from "@lockstep/cluster/time-travel/past";
import { FORWARD_MAX, ReplayCursor } from "@lockstep/cluster/time-travel/replay-cursor";
import { StoredPast } from "@lockstep/cluster/time-travel/stored-past";
import type { ReplayOptions } from "@lockstep/cluster/state-machine/replay";
import { hasRetiredVersions, retiredVersionNeeded } from "@lockstep/cluster/state-machine/retired-past";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Application } from "../../application.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";
import { type DecodedMessage, decodedMessageAt } from "../../node/decoded-message.ts";
import { actionOutcome } from "./action-outcome.ts";
import { operatorActions } from "./operator-actions.ts";
import type {
  ActionOutcome,
  OperatorActions,
  PastMoment,
  PastRange,
  PastRequest,
  PastChange,
} from "./past-messages.ts";

const ENTITIES_MAX = 200_000;
const OUTCOMES_MAX = 10_000;
/** The audit trail is listed in time even if its outcomes are not found. Loading a snapshot cannot be interrupted. */
const OUTCOMES_MS_MAX = 8_000;
const OUTCOMES_SNAPSHOT_BYTES_MAX = 2 ** 28;

/** Past states of a node. The last one is kept, so that the next command costs one step instead of a replay. */
export class PastStates {
  private readonly replayable: Replayable;
  private past: StoredPast | undefined;
  /** End of `past`. Kept, so that files which may have been damaged since are verified before they are read again. */
  private lastPosition = 0;
  /** True if this build can replay the log from its first command. */
  private isWhole: boolean | undefined;
  private readonly cursor: ReplayCursor;
  /** Entities of the last state that was looked at. */
  private looked: { readonly position: number; readonly entities: readonly Entity[] } | undefined;
  /** Last answer: clients repeat a request that took longer than they wait. */
  private lastMoment: Omit<PastMoment, keyof PastRange> | undefined;
  /** Outcomes of the actions that were listed, by position, so that a refresh replays only new ones. */
  private readonly outcomes = new Map<number, ActionOutcome>();

  constructor(
    private readonly application: Application,
    private readonly directory: string,
  ) {
    this.replayable = replayableOf(application, directory);
    this.cursor = new ReplayCursor(this.replayable);
  }

  async range(): Promise<PastRange> {
    const past = await this.open(Infinity);
    const { first, last } = positionsOf(past.log);
    const oldest = Math.min(...past.snapshots.list.map(({ position }) => position + 1), Infinity);
    // Commands before the oldest snapshot can be read but not applied, unless the log is complete from index 1.
    const fromFirst = (): StateMachine => machineBefore(past, this.replayable, 0);
    const hasRetired = hasRetiredVersions(this.replayable.versions);
    if (past.log.firstIndex === 1) {
      this.isWhole ??= !hasRetired || retiredVersionNeeded(past.log, fromFirst) === undefined;
    }
    const firstPosition = past.log.firstIndex === 1 && this.isWhole ? first : Math.max(first, oldest);
    return { firstPosition: Math.min(firstPosition, last), lastPosition: last };
  }

  /** Returns the position of the last command up to a cluster time, or else that of the log's first batch. */
  async positionAt(timeUs: number): Promise<number> {
    const { log } = await this.open(Infinity);
    let [low, high] = [log.firstIndex, log.lastIndex];
    if (high < low) return 0;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (batchAt(log, middle).clusterTimeUs <= timeUs) low = middle;
      else high = middle - 1;
    }
    const { firstPosition, count } = batchAt(log, low);
    return firstPosition + count - 1;
  }

  /** Finds actions of operators before a position; by default the newest ones. */
  async actions(before: number | undefined): Promise<OperatorActions> {
    const past = await this.open(before ?? Infinity);
    const found = operatorActions(past, this.application.protocols, before ?? positionsOf(past.log).last + 1);
    const { archiveDamage } = past.log;
    if (found.next === undefined && archiveDamage !== undefined) throw new Error(archiveDamage);
    let detail = "This node no longer has the state before it.";
    try {
      const isWhole = await this.findOutcomes(found.actions.map(({ position }) => position));
      if (!isWhole) {
        detail = "Its replay takes too long for this list. Load the list again, or use lockstep replay.";
      }
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      detail = error.message;
    }
    const unknown = { outcome: "unknown", detail } as const;
    const actions = found.actions.map((action) => ({
      ...action,
      ...(this.outcomes.get(action.position) ?? unknown),
    }));
    return { ...found, actions };
  }

  /**
   * Replays commands, because the log does not have their replies. It begins with the newest snapshot, and stops in time for the
   * answer; the next call continues.
   *
   * @param positions descending
   * @returns false if it has left some out to be in time
   */
  private async findOutcomes(positions: readonly number[]): Promise<boolean> {
    if (this.outcomes.size > OUTCOMES_MAX) this.outcomes.clear();
    if (positions.every((position) => this.outcomes.has(position))) return true;
    const deadlineMs = performance.now() + OUTCOMES_MS_MAX;
    const { firstPosition } = await this.range();
    const wanted = positions.filter((position) => position >= firstPosition && !this.outcomes.has(position));
    if (wanted.length === 0) return true;
    const past = await this.open(wanted[0]!);
    const { snapshots } = past;
    const { cursor } = this;
    const groups = Map.groupBy(wanted, (position) => snapshots.list.find((each) => each.position < position));
    for (const [snapshot, group] of groups) {
      if (performance.now() > deadlineMs) return false;
      const bytes = snapshot === undefined ? 0 : statSync(snapshots.nameOf(snapshot)).size;
      if (bytes > OUTCOMES_SNAPSHOT_BYTES_MAX) return false;
      const [base, reached] = [snapshot?.position ?? 0, cursor.position ?? -1];
      if (reached < base || reached >= group.at(-1)!) cursor.goTo(past, base);
      while (cursor.position! < group[0]!) {
        if (performance.now() > deadlineMs) return false;
        this.noteOutcomes(past, group, Math.min(group[0]!, cursor.position! + FORWARD_MAX));
      }
    }
    return true;
  }

  /** Brings the kept state to the end of the batch at `until`, and keeps the outcomes of the wanted commands on the way. */
  private noteOutcomes(past: Past, wanted: readonly number[], until: number): void {
    const found = new Map<number, ActionOutcome>();
    const onOutputs: ReplayOptions["onOutputs"] = (outputs, batch) => {
      const end = batch.firstPosition + batch.count;
      if (!wanted.some((position) => position >= batch.firstPosition && position < end)) return;
      for (const { position, reply } of commandOutputs(outputs, batch)) {
        if (wanted.includes(position)) {
          found.set(position, actionOutcome(messageOf(reply), this.application.protocols));
        }
      }
    };
    const last = batchAt(past.log, indexOf(past.log, until));
    this.cursor.advance(past, last.firstPosition + last.count - 1, onOutputs);
    for (const [position, outcome] of found) this.outcomes.set(position, outcome);
  }

  /** @throws PositionError, HaltedError, NoSnapshotError */
  async moment(position: number): Promise<PastMoment> {
    if (this.lastMoment?.position !== position) this.lastMoment = await this.momentAt(position);
    return { ...this.lastMoment, ...(await this.range()) };
  }

  private async momentAt(position: number): Promise<Omit<PastMoment, keyof PastRange>> {
    const past = await this.open(position);
    const { application } = this;
    const { batch, messageOffset, principalId } = commandAt(past, position);
    const before = this.look(this.cursor.goTo(past, position - 1));
    let outputs: CommandOutputs | undefined;
    const after = this.look(
      this.cursor.advance(past, position, (all, own) => {
        outputs = commandOutputs(all, own).find((each) => each.position === position);
      }),
    );
    const decode = (view: DataView, offset = 0): DecodedMessage =>
      decodedMessageAt(view, offset, application.protocols);
    const result = outputs && actionOutcome(messageOf(outputs.reply), application.protocols);
    return {
      position,
      timeUs: batch.clusterTimeUs,
      principalId,
      command: decode(batch.view, messageOffset),
      reply: outputs && decode(messageOf(outputs.reply)),
      rejection: result?.outcome === "rejected" ? result.detail : undefined,
      events: outputs?.events.map((event) => decode(messageOf(event))) ?? [],
      changes: before && after && differences(before, after).map((each) => pastChange(application, each)),
    };
  }

  async query({
    position,
    message,
    principalId,
    roles,
  }: PastRequest & { kind: "query" }): Promise<Uint8Array> {
    const machine = this.cursor.goTo(await this.open(position), position);
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    return machine.query(view, 0, message.byteLength, principalId, roles).slice();
  }

  /** Opens the node's files again after the log has grown, or may have been repaired. */
  private async open(position: number): Promise<StoredPast> {
    const { past } = this;
    if (past && past.log.archiveDamage === undefined && position <= this.lastPosition) return past;
    await this.past?.close();
    this.past = await StoredPast.open(this.directory, () => undefined);
    this.lastPosition = positionsOf(this.past.log).last;
    return this.past;
  }

  /** Lists the state's entities; undefined if there are too many. */
  private look(machine: StateMachine): readonly Entity[] | undefined {
    const position = machine.appliedPosition;
    if (this.looked?.position === position) return this.looked.entities;
    const entities: Entity[] = [];
    visitEntities(
      machine,
      (service) => service !== "cluster" && entities.length < ENTITIES_MAX,
      (entity) => entities.push(entity),
    );
    this.looked = entities.length < ENTITIES_MAX ? { position, entities } : undefined;
    return this.looked?.entities;
  }
}

/** Converts a difference for the API, with the application's label for an entity with a cryptic number. */
function pastChange({ labelOf }: Application, { change, entity, fields }: Difference): PastChange {
  const { service, kind } = entity;
  const label = labelOf?.(entity);
  return { service, kind, id: idOf(entity), change, fields, ...(label === undefined ? {} : { label }) };
}
