import type { Random } from "../drawing/random.ts";
import { encodeAccountsRequest } from "../drawing/request-encoder.ts";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import type { Cluster } from "./cluster.ts";
import type { Load } from "./load/load.ts";
import { ACCOUNT, ASSET, OPERATOR } from "./load/people.ts";
import type { Network } from "./network/network.ts";
import type { UndoList } from "./undo-list.ts";

/** A cluster under load, with the tools that a scenario's steps need. */
export interface StageParts {
  readonly cluster: Cluster;
  readonly network: Network;
  readonly load: Load;
  readonly random: Random;
  readonly undo: UndoList;
  /** Duration of the trouble. */
  readonly seconds: number;
  readonly log: (text: string) => void;
}

export class Stage {
  readonly cluster: Cluster;
  readonly network: Network;
  readonly load: Load;
  readonly random: Random;
  readonly undo: UndoList;
  readonly seconds: number;
  readonly log: (text: string) => void;
  /** Nodes that the last step selected. */
  victims: readonly number[] = [];

  constructor({ cluster, network, load, random, undo, seconds, log: tell }: StageParts) {
    this.cluster = cluster;
    this.network = network;
    this.load = load;
    this.random = random;
    this.undo = undo;
    this.seconds = seconds;
    this.log = tell;
  }

  async choose(who: NodeChoice): Promise<readonly number[]> {
    this.victims = await who.of(this);
    return this.victims;
  }

  /** All members except the selected ones. */
  get others(): readonly number[] {
    return this.cluster.members.filter((nodeId) => !this.victims.includes(nodeId));
  }

  /** Sends one command from a new client. @returns its outcome, with the reason */
  async command(seconds: number): Promise<{ readonly outcome: Outcome; readonly reason: string }> {
    const client = this.cluster.connect(this.random.pick(this.cluster.members));
    const deposit = { accountId: ACCOUNT.house, assetId: ASSET.quote, amount: 1 };
    const message = encodeAccountsRequest("Deposit", deposit);
    try {
      return await new Promise((resolve) => {
        const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void =>
          resolve({ outcome, reason: outcome === Outcome.Replied ? "" : new TextDecoder().decode(bytes) });
        client.submit(OPERATOR, message, { timeoutMs: seconds * 1_000 }, { onAnswer }, 0);
      });
    } finally {
      this.cluster.disconnect(client);
    }
  }
}

/** Selects the nodes of a step. */
export interface NodeChoice {
  readonly text: string;
  of(stage: Stage): Promise<readonly number[]>;
}

export const leader: NodeChoice = {
  text: "the leader",
  of: async ({ cluster }) => [await cluster.awaitLeader()],
};

export const follower: NodeChoice = {
  text: "a follower",
  of: async ({ cluster, random }) => {
    const leaderId = await cluster.awaitLeader();
    return [random.pick(cluster.members.filter((nodeId) => nodeId !== leaderId))];
  },
};

export const allNodes: NodeChoice = {
  text: "all nodes",
  of: ({ cluster }) => Promise.resolve(cluster.members),
};

/** Selects a majority that includes the leader. */
export const majority: NodeChoice = {
  text: "a majority",
  of: async ({ cluster }) => {
    const leaderId = await cluster.awaitLeader();
    const rest = cluster.members.filter((nodeId) => nodeId !== leaderId);
    return [leaderId, ...rest.slice(0, Math.floor(cluster.members.length / 2))];
  },
};

/** Selects the nodes of the previous step. */
export const sameNodes: NodeChoice = {
  text: "it",
  of: ({ victims }) => Promise.resolve(victims),
};
