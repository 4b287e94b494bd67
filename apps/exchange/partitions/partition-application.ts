import { Access } from "@lockstep/domain/access/access-service";
import { accessService } from "@lockstep/domain/access/access-messages";
import type { Service } from "@lockstep/domain/contract/context";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeService } from "@lockstep/domain/exchange/exchange-messages";
import { Exchange } from "@lockstep/domain/exchange/exchange-service";
import { partitionAccounts } from "@lockstep/domain/partitions/partition-accounts";
import { partitionsContract } from "@lockstep/domain/partitions/partitions-contract";
import { partitionsCodecs } from "@lockstep/domain/partitions/partitions-messages";
import { partitionedExchange } from "@lockstep/domain/exchange/exchange-partition";
import { partitionedTicketing } from "@lockstep/domain/ticketing/ticketing-partition";
import { Partitions } from "@lockstep/domain/partitions/partitions";
import { withPeers } from "@lockstep/domain/partitions/peer-partitions";
import { ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import type { Application } from "@lockstep/host/application";
import { defineApplication, type Feature, type SharedState } from "@lockstep/host/feature";
import { defaultProviderPlugin } from "@lockstep/host/features/funding/default-provider";
import { withEmail } from "@lockstep/host/features/sign-in/with-sign-in";
import { partitionTargets } from "./partition-links.ts";

/** Features whose services `dividedServices` makes. */
const DIVIDED = new Set(["accounts", "trading", "theatre", "access"]);

/**
 * Makes the application of one partition: the products with the state that they need about the other partitions, and the
 * extensions. The gateway in front serves the routes and screens.
 *
 * @param module URL of the module that exports the result
 * @throws CodedError for a service that would be left out
 */
export function partitionOf(whole: Application, module: string): Application {
  const { features = [], projections = [], subjects = [], units = [], labelOf, report, roles } = whole;
  const extensions = features.filter((feature) => feature.extends !== undefined);
  const other = features.find(
    (each) => each.services && !DIVIDED.has(each.name) && !extensions.includes(each),
  );
  if (other !== undefined) {
    throw new CodedError(
      "NOT_PARTITIONABLE",
      `partitions cannot run the feature ${other.name}: remove it, or start without --partitions`,
    );
  }
  const has = (name: string): boolean => features.some((feature) => feature.name === name);
  const divided = (feature: Feature): Feature =>
    DIVIDED.has(feature.name)
      ? {
          ...feature,
          services: (shared) => (feature.name === "accounts" ? dividedServices(shared, has) : []),
        }
      : feature;
  const named = { name: "partitions", description: "A partition of the exchange and ticket office.", module };
  const joined = defineApplication({ ...named, features: features.map(divided) });
  return withEmail({
    ...named,
    services: () => joined.services(),
    protocols: [...whole.protocols, protocol(partitionsContract, partitionsCodecs)],
    features: extensions,
    effects: extensions.flatMap(({ effects }) => effects ?? []),
    projections,
    plugins: [defaultProviderPlugin], // Without a provider, the money of a withdrawal would stay held.
    linkTargets: partitionTargets,
    subjects,
    units,
    reports: whole.reports ?? [],
    ...(roles === undefined ? {} : { roles }),
    ...(labelOf === undefined ? {} : { labelOf }),
    ...(report === undefined ? {} : { report }),
    startCommand: "npm start",
  });
}

/** The order is part of the stored data. */
function dividedServices({ ledger, extensions }: SharedState, has: (feature: string) => boolean): Service[] {
  const trading = has("trading") ? [new Exchange(ledger, undefined, extensions)] : [];
  const office = has("theatre") ? [new Ticketing(ledger, undefined, extensions)] : [];
  const partitions = new Partitions(ledger, [
    ...trading.map(partitionedExchange),
    ...office.map(partitionedTicketing),
  ]);
  return [
    partitionAccounts(ledger, partitions, extensions),
    ...trading.map((each) => exchangeService(each)),
    ...office.map((each) => ticketingService(each)),
    ...(has("access") ? [accessService(new Access())] : []),
    withPeers(partitions),
  ];
}
