import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { letterheadEffect } from "./books/letterhead-effect.ts";
import { ProofOfWork } from "./documents/proof-of-work.ts";
import { proofRoutes } from "./documents/proof-routes.ts";
import { ticketMetrics } from "./documents/ticket-metrics.ts";
import { ticketRoutes } from "./documents/ticket-routes.ts";
import { undeliveredEmails } from "./emails/undelivered-emails.ts";
import { payments } from "./payments/payments-plugin.ts";
import { bankRoutes } from "./staff/bank/bank-routes.ts";
import { eventRoutes } from "./staff/event-routes.ts";
import { moneyRoutes } from "./staff/money-routes.ts";
import { invoiceRetention } from "./legacy/invoice-retention.ts";
import { plainDataMigration } from "./legacy/plain-data-migration.ts";

/** Routes of the ticket office, beside those of its contracts and its public site. */
export const plugins: readonly GatewayPlugin[] = [
  payments,
  // @before ticketing 4
  plainDataMigration,
  // @before ticketing 9
  invoiceRetention,
  letterheadEffect,
  ticketRoutes,
  proofRoutes((secret) => new ProofOfWork(secret)),
  ticketMetrics,
  async (app) => void app.emailSections?.push(undeliveredEmails(app.cluster)),
  moneyRoutes,
  bankRoutes,
  eventRoutes,
];
