import type { ContractMessages } from "../binding/contract-messages.ts";
import type { EventEncoder, ReplyEncoder, TimerEncoder } from "../../wire/codec/flyweights.ts";
import type { Context } from "../../context.ts";
import type { Contract } from "../../contract.ts";
import type { EffectKind } from "../effects/effect-kind.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { MessageBuffer } from "../../message-buffer.ts";
import { checkActive } from "./activation-checks.ts";
import type { AnyHandler } from "./any-declaration.ts";
import { Refusal } from "./declaration.ts";
import type { DeclaredState } from "./declared-state.ts";
import { EarlierLimits } from "./earlier-limits.ts";
import { refuseAsync } from "./refuse-async.ts";
import { TextSearch } from "./text-search.ts";
import { hashOf } from "./write-digests.ts";
import type { Person } from "../../values/personal.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Ends a handler that will be called again. `run` takes its changes back, and neither answers nor reports. */
export class Interruption extends Error {}

/**
 * Context of a declared service's handlers, and their transaction. Changes of the state, events and timers are pending until
 * `keep`, so that a rejection or an exception changes nothing. Each is checked before, so `keep` cannot fail.
 */
export class Turn {
  /** Active version of the service. */
  version = 0;
  /** Refusal that the running handler has made. */
  refusal: Refusal | undefined;
  readonly limits: EarlierLimits;
  /** True if the running handler has done something that cannot be taken back. */
  hasCommitted = false;
  /** Called before it does. It throws to prevent that. */
  beforeCommit: (() => void) | undefined = undefined;
  protected context!: Context;
  private readonly events = new Map<string, EventEncoder<Fields>>();
  private readonly timers = new Map<string, TimerEncoder<Fields>>();
  private readonly codes: Readonly<Record<string, number>>;
  /** Messages are encoded here first, so that a bad value leaves no half of a message in the outputs. */
  private readonly trial = new MessageBuffer();
  /** Functions that send the pending events and timers; only the first ones are in use. */
  private readonly waiting: ((context: Context) => void)[] = [];
  waitingCount = 0;
  private eventCount = 0;
  private timerCount = 0;
  /** Length of the longest pending event. */
  private eventBytes = 0;
  /** Events with lists, which a handler can change after `publish`. */
  private readonly withLists = new Set<string>();
  /** Functions that check the pending ones of them again. */
  private readonly lateChecks: (() => void)[] = [];
  /** Numbers of the pending effects. */
  private readonly starting = new Map<EffectKind, number>();

  /** @param failure rejection of a command whose handler throws; by default the cluster's COMMAND_FAILED */
  constructor(
    private readonly messages: ContractMessages<Contract>,
    readonly model: DeclaredState,
    private readonly failure?: string,
  ) {
    this.limits = new EarlierLimits(model.declaration, model.numbers);
    this.codes = messages.rejectionCodes();
    const { events, timers } = messages.contract;
    for (const [name, { fields }] of Object.entries(events)) {
      if (Object.values(fields).some(({ kind }) => kind === "group")) this.withLists.add(name);
      this.events.set(name, new (messages.encoder<EventEncoder<Fields>>(name))());
    }
    for (const name of Object.keys(timers)) {
      this.timers.set(name, new (messages.encoder<TimerEncoder<Fields>>(name))());
    }
  }

  get state(): object {
    return this.model.draft;
  }
  get now(): number {
    return this.context.now;
  }
  get position(): number {
    return this.context.position;
  }
  get principalId(): number {
    return this.context.principalId;
  }
  get roles(): number {
    return this.context.roles;
  }

  /** False in versions from before `Numbers.strictSince`, where a refusal counts only if a command returns it. */
  protected get isStrict(): boolean {
    return this.version >= (this.model.numbers.strictSince ?? Infinity);
  }

  readonly random = (bound: number): number => this.context.random(bound);
  readonly nextId = (): number => this.context.nextId();

  readonly reject = (name: string, value?: number): Refusal => {
    if (this.codes[name] === undefined) {
      throw new ContractError("OUT_OF_RANGE", "reject", name, "a declared rejection");
    }
    if (value !== undefined) checkInteger(`value of ${name}`, value, Number.MIN_SAFE_INTEGER);
    if (!this.isStrict) return (this.refusal = new Refusal(name, value));
    // oxlint-disable-next-line typescript/only-throw-error -- A rejection is an answer, and a stack trace would cost more than the command.
    throw (this.refusal ??= new Refusal(name, value));
  };

  readonly publish = (name: string, fields: Fields = {}): void => {
    const event = declared(this.events, "event", name);
    const values = { ...fields }; // The handler may change a row after it has passed it.
    this.tryEvent(event, values);
    if (this.withLists.size > 0 && this.withLists.has(name)) {
      this.lateChecks.push(() => this.tryEvent(event, values));
    }
    this.eventCount++;
    this.waiting[this.waitingCount++] = (context) => event.publish(context).set(values);
  };

