import type { GatewayLimits } from "../limits.ts";
import { RequestCounts } from "../metrics/request-counts.ts";
import { ReplayGuard, type SignatureVerdict } from "./replay-guard.ts";

/**
 * Counts the requests of each caller and remembers the signatures of writes. Gateways in several processes behind one
 * port share a guard, so that the limits hold for the port: its answers may take a moment.
 */
export interface PortGuard {
  /** @returns the caller's requests in this second, with this one */
  countRequest(caller: string): number | Promise<number>;
  admitSignature(signature: string, principalId: number): SignatureVerdict | Promise<SignatureVerdict>;
}

/** Guard in the memory of this process. */
export class OwnGuard implements PortGuard {
  readonly #counts: RequestCounts;
  readonly #signatures: ReplayGuard;
  readonly #monotonicNow: () => number;

  /** @param monotonicNow returns milliseconds that never go back */
  constructor(limits: GatewayLimits, monotonicNow: () => number) {
    this.#counts = new RequestCounts(limits.keysCachedMax);
    this.#signatures = new ReplayGuard(limits.signatureWindowMs, limits.signaturesRememberedMax);
    this.#monotonicNow = monotonicNow;
  }

  countRequest(caller: string): number {
    return this.#counts.add(caller, Date.now());
  }

  admitSignature(signature: string, principalId = 0): SignatureVerdict {
    return this.#signatures.admit(signature, this.#monotonicNow(), principalId);
  }
}
