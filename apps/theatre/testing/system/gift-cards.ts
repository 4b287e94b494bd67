import { access, accounts, email } from "@lockstep/host/features";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { attempt, checkConservation } from "@lockstep/test-kit/system/checkers/money";
import { openMail } from "@lockstep/test-kit/system/mail";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { priceSplitOf } from "../../client/price-split.ts";
import { giftCards } from "../../extensions/gift-cards.ts";
import { theatre } from "../../feature.ts";
import type { Office } from "../../site/office.ts";
import { announceSeason, openVenue } from "../season.ts";

const [SHOW, CARDS_SHOW] = [301, 309];
const [CARD_VALUE, SEAT_PRICE] = [5_000, 3_000];
const CHECKOUTS = ["sell-hold", "request-payment", "reserve-hold", "write-invoice"] as const;
/** More than the 10.00 that a card leaves of two seats. */
const MINIMUM_CHARGE = 1_500;

/**
 * Guests buy a card in cash, read its code in their email, and spend it. They pay the rest at the counter, on the site,
 * for a reservation or for an invoice, or give up, and return tickets. The money taken then equals the valid tickets and the open cards.
 */
export const giftCardsScenario: Actor = defineActor({
  name: "gift-cards",
  features: [accounts, email, theatre, access, giftCards],
  mustSee: ["tickets refunded"],
  async act(stage) {
    const { mail, args } = await stage.shared(openMail);
    const cluster = await stage.start({ args });
    const { operator, world } = cluster;
    const venue = await openVenue(operator as unknown as Office, "SGD", SHOW);
    await announceSeason(operator as unknown as Office, venue, { showCount: 1, firstShowId: SHOW });
    await operator.command("ticketing.create-show", {
      ...venue,
      showId: CARDS_SHOW,
      name: "Gift card",
      prices: [{ category: 1, price: CARD_VALUE }],
    });
    await operator.command("gift-cards.sell-cards-as", { showId: CARDS_SHOW });
    const books = { guestCount: 0, cash: 0, seatCount: 0 };

    async function orderOf(holdId: string): Promise<string> {
      const { orderId, firstTicketId: ticketId } = await operator.query("ticketing.hold", { holdId });
      return orderId ?? (await operator.query("ticketing.ticket", { ticketId })).orderId;
    }

    async function visit(): Promise<void> {
      const [random, number] = [world.newRandom(), ++books.guestCount];
      const address = `giver${number}@example.org`;
      const { accountId } = await operator.command("accounts.open-account", {
        ownerPrincipalId: cluster.newPrincipalId(),
      });
      await operator.command("ticketing.store-contact", { accountId, name: "Guest", mail: address });
      const hold = async (showId: number, seatCount: number): Promise<string> =>
        (
          await operator.command("ticketing.hold-best-available", {
            showId,
            accountId,
            seatCount,
            together: "row",
          })
        ).holdId;
      await operator.command("ticketing.sell-hold", { holdId: await hold(CARDS_SHOW, 1) });
      books.cash += CARD_VALUE;
      const codeInInbox = (): string | undefined =>
        mail.received
          .find(({ to, text }) => to.includes(address) && text.includes("gift card"))
          ?.text.match(/^\w{4}(-\w{4}){3}/m)?.[0];
      world.check(
        "every guest is told",
        await world.within(120_000, () => codeInInbox() !== undefined),
        () => `${address} gets no code`,
      );

      async function buy(): Promise<void> {
        await world.sleep(random.exponential(300));
        const seatCount = random.between(1, 2);
        const holdId = await hold(SHOW, seatCount);
        const held = [{ holdId, amount: seatCount * SEAT_PRICE }];
        const { isBinding } = await priceSplitOf(operator as unknown as Office, held, MINIMUM_CHARGE);
        const minimumAmount = isBinding ? MINIMUM_CHARGE : undefined;
        await operator.command("ticketing.set-custom-fields", {
          holdId,
          customFields: { giftCardCode: codeInInbox() },
        });
        const [checkout, way] = [random.pick(CHECKOUTS), random.pick(["cash", "terminal"])];
        const payBy = Date.now() * 1_000 + DAY_US;
        const terms = {
          "sell-hold": { isByCard: way === "terminal" },
          "request-payment": { minimumAmount },
          "reserve-hold": { payBy },
          "write-invoice": { payBy, recipient: "Guest" },
        }[checkout];
        const begun = await attempt<{ amount: number; orderId?: string }>(
          world,
          operator,
          `ticketing.${checkout}`,
          { holdId, ...terms },
        );
        if (begun === undefined) return operator.command("ticketing.release-hold", { holdId });
        const orderId = begun.orderId ?? (await orderOf(holdId));
        const { dueAmount } = await operator.query("ticketing.order", { orderId });
        const isPayable =
          checkout !== "request-payment" || dueAmount === 0 || dueAmount >= (minimumAmount ?? 0);
        world.check(
          "our books equal the provider's",
          isPayable,
          () => `order ${orderId} asks a card for ${dueAmount}`,
        );
        if (dueAmount > 0 && random.chance(0.4)) {
          return operator.command("ticketing.cancel-order", { orderId });
        }
        if (dueAmount > 0) await operator.command("ticketing.pay-order", { orderId, way, amount: dueAmount });
        const amount = checkout === "sell-hold" ? begun.amount : dueAmount;
        books.cash += amount;
        books.seatCount += seatCount;
        for (const { ticketId } of (await operator.query("ticketing.order", { orderId })).tickets) {
          if (random.chance(0.6)) continue;
          const { parts } = await operator.command("ticketing.refund-tickets", { ticketId, ticketCount: 1 });
          for (const part of parts) if (part.way !== "prepaid") books.cash -= part.amount;
          books.seatCount--;
          world.count("tickets refunded");
        }
      }
      await Promise.all([buy(), buy(), buy()]);
      await world.sleep(random.exponential(1_500));
    }
    await stage.trouble({ seconds: 8, users: [visit, visit] });

    await world.sleep(500);
    const { assetId } = venue;
    await checkConservation(cluster, { [assetId]: books.cash });
    const { openAmount, cardCount } = await operator.query("gift-cards.open-balance", { assetId });
    const [{ held }] = (await operator.query("accounts.conservation", { afterId: assetId - 1 })).assets;
    const isRight =
      openAmount === books.cash - books.seatCount * SEAT_PRICE &&
      cardCount === books.guestCount &&
      held === 0;
    world.check(
      "money is conserved",
      isRight,
      () => `${cardCount} cards have ${openAmount}, ${held} of it held: ${JSON.stringify(books)}`,
    );
  },
});
