import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { hasDemoSite } from "@lockstep/host/ports/demo-data";
import { UNLISTED_ROUTE } from "@lockstep/web/unlisted-route";
import { servedVenue } from "../site/served-venue.ts";

/** The demo's public site. Unlike that of `--site`, it leaves the web UI at `/`, where other products have their screens. */
export const demoSite: GatewayPlugin = async (app) => {
  if (!hasDemoSite(app.nodeOptions)) return;
  const { serveSite } = await import("../site/site-plugin.ts");
  await serveSite(app, servedVenue(app)!);
  // The manual and the staff's pages link there. Browsers keep the `#screen` of the address.
  for (const path of ["/staff", "/staff/"]) {
    app.get(path, UNLISTED_ROUTE, (_request, reply) => reply.redirect("/"));
  }
};
