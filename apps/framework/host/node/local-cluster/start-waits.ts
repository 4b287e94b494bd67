import { createReadStream, statSync } from "node:fs";
import { text } from "node:stream/consumers";
import { isPresent } from "@lockstep/cluster/optional-file";

const LOOK_MS = 1_000;
const WAITING = /"msg":"([^"]{1,1000}; waiting)"/g;

/**
 * Repeats in the terminal what a starting node waits for, because its log lines go to a file. Such a message ends with
 * "; waiting".
 *
 * @returns a function that stops it
 */
export function printWaits(logPath: string): () => void {
  const sizeOf = (): number => (isPresent(logPath) ? statSync(logPath).size : 0);
  let start = sizeOf();
  const look = async (): Promise<void> => {
    const [from, size] = [start, sizeOf()];
    start = size;
    if (size <= from) return;
    const lines = await text(createReadStream(logPath, { start: from, end: size - 1 }));
    for (const [, message] of lines.matchAll(WAITING)) console.log(message);
  };
  const timer = setInterval(() => void look().catch(console.error), LOOK_MS).unref();
  return () => clearInterval(timer);
}
