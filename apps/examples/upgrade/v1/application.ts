import type { Application } from "lockstep";
import { protocol } from "lockstep/contract";
import { pointsContract } from "./points-contract.ts";
import { pointsCodecs, pointsService } from "./points-messages.ts";
import { Points } from "./points-service.ts";

export const application: Application = {
  name: "points",
  description: "Points for purchases.",
  module: import.meta.url,
  services: () => [pointsService(new Points())],
  protocols: [protocol(pointsContract, pointsCodecs)],
};
