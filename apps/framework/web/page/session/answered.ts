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
    answer.value = { isRefusal: true, text: (error as Error).message };
  }
}
