import { setTimeout as delay } from "node:timers/promises";
import type {} from "@lockstep/host/node/node-plugin"; // app.effects
import type { FastifyInstance } from "fastify";

export const BRIDGE_MS = 200;

export interface BridgeOptions {
  readonly signal: AbortSignal;
  /** False while another node has the work. */
  readonly isActive: () => boolean;
  /** Gets the first of several failures in a row. */
  readonly onError: (error: unknown) => void;
}

/**
 * Does the work of effects where none run: before version 4 is active, outside of the nodes, and where no command starts any.
 *
 * @param step calls the effects' functions for all that is due; returns false when effects have taken over
 */
export async function bridge(
  { signal, isActive, onError }: BridgeOptions,
  step: () => Promise<boolean>,
  intervalMs: number = BRIDGE_MS,
): Promise<void> {
  let isFailing = false;
  while (await delay(intervalMs, true, { signal }).catch(() => false)) {
    try {
      if (isActive() && !(await step())) return;
      isFailing = false;
    } catch (error) {
      if (!isFailing && !signal.aborted) onError(error);
      isFailing = true;
    }
  }
}

/** Lets a bridge work when effects would, until the node stops. */
export function inNode(app: FastifyInstance, failure: string): BridgeOptions {
  const closing = new AbortController();
  app.addHook("onClose", async () => closing.abort());
  const onError = (err: unknown): void => app.log.warn({ err }, failure);
  return { signal: closing.signal, isActive: () => app.effects.mayAct, onError };
}
