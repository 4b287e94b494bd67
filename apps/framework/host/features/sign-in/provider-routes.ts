import { createHmac } from "node:crypto";
import { type BrowserSessions, newSessionId } from "@lockstep/gateway/access/browser-sessions";
import { SessionCookie } from "@lockstep/gateway/access/session-cookie";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { localPath, type PageAddress } from "./page-address.ts";
import type { ProviderClient } from "./provider-client.ts";
import type { ProviderOptions } from "./provider-options.ts";
import { SIGN_IN } from "./route-options.ts";
import { SIGNED_IN_S } from "./session-routes.ts";
import { findIdentity } from "./stored-identity.ts";

/** Time in which a person signs in at the provider. */
const VISIT_S = 600;
const CALLBACK = "/v1/session/provider/callback";

/**
 * Sign-in at the venue's provider: `GET /v1/session/provider?page=/staff/` leads there, and the provider leads back.
 * Authorization code with PKCE, state and nonce. All three follow from the name of the session that the visit can begin,
 * and from a secret of the cluster, so that the browser may come back to another node.
 */
export function providerRoutes(
  app: FastifyInstance,
  sessions: BrowserSessions,
  options: ProviderOptions,
  address: PageAddress,
): void {
  const secret = app.secretFor("sign-in at the provider");
  const visits = new SessionCookie({ name: "provider", secret, lifetimeS: VISIT_S });
  const derive = (purpose: string, sessionId: string): string =>
    createHmac("sha256", secret).update(`${purpose} ${sessionId}`).digest("base64url");
  let found: Promise<ProviderClient> | undefined;

  /** Asks the provider for its addresses, at the first sign-in and after a failure. */
  function discovered(): Promise<ProviderClient> {
    found ??= import("./provider-client.ts").then(({ ProviderClient }) => ProviderClient.discover(options));
    return found.catch((error: unknown) => {
      found = undefined;
      throw error;
    });
  }

  const callbackFor = (request: FastifyRequest): string =>
    `${address.originFor(request) ?? `${request.protocol}://${request.host}`}${CALLBACK}`;

  app.get<{ Querystring: { page?: string } }>("/v1/session/provider", SIGN_IN, async (request, reply) => {
    const { buildAuthorizationUrl, calculatePKCECodeChallenge } = await import("openid-client");
    const sessionId = newSessionId();
    const page = Buffer.from(localPath(request.query.page)).toString("base64url");
    const provider = await discovered().catch((error: unknown) => {
      app.log.warn({ err: error }, "the sign-in provider is not responding");
    });
    if (provider === undefined) {
      return refuse(reply, localPath(request.query.page), "The provider is not responding. Try again later.");
    }
    visits.write(request, reply, `${sessionId}.${page}`);
    const url = buildAuthorizationUrl(provider.configuration, {
      redirect_uri: callbackFor(request),
      scope: "openid",
      code_challenge: await calculatePKCECodeChallenge(derive("verifier", sessionId)),
      code_challenge_method: "S256",
      state: derive("state", sessionId),
      nonce: derive("nonce", sessionId),
    });
    return reply.redirect(url.href, 303);
  });

  // The provider's page sends the browser here, so the request comes from another site; `state` protects it.
  const { onRequest: _, ...fromProvider } = SIGN_IN as { onRequest: unknown };
  app.get(CALLBACK, fromProvider, async (request, reply) => {
    const [sessionId, page = ""] = visits.read(request)?.split(".") ?? [];
    const path = localPath(Buffer.from(page, "base64url").toString());
    if (sessionId === undefined) return refuse(reply, path, "The sign-in took too long. Try again.");
    visits.remove(request, reply);
    try {
      const { search } = new URL(request.url, "http://localhost");
      const provider = await discovered();
      const { iss, sub } = await provider.redeem(new URL(callbackFor(request) + search), {
        pkceCodeVerifier: derive("verifier", sessionId),
        expectedState: derive("state", sessionId),
        expectedNonce: derive("nonce", sessionId),
      });
      const proof = { sessionId, kind: "provider", identity: `${iss} ${sub}` } as const;
      if ((await findIdentity(app.cluster, proof)) === undefined) {
        return await refuse(reply, path, `No operator has linked the account ${sub} to a principal yet.`);
      }
      await sessions.begin(request, reply, proof, SIGNED_IN_S);
      return await reply.redirect(path, 303);
    } catch (error) {
      app.log.warn({ err: error }, "a sign-in at the provider failed");
      return refuse(reply, path, "The provider did not confirm the sign-in. Try again.");
    }
  });
}

/** Sends the browser back to its page, which shows the reason. */
function refuse(reply: FastifyReply, path: string, reason: string): FastifyReply {
  return reply.redirect(`${path}#sign-in-refused/${encodeURIComponent(reason)}`, 303);
}
