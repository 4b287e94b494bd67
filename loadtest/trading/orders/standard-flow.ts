import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { RunGenerator } from "./run-generator.ts";
import { drawLap } from "./market-orders.ts";
import { OrderFlow } from "./order-flow.ts";
import { setUpVenue, type VenueSize } from "./venue-setup.ts";

// The defaults of `binary`, for the loads that have no options for them.
export const STANDARD_LOOP = { runCommands: 512, window: 64_512, rate: undefined } as const;
const MIX = { adds: 60, cancels: 30, takers: 10 };
const LIVE_ORDERS = 100;
const LAP_COMMANDS = 2_000;

/** Sets up a venue and fills its books. @returns the flow that goes on from there */
export async function openStandardFlow(
  client: ClusterClient,
  size: VenueSize,
  Flow: typeof OrderFlow = OrderFlow,
): Promise<OrderFlow> {
  const flow = new Flow(drawLap(LIVE_ORDERS, LAP_COMMANDS, MIX), await setUpVenue(client, size));
  await new RunGenerator({ client, flow, ...STANDARD_LOOP }).open();
  return flow;
}