  readonly schedule = (name: string, at: number, key: number, fields: Fields = {}): void => {
    const timer = declared(this.timers, "timer", name);
    checkInteger(`time of ${name}`, at, Number.MIN_SAFE_INTEGER);
    checkInteger(`key of ${name}`, key, 0);
    const values = { ...fields };
    timer.claim(this.trial, this.version).set(values);
    checkActive(name, values, this.version, this.model.declaration, this.model.numbers);
    this.timerCount++;
    this.waiting[this.waitingCount++] = (context) => {
      timer.schedule(context, at, key).set(values);
      this.addMessage(name, hashOf(Math.max(at, context.now), hashOf(key)), values, context);
    };
  };

  readonly cancel = (name: string, key: number): void => {
    const timer = declared(this.timers, "timer", name);
    if (!Number.isSafeInteger(key) || key < 0) return; // No timer has such a key.
    this.waiting[this.waitingCount++] = (context) => {
      timer.cancel(context, key);
      this.addMessage(name, hashOf(key), {}, context);
    };
  };

  readonly start = (name: string, fields: Fields = {}): void => {
    const kind = declared(this.messages.effectKinds, "effect", name);
    const start = kind.prepare(this.context, fields);
    checkActive(name, fields, this.version, this.model.declaration, this.model.numbers);
    const values = copyOf(fields);
    this.waiting[this.waitingCount++] = (context) => {
      const effectId = start(context);
      if (effectId !== 0) this.addMessage(name, hashOf(effectId), values, context);
    };
    this.starting.set(kind, (this.starting.get(kind) ?? 0) + 1);
  };

  readonly erase = (person: Person): void => {
    const copy = typeof person === "string" ? person : { ...person };
    this.waiting[this.waitingCount++] = (context) => context.erase?.(copy);
  };

  /** Returns a refusal if the pending effects do not fit into their queues. */
  overload(): Refusal | undefined {
    if (this.starting.size === 0) return undefined;
    const [full] = [...this.starting].find(([kind, count]) => !kind.hasRoom(this.context, count)) ?? [];
    return full && new Refusal("Overloaded", this.context.effects!.countOf(full));
  }

  codeOf({ name }: Pick<Refusal, "name">): number {
    return this.codes[name]!;
  }

  /** Runs the handler of a command or timer. An exception fails only this one, and is logged. @param reply undefined for a timer */
  run(
    name: string,
    handle: AnyHandler,
    fields: object,
    context: Context,
    reply: ReplyEncoder<Fields> | undefined,
  ): void {
    let answer: object | undefined;
    try {
      answer = this.call(handle, fields, context, context.version);
      refuseAsync(answer, "a handler");
      if (reply !== undefined && !(answer instanceof Refusal)) answer = this.overload() ?? answer;
      if (reply !== undefined && !(answer instanceof Refusal)) {
        this.limits.check(reply, answer, context.version);
        reply.claim(this.trial, context.version).set((answer ?? {}) as Fields);
        context.checkRoom?.(0, 0, this.trial.length, 0);
      }
    } catch (error) {
      this.drop();
      if (error instanceof Interruption) return;
      return this.fail(error, name, context, reply !== undefined);
    }
    if (answer instanceof Refusal) {
      this.drop();
      if (reply !== undefined) this.refuse(answer, name, context);
    } else {
      reply?.reply(context).set((answer ?? {}) as Fields);
      this.keep(context);
    }
  }

  /** Runs the handler of a query. */
  answer(handle: AnyHandler, fields: object, context: Context, reply: ReplyEncoder<Fields>): void {
    const { now, version, principalId, roles } = context;
    this.version = version;
    const answer = this.model.read((state) =>
      this.invoke(handle, fields, { state, now, version, principalId, roles, reject: this.reject }),
    );
    refuseAsync(answer, "a handler");
    if (answer instanceof TextSearch) return; // A later slice replies.
    if (answer instanceof Refusal) return context.reject(this.codeOf(answer), answer.value);
    this.limits.check(reply, answer, version);
    reply.reply(context).set((answer ?? {}) as Fields);
  }

  /** Calls a handler, whose changes are then pending. @throws its exception, or ContractError for a bad value */
  call(handle: AnyHandler, fields: object, context: Context, version: number): object | undefined {
    const answer = this.callUnchecked(handle, fields, context, version);
    if (!(answer instanceof Refusal)) this.check();
    return answer;
  }

