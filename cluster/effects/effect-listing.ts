import type { EffectName } from "@lockstep/domain/contract/services/effects/effect-types";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { Effect } from "./effect-queue.ts";
import type { EffectRunner } from "./effect-runner.ts";

/** Most effects that one request lists. */
export const EFFECTS_LISTED_MAX = 200;
const FIELDS_CHARACTERS_MAX = 500;

/** Counts of one kind of effect. */
export interface EffectFigures {
  /** Service and effect: `ticketing.SendEmail`. */
  readonly kind: string;
  /** Effects that have not ended, the unknown ones among them. */
  readonly waiting: number;
  readonly unknown: number;
  /** Cluster time at which the oldest started; absent without any. */
  readonly oldestUs?: number | undefined;
  /** Cluster time until which the function has postponed all of them; absent if it is over. */
  readonly heldUntilUs?: number | undefined;
}

export interface ListedEffect extends Pick<Effect, "id" | "attempts" | "reason" | "startedUs" | "dueUs"> {
  readonly kind: string;
  /** `blocked`: behind another with its ordering key. `retrying`: an attempt has failed, or was postponed. */
  readonly state: "waiting" | "running" | "retrying" | "blocked" | "unknown";
  readonly idempotencyKey: string;
  /** Beginning of its fields as JSON. */
  readonly fields: string;
}

/** Selects effects; all conditions must hold. */
export interface EffectFilter {
  readonly id?: number;
  /** `SendEmail` or `ticketing.SendEmail`. */
  readonly kind?: string;
  readonly isUnknown?: true;
  readonly afterId?: number;
}

export interface EffectList {
  readonly isPaused: boolean;
  /** `doc` is the contract's sentence; absent for a kind that no running service has. */
  readonly kinds: readonly (EffectFigures & { readonly doc?: string | undefined })[];
  /** The oldest that the filter selects. */
  readonly effects: readonly ListedEffect[];
  readonly hasMore: boolean;
}

/** Counts the effects of every kind that the running services have, or that still waits. */
export function effectFigures(machine: StateMachine, nowUs: number = machine.clusterTimeUs): EffectFigures[] {
  const { effects, services } = machine;
  const declared = services.inOrder.flatMap((service) => [...(service.effectKinds?.values() ?? [])]);
  const kinds = [...declared, ...effects.queues.filter((queue) => queue.effects.size > 0)];
  return [...new Map(kinds.map((kind) => [labelOf(machine, kind), effects.find(kind)]))].map(
    ([kind, queue]) => {
      const [oldest] = queue?.effects.values() ?? [];
      return {
        kind,
        waiting: queue?.effects.size ?? 0,
        unknown: queue?.unknownCount ?? 0,
        oldestUs: oldest?.startedUs,
        heldUntilUs: queue !== undefined && queue.heldUntilUs > nowUs ? queue.heldUntilUs : undefined,
      };
    },
  );
}

/** Adds to each kind what its contract says of it. */
export function withDocs(machine: StateMachine, kinds: readonly EffectFigures[]): EffectList["kinds"] {
  const declared = machine.services.inOrder.flatMap((service) => [...(service.effectKinds?.values() ?? [])]);
  const docs = new Map(declared.map((kind) => [labelOf(machine, kind), kind.definition.doc]));
  return kinds.map((figures) => ({ ...figures, doc: docs.get(figures.kind) }));
}

/** Finds the oldest effects that the filter selects. */
export function selectEffects(machine: StateMachine, filter: EffectFilter, countMax: number): Effect[] {
  const { id, kind, isUnknown, afterId = 0 } = filter;
  const queues = machine.effects.queues.filter(
    (queue) => kind === undefined || kind === queue.name || kind === labelOf(machine, queue),
  );
  const selected = queues.flatMap(({ effects }) => {
    const found: Effect[] = [];
    for (const effect of id === undefined ? effects.values() : [effects.get(id) ?? []].flat()) {
      if (found.length === countMax) break;
      if (effect.id > afterId && (isUnknown === undefined || effect.isUnknown)) found.push(effect);
    }
    return found;
  });
  return selected.sort((a, b) => a.id - b.id).slice(0, countMax);
}

export function listed(machine: StateMachine, runner: EffectRunner, effect: Effect): ListedEffect {
  const { id, attempts, reason, startedUs, dueUs } = effect;
  const kind = machine.services.find(effect.schemaId)?.service.effectKinds?.get(effect.name);
  const values = kind?.decodeFields(effect.message) ?? {};
  const fields = JSON.stringify(values, plain).slice(0, FIELDS_CHARACTERS_MAX);
  const state = stateOf(machine, runner, effect);
  const key = runner.idempotencyKeyOf(effect, values);
  const idempotencyKey = key instanceof Error ? "" : key;
  return {
    id,
    kind: labelOf(machine, effect),
    state,
    attempts,
    reason,
    startedUs,
    dueUs,
    idempotencyKey,
    fields,
  };
}

export function labelOf({ services }: StateMachine, { schemaId, name }: EffectName): string {
  return `${services.find(schemaId)?.service.name ?? schemaId}.${name}`;
}

function stateOf({ effects }: StateMachine, runner: EffectRunner, effect: Effect): ListedEffect["state"] {
  if (effect.isUnknown) return "unknown";
  if (runner.isRunning(effect)) return "running";
  if (effects.find(effect)!.isBlocked(effect)) return "blocked";
  return effect.reports > 0 ? "retrying" : "waiting";
}

function plain(_key: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return `${value.length} bytes`;
  return typeof value === "bigint" ? String(value) : value;
}
