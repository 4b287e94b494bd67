import type {} from "@lockstep/gateway/access/authentication-plugin"; // app.authenticator
import { DEVELOPMENT_KEY_ID } from "@lockstep/gateway/access/authenticator";
import type {} from "@lockstep/gateway/gateway-plugin"; // app.authenticateWith
import type { GatewayCluster, GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/gateway/http-server"; // request.rawBody
import type { FastifyInstance, FastifyPluginAsync, FastifyRequest } from "fastify";
import { binanceSockets } from "./binance-sockets.ts";
import { spotEndpoints, walletEndpoints } from "./endpoints.ts";
import { Exchange, type MarketSource } from "./exchange.ts";
import { BinanceError, wrongTimeUnit } from "./requests/binance-error.ts";
import { BinanceRequest, type Endpoint } from "./requests/binance-request.ts";
import { Parameters } from "./requests/parameters.ts";
import { SignedForm } from "./requests/signed-form.ts";
import { toBinanceError } from "./requests/to-binance-error.ts";

/**
 * Serves the API of Binance Spot v3 for the exchange, so that existing bots trade here unmodified. Keys are the
 * cluster's; an order belongs to the first account of the key's principal.
 *
 * @param marketsOf returns the source of the markets for this gateway's cluster
 */
export function binancePlugin(marketsOf: (cluster: GatewayCluster) => MarketSource): GatewayPlugin {
  return async (app) => {
    const exchange = new Exchange(app.cluster, marketsOf(app.cluster), () => app.authenticator.nowMs);
    app.addHook("onClose", (_app, done) => {
      exchange.accountEvents.close();
      done();
    });
    await app.register(restRoutes, { prefix: "/api/v3", exchange, endpoints: spotEndpoints });
    await app.register(restRoutes, { prefix: "/sapi/v1", exchange, endpoints: walletEndpoints });
    await app.register(binanceSockets, { exchange });
  };
}

declare module "fastify" {
  interface FastifyRequest {
    /** Parameters and signature of a request in Binance's form. */
    signedForm: SignedForm | undefined;
  }
}

const KEY_HEADER = "x-mbx-apikey";
const TIME_UNIT_HEADER = "x-mbx-time-unit";
/** The signature is one of the parameters, so a form is read before its sender is known. A URL has the same limit. */
const FORM_BYTES_MAX = 16_384;
/** Hides a route from `/docs`, which lists only the exchange's own API. */
const UNLISTED: object = { hide: true };

export interface RestOptions {
  readonly exchange: Exchange;
  readonly endpoints: readonly Endpoint[];
}

/** Serves endpoints by HTTP, with errors as `{"code": -1121, "msg": "Invalid symbol."}`. It never redirects. */
const restRoutes: FastifyPluginAsync<RestOptions> = async (app, { exchange, endpoints }) => {
  acceptForms(app);
  app.decorateRequest("signedForm", undefined);
  app.addHook("preValidation", (request, _reply, done) => {
    request.signedForm = readSignedForm(request);
    done();
  });
  app.setErrorHandler((error, request, reply) => {
    const answer = toBinanceError(error, request.log);
    const waitMs = answer.retryAtMs === undefined ? 0 : answer.retryAtMs - exchange.nowMs();
    if (answer.status === 503 || answer.status === 429) {
      reply.header("retry-after", Math.max(1, Math.ceil(waitMs / 1_000)));
    }
    reply.code(answer.status).send(answer.body());
  });
  app.setNotFoundHandler((request, reply) => {
    const path = `${request.method} ${request.url.split("?", 1)[0]!.slice(0, 200)}`;
    reply.code(404).send(new BinanceError(-1020, `This operation is not supported: ${path}.`).body());
  });
  for (const endpoint of endpoints) addRoute(app, exchange, endpoint);
};

function addRoute(
  app: FastifyInstance,
  exchange: Exchange,
  { method, path, access, answer }: Endpoint,
): void {
  const isWrite = access === "write";
  const authenticate = app.authenticateWith(({ headers, signedForm }) =>
    app.authenticator.checkText(signedForm!.proof(headers[KEY_HEADER]), isWrite),
  );
  app.route({
    method,
    url: `/${path}`,
    schema: UNLISTED,
    bodyLimit: FORM_BYTES_MAX,
    config: { access: access === "public" ? "public" : "caller", authenticate, isWrite },
    handler: async (request, reply) => {
      const { principal, signedForm } = request;
      const caller = principal?.keyId ?? request.ip;
      reply.header("x-mbx-used-weight-1m", exchange.usage.addRequest(caller));
      const isSigned = isWrite && principal?.keyId !== DEVELOPMENT_KEY_ID;
      const signature = isSigned ? signedForm!.writeSignature : undefined;
      const parameters = new Parameters(signedForm!.values);
      const body = await answer(new BinanceRequest(exchange, parameters, principal, signature));
      if (isWrite && method === "POST") {
        const { in10s, inDay } = exchange.usage.addOrder(caller);
        reply.header("x-mbx-order-count-10s", in10s);
        reply.header("x-mbx-order-count-1d", inDay);
      }
      return body;
    },
  });
}

/** Accepts bodies of any content type, as Binance does, and keeps their bytes for the signature. */
function acceptForms(app: FastifyInstance): void {
  app.removeAllContentTypeParsers();
  // Fastify finds a registered type without parsing it each time.
  for (const type of ["application/x-www-form-urlencoded", "*"]) {
    app.addContentTypeParser(type, { parseAs: "buffer" }, (request, body, done) => {
      request.rawBody = body as Buffer;
      done(null);
    });
  }
}

function readSignedForm({ url, rawBody, headers }: FastifyRequest): SignedForm {
  if (/^micro/i.test(String(headers[TIME_UNIT_HEADER]))) {
    throw wrongTimeUnit();
  }
  const at = url.indexOf("?");
  const body = rawBody === undefined ? "" : (rawBody as Buffer).toString();
  if (/^\s*[{[]/.test(body)) {
    throw new BinanceError(-1130, "Parameters go into the query string or a form, not into JSON.");
  }
  return new SignedForm(at < 0 ? "" : url.slice(at + 1), body);
}
