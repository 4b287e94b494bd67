import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import { type Message, TicketingClient } from "@lockstep/domain/ticketing/ticketing-messages";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { done } from "../bench/port-channel.ts";
import { OPERATOR, PRICE, SHOW_ID } from "./arena.ts";

const QUERY_TIMEOUT_MS = 10_000;

/**
 * Returns the money that was never deposited but is in the books, or that the payee has beyond its sales, in minor
 * units.
 */
export async function createdMoney(queries: ClientChannel, soldCount: number): Promise<number> {
  const accounts = new AccountsClient(queries);
  const [{ deposited, free, held }] = done(await accounts.conservation({})).assets;
  const { balances } = done(await accounts.balances({ accountId: 1 }));
  const paid = balances[0]?.free ?? 0;
  return Math.abs(free + held - deposited) + Math.abs(paid - soldCount * PRICE);
}

/**
 * Compares the figures of the nodes, because hashing half a million customers would delay them.
 *
 * @throws Error when they differ
 */
export async function compareNodes(cluster: ClusterProcesses): Promise<Message<"OfficeFiguresDetails">> {
  const all: Message<"OfficeFiguresDetails">[] = [];
  const states = new Set<string>();
  for (const nodeId of cluster.nodeIds) {
    await cluster.caughtUp(nodeId);
    const queries = queryChannel(cluster.clientOf(nodeId));
    const office = new TicketingClient(queries);
    const figures = done(await office.officeFigures({}));
    const money = done(await new AccountsClient(queries).conservation({}));
    states.add(JSON.stringify([figures, money, done(await office.show({ showId: SHOW_ID }))]));
    all.push(figures);
  }
  if (states.size !== 1) throw new Error(`the nodes differ: ${[...states].join(", ")}`);
  return all[0];
}

/** Sends queries to the nearest node, as the operator. */
export function queryChannel(client: ClusterClient): ClientChannel {
  return {
    request: (_schemaId, message) =>
      new Promise((resolve, reject) => {
        const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void => {
          if (outcome === Outcome.Replied) resolve(bytes.slice());
          else reject(new Error("no node answers"));
        };
        const options = { consistency: "local", timeoutMs: QUERY_TIMEOUT_MS } as const;
        client.query(OPERATOR, message, options, { onAnswer }, 0);
      }),
  };
}
