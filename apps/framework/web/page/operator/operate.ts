import type { LockstepClient } from "@lockstep/gateway/client";
import { type Signal, signal } from "@preact/signals";
import { type Answer, answered } from "../session/answered.ts";
import { client } from "../session/session.ts";

/** Result of the operator's last action. */
export const answer: Signal<Answer | undefined> = signal();

/** Sends an operator's command and shows its result. */
export function operate(done: string, send: (from: LockstepClient) => Promise<unknown>): Promise<void> {
  return answered(answer, async () => {
    await send(client.peek()!);
    return done;
  });
}
