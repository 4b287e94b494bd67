import type { Application } from "lockstep";
import { protocol } from "lockstep/contract";
import { pointsContract } from "./points-contract.ts";
import { pointsCodecs, type PointsMessages, pointsService } from "./points-messages.ts";
import { Points } from "./points-service.ts";

export const application: Application<PointsMessages> = {
  name: "points",
  description: "Points for purchases.",
  module: import.meta.url,
  services: () => [pointsService(new Points())],
  protocols: [protocol(pointsContract, pointsCodecs)],
};
