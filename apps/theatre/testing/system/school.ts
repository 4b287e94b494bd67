import type { Random } from "@lockstep/test-kit/drawing/random";
import type { SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import type { Office } from "../../site/office.ts";
import { PRICE } from "./guest.ts";

const SEATS = 3;
const PART = 2_000;

/** A group that is invoiced, and pays in parts: at the counter, at the terminal and by transfer. */
export class School {
  readonly mail: string;
  orderId: string | undefined;
  /** Money that has really gone to the venue, less what has come back, by the stand-in that has it. */
  readonly paid = { cash: 0, terminal: 0, transfer: 0 };
  isErased = false;
  readonly #office: Office;
  readonly #random: Random;

  constructor(
    private readonly cluster: SystemCluster,
    readonly number: number,
    readonly showId: number,
  ) {
    this.mail = `school${number}@example.org`;
    this.#office = cluster.operator as unknown as Office;
    this.#random = cluster.world.newRandom();
  }

  async visit(): Promise<void> {
    const [office, random, { world }, { mail, showId, number }] = [
      this.#office,
      this.#random,
      this.cluster,
      this,
    ];
    const { accountId } = await office.command("accounts.open-account", {
      ownerPrincipalId: this.cluster.newPrincipalId(),
    });
    await office.command("ticketing.store-contact", { accountId, name: `School ${number}`, mail });
    const hold = await unlessRejected(
      office.command("ticketing.hold-best-available", {
        showId,
        accountId,
        seatCount: SEATS,
        together: "section",
      }),
    );
    const terms = {
      payBy: (Date.now() + random.pick([4_000, 3_600_000])) * 1_000,
      recipient: `School ${number}`,
    };
    const invoice =
      hold &&
      (await unlessRejected(office.command("ticketing.write-invoice", { holdId: hold.holdId, ...terms })));
    if (invoice === undefined) return;
    this.orderId = invoice.orderId!;
    const parts = random.pick([
      [],
      [PART],
      [PART, SEATS * PRICE - PART],
      [PART, SEATS * PRICE],
      [SEATS * PRICE],
    ]);
    for (const [nth, amount] of parts.entries()) {
      await world.sleep(random.exponential(1_000));
      await this.#pay(invoice, `${10 * number + nth}`, amount);
    }
    this.isErased = random.chance(0.1);
    // The retry of an erasure has a new key, and so conflicts with the attempt that was applied.
    if (this.isErased) await unlessRejected(office.command("ticketing.forget-customer", { mail }));
  }

  async #pay(
    { paymentId, assetId }: { readonly paymentId: string; readonly assetId: number },
    transferId: string,
    amount: number,
  ): Promise<void> {
    const [office, way] = [
      this.#office,
      this.#random.pick(["cash", "terminal", "transfer", "transfer"] as const),
    ];
    const isByHand = way !== "transfer" || this.#random.chance(0.3);
    const taken = isByHand
      ? await unlessRejected(office.command("ticketing.pay-order", { orderId: this.orderId!, way, amount }))
      : undefined;
    if (way === "transfer" || taken !== undefined) this.paid[way] += amount;
    this.cluster.world.count(`payments by ${way}`);
    if (way !== "transfer") return;
    const line = {
      transferId,
      contentId: transferId,
      assetId,
      amount,
      invoices: [{ paymentId }],
      iban: `XX${this.number}`,
      holder: "School",
    };
    await office.command("ticketing.record-transfer", line);
    const { openAmount } = await office.command("ticketing.record-transfer", line); // Statements overlap.
    if (openAmount > 0) {
      await office.command("ticketing.assign-transfer", {
        transferId,
        paymentId,
        amount,
        assignedAs: "overpayment",
      });
    }
  }
}

/** Resolves to undefined for a command that the office rejects, such as for a show that was cancelled meanwhile. */
export function unlessRejected<Reply>(sent: Promise<Reply>): Promise<Reply | undefined> {
  return sent.catch((error: unknown) => {
    if ((error as { readonly status?: number }).status === 422) return undefined;
    throw error;
  });
}
