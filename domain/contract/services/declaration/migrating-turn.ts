import type { Context } from "../../context.ts";
import { builtInRejections } from "../../contract.ts";
import { UnguardedMigrations } from "../../legacy/unguarded-migrations.ts";
import type { ReplyEncoder } from "../../wire/codec/flyweights.ts";
import type { AnyHandler } from "./any-declaration.ts";
import { Refusal } from "./declaration.ts";
import { contextWith, type Need } from "./migration-guard.ts";
import { MIGRATION_TIMER } from "./migration-progress.ts";
import { MigrationRunner, type Occasion } from "./migration-runner.ts";
import { OPERATOR_REQUESTS, retryFailedRows } from "./migrations.ts";
import type { Turn } from "./turn.ts";
import { copyOfFields, type WaitingCall, WaitingHandlers } from "./waiting-handlers.ts";

/** Rows after which other commands get their turn. */
const SLICE_ROWS = 256;
/** Rows that may be migrated for one handler. Tentative work may be dropped and repeated, so there is less of it. */
const [ON_THE_SPOT_ROWS, TENTATIVE_ROWS] = [16_384, 1_024];
/** Waiting calls in one slice. */
const SLICE_CALLS = 4_096;
/** Time after which a timer that needs a failed row fires again. */
const BLOCKED_TIMER_US = 1_000_000;
/** What a handler needs while older calls wait, so that none overtakes them. */
const ITS_TURN: Need = { kind: "migrations", before: 0 };

type Reply = ReplyEncoder<Readonly<Record<string, unknown>>>;

/** Call of a hook in the middle of a product's command or query. */
export interface HookCall {
  readonly name: string;
  readonly handle: AnyHandler;
  readonly fields: object;
  readonly mayReject: boolean;
  readonly isAfter: boolean;
}

/** Returns undefined for a service without migrations. */
export function migratingTurn(turn: Turn): MigratingTurn | undefined {
  return turn.model.numbers.migrations && new MigratingTurn(turn);
}

/**
 * Runs the handlers of a service that has migrations. When slices alone migrated a table, commands between them changed rows
 * that the migration then overwrote.
 *
 * Invariant: a handler sees only rows that have passed every activated migration of their table, once each and in order.
 *
 * A handler that reaches another row is interrupted and taken back. The row is migrated, and the handler is called again.
 * Where that cannot be done on the spot, the handler waits: a caller is told to retry, a timer fires again, and an after-hook
 * or outcome is queued. Slices migrate the rows that nobody touches.
 */
export class MigratingTurn {
  private readonly runner: MigrationRunner;
  private readonly waiting: WaitingHandlers;
  // @before accounts 7
  private readonly unguarded: UnguardedMigrations;
  /** First version with this invariant: that of the first migration which no earlier release has numbered. */
  private readonly since: number;

  constructor(private readonly turn: Turn) {
    const { declaration, numbers, tables } = turn.model;
    this.runner = new MigrationRunner(turn);
    this.waiting = new WaitingHandlers(tables);
    // @before accounts 7
    this.unguarded = new UnguardedMigrations(declaration, numbers, turn);
    const { migrationRows } = numbers.state;
    this.since = migrationRows === undefined ? Infinity : (migrationRows.since ?? 0);
    // Sorting all keys at the activation would be the long pause that slices avoid.
    for (const { table } of this.runner.migrations) table?.keepKeyOrder();
  }

  /** False if handlers can run as in a service without migrations. */
  isBusy(version: number): boolean {
    return version >= this.since && !(this.runner.progress.isComplete && this.waiting.size === 0);
  }

  onVersionActivated(context: Context): void {
    if (context.version < this.since) {
      // @before accounts 7
      this.unguarded.onVersionActivated(context);
      return;
    }
    const { runner } = this;
    const due = runner.migrations.filter(({ since }) => since === context.version);
    if (due.length === 0 && !this.isBusy(context.version)) return;
    runner.update(() => {
      for (const { at } of due) runner.progress.begin(at);
      retryFailedRows(this.turn.model.tables); // The version may have the fix.
    }, occasionOf(context));
    this.runSlice(context);
  }

  runSlice(context: Context): void {
    if (context.version < this.since) {
      // @before accounts 7
      this.unguarded.runSlice(context);
      return;
    }
    const { runner, turn } = this;
    const slice = occasionOf(context, SLICE_ROWS);
    runner.runBefore(Infinity, slice);
    this.resumeWaiting(occasionOf(context));
    if (runner.progress.firstUnfinished === Infinity && this.waiting.next === undefined) return;
    runner.update(() => turn.schedule(MIGRATION_TIMER, context.now, 0), slice);
  }

  /** See `Turn.run`. */
  run(name: string, handle: AnyHandler, fields: object, context: Context, reply: Reply | undefined): void {
    const { turn } = this;
    if (!this.isBusy(context.version) || OPERATOR_REQUESTS.has(name)) {
      return turn.run(name, handle, fields, context, reply);
    }
    const occasion = occasionOf(context);
    const need =
      this.waiting.next === undefined
        ? this.attempt(handle, fields, occasion, (...own) => turn.run(name, ...own, context, reply))
        : ITS_TURN;
    if (need === undefined) return;
    if (reply !== undefined) {
      if (need.kind === "repair") return turn.run(name, failingWith(need.error), {}, context, reply);
      context.postpone?.();
      return context.reject(builtInRejections.Overloaded.code);
    }
    if (turn.model.declaration.timers?.[name] === undefined) {
      return this.queue({ name, fields, ...callerOf(context) }, need, occasion);
    }
    // It stays a timer, so that handlers can still cancel or replace it.
    const { key, ...own } = fields as { readonly key: number };
    const at = context.now + (need.kind === "repair" ? BLOCKED_TIMER_US : 0);
    this.runner.update(() => turn.schedule(name, at, key, own), occasion);
  }

