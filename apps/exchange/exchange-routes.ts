import { binancePlugin } from "@lockstep/binance/binance-plugin";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { ReferenceData } from "@lockstep/host/forms/reference-data";
import type {} from "@lockstep/host/node-plugin"; // app.mailer
import { Outbox } from "@lockstep/theatre/emails/outbox";
import { mailRoutes } from "@lockstep/theatre/emails/mail-routes";
import { moneyRoutes } from "@lockstep/theatre/staff/money-routes";
import { ProofOfWork } from "@lockstep/theatre/documents/proof-of-work";
import { proofRoutes } from "@lockstep/theatre/documents/proof-routes";
import { ticketMetrics } from "@lockstep/theatre/documents/ticket-metrics";
import { ticketRoutes } from "@lockstep/theatre/documents/ticket-routes";

/** Routes of the exchange's gateways, beside those of its contracts and its page. */
export const exchangeRoutes: GatewayPlugin = async (app) => {
  await app.register(ticketRoutes);
  await app.register(proofRoutes((secret) => new ProofOfWork(secret)));
  await app.register(ticketMetrics);
  await app.register(mailRoutes(app.mailer instanceof Outbox ? app.mailer : undefined));
  await app.register(moneyRoutes);
  await app.register(binancePlugin((cluster) => new ReferenceData(cluster)));
};
