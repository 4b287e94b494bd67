import type { HandlerFailure } from "../../state-machine/services/service-context.ts";
import type { Logger } from "../ports.ts";

/** Failures of one handler that are each logged. After them, every power of ten is, because a hook may fail for every order. */
const LOGGED_MAX = 100;

/** Makes the function that logs the exceptions which services have survived. */
export function failureLog(logger: Logger): (failure: HandlerFailure) => void {
  const counts = new Map<string, number>();
  return ({ error, handler, position }) => {
    const count = (counts.get(handler) ?? 0) + 1;
    counts.set(handler, count);
    if (count > LOGGED_MAX && !Number.isInteger(Math.log10(count))) return;
    const cause = error instanceof Error ? (error.stack ?? error.message) : String(error);
    logger.error({ position, count, error: cause }, `${handler} has failed, and its changes are dropped`);
  };
}
