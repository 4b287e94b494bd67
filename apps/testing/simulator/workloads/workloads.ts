import type { Workload } from "./workload.ts";
import { ExchangeWorkload } from "./exchange-workload.ts";
import { QuotingWorkload } from "./quoting-workload.ts";
import { RegisterWorkload } from "./register-workload.ts";
import { TradingWorkload } from "./trading-workload.ts";
import { TicketingWorkload } from "./ticketing-workload.ts";

/** Creates the workload of each service for a run, by the service's name. */
export const WORKLOADS: Readonly<Record<string, () => Workload>> = {
  exchange: () => new ExchangeWorkload(),
  trading: () => new TradingWorkload(),
  ticketing: () => new TicketingWorkload(),
  register: () => new RegisterWorkload(),
  quoting: () => new QuotingWorkload(),
};
