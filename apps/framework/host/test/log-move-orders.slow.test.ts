import { afterEach, expect, test } from "vitest";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { EXPORT_ORDERS, IMPORT_ORDERS, NODE_IDS, type Order, type Step } from "./move-orders.ts";
import { MovingMachines } from "./moving-machines.ts";

if (natsMissing !== undefined) console.warn(natsMissing);

afterEach(stopProcesses);

/** `ORDERS=all` runs every order, on processes. By default one runs in this process; log-move-model.slow.test.ts has them all. */
const isExhaustive = process.env["ORDERS"] === "all";
const timeout = 300_000;
const chosen = (orders: readonly Order[], sample: string): Order[] =>
  orders.filter(({ name }) => isExhaustive || name === sample);

async function begin(place: "disks" | "nats"): Promise<MovingMachines> {
  const { address } = await NatsServers.start(1);
  const machines = await MovingMachines.start({ address, hasProcesses: isExhaustive }, place);
  await machines.leaveBehind();
  return machines;
}

test
  .skipIf(natsMissing !== undefined)
  .for(chosen(EXPORT_ORDERS, "move 3, start 3, stop 1, start 1, stop 2, start 2"))(
  "to NATS, nothing acknowledged is lost: $name",
  { timeout },
  async ({ steps }) => {
    const machines = await begin("disks");
    await moveToNats(machines, steps);
    expect(await machines.balances()).toEqual(NODE_IDS.map(() => machines.acknowledged));
  },
);

test.skipIf(natsMissing !== undefined).for(chosen(IMPORT_ORDERS, "stop 1, move 3"))(
  "back from NATS, nothing acknowledged is lost, or the import is refused: $name",
  { timeout },
  async ({ steps }) => {
    const machines = await begin("nats");
    await moveBack(machines, steps);
    expect(await machines.balances()).toEqual(NODE_IDS.map(() => machines.acknowledged));
  },
);

/** @returns the reason if the step is refused, otherwise "" */
async function take(machines: MovingMachines, [action, nodeId]: Step, to: "disks" | "nats"): Promise<string> {
  if (action === "start") return (await machines.start(nodeId, to)) ?? "";
  if (action === "move") {
    return (await (to === "nats" ? machines.export(nodeId) : machines.import(nodeId, "--accept-loss")))
      .stderr;
  }
  await machines.stop(nodeId);
  return "";
}

async function moveToNats(machines: MovingMachines, steps: readonly Step[]): Promise<void> {
  const moved: number[] = [];
  for (const step of steps) {
    expect(await take(machines, step, "nats")).toBe("");
    if (step[0] === "start") moved.push(step[1]);
    const onDisks = machines.runningIds.length - moved.length;
    if (onDisks >= 2 || moved.length >= 2) await machines.deposit();
    if (moved.length !== 1) continue;
    await machines.reports(moved[0]!, "more members must confirm");
    expect(await machines.isReady(moved[0]!)).toBe(false);
  }
}

async function moveBack(machines: MovingMachines, steps: readonly Step[]): Promise<void> {
  let isImported = false;
  for (const step of steps) {
    const isTooEarly = step[0] === "move" && machines.runningIds.length > 0;
    expect(await take(machines, step, "disks")).toMatch(isTooEarly ? /stop all nodes/ : /^$/);
    isImported ||= step[0] === "move" && !isTooEarly;
    if (machines.runningIds.length >= (isImported ? 2 : 1)) await machines.deposit();
  }
  if (isImported) return;
  await machines.stop(...NODE_IDS);
  expect(await machines.import(3, "--accept-loss")).toMatchObject({ code: 0 });
  await machines.startAll("disks");
}
