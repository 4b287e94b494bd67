import { pause, until } from "@lockstep/test-kit/until";

/**
 * Waits for the end of a measurement. If the server stalls for all of it, it lasts until the first answer: otherwise the
 * stall would be in no percentile, and the cost of a command would be a division by zero.
 *
 * @param answers returns how many have arrived so far
 */
export async function measuredPeriod(
  seconds: number,
  answers: () => number | Promise<number>,
): Promise<void> {
  const before = await answers();
  await pause(seconds);
  await until(async () => (await answers()) > before, "an answer during the measurement");
}
