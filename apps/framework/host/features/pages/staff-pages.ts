import type { FastifyInstance, FastifyReply } from "fastify";
import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import { WELL_KNOWN_KEY } from "@lockstep/gateway/access/authenticator";
import type {} from "@lockstep/gateway/access/authentication-plugin"; // app.authenticator
import { hasKeyHeader, KEY_HEADER } from "@lockstep/gateway/access/request-signature";
import type { Requirement } from "@lockstep/gateway/access/route-access";
import type { AuthenticationHook } from "@lockstep/gateway/gateway-plugin";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { withBodyLimit } from "@lockstep/gateway/http/problem-answers";
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import { accentIn } from "@lockstep/web/accent-colour";
import { unlistedRoute } from "@lockstep/web/unlisted-route";
import { type Html, html } from "./html.ts";
import { STAFF_STYLES } from "./staff-styles.ts";

/**
 * Lets the staff's pages of a plugin take the development key as a password, which browsers ask for.
 *
 * @returns a function that makes the options of a page
 */
export function staffPages(app: FastifyInstance): (access: Requirement) => object {
  const withPassword = app.authenticateWith(({ method, url: path, headers }) => {
    const [, login = ""] = /^Basic +(\S+)$/i.exec(headers.authorization ?? "") ?? [];
    const password = Buffer.from(login, "base64")
      .toString()
      .replace(/^[^:]*:/, "");
    // The well-known key is accepted only from this machine, so nothing has to be typed there.
    const key = { [KEY_HEADER]: password === "" ? WELL_KNOWN_KEY : password };
    return app.authenticator.authenticate(key, { method, path }, false);
  });
  const orPassword =
    (check: AuthenticationHook): AuthenticationHook =>
    (request, reply, done) => {
      const { headers } = request;
      const hasCredential = hasKeyHeader(headers) || app.browserSessions?.idOf(request) !== undefined;
      const hasPassword = headers[KEY_HEADER] === undefined && /^Basic /i.test(headers.authorization ?? "");
      (hasCredential && !hasPassword ? check : withPassword)(request, reply, done);
    };
  const [authenticate, checkKey] = [orPassword(app.authenticate), orPassword(app.checkKey)];
  app.addHook("onSend", async ({ headers }, reply) => {
    // A screen of the web UI signs each request, so it follows a redirect itself, and needs no password.
    const isOfScreen = headers["x-staff-screen"] !== undefined;
    if (reply.statusCode === 303 && isOfScreen) reply.code(204);
    if (reply.statusCode === 401 && !isOfScreen) {
      reply.header("www-authenticate", 'Basic realm="key of an operator"');
    }
  });
  return (access) => {
    const { config, schema } = unlistedRoute(access);
    return { schema, config: { ...config, authenticate, checkKey } };
  };
}

/**
 * Makes the options of a page for people with one of these roles, and their API keys without limits.
 *
 * @param refusal sentence for others
 */
export function staffOnly(app: FastifyInstance, roles: number, refusal: string): object {
  return staffPages(app)({ roles, refusal, right: "all" });
}

/** Answers a browser's failed request with a page that names the cause. Programs get the problem as JSON. */
export function explainErrors(app: FastifyInstance, back: string): void {
  app.setErrorHandler((thrown, request, reply) => {
    const error = withBodyLimit(thrown, request);
    const isKnown =
      error instanceof Problem || error instanceof RejectedError || error instanceof ContractError;
    if (!isKnown || request.headers.accept?.includes("text/html") !== true) throw error;
    const { status, detail } = toProblem(error, app.log);
    const body = html`<p role="alert">${detail}</p>
      <p><a href="${back}">Back</a></p>`;
    return sendPage(reply.code(status), "Something went wrong", body);
  });
}

/** Sends a page without scripts, in the design of the web UI. A `<section>` is a panel, and `.panels` a grid of them. */
export function sendPage(reply: FastifyReply, title: string, body: Html): FastifyReply {
  const { name, colour } = reply.server.brand ?? {};
  const withName = (text: string): string => (name === undefined ? text : `${text} · ${name}`);
  const accent = colour && `--accent: light-dark(${accentIn("light", colour)}, ${accentIn("dark", colour)})`;
  return reply
    .type("text/html; charset=utf-8")
    .header("cache-control", "no-store")
    .header(
      "content-security-policy",
      "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'; base-uri 'none'",
    )
    .send(
      html`<!doctype html>
        <html lang="en" ${accent && html`style="${accent}"`}>
          <meta charset="utf-8" />
          <meta name="viewport" content="width=device-width, initial-scale=1" />
          <title>${withName(title)}</title>
          ${STAFF_STYLES}
          <header>
            <a href="${reply.server.hasRoute({ method: "GET", url: "/staff/" }) ? "/staff/" : "/"}"
              >${withName("Back office")}</a
            >
          </header>
          <main>
            <div class="staff-page">
              <h1>${title}</h1>
              ${body}
            </div>
          </main>
        </html>`.text,
    );
}
