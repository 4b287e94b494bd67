import type { FastifyPluginAsync } from "fastify";
import { LockstepError } from "../client/lockstep-error.ts";
import type { OpenLink } from "../client/requests/connection.ts";
import { sharedPlugin } from "../shared-plugin.ts";
import { TurnEnd } from "../websocket/client-socket.ts";
import type { WebSocketOptions } from "../websocket/websocket-route.ts";
import { LocalLink } from "./local-link.ts";

const FLUSH_INTERVAL_MS = 50;

/** Adds `app.openLocalLink`. The links outlive the WebSockets, so that a plugin can use them in its `preClose` hook. */
export const localLinks: FastifyPluginAsync<WebSocketOptions> = sharedPlugin(
  async (app, { limits, monotonicNow, forms }) => {
    const { authenticator, cluster, feed, log: logger } = app;
    const { catalog, requests } = cluster;
    const services = { forms, feed, authenticator, catalog, cluster, limits, requests, monotonicNow, logger };
    const turnEnd = new TurnEnd();
    const links = new Set<LocalLink>();
    let timers: NodeJS.Timeout[] = [];
    let isClosed = false;

    const every = (intervalMs: number, visit: (link: LocalLink) => void): NodeJS.Timeout =>
      setInterval(() => links.forEach(visit), intervalMs).unref();

    function add(link: LocalLink): void {
      if (links.add(link).size > 1) return;
      timers = [
        every(FLUSH_INTERVAL_MS, (each) => each.flush(monotonicNow())),
        every(limits.heartbeatIntervalMs, (each) => each.heartbeat()),
      ];
    }

    function remove(link: LocalLink): void {
      links.delete(link);
      if (links.size === 0) for (const timer of timers) clearInterval(timer);
    }

    const open: OpenLink = async (url, signer, listener, forwardedFor) => {
      if (isClosed) throw new LockstepError("UNREACHABLE", `the node at ${url} has stopped`);
      const onClose = (): void => remove(link);
      const link = new LocalLink({ services, turnEnd, url, listener, forwardedFor, onClose });
      add(link);
      await link.logIn(signer);
      return link;
    };

    app.decorate("openLocalLink", open);
    app.addHook("onClose", async () => {
      isClosed = true;
      for (const link of links) link.close("the node stops");
    });
  },
);
