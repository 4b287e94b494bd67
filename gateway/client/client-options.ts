import type { Credentials } from "./requests/credentials.ts";
import { LockstepError } from "./lockstep-error.ts";

export interface ClientOptions extends Credentials {
  /** `http://host:port` of one node or several; in a browser, the default is the page's own node. */
  readonly urls?: string | readonly string[] | undefined;
  /** Time for which a request is repeated before it fails; default 15,000. */
  readonly timeoutMs?: number | undefined;
}

export const TIMEOUT_MS = 15_000;

/** Wait between two tries of the same request or node; it doubles each time. */
export function retryDelayMs(tries: number): number {
  return Math.min(50 * 2 ** tries, 2_000) * (0.5 + Math.random() / 2);
}

/** @throws LockstepError BAD_URL */
export function nodeUrls(urls: ClientOptions["urls"]): readonly string[] {
  const given = typeof urls === "string" ? urls.split(",") : (urls ?? [globalThis.location?.origin ?? ""]);
  if (given.length === 0) throw new LockstepError("BAD_URL", "urls is empty; it takes addresses of nodes");
  return given.map((url) => {
    const text = url.trim();
    if (URL.canParse(text) && /^https?:/i.test(text)) return new URL(text).origin;
    throw new LockstepError("BAD_URL", `"${text}" is not an address of a node: write http://host:port`);
  });
}
