import type { EffectFigures } from "@lockstep/cluster/effects/effect-listing";
import type { Application } from "@lockstep/host/application";
import { toolCommandOf } from "@lockstep/host/node/options/command-lines";

/** Explains that a restored cluster is paused, and how to resume it. */
export function pausedText(application: Pick<Application, "name">, options: string): string {
  return (
    "Effects are paused: a restored cluster sends no emails and moves no money outside, so it can run beside the original.\n" +
    `If it replaces the original, declare it the successor: ${toolCommandOf(application)} effects resume${options}`
  );
}

/** Makes a line for each kind of effect that has some waiting. */
export function effectKindsText(kinds: readonly EffectFigures[]): string[] {
  return kinds
    .filter(({ waiting }) => waiting > 0)
    .map(({ kind, waiting, unknown, heldUntilUs }) =>
      [
        `effect ${kind}: ${waiting} waiting`,
        ...(unknown === 0 ? [] : [`${unknown} with an unknown outcome`]),
        ...(heldUntilUs === undefined
          ? []
          : [`postponed until ${new Date(heldUntilUs / 1_000).toISOString()}`]),
      ].join(", "),
    );
}
