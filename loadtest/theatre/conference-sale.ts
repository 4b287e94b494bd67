import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import {
  decodeTicketingReply,
  encoders,
  TicketingClient,
  type TicketingReply,
} from "@lockstep/domain/ticketing/ticketing-messages";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { startCluster } from "../bench/cluster-processes.ts";
import { done } from "../bench/port-channel.ts";
import { accountOf, callerOf, SHOW_ID } from "./arena.ts";
import { type ConferenceSize, EARLY_BIRD, openConference, PASS } from "./conference.ts";
import { compareNodes, createdMoney, queryChannel } from "./office-checks.ts";
import type { OnsaleOptions } from "./onsale.ts";

/** Buyers that wait for an answer at the same time. */
const AT_ONCE = 1_000;
const TIMEOUT_MS = 60_000;

export interface ConferenceReport extends Report<OnsaleOptions> {
  readonly conference: ConferenceSize;
  /** Tickets by the replies that buyers got. */
  readonly earlyBirds: number;
  readonly passes: number;
  /** Sold places of each quota, by the ticket office. */
  readonly sold: Readonly<Record<string, number>>;
  readonly seconds: number;
  readonly oversold: number;
  /** Money that was not there before, in minor units. */
  readonly created: number;
}

/** Lets each buyer try for an early bird and then for a pass, and kills the leader when half of the passes are sold. */
export async function measureConference(
  options: OnsaleOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<ConferenceReport>> {
  const conference = { earlyBirds: options.size, passes: 50 * options.size, customers: 500 * options.size };
  const cluster = await startCluster(workplace, 3, options.nodeFlags);
  const client = cluster.client();
  await openConference(client, conference);
  const leaderId = await cluster.leader();

  tell("on sale");
  const beganMs = performance.now();
  const bought = { [EARLY_BIRD]: 0, [PASS]: 0 };
  let next = 0;
  const serve = async (): Promise<void> => {
    while (next < conference.customers) {
      const productNumber = await buy(client, accountOf(next++));
      if (productNumber === undefined) continue;
      bought[productNumber]++;
      if (productNumber === PASS && bought[PASS] === conference.passes / 2) await cluster.kill(leaderId);
    }
  };
  await Promise.all(Array.from({ length: Math.min(AT_ONCE, conference.passes / 5) }, serve));
  const seconds = (performance.now() - beganMs) / 1_000;

  await cluster.startNodes(leaderId);
  const { oversoldCount, ticketCount } = await compareNodes(cluster);
  const queries = queryChannel(client);
  const { quotas } = done(await new TicketingClient(queries).products({ showId: SHOW_ID }));
  return {
    conference,
    earlyBirds: bought[EARLY_BIRD],
    passes: bought[PASS],
    sold: Object.fromEntries(quotas.map(({ name, soldCount }) => [name, soldCount])),
    seconds,
    oversold: oversoldCount,
    created: await createdMoney(queries, ticketCount),
  };
}

export function conferenceText({
  conference,
  earlyBirds,
  passes,
  sold,
  seconds,
  oversold,
  created,
}: ConferenceReport): string {
  return [
    `method     three nodes; ${conference.customers} buyers for ${conference.earlyBirds} early birds and ${conference.passes} passes that share two days;`,
    "           the leader is killed when half of the passes are sold",
    `bought     ${earlyBirds} early birds and ${passes} passes, in ${seconds.toFixed(1)} s`,
    `quotas     ${Object.entries(sold)
      .map(([name, count]) => `${name} ${count}`)
      .join(", ")}`,
    `checked    ${oversold} oversold, ${created} money created, and all nodes have the same figures`,
  ].join("\n");
}

/** @returns the product that the customer has bought; undefined if both were sold out */
async function buy(client: ClusterClient, accountId: number): Promise<number | undefined> {
  for (const productNumber of [EARLY_BIRD, PASS]) {
    const lines = [{ productNumber, ticketCount: 1, addOns: [] }];
    const held = await send(client, accountId, (message) =>
      new encoders.HoldProducts().claim(message).set({ showId: SHOW_ID, accountId, lines }),
    );
    if (held.template !== "HoldPlaced") continue;
    done(
      await send(client, accountId, (message) =>
        new encoders.BuyHold().claim(message).set({ holdId: held.holdId }),
      ),
    );
    return productNumber;
  }
  return undefined;
}

function send(
  client: ClusterClient,
  accountId: number,
  write: (message: MessageBuffer) => unknown,
): Promise<TicketingReply> {
  const { promise, resolve, reject } = Promise.withResolvers<TicketingReply>();
  const message = new MessageBuffer();
  write(message);
  const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void =>
    outcome === Outcome.Replied
      ? resolve(decodeTicketingReply(bytes))
      : reject(new Error("a buyer got no answer"));
  client.submit(callerOf(accountId), message.message(), { timeoutMs: TIMEOUT_MS }, { onAnswer }, 0);
  return promise;
}
