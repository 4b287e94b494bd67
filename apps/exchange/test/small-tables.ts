import type { StateMachineLimits } from "@lockstep/cluster/state-machine/state-machine";
import { accessService } from "@lockstep/domain/access/access-messages";
import { Access, type AccessLimits } from "@lockstep/domain/access/access-service";
import { type FundingLimits, fundingLimits } from "@lockstep/domain/accounts/accounts-limits";
import { accountsService } from "@lockstep/domain/accounts/accounts-messages";
import { AccountsOffice } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import type { Service } from "@lockstep/domain/contract/context";
import { type ExchangeLimits, exchangeLimits } from "@lockstep/domain/exchange/exchange-limits";
import { exchangeService } from "@lockstep/domain/exchange/exchange-messages";
import { Exchange } from "@lockstep/domain/exchange/exchange-service";
import { type TicketingLimits, ticketingLimits } from "@lockstep/domain/ticketing/ticketing-limits";
import { ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";

/** Limits that a few commands a day turn over many times in a year or two. Times are those of production. */
export const SMALL = {
  cluster: {
    sessionsMax: 8,
    timersMax: 64,
    effectsMax: 8,
    idempotencyKeysMax: 32,
    idempotencyBytesMax: 131_072,
    clientSessionsMax: 32,
  } satisfies Partial<StateMachineLimits>,
  funding: { referencesMax: 50, withdrawalsMax: 8, openWithdrawalsMax: 4 } satisfies Partial<FundingLimits>,
  access: {
    principalsMax: 4,
    apiKeysMax: 8,
    apiKeysPerPrincipalMax: 5,
    identitiesMax: 4,
    identitiesPerPrincipalMax: 2,
    browserSessionsMax: 16,
    fix: { sessionsMax: 8, bytesMax: 4_000 },
  } satisfies AccessLimits,
  exchange: {
    ordersMax: 16,
    datedOrdersMax: 4,
    trailingOrdersMax: 16,
    pagesMax: 8,
    rememberedMax: 16,
    tradesMax: 16,
    workedOrdersMax: 4,
    hoursMax: 4,
  } satisfies Partial<ExchangeLimits>,
  ticketing: {
    showsMax: 8,
    holdsMax: 32,
    ticketsMax: 32,
    languagesMax: 8,
    contactsMax: 8,
    waitingEmailsMax: 4,
    undeliveredEmailsMax: 8,
    announcementsMax: 4,
    knownTransfersMax: 16,
    openTransfersMax: 4,
  } satisfies Partial<TicketingLimits>,
} as const;

/** Makes the demo's services with those limits. */
export function smallServices(): Service[] {
  const ledger = new Ledger();
  return [
    accountsService(new AccountsOffice(ledger, undefined, { ...fundingLimits, ...SMALL.funding })),
    exchangeService(new Exchange(ledger, { ...exchangeLimits, ...SMALL.exchange })),
    ticketingService(new Ticketing(ledger, { ...ticketingLimits, ...SMALL.ticketing, outageUs: Infinity })),
    accessService(new Access(SMALL.access)),
  ];
}
