import { exchangeNode } from "../bench/cluster-processes.ts";
import { headers } from "../bench/http-target.ts";
import type { Route } from "../bench/route-load.ts";
import { accountOf, openShow, SHOW_ID } from "./arena.ts";

/** Each connection holds the best two seats and releases them, so the show never sells out. */
export const holdsRoute: Route = {
  node: exchangeNode,
  path: "/v1/ticketing/hold-best-available",
  async prepare(cluster, connections) {
    // The warm-up may end between a hold and its release, so each run has customers of its own.
    const customers = 2 * connections;
    await openShow(cluster.client(), { sections: 20, customers });
    let next = 0;
    return () => {
      let holdId: number | undefined;
      return [
        {
          method: "POST",
          headers,
          body: JSON.stringify({ showId: SHOW_ID, accountId: accountOf(next++ % customers), seatCount: 2 }),
          onResponse: (_status, body) => void ({ holdId } = JSON.parse(body) as { holdId?: number }),
        },
        {
          method: "POST",
          path: "/v1/ticketing/release-hold",
          headers,
          setupRequest: (request) => ({ ...request, body: JSON.stringify({ holdId }) }),
        },
      ];
    };
  },
};
