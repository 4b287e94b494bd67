import type { Service, Context } from "@lockstep/domain/contract/context";
import { RECORD_HEADER_BYTES } from "../state-machine/tables/outputs.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import { type Difference, differences } from "./entity-differences.ts";
import { type Entity, nameOf, visitEntities } from "./entity.ts";
import { withHandlers } from "./handlers.ts";
import { machineBefore, type Past, type Replayable, replayTo } from "./past.ts";
import type { SubjectEntities } from "./subject.ts";

/** Handler that changed the subject. */
export interface Touch {
  readonly position: number;
  /** Timer whose handler it was; `undefined` for the command at that position. */
  readonly timer: { readonly service: string; readonly kind: number; readonly key: number } | undefined;
  /** SBE message of the reply; `undefined` for a timer, and for the cluster's own commands. */
  readonly reply: Uint8Array | undefined;
  readonly differences: readonly Difference[];
}

export interface HistoryOptions {
  readonly past: Past;
  readonly application: Replayable;
  readonly subject: SubjectEntities;
  readonly fromPosition: number;
  readonly toPosition: number;
  /** Returns true if a reply concerns the subject although the subject's state did not change. */
  readonly isToldIn?: ((reply: Uint8Array) => boolean) | undefined;
  readonly onTouch: (touch: Touch) => void;
  readonly onProgress?: (position: number) => void;
}

/**
 * Finds the commands and timers that changed a piece of state, by comparing it after each handler of a replay: there is
 * no list of commands that might change it, so none is forgotten. Each command costs the time that the services of the
 * subject need to write their state.
 *
 * @throws NoSnapshotError, HaltedError
 */
export function findTouches(options: HistoryOptions): void {
  const { past, application, fromPosition, toPosition, onProgress } = options;
  const watch = new Watch(options);
  const services = (): Service[] => application.services().map((service) => watched(service, watch));
  const machine = machineBefore(past, { ...application, services }, Math.max(0, fromPosition - 1));
  watch.machine = machine;
  try {
    replayTo(past, application, {
      machine,
      toPosition,
      onOutputs() {
        watch.tell();
        onProgress?.(machine.appliedPosition);
      },
    });
  } finally {
    if (machine.halt !== undefined) watch.tell();
  }
}

/** Watches the subject between two handlers. */
class Watch {
  machine!: StateMachine;
  private before: Entity[] | undefined;
  /**
   * Names of the entities that ever belonged to the subject. They stay in it: a hold that lost its seats is still the
   * one that had them.
   */
  private readonly names = new Set<string>();
  /** Changes to report when the batch is done, because the receiver may read the log. */
  private touches: Touch[] = [];

  constructor(private readonly options: HistoryOptions) {}

  concerns({ name }: Service): boolean {
    return this.options.subject.changedBy?.includes(name) ?? true;
  }

  isOn(position: number): boolean {
    return position >= this.options.fromPosition;
  }

  run(position: number, timer: Touch["timer"], handle: () => unknown): void {
    this.before ??= this.look();
    const { replies } = this.machine.outputs;
    const { end, records } = replies;
    handle();
    const after = this.look();
    const found = differences(this.before, after);
    this.before = after;
    const reply =
      replies.records > records
        ? replies.bytes.slice(end + RECORD_HEADER_BYTES, replies.messageEnd)
        : undefined;
    const isTold = reply !== undefined && this.options.isToldIn?.(reply) === true;
    if (found.length === 0 && !isTold) return;
    this.touches.push({ position, timer, reply, differences: found });
  }

  tell(): void {
    for (const touch of this.touches) this.options.onTouch(touch);
    this.touches = [];
  }

  private look(): Entity[] {
    const { isWanted, isOf } = this.options.subject;
    const found: Entity[] = [];
    const visit = (entity: Entity): void => {
      const name = nameOf(entity);
      if (!isOf(entity) && !this.names.has(name)) return;
      this.names.add(name);
      found.push(entity);
    };
    visitEntities(this.machine, isWanted, visit, this.options.subject);
    return found;
  }
}

function watched(service: Service, watch: Watch): Service {
  if (!watch.concerns(service)) return service;
  return withHandlers(
    service,
    (name, handler) =>
      function (...args: unknown[]) {
        const { position } = args.at(-1) as Context;
        const handle = (): unknown => Reflect.apply(handler, this, args);
        if (!watch.isOn(position)) return handle();
        const [kind, key] = args as [number, number];
        watch.run(position, name === "onTimer" ? { service: service.name, kind, key } : undefined, handle);
      },
  );
}
