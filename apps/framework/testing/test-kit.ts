import { fileURLToPath } from "node:url";
import type { MessageTypes, Protocol } from "@lockstep/domain/contract/protocol";
import { comparePast } from "./recorded-log.ts";
import { Scenario } from "./scenario.ts";
import { ScenarioError } from "./scenario-error.ts";
import type { Tested, TypesOf } from "./machine/tested.ts";
import { type Chosen, chosenByEnvironment, runVariants } from "./variants/choice.ts";
import { Vocabulary } from "./drawing/vocabulary.ts";

/**
 * Plays a scenario: runs its body once, then repeats its steps in several variants, which must all give
 * the same result.
 */
export interface PlayScenario<Types extends MessageTypes> {
  (body: (scenario: Scenario<Types>) => void | undefined, options?: ScenarioOptions): void;
  /**
   * Plays a recorded past: a capture, or a log with a command and its answer on each line.
   *
   * @throws ScenarioError with the commands that have other answers now
   */
  past(this: void, file: URL): void;
}

/** Type for functions that play a part of scenarios: `function race({ given }: ScenarioOf<typeof scenario>)`. */
export type ScenarioOf<Play> = Play extends PlayScenario<infer Types> ? Scenario<Types> : never;

export interface ScenarioOptions {
  /** Variants of the repetition; by default a few that the seed selects, or SCENARIO_VARIANTS. */
  readonly variants?: Chosen;
  /** Version of the services' behaviour at the beginning; by default the highest one of the application. */
  readonly version?: number;
  /** Versions of single services at the beginning, by name; 0 for an extension that is not added yet. */
  readonly versions?: Readonly<Record<string, number>>;
  /** True to treat an exception in an extension or a service in one file as a node does. By default it fails the test. */
  readonly survivesExceptions?: boolean;
  /** Steps between the snapshots of the variant `snapshots`, for a long scenario; 1 by default. */
  readonly snapshotSteps?: number;
  /** Seed; by default derived from the scenario's steps, or SCENARIO_SEED. */
  readonly seed?: number;
}

/**
 * Creates a function that plays scenarios of an application, or of some services with their protocols:
 *
 *     const scenario = testKit(application);
 *
 *     test("the higher bid leads", () =>
 *       scenario(({ given, when }) => {
 *         given(seller, "OpenAuction", { item: "a lamp" });
 *         when(bob, "PlaceBid", { auctionId: 1, amount: 120 }).expect("BidAccepted", { amount: 120 });
 *       }));
 *
 * @param defaults of all its scenarios
 */
export function testKit<P extends Protocol>(
  tested: Tested<P>,
  defaults: ScenarioOptions = {},
): PlayScenario<TypesOf<P>> {
  const isNamed = ({ contract }: Protocol): boolean =>
    tested.protocols.some((known) => known.contract.schemaId === contract.schemaId);
  const ofHistory = (tested.projections ?? []).map(({ protocol }): Protocol => protocol);
  const vocabulary = new Vocabulary([
    ...tested.protocols,
    ...ofHistory.filter((protocol) => !isNamed(protocol)),
  ]);
  const play = (
    body: (scenario: Scenario<TypesOf<P>>) => void | undefined,
    options?: ScenarioOptions,
  ): void => {
    const { chosen, seed } = chosenByEnvironment();
    const {
      variants = chosen ?? "few",
      version,
      versions = {},
      survivesExceptions = false,
      snapshotSteps = 1,
      ...rest
    } = { ...defaults, ...options };
    const begun = {
      ...tested,
      activeVersions: versions,
      survivesExceptions,
      ...(version !== undefined && { activeVersion: version }),
    };
    try {
      const scenario = new Scenario<TypesOf<P>>(begun, vocabulary);
      const returned: unknown = body(scenario);
      if (returned instanceof Promise) {
        throw new ScenarioError("a scenario waits for nothing: its body is not async");
      }
      const { played, state } = scenario;
      runVariants({ tested: begun, vocabulary, played, state, snapshotSteps }, variants, seed ?? rest.seed);
    } catch (error) {
      if (error instanceof ScenarioError) error.stack = withoutKit(error.stack);
      throw error;
    }
  };
  const past = (file: URL): void => comparePast(tested, vocabulary, fileURLToPath(file));
  return Object.assign(play, { past });
}

/** Removes the kit's own lines from a stack, so that it begins at the line of the test. */
function withoutKit(stack: string | undefined): string {
  const own = import.meta.dirname;
  const lines = (stack ?? "").split("\n");
  const isFrame = (line: string): boolean => /^\s+at /.test(line);
  const isOwn = (line: string): boolean => line.includes(own) && !line.includes(`${own}/test/`);
  const isNative = (line: string): boolean => /<anonymous>|native|node:/.test(line);
  const first = lines.findIndex((line) => isFrame(line) && !isOwn(line) && !isNative(line));
  return [...lines.filter((line) => !isFrame(line)), ...lines.slice(Math.max(0, first)).filter(isFrame)].join(
    "\n",
  );
}
