import { inWords } from "../drawing/message-text.ts";
import type { Played } from "../scenario.ts";
import { ScenarioError } from "../scenario-error.ts";
import { stepInWords, type StepOutputs } from "../step.ts";
import type { Tested } from "../machine/tested.ts";
import type { Vocabulary } from "../drawing/vocabulary.ts";

/** A scenario that was played, for a repetition in another way. */
export interface ScenarioRecord {
  readonly tested: Tested;
  readonly vocabulary: Vocabulary;
  readonly played: readonly Played[];
  /** State of the services at its end. */
  readonly state: string;
  readonly snapshotSteps?: number;
}

/** @throws ScenarioError if any output differs, to the byte */
export function compareStep(
  { vocabulary, played }: ScenarioRecord,
  at: number,
  outputs: StepOutputs,
  expected: StepOutputs = played[at].outputs,
): void {
  const differs = (what: string, was: Uint8Array | undefined, is: Uint8Array | undefined): ScenarioError => {
    const words = (bytes: Uint8Array | undefined): string =>
      bytes === undefined
        ? "nothing"
        : inWords(vocabulary, vocabulary.decode(bytes)).replaceAll("\n", "\n  ");
    return new ScenarioError(
      `at step ${at + 1}, ${stepInWords(played[at].step)}, the ${what} differs\n` +
        `first\n  ${words(was)}\nthen\n  ${words(is)}`,
    );
  };
  if (!areEqual(expected.reply, outputs.reply)) throw differs("reply", expected.reply, outputs.reply);
  const count = Math.max(expected.events.length, outputs.events.length);
  for (let nth = 0; nth < count; nth++) {
    const [was, is] = [expected.events[nth], outputs.events[nth]];
    if (!areEqual(was, is)) throw differs(`event ${nth + 1}`, was, is);
  }
}

/** Compares bytes, ignoring padding to multiples of 8. */
export function areEqual(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  const length = Math.max(a.length, b.length);
  if (Math.min(a.length, b.length) < length - 7) return false;
  for (let at = 0; at < length; at++) if ((a[at] ?? 0) !== (b[at] ?? 0)) return false;
  return true;
}
