import { accessContract } from "@lockstep/domain/access/access-contract";
import { accessCodecs } from "@lockstep/domain/access/access-messages";
import { type MessageTypes, protocol } from "@lockstep/domain/contract/protocol";
import type { RequestsOf } from "@lockstep/domain/contract/services/extensions/product-requests";
import {
  exchangeExtensible,
  type ExchangeHooks,
  type ExchangeRequests,
} from "@lockstep/domain/exchange/extensions/exchange-hooks";
import type { Feature } from "@lockstep/host/index";
import { trading } from "@lockstep/trading/feature";

export type ProductRequests = ExchangeRequests & RequestsOf<typeof accessContract>;

const { api: _api, requests, ...extensible } = exchangeExtensible;

/** The exchange with the access service, which other extensions are not offered. */
export const product: Feature<ExchangeHooks, MessageTypes, ProductRequests> = {
  name: trading.name,
  extensible: {
    ...extensible,
    requests: {
      ...requests!,
      inHooks: [...requests!.inHooks, "access.principal"],
      protocols: () => [...requests!.protocols(), protocol(accessContract, accessCodecs)],
    },
  },
};
