import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { ticketing } from "../client/index.ts";
import { RejectedError } from "@lockstep/gateway/problem";
import type { Html } from "@lockstep/host/features/pages/html";
import { draftOf, dropDraft, keepDraft } from "./cart-draft.ts";
import type { Guest } from "./guests.ts";
import { notice } from "./layout.ts";
import { estimatedSplit, type PriceSplit, priceSplitOf } from "../client/price-split.ts";
import { cartPage, type HeldPerformance, type HeldPlace } from "./pages/cart.ts";
import { complaintOf, type Contact, contactIn, isComplete, NO_CONTACT } from "./pages/contact.ts";
import { type Performance, kindsIn, priceOf } from "./programme.ts";
import { FORM, PAGE } from "./route-options.ts";
import type { Site } from "./site.ts";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import { answersIn, type Question } from "./questions.ts";
import { noticeFromQuery } from "./query-notice.ts";
import { pageAfterCheckout } from "./stale-cart.ts";
import { lossSinceLastVisit, rememberHolds } from "./ended-holds.ts";
import { isAboutSeat, productRefusal, sayingOf, sentenceOf } from "./refusals.ts";
import { isPriceType } from "@lockstep/domain/ticketing/products/product";
import { complaintAbout } from "./attendees/answers.ts";
import { CartChanges, CartComplaint } from "./cart-changes.ts";
import { isInvoiced, recipientIn, transferDeadline, writeInvoice } from "./invoice-checkout.ts";
import type { Language } from "./language.ts";
import { heldLinesOf } from "./products/held-lines.ts";
import { isChangeable } from "./after-sale/returns.ts";
import { allHolds } from "../client/whole-lists.ts";

interface CartRoute {
  readonly Params: { readonly id: string };
  readonly Body: URLSearchParams;
}

/** Time for which seats wait for a payment at the box office, unless the show allows longer or begins earlier. */
const PAY_AT_BOX_OFFICE_US = 3 * 86_400_000_000;

