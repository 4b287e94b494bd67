import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { RunGenerator } from "./run-generator.ts";
import type { MarketOrders } from "./market-orders.ts";
import { OrderFlow } from "./order-flow.ts";
import { drawLapOf, type Mix } from "./order-mix.ts";
import { setUpVenue, type VenueSize } from "./venue-setup.ts";

// The defaults of `binary`, for the loads that have no options for them.
export const STANDARD_LOOP = { runCommands: 512, window: 64_512, rate: undefined } as const;
const LIVE_ORDERS = 100;
const LAP_COMMANDS = 2_000;

export interface FlowLoad extends VenueSize {
  readonly mix: Mix;
}

export function standardLap(mix: Mix): MarketOrders {
  return drawLapOf(mix, LIVE_ORDERS, LAP_COMMANDS);
}

/** Sets up a venue and fills its books. @returns the flow that goes on from there */
export async function openStandardFlow(
  client: ClusterClient,
  load: FlowLoad,
  Flow: typeof OrderFlow = OrderFlow,
): Promise<OrderFlow> {
  const flow = new Flow(standardLap(load.mix), await setUpVenue(client, load));
  await new RunGenerator({ client, flow, ...STANDARD_LOOP }).open();
  return flow;
}
