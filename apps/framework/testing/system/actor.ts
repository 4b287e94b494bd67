import type { Feature } from "@lockstep/host/features";
import type { SystemScenario } from "./scenario.ts";
import { playTogether, type Stage } from "./stage.ts";
import type { Mode } from "./system-cluster.ts";

/**
 * A kind of user, or an operator, with its checks. Actors share a cluster, so each creates its own assets, accounts and
 * shows, and judges only those.
 */
export interface ActorDefinition {
  readonly name: string;
  /** True if it works on the cluster rather than with the product. */
  readonly isOperator?: boolean;
  /** Features that it uses, in an application's order. Those that the application lacks are added. */
  readonly features: readonly Feature[];
  /** Names of the host's built-in features that it uses, such as `backup`. */
  readonly builtIn?: readonly string[];
  /** True if it needs the history, or a thread or a tool that reads the log. */
  readonly needsFiles?: boolean;
  /** The only mode in which it can run. */
  readonly mode?: Mode;
  /** What it counts with `world.count` in most runs. If one never happens, its checks prove nothing. */
  readonly mustSee: readonly string[];
  /** Calls `stage.start`, then `stage.trouble`, and judges what it saw. */
  act(stage: Stage): Promise<void>;
}

/** As a scenario, an actor runs alone on an application of its features. That is the fastest way to debug it or to try a mutant. */
export type Actor = ActorDefinition & SystemScenario;

export function defineActor(definition: ActorDefinition): Actor {
  return {
    ...definition,
    play: (world) => playTogether(world, [definition], { mode: definition.mode ?? "development" }),
  };
}

export function isActor(scenario: SystemScenario): scenario is Actor {
  return "act" in scenario;
}
