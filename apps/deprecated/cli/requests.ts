import { encoded, type Fields } from "@lockstep/cli/input/request-fields";
import { type SignedParts, signRequest } from "@lockstep/gateway/access/request-signature";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Credentials } from "@lockstep/gateway/client";
import type { Application } from "@lockstep/host/application";

const ALIVE_MS_MAX = 3_000;

/** Headers that prove the caller to a gateway. */
export function authenticationHeaders(
  { key, secret }: Credentials,
  parts: SignedParts,
): Record<string, string> {
  if (secret === undefined) return { "x-lockstep-key": key };
  const timestamp = String(Date.now());
  return {
    "x-lockstep-key": key,
    "x-lockstep-timestamp": timestamp,
    "x-lockstep-signature": signRequest(Buffer.from(secret), timestamp, parts),
  };
}

/** Whether the process behind a gateway runs. */
export async function isAlive(origin: string): Promise<boolean> {
  try {
    const response = await fetch(`${origin}/livez`, { signal: AbortSignal.timeout(ALIVE_MS_MAX) });
    await response.text();
    return true;
  } catch {
    return false; // No answer is what the caller asks about.
  }
}

/**
 * As `encoded`, for what a gateway is to be sent. An application that takes other forms of its fields checks them there:
 * `market` is none of its contract's.
 */
export function checked(
  { forms, units }: Application & { readonly forms?: unknown },
  entry: RequestEntry,
  fields: Fields,
): void {
  if (forms === undefined && units === undefined) encoded(entry, fields);
}
