const CODES: readonly string[] = ["UNREACHABLE", "TIMED_OUT", "OUTCOME_UNKNOWN", "UNAVAILABLE", "CLOSED"];

/** True if no node answered a request, so that the page works with its own data, or tries again later. */
export function isUnanswered(error: unknown): boolean {
  return CODES.includes((error as { readonly code?: string }).code ?? "");
}
