import { Holdings, isWithinShare } from "@lockstep/domain/contract/values/shares";

export type SignatureVerdict = "new" | "replayed" | "full";

/**
 * Remembers the signatures of writes while their timestamp is inside the window, so that a copied request is not
 * accepted twice. Two generations of sets, so that removal costs nothing per request. Bounded: beyond the share of a principal,
 * the guard refuses its new signatures instead of dropping old ones.
 */
export class ReplayGuard {
  readonly #generationMs: number;
  readonly #perGenerationMax: number;
  #young = new Set<string>();
  #youngHeld = new Holdings();
  #old = new Set<string>();
  #youngSinceMs = Number.NEGATIVE_INFINITY;

  /**
   * @param windowMs largest difference between a timestamp and now, either way: a signature stays valid for twice that
   * @param entriesMax most signatures: about 200 bytes each
   */
  constructor(windowMs: number, entriesMax: number) {
    this.#generationMs = 2 * windowMs;
    this.#perGenerationMax = Math.max(1, Math.floor(entriesMax / 2));
  }

  get size(): number {
    return this.#young.size + this.#old.size;
  }

  /**
   * @param nowMs time of a clock that does not go back
   * @returns "new", "replayed", or "full" if the signature could not be remembered
   */
  admit(signature: string, nowMs: number, principalId = 0): SignatureVerdict {
    const ageMs = nowMs - this.#youngSinceMs;
    if (ageMs >= this.#generationMs) {
      this.#old = ageMs < 2 * this.#generationMs ? this.#young : new Set();
      this.#young = new Set();
      this.#youngHeld = new Holdings();
      this.#youngSinceMs = nowMs;
    }
    if (this.#young.has(signature) || this.#old.has(signature)) return "replayed";
    if (!isWithinShare(this.#youngHeld.of(principalId), this.#young.size, this.#perGenerationMax)) {
      return "full";
    }
    this.#youngHeld.add(principalId, 1);
    this.#young.add(signature);
    return "new";
  }
}
