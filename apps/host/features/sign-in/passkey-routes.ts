import { type BrowserSessions, GATEWAY, newSessionId } from "@lockstep/gateway/access/browser-sessions";
import { SessionCookie } from "@lockstep/gateway/access/session-cookie";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { patiently } from "@lockstep/gateway/requests/patiently";
import type { AuthenticationResponseJSON, RegistrationResponseJSON } from "@simplewebauthn/server";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { SIGN_IN, SIGNED_IN } from "./route-options.ts";
import { SIGNED_IN_S } from "./session-routes.ts";
import { findIdentity } from "./stored-identity.ts";

/** Time in which a person answers the browser's question. */
const CHALLENGE_S = 600;

/**
 * Sign-in by passkey: `POST /v1/session/passkey-challenge`, then `POST /v1/session/passkey` with the browser's answer.
 * `POST /v1/passkeys/challenge` and `POST /v1/passkeys {label, response}` add a passkey for the signed-in user.
 *
 * The challenge is the name of the session that it can begin. The browser keeps it in a signed cookie, so that any node
 * checks the answer.
 */
export function passkeyRoutes(
  app: FastifyInstance,
  sessions: BrowserSessions,
  title: () => Promise<string>,
): void {
  const secret = app.secretFor("passkeys");
  const signIns = new SessionCookie({ name: "passkey", secret, lifetimeS: CHALLENGE_S });
  const additions = new SessionCookie({ name: "new-passkey", secret, lifetimeS: CHALLENGE_S });
  // Loaded at the first use: the library is large, and many clusters have no passkeys.
  const library = () => import("@simplewebauthn/server");

  app.post("/v1/session/passkey-challenge", SIGN_IN, async (request, reply) => {
    const { generateAuthenticationOptions } = await library();
    const challenge = newSessionId();
    signIns.write(request, reply, challenge);
    return generateAuthenticationOptions({ rpID: siteOf(request).rpID, challenge });
  });

  app.post("/v1/session/passkey", SIGN_IN, async (request, reply) => {
    const response = (request.body ?? {}) as AuthenticationResponseJSON;
    const sessionId = signIns.read(request);
    const passkey = await findIdentity(app.cluster, { kind: "passkey", identity: String(response.id) });
    if (sessionId === undefined || passkey === undefined) throw new Problem("UNAUTHENTICATED", UNKNOWN);
    const { verifyAuthenticationResponse } = await library();
    const { rpID, origin } = siteOf(request);
    const { verified } = await verifyAuthenticationResponse({
      response,
      expectedChallenge: Buffer.from(sessionId).toString("base64url"),
      expectedOrigin: origin,
      expectedRPID: rpID,
      requireUserVerification: false,
      // Passkeys that a person's devices share have no common counter.
      credential: { id: passkey.identity, publicKey: bytesOf(passkey.publicKey), counter: 0 },
    }).catch(refuse);
    if (!verified) throw new Problem("UNAUTHENTICATED", UNKNOWN);
    await sessions
      .begin(request, reply, { sessionId, kind: "passkey", identity: passkey.identity }, SIGNED_IN_S)
      .catch(refuse);
    return {};
  });

  app.post("/v1/passkeys/challenge", SIGNED_IN, async (request, reply) => {
    const { generateRegistrationOptions } = await library();
    const { principalId } = request.principal!;
    const challenge = newSessionId();
    additions.write(request, reply, `${principalId}.${challenge}`);
    const [{ body: person }, { body: owned }] = await Promise.all([
      app.cluster.query(GATEWAY, "access.principal", { principalId }),
      app.cluster.query(request.principal, "access.identities", { principalId }),
    ]);
    const { identities } = owned as { identities: { kind: string; identity: string }[] };
    return generateRegistrationOptions({
      rpName: await title(),
      rpID: siteOf(request).rpID,
      userName: String(person["name"]),
      userID: bytesOf(Buffer.from(`principal ${principalId}`).toString("base64")),
      challenge,
      excludeCredentials: identities.flatMap(({ kind, identity: id }) =>
        kind === "passkey" ? [{ id }] : [],
      ),
      authenticatorSelection: { residentKey: "required", userVerification: "preferred" },
    });
  });

  app.post("/v1/passkeys", SIGNED_IN, async (request) => {
    const { label = "", response } = (request.body ?? {}) as {
      label?: string;
      response: RegistrationResponseJSON;
    };
    const { principalId } = request.principal!;
    const [owner, challenge = ""] = additions.read(request)?.split(".") ?? [];
    if (Number(owner) !== principalId) {
      throw new Problem("UNAUTHENTICATED", "The request timed out. Try again.");
    }
    const { verifyRegistrationResponse } = await library();
    const { rpID, origin } = siteOf(request);
    const { registrationInfo } = await verifyRegistrationResponse({
      response,
      expectedChallenge: Buffer.from(challenge).toString("base64url"),
      expectedOrigin: origin,
      expectedRPID: rpID,
      requireUserVerification: false,
    }).catch(refuse);
    if (registrationInfo === undefined) throw new Problem("UNAUTHENTICATED", UNKNOWN);
    const { id: identity, publicKey } = registrationInfo.credential;
    const key = Buffer.from(publicKey).toString("base64");
    const passkey = { principalId, kind: "passkey", identity, label, publicKey: key };
    await patiently(() => app.cluster.send(GATEWAY, "access.link-identity", passkey));
    return {};
  });
}

const UNKNOWN = "This passkey is not registered with this site.";

/**
 * Returns the site of a page. A browser signs for the page's own site only, so a false name in a request opens no
 * passkey of this one.
 */
function siteOf({ headers, protocol, host }: FastifyRequest): {
  readonly origin: string;
  readonly rpID: string;
} {
  const origin = headers.origin ?? `${protocol}://${host}`;
  return { origin, rpID: URL.canParse(origin) ? new URL(origin).hostname : "" };
}

/** Answers with a refusal what the library or the log does not accept. */
function refuse(error: unknown): never {
  const isOfCluster =
    error instanceof Problem || (error instanceof RejectedError && error.code !== "PROOF_USED");
  throw isOfCluster
    ? error
    : new Problem("UNAUTHENTICATED", `The passkey was not accepted: ${(error as Error).message}`);
}

const bytesOf = (base64: string): Uint8Array<ArrayBuffer> => Uint8Array.from(Buffer.from(base64, "base64"));
