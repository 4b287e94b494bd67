import type { Charge, ChargeOutcome, PaymentProvider, Refund } from "./payment-provider.ts";

/** Course of a charge: paid, declined, paid only after the seats are free again, or charged twice. */
export type Course = "paid" | "declined" | "late" | "twice";

interface SandboxOptions {
  /** Time from the charge to its outcome. */
  readonly delayMs: number;
  /** Delay of a late charge. */
  readonly lateMs: number;
  readonly courseOf: (charge: Charge) => Course;
}

const COURSES: readonly string[] = ["declined", "late", "twice"] satisfies Course[];

/** Chooses the course by the card's token, like the test cards of real services. */
function courseOfCard({ cardToken }: Charge): Course {
  return COURSES.includes(cardToken) ? (cardToken as Course) : "paid";
}

/** A payment service without money that behaves like real ones, for tests and the demo. */
export class SandboxProvider implements PaymentProvider {
  /** Paid amounts that were not refunded, in minor units, by charge. */
  readonly taken: Map<string, number> = new Map();
  readonly #options: SandboxOptions;
  readonly #charged = new Set<string>();
  readonly #refunded = new Set<string>();
  #listener: (outcome: ChargeOutcome) => Promise<void> = () => Promise.resolve();

  constructor(options: Partial<SandboxOptions> = {}) {
    this.#options = { delayMs: 300, lateMs: 60_000, courseOf: courseOfCard, ...options };
  }

  onOutcome(listener: (outcome: ChargeOutcome) => Promise<void>): void {
    this.#listener = listener;
  }

  charge(charge: Charge): Promise<void> {
    if (!this.#charged.has(charge.paymentId)) void this.#run(charge);
    this.#charged.add(charge.paymentId);
    return Promise.resolve();
  }

  refund({ refundId, reference, amount }: Refund): Promise<boolean> {
    if (!this.#refunded.has(refundId)) {
      this.taken.set(reference, (this.taken.get(reference) ?? 0) - amount);
    }
    this.#refunded.add(refundId);
    return Promise.resolve(true);
  }

  async #run(charge: Charge): Promise<void> {
    const { paymentId, amount } = charge;
    const { delayMs, lateMs, courseOf } = this.#options;
    const course = courseOf(charge);
    await pause(course === "late" ? lateMs : delayMs);
    if (course === "declined") {
      void this.#listener({ paymentId, outcome: "failed", reference: "" });
      return;
    }
    const reserved = { paymentId, outcome: "authorised", reference: `${paymentId}-1` } as const;
    if (course !== "late") void this.#listener(reserved);
    for (const nth of course === "twice" ? [1, 2] : [1]) {
      const reference = `${paymentId}-${nth}`;
      this.taken.set(reference, amount);
      await pause(delayMs);
      void this.#listener({ paymentId, outcome: "captured", reference, amount });
    }
  }
}

const pause = (ms: number): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve, ms).unref();
  });
