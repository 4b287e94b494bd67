import { ChannelFollower, type FollowedLog } from "@lockstep/gateway/events/channel-follower";
import { type Fields, RETRY_MS } from "@lockstep/gateway/feed/feed";
import type { ProblemBody } from "@lockstep/gateway/problem";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { followedLogs } from "@lockstep/gateway/websocket/channel-snapshot";

/** Parts of a market's state: the channel and event that change each, and the query that has it. */
const PARTS = {
  phase: ["exchange.markets", "market-phase-changed", "exchange.market"],
  rules: ["exchange.market-rules", "market-rules-changed", "exchange.market"],
  auction: ["exchange.auctions", "indicative-price-changed", "exchange.auction"],
} as const;

export interface PartListener {
  /** Called with the query's reply or the event, each of which has the whole part. */
  onState(state: Fields, timeUs: number, position: number): void;
  onFailed(problem: ProblemBody): void;
}

/** Follows a part of one market's state, also in a channel that has the events of all markets. */
export function followMarket(
  cluster: GatewayCluster,
  marketId: number,
  part: keyof typeof PARTS,
  listener: PartListener,
): ChannelFollower {
  const [path, eventName, query] = PARTS[part];
  const { catalog } = cluster;
  const [channel, key] = [catalog.channel(path)!, String(marketId)];
  const ofMarket = { ...catalog.channel("exchange.auctions")!, image: catalog.request("query", query) };
  const [{ hub, fetchSnapshot }] = followedLogs(cluster, ofMarket, key, ANONYMOUS);
  const log: FollowedLog = {
    hub,
    fetchSnapshot: (_channel, _key, ...rest) => fetchSnapshot(ofMarket, key, ...rest),
  };
  const follower = new ChannelFollower([log], channel, channel.key === undefined ? "" : key, {
    isPrompt: true,
    isReady: true,
    retryMs: RETRY_MS,
    onSnapshot: ({ bodies, cursors }) => listener.onState(bodies[0], hub.timeUs, cursors[0].position),
    take(events, after) {
      for (const { event, body, timeUs = hub.timeUs, position } of events.after(after)) {
        if (event === eventName && body["marketId"] === marketId) listener.onState(body, timeUs, position);
      }
      return events.newest!;
    },
    onFailed: (problem) => listener.onFailed(problem),
  });
  follower.start();
  return follower;
}