  /** See `Turn.answer`. The rows that a query needs are migrated for it alone. */
  answer(handle: AnyHandler, fields: object, context: Context, reply: Reply, name: string): void {
    const { turn } = this;
    const { version } = context;
    if (!this.isBusy(version) || OPERATOR_REQUESTS.has(name)) {
      return turn.answer(handle, fields, context, reply);
    }
    const occasion = { context, version, isTentative: true, rowsLeft: TENTATIVE_ROWS };
    const rollBack = turn.savepoint();
    try {
      const need = this.attempt(handle, fields, occasion, (...own) => turn.answer(...own, context, reply));
      if (need?.kind === "repair") turn.answer(failingWith(need.error), {}, context, reply);
      else if (need !== undefined) context.reject(builtInRejections.Overloaded.code);
    } finally {
      rollBack();
    }
  }

  /**
   * Calls a hook as `Turn.callUnchecked` does. The rows that it needs are migrated as part of its pending changes.
   *
   * @param defer runs a function when the product's command has ended
   * @throws Error if the hook can neither run nor wait
   */
  callHook(
    { name, handle, fields, mayReject, isAfter }: HookCall,
    context: Context,
    version: number,
    defer: (act: (context: Context) => void) => void,
  ): object | undefined {
    const { turn } = this;
    const canWait = mayReject || isAfter;
    const occasion = { context, version, isTentative: true, rowsLeft: canWait ? TENTATIVE_ROWS : Infinity };
    const rollBack = turn.savepoint();
    let answer: object | undefined;
    const call = (own: AnyHandler, given: object): void => {
      answer = turn.callUnchecked(own, given, context, version);
    };
    const isBehind = canWait && this.waiting.next !== undefined;
    const need = isBehind ? ITS_TURN : this.attempt(handle, fields, occasion, call);
    if (need === undefined) return answer;
    rollBack();
    turn.refusal = answer = undefined;
    if (need.kind === "repair" && !isAfter) throw need.error;
    // This shortens the wait. A query has no `writes`, and can change nothing.
    if (need.kind === "rows" && context.writes !== undefined) {
      defer((later) => {
        this.runner.meet(need, occasionOf(later));
        this.resumeWaiting(occasionOf(later));
      });
    }
    if (mayReject) {
      context.postpone?.();
      return new Refusal("Overloaded", undefined);
    }
    if (!isAfter) {
      // The product needs a result, such as a fee, now. The hook's changes wait like those of an after-hook.
      const lack = this.attempt(handle, fields, { ...occasion, isPreview: true }, call);
      rollBack();
      if (lack !== undefined) throw new Error("it needs a row whose migration cannot run within a command");
    }
    this.queue({ name, fields, ...callerOf(context) }, need, occasion);
    return answer;
  }

  private attempt(
    handle: AnyHandler,
    fields: object,
    occasion: Occasion,
    call: (handle: AnyHandler, fields: object) => void,
  ): Need | undefined {
    return this.runner.attempt(
      (guard) =>
        call(
          guard.around((own, context) => {
            guard.passBarriers();
            return handle(own, context);
          }),
          copyOfFields(fields),
        ),
      Infinity,
      occasion,
    );
  }

  /** A call that is not blocked waits for due rows or older calls, so the timer of the next slice is set. */
  private queue(call: WaitingCall, need: Need, occasion: Occasion): void {
    this.runner.update(() => this.waiting.add(call, need.kind === "repair"), occasion);
  }

  private resumeWaiting(occasion: Occasion): void {
    const { runner, waiting, turn } = this;
    for (let left = SLICE_CALLS; left > 0 && waiting.next !== undefined && runner.hasRoom(occasion); left--) {
      const call = waiting.at(waiting.next);
      runner.update(() => waiting.delete(call.place!), occasion);
      const handle = this.handlerOf(call.name);
      const need = this.attempt(
        (fields, context) => handle?.(fields, contextWith(context, callerOf(call))),
        call.fields,
        occasion,
        (...own) => turn.run(call.name, ...own, occasion.context, undefined),
      );
      if (need === undefined) continue;
      this.queue(call, need, occasion);
      if (need.kind !== "repair") return;
    }
  }

  /** Finds a hook, or the handler of an outcome, whose effect may have been renamed meanwhile. */
  private handlerOf(name: string): AnyHandler | undefined {
    const { declaration, numbers } = this.turn.model;
    const namesOf = (effect: string): string[] => [effect, ...(numbers.messages[effect]!.formerNames ?? [])];
    const [, effect] =
      Object.entries(declaration.effects ?? {}).find(([each]) =>
        namesOf(each).some((one) => `${one}Outcome` === name),
      ) ?? [];
    return effect?.handle ?? declaration.hooks?.[name];
  }
}

function occasionOf(context: Context, rowsLeft: number = ON_THE_SPOT_ROWS): Occasion {
  return { context, version: context.version, isTentative: false, rowsLeft };
}

type Caller = Pick<WaitingCall, "principalId" | "roles">;

const callerOf = ({ principalId, roles }: Caller): Caller => ({ principalId, roles });

const failingWith =
  (error: Error): AnyHandler =>
  () => {
    throw error;
  };
