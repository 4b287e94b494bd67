import type { ContractMessages } from "../binding/contract-messages.ts";
import type { EventEncoder, ReplyEncoder, TimerEncoder } from "../../wire/codec/flyweights.ts";
import type { Context } from "../../context.ts";
import type { Contract } from "../../contract.ts";
import type { EffectKind } from "../effects/effect-kind.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { MessageBuffer } from "../../message-buffer.ts";
import type { AnyHandler } from "./any-declaration.ts";
import { Refusal } from "./declaration.ts";
import type { DeclaredState } from "./declared-state.ts";
import { refuseAsync } from "./refuse-async.ts";
import type { Person } from "../../values/personal.ts";

type Fields = Readonly<Record<string, unknown>>;

/**
 * Context of a declared service's handlers, and their transaction. Changes of the state, events and timers are pending until
 * `keep`, so that a rejection or an exception changes nothing. Each is checked before, so `keep` cannot fail.
 */
export class Turn {
  /** Active version of the service. */
  version = 0;
  /** Last refusal that the running handler has made. */
  refusal: Refusal | undefined;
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

  readonly random = (bound: number): number => this.context.random(bound);
  readonly nextId = (): number => this.context.nextId();

  readonly reject = (name: string, value?: number): Refusal => {
    if (this.codes[name] === undefined) {
      throw new ContractError("OUT_OF_RANGE", "reject", name, "a declared rejection");
    }
    if (value !== undefined) checkInteger(`value of ${name}`, value, Number.MIN_SAFE_INTEGER);
    this.refusal = new Refusal(name, value);
    return this.refusal;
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
    this.model.filledMessages.note(name, values);
    this.timerCount++;
    this.waiting[this.waitingCount++] = (context) => timer.schedule(context, at, key).set(values);
  };

  readonly cancel = (name: string, key: number): void => {
    const timer = declared(this.timers, "timer", name);
    if (!Number.isSafeInteger(key) || key < 0) return; // No timer has such a key.
    this.waiting[this.waitingCount++] = (context) => timer.cancel(context, key);
  };

  readonly start = (name: string, fields: Fields = {}): void => {
    const kind = declared(this.messages.effectKinds, "effect", name);
    this.waiting[this.waitingCount++] = kind.prepare(this.context, fields);
    this.model.filledMessages.note(name, fields);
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
      this.model.filledMessages.note(name, fields);
      answer = this.call(handle, fields, context, context.version);
      refuseAsync(answer, "a handler");
      if (reply !== undefined && !(answer instanceof Refusal)) answer = this.overload() ?? answer;
      if (reply !== undefined && !(answer instanceof Refusal)) {
        reply.claim(this.trial, context.version).set((answer ?? {}) as Fields);
        context.checkRoom?.(0, 0, this.trial.length, 0);
      }
    } catch (error) {
      this.drop();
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
    const answer = this.model.read((state) =>
      handle(fields, { state, now, version, principalId, roles, reject: this.reject }),
    );
    if (answer instanceof Refusal) context.reject(this.codeOf(answer), answer.value);
    else reply.reply(context).set((answer ?? {}) as Fields);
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
    this.version = version;
    this.refusal = undefined;
    return handle(fields, this);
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
    this.model.keep();
  };

  drop(): void {
    if (this.waitingCount > 0) this.clearWaiting();
    this.model.drop();
  }

  /** Keeps the checked changes of a handler that goes on. */
  protected checkpoint(): void {
    this.sendWaiting(this.context);
    this.model.checkpoint();
  }

  protected refuse(refusal: Refusal, _name: string, context: Context): void {
    context.reject(this.codeOf(refusal), refusal.value);
  }

  protected fail(error: unknown, name: string, context: Context, hasCaller: boolean): void {
    if (this.failure === undefined && context.fail === undefined) throw error;
    context.report?.(error, `${name} of ${this.messages.contract.name}`);
    if (!hasCaller) return;
    return this.failure === undefined ? context.fail!() : context.reject(this.codes[this.failure]!);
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
    event.claim(this.trial, this.version).set(values);
    this.eventBytes = Math.max(this.eventBytes, this.trial.length);
  }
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
