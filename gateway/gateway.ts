import type { Protocol } from "@lockstep/domain/contract/protocol";
import type { FastifyBaseLogger, FastifyInstance } from "fastify";
import { keyFactory, keyRoute } from "./access/access-keys.ts";
import { answerHeaders } from "./http/answer-headers.ts";
import { authenticationPlugin } from "./access/authentication-plugin.ts";
import type { DevelopmentKey } from "./access/authenticator.ts";
import { bodyAdmission } from "./access/body-admission.ts";
import type { ServedBrand } from "./brand.ts";
import { API_PREFIX } from "./catalog.ts";
import { clusterPlugin } from "./requests/cluster-plugin.ts";
import type { ClusterPort, LeaderState } from "./cluster-port.ts";
import { Feed, type FeedOptions } from "./feed/feed.ts";
import { type FieldForms, fieldFormsPlugin } from "./http/field-forms.ts";
import type { GatewayCluster } from "./requests/gateway-cluster.ts";
import { OwnGuard, type PortGuard } from "./access/port-guard.ts";
import type { GatewayPlugin } from "./gateway-plugin.ts";
import { connectionAdmission } from "./http/connections.ts";
import { gracefulClose } from "./http/graceful-close.ts";
import { healthRoutes } from "./http/health-routes.ts";
import { contractRoutes } from "./http/http-routes.ts";
import { createHttpServer } from "./http-server.ts";
import type { KeySource } from "./access/key-cache.ts";
import { defaultLimits, type GatewayLimits } from "./limits.ts";
import { loadLimits } from "./http/load-limits.ts";
import { localLinks } from "./local/local-links.ts";
import { createLogger } from "./logger.ts";
import { metricsPlugin } from "./metrics/metrics.ts";
import type { ApiGroup } from "./documentation/api-groups.ts";
import { documentation } from "./documentation/openapi.ts";
import { pageAccess } from "./access/page-access.ts";
import { routeAccess } from "./access/route-access.ts";
import type { SecretBox } from "./access/secret-box.ts";
import { observedRequests } from "./telemetry/observed-requests.ts";
import { webSocketRoute } from "./websocket/websocket-route.ts";

export interface GatewayOptions {
  /** Contracts to serve, each joined with its codecs by `protocol`. */
  readonly protocols: readonly Protocol[];
  readonly port: ClusterPort;
  /** Returns the state of the node in this process while it leads, so that names are looked up without a query. */
  readonly leaderState?: () => LeaderState | undefined;
  /**
   * Makes the source of keys with the cluster of this gateway, as `accessKeySource` does; a test may return a table.
   */
  readonly keySource: (cluster: GatewayCluster) => KeySource;
  /** Opens the secrets of API keys. Without it only development keys work. */
  readonly secretBox?: SecretBox;
  /** Keys that need no signature; refused with `production`. */
  readonly developmentKeys?: readonly DevelopmentKey[];
  readonly production?: boolean;
  /** Address at which users reach the cluster through a proxy, such as `https://tickets.example`; implies `production`. */
  readonly publicUrl?: string | undefined;
  /** True to pass writes on to the leader instead of redirecting. */
  readonly forward?: boolean;
  /** Origins whose web pages may call: those of the members, so that a redirect works in a browser. */
  readonly corsOrigins?: readonly string[];
  /**
   * Addresses and networks of proxies whose `X-Forwarded-For` is trusted; without it, all clients behind one share its
   * limits.
   */
  readonly trustProxy?: readonly string[];
  readonly limits?: Partial<GatewayLimits>;
  /** Guard that several gateways behind one port share; by default the gateway has one of its own. */
  readonly guard?: PortGuard;
  readonly logger?: FastifyBaseLogger;
  /** Name, logo and colour for the API reference and, as `app.brand`, for plugins. */
  readonly brand?: ServedBrand | undefined;
  /** Version that the OpenAPI document names. */
  readonly version?: string;
  /** Makes other forms of the contracts' fields, easier to read and write; `undefined` if no field has one. */
  readonly forms?: (cluster: GatewayCluster) => FieldForms | undefined;
  /** Channels of the WebSocket that are made for clients, beside those of the contracts. */
  readonly feed?: FeedOptions;
  /** True to serve OpenAPI, AsyncAPI and the page at `/docs`. Default true. */
  readonly documentation?: boolean;
  /** Headings and titles of `/docs`; without them it lists the requests by service. */
  readonly apiGroups?: readonly ApiGroup[] | undefined;
  /** Further routes, such as a page or another API. */
  readonly plugins?: readonly GatewayPlugin[];
  /** Returns milliseconds since 1970. */
  readonly now?: () => number;
  /** Returns milliseconds that never go back. */
  readonly monotonicNow?: () => number;
}

export interface Gateway {
  /** Server, for tests without a socket; further routes come with `plugins`. */
  readonly app: FastifyInstance;
  /** @returns the address that it listens on, such as `http://127.0.0.1:8080` */
  listen(at: { readonly host: string; readonly port: number }): Promise<string>;
  /** Notifies the WebSockets, waits for requests under way, and closes. */
  close(): Promise<void>;
}

/**
 * Creates the HTTP and WebSocket server in front of a cluster, for any contracts: a Fastify server and the plugins of
 * the gateway.
 */
export async function createGateway(given: GatewayOptions): Promise<Gateway> {
  const limits = { ...defaultLimits, ...given.limits };
  const monotonicNow = given.monotonicNow ?? DEFAULTS.monotonicNow;
  const production = given.production === true || given.publicUrl !== undefined;
  const options = { ...DEFAULTS, guard: new OwnGuard(limits, monotonicNow), ...given, limits, production };
  const app = createHttpServer({ ...options, logger: given.logger ?? createLogger("info") });
  app.decorate("publicUrl", given.publicUrl);
  app.decorate("brand", given.brand);

  // Plugins for all routes.
  await app.register(observedRequests, options);
  await app.register(connectionAdmission, options);
  await app.register(pageAccess, options);
  await app.register(gracefulClose, options);
  await app.register(clusterPlugin, { ...options, observer: app.observer });
  app.decorate("feed", new Feed({ cluster: app.cluster, logger: app.log }, options.feed));
  await app.register(metricsPlugin);
  await app.register(answerHeaders);
  await app.register(loadLimits, options);
  await app.register(authenticationPlugin, options);
  await app.register(routeAccess, options);
  await app.register(bodyAdmission, options);
  if (options.documentation !== false) await app.register(documentation, options);

  const forms = options.forms?.(app.cluster);
  if (forms !== undefined) await app.register(fieldFormsPlugin, { forms });
  await app.register(healthRoutes);
  await app.register(webSocketRoute, { ...options, forms, prefix: API_PREFIX });
  await app.register(localLinks, { ...options, forms });
  await app.register(contractRoutes, { prefix: API_PREFIX });
  const { secretBox } = options;
  if (secretBox !== undefined && app.cluster.catalog.services.some(({ name }) => name === "access")) {
    app.decorate("createKey", keyFactory(app.cluster, secretBox));
    await app.register(keyRoute, { secretBox, prefix: API_PREFIX });
  }
  for (const plugin of options.plugins) await app.register(plugin);

  await app.ready();
  return {
    app,
    listen: ({ host, port }) => app.listen({ host, port }),
    close: () => app.close(),
  };
}

const DEFAULTS = {
  developmentKeys: [],
  forward: false,
  corsOrigins: [],
  trustProxy: [],
  version: "unknown",
  plugins: [],
  now: Date.now,
  monotonicNow: () => performance.now(),
};
