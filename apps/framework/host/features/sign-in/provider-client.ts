import { AsyncLocalStorage } from "node:async_hooks";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import {
  allowInsecureRequests,
  authorizationCodeGrant,
  type AuthorizationCodeGrantChecks,
  type ClientAuth,
  ClientSecretBasic,
  ClientSecretPost,
  type Configuration,
  type CustomFetch,
  customFetch,
  discovery,
  type IDToken,
  None,
  type ServerMetadata,
} from "openid-client";
import type { ProviderOptions } from "./provider-options.ts";

/** The library takes one way for all requests, and several sign-ins may be under way. */
const currentWay = new AsyncLocalStorage<ClientAuth>();

/**
 * This cluster as a client of an OpenID provider.
 *
 * A provider announces the ways to send a secret that it has, but many take from each client only the one that it was registered
 * with, and announce that nowhere. So the client tries them in turn, and keeps the one that works. A provider authenticates the
 * client before it uses up the code (RFC 6749, 4.1.3).
 */
export class ProviderClient {
  readonly configuration: Configuration;
  /** The first to try comes first. */
  #ways: readonly ClientAuth[];

  private constructor(configuration: Configuration, ways: readonly ClientAuth[]) {
    this.configuration = configuration;
    this.#ways = ways;
  }

  /** Asks the provider for its addresses. */
  static async discover(options: ProviderOptions): Promise<ProviderClient> {
    const { issuer, clientId, clientSecret } = options;
    const authenticate: ClientAuth = (...request) => currentWay.getStore()!(...request);
    const configuration = await discovery(new URL(issuer), clientId, clientSecret, authenticate, {
      execute: issuer.startsWith("http:") ? [allowInsecureRequests] : [],
      [customFetch]: outgoingFetch as CustomFetch,
    });
    return new ProviderClient(configuration, waysOf(configuration.serverMetadata(), options));
  }

  /** Exchanges the code in the address of the callback. @returns the claims of the ID token */
  async redeem(callback: URL, checks: AuthorizationCodeGrantChecks): Promise<IDToken> {
    const grant = () =>
      authorizationCodeGrant(this.configuration, callback, { ...checks, idTokenExpected: true });
    const refusals: unknown[] = [];
    for (const way of this.#ways) {
      try {
        const tokens = await currentWay.run(way, grant);
        this.#prefer(way);
        return tokens.claims()!;
      } catch (error) {
        const { status, code } = answerOf(error);
        if (code === "invalid_grant") {
          this.#prefer(way); // The client has passed. If an earlier way has used up the code, the next sign-in works.
        }
        if (code === "invalid_grant" || ![400, 401, 403].includes(status)) {
          throw error;
        }
        refusals.push(error);
      }
    }
    throw new AggregateError(refusals, "the provider refuses the client: check its id and its secret");
  }

  #prefer(way: ClientAuth): void {
    this.#ways = [way, ...this.#ways.filter((each) => each !== way)];
  }
}

/** HTTP Basic is the default (OpenID Connect Discovery, section 3). An announced form comes first, because no provider decodes it wrongly. */
function waysOf(provider: ServerMetadata, { clientId, clientSecret }: ProviderOptions): ClientAuth[] {
  if (clientSecret === undefined) {
    return [None()];
  }
  const unencoded: ClientAuth = (_provider, _client, _body, headers) =>
    headers.set("authorization", `Basic ${Buffer.from(`${clientId}:${clientSecret}`).toString("base64")}`);
  // Some providers do not undo the URL encoding that the standard asks for (RFC 6749, 2.3.1).
  const needsEncoding = /[^a-z\d]/i.test(clientId + clientSecret);
  const basic = [ClientSecretBasic(clientSecret), ...(needsEncoding ? [unencoded] : [])];
  const form = ClientSecretPost(clientSecret);
  const announced = provider.token_endpoint_auth_methods_supported ?? [];
  if (announced.includes("client_secret_post")) {
    return [form, ...basic];
  }
  return announced.includes("client_secret_basic") ? basic : [...basic, form];
}

/** Reads the token endpoint's status and OAuth error code from an error of the library. The status is 0 for any other failure. */
function answerOf(error: unknown): { readonly status: number; readonly code: string | undefined } {
  const { status, error: code, cause } = error as { status?: number; error?: string; cause?: unknown };
  return { status: status ?? (cause instanceof Response ? cause.status : 0), code };
}
