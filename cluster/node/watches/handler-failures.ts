import type { HandlerFailure } from "../../state-machine/services/service-context.ts";
import type { Logger } from "../ports.ts";

/** Failures of one handler that are each logged. After them, every power of ten is, because a hook may fail for every order. */
const LOGGED_MAX = 100;
/** A later success does not make up for a missed payment, so a failure stays visible for this long. */
const SHOWN_MS = 3_600_000;

interface FailedHandler {
  readonly count: number;
  readonly firstPosition: number;
  readonly last: HandlerFailure;
  readonly lastMs: number;
}

/** Logs and counts the exceptions that services have survived since the node started. */
export class HandlerFailures {
  readonly byHandler: Map<string, FailedHandler> = new Map();

  constructor(private readonly logger: Logger) {}

  add(failure: HandlerFailure, nowMs: number): void {
    const { error, handler, position } = failure;
    const { count: before = 0, firstPosition = position } = this.byHandler.get(handler) ?? {};
    const count = before + 1;
    this.byHandler.set(handler, { count, firstPosition, last: failure, lastMs: nowMs });
    if (count > LOGGED_MAX && !Number.isInteger(Math.log10(count))) return;
    const cause = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.logger.error(
      { position, count, error: cause },
      `${handler} has failed, and its changes are dropped`,
    );
  }

  /** Describes the recent failures of hooks, timers, outcomes and migrations. A command's caller learns of its own. */
  problem(nowMs: number): string | undefined {
    const recent = [...this.byHandler.values()].filter(
      ({ last, lastMs }) => !last.isCommand && nowMs - lastMs < SHOWN_MS,
    );
    const lines = recent.map(({ count, firstPosition, last: { handler, position, error } }) => {
      const when =
        count === 1
          ? `at position ${position}`
          : `${count} times, at positions ${firstPosition} to ${position}`;
      return `${handler} has failed ${when}: ${String(error)}`;
    });
    return lines.length === 0
      ? undefined
      : `${lines.join("; ")} (since this node started; its log has earlier failures)`;
  }
}
