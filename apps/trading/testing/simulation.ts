import type { Service } from "@lockstep/domain/contract/context";
import type { AnyModel } from "@lockstep/test-kit/checkers/history-check";
import { alter } from "@lockstep/test-kit/simulator/faults/service-mutant";
import { isCount, type Simulation } from "@lockstep/test-kit/simulator/simulation";
import { decoders } from "@lockstep/domain/exchange/exchange-messages";
import { orderBookModel } from "./models/order-book-model.ts";
import { ExchangeWorkload } from "./workloads/exchange-workload.ts";
import { ExtendedWorkload } from "./workloads/extended-workload.ts";
import { ListingWorkload } from "./workloads/listing-workload.ts";
import { QuotingWorkload } from "./workloads/quoting-workload.ts";
import { TradingWorkload } from "./workloads/trading-workload.ts";

export const simulation: Simulation = {
  workloads: [
    { name: "exchange", turn: 0, create: () => new ExchangeWorkload() },
    { name: "trading", turn: 1, create: () => new TradingWorkload() },
    { name: "quoting", turn: 4, create: () => new QuotingWorkload() },
    { name: "extended", turn: 9, create: (seed = 1) => new ExtendedWorkload(seed) },
    { name: "listing", turn: 11, create: () => new ListingWorkload() },
  ],
  mutants: [
    { name: "takes post-only orders that trade", service: "exchange", breakOne: forgetPostOnly },
    {
      name: "sleeps when a market opens or closes",
      foundBy: 2,
      service: "exchange",
      breakOne: sleepThroughTurns,
    },
  ],
  models: {
    "order book": ({ tickSize }, wrong) => {
      if (!isCount(tickSize)) throw wrong("an order book has a tickSize, a whole number from 1");
      return orderBookModel(tickSize) as AnyModel;
    },
  },
};

function forgetPostOnly(service: Service): void {
  const postOnlyOffset = 20;
  alter(service, "onCommand", "exchange", decoders.PlaceOrder.templateId, (view, offset) => {
    const asked = view.getUint8(offset + postOnlyOffset);
    view.setUint8(offset + postOnlyOffset, 0);
    return () => view.setUint8(offset + postOnlyOffset, asked);
  });
}

function sleepThroughTurns(service: Service): void {
  if (service.name !== "exchange") return;
  const onTimer = service.onTimer.bind(service);
  service.onTimer = (kind, key, payload, context): void => {
    if (kind !== decoders.MarketTurns.templateId) onTimer(kind, key, payload, context);
  };
}
