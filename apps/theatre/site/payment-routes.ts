import { Problem, RejectedError } from "@lockstep/gateway/problem";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { priceSplitOf } from "../client/price-split.ts";
import { purchasesOf } from "./guest-tickets.ts";
import { readOrders } from "./guest-orders.ts";
import type { Guest } from "./guests.ts";
import { isInvoiced } from "./invoice-checkout.ts";
import { boxOfficePage, paymentPage } from "./pages/payment.ts";
import { reservedSeats } from "./pages/reservation.ts";
import { reservationsIn } from "./reservations.ts";
import { FORM, PAGE } from "./route-options.ts";
import type { Site } from "./site.ts";
import { lossOf } from "./ended-holds.ts";
import { sayingOf } from "./refusals.ts";

interface PaymentRoute {
  readonly Params: { readonly id: string };
  /** One is present when the guest comes back from the payment service, after the payment or without one. */
  readonly Querystring: { readonly paid?: string; readonly back?: string };
}

interface Payer extends Guest {
  /** True if the seats are not in this browser's cart. */
  readonly isByLink?: boolean;
}

const isPause = (error: unknown): boolean => error instanceof Problem && error.code === "EFFECTS_PAUSED";

/** Pages between the request for a payment and its outcome. */
export function paymentRoutes(app: FastifyInstance, site: Site): void {
  /** Returns the customer of a payment for an order that a link has opened, or else the guest of the browser. */
  async function payerOf(request: FastifyRequest<PaymentRoute>): Promise<Payer | undefined> {
    const linked = await site.orderLinks.find(request);
    if (linked.length > 0) {
      const { orderId, accountId } = await site.staff.query("ticketing.payment", {
        paymentId: request.params.id,
      });
      // An invoice of the venue's own account is the box office's business.
      const isLinked = linked.some((order) => order.orderId === orderId && order.invoiceNumber === undefined);
      if (isLinked) return { ...(await site.guests.ownerOf(accountId)), isByLink: true };
    }
    return site.guests.find(request);
  }

  /** Starts the card payment of what a reservation still owes. */
  app.post<PaymentRoute>("/orders/:id/pay", FORM, async (request, reply) => {
    const own = (await purchasesOf(site, request)).orders.filter(
      ({ orderId }) => orderId === request.params.id,
    );
    const [reservation] = await reservationsIn(site, site.visit(request).language, own);
    if (reservation?.takesCard !== true) return reply.redirect("/tickets", 303);
    const { holds } = reservation;
    const [first, ...others] = holds.map(({ holdId }) => ({ holdId }));
    const minimum = site.payments?.minimumIn?.(holds[0]!.performance.asset.code);
    try {
      const { isBinding, dueAmount } = await priceSplitOf(site.staff, holds, minimum);
      const { paymentId: openId } = reservation.order;
      // The box office may have taken a part since an earlier attempt.
      const open =
        openId === undefined ? undefined : await site.staff.query("ticketing.payment", { paymentId: openId });
      if (isBinding && open?.status === "requested" && open.amount !== dueAmount) {
        await close(request, open.paymentId);
      }
      const { paymentId } = await site.staff.command("ticketing.request-payment", {
        ...first!,
        others,
        minimumAmount: isBinding ? minimum : undefined,
      });
      return await reply.redirect(`/payments/${paymentId}`, 303);
    } catch (error) {
      if (!(error instanceof RejectedError)) throw error;
      const isUnderWay = error.code === "PAYMENT_UNDER_WAY";
      return reply.redirect(
        isUnderWay
          ? `/payments/${String(error.problem["value"])}`
          : `/tickets?said=${sayingOf(site, site.visit(request).language, error)}`,
        303,
      );
    }
  });

  /** Ends a payment even if its service does not answer, so that a gift card is free again. Money that still comes buys the seats or is refunded. */
  async function close(request: FastifyRequest, paymentId: string): Promise<void> {
    try {
      await site.payments?.close(paymentId);
    } catch (error) {
      if (isPause(error)) throw error;
      request.log.warn(`the payment service could not close a checkout page: ${String(error)}`);
      await site.staff.command("ticketing.report-payment", { paymentId, outcome: "failed", reference: "" });
    }
  }

  app.get<PaymentRoute>("/payments/:id", PAGE, async (request, reply) => {
    const guest = await payerOf(request);
    // Staff and customers of a shop pay without a session of the site.
    const isPaidElsewhere = guest === undefined && "paid" in request.query;
    if (guest === undefined) return reply.redirect(isPaidElsewhere ? "/tickets?said=thanks" : "/cart", 303);
    const payment = await guest.office.query("ticketing.payment", { paymentId: request.params.id });
    const { status, holds, isForTickets } = payment;
    if (status === "bought") {
      for (const { holdId } of holds) site.heldSeats.remove(holdId);
      return reply.redirect("/tickets?said=thanks", 303);
    }
    if (await isInvoiced(site, payment)) return reply.redirect("/tickets", 303);
    const origin = isForTickets || guest.isByLink === true ? "/tickets" : "/cart";
    const { code } = await site.programme.asset(payment.assetId);
    const isTooSmall = payment.amount < (site.payments?.minimumIn?.(code) ?? 0);
    const failed = (key: string): string => `${origin}?said=${isTooSmall ? "belowMinimum" : key}`;
    if (isForTickets && (status === "failed" || status === "refunded")) {
      return reply.redirect(
        status === "failed" ? failed("ticketsNotPaid") : "/tickets?said=ticketsPaidLate",
        303,
      );
    }
    if (status === "refunded") return reply.redirect(`${origin}?said=paymentLate`, 303);
    const isPaid = "paid" in request.query || status === "authorised";
    const isForBoxOffice = !site.takesMoney && !isPaid;
    const performance = await site.programme.performance(holds[0]!.showId);
    if (status === "failed" || (isForBoxOffice && !isForTickets)) {
      const held = await Promise.all(
        holds.map(({ holdId }) => guest.office.query("ticketing.hold", { holdId })),
      );
      // A clerk that takes the money ends the card payment.
      if (held.some((hold) => hold.status === "posted")) return reply.redirect("/tickets?said=thanks", 303);
      const deadlines = held.filter((hold) => hold.status === "pending").map(({ deadline }) => deadline);
      if (deadlines.length === 0) {
        return reply.redirect(`/cart?said=${(await lossOf(site, held)) ?? "seatsReleased"}`, 303);
      }
      if (status === "failed") {
        return reply.redirect(failed(origin === "/cart" ? "paymentFailed" : "reservationNotPaid"), 303);
      }
      const due = held.reduce((sum, hold) => sum + (hold.status === "pending" ? hold.amount : 0), 0);

      const visit = site.visit(request, [performance]);
      const orders = await readOrders(guest.office, [payment.orderId]);
      const amount = Math.max(0, due - (orders[0]?.depositAmount ?? 0));
      const reservation = { ...payment, amount, deadline: Math.min(...deadlines) };
      const seats = (await reservationsIn(site, visit.language, orders)).map((one) =>
        reservedSeats(visit, one),
      );
      return site.send(request, reply, boxOfficePage(visit, reservation, performance, seats));
    }
    // While the payment service does not answer, the page loads itself again.
    let [isPaused, isUnreachable] = [false, false];
    const warn = (error: unknown): undefined => {
      isPaused = isPause(error);
      isUnreachable = !isPaused;
      request.log.warn(`the payment service could not open a checkout page: ${String(error)}`);
      return undefined;
    };
    const url = isPaid ? undefined : await site.payments?.pageOf(request.params.id).catch(warn);
    const service = {
      url,
      isPaused,
      isUnreachable,
      isBack: "back" in request.query,
      takesMoney: !isForBoxOffice,
    };
    return site.send(request, reply, paymentPage(site.visit(request), payment, performance, service));
  });

  app.post<PaymentRoute>("/payments/:id/give-up", FORM, async (request, reply) => {
    const paymentId = request.params.id;
    const guest = await payerOf(request);
    const payment = await guest?.office.query("ticketing.payment", { paymentId });
    if (payment !== undefined && (await isInvoiced(site, payment))) return reply.redirect("/tickets", 303);
    if (payment?.status === "requested") await close(request, paymentId);
    if (payment?.isForTickets === true || (site.takesMoney && guest?.isByLink === true)) {
      return reply.redirect("/tickets", 303);
    }
    if (payment?.status !== "requested" || site.takesMoney) return reply.redirect("/cart", 303);
    for (const { holdId } of payment.holds) {
      const { status } = await guest!.office.query("ticketing.hold", { holdId });
      if (status === "pending") await guest!.office.command("ticketing.release-hold", { holdId });
      site.heldSeats.remove(holdId);
    }
    await site.staff.command("ticketing.report-payment", { paymentId, outcome: "failed", reference: "" });
    return reply.redirect("/tickets?said=reservationCancelled", 303);
  });
}
