import { type Caller, type Context, Role } from "../../context.ts";
import { builtInRejections, type Contract, REJECTED_TEMPLATE_ID } from "../../contract.ts";
import type { ReplyEncoder } from "../../wire/codec/flyweights.ts";
import type { ContractMessages } from "../binding/contract-messages.ts";
import { NotActiveError } from "../declaration/activation-checks.ts";
import type { AnyHandler } from "../declaration/any-declaration.ts";
import { Refusal } from "../declaration/declaration.ts";
import { DeclaredState } from "../declaration/declared-state.ts";
import type { Numbers } from "../declaration/numbers.ts";
import { Turn } from "../declaration/turn.ts";
import { CustomFieldRenames } from "./custom-field-renames.ts";
import type { AnyExtension } from "./extension-declaration.ts";
import { failureOf, incompletionOf, principalOf } from "./extension-numbers.ts";
import type { Extensions } from "./extensions.ts";
import type { ProductRejection, ProductRequest } from "./product-requests.ts";

/** Generations of after-hooks that may `commit`: an order's trade calls a hook, whose order trades, and so on. */
export const GENERATIONS_MAX = 8;
/**
 * Steps of a position from which `commit` and `send` are rejected. A position has 65,536: the first leaves room for the
 * largest command of a product, and the second for the client's command after the timers.
 */
const [COMMIT_STEPS_MAX, SEND_STEPS_MAX] = [16_384, 49_152];

type Reply = ReplyEncoder<Readonly<Record<string, unknown>>>;
type Otherwise = (rejection: ProductRejection) => unknown;
type Requester = (path: string, fields: object, otherwise?: Otherwise) => unknown;
/** A reply, or the number and value of a rejection. */
type Answer = { readonly reply: object } | { readonly code: number; readonly value?: number };

/**
 * Transaction of an extension, which also spans its requests to the product.
 *
 * Invariants:
 * - A command takes effect at once, so the handler reads its own writes. Until a commit, all of them can be undone: the
 *   product notes how, and their events are cut off the output.
 * - A trade or a sale reaches too far to be undone, so it is a commit point. The extension's changes are checked before it
 *   and kept with it: neither stands without the other.
 * - A rejection means that nothing has changed. After a commit, the caller gets NAME_INCOMPLETE in its place.
 * - The product is never entered in the middle of a command, except by the queries that it lists as safe.
 */
export class ActingTurn extends Turn {
  readonly self: number;
  readonly renames: CustomFieldRenames;
  private readonly caller: Caller;
  /** Unless it is "hook", no command of the product is under way. */
  private place: "handler" | "query" | "hook" = "hook";
  private exemptAccountId: number | undefined;
  /** Functions that undo the commands since the last commit, the oldest first. */
  private readonly undos: (() => void)[] = [];

  constructor(
    private readonly declaration: AnyExtension,
    private readonly numbers: Numbers,
    messages: ContractMessages<Contract>,
    private readonly extensions: Extensions,
  ) {
    super(messages, new DeclaredState(declaration, numbers), failureOf(declaration));
    this.renames = new CustomFieldRenames(numbers.customFields);
    this.self = principalOf(numbers);
    this.caller = { principalId: this.self, roles: Role.Operator };
  }

  readonly ask: Requester = (path, fields, otherwise) => {
    const request = this.requestOf(path, "query");
    if (this.place === "hook" && !request.isSafeInHooks) {
      throw new TypeError(`${path} cannot be asked in the middle of a command: ask it in an after-hook`);
    }
    const answer = this.unsupported(request) ?? this.exchange("query", request, fields);
    return this.outcomeOf(answer, path, request, otherwise);
  };

  readonly send: Requester = (path, fields, otherwise) => {
    const request = this.requestOf(path, "command");
    if (request.definition.reversible !== true) {
      throw new TypeError(`${path} cannot be undone: use commit instead of send`);
    }
    if (this.undos.length === 0) this.undos.push(this.context.local!.markEvents());
    const answer =
      this.unsupported(request) ??
      this.overloaded(SEND_STEPS_MAX) ??
      this.exchange("execute", request, fields, this.undos);
    return this.outcomeOf(answer, path, request, otherwise);
  };

  readonly commit: Requester = (path, fields, otherwise) => {
    const request = this.requestOf(path, "command");
    this.beforeCommit?.();
    if (this.context.local!.depth > GENERATIONS_MAX) {
      throw new RangeError(`hooks have caused each other ${GENERATIONS_MAX} times: use a timer to go on`);
    }
    this.check();
    const answer =
      this.unsupported(request) ??
      this.overloaded(this.overload() === undefined ? COMMIT_STEPS_MAX : 0) ??
      this.exchange("execute", request, fields);
    if ("reply" in answer) {
      this.undos.length = 0;
      this.hasCommitted = true;
      this.checkpoint();
    }
    return this.outcomeOf(answer, path, request, otherwise);
  };

  readonly despiteBlocks = <Result>(accountId: number, act: () => Result): Result => {
    const { exemptAccountId } = this;
    this.exemptAccountId = accountId;
    try {
      return act();
    } finally {
      this.exemptAccountId = exemptAccountId;
    }
  };

