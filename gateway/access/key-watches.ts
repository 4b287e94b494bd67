import type { Authenticator, AuthenticatorOptions, Principal } from "./authenticator.ts";

/** Tie between a principal that outlives its request, as a WebSocket's does, and its key. */
export interface KeyWatch {
  /** True from the news that the key may have changed until it is found unchanged. Private events wait meanwhile. */
  readonly isInDoubt: boolean;
  /** Resolves when the key is not in doubt, or the watch has ended. */
  settled(): Promise<void>;
  close(): void;
}

/**
 * Ends connections whose key a plain request could no longer use as it was: revoked, expired, or with other roles or limits.
 *
 * A key that cannot be looked up stays in doubt, and is looked up again. Keys are also checked without news, because no
 * event announces the end of a browser's session.
 */
export class KeyWatches {
  readonly #authenticator: Pick<Authenticator, "isCurrent">;
  readonly #logger: AuthenticatorOptions["logger"];
  readonly #watches = new Set<Watch>();
  readonly #due = new Set<Watch>();
  #checkingCount = 0;
  #roundCount = 0;
  #timer: NodeJS.Timeout | undefined;
  #hasWarned = false;

  constructor(
    authenticator: Pick<Authenticator, "isCurrent" | "onKeyChange">,
    logger: AuthenticatorOptions["logger"],
  ) {
    this.#authenticator = authenticator;
    this.#logger = logger;
    authenticator.onKeyChange((keyId, principalId) => {
      for (const watch of this.#watches) {
        const { principal } = watch;
        if ((keyId ?? principal.keyId) !== principal.keyId) continue;
        if ((principalId ?? principal.principalId) !== principal.principalId) continue;
        watch.newsCount++;
        this.#due.add(watch);
      }
      this.#checkDue();
    });
  }

  /** @param onLost called once, after which the watch is closed */
  add(principal: Principal, onLost: () => void): KeyWatch {
    const watch: Watch = new Watch(principal, onLost, () => this.#remove(watch));
    this.#watches.add(watch);
    this.#timer ??= setInterval(() => this.#beginRound(), RETRY_INTERVAL_MS).unref();
    this.#due.add(watch); // The key may have changed since the principal was read.
    this.#checkDue();
    return watch;
  }

  #remove(watch: Watch): void {
    this.#watches.delete(watch);
    this.#due.delete(watch);
    if (this.#watches.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #beginRound(): void {
    const isForAll = ++this.#roundCount % ROUNDS_PER_FULL_CHECK === 0;
    if (isForAll) this.#hasWarned = false;
    for (const watch of this.#watches) if (isForAll || watch.isInDoubt) this.#due.add(watch);
    this.#checkDue();
  }

  #checkDue(): void {
    for (const watch of this.#due) {
      if (this.#checkingCount >= CHECKS_MAX) return;
      this.#due.delete(watch);
      void this.#check(watch);
    }
  }

  async #check(watch: Watch): Promise<void> {
    const { newsCount } = watch;
    this.#checkingCount++;
    try {
      if (await this.#authenticator.isCurrent(watch.principal)) watch.confirm(newsCount);
      else if (this.#watches.has(watch)) watch.lose();
    } catch (error) {
      if (!this.#hasWarned) this.#logger?.warn({ err: error }, "a key in use could not be checked");
      this.#hasWarned = true;
    }
    this.#checkingCount--;
    this.#checkDue();
  }
}

class Watch implements KeyWatch {
  /** Number of times that the key may have changed. */
  newsCount = 0;
  #confirmedCount = 0;
  readonly #waiting: (() => void)[] = [];

  constructor(
    readonly principal: Principal,
    private readonly onLost: () => void,
    private readonly onClose: () => void,
  ) {}

  get isInDoubt(): boolean {
    return this.#confirmedCount < this.newsCount;
  }

  async settled(): Promise<void> {
    if (this.isInDoubt) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  /** @param newsCount its value when the look-up began */
  confirm(newsCount: number): void {
    this.#confirmedCount = Math.max(this.#confirmedCount, newsCount);
    if (!this.isInDoubt) for (const resolve of this.#waiting.splice(0)) resolve();
  }

  lose(): void {
    this.onLost();
    this.close();
  }

  close(): void {
    this.onClose();
    this.confirm(this.newsCount);
  }
}

/** Far below the key cache's limit of look-ups, so that logins get through while all keys are checked. */
const CHECKS_MAX = 32;
const RETRY_INTERVAL_MS = 1_000;
const ROUNDS_PER_FULL_CHECK = 10;
