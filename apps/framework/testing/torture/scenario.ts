import type { Stage } from "./stage.ts";
import type { Need } from "./tools.ts";

/** An action on a cluster under load. */
export interface Step {
  /** Description: "kill -9 the leader". */
  readonly text: string;
  /** @throws Error if the action had no effect */
  run(stage: Stage): Promise<void>;
}

/**
 * Actions on a cluster, and the promise that it keeps in spite of them. verdict.ts has the checks at the end of every
 * run.
 */
export interface Scenario {
  readonly name: string;
  readonly nodes: 3 | 5;
  /** Expected result, in addition to those of all scenarios. */
  readonly promise: string;
  readonly needs?: readonly Need[];
  /** Set if bytes must be changed, which only the proxies can do. */
  readonly onProxies?: true;
  /** Set if packets must be lost, which only the kernel can do. */
  readonly onNamespaces?: true;
  /** Set if each node's directory must be a small file system of its own. */
  readonly onSmallDisks?: true;
  /** Set if the wall clock of each node must be adjustable. */
  readonly hasMovableClocks?: true;
  /** Arguments of every node, in addition to the usual ones. */
  readonly nodeArguments?: readonly string[];
  /** Set if an additional node is needed that is not a member at first. */
  readonly hasSpareNode?: true;
  readonly steps: readonly Step[];
}
