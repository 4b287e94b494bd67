import type { Context } from "../context.ts";
import { CustomFields } from "./custom-fields.ts";
import { Hook, type HookResult } from "./hook.ts";
import type { RunningExtension } from "./running-extension.ts";

/**
 * Events and timers that hooks may add to one position of the log. A position has 65,536 steps, and a mass cancel calls a
 * hook 10,000 times.
 */
export const HOOK_OUTPUTS_MAX = 12_288;

/** Connects the hooks of one state machine's products with its extensions. Products take their hooks when they are made. */
export class Extensions {
  private readonly all: RunningExtension[] = [];
  private readonly hooks = new Map<string, Pick<Hook<object>, "set">>();
  private readonly fields = new Map<string, CustomFields>();
  private outputsPosition = 0;
  private outputsCount = 0;

  /** @param name unique among the hooks of all products */
  hook<Subject extends object>(name: string, result?: HookResult<Subject>): Hook<Subject> {
    if (!this.hooks.has(name)) this.hooks.set(name, new Hook(name, this, result));
    return this.hooks.get(name) as Hook<Subject>;
  }

  /** @param product name of the feature */
  customFieldsOf(product: string): CustomFields {
    if (!this.fields.has(product)) this.fields.set(product, new CustomFields());
    return this.fields.get(product)!;
  }

  /** Keeps the changes that hooks have made since `ask`, and sends their events and timers. */
  keep(context: Context): void {
    for (const extension of this.all) extension.keep(context);
  }

  /** Takes those changes back: the product has rejected the request after all, or it was a query. */
  drop(): void {
    for (const extension of this.all) extension.drop();
  }

  add(extension: RunningExtension): void {
    this.all.push(extension);
  }

  /** Connects the hooks and fields of the extensions' active versions. */
  connect(): void {
    for (const [name, hook] of this.hooks)
      hook.set(this.all.flatMap((extension) => extension.handlerOf(name) ?? []));
    for (const [product, fields] of this.fields) {
      fields.set(
        this.all.flatMap((extension) => (extension.product === product ? extension.customFields : [])),
      );
    }
  }

  /** @throws RangeError if the position has no room for the pending events and timers */
  checkOutputs({ position }: Context): void {
    const pending = this.all.reduce((sum, extension) => sum + extension.pendingCount, 0);
    const sent = position === this.outputsPosition ? this.outputsCount : 0;
    if (sent + pending <= HOOK_OUTPUTS_MAX) return;
    throw new RangeError(`hooks may send at most ${HOOK_OUTPUTS_MAX} events and timers within one command`);
  }

  countOutputs(count: number, { position }: Context): void {
    this.outputsCount = (position === this.outputsPosition ? this.outputsCount : 0) + count;
    this.outputsPosition = position;
  }
}
