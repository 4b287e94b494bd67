import type {
  ArrayCopier,
  Bound,
  CallOutcome,
  Context,
  Service,
  StateReader,
  StateWriter,
} from "../../context.ts";
import type { CalledContract, CommandDefinition, Contract, QueryDefinition } from "../../contract.ts";
import { builtInRejections } from "../../contract.ts";
import type { EffectKind } from "../effects/effect-kind.ts";
import type { EncodedOutcome } from "../effects/effect-types.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { embeddedRejectionTest } from "../../errors/embedded-rejections.ts";
import type { ServiceMaker } from "../../contract-types.ts";
import type { Handled, Lifecycle } from "../../service.ts";
import { ContractMessages } from "./contract-messages.ts";
import type { Decoder, TimerDecoder } from "../../wire/codec/flyweights.ts";
import { messageText } from "../../wire/codec/message-json.ts";
import type { OutcomeValidator } from "./service-binding.ts";
import { OutcomeDecoders, outcomeDispatcher, outcomeValidator } from "./service-binding.ts";
import type { Validator } from "../../wire/codec/validator.ts";

/**
 * Makes the function that builds a service from an object with the handlers of its contract.
 *
 * @throws ContractError from that function if a message has no handler, or several
 */
export function serviceMaker<Handlers extends Lifecycle>(messages: ContractMessages): ServiceMaker<Handlers> {
  return (handlers) => new ContractService(messages, handlers);
}

/** Handler of one message, and the object that has it. */
interface Handler<Message> {
  readonly owner: object;
  readonly handle: (message: Message, context: Context) => Handled;
}

interface Request extends Handler<Decoder<object>> {
  /** One decoder for all messages of the kind. */
  readonly decoder: Decoder<object>;
  /** Bits of `Role`; the caller needs one of them. 0 allows every caller. */
  readonly roles: number;
  /** First version of the service that knows the message; 0 for those of version 1. */
  readonly since: number;
}

interface Timer extends Handler<TimerDecoder<object>> {
  readonly decoder: TimerDecoder<object>;
}

/** A service that this one calls. */
interface Called {
  readonly dispatch: (outcome: CallOutcome, context: Context) => Handled;
  readonly validate: OutcomeValidator;
}

/** Calls the handlers of messages, timers and outcomes. */
class ContractService implements Service {
  readonly name: string;
  readonly schemaId: number;
  readonly validate: Validator;
  readonly calls: readonly number[];
  private readonly contract: Contract;
  private readonly handlers: Lifecycle;
  readonly sharesSince: number | undefined;
  readonly idempotencyRate: Service["idempotencyRate"];
  readonly readAhead: Service["readAhead"];
  readonly beforeEncryption: Service["beforeEncryption"];
  readonly riskReducing: ReadonlySet<number>;
  readonly mayRejectInPart: Service["mayRejectInPart"];
  /** All objects with handlers; the first is `handlers`. */
  private readonly parts: readonly Partial<Lifecycle>[];
  /** Commands by template id. */
  private readonly commands: readonly (Request | undefined)[];
  /** Queries by template id. */
  private readonly queries: readonly (Request | undefined)[];
  private readonly timers: ReadonlyMap<number, Timer>;
  private readonly called: ReadonlyMap<number, Called>;
  readonly effectKinds: ReadonlyMap<string, EffectKind>;
  /** Handlers of outcomes, by the name of the effect. */
  private readonly effects: ReadonlyMap<string, Handler<object>>;

