import { LockstepError } from "../lockstep-error.ts";
import { outgoingFetch } from "./outgoing.ts";

/** Finds out why a node did not answer an HTTP request, as far as this side can tell. */
export async function whyNoAnswer(url: string, isCommand: boolean, error: Error): Promise<LockstepError> {
  if (await refusesThisPage(url)) {
    const site = location.origin;
    return new LockstepError(
      "ORIGIN_REFUSED",
      `${url} does not allow requests from ${site}: start its nodes with --allow-origin ${site}`,
    );
  }
  const { name, code = "", message } = (error.cause ?? error) as Error & { code?: string };
  const detail = `no answer from ${url} (${message || code})`;
  if (!isCommand) return new LockstepError(name === "TimeoutError" ? "TIMED_OUT" : "UNREACHABLE", detail);
  return new LockstepError(NOT_CONNECTED.has(code) ? "UNREACHABLE" : "OUTCOME_UNKNOWN", detail);
}

/**
 * Errors of Node.js for a connection that was never open, so that the request was not applied. Browsers do not report
 * them.
 */
const NOT_CONNECTED: ReadonlySet<string> = new Set([
  "ECONNREFUSED",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "ENOTFOUND",
  "EAI_AGAIN",
  "UND_ERR_CONNECT_TIMEOUT",
]);

/**
 * True if the node refuses pages of this site: a page sees no difference from a missing answer. All pages may read
 * `/livez`, which reports it.
 */
async function refusesThisPage(url: string): Promise<boolean> {
  const site = globalThis.location?.origin;
  if (site === undefined || site === url) return false;
  try {
    const answer = await outgoingFetch(`${url}/livez`, { signal: AbortSignal.timeout(PROBE_MS_MAX) });
    return ((await answer.json()) as { refusedOrigin?: string }).refusedOrigin === site;
  } catch {
    return false; // The node is down.
  }
}

const PROBE_MS_MAX = 1_000;
