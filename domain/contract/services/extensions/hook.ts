import type { Context } from "../../context.ts";
import { Refusal } from "../declaration/declaration.ts";
import { refuseAsync } from "../declaration/refuse-async.ts";
import type { ActiveField } from "./custom-fields.ts";
import type { Extensions } from "./extensions.ts";

/** Integer that the handlers of a hook may replace, such as a price. */
export interface HookResult<Subject> {
  /** Member of the subject that has it. */
  readonly member: keyof Subject & string;
  readonly min: number;
  readonly max?: number;
}

/** Extension as hooks see it: a `RunningExtension`, or its stand-in in a backtest. */
export interface HookOwner {
  readonly name: string;
  /** Name under which a renamed extension acts. */
  readonly storedAs?: string | undefined;
  /** Name of the feature that it extends. */
  readonly product: string;
  /** False until the log adds it, and after its removal. */
  readonly isActive?: boolean;
  /** Rejection of a request whose hook has thrown. */
  readonly failure: Refusal;
  /** Custom fields of the active version. */
  readonly customFields: readonly ActiveField[];
  /** Number of pending events and timers. */
  readonly pendingCount: number;
  /** Returns its handler of a hook, if the active version has one. */
  handlerOf(hook: string): HookHandler | undefined;
  /** Returns the code that a rejection has in the product's contract. */
  codeOf(refusal: Refusal): number;
  /** Keeps the pending changes. @param context that of the product */
  keep(context: Context): void;
  drop(): void;
}

export interface HookHandler {
  readonly extension: HookOwner;
  /** Calls the handler, whose changes are then pending. */
  readonly call: (subject: object, context: Context, mayReject: boolean) => unknown;
}

export function isAfterHook(name: string): boolean {
  return name.startsWith("after");
}

/**
 * Place in a product's code at which the active extensions run, in the order of the application's features. Test `isUsed`
 * before making a subject, so that the hook costs nothing without them. A subject is a new, plain object.
 */
export class Hook<Subject extends object> {
  isUsed = false;
  /** Last refusal that `ask` has met. */
  refusal: Refusal | undefined;
  private handlers: readonly HookHandler[] = [];

  constructor(
    private readonly name: string,
    private readonly extensions: Extensions,
    readonly result: HookResult<Subject> | undefined,
  ) {}

  set(handlers: readonly HookHandler[]): void {
    this.handlers = handlers;
    this.isUsed = handlers.length > 0;
  }

  /**
   * Asks before something happens. If a handler rejects or throws, the request is rejected, and all pending changes of
   * extensions are dropped. Otherwise they stay pending until the product calls `keep` or `drop` of `Extensions`.
   *
   * @param rejecter gets the rejection, if the product does not send it at once
   * @returns false if the request is rejected
   */
  ask(subject: Subject, context: Context, rejecter: Pick<Context, "reject"> = context): boolean {
    for (const handler of this.handlers) {
      const refusal = this.call(handler, subject, context, true);
      if (refusal === undefined) continue;
      this.extensions.drop();
      this.refusal = refusal;
      rejecter.reject(handler.extension.codeOf(refusal), refusal.value);
      return false;
    }
    return true;
  }

  /**
   * Reports something that no extension can undo, and keeps all pending changes. A handler that throws loses its own changes
   * and its result, and the command goes on.
   */
  tell(subject: Subject, context: Context): void {
    this.extensions.keep(context);
    for (const handler of this.handlers) {
      if (this.call(handler, subject, context, false) === undefined) handler.extension.keep(context);
    }
  }

  /** Calls the handlers as `tell` does, and leaves their changes pending for the product to drop: for queries and rehearsals. */
  rehearse(subject: Subject, context: Context): void {
    for (const handler of this.handlers) this.call(handler, subject, context, false);
  }

  /** Computes the result in a query, and changes nothing. */
  foretell(subject: Subject, context: Context): void {
    this.rehearse(subject, context);
    this.extensions.drop();
  }

  /** @returns the handler's refusal, or that of its failure */
  private call(
    { extension, call }: HookHandler,
    subject: Subject,
    context: Context,
    mayReject: boolean,
  ): Refusal | undefined {
    // An extension is in the middle of a handler while it waits for the product, and does not judge its own requests.
    const { actor } = this.extensions;
    if (actor?.name === (extension.storedAs ?? extension.name) && !isAfterHook(this.name)) return undefined;
    const { result } = this;
    const values = subject as Record<string, unknown>;
    let value = result && values[result.member];
    try {
      const answer = call(subject, context, mayReject);
      if (answer instanceof Refusal) {
        if (mayReject) return answer;
        throw new TypeError(`${this.name} runs too late to reject`);
      }
      if (answer !== undefined) value = this.checked(answer);
      return undefined;
    } catch (error) {
      extension.drop();
      context.report?.(error, `${this.name} of ${extension.name}`);
      return extension.failure;
    } finally {
      if (result !== undefined) values[result.member] = value;
    }
  }

  /** @throws TypeError unless the answer is a result of this hook */
  private checked(answer: unknown): number {
    refuseAsync(answer, this.name);
    const { min, max = Infinity } = this.result ?? {};
    if (typeof answer === "number" && answer > max) {
      throw new TypeError(`${this.name} must return at most ${max}, and has returned ${answer}`);
    }
    if (min !== undefined && Number.isSafeInteger(answer) && (answer as number) >= min) {
      return (answer as number) + 0;
    }
    const expected = min === undefined ? "nothing" : `an integer${min === 0 ? " from 0" : ""} or nothing`;
    throw new TypeError(`${this.name} must return ${expected}, and has returned ${String(answer)}`);
  }
}
