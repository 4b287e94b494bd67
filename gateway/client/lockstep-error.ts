/** A refusal or a failure, with a stable `code` from the gateway or the client. */
export class LockstepError extends Error {
  override readonly name = "LockstepError";
  /** Code for programs, such as `INSUFFICIENT_FUNDS`, `UNKNOWN_KEY` or `UNREACHABLE`. */
  readonly code: string;
  /** HTTP status that belongs to the error; 0 for an error of the client itself. */
  readonly status: number;
  /** All members of the gateway's `application/problem+json`: `field`, `value`, `expected` and others. */
  readonly problem: Readonly<Record<string, unknown>>;

  constructor(code: string, message: string, problem: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.code = code;
    this.status = typeof problem["status"] === "number" ? problem["status"] : 0;
    this.problem = problem;
  }

  static from(problem: Readonly<Record<string, unknown>>): LockstepError {
    return new LockstepError(String(problem["code"]), String(problem["detail"]), problem);
  }

  /** Returns the same error with the caller's stack. */
  again(): LockstepError {
    return new LockstepError(this.code, this.message, this.problem);
  }
}

/** True if a command that has failed with this code may have been applied, or may be later. */
export function leavesDoubt(code: string): boolean {
  return code === "OUTCOME_UNKNOWN" || code === "HALTED";
}

/** Makes the error of a command that failed after an earlier sending of it may have arrived. */
export function outcomeUnknown({ code, message }: LockstepError): LockstepError {
  const detail = `The command may have been applied, or may be later. It could not be repeated: ${message}`;
  return new LockstepError("OUTCOME_UNKNOWN", detail, { cause: code });
}

/** Makes the error that reports a gap to a listener without a callback for it. The subscription goes on. */
export function eventsMissed(reason: string, problem: LockstepError["problem"] = {}): LockstepError {
  return new LockstepError("EVENTS_MISSED", `Events are missing: ${reason}`, problem);
}

/**
 * True if the error is a service's rejection, which a command gets however often it is sent. Any other error may be about
 * the last sending alone: its key was revoked meanwhile, or the cluster had no room for it.
 */
export function isFinal({ status, code }: LockstepError): boolean {
  return status === 422 || status === 409 || (status === 404 && code !== "NOT_FOUND");
}

/**
 * True if a retry of the same request may succeed. Commands always carry a sequence number or an idempotency key, so one with an
 * unknown outcome is applied once and gets its first answer.
 */
export function isTransient(code: string): boolean {
  return TRANSIENT.has(code);
}

const TRANSIENT: ReadonlySet<string> = new Set([
  "UNREACHABLE",
  "NO_LEADER",
  "OVERLOADED",
  "SHUTTING_DOWN",
  "KEYS_UNAVAILABLE",
  "RATE_LIMITED",
  "TOO_MANY_REQUESTS_IN_FLIGHT",
  "TIMED_OUT",
  "OUTCOME_UNKNOWN",
  "HALTED",
  "QUARANTINED",
  "NO_SESSION",
  "SESSIONS_UNAVAILABLE",
]);
