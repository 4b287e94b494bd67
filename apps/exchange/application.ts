import { Access } from "@lockstep/domain/access/access-service";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { accessCodecs, accessService } from "@lockstep/domain/access/access-messages";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import type { Service } from "@lockstep/domain/contract/context";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistory } from "@lockstep/domain/exchange/exchange-history";
import { positions } from "@lockstep/domain/exchange/positions/positions";
import { statementOf } from "@lockstep/domain/accounts/statement/statement";
import { exchangeStatementLines } from "@lockstep/domain/exchange/history/statement-lines";
import { ticketingStatementLines } from "@lockstep/domain/ticketing/payments/statement-lines";
import { exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { CoreMemory } from "@lockstep/domain/exchange/core/core-memory";
import { createExchange } from "@lockstep/domain/exchange/exchange-service";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingHistory } from "@lockstep/domain/ticketing/ticketing-history";
import { ticketingCodecs, ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import type { Application } from "@lockstep/host/application";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { pagePlugin } from "@lockstep/web/page-plugin";
import { booksReport } from "./books-report.ts";
import { demo } from "./demo.ts";
import { withKnownZones } from "@lockstep/theatre/hall-zones";
import { payments } from "@lockstep/theatre/payments/payments-plugin";
import { labelOf, subjects } from "./subjects.ts";

/** Only gateways load these routes; tools, and the threads for history and snapshots, do not need them. */
const routes: GatewayPlugin = async (app) => {
  const { exchangeRoutes } = await import("./exchange-routes.ts");
  await app.register(exchangeRoutes);
  if (app.nodeOptions.fixPort === undefined) return;
  const { fixPlugin } = await import("@lockstep/fix/fix-plugin");
  await app.register(fixPlugin(app.nodeOptions));
};

/** Public site of a theatre at `/`, from the settings, texts and pictures of the house in this directory. */
const theatre =
  (directory: string): GatewayPlugin =>
  async (app) => {
    const { theatreSite } = await import("@lockstep/theatre/site/site-plugin");
    await app.register(theatreSite(directory));
  };

/** @param isCompiled executes plain orders in the core; see `createExchange` */
function makeServices(isCompiled = false): Service[] {
  const ledger = new Ledger();
  return [
    createAccounts(ledger),
    createExchange(ledger, isCompiled ? CoreMemory.reserve() : undefined),
    ticketingService(new Ticketing(ledger)),
    accessService(new Access()),
  ];
}

/** The exchange and the ticket office. Both use the same ledger, so one command moves seats and money. */
export const application: Application = {
  name: "exchange",
  description: "The exchange and ticket office.",
  module: import.meta.url,
  services: makeServices,
  protocols: [
    protocol(accountsContract, accountsCodecs),
    protocol(exchangeContract, exchangeCodecs),
    withKnownZones(protocol(ticketingContract, ticketingCodecs)),
    protocol(accessContract, accessCodecs),
  ],
  projections: [
    exchangeHistory,
    statementOf([exchangeStatementLines, ticketingStatementLines]),
    positions,
    ticketingHistory,
  ],
  plugins: [payments, pagePlugin("exchange"), routes],
  site: (directory) => [
    payments,
    pagePlugin("exchange", { path: "/staff", firstScreen: "box-office" }),
    theatre(directory),
    routes,
  ],
  servesFix: true,
  mailer: async (options) =>
    (await import("@lockstep/theatre/emails/open-mailer")).openMailer(options, "Lockstep"),
  demo,
  firstSteps: ({ url, developmentKey, tool, site }) =>
    site === undefined
      ? [`curl -s ${url}/v1/exchange/markets -H 'X-Lockstep-Key: ${developmentKey}'`, `${tool} book BTC-USD`]
      : [`${url}/staff/#theatre in a browser: build the hall, announce a show`, `${tool} shows`],
  report: booksReport,
  subjects,
  labelOf,
  dataDirectory: "data",
  startCommand: "npm start",
};
