import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestMailServer } from "@lockstep/test-kit/providers/mail-server";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { openMail } from "@lockstep/test-kit/system/mail";
import type { SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import type { Deployment } from "@lockstep/test-kit/system/system-node";
import type { Fault } from "@lockstep/test-kit/system/trouble";
import type { World } from "@lockstep/test-kit/system/world";
import { application } from "../../application.ts";
import type { Office } from "../../site/office.ts";
import { STRIPE_KEY, TestStripeServer } from "../providers/stripe-server.ts";
import { announceSeason, openVenue } from "../season.ts";
import { Guest, type Venue } from "./guest.ts";
import { openSite } from "./site.ts";

const WEBHOOK_SECRET = "whsec_simulated";
const SHOW_IDS = [101, 102, 103];
/** Addresses that the mail server refuses, defers or does not answer for. Some have the words by which servers speak of limits. */
const BAD_ADDRESSES = [
  "gone@accuratelimited.example",
  "gone@example.org",
  "full@example.org",
  "slow@example.org",
];

/**
 * Guests pay by card and return tickets, shows are cancelled, staff refund in Stripe's dashboard, and banks dispute charges and send
 * refunds back. Stripe's books, the clerk's cash and the mail server's inboxes then show whether everybody got what was due.
 */
export const theatreScenario: Actor = defineActor({
  name: "theatre",
  features: application.features!,
  builtIn: ["mail"],
  mustSee: ["charges", "refunds", "emails"],
  async act(stage) {
    const { world } = stage;
    const { random } = world;
    const [stripe, { mail, args }] = [await TestStripeServer.start(), await stage.shared(openMail)];
    const cluster = await stage.start({
      args: [...args, ...stage.shared(openSite)],
      options: withStripe(world, stripe),
    });
    const { deployment } = cluster;
    const withoutStripe: Deployment = {
      ...deployment,
      options: (parsed) => ({ ...deployment.options!(parsed), payments: undefined }),
    };
    const office = cluster.operator as unknown as Office;
    const [firstShowId] = SHOW_IDS;
    await announceSeason(office, await openVenue(office, "GBP", firstShowId), {
      firstShowId,
      showCount: SHOW_IDS.length,
    });
    const balancer = world.newRandom();
    stripe.deliverTo({ url: () => `${balancer.pick(cluster.urls)}/webhooks/stripe`, secret: WEBHOOK_SECRET });
    if (random.chance(0.8)) stripe.faults = world.newRandom();
    const mailFaults = random.chance(0.5) ? world.newRandom() : undefined;
    // As a step, so that other actors can rely on the server before and after the trouble.
    async function disturbMail(): Promise<void> {
      mail.faults = mailFaults;
      await world.sleep(1_000);
      mail.faults = undefined;
    }
    if (random.chance(0.5)) stripe.refundStatus = "pending";

    const venue: Venue = { cluster, stripe, cancelledIds: new Set() };
    const guests: Guest[] = [];
    const badAddress = random.pick(BAD_ADDRESSES);
    const badShare = badAddress.startsWith("slow") ? 0.6 : 0.3; // It takes three emails to occupy all connections.
    async function visit(): Promise<void> {
      const number = guests.length + 1;
      const address = random.chance(badShare) ? badAddress : `guest${number}@example.org`;
      const guest = new Guest(venue, number, address, random.pick(SHOW_IDS));
      guests.push(guest);
      await guest.visit();
      await world.sleep(random.exponential(1_500));
    }
    const serve = (): Promise<void> => payInCash(cluster, guests).then(() => world.sleep(2_000));
    let mayRedeploy = random.chance(0.3);
    const faults: Record<string, Fault> = {
      ...faultsOf(venue),
      async "builds without Stripe"() {
        if (!mayRedeploy) return;
        mayRedeploy = false;
        await redeploy(cluster, withoutStripe);
        await world.sleep(4_000);
        await redeploy(cluster, deployment);
      },
    };
    await stage.trouble({ users: [visit, visit, visit, serve, disturbMail], faults });

    stripe.faults = undefined;
    await checkEmails(
      world,
      mail,
      guests.filter((guest) => guest.mail !== badAddress),
    );
    await checkMoney(venue, guests);
    world.count("refunds", stripe.refunds.length);
    world.count("disputes", stripe.disputes.length);
    world.count("emails", mail.received.length);
  },
});

function withStripe(world: World, stripe: TestStripeServer): NonNullable<Deployment["options"]> {
  const [paymentsKeyFile, paymentsWebhookFile] = ["key", "webhook"].map((name) =>
    join(world.directory, name),
  );
  writeFileSync(paymentsKeyFile!, STRIPE_KEY);
  writeFileSync(paymentsWebhookFile!, WEBHOOK_SECRET);
  // On the command line, --payments needs a public URL, which would disable the development key.
  const payments = { payments: `stripe@${stripe.url}?catchUpMs=15000`, paymentsKeyFile, paymentsWebhookFile };
  return (parsed) => ({ ...parsed, ...payments });
}

/** The nodes must agree on the payment service, so all restart at once. */
async function redeploy({ nodes }: SystemCluster, deployment: Deployment): Promise<void> {
  for (const node of nodes) node.deployment = deployment;
  await Promise.all(nodes.map((node) => node.stop()));
  for (const node of nodes) node.start();
}

function faultsOf({ cluster: { operator, world }, stripe, cancelledIds }: Venue): Record<string, Fault> {
  return {
    async "shows cancelled"(_, random) {
      const showId = random.pick(SHOW_IDS.slice(1));
      if (cancelledIds.has(showId)) return;
      cancelledIds.add(showId);
      await operator.command("ticketing.cancel-show", { showId });
    },
    async "outages of Stripe"(_, random) {
      stripe.isDown = true;
      await world.sleep(random.exponential(2_000));
      stripe.isDown = false;
    },
    "refunds sent back"(_, random) {
      for (const refund of stripe.refunds) {
        if (refund.status !== "failed" && random.chance(0.4)) stripe.settle(refund, "failed");
        else if (refund.status === "pending") stripe.settle(refund, "succeeded");
      }
    },
  };
}

/** Lists the refunds to these guests on the Accounting screen. */
async function owedTo(guests: readonly Guest[], { operator }: SystemCluster) {
  const { refunds } = await (operator as unknown as Office).query("ticketing.owed-money", {});
  return refunds.filter(({ accountId }) => guests.some((guest) => guest.accountId === accountId));
}

/** A clerk pays what that screen offers to pay. */
async function payInCash(cluster: SystemCluster, guests: readonly Guest[]): Promise<void> {
  const { operator, world } = cluster;
  const refunds = await owedTo(guests, cluster);
  for (const { refundId, accountId, amount } of refunds.filter(({ isRefused }) => isRefused)) {
    try {
      await operator.command("ticketing.pay-refund", { refundId, isByTransfer: false });
    } catch (error) {
      if ((error as { code?: string }).code === "UNKNOWN_PAYMENT") continue; // It has ended, or is disputed now.
      throw error;
    }
    world.note(`a clerk pays refund ${refundId} of ${amount} in cash`);
    world.count("refunds in cash");
    guests.find((guest) => guest.accountId === accountId)!.cash += amount;
  }
}

async function checkMoney({ cluster, stripe }: Venue, guests: readonly Guest[]): Promise<void> {
  const { operator, world } = cluster;
  let wrong: string | undefined;
  const agree = async (): Promise<boolean> => {
    // Stripe repeats a 500 for a day. Then an operator retries, which the manual says cannot pay twice.
    stripe.forgetKeys(8_000);
    await operator.command("cluster.effects/retry", { kind: "RefundCard" });
    await world.sleep(3_000);
    await payInCash(cluster, guests);
    const refunds = await owedTo(guests, cluster);
    wrong = undefined;
    for (const guest of guests) wrong ??= await guest.imbalance();
    if (refunds.length > 0) wrong ??= `a refund stays listed: ${JSON.stringify(refunds[0])}`;
    return wrong === undefined;
  };
  // The books must still agree when the last webhook has been delivered or fetched.
  await world.within(45_000, agree);
  await world.sleep(17_000);
  world.check("our books equal the provider's", await world.within(10_000, agree), () => wrong!);
}

async function checkEmails(
  world: World,
  { received }: TestMailServer,
  guests: readonly Guest[],
): Promise<void> {
  for (const guest of guests) {
    if ((await guest.validTickets()).length === 0) continue;
    const hasTickets = (): boolean =>
      received.some(({ to, text }) => to.includes(guest.mail) && text.includes("Subject: Your tickets"));
    const hasArrived = await world.within(120_000, hasTickets);
    world.check("one bad item delays nothing else", hasArrived, () => `${guest.mail} gets no tickets`);
  }
}
