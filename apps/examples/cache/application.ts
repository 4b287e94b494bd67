import type { Application } from "lockstep";
import { protocol } from "lockstep/contract";
import { cacheContract, Role } from "./cache-contract.ts";
import { cacheCodecs, type CacheMessages, cacheService } from "./cache-messages.ts";
import { Cache } from "./cache-service.ts";

export const application: Application<CacheMessages> = {
  name: "cache",
  description: "A consistent key-value store: compare and set, leases, and a watch that misses nothing.",
  module: import.meta.url,
  roles: Role,
  services: () => [cacheService(new Cache())],
  protocols: [protocol(cacheContract, cacheCodecs)],
  firstSteps: ({ tool }) => [
    `${tool} send put '{"key": "colour", "value": "green"}'`,
    `${tool} ask get '{"key": "colour"}'`,
    `${tool} send put '{"key": "colour", "value": "blue", "expectedRevision": 1}'`,
  ],
  startCommand: "npm start -w apps/examples/cache",
};
