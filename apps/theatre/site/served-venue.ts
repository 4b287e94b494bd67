import type { FastifyInstance } from "fastify";
import type {} from "@lockstep/host/node/node-plugin"; // app.nodeOptions
import { hasDemoSite } from "@lockstep/host/ports/demo-data";
import { demoVenue } from "../demo/demo-venue.ts";
import { LiveVenue } from "./live-venue.ts";

/** Returns the venue whose site this node serves: that of `--site`, or else the demo's. Undefined without a site. */
export function servedVenue({
  cluster,
  nodeOptions,
  publicUrl,
  brand,
}: FastifyInstance): LiveVenue | undefined {
  if (nodeOptions.site !== undefined) return LiveVenue.of(cluster, nodeOptions.site, publicUrl, brand);
  return hasDemoSite(nodeOptions) ? LiveVenue.from(cluster, () => demoVenue(brand)) : undefined;
}