/** Cart of a guest, up to the request for its payment. */
export function cartRoutes(app: FastifyInstance, site: Site): void {
  const { guests } = site;

  async function sendCart(
    request: FastifyRequest<CartRoute>,
    reply: FastifyReply,
    all: readonly HeldPerformance[],
    contact: Contact,
    text?: Html,
  ): Promise<FastifyReply> {
    const held = paidFirst(all);
    rememberHolds(request, reply, idsOf(all));
    const questions = held.length === 0 ? [] : await site.questions.list();
    const typed = request.method === "POST" ? request.body : draftOf(request);
    const answers =
      typed === undefined
        ? await storedAnswers(await guests.find(request), held, questions)
        : answersIn(typed, questions);
    const { split, complaint } = await splitOf(request, held);
    const about = all.map(({ performance }) => performance);
    const details = {
      contact,
      form: { fields: typed, isSent: request.method === "POST" },
      typed: typed && contactIn(typed),
      said: text ?? (complaint === undefined ? noticeFromQuery(site, request, about) : notice(complaint)),
      prepaidBalance: split.balance,
      split,
      questions,
      answers,
      takesMoney: site.takesMoney,
      paidLater: all.filter((one) => !held.includes(one)),
    };
    const page = cartPage(site.visit(request, about), held, details);
    return site.send(request, reply, { ...page, isVolatile: request.method !== "POST" });
  }

  const minimumFor = (held: readonly HeldPerformance[]): number | undefined =>
    site.payments?.minimumIn?.(held[0]!.performance.asset.code);

  /** Asks what a gift card and deposits would pay. Any other reason against the payment shows when it is requested. */
  async function splitOf(
    request: FastifyRequest,
    held: readonly HeldPerformance[],
  ): Promise<{ readonly split: PriceSplit; readonly complaint?: string | undefined }> {
    const holds = held.map(({ hold }) => hold);
    const mayBeSplit = holds.some(({ orderId }) => site.questions.hasExtensions || orderId !== undefined);
    const guest = mayBeSplit ? await guests.find(request) : undefined;
    if (guest === undefined) return { split: estimatedSplit(holds) };
    try {
      return { split: await priceSplitOf(guest.office, holds, minimumFor(held)) };
    } catch (error) {
      if (!(error instanceof RejectedError)) throw error;
      const isOfAnswer = error.code.startsWith("BAD_"); // A required question is still open.
      return {
        split: estimatedSplit(holds),
        complaint: isOfAnswer ? undefined : site.questions.explain(error.code, site.visit(request).language),
      };
    }
  }

  app.addHook("onSend", async (request, reply) => {
    const { method, url, body } = request;
    if (method !== "POST" || !(url.startsWith("/cart/") || url === "/sign-out")) return;
    // The next person at this browser must not find the buyer's name.
    const isLeaving = reply.statusCode === 303 && !String(reply.getHeader("location")).startsWith("/cart");
    if (isLeaving) dropDraft(request, reply);
    else if (body instanceof URLSearchParams) keepDraft(request, reply, body);
  });

  /** Answers a refused form of the cart. One with the fields of tickets or extensions comes back as it was typed. */
  async function refuse(
    request: FastifyRequest<CartRoute>,
    reply: FastifyReply,
    guest: Guest,
    error: unknown,
  ): Promise<FastifyReply> {
    const { body: form } = request;
    const held = await heldBy(site, guest);
    const { language } = site.visit(
      request,
      held.map(({ performance }) => performance),
    );
    const again = (text: string): Promise<FastifyReply> =>
      sendCart(request, reply, held, contactIn(form), notice(text));
    if (error instanceof CartComplaint) return again(error.message);
    const saying = sayingOf(site, language, error);
    const text =
      site.questions.explain(saying, language) ?? refusalOfProduct(language, held, error as RejectedError);
    if (text !== undefined) return again(text);
    const hasLines = held.some(
      ({ hold }) => hold.paymentId === undefined && form.has(`lines-${hold.holdId}`),
    );
    return hasLines ? again(sentenceOf(site, language, saying)) : reply.redirect(pageFor(saying), 303);
  }

  app.get<CartRoute>("/cart", PAGE, async (request, reply) => {
    const guest = await guests.find(request);
    if (guest === undefined) return sendCart(request, reply, [], NO_CONTACT);
    const held = await heldBy(site, guest);
    const paymentId = held.find(({ hold }) => hold.paymentId !== undefined)?.hold.paymentId;
    // A guest who comes back from the payment service must not be sent there again.
    if (paymentId !== undefined) return reply.redirect(`/payments/${paymentId}?back`, 303);
    const contact = await guest.office.query("ticketing.contact", { accountId: guest.accountId });
    // The address may name a more precise sentence, such as one about a late payment.
    const isExplained = "said" in (request.query as object);
    const loss = isExplained ? undefined : await lossSinceLastVisit(site, request, guest, idsOf(held));
    return sendCart(request, reply, held, contact, loss && notice(site.visit(request).language.say(loss)));
  });

  /** Adds a form that changes a hold, and returns to the cart. */
  const change = (
    path: string,
    act: (guest: Guest, holdId: string, changes: CartChanges, form: URLSearchParams) => Promise<unknown>,
  ): void => {
    app.post<CartRoute>(path, FORM, async (request, reply) => {
      const guest = await guests.find(request);
      if (guest === undefined) return reply.redirect("/cart", 303);
      const before = await amountsOf(guest);
      try {
        await act(guest, request.params.id, new CartChanges(site, request, guest), request.body);
      } catch (error) {
        // The only change of seats is the removal of one.
        const isOfSeat = error instanceof RejectedError && isAboutSeat(error.code);
        return isOfSeat
          ? reply.redirect(pageFor("seatNotDropped"), 303)
          : refuse(request, reply, guest, error);
      }
      // Only a subscription makes a hold dearer when another one changes.
      const isDearer = ([holdId, amount]: [string, number]): boolean =>
        amount > (before.get(holdId) ?? amount);
      const isReduced = "id" in request.params && [...(await amountsOf(guest))].some(isDearer);
      return reply.redirect(isReduced ? pageFor("subscriptionReduced") : "/cart", 303);
    });
  };
  change("/cart/release/:id", async ({ office }, holdId, changes) => {
    await changes.keepLines(holdId);
    // A cart in another tab may still show a hold that has since been invoiced.
    if (await isInvoiced(site, await office.query("ticketing.hold", { holdId }))) return;
    await office.command("ticketing.release-hold", { holdId });
    site.heldSeats.remove(holdId);
  });
  change("/cart/drop/:id", async (_guest, holdId, changes, form) => {
    await changes.keepLines();
    await changes.dropPlace(holdId, Number(form.get("drop") ?? NaN));
  });
  change("/cart/extend/:id", async ({ office }, holdId, changes) => {
    await office.command("ticketing.extend-hold", { holdId });
    await changes.keepLines();
  });
  change("/cart/guests", (_guest, _holdId, changes) => changes.update());

  app.post<CartRoute>("/cart/answers", FORM, async (request, reply) => {
    const guest = await guests.find(request);
    if (guest === undefined) return reply.redirect("/cart", 303);
    try {
      await new CartChanges(site, request, guest).update();
    } catch (error) {
      return refuse(request, reply, guest, error);
    }
    return sendCart(request, reply, await heldBy(site, guest), contactIn(request.body));
  });
  // The address stays in the browser after the form.
  for (const path of ["/cart/answers", "/cart/guests", "/cart/pay"]) {
    app.get<{ Querystring: { bundle?: string } }>(path, PAGE, (_request, reply) =>
      reply.redirect("/cart", 303),
    );
  }

  app.post<CartRoute>("/cart/pay", FORM, async (request, reply) => {
    const { body: form } = request;
    const { language } = site.visit(request);
    const guest = await guests.find(request);
    if (guest === undefined) return reply.redirect("/cart", 303);
    const { office } = guest;
    const contact = contactIn(form);
    const page = await pageAfterCheckout(guest, form.getAll("hold"));
    if (page !== undefined) return reply.redirect(page, 303);
    try {
      await new CartChanges(site, request, guest).update();
      const all = await heldBy(site, guest);
      const held = paidFirst(all);
      if (held.length === 0) return await reply.redirect("/cart?said=timedOut", 303);
      const total = held.reduce((sum, { hold }) => sum + hold.amount, 0);
      if (!isComplete(contact)) {
        return await sendCart(request, reply, all, contact, notice(language.say(complaintOf(contact))));
      }
      const unanswered = findUnanswered(language, held);
      if (unanswered !== undefined) throw new CartComplaint(unanswered);
      const askAgain = (key: "priceChanged" | "prepaidChanged", sum: number): Promise<FastifyReply> => {
        const amount = language.money(sum, held[0]!.performance.asset);
        return sendCart(request, reply, all, contact, notice(language.say(key, { amount })));
      };
      if (total !== Number(form.get("total"))) return await askAgain("priceChanged", total);
      const { prepaidAmount: prepaid, dueAmount, isBinding } = (await splitOf(request, held)).split;
      if (prepaid > 0 && prepaid !== Number(form.get("prepaid"))) {
        return await askAgain("prepaidChanged", prepaid);
      }
      const hasBegun = held.some(({ performance }) => !isChangeable(performance, site.nowUs));
      if (hasBegun && dueAmount > 0 && !site.takesMoney) {
        return await reply.redirect(pageFor("showBegun"), 303);
      }
      if (form.get("way") === "transfer" && dueAmount > 0) {
        const { recipient, complaint } = recipientIn(form, contact);
        const obstacle = transferDeadline(site.visit(request), held) === undefined ? "noTransfer" : complaint;
        if (obstacle !== undefined) throw new CartComplaint(language.say(obstacle));
        await site.introduce(request, guest, contact);
        await writeInvoice(site, guest, held, contact, recipient);
        for (const holdId of idsOf(held)) {
          site.countHeld(request, await office.query("ticketing.hold", { holdId }));
        }
        return await reply.redirect("/tickets?said=invoiced", 303);
      }
      await site.introduce(request, guest, contact);
      const [first, ...others] = held.map(({ hold: { holdId } }) => ({ holdId }));
      if (total === 0) {
        await office.command("ticketing.buy-holds", { holds: [first!, ...others] });
        return await reply.redirect("/tickets?said=thanks", 303);
      }
      const { paymentId, amount } = await office.command("ticketing.request-payment", {
        ...first!,
        others,
        minimumAmount: isBinding ? minimumFor(held) : undefined,
      });
      for (const { hold, performance } of site.takesMoney || amount === 0 ? [] : held) {
        const payBy = site.nowUs + Math.max(PAY_AT_BOX_OFFICE_US, performance.show.payLaterUs ?? 0);
        await site.staff.command("ticketing.reserve-hold", { holdId: hold.holdId, payBy: Math.round(payBy) });
      }
      return await reply.redirect(`/payments/${paymentId}`, 303);
    } catch (error) {
      if (error instanceof RejectedError && error.code === "PAYMENT_UNDER_WAY") {
        return reply.redirect(`/payments/${String(error.problem["value"])}`, 303);
      }
      return refuse(request, reply, guest, error);
    }
  });
}

