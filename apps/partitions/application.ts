import { Access } from "@lockstep/domain/access/access-service";
import { accessService } from "@lockstep/domain/access/access-messages";
import { Ledger } from "@lockstep/domain/accounts/ledger";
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
import { application as exchange } from "@lockstep/exchange/application";
import type { Application } from "@lockstep/host/application";
import { defaultProviderPlugin } from "@lockstep/host/features/funding/default-provider";
import { checkedCoreMemory } from "@lockstep/trading/core/checked-core";
import { partitionTargets } from "./partition-links.ts";

const { projections = [], subjects = [], labelOf, report } = exchange;

// An extension would see only a part of an account's orders, and must not be left out silently.
const extension = exchange.features?.find((feature) => feature.extends !== undefined);
if (extension !== undefined) {
  throw new RangeError(
    `partitions cannot run extensions, such as ${extension.name}: start without --partitions`,
  );
}

/** Application of each partition's nodes: the exchange, with the state that it needs about the other partitions. */
export const application: Application = {
  name: "partitions",
  description: "A partition of the exchange and ticket office.",
  module: import.meta.url,
  services(isCompiled = false) {
    const ledger = new Ledger();
    const memory = isCompiled ? checkedCoreMemory() : undefined;
    if (memory !== undefined) ledger.moveTo(memory);
    const trading = new Exchange(ledger);
    const office = new Ticketing(ledger);
    const partitions = new Partitions(ledger, [partitionedExchange(trading), partitionedTicketing(office)]);
    return [
      partitionAccounts(ledger, partitions),
      exchangeService(trading),
      ticketingService(office),
      accessService(new Access()),
      withPeers(partitions),
    ];
  },
  protocols: [...exchange.protocols, protocol(partitionsContract, partitionsCodecs)],
  projections,
  plugins: [defaultProviderPlugin], // Without a provider, the money of a withdrawal would stay held.
  linkTargets: partitionTargets,
  subjects,
  ...(labelOf === undefined ? {} : { labelOf }),
  ...(report === undefined ? {} : { report }),
  startCommand: "npm start",
};