  constructor(messages: ContractMessages, handlers: Lifecycle) {
    const { name, schemaId, commands, queries, timers, calls } = messages.contract;
    this.contract = messages.contract;
    this.name = name;
    this.schemaId = schemaId;
    this.validate = messages.requestValidator();
    this.handlers = handlers;
    this.sharesSince = handlers.sharesSince;
    this.idempotencyRate = handlers.idempotencyRate?.bind(handlers);
    this.readAhead = handlers.readAhead?.bind(handlers);
    this.beforeEncryption = handlers.beforeEncryption?.bind(handlers);
    this.riskReducing = new Set(
      Object.values(commands).flatMap(({ id, reducesRisk }) => (reducesRisk ? id : [])),
    );
    this.mayRejectInPart = rejectionTests.getOrInsertComputed(messages.contract, embeddedRejectionTest);
    const parts = [handlers, ...(handlers.handledBy ?? [])];
    this.parts = parts;
    const owners = ownersOf(parts);
    this.commands = requestsOf(messages, commands, owners);
    this.queries = requestsOf(messages, queries, owners);
    this.timers = new Map(
      Object.entries(timers).map(([timer, { id }]) => {
        const decoder = new (messages.decoder<TimerDecoder<object>>(timer))();
        return [id, { decoder, ...handlerOf<TimerDecoder<object>>(owners, timer) }];
      }),
    );
    this.called = new Map(calls.map((called) => [called.contract.schemaId, calledService(called, owners)]));
    this.calls = [...this.called.keys()];
    this.effectKinds = new Map(Array.from(messages.effectKinds.values(), (kind) => [kind.name, kind]));
    this.effects = new Map(
      Array.from(messages.effectKinds, ([effect, kind]) => [
        kind.name,
        handlerOf(owners, `${effect}Outcome`),
      ]),
    );
  }

  onCommand(view: DataView, offset: number, _length: number, context: Context): void {
    this.dispatch(this.commands, view, offset, context);
  }

  onQuery(view: DataView, offset: number, _length: number, context: Context): void {
    this.dispatch(this.queries, view, offset, context);
  }

  /**
   * Calls the handler of a well-formed message if the version and the caller's roles allow it. Hot path: no
   * allocation.
   */
  private dispatch(
    requests: readonly (Request | undefined)[],
    view: DataView,
    offset: number,
    context: Context,
  ): void {
    const request = requests[view.getUint16(offset + 2, true)];
    if (request === undefined || context.version < request.since) {
      return context.reject(builtInRejections.Unsupported.code);
    }
    const { decoder, handle, owner, roles } = request;
    if (roles !== 0 && (context.roles & roles) === 0) {
      return context.reject(builtInRejections.Forbidden.code);
    }
    handle.call(owner, decoder.wrap(view, offset), context);
  }

  onTimer(kind: number, key: number, payload: DataView, context: Context): void {
    const timer = this.timers.get(kind);
    if (timer === undefined) {
      throw new ContractError("OUT_OF_RANGE", "timer", kind, `the id of a timer of ${this.name}`);
    }
    const { decoder, handle, owner } = timer;
    decoder.wrap(payload, 0);
    decoder.key = key;
    handle.call(owner, decoder, context);
  }

  onOutcome(outcome: CallOutcome, context: Context): void {
    this.called.get(outcome.schemaId)?.dispatch(outcome, context);
  }

  onEffect(outcome: EncodedOutcome, context: Context): void {
    const kind = this.effectKinds.get(outcome.name);
    if (kind === undefined) return; // An operator has abandoned an effect that the service no longer has.
    const { owner, handle } = this.effects.get(outcome.name)!;
    handle.call(owner, kind.decodeOutcome(outcome), context);
  }

  validateOutcome(
    schemaId: number,
    templateId: number,
    view: DataView,
    offset: number,
    length: number,
  ): string | undefined {
    const called = this.called.get(schemaId);
    if (called === undefined) return `${this.name} calls no service with schema id ${schemaId}`;
    return called.validate(templateId, view, offset, length);
  }

  describe(view: DataView, offset: number): string {
    const templateId = view.getUint16(offset + 2, true);
    const known = Object.entries(this.contract.commands).find(([, { id }]) => id === templateId);
    if (known === undefined) return `${this.name}, template ${templateId}`;
    const [name, { fields }] = known;
    return `${this.name}.${name} ${messageText(this.contract, name, fields)(view, offset)}`;
  }

  nameOf(templateId: number): string | undefined {
    const { commands, queries } = this.contract;
    return Object.entries({ ...commands, ...queries }).find(([, { id }]) => id === templateId)?.[0];
  }

  onSessionOpened(context: Context): void {
    for (const part of this.parts) part.onSessionOpened?.(context);
  }

  onSessionClosed(context: Context): void {
    for (const part of this.parts) part.onSessionClosed?.(context);
  }

  onVersionActivated(context: Context): void {
    for (const part of this.parts) part.onVersionActivated?.(context);
  }