const pageFor = (saying: string): string =>
  `${saying === "alreadyPaid" ? "/tickets" : "/cart"}?said=${saying}`;

const idsOf = (held: readonly HeldPerformance[]): string[] => held.map(({ hold }) => hold.holdId);

/** Lists the holds in the currency of the first, because a payment has only one. */
const paidFirst = (held: readonly HeldPerformance[]): HeldPerformance[] =>
  held.filter(({ performance }) => performance.show.assetId === held[0]!.performance.show.assetId);

async function amountsOf({ accountId, office }: Guest): Promise<Map<string, number>> {
  const holds = await allHolds(office, accountId);
  return new Map(holds.map(({ holdId, amount }) => [holdId, amount]));
}

/** Lists the holds in the cart. Those that wait for a transfer, or for a payment at the box office, have left it. */
async function heldBy(site: Site, guest: Guest): Promise<HeldPerformance[]> {
  const { accountId, office } = guest;
  const holds = await allHolds(office, accountId);
  const all = await Promise.all(holds.map(({ holdId }) => office.query("ticketing.hold", { holdId })));
  const areInvoiced = await Promise.all(all.map((hold) => isInvoiced(site, hold)));
  return Promise.all(
    all
      .filter(
        ({ status, paymentId }, nth) =>
          status === "pending" && !areInvoiced[nth] && (site.takesMoney || paymentId === undefined),
      )
      .map(async (hold) => {
        const performance = await site.programme.unlockedFor(
          guest,
          await site.programme.performanceWith(hold.showId, hold.lines),
        );
        const places = hold.lines.length > 0 ? [] : await placesOf(site, performance, hold);
        return { hold, performance, places, lines: heldLinesOf(performance, hold) };
      }),
  );
}

