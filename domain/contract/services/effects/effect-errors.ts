/** Thrown by an effect's function that knows that nothing has happened, and that no retry would help. */
export class EffectFailed extends Error {
  override readonly name = "EffectFailed";
  /** True if the other side has confirmed that earlier attempts did nothing either. It matters for effects that move money. */
  readonly coversAllAttempts: boolean;

  constructor(reason?: string, options: ErrorOptions & { coversAllAttempts?: boolean } = {}) {
    super(reason, options);
    this.coversAllAttempts = options.coversAllAttempts === true;
  }
}

/** Thrown by an effect's function that cannot tell whether it has worked, and must not be repeated without an operator. */
export class EffectUnknown extends Error {
  override readonly name = "EffectUnknown";
}

/** Thrown by an effect's function to be called again later, without using up an attempt. */
export class EffectPostponed extends Error {
  override readonly name = "EffectPostponed";
  readonly delayMs: number;
  /** True if no effect of the kind runs meanwhile, as for a server's daily limit. */
  readonly holdsAll: boolean;

  constructor(reason: string, { delayMs, holdsAll = false }: { delayMs: number; holdsAll?: boolean }) {
    super(reason);
    if (!(delayMs >= 0 && Number.isFinite(delayMs))) {
      throw new RangeError(`delayMs must be a number from 0, not ${delayMs} (${reason})`);
    }
    this.delayMs = delayMs;
    this.holdsAll = holdsAll;
  }
}
