import type { KeyObject } from "node:crypto";
import type { Principal } from "./authenticator.ts";
import { sessionSecret } from "./browser-sessions.ts";
import type { KeyLimits } from "./key-limits.ts";
import { Problem } from "../problem.ts";
import { publicKeyIn } from "./public-keys.ts";
import type { SecretBox } from "./secret-box.ts";

/** Key as the cluster's state has it. */
export interface StoredKey {
  readonly principalId: number;
  readonly roles: number;
  readonly limits?: KeyLimits | undefined;
  /** Secret as `SecretBox.seal` returned it; undefined for a browser's session, whose secret follows from its name. */
  readonly sealedSecret: Uint8Array | undefined;
}

/** Source of keys: the access service's state, through the cluster; or a table in tests. */
export interface KeySource {
  /** @returns `undefined` when there is no such key, or it or its principal is disabled */
  find(keyId: string): Promise<StoredKey | undefined>;
  onChange(listener: KeyChangeListener): void;
}

/** Gets a key that may have changed. Without one, any key of the principal may have; without that, any key at all. */
export type KeyChangeListener = (keyId?: string, principalId?: number) => void;

/** Key in memory, ready for checking signatures. */
export interface ApiKey {
  readonly principal: Principal;
  readonly secret: Uint8Array;
  /** Key that checks the signatures of a client with an RSA or Ed25519 key, in place of the secret. */
  readonly publicKey?: KeyObject | undefined;
}

export interface KeyCacheOptions {
  readonly source: KeySource;
  /** `undefined` if no secret can be opened, so that only development keys work. */
  readonly secretBox: SecretBox | undefined;
  readonly entriesMax: number;
  /** Time after which a key is looked up anew, even without news of a change. */
  readonly maxAgeMs: number;
  /** The same time for keys that were not found: floods of wrong keys must not reach the cluster. */
  readonly unknownMaxAgeMs: number;
  readonly monotonicNow: () => number;
}

/** Keys in use, with their opened secrets. Bounded; drops a key as soon as the source reports a change. */
export class KeyCache {
  readonly #options: KeyCacheOptions;
  readonly #known = new Map<string, { readonly key: ApiKey; readonly untilMs: number }>();
  /** Unknown keys, apart from the known ones, so that a flood of wrong keys does not push those out. */
  readonly #unknownUntilMs = new Map<string, number>();
  readonly #lookups = new Map<string, Promise<ApiKey | undefined>>();
  readonly #changeListeners: KeyChangeListener[] = [];
  /** Number of changes so far, so that an answer from before a change is not used. */
  #generation = 0;

  constructor(options: KeyCacheOptions) {
    this.#options = options;
    options.source.onChange((keyId, principalId) => {
      this.#generation++;
      if (keyId === undefined) this.#known.clear();
      else this.#known.delete(keyId);
      this.#unknownUntilMs.clear();
      for (const listener of this.#changeListeners) listener(keyId, principalId);
    });
  }

  /** Calls the listener after a key, or every key, was dropped because it may have changed. */
  onChange(listener: KeyChangeListener): void {
    this.#changeListeners.push(listener);
  }

  get(keyId: string): ApiKey | undefined | Promise<ApiKey | undefined> {
    if (keyId.length > KEY_ID_LENGTH_MAX) return undefined; // Such a key cannot exist, and is not worth the memory of a look-up.
    const nowMs = this.#options.monotonicNow();
    const entry = this.#known.get(keyId);
    if (entry !== undefined && entry.untilMs > nowMs) return entry.key;
    if ((this.#unknownUntilMs.get(keyId) ?? 0) > nowMs) return undefined;
    const pending = this.#lookups.get(keyId);
    if (pending !== undefined) return pending;
    if (this.#lookups.size >= LOOKUPS_MAX) {
      throw new Problem("KEYS_UNAVAILABLE", "Too many unknown keys are being looked up. Retry later.");
    }
    const lookup = this.#lookUp(keyId).finally(() => this.#lookups.delete(keyId));
    this.#lookups.set(keyId, lookup);
    return lookup;
  }

  async #lookUp(keyId: string): Promise<ApiKey | undefined> {
    const generation = this.#generation;
    let stored: StoredKey | undefined;
    try {
      stored = await this.#options.source.find(keyId);
    } catch (error) {
      throw new Problem("KEYS_UNAVAILABLE", `The key could not be looked up: ${(error as Error).message}`);
    }
    // The answer is from before a change: a WebSocket would keep a key that was revoked meanwhile.
    if (generation !== this.#generation) return this.#lookUp(keyId);
    const key = stored === undefined ? undefined : this.#unseal(keyId, stored);
    this.#keep(keyId, key);
    return key;
  }

  #unseal(keyId: string, stored: StoredKey): ApiKey {
    const { secretBox } = this.#options;
    if (secretBox === undefined) {
      throw new Problem("KEYS_UNAVAILABLE", "This gateway has no key file to decrypt secrets with.");
    }
    const { sealedSecret, ...caller } = stored;
    const principal = { keyId, ...caller };
    if (sealedSecret === undefined) {
      return { principal, secret: Buffer.from(sessionSecret(secretBox, keyId)) };
    }
    try {
      const secret = secretBox.unseal(keyId, sealedSecret);
      return { principal, secret, publicKey: publicKeyIn(secret) };
    } catch (error) {
      throw new Problem("KEYS_UNAVAILABLE", (error as Error).message);
    }
  }

  #keep(keyId: string, key: ApiKey | undefined): void {
    const { entriesMax, maxAgeMs, unknownMaxAgeMs, monotonicNow } = this.#options;
    if (key === undefined) {
      this.#known.delete(keyId);
      if (this.#unknownUntilMs.size >= entriesMax) this.#unknownUntilMs.clear();
      this.#unknownUntilMs.set(keyId, monotonicNow() + unknownMaxAgeMs);
      return;
    }
    if (this.#known.size >= entriesMax && !this.#known.has(keyId)) {
      const [oldest] = this.#known.keys();
      this.#known.delete(oldest);
    }
    this.#known.set(keyId, { key, untilMs: monotonicNow() + maxAgeMs });
  }
}

const LOOKUPS_MAX = 256;
const KEY_ID_LENGTH_MAX = 255;