  onRestored(context: Context): void {
    for (const part of this.parts) part.onRestored?.(context);
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    this.handlers.takeSnapshot(writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    this.handlers.loadSnapshot(reader, version);
  }

  copyState(copy: ArrayCopier): unknown {
    return this.handlers.copyState?.(copy);
  }

  adoptState(copied: unknown): void {
    this.handlers.adoptState?.(copied);
  }

  violations(): readonly string[] {
    return this.handlers.violations?.() ?? [];
  }

  bounds(): readonly Bound[] {
    return this.handlers.bounds?.() ?? [];
  }
}

function requestsOf(
  messages: ContractMessages,
  definitions: Readonly<Record<string, CommandDefinition | QueryDefinition>>,
  owners: Owners,
): readonly (Request | undefined)[] {
  const requests: Request[] = [];
  for (const [name, definition] of Object.entries(definitions)) {
    const { id, roles = 0, since = 0 } = definition;
    const { starts = [] } = definition as CommandDefinition;
    const kinds = starts.map((effect) => messages.effectKinds.get(effect)!);
    const handler = withRoomFor(kinds, handlerOf<Decoder<object>>(owners, name));
    const decoder = new (messages.decoder<Decoder<object>>(name))();
    // Requests of the first version exist in every version.
    requests[id] = { decoder, ...handler, roles, since: since <= 1 ? 0 : since };
  }
  return requests;
}

/** Rejects a command, before its handler changes anything, while the queue of an effect that it starts is full. */
function withRoomFor<Message>(kinds: readonly EffectKind[], handler: Handler<Message>): Handler<Message> {
  if (kinds.length === 0) return handler;
  const { owner, handle } = handler;
  return {
    owner,
    handle(message, context) {
      const full = kinds.find((kind) => !kind.hasRoom(context));
      if (full === undefined) return handle.call(owner, message, context);
      context.reject(builtInRejections.Overloaded.code, context.effects!.countOf(full));
    },
  };
}

/** Objects by the names of their members. */
type Owners = ReadonlyMap<string, ReadonlySet<object>>;

/** Lists each part's members once, because asking every part for every message takes most of the time to make a service. */
function ownersOf(parts: readonly object[]): Owners {
  const owners = new Map<string, Set<object>>();
  for (const part of parts) {
    for (
      let level = part;
      level !== null && level !== Object.prototype;
      level = Object.getPrototypeOf(level)
    ) {
      for (const name of Object.getOwnPropertyNames(level)) {
        if (name.startsWith("on")) owners.getOrInsertComputed(name, () => new Set()).add(part);
      }
    }
  }
  return owners;
}

const HANDLER = "one object that has it";

/** Finds the object that handles a message. @throws ContractError if no object does, or several do */
function handlerOf<Message>(byMethod: Owners, message: string): Handler<Message> {
  const method = `on${message}`;
  const all = [...(byMethod.get(method) ?? [])] as readonly Readonly<
    Record<string, Handler<Message>["handle"] | undefined>
  >[];
  const owners = all.filter((part) => part[method] !== undefined);
  const [owner] = owners;
  if (owner === undefined) throw new ContractError("MISSING_FIELD", method, undefined, HANDLER);
  if (owners.length > 1) {
    const names = owners.map((part) => part.constructor.name).join(" and ");
    throw new ContractError("BAD_CONTRACT", method, `in ${names}`, HANDLER);
  }
  return { owner, handle: owner[method]! };
}

/** All instances of a service share its test. */
const rejectionTests = new WeakMap<Contract, Service["mayRejectInPart"]>();

/** Codecs of called contracts. All instances of a service share them, because making them takes milliseconds. */
const calledMessages = new WeakMap<Contract, ContractMessages>();

function calledService(
  { contract, commands = Object.keys(contract.commands) }: CalledContract,
  owners: Owners,
): Called {
  const messages = calledMessages.get(contract) ?? new ContractMessages(contract);
  calledMessages.set(contract, messages);
  const decoders = new OutcomeDecoders(messages);
  const dispatch = outcomeDispatcher<object>(messages);
  const handlers = Object.fromEntries(
    commands.map((name) => {
      const { owner, handle } = handlerOf(owners, `${name}Outcome`);
      return [`on${name}Outcome`, handle.bind(owner)];
    }),
  );
  return {
    dispatch: (outcome, context) => dispatch(handlers, decoders, outcome, context),
    validate: outcomeValidator(messages),
  };
}
