import type { Context } from "@lockstep/domain/contract/context";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import { Refusal } from "@lockstep/domain/contract/services/declaration/declaration";
import { rejectionOf } from "@lockstep/domain/contract/services/extensions/custom-field-rules";
import type { ActiveField } from "@lockstep/domain/contract/services/extensions/custom-fields";
import type { HookHandler, HookOwner } from "@lockstep/domain/contract/services/extensions/hook";
import type { RunningExtension } from "@lockstep/domain/contract/services/extensions/running-extension";
import type { Findings, Verdict } from "./findings.ts";
import type { Trial } from "./trial.ts";

type Subject = Readonly<Record<string, unknown>>;

/**
 * Takes the place of an extension in a replay. It asks the trial at each hook, notes how that would have decided, and answers
 * as the extension really did: so the replay stays what has happened. A rejection that took effect would change the ids of all
 * later orders, and the recorded cancels would miss theirs.
 */
export class Shadow implements HookOwner {
  readonly name: string;
  readonly product: string;
  readonly failure: Refusal;
  private readonly required: readonly ActiveField[];
  /** Verdicts about a request that the product may still reject, or only rehearses. */
  private pending: Verdict[] = [];

  constructor(
    private readonly real: RunningExtension,
    private readonly trial: Trial,
    private readonly findings: Findings,
  ) {
    this.name = real.name;
    this.product = real.product;
    this.failure = real.failure;
    this.required = trial.extension.customFields.filter(({ isRequired }) => isRequired);
  }

  get customFields(): readonly ActiveField[] {
    return this.real.customFields;
  }

  get pendingCount(): number {
    return this.real.pendingCount;
  }

  codeOf(refusal: Refusal): number {
    return this.real.codeOf(refusal);
  }

  handlerOf(hook: string): HookHandler | undefined {
    const real = this.real.handlerOf(hook);
    const isAsked = hook.startsWith("before") && this.required.length > 0;
    if (real === undefined && !isAsked && this.trial.extension.handlerOf(hook) === undefined) {
      return undefined;
    }
    return {
      extension: this,
      call: (subject, context, mayReject) => this.call(hook, subject as Subject, context, mayReject, real),
    };
  }

  keep(context: Context): void {
    this.real.keep(context);
    if (this.pending.length === 0) return;
    this.trial.extensions.keep(this.trial.contextAt(context));
    for (const verdict of this.pending) this.findings.add(verdict);
    this.pending = [];
  }

  drop(): void {
    this.real.drop();
    this.trial.extensions.drop();
    this.pending = [];
  }

  private call(
    hook: string,
    subject: Subject,
    context: Context,
    mayReject: boolean,
    real: HookHandler | undefined,
  ): unknown {
    const member: string | undefined = this.trial.extensions.hook(hook).result?.member;
    const given = member === undefined ? undefined : (subject[member] as number);
    const would = this.tryOut(
      hook,
      member === undefined ? subject : { ...subject },
      member,
      context,
      mayReject,
    );
    const answer = real?.call(subject, context, mayReject);
    const verdict = {
      hook,
      position: context.position,
      accountId: (subject["accountId"] ?? context.principalId) as number,
      assetId: (subject["quoteAssetId"] ?? subject["assetId"]) as number | undefined,
      was: (answer ?? given) as Verdict["was"],
      would,
    };
    if (answer instanceof Refusal) this.findings.add(verdict);
    else this.pending.push(verdict);
    return answer;
  }

  /** @returns the trial's rejection, or its result */
  private tryOut(
    name: string,
    subject: Subject,
    member: string | undefined,
    real: Context,
    mayReject: boolean,
  ): Verdict["would"] {
    const values = subject["customFields"] as CustomValues | undefined;
    const missing = mayReject && values && this.required.find((field) => values[field.name] === undefined);
    if (missing) return new Refusal(rejectionOf(missing), undefined);
    const hook = this.trial.extensions.hook<Subject>(name);
    const context = this.trial.contextAt(real);
    if (!mayReject) hook.rehearse(subject, context);
    else if (!hook.ask(subject, context)) return hook.refusal;
    return member === undefined ? undefined : (subject[member] as number);
  }
}
