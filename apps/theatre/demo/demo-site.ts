import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { UNLISTED_ROUTE } from "@lockstep/web/unlisted-route";
import { servedVenue } from "../site/served-venue.ts";
import { serveSite } from "../site/site-plugin.ts";

/** The demo's public site. Unlike that of `--site`, it leaves the web UI at `/`, where other products have their screens. */
export const demoSite: GatewayPlugin = async (app) => {
  // An application may have a `/cart` of its own, which a demo must not break.
  app.addHook("onRoute", (route) => {
    const isTaken = [route.method].flat().some((method) => app.hasRoute({ method, url: route.url }));
    if (isTaken) route.url = `/demo${route.url}`;
  });
  await serveSite(app, servedVenue(app)!);
  // The manual and the staff's pages link there. Browsers keep the `#screen` of the address.
  for (const path of ["/staff", "/staff/"]) {
    app.get(path, UNLISTED_ROUTE, (_request, reply) => reply.redirect("/"));
  }
};
