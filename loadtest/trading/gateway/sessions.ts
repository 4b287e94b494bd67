import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import type { Answers, ClosedLoop } from "../../bench/closed-loops.ts";
import { PLAIN_SHARES } from "../orders/market-orders.ts";
import { OrderFlow } from "../orders/order-flow.ts";
import { drawLapOf, type Mix } from "../orders/order-mix.ts";
import type { Form } from "../orders/place-order.ts";
import type { OpenedVenue } from "../orders/venue-setup.ts";
import { JsonFormat } from "./socket-frames.ts";
import { SocketGenerator } from "./socket-generator.ts";

/** Resting orders in each market: an account may have 10,000 open orders. */
const LIVE_ORDERS = 50;
const LAP_COMMANDS = 2_000;

export interface Session extends ClosedLoop {
  /** Waits for the commands under way, and leaves the connection open. */
  rest(): Promise<void>;
}

/** A way to trade over a connection that stays open. */
export interface SessionProtocol {
  /** Returns the options with which a node serves it, if it needs a port of its own. */
  nodeFlags(port: number): readonly string[];
  /** @param target its venue has only the session's account */
  open(target: SessionTarget, flow: OrderFlow): Promise<Session>;
}

/** Node and venue of a load, which has a session for each account. */
export interface SessionTarget {
  readonly protocol: SessionProtocol;
  /** Form of a WebSocket's orders; by default integers, the stricter baseline. */
  readonly form?: Form;
  /** By default plain orders, which are all that a FIX session sends. */
  readonly mix?: Mix;
  readonly url: string;
  readonly port: number;
  /** Requests in flight of each session. */
  readonly window: number;
  /** Requests a second of each session; undefined for a closed loop, which WebSockets always are. */
  readonly rate?: number | undefined;
  readonly venue: OpenedVenue;
  readonly answers: Answers;
}

export const webSockets: SessionProtocol = {
  nodeFlags: () => [],
  open({ form = "integers", url, venue, window, answers }, flow) {
    const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
    const socket = {
      url: `${url.replace("http", "ws")}/v1/ws`,
      headers,
      format: new JsonFormat(venue, form),
    };
    return SocketGenerator.open({ ...socket, isEcho: false, window, ...answers }, flow);
  },
};

/** Opens a session with an account and markets of its own, because a FIX session trades for one account. */
export function openSession(target: SessionTarget, index: number): Promise<Session> {
  const { accountIds } = target.venue;
  const venue = { ...target.venue, accountIds: [accountIds[index]!] };
  const lap = drawLapOf(target.mix ?? PLAIN_SHARES, LIVE_ORDERS, LAP_COMMANDS);
  const flow = new OrderFlow(lap, venue, { index, of: accountIds.length });
  return target.protocol.open({ ...target, venue }, flow);
}
