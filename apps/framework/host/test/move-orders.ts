export const NODE_IDS: readonly number[] = [1, 2, 3];

export type Step = readonly [action: "stop" | "move" | "start", nodeId: number];

export interface Order {
  readonly name: string;
  readonly steps: readonly Step[];
}

/**
 * The orders in which an operator can stop nodes 1 and 2, export the log on one machine, and start all three with `--log`. Node 3
 * is down already, and lags. Nodes 1 and 2 are alike, so 1 stops first. A start before the move and a move on a running node are
 * left out: they are refused, and change nothing.
 */
export const EXPORT_ORDERS: readonly Order[] = named(ordersAfter([]));

/** The same for an import. It is refused while any node runs, so such an order ends there. */
export const IMPORT_ORDERS: readonly Order[] = named(
  ordersAfter([]).map((steps) => {
    const movedAt = steps.findIndex(([action]) => action === "move");
    return movedAt < 2 ? steps.slice(0, movedAt + 1) : steps;
  }),
);

function ordersAfter(done: readonly Step[]): Step[][] {
  const has = (action: Step[0], nodeId?: number): boolean =>
    done.some((step) => step[0] === action && (nodeId ?? step[1]) === step[1]);
  const next = NODE_IDS.flatMap((nodeId): Step[] => {
    if (nodeId < 3 && !has("stop", nodeId)) return nodeId === 1 || has("stop", 1) ? [["stop", nodeId]] : [];
    if (!has("move")) return [["move", nodeId]];
    return has("start", nodeId) ? [] : [["start", nodeId]];
  });
  return next.length === 0 ? [[...done]] : next.flatMap((step) => ordersAfter([...done, step]));
}

function named(orders: readonly Step[][]): Order[] {
  const byName = new Map(orders.map((steps) => [steps.map((step) => step.join(" ")).join(", "), steps]));
  return [...byName].map(([name, steps]) => ({ name, steps }));
}
