import type { Application } from "@lockstep/host/application";
import type { Random } from "../drawing/random.ts";
import type { Actor } from "./actor.ts";
import type { SystemScenario } from "./scenario.ts";
import { playTogether } from "./stage.ts";
import type { Mode } from "./system-cluster.ts";

export const SWARM = "swarm";
export const EVERYBODY = "everybody";
const MODES: readonly Mode[] = ["production", "demo", "development"];
const SECONDS = 12;

/**
 * Makes the scenarios in which actors share the application. In `swarm` the seed draws them, because a fault may need the
 * absence of one feature as much as the presence of another. `everybody` has all that the mode allows; its odd seeds are
 * short and draw no faults.
 */
export function swarmScenarios(load: () => Promise<Application>, actors: readonly Actor[]): SystemScenario[] {
  const [users, operators] = [
    actors.filter((each) => !each.isOperator),
    actors.filter((each) => each.isOperator),
  ];
  return [
    {
      name: SWARM,
      async play(world) {
        const { random } = world;
        const mode = random.pick(["production", ...MODES] as const);
        const cast = [
          ...subset(
            users.filter((user) => fits(user, mode)),
            random.between(3, 6),
            random,
          ),
          ...subset(operators, random.between(1, 4), random),
        ];
        return playTogether(world, cast, { application: await load(), mode, seconds: SECONDS });
      },
    },
    {
      name: EVERYBODY,
      async play(world) {
        const mode = MODES[world.seed % MODES.length];
        const cast = [...users, ...operators].filter((actor) => fits(actor, mode));
        const isCalm = world.seed % 2 === 1;
        return playTogether(world, cast, {
          application: await load(),
          mode,
          isCalm,
          seconds: isCalm ? SECONDS / 2 : SECONDS,
        });
      },
    },
  ];
}

/** Lists the pairs of actors and modes that a seed can draw. */
export function possiblePairs(actors: readonly Actor[]): Set<string> {
  return new Set(
    MODES.flatMap((mode) =>
      pairsOf([mode, ...actors.filter((actor) => fits(actor, mode)).map(({ name }) => name)]),
    ),
  );
}

export function pairsOf(names: readonly string[]): string[] {
  return names.flatMap((one) => names.filter((other) => one < other).map((other) => `${one} ${other}`));
}

const fits = (actor: Actor, mode: Mode): boolean => (actor.mode ?? mode) === mode;

/** Draws items, and keeps their order. */
function subset<Item>(items: readonly Item[], count: number, random: Random): Item[] {
  const kept = [...items];
  while (kept.length > count) kept.splice(random.below(kept.length), 1);
  return kept;
}
