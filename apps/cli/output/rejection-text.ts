import type { LockstepError } from "@lockstep/gateway/client";

/** @deprecated The gateway writes rejections in the market's units. */
export interface TraderUnits {
  readonly price: (ticks: number) => string;
  readonly quantity: (lots: number) => string;
  readonly amount: (minorUnits: number) => string;
}

/** Writes an error for the terminal: its code, and the gateway's text. */
export function refusalText({ code, message }: LockstepError, _units?: TraderUnits): string {
  return `${code}: ${ADVICE[code] ?? message}`;
}

/** Advice on keys for the terminal, where headers are not written by hand. */
const ADVICE: Readonly<Record<string, string>> = {
  UNKNOWN_KEY:
    "the cluster does not know this key, or it was revoked. On a node's machine: lockstep create-key 1 --out operator.key, then --key-file operator.key",
  SIGNATURE_MISSING:
    "this key requires signed requests: pass --key-file FILE, as written by lockstep create-key --out, or set LOCKSTEP_SECRET",
  SIGNATURE_MISMATCH: "the secret does not match this key",
};

/** @deprecated The gateway's `detail` is the whole sentence. */
export function rejectionText(detail: string, _value?: unknown, _units?: TraderUnits): string {
  return detail;
}
