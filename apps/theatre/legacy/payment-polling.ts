import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { CHECKS_PER_PAYMENT } from "@lockstep/domain/ticketing/ticketing-versions";
import { defineEffects } from "@lockstep/host/ports/effect-functions";
import type { FastifyInstance } from "fastify";
import type { PaymentProvider } from "../payments/payment-provider.ts";
import { pollPayments } from "../payments/payment-runner.ts";
import { inParallel, poll, type PollOptions } from "../polling.ts";
import { LOCAL, type Office } from "../site/office.ts";

const RESUME_MS = 15_000;

/** Version 3 has no effects for payments and refunds. Version 4 has one effect for all open payments. */
export function pollPaymentsUntilVersion5(
  app: FastifyInstance,
  office: Office,
  provider: PaymentProvider,
  options: PollOptions,
): void {
  pollPayments(office, provider, options, true);

  async function checkAll({ signal }: Pick<PollOptions, "signal">): Promise<void> {
    const { payments } = await office.query("ticketing.due-payments", {}, LOCAL);
    await inParallel(payments, (payment) => provider.charge(payment), { ...options, signal });
  }
  app.effects.provide(
    defineEffects(ticketingContract, {
      CheckPayments: {
        attemptsMax: Number.MAX_SAFE_INTEGER, // While it waited for an operator, no payment would be checked.
        backoffMsMax: RESUME_MS,
        timeoutMs: 600_000,
        async run(_fields, call) {
          await checkAll(call);
          return { isWatched: true };
        },
      },
    }),
  );

  // A leader without the payment service ends that effect's rounds, until the next payment.
  async function resume(): Promise<boolean> {
    if ((app.personalData?.versionOf(ticketingContract.schemaId) ?? 0) >= CHECKS_PER_PAYMENT) return false;
    await checkAll(options);
    return true;
  }
  void poll(options, resume, RESUME_MS);
}
