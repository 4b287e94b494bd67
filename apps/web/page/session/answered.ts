import type { LockstepError } from "@lockstep/gateway/client";
import type { Signal } from "@preact/signals";

/** Answer that a screen shows below its buttons. */
export interface Answer {
  readonly isRefusal: boolean;
  readonly text: string;
}

/** Runs an action and shows its result. */
export async function answered(
  answer: Signal<Answer | undefined>,
  work: () => Promise<string>,
): Promise<void> {
  try {
    answer.value = { isRefusal: false, text: await work() };
  } catch (error) {
    answer.value = { isRefusal: true, text: refusalText(error as LockstepError) };
  }
}

/** Formats a refusal as a sentence, without the explanation of its value for programs. */
export function refusalText({ message }: Pick<LockstepError, "message">): string {
  const reason = /^The request was rejected: (.*?)(; value (is|counts) .*)?$/s.exec(message)?.[1];
  if (reason === undefined) return message;
  return `${reason.charAt(0).toUpperCase()}${reason.slice(1)}${reason.endsWith(".") ? "" : "."}`;
}
