import type { ClusterPort, SubmitOptions } from "../cluster-port.ts";
import type { ChainedSequence, CommandChain } from "../requests/command-chain.ts";

interface Split {
  /** Number of the last command that came to this port. */
  last: number;
  /** Number that a partition's next command follows, unless `byPort` has a later one. */
  forAll: number;
  readonly byPort: Map<ClusterPort, number>;
}

/** Splits each connection's chain of commands by partition, because a log can wait only for a command of its own. */
export class PartitionChains {
  readonly #splits = new WeakMap<CommandChain, Split>();

  /** @returns a function that gives the command's options for a partition, when it is sent there */
  split(options: SubmitOptions): (port: ClusterPort) => SubmitOptions {
    const sequence: ChainedSequence | undefined = options.sequence;
    if (sequence?.chain === undefined) return () => options;
    const { chain, number, after = 0 } = sequence;
    const known = this.#splits.get(chain);
    // After a retry, nothing precedes. A command that the gateway has turned away may be for any partition.
    const split = known?.last === after ? known : { last: 0, forAll: after, byPort: new Map() };
    this.#splits.set(chain, split);
    split.last = number;
    return (port) => {
      const before: number = split.byPort.get(port) ?? split.forAll;
      split.byPort.set(port, Math.max(before, number));
      return { ...options, sequence: { ...sequence, after: before < number ? before : 0 } };
    };
  }
}
