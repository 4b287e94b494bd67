import type { TestMailServer } from "@lockstep/test-kit/providers/mail-server";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { openMail } from "@lockstep/test-kit/system/mail";
import type { Fault } from "@lockstep/test-kit/system/trouble";
import type { World } from "@lockstep/test-kit/system/world";
import { application } from "../../application.ts";
import type { Office } from "../../site/office.ts";
import { announceSeason, openVenue } from "../season.ts";
import { School, unlessRejected } from "./school.ts";
import { openSite } from "./site.ts";
import { CarelessClerk } from "./slips.ts";

const SHOW_IDS = [201, 202, 203];

/**
 * Schools pay invoices in parts and by any method, too much, too late or never. Shows are cancelled, buyers erased, and a
 * clerk pays back what is owed. Then the drawer, the terminal and the bank must hold what the orders say, and each school must
 * have been told how its order has ended.
 */
export const invoicesScenario: Actor = defineActor({
  name: "invoices",
  features: application.features!,
  mustSee: ["payments by transfer", "payments reversed"],
  async act(stage) {
    const { mail, args } = await stage.shared(openMail);
    const cluster = await stage.start({ args: [...args, ...stage.shared(openSite)] });
    const { world } = cluster;
    const office = cluster.operator as unknown as Office;
    const [firstShowId] = SHOW_IDS;
    const venue = await openVenue(office, "CHF", firstShowId);
    await announceSeason(office, venue, {
      firstShowId,
      showCount: SHOW_IDS.length + 1,
    });
    const clerk = new CarelessClerk(world, office, {
      showId: SHOW_IDS.at(-1)! + 1,
      accountId: venue.payeeAccountId,
    });
    const schools: School[] = [];
    async function visit(): Promise<void> {
      schools.push(new School(cluster, schools.length + 1, world.random.pick(SHOW_IDS)));
      await schools.at(-1)!.visit();
      await world.sleep(world.random.exponential(2_000));
    }
    const serve = (): Promise<void> => payBack(office, schools).then(() => world.sleep(3_000));
    const cancel: Fault = async (_, random) => {
      await unlessRejected(
        office.command("ticketing.cancel-show", { showId: random.pick(SHOW_IDS.slice(1)) }),
      );
    };
    await stage.trouble({
      users: [visit, visit, serve, () => clerk.work()],
      faults: { "shows of schools cancelled": cancel },
    });
    await world.sleep(5_000);
    await payBack(office, schools);
    for (const school of schools) await check(world, office, mail, school);
    await clerk.check(cluster.deployment.hasFiles === true);
    await checkBank(world, office, venue.assetId);
  },
});

/** A clerk pays each listed refund by its method. */
async function payBack(office: Office, schools: readonly School[]): Promise<void> {
  for (const { refundId, orderId, way, amount } of (await office.query("ticketing.owed-money", {})).refunds) {
    const school = schools.find((each) => each.orderId === orderId);
    if (orderId === undefined || school === undefined) continue;
    if ((await unlessRejected(office.command("ticketing.pay-refund", { refundId, amount }))) === undefined) {
      continue;
    }
    school.paid[way as keyof School["paid"]] -= amount;
  }
}

/** Each entry has been assigned, so only what no statement has shown may differ. */
async function checkBank(world: World, office: Office, assetId: number): Promise<void> {
  const { differences } = await office.query("ticketing.bank-reconciliation", {});
  const others = differences.filter(
    (each) => each.assetId === assetId && !each.cause.startsWith("unconfirmed"),
  );
  world.check("our books equal the provider's", others.length === 0, () => JSON.stringify(others));
}

async function check(
  world: World,
  office: Office,
  { received }: TestMailServer,
  school: School,
): Promise<void> {
  const { orderId, paid, mail, showId } = school;
  if (orderId === undefined) return;
  const { tickets, holds, depositAmount } = await office.query("ticketing.order", { orderId });
  const booked = tickets.reduce(
    (sum, { status, price }) => sum + (status === "valid" ? price : 0),
    depositAmount,
  );
  const isEqual =
    paid.cash + paid.terminal + paid.transfer === booked &&
    Object.values(paid).every((amount) => amount >= 0);
  world.check(
    "our books equal the provider's",
    isEqual,
    () => `order ${orderId} has ${booked} for ${JSON.stringify(paid)}`,
  );
  if (school.isErased) return;
  const isCancelled = (await office.query("ticketing.show", { showId })).phase === "cancelled";
  const ending =
    tickets.length > 0 ? (isCancelled ? "Cancelled" : "Your tickets") : "Reservation expired|Cancelled";
  const subject = new RegExp(
    `Subject: (${holds.length > 0 ? "Your seats|=\\?UTF-8\\?Q\\?Your_seats" : ending})`,
  );
  const isTold = await world.within(120_000, () =>
    received.some(({ to, text }) => to.includes(mail) && subject.test(text)),
  );
  world.check("every guest is told", isTold, () => `${mail} gets no email with ${subject.source}`);
}
