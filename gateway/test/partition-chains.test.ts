import { expect, test } from "vitest";
import type { ClusterPort } from "../cluster-port.ts";
import { PartitionChains } from "../partitions/partition-chains.ts";
import { type ChainedSequence, CommandChain } from "../requests/command-chain.ts";

const [first, second] = [{}, {}] as [ClusterPort, ClusterPort];

/** Makes one connection. `send` returns the predecessor that the partition is told. */
function connection(): {
  chain: CommandChain;
  send: (number: number, port: ClusterPort) => number | undefined;
} {
  const [chains, chain] = [new PartitionChains(), new CommandChain()];
  const send = (number: number, port: ClusterPort): number | undefined => {
    const after = chain.add(number);
    const sequence: ChainedSequence = {
      sessionHash: new Uint8Array(16),
      number,
      acknowledged: 0,
      after,
      chain,
    };
    return chains.split({ timeoutMs: 1, sequence })(port).sequence?.after;
  };
  return { chain, send };
}

test("a command follows the last one for its own partition, and a retry follows none", () => {
  const { send } = connection();
  expect([send(1, first), send(2, second), send(3, first), send(4, second)]).toEqual([0, 0, 1, 2]);
  expect([send(3, first), send(4, second), send(5, first)]).toEqual([0, 0, 3]);
});

test("a command that the gateway has turned away for now holds up every partition", () => {
  const { chain, send } = connection();
  send(1, first);
  chain.add(2);
  expect([send(3, first), send(4, second)]).toEqual([2, 2]);
});
