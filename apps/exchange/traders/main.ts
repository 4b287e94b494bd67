import { LockstepClient } from "@lockstep/client";
import { runPayments } from "@lockstep/theatre/payments/payment-runner";
import { SandboxProvider } from "@lockstep/theatre/payments/sandbox-provider";
import { Chance } from "./chance.ts";
import { startTraders } from "./traders.ts";

/** Duration of a payment, long enough to be visible in the box office. */
const PAYMENT_MS = 1_500;

/**
 * Keeps the demo's lively markets and its show moving, and processes card payments for tickets. `npm start` runs it in
 * a thread beside the nodes. Started by hand, it reads `LOCKSTEP_URL` and `LOCKSTEP_KEY`, and `LOCKSTEP_SEED` for other
 * traders. With `LOCKSTEP_PAYMENTS`, a real service takes the payments.
 */
const client = new LockstepClient({
  urls: process.env["LOCKSTEP_URL"] ?? "http://127.0.0.1:8080",
  key: process.env["LOCKSTEP_KEY"] ?? "dev",
});
if (process.env["LOCKSTEP_PAYMENTS"] === undefined) {
  runPayments(client, new SandboxProvider({ delayMs: PAYMENT_MS }));
}
await startTraders(client, new Chance(Number(process.env["LOCKSTEP_SEED"] ?? 1)));