/** Names the first ticket of a cart that lacks a required answer, and the question. */
function findUnanswered(language: Language, held: readonly HeldPerformance[]): string | undefined {
  for (const { lines, places } of held) {
    for (const line of lines) {
      const complaint = complaintAbout(language, line, undefined, "all");
      if (complaint === undefined) continue;
      const name = line.name || language.place(places[line.lineNumber - 1]!);
      return `${line.name && `${line.parentLineNumber || line.lineNumber}. `}${name}: ${complaint}`;
    }
  }
  return undefined;
}

/** A rejection of the whole cart has the number of a product, which several of its shows may have. */
function refusalOfProduct(
  language: Language,
  held: readonly HeldPerformance[],
  { code, problem }: RejectedError,
): string | undefined {
  const texts = held
    .filter(({ lines }) => lines.some(({ productNumber }) => productNumber === Number(problem["value"])))
    .map(({ performance }) => productRefusal(language, performance, code, problem["value"]));
  return new Set(texts).size === 1 ? texts[0] : undefined;
}

async function placesOf(
  { programme }: Site,
  performance: Performance,
  hold: ticketing.HoldDetails,
): Promise<readonly HeldPlace[]> {
  const { seats, seatCount, sectionNumber, guests, amount } = hold;
  const area = performance.sections.find(({ number }) => number === sectionNumber);
  if (area?.category === undefined) {
    return Promise.all(
      seats.map(async ({ seat, price }) => ({ ...(await programme.placeOf(performance, seat)), price })),
    );
  }
  const { name, category } = area;
  const hasQuestions = performance.products.some(
    (each) => isPriceType(each.productNumber) && each.questions.length > 0,
  );
  if (kindsIn(performance, category).length < 2 && !hasQuestions) {
    return [{ name: `${name} × ${seatCount}`, category, price: amount }];
  }
  const listed = Array.from({ length: seatCount }, (_, at) =>
    priceOf(performance, category, guests[at]?.priceType),
  );
  // A voucher or an extension may have changed the prices.
  const areListed = listed.reduce((sum, price) => sum + price, 0) === amount;
  return listed.map((price, at) => ({
    name: `${name} ${at + 1}`,
    category,
    price: areListed ? price : undefined,
  }));
}

/** Returns the answers of a cart. Those of an earlier hold count for later ones, too. */
async function storedAnswers(
  guest: Guest | undefined,
  held: readonly HeldPerformance[],
  questions: readonly Question[],
): Promise<CustomValues> {
  if (guest === undefined || questions.length === 0) return {};
  const all = await Promise.all(
    held.map(({ hold: { holdId } }) => guest.office.query("ticketing.hold-fields", { holdId })),
  );
  return Object.fromEntries(
    all.toReversed().flatMap(({ customFields = {} }) => Object.entries(customFields)),
  );
}
