import { workerData } from "node:worker_threads";
import { connectBots } from "@lockstep/host/features/demo/bots";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { runPayments } from "../payments/payment-runner.ts";
import { SandboxProvider } from "../payments/sandbox-provider.ts";
import { startTheatregoers } from "./theatregoers.ts";

/** Duration of a payment, long enough to be visible in the box office. */
const PAYMENT_MS = 1_500;

/**
 * Keeps the demo's show moving, and approves card payments unless `--payments` names a real service. `npm start` runs it
 * in a thread beside the nodes.
 */
const { client, chance } = connectBots();
const { payments, mail } = (workerData ?? {}) as Partial<NodeOptions>;
if (payments === undefined) runPayments(client, new SandboxProvider({ delayMs: PAYMENT_MS }));
await startTheatregoers(client, chance, mail === undefined);
