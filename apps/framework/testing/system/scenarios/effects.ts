import { access } from "@lockstep/host/features";
import { webhooks } from "@lockstep/host/features/webhooks/feature";
import { TestWebhookReceiver } from "../../providers/webhook-receiver.ts";
import { ticker } from "../../ticker/application.ts";
import { defineActor } from "../actor.ts";
import type { SystemSimulation } from "../scenario.ts";
import type { Stage } from "../stage.ts";
import type { SystemCluster } from "../system-cluster.ts";
import type { World } from "../world.ts";
import { BAD_LABELS, printer } from "./printer.ts";

type Receiver = TestWebhookReceiver<{ readonly data: { readonly number: number } }>;

const WAIT_S = 8;

/** Receivers of webhooks fail, ask to wait and go away, and an effect's function leaves errors uncaught. */
async function act(stage: Stage): Promise<void> {
  const cluster = await stage.start();
  const { operator, world } = cluster;
  const receivers = [
    await addWebhook(cluster),
    await addWebhook(cluster),
    await addWebhook(cluster),
  ] as const;
  for (const receiver of receivers.slice(1)) receiver.faults = world.newRandom();

  const random = world.newRandom();
  let noteCount = 0;
  async function note(): Promise<void> {
    const times = random.between(1, 3);
    await operator.command("ticker.note", { desk: 1, times, text: "" });
    noteCount += times;
    await world.sleep(random.exponential(1_500));
  }
  const labels = new Map<string, string>();
  const mistake = random.pick(BAD_LABELS);
  async function print(): Promise<void> {
    const text = random.chance(0.4) ? mistake : "fragile";
    labels.set((await operator.command("printer.print", { text })).labelId, text);
    await world.sleep(random.exponential(2_000));
  }
  await stage.trouble({ users: [note, print] });

  for (const receiver of receivers) receiver.faults = undefined;
  for (const receiver of receivers) await checkDelivered(world, receiver, noteCount);
  for (const [labelId, text] of labels) {
    const expected = text === mistake ? "unknown" : "succeeded";
    const hasEnded = async (): Promise<boolean> =>
      (await operator.query("printer.label", { labelId })).status === expected;
    world.check(
      "each effect has one outcome",
      await world.within(10_000, hasEnded),
      () => `"${text}" is not ${expected}`,
    );
  }

  // A failover may repeat any request, so what a receiver asks for is judged in quiet times.
  const [up, gone, busy] = receivers;
  const before = [gone.calls.length, busy.calls.length];
  gone.status = 410;
  Object.assign(busy, { status: 429, retryAfterS: WAIT_S, faults: world.newRandom() });
  await note();
  await checkDelivered(world, up, noteCount, 3_000);
  await world.sleep(1_500 * WAIT_S);
  const [toGone, toBusy] = [gone.calls.slice(before[0]), busy.calls.slice(before[1])];
  const isEarly = toBusy.some(
    ({ atMs }, nth) => nth > 0 && atMs - toBusy[nth - 1]!.atMs < WAIT_S * 1_000 - 100,
  );
  world.check(
    "a receiver's answer is obeyed",
    toGone.length === 1,
    () => `${toGone.length} requests after 410`,
  );
  world.check(
    "a receiver's answer is obeyed",
    !isEarly,
    () => `${toBusy.length} requests despite Retry-After`,
  );
  const listed = JSON.stringify(await operator.query("cluster.effects", { kind: "PostWebhook" }));
  world.check(
    "a receiver's answer is obeyed",
    /webhook \d+ .* 410, .* disabled/.test(listed),
    () => `the operator sees ${listed}`,
  );
  Object.assign(busy, { status: 200, faults: undefined });
  gone.status = 200;
  await operator.command("cluster.effects/retry", { kind: "PostWebhook", unknown: true });
  for (const receiver of receivers) await checkDelivered(world, receiver, noteCount);
  world.count("events delivered", 3 * noteCount);
  world.count("labels", labels.size);
}

async function addWebhook({ operator }: SystemCluster): Promise<Receiver> {
  const receiver: Receiver = await TestWebhookReceiver.start();
  receiver.secret = (
    await operator.command("webhooks", { url: receiver.url, channel: "ticker.notes" })
  ).secret;
  return receiver;
}

/** Checks that a receiver gets each note under one id, and in order. */
async function checkDelivered(
  world: World,
  { messages }: Receiver,
  count: number,
  timeoutMs = 60_000,
): Promise<void> {
  const hasAll = await world.within(timeoutMs, () => messages.size >= count);
  world.check(
    "one bad item delays nothing else",
    hasAll,
    () => `a receiver has ${messages.size} of ${count} events`,
  );
  const numbers = [...messages.values()].map(({ data }) => data.number);
  const isInOrder = numbers.length <= count && numbers.every((number, nth) => number === nth + 1);
  world.check("effects run in order", isInOrder, () => `a receiver has the notes ${numbers.join(" ")}`);
}

export const effectsSimulation: SystemSimulation = {
  scenarios: [
    defineActor({
      name: "effects",
      features: [access, ticker, printer, webhooks],
      builtIn: ["effects"],
      needsFiles: true,
      mustSee: ["events delivered", "labels"],
      act,
    }),
  ],
  mutants: [
    {
      name: "an effect whose uncaught error ends the leader",
      scenario: "effects",
      invariant: "no process ends by itself",
      edits: [{ module: "/effects/stray-errors.js", from: "context?.owner !== this", to: "true" }],
    },
    {
      name: "an effect whose idempotencyKeyOf ends the leader",
      foundBy: 4,
      scenario: "effects",
      invariant: "no process ends by itself",
      edits: [
        {
          module: "/effects/effect-runner.js",
          from: "return new Error(`idempotencyKeyOf",
          to: "throw new Error(`idempotencyKeyOf",
        },
      ],
    },
    {
      name: "a webhook that ignores 410 Gone",
      scenario: "effects",
      invariant: "a receiver's answer is obeyed",
      edits: [{ module: "/standard-webhooks.js", from: "response.status === 410", to: "false" }],
    },
    {
      name: "a webhook that ignores Retry-After",
      scenario: "effects",
      invariant: "a receiver's answer is obeyed",
      edits: [{ module: "/standard-webhooks.js", from: "delayMs === 0", to: "true" }],
    },
  ],
};