  /** Calls a handler as `call` does. Its changes must be checked before they are kept. */
  callUnchecked(handle: AnyHandler, fields: object, context: Context, version: number): object | undefined {
    this.context = context;
    this.version = this.model.version = version;
    notedWritesOf(context)?.services.add(this.model.declaration.name);
    return this.invoke(handle, fields, this);
  }

  /** Checks the pending changes. @throws ContractError for a bad value */
  check(): void {
    this.model.check(this.version);
    if (this.waitingCount === 0) return;
    for (const check of this.lateChecks) check();
    this.context.checkRoom?.(this.eventCount, this.timerCount, 0, this.eventBytes);
  }

  /** @param context that of this service */
  readonly keep = (context: Context): void => {
    this.sendWaiting(context);
    this.model.addChanges(notedWritesOf(context));
    this.model.keep();
  };

  drop(): void {
    if (this.waitingCount > 0) this.clearWaiting();
    this.model.drop();
  }

  /** Returns a function that takes back the changes after this call. Neither may happen within a handler. */
  savepoint(): () => void {
    const { waitingCount, eventCount, timerCount, eventBytes } = this;
    const [lateChecks, starting] = [[...this.lateChecks], [...this.starting]];
    const rollBack = this.model.savepoint();
    return () => {
      rollBack();
      this.clearWaiting();
      Object.assign(this, { waitingCount, eventCount, timerCount, eventBytes });
      this.lateChecks.push(...lateChecks);
      for (const [kind, count] of starting) this.starting.set(kind, count);
    };
  }

  /** Keeps the checked changes of a handler that goes on. */
  protected checkpoint(): void {
    this.sendWaiting(this.context);
    this.model.addChanges(notedWritesOf(this.context));
    this.model.checkpoint();
  }

  protected refuse(refusal: Refusal, _name: string, context: Context): void {
    context.reject(this.codeOf(refusal), refusal.value);
  }

  protected fail(error: unknown, name: string, context: Context, hasCaller: boolean): void {
    if (this.failure === undefined && context.fail === undefined) throw error;
    context.report?.(error, `${name} of ${this.messages.contract.name}`, hasCaller);
    if (!hasCaller) return;
    return this.failure === undefined ? context.fail!() : context.reject(this.codes[this.failure]!);
  }

  /** Returns the handler's first refusal, even if the handler has caught it and has gone on. */
  private invoke(handle: AnyHandler, fields: object, context: object): object | undefined {
    this.refusal = undefined;
    if (!this.isStrict) return handle(fields, context);
    try {
      const answer = handle(fields, context);
      return answer instanceof Promise ? answer : (this.refusal ?? answer);
    } catch (error) {
      if (this.refusal === undefined) throw error;
      return this.refusal;
    }
  }

  /** Adds a timer or effect to the digests. One whose present form is not active yet had other digests. */
  private addMessage(name: string, key: number, values: Fields, { writes }: Context): void {
    const { numbers, messageDigests } = this.model;
    if (writes === undefined || this.version < (numbers.messages[name]!.since ?? 0)) return;
    messageDigests.get(name)!.add(writes, key, undefined, values);
  }

  private sendWaiting(context: Context): void {
    const count = this.waitingCount;
    if (count > 0) this.clearWaiting();
    for (let at = 0; at < count; at++) this.waiting[at]!(context);
  }

  private clearWaiting(): void {
    this.waitingCount = this.eventCount = this.timerCount = this.eventBytes = 0;
    if (this.starting.size > 0) this.starting.clear();
    if (this.lateChecks.length > 0) this.lateChecks.length = 0;
  }

  private tryEvent(event: EventEncoder<Fields>, values: Fields): void {
    this.limits.check(event, values, this.version);
    event.claim(this.trial, this.version).set(values);
    this.eventBytes = Math.max(this.eventBytes, this.trial.length);
  }
}

/** A product may call a hook with a context of its own, as for the two sides of a quote. */
function notedWritesOf(context: Context): Context["writes"] {
  return context.writes ?? context.local?.writes;
}

/** Copies checked fields with their lists, which the handler may change later. */
function copyOf(fields: Fields): Fields {
  const copy = { ...fields };
  for (const name of Object.keys(copy)) {
    if (Array.isArray(copy[name])) copy[name] = (copy[name] as Fields[]).map(copyOf);
  }
  return copy;
}

function declared<Encoder>(encoders: ReadonlyMap<string, Encoder>, kind: string, name: string): Encoder {
  const encoder = encoders.get(name);
  if (encoder === undefined) throw new ContractError("OUT_OF_RANGE", kind, name, `a declared ${kind}`);
  return encoder;
}

function checkInteger(path: string, value: number, min: number): void {
  if (Number.isSafeInteger(value) && value >= min) return;
  throw new ContractError("OUT_OF_RANGE", path, value, min === 0 ? "an integer from 0" : "an integer");
}
