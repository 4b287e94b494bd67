import type { Service } from "@lockstep/domain/contract/context";
import type { AnyModel } from "@lockstep/test-kit/checkers/history-check";
import { alter } from "@lockstep/test-kit/simulator/faults/service-mutant";
import { isCount, type Simulation } from "@lockstep/test-kit/simulator/simulation";
import { decoders } from "@lockstep/domain/ticketing/ticketing-messages";
import { seatMapModel } from "./models/seat-map-model.ts";
import { TicketingWorkload } from "./workloads/ticketing-workload.ts";
import { ExtendedTicketingWorkload } from "./workloads/extended-workload.ts";
import { Show } from "@lockstep/domain/ticketing/halls/show";

export const simulation: Simulation = {
  workloads: [
    { name: "ticketing", turn: 2, create: () => new TicketingWorkload() },
    { name: "ticketing-extensions", turn: 6, create: () => new ExtendedTicketingWorkload() },
  ],
  mutants: [
    { name: "shows the seats of another show", foundBy: 2, service: "ticketing", breakOne: showOtherSeats },
    {
      name: "checks only the first quota of a product",
      foundBy: 1,
      service: "ticketing-extensions",
      breakOne: checkOneQuota,
    },
  ],
  models: {
    "seat map": ({ seatCount, holdsTimeOut }, wrong) => {
      if (!isCount(seatCount)) throw wrong("a seat map has a seatCount, a whole number from 1");
      if (typeof holdsTimeOut !== "boolean") throw wrong("a seat map's holdsTimeOut is true or false");
      return seatMapModel(seatCount, { holdsTimeOut }) as AnyModel;
    },
  },
};

function showOtherSeats(service: Service): void {
  const showSectionIdOffset = 8;
  alter(service, "onQuery", "ticketing", decoders.SeatMap.templateId, (view, offset) => {
    const asked = view.getUint32(offset + showSectionIdOffset, true);
    view.setUint32(offset + showSectionIdOffset, 1_000 + (asked % 1_000), true);
    return () => view.setUint32(offset + showSectionIdOffset, asked, true);
  });
}

function checkOneQuota(service: Service): void {
  alter(service, "onCommand", "ticketing", decoders.HoldProducts.templateId, () => {
    const { areasOf } = Object.getOwnPropertyDescriptors(Show.prototype);
    Show.prototype.areasOf = (_productNumber, area) => [area];
    return () => Object.defineProperty(Show.prototype, "areasOf", areasOf);
  });
}
