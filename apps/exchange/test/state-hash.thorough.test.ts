import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { StateSection } from "@lockstep/cluster/state-machine/state-machine-snapshot";
import { START_US } from "@lockstep/cluster/test/state-machine-batches";
import { AccessClient } from "@lockstep/domain/access/access-messages";
import {
  ExchangeClient,
  type Message,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { TicketingClient, Together } from "@lockstep/domain/ticketing/ticketing-messages";
import { expect, test } from "vitest";
import { accepted } from "@lockstep/host/cluster-channel";
import { application } from "../application.ts";
import { MachineChannel, newMachine } from "../../framework/host/test/machine-channel.ts";
import { fieldsOf } from "./saved-state.ts";

/** Creates a state with something of every kind: the demo, and actions of its visitors. */
async function busyMachine(): Promise<StateMachine> {
  const channel = new MachineChannel(application);
  await application.demo!.fill(channel, START_US);
  const exchange = new ExchangeClient(channel);
  const order: Message<"PlaceOrder"> = {
    accountId: 1,
    marketId: 2,
    clientOrderId: 77,
    side: Side.Buy,
    type: OrderType.Limit,
    timeInForce: TimeInForce.GoodTillDate,
    selfTradePrevention: SelfTradePrevention.CancelNewest,
    postOnly: false,
    priceTicks: 65_010,
    quantityLots: 15,
    expiresAtUs: START_US + 60_000_000,
  };
  accepted(await exchange.placeOrder(order)); // Trades 10 lots and rests with 5.
  const { clientOrderId: _, ...unnamed } = order;
  const { orderId } = accepted(await exchange.placeOrder({ ...unnamed, priceTicks: 60_000 }));
  accepted(await exchange.cancelOrder({ accountId: 1, orderId })); // Leaves nothing to remember, so its place is free.

  const tickets = new TicketingClient(channel);
  const party = { showId: 1, accountId: 1, seatCount: 2, attributesAllowed: 0, together: Together.Row };
  const { holdId } = accepted(await tickets.holdBestAvailable(party));
  accepted(await tickets.buyHold({ holdId }));
  accepted(await tickets.holdBestAvailable(party));
  accepted(await tickets.createChart({ chartId: 9, focalX: 1, focalY: 2, name: "being built" }));

  const access = new AccessClient(channel);
  accepted(await access.createPrincipal({ principalId: 3, roles: 0, name: "Ann", subject: "oidc:ann" }));
  const encryptedSecret = new Uint8Array(32).fill(3);
  accepted(await access.createApiKey({ principalId: 1, keyId: "key-of-the-test", encryptedSecret }));
  return channel.machine;
}

const KINDS = [
  "cluster",
  "session",
  "timer",
  "idempotencyKey",
  "service 1 > asset",
  "service 1 > account",
  "service 1 > balance",
  "service 2 > exchange",
  "service 2 > market",
  "service 2 > order",
  "service 2 > freeOrder",
  "service 3 > boxOffice",
  "service 3 > chart",
  "service 3 > section",
  "service 3 > row",
  "service 3 > seat",
  "service 3 > show",
  "service 3 > price",
  "service 3 > showSection",
  "service 3 > hold",
  "service 3 > ticket",
  "service 4 > principal",
  "service 4 > apiKey",
];

function hashWith(saved: readonly StateSection[]): string {
  const machine = newMachine(application);
  machine.load(saved);
  return machine.stateHash();
}

test("the state hash of all services together changes with each field of each kind of entity", async () => {
  const machine = await busyMachine();
  const saved: StateSection[] = [];
  machine.save((section) => saved.push(section));
  const original = machine.stateHash();
  expect(hashWith(saved)).toBe(original);

  const tried = new Map<string, "seen" | "refused" | "missed" | "empty">();
  for (const field of fieldsOf(saved)) {
    const name = `${field.kind}.${field.name}`;
    const known = tried.get(name);
    // Each kind is tested once, in the first entity that has a value.
    if (known !== undefined && known !== "empty") continue;
    const altered = field.alter();
    tried.set(name, altered === undefined ? "empty" : verdictOn(altered, original));
  }
  const all = (verdict: string) => [...tried].filter(([, found]) => found === verdict).map(([name]) => name);
  expect(all("empty")).toEqual(["timer.payload"]); // No timer of these services has fields.
  // These values locate the state in the log and are not part of it; digests are compared beside the hash.
  expect(all("missed")).toEqual([
    "machine.appliedIndex",
    "machine.logBytes",
    "machine.repliesDigest",
    "machine.eventsDigest",
  ]);
  // Shows without their chart, and tickets without a status or their show, cannot be loaded.
  expect(all("refused")).toEqual([
    "service 3 > chart.sealed",
    "service 3 > show.chartId",
    "service 3 > ticket.status",
    "service 3 > ticket.showId",
  ]);
  const kinds = [...new Set(all("seen").map((name) => name.slice(0, name.lastIndexOf("."))))];
  expect(kinds).toEqual(KINDS);
});

function verdictOn(altered: readonly StateSection[], original: string): "seen" | "refused" | "missed" {
  try {
    return hashWith(altered) === original ? "missed" : "seen";
  } catch {
    return "refused";
  }
}
