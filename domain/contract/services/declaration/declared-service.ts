import type { ContractMessages } from "../binding/contract-messages.ts";
import { serviceMaker } from "../binding/contract-service.ts";
import type { Decoder, ReplyEncoder, TimerDecoder } from "../../wire/codec/flyweights.ts";
import type { Context, Service } from "../../context.ts";
import { builtInRejections, type Contract, resultNameOf } from "../../contract.ts";
import type { Lifecycle } from "../../service.ts";
import { hasValue, laterValuesOf } from "./activation-checks.ts";
import type { AnyDeclaration } from "./any-declaration.ts";
import { replyNameOf } from "./declared-messages.ts";
import { DeclaredState } from "./declared-state.ts";
import { type FormerReader, formerMessages } from "./former-messages.ts";
import { type MigratingTurn, migratingTurn } from "./migrating-turn.ts";
import { MIGRATION_TIMER } from "./migration-progress.ts";
import type { Numbers } from "./numbers.ts";
import { answerQuery } from "./query-handler.ts";
import { fieldsReader } from "./row-functions.ts";
import { Turn } from "./turn.ts";

type Fields = Readonly<Record<string, unknown>>;
type Runner = Pick<MigratingTurn, "run" | "answer">;
type Handler = (message: Decoder<Fields>, context: Context) => void;

/** Makes a new, empty service of a declaration. */
export function declaredService(
  declaration: AnyDeclaration,
  numbers: Numbers,
  messages: ContractMessages<Contract>,
  turn: Turn = new Turn(messages, new DeclaredState(declaration, numbers)),
  migrating: MigratingTurn | undefined = migratingTurn(turn),
): Service {
  const runner: Runner = migrating ?? turn;
  const { commands = {}, queries = {}, timers = {} } = declaration;
  const state = turn.model;
  const handlers: Record<string, Handler> = {};
  for (const [name, { fields, handle }] of Object.entries(commands)) {
    const reply = new (messages.encoder<ReplyEncoder<Fields>>(replyNameOf(name)))();
    const read = fieldsReader(fields);
    handlers[`on${name}`] = (message, context) => runner.run(name, handle, read(message), context, reply);
  }
  for (const [name, { fields, handle }] of Object.entries(timers)) {
    const read = fieldsReader(fields);
    handlers[`on${name}`] = (message, context) => {
      const { key } = message as TimerDecoder<Fields>;
      runner.run(name, handle, { ...read(message), key }, context, undefined);
    };
  }
  for (const [name, { fields, handle }] of Object.entries(queries)) {
    const reply = new (messages.encoder<ReplyEncoder<Fields>>(replyNameOf(name)))();
    const read = fieldsReader(fields);
    const path = `${declaration.name}.${name}`;
    handlers[`on${name}`] = (message, context) => {
      const given = read(message);
      answerQuery(path, numbers.queryRowsMax ?? Infinity, handle, context, (slice) =>
        runner.answer(slice, given, context, reply, name),
      );
    };
  }
  const former = formerMessages(declaration, numbers);
  for (const [name, { handle = () => undefined }] of Object.entries(declaration.effects ?? {})) {
    messages.effectKinds.get(name)!.narrowerIn = (version) => turn.limits.effectIn(name, version);
    const outcomeName = `${name}Outcome`;
    handlers[`on${outcomeName}`] = (outcome, context) =>
      runner.run(outcomeName, handle, outcome, context, undefined);
    for (const { id, name: message, read } of former) {
      if (message === name || message === resultNameOf(name)) {
        messages.effectKinds.get(name)!.formerReaders.set(id, read);
      }
    }
  }
  if (migrating) handlers[`on${MIGRATION_TIMER}`] = (_, context) => migrating.runSlice(context);
  const lifecycle: Lifecycle = {
    onVersionActivated: (context) => migrating?.onVersionActivated(context),
    takeSnapshot: (writer, version) => state.takeSnapshot(writer, version),
    loadSnapshot: (reader, version) => state.loadSnapshot(reader, version),
    copyState: (copy) => state.copyState(copy),
    adoptState: (copied) => state.adoptState(copied),
    beforeEncryption: (entered) => state.read((tables) => declaration.beforeEncryption?.(entered, tables)),
  };
  const service = serviceMaker<Lifecycle>(messages)({ ...handlers, ...lifecycle });
  service.writtenParts = state.writtenParts;
  service.stateDigest = () => state.digest;
  service.forgetDropped = () => state.forgetDropped();
  service.buildIndexes = () => state.buildIndexes();
  refuseLaterValues(service, { declaration, messages, turn });
  return readingFormer(service, former, { declaration, messages, turn }, runner);
}

interface Present {
  readonly declaration: AnyDeclaration;
  readonly messages: ContractMessages<Contract>;
  readonly turn: Turn;
}

/** Refuses an enum's new values, and those that need a wider field, until their version is active: the previous build cannot apply them. */
function refuseLaterValues(service: Service, { declaration, messages, turn }: Present): void {
  const laterValues = laterValuesOf(declaration, turn.model.numbers);
  if (laterValues.length === 0 && turn.limits.isEmpty) return;
  const validate = service.validate.bind(service);
  const commands = new Map(
    Object.entries(messages.contract.commands).map(([name, { id, fields }]) => [
      id,
      { fields, codec: messages.codec(name) },
    ]),
  );
  service.validate = (view, offset, length, version = Infinity) => {
    const fault = validate(view, offset, length) ?? turn.limits.requestFault(view, offset, length, version);
    const command = fault === undefined ? commands.get(view.getUint16(offset + 2, true)) : undefined;
    if (command === undefined) return fault;
    const early = laterValues.find(
      (later) =>
        later.since > version &&
        hasValue(command.fields, command.codec.decode(view, offset) as Fields, later),
    );
    return (
      early &&
      `${early.type}.${early.name} is accepted once version ${early.since} of ${service.name} is activated`
    );
  };
}

/** Lets the service handle commands and timers of earlier versions from its log. */
function readingFormer(
  service: Service,
  former: readonly FormerReader[],
  { declaration, messages }: Present,
  runner: Runner,
): Service {
  if (former.length === 0) return service;
  const { commands = {}, timers = {} } = declaration;
  const readers = new Map(former.map((reader) => [reader.id, reader]));
  const onCommand = service.onCommand.bind(service);
  const onTimer = service.onTimer.bind(service);
  const replies = new Map<string, ReplyEncoder<Fields>>();
  return Object.assign(service, {
    onCommand(view, offset, length, context) {
      const reader = readers.get(view.getUint16(offset + 2, true));
      const command = reader && commands[reader.name];
      if (command === undefined) return onCommand(view, offset, length, context);
      const { name, read } = reader!;
      const { roles = 0, handle } = command;
      if (roles !== 0 && (context.roles & roles) === 0) {
        return context.reject(builtInRejections.Forbidden.code);
      }
      const reply = replies.get(name) ?? new (messages.encoder<ReplyEncoder<Fields>>(replyNameOf(name)))();
      replies.set(name, reply);
      runner.run(name, handle, read(view, offset), context, reply);
    },
    onTimer(kind, key, payload, context) {
      const reader = readers.get(kind);
      if (reader === undefined) return onTimer(kind, key, payload, context);
      const timer = timers[reader.name]; // `undefined` if the declaration no longer has the timer.
      if (timer !== undefined) {
        runner.run(reader.name, timer.handle, { ...reader.read(payload, 0), key }, context, undefined);
      }
    },
  } satisfies Partial<Service>);
}
