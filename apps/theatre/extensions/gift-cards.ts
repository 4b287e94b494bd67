import { createHmac } from "node:crypto";
import { ascii, defineExtension, id, optional, Role, table, u32, u53, utf8 } from "lockstep";
import { theatre } from "lockstep/theatre";

/*
 * A gift card is sold as a ticket of a show without a date, so the site, the box office and invoices all take its price.
 *
 * Invariant: a card is an account, and its balance is in the ledger. The extension keeps no amount that could disagree.
 */

/** Crockford's base 32, which has no letters that look like digits. 16 of them are 80 bits. */
const LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const CODE_LETTERS = 16;

const money = (doc: string) => u53(doc, "minor units of the asset");
const assetId = u32("currency of the card");
const ticketId = id("ticket as which the card was sold");
const orderId = id("the order");
const code = ascii(CODE_LETTERS, "code of the card");
const typedCode = utf8(40, "Gift card code");
const card = {
  cardAccountId: u32("account of the card"),
  assetId,
  amount: money("value when it was sold"),
  orderId,
};

export const giftCards = defineExtension(theatre, {
  name: "gift-cards",
  doc: "Sells gift cards, and takes them as payment.",
  module: import.meta.url,
  partitions: "first",
  uses: [
    "accounts.open-account",
    "accounts.transfer",
    "accounts.balance",
    "ticketing.show",
    "ticketing.order",
    "ticketing.pay-order",
    "ticketing.refund-tickets",
  ],
  access: { CardBalance: "everyone", SoldCard: Role.Clerk, PayWithCard: Role.Clerk, ResendCard: Role.Clerk },
  customFields: { giftCardCode: optional(typedCode) },
  state: {
    shows: table(u32("show whose tickets are gift cards"), {
      payeeAccountId: u32("account that takes their price"),
    }),
    cards: table(
      ticketId,
      { ...card, payeeAccountId: u32("account that took its price"), code },
      { byCode: ["code"] },
    ),
  },
  events: { CardSold: { fields: { ticketId, ...card } } },
  history: { SoldCards: "CardSold" },
  rejections: {
    UnknownGiftCard: "This gift card code is not valid.",
    GiftCardEmpty: "This gift card has no balance in this currency.",
    GiftCardForGiftCard: "A gift card cannot pay for another gift card.",
    GiftCardUsed: "This gift card has been used.",
    GiftCardIsFinal: "Gift cards cannot be exchanged or returned as tickets.",
    ShowHasDate: "Sell gift cards in a show without a date, because the others leave memory.",
  },

  commands: {
    SellCardsAs: {
      doc: "Turns each ticket that a show sells from now on into a gift card worth its price.",
      fields: { showId: u32("a show without a date") },
      handle({ showId }, { state, ask, reject }) {
        const { startsAt, payeeAccountId } = ask("ticketing.show", { showId });
        if (startsAt) return reject("ShowHasDate");
        state.shows.set(showId, { payeeAccountId });
      },
    },

    PayWithCard: {
      doc: "Pays as much of a reserved or invoiced order as the card has.",
      fields: { orderId, code: typedCode },
      reply: { assetId, amount: money("amount paid"), dueAmount: money("rest of the order") },
      handle({ orderId, code }, { state, ask, commit, reject }) {
        const row = state.cards.find("byCode", { code: canonical(code) }).at(0)?.[1];
        if (row === undefined) return reject("UnknownGiftCard");
        const { cardAccountId, assetId } = row;
        const { free } = ask("accounts.balance", { accountId: cardAccountId, assetId });
        if (free === 0) return reject("GiftCardEmpty");
        const { dueAmount, holds } = ask("ticketing.order", { orderId });
        if (holds.some(({ showId }) => state.shows.has(showId))) return reject("GiftCardForGiftCard");
        const amount = Math.min(free, dueAmount);
        commit("ticketing.pay-order", { orderId, way: "prepaid", prepaidAccountId: cardAccountId, amount });
        return { assetId, amount, dueAmount: dueAmount - amount };
      },
    },

    ReturnCard: {
      doc: "Voids a card that has its whole value, and refunds it as it was paid.",
      fields: { ticketId },
      reply: {
        assetId,
        cashAmount: money("part that the box office pays in cash"),
        terminalAmount: money("part that it refunds at its terminal"),
      },
      handle({ ticketId }, { state, ask, send, commit, reject }) {
        const row = state.cards.get(ticketId);
        if (row === undefined) return reject("UnknownGiftCard");
        const { cardAccountId: accountId, payeeAccountId: toAccountId, assetId, amount } = row;
        if (ask("accounts.balance", { accountId, assetId }).free < amount) return reject("GiftCardUsed");
        send("accounts.transfer", { accountId, toAccountId, assetId, amount });
        state.cards.delete(ticketId);
        const { parts } = commit("ticketing.refund-tickets", { ticketId, ticketCount: 1 });
        const partOf = (way: string): number => parts.find((part) => part.way === way)?.amount ?? 0;
        return { assetId, cashAmount: partOf("cash"), terminalAmount: partOf("terminal") };
      },
    },

    ResendCard: {
      doc: "Emails the code again, to the present address of its order.",
      fields: { ticketId },
      handle({ ticketId }, { state, start, reject }) {
        const row = state.cards.get(ticketId);
        if (!row?.code) return reject("UnknownGiftCard");
        start("EmailCode", row);
      },
    },
  },

  queries: {
    CardBalance: {
      doc: "Returns what a card can still pay.",
      fields: { code: typedCode },
      reply: { assetId, balance: money("the balance") },
      handle({ code }, { state, ask, reject }) {
        const row = state.cards.find("byCode", { code: canonical(code) }).at(0)?.[1];
        if (row === undefined) return reject("UnknownGiftCard");
        const { cardAccountId: accountId, assetId } = row;
        return { assetId, balance: ask("accounts.balance", { accountId, assetId }).free };
      },
    },
    SoldCard: {
      doc: "Returns a card with its code, for a sale at the box office.",
      fields: { ticketId },
      reply: { ...card, code },
      handle: ({ ticketId }, { state, reject }) => state.cards.get(ticketId) ?? reject("UnknownGiftCard"),
    },
    OpenBalance: {
      doc: "Returns what the venue owes the holders of all cards in a currency.",
      fields: { assetId },
      reply: {
        assetId,
        cardCount: u32("number of cards"),
        soldAmount: money("their value when they were sold"),
        openAmount: money("their balances"),
      },
      handle({ assetId }, { state, ask }) {
        const sums = { assetId, cardCount: 0, soldAmount: 0, openAmount: 0 };
        for (const row of state.cards.values()) {
          if (row.assetId !== assetId) continue;
          const { free, held } = ask("accounts.balance", { accountId: row.cardAccountId, assetId });
          sums.cardCount++;
          sums.soldAmount += row.amount;
          sums.openAmount += free + held;
        }
        return sums;
      },
    },
  },

  effects: {
    MakeCode: {
      doc: "Derives a code from the cluster's secret, because a handler's random numbers are not made for secrets.",
      fields: { ticketId },
      result: { code },
      async run({ ticketId }, { secretFor }) {
        const bytes = createHmac("sha256", secretFor("gift cards")).update(String(ticketId)).digest();
        return { code: Array.from(bytes.subarray(0, CODE_LETTERS), (byte) => LETTERS[byte % 32]).join("") };
      },
      handle(outcome, { state, start }) {
        const row = state.cards.get(outcome.fields.ticketId);
        if (row === undefined || outcome.status !== "succeeded") return;
        row.code = outcome.result.code;
        start("EmailCode", row);
      },
    },
    EmailCode: {
      fields: { ...card, code },
      async run({ orderId, assetId, amount, code }, { query, sendEmail }) {
        // The address stays with the order, so an erasure has nothing to find here.
        const { mail } = await query<{ mail: string }>("ticketing.order", { orderId });
        if (mail === "") return;
        const { assets } = await query<{ assets: { code: string; decimals: number }[] }>("accounts.assets", {
          afterId: assetId - 1,
          pageSize: 1,
        });
        const { decimals, code: currency } = assets[0]!;
        const value = `${(amount / 10 ** decimals).toFixed(decimals)} ${currency}`;
        const text = `Your gift card is worth ${value}. Enter its code at the checkout:\n\n${code.match(/..../g)!.join("-")}\n`;
        await sendEmail({ to: mail, subject: "Your gift card", text });
      },
    },
  },

  afterSale({ reason, showId, orderId, assetId, tickets }, { state, self, send, publish, start }) {
    const { payeeAccountId } = state.shows.get(showId) ?? {};
    if (payeeAccountId === undefined || reason !== "purchase") return;
    for (const { ticketId, price: amount } of tickets.filter(({ price }) => price > 0)) {
      const { accountId: cardAccountId } = send("accounts.open-account", { ownerPrincipalId: self });
      send("accounts.transfer", { accountId: payeeAccountId, toAccountId: cardAccountId, assetId, amount });
      const row = state.cards.set(ticketId, { cardAccountId, payeeAccountId, assetId, amount, orderId });
      publish("CardSold", { ticketId, ...row });
      start("MakeCode", { ticketId });
    }
  },

  prepaidAccount(
    { assetId, showIds, isPartlyPrepaid, customFields: { giftCardCode = "" } },
    { state, ask, reject },
  ) {
    if (giftCardCode === "") return;
    const row = state.cards.find("byCode", { code: canonical(giftCardCode) }).at(0)?.[1];
    if (row === undefined) return reject("UnknownGiftCard");
    if (showIds.some((showId) => state.shows.has(showId))) return reject("GiftCardForGiftCard");
    const { free } = ask("accounts.balance", { accountId: row.cardAccountId, assetId });
    return free === 0 && !isPartlyPrepaid ? reject("GiftCardEmpty") : row.cardAccountId;
  },

  beforeHold({ reason, showId, previousShowId = showId }, { state, reject }) {
    const isChange = reason === "exchange" || reason === "resale";
    if (isChange && (state.shows.has(showId) || state.shows.has(previousShowId)))
      return reject("GiftCardIsFinal");
  },

  beforeRefund({ tickets }, { state, reject }) {
    if (tickets.some(({ ticketId }) => state.cards.has(ticketId))) return reject("GiftCardIsFinal");
  },

  /** The cancellation of a show refunds its cards without asking, so what is left on them goes back. */
  afterRefund({ tickets }, { state, ask, send }) {
    for (const { ticketId } of tickets) {
      const row = state.cards.get(ticketId);
      if (row === undefined) continue;
      const { cardAccountId: accountId, payeeAccountId: toAccountId, assetId } = row;
      const { free: amount } = ask("accounts.balance", { accountId, assetId });
      if (amount > 0) send("accounts.transfer", { accountId, toAccountId, assetId, amount });
      state.cards.delete(ticketId);
    }
  },
});

/** Reads a code as people type it. No text gives "", which is the code of cards that have none yet. */
function canonical(typed: string): string {
  const letters = typed
    .normalize("NFKC")
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, "");
  return letters.replaceAll("O", "0").replace(/[IL]/g, "1") || "-";
}
