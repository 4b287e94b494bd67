import type { EventStretch, EventTaker } from "@lockstep/cluster/history/event-taker";
import { LAST_STEP } from "@lockstep/cluster/history/history";
import { takeMissedEvents } from "@lockstep/cluster/history/missed-events";
import { bareExchange } from "../baselines/bare-exchange.ts";
import { bareExchangeNode, startCluster } from "../../bench/cluster-processes.ts";
import { RunGenerator } from "../orders/run-generator.ts";
import { type VenueSize, setUpVenue } from "../orders/venue-setup.ts";
import { drawLap } from "../orders/market-orders.ts";
import { OrderFlow } from "../orders/order-flow.ts";
import type { Workplace } from "../../workplace.ts";

export interface FlowSize extends VenueSize {
  readonly commands: number;
}

/** Log of a stopped node, whose last commands are those of the order flow. */
export interface RecordedFlow {
  readonly directory: string;
  readonly lastPosition: number;
}

/** Resting orders in each market, and commands in its lap, as `binary` has them by default. */
const LIVE_ORDERS = 100;
const LAP_COMMANDS = 2_000;
const RUN_COMMANDS = 512;
/** Commands that are sent together. Their events are about a stretch of a running node's history. */
const PORTION_COMMANDS = 4_096;

/** Flow whose opening continues with as many commands as the caller allows. */
class PortionedFlow extends OrderFlow {
  left = 0;
  private isOpen = false;

  override nextOfOpening(): boolean {
    this.isOpen ||= !super.nextOfOpening();
    if (!this.isOpen) return true;
    if (this.left === 0) return false;
    this.left--;
    this.next();
    return true;
  }
}

/** Sends the order flow to a node without history and snapshots, and stops the node. */
export async function recordFlow(workplace: Workplace, size: FlowSize): Promise<RecordedFlow> {
  const cluster = await startCluster(workplace, 1, [], bareExchangeNode);
  const client = cluster.client();
  const flow = new PortionedFlow(drawLap(LIVE_ORDERS, LAP_COMMANDS), await setUpVenue(client, size));
  const generator = new RunGenerator({
    client,
    flow,
    runCommands: RUN_COMMANDS,
    window: PORTION_COMMANDS,
    rate: undefined,
  });
  for (let left = size.commands; left > 0; left -= PORTION_COMMANDS) {
    flow.left = Math.min(left, PORTION_COMMANDS);
    await generator.open();
  }
  if (generator.refused.size > 0) throw new Error("the node refused commands of the flow");
  const lastPosition = (await cluster.status(1))!.appliedPosition;
  client.stop();
  await cluster.terminate(1);
  return { directory: cluster.directoryOf(1), lastPosition };
}

/** Replays the log as a history does that has missed its events. @param take gets the events of each batch, on loan */
export async function replayFlow(
  { directory, lastPosition }: RecordedFlow,
  take: (stretch: EventStretch) => void,
): Promise<void> {
  const taker: EventTaker = { cursor: { position: 0, step: LAST_STEP }, take, beginAfter: () => {} };
  const machine = await takeMissedEvents({
    directory,
    application: bareExchange,
    taker,
    throughPosition: lastPosition,
    leaveOutThrough: 0,
    onProgress: () => Promise.resolve(),
    notice: () => {},
  });
  if (machine?.appliedPosition !== lastPosition) {
    throw new Error(`the replay ended before position ${lastPosition}`);
  }
}
