import type { World } from "@lockstep/test-kit/system/world";
import { hasLedger, type Office } from "../../site/office.ts";
import { PRICE } from "./guest.ts";
import { checkView } from "@lockstep/test-kit/system/checkers/views";

const ORDERS_MAX = 5;

/** A clerk with a show of her own, who records each payment with the wrong method, corrects that, and refunds a ticket. */
export class CarelessClerk {
  readonly #paymentIds: string[] = [];

  constructor(
    private readonly world: World,
    private readonly office: Office,
    private readonly party: { readonly showId: number; readonly accountId: number },
  ) {}

  async work(): Promise<void> {
    const { world, office, party } = this;
    await world.sleep(4_000);
    if (this.#paymentIds.length === ORDERS_MAX) return;
    const { holdId } = await office.command("ticketing.hold-best-available", {
      ...party,
      seatCount: 2,
      together: "section",
    });
    const terms = { holdId, payBy: (Date.now() + 86_400_000) * 1_000, recipient: "Choir" };
    const { orderId = "", paymentId, amount } = await office.command("ticketing.write-invoice", terms);
    if (await hasLedger(office)) {
      await office.command("ticketing.pay-order", { orderId, way: "terminal", amount });
      const { payments } = await office.query("ticketing.order-payments", { orderId });
      await office.command("ticketing.reverse-payment", { orderId, ledgerId: payments[0]!.ledgerId! });
      world.count("payments reversed");
    }
    await office.command("ticketing.pay-order", { orderId, way: "cash", amount });
    const { tickets } = await office.query("ticketing.order", { orderId });
    await office.command("ticketing.return-tickets", { tickets: [{ ticketId: tickets[0]!.ticketId }] });
    this.#paymentIds.push(paymentId);
  }

  async check(hasHistory: boolean): Promise<void> {
    const { world, office, party } = this;
    const report = await office.query("ticketing.show-report", { showId: party.showId });
    const isEqual = report.cashAmount === PRICE * this.#paymentIds.length && report.cardAmount === 0;
    world.check(
      "our books equal the provider's",
      isEqual,
      () => `the drawer differs from ${JSON.stringify(report)}`,
    );
    for (const paymentId of hasHistory ? this.#paymentIds : []) {
      const fresh = async (): Promise<number[]> =>
        (await office.query("ticketing.invoice-documents", { paymentId })).documents.map(
          ({ noteNumber }) => noteNumber,
        );
      await checkView({ name: `the documents of invoice ${paymentId}`, kept: () => [0, 1], fresh }, 120_000);
    }
  }
}
