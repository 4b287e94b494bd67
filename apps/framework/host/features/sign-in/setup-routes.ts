import { setTimeout as delay } from "node:timers/promises";
import type { FastifyInstance } from "fastify";
import { Role } from "@lockstep/domain/contract/context";
import { type BrowserSessions, newSessionId } from "@lockstep/gateway/access/browser-sessions";
import { SignedText } from "@lockstep/gateway/access/signed-text";
import { Problem } from "@lockstep/gateway/problem";
import { SIGN_IN } from "./route-options.ts";
import { SIGNED_IN_S } from "./session-routes.ts";

const LINK_S = 3_600;
const ANSWER_MS_MAX = 1_000;
const INSTALLER = { principalId: 0, roles: Role.Operator };

/**
 * Lets whoever reads a new node's terminal become its first operator, by a link. The log accepts that only while it has no
 * principal, so a link that was used, or was printed for a cluster in use, opens nothing.
 */
export function setupRoutes(app: FastifyInstance, sessions: BrowserSessions): void {
  const links = linksOf(app);
  app.post("/v1/session/setup", SIGN_IN, async (request, reply) => {
    const { link, name, mail } = (request.body ?? {}) as Readonly<Record<string, unknown>>;
    if (typeof link !== "string" || links.read(link) === undefined) {
      throw new Problem(
        "UNAUTHENTICATED",
        "This link is incomplete or more than an hour old. Restart a node for a new one.",
      );
    }
    await app.cluster.send(INSTALLER, "access.add-user", { roles: ["operator"], isFirst: true, name, mail });
    await sessions.begin(
      request,
      reply,
      { sessionId: newSessionId(), kind: "mail", identity: mail as string },
      SIGNED_IN_S,
    );
    return {};
  });
}

/** Makes such a link, unless this node knows of a principal. @param page address of the page with the sign-in form */
export async function setupLink(app: FastifyInstance, page: string): Promise<string | undefined> {
  const isNew = app.cluster.query(INSTALLER, "access.principals", {}, { consistency: "local" }).then(
    ({ body }) => (body["principals"] as readonly unknown[]).length === 0,
    () => true, // A member that waits for the others cannot tell.
  );
  return (await Promise.race([isNew, delay(ANSWER_MS_MAX, true, { ref: false })]))
    ? `${page}#sign-in-setup/${linksOf(app).sign("first")}`
    : undefined;
}

function linksOf(app: FastifyInstance): SignedText {
  return new SignedText({ name: "setup", secret: app.secretFor("first operator"), lifetimeS: LINK_S });
}