  override run(
    name: string,
    handle: AnyHandler,
    fields: object,
    context: Context,
    reply: Reply | undefined,
  ): void {
    this.place = "handler";
    super.run(name, handle, fields, context, reply);
    this.undos.length = 0;
    this.place = "hook";
    this.hasCommitted = false;
  }

  override answer(handle: AnyHandler, fields: object, context: Context, reply: Reply): void {
    const { self, ask } = this;
    this.context = context;
    this.place = "query";
    try {
      super.answer((given, own) => handle(given, { ...own, self, ask }), fields, context, reply);
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      error.passOn(context);
    } finally {
      this.place = "hook";
    }
  }

  override callUnchecked(
    handle: AnyHandler,
    fields: object,
    context: Context,
    version: number,
  ): object | undefined {
    try {
      return super.callUnchecked(handle, fields, context, version);
    } catch (error) {
      if (error instanceof Rejected && error.schemaId === this.numbers.schemaId) return this.refusal;
      throw error;
    }
  }

  override drop(): void {
    this.undo();
    super.drop();
  }

  protected override refuse(refusal: Refusal, name: string, context: Context): void {
    if (!this.hasCommitted) return super.refuse(refusal, name, context);
    this.fail(new TypeError(`${refusal.name} came after a commit: reject before it`), name, context, true);
  }

  protected override fail(error: unknown, name: string, context: Context, hasCaller: boolean): void {
    if (hasCaller && !this.hasCommitted && error instanceof Rejected) return error.passOn(context);
    super.fail(
      error,
      this.hasCommitted ? `${name}, after a commit,` : name,
      context,
      hasCaller && !this.hasCommitted,
    );
    if (hasCaller && this.hasCommitted) {
      context.reject(this.codeOf({ name: incompletionOf(this.declaration) }));
    }
  }

  private undo(): void {
    while (this.undos.length > 0) this.undos.pop()!();
  }

  /** @throws TypeError unless the active version may use the request here */
  private requestOf(path: string, kind: "command" | "query"): ProductRequest {
    const request = this.declaration.requests?.get(path);
    if (request === undefined) throw new TypeError(`${path} is not in the extension's uses`);
    const since = this.numbers.uses![path]!;
    if (this.version < since) throw new NotActiveError(`the use of ${path}`, since);
    if (this.isStrict && this.refusal !== undefined) throw new TypeError(`${path} came after a rejection`);
    if (request.message.kind !== kind) {
      throw new TypeError(`${path} is no ${kind}: use ${kind === "query" ? "send or commit" : "ask"}`);
    }
    if (kind === "command" && this.place !== "handler") {
      throw new TypeError(`only commands, timers, outcomes and after-hooks can send ${path}`);
    }
    return request;
  }

  private unsupported({ protocol, since }: ProductRequest): Answer | undefined {
    const version = this.context.local!.versionOf(protocol.contract.schemaId);
    return version < since ? builtInRejections.Unsupported : undefined;
  }

  private overloaded(stepsMax: number): Answer | undefined {
    return this.context.local!.hasRoom(stepsMax - this.waitingCount)
      ? undefined
      : builtInRejections.Overloaded;
  }

  private exchange(
    method: "query" | "execute",
    request: ProductRequest,
    fields: object,
    undos?: (() => void)[],
  ): Answer {
    const { extensions, exemptAccountId } = this;
    const { actor } = extensions;
    const { name, storedAs = name } = this.declaration;
    extensions.actor = { name: storedAs, undos, exemptAccountId, isLegacy: !this.isStrict };
    try {
      const answer = this.context.local![method](
        request.encode(this.renames.toProduct(fields, this.version)),
        this.caller,
      );
      const body = request.decode(answer);
      return answer.getUint16(2, true) === REJECTED_TEMPLATE_ID
        ? (body as Answer)
        : { reply: this.renames.toExtension(body) };
    } finally {
      extensions.actor = actor;
    }
  }

  private outcomeOf(
    answer: Answer,
    path: string,
    { protocol }: ProductRequest,
    otherwise?: Otherwise,
  ): unknown {
    if ("reply" in answer) return answer.reply;
    const { code, value } = answer;
    const label = protocol.rejection(code)?.label ?? this.extensions.labels.get(code) ?? `REJECTION_${code}`;
    if (otherwise === undefined) {
      throw new Rejected(`${path} was rejected: ${label}`, protocol.contract.schemaId, code, value);
    }
    const instead = otherwise({ code: label, value });
    if (!(instead instanceof Refusal)) return instead;
    throw new Rejected(
      `${path} was rejected: ${label}`,
      this.numbers.schemaId,
      this.codeOf(instead),
      instead.value,
    );
  }
}

/** Ends a handler whose request the product has rejected. */
class Rejected extends Error {
  constructor(
    message: string,
    readonly schemaId: number,
    private readonly rejection: number,
    private readonly value: number | undefined,
  ) {
    super(message);
  }

  /** Answers with the schema id by which readers find the meaning of the code. */
  passOn(context: Context): void {
    context.asService!(this.schemaId, (product) => product.reject(this.rejection, this.value));
  }
}
