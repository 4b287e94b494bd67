import { type Signal, signal } from "@preact/signals";
import { clusterNowUs } from "../session/cluster-clock.ts";
import { leaderId, nodes, type NodeView } from "../session/nodes.ts";
import { accountId, accountsKnown } from "../session/reference-data.ts";
import { http } from "../session/http.ts";
import { loadOtherScreens } from "../shell/shell.tsx";
import { type LoadResult, LoadTest } from "./load-test.ts";

const LOSSES = ["kill", "pause", "cut-off"] as const;
/** Actions that separate a node from the others. */
export type NodeLoss = (typeof LOSSES)[number];
export type NodeAction = NodeLoss | "resume" | "start" | "reconnect";

/** The effect of a node's loss on the clients. */
export interface Incident {
  readonly nodeId: number;
  readonly wasLeader: boolean;
  readonly timeUs: number;
  readonly action: NodeLoss;
  /** Undefined while commands are still sent. */
  readonly outcome: IncidentOutcome | undefined;
}

export interface IncidentOutcome {
  /** Undefined if no commands were sent meanwhile. */
  readonly result: LoadResult | undefined;
  readonly leaderId: number;
  readonly term: number;
}

/** Nodes that this page has stopped or cut off and not restored, with the action. */
export const losses: Signal<ReadonlyMap<number, NodeLoss>> = signal(new Map());

const BEFORE_MS = 1_000;
const AFTER_MS = 3_000;
const LOOK_MS = 100;

export const incident: Signal<Incident | undefined> = signal();
/** True while the effect of a loss is measured; no other node can be stopped meanwhile. */
export const isMeasuring: Signal<boolean> = signal(false);
export const actionComplaint: Signal<string | undefined> = signal();

/** Restores a node; or stops it while commands are sent, and counts their outcomes. */
export async function actOn(node: NodeView, action: NodeAction): Promise<void> {
  actionComplaint.value = undefined;
  try {
    if (isLoss(action)) await takeAway(node, action);
    else await order(node.nodeId, action);
  } catch (error) {
    actionComplaint.value = (error as Error).message;
  }
}

export const isLoss = (action: NodeAction): action is NodeLoss => LOSSES.includes(action as NodeLoss);

async function takeAway(node: NodeView, action: NodeLoss): Promise<void> {
  isMeasuring.value = true;
  try {
    await alone(() => measureLoss(node, action));
  } catch (error) {
    incident.value = undefined;
    throw error;
  } finally {
    isMeasuring.value = false;
  }
}

/**
 * Runs a measurement while no other page does, because two would count each other's commands. Browsers have no locks
 * for pages from plain http.
 */
async function alone(measure: () => Promise<void>): Promise<void> {
  const { locks } = navigator as { readonly locks?: LockManager };
  if (locks === undefined) await measure();
  else await locks.request("load test", measure);
}

async function measureLoss({ nodeId }: NodeView, action: NodeLoss): Promise<void> {
  await Promise.all([accountsKnown(), loadOtherScreens()]); // The node may be the one that serves them.
  // Without accounts, an application offers no command to count.
  const load = accountId.peek() === 0 ? undefined : await LoadTest.start();
  await sleep(BEFORE_MS);
  const wasLeader = leaderId.peek() === nodeId;
  try {
    await order(nodeId, action);
  } catch (error) {
    await load?.finish();
    throw error;
  }
  const begun = { nodeId, wasLeader, action, timeUs: clusterNowUs(), outcome: undefined };
  incident.value = begun;
  await sleep(AFTER_MS);
  while (!nodes.peek().some(leads)) await sleep(LOOK_MS); // Without a majority, no node leads until one is restored.
  const result = await load?.finish();
  const term = Math.max(...nodes.peek().map(({ report }) => report?.term ?? 0));
  incident.value = { ...begun, outcome: { result, leaderId: leaderId.peek(), term } };
}

/** A node that is cut off may wrongly consider itself the leader for a while. */
const leads = ({ report }: NodeView): boolean => report?.role === "leader" && !report.isCutOff;

/** Sends an action. If the node that gets it has ended, the client tries the next one. */
async function order(nodeId: number, action: NodeAction): Promise<void> {
  await http.peek()!.command(`cluster.nodes/${nodeId}/${action}`, {});
  const others = [...losses.peek()].filter(([each]) => each !== nodeId);
  losses.value = new Map(isLoss(action) ? [...others, [nodeId, action]] : others);
}

function sleep(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}
