import { Ledger } from "@lockstep/domain/accounts/ledger";
import { protocol } from "@lockstep/domain/contract/protocol";
import { Exchange } from "@lockstep/domain/exchange/exchange-service";
import { partitionsContract } from "@lockstep/domain/partitions/partitions-contract";
import { partitionsCodecs, partitionsService } from "@lockstep/domain/partitions/partitions-messages";
import { partitionedExchange } from "@lockstep/domain/exchange/exchange-partition";
import { partitionedTicketing } from "@lockstep/domain/ticketing/ticketing-partition";
import { Partitions } from "@lockstep/domain/partitions/partitions";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import type { Costs } from "@lockstep/test-kit/costs/full-states";
import type { Tested } from "@lockstep/test-kit/machine/tested";

/** A partition's own service, without the exchange around it. */
const partitions: Tested = {
  services() {
    const ledger = new Ledger();
    return [
      partitionsService(
        new Partitions(ledger, [
          partitionedExchange(new Exchange(ledger)),
          partitionedTicketing(new Ticketing(ledger)),
        ]),
      ),
    ];
  },
  protocols: [protocol(partitionsContract, partitionsCodecs)],
};

export const costs: Costs = { service: "partitions", fullStates: [], others: [partitions] };
