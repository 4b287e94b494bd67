import type { RelayedRequest } from "@lockstep/host/features/bank/relayed-requests";
import { referenceOf } from "@lockstep/host/features/bank/transfer-reference";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import { uploadStatement } from "../../payments/bank/statement-upload.ts";
import { hasLedger, type Office } from "../../site/office.ts";
import { PRICE } from "./guest.ts";

interface Transfer {
  readonly paymentId: string;
  readonly assetId: number;
  readonly transferId: string;
  readonly amount: number;
}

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
    const hasJournal = await hasLedger(office);
    const record = hasJournal && this.#random.chance(0.6) ? this.#upload.bind(this) : this.#record.bind(this);
    await record({ paymentId, assetId, transferId, amount });
    const waitingId = await record({ paymentId, assetId, transferId, amount }); // Statements overlap.
    if (waitingId === undefined) return;
    if (hasJournal && this.#random.chance(0.3)) {
      await office.command("ticketing.dismiss-transfer", { transferId: waitingId });
      await office.command("ticketing.undo-bank-entry", { entryId: waitingId });
    }
    await office.command("ticketing.assign-transfer", {
      transferId: waitingId,
      paymentId,
      amount,
      assignedAs: "overpayment",
    });
  }

  /** Books a transfer as a client of the bank's API does. @returns its id if it waits for a clerk */
  async #record({ paymentId, ...transfer }: Transfer): Promise<string | undefined> {
    const { transferId, openAmount } = await this.#office.command("ticketing.record-transfer", {
      ...transfer,
      contentId: transfer.transferId,
      invoices: [{ paymentId }],
      iban: `XX${this.number}`,
      holder: "School",
    });
    return openAmount > 0 ? transferId : undefined;
  }

  /** The same from a statement. */
  async #upload({ paymentId, assetId, transferId, amount }: Transfer): Promise<string | undefined> {
    const { operator } = this.cluster;
    const row = `T-000${transferId},2026-01-01,School,${referenceOf(paymentId)},${amount / 100}.00 CHF`;
    const bytes = Buffer.from(`Transaction ID,Date,Payer,Purpose,Amount\n${row}`);
    const task = {
      bytes,
      layouts: {},
      isPreview: false,
      assets: [{ assetId, code: "CHF", decimals: 2 }],
      nowUs: Date.now() * 1_000,
    };
    const { transfers } = await uploadStatement(task, async (question) => {
      const { kind, path, fields } = question as RelayedRequest;
      return {
        reply: await (kind === "send" ? operator.command(path, fields) : operator.query(path, fields)),
      };
    });
    return transfers[0]!.transferId;
  }
}

/** Resolves to undefined for a command that the office rejects, such as for a show that was cancelled meanwhile. */
export function unlessRejected<Reply>(sent: Promise<Reply>): Promise<Reply | undefined> {
  return sent.catch((error: unknown) => {
    if ((error as { readonly status?: number }).status === 422) return undefined;
    throw error;
  });
}
