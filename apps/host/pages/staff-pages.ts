import type { FastifyInstance, FastifyReply } from "fastify";
import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import { WELL_KNOWN_KEY } from "@lockstep/gateway/access/authenticator";
import type {} from "@lockstep/gateway/access/authentication-plugin"; // app.authenticator
import { hasKeyHeader, KEY_HEADER } from "@lockstep/gateway/access/request-signature";
import type { Requirement } from "@lockstep/gateway/access/route-access";
import type { AuthenticationHook } from "@lockstep/gateway/gateway-plugin";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import { unlistedRoute } from "@lockstep/web/unlisted-route";
import { type Html, html } from "./html.ts";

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
  const authenticate: AuthenticationHook = (request, reply, done) => {
    const { headers } = request;
    const hasCredential = hasKeyHeader(headers) || app.browserSessions?.idOf(request) !== undefined;
    const hasPassword = headers[KEY_HEADER] === undefined && /^Basic /i.test(headers.authorization ?? "");
    (hasCredential && !hasPassword ? app.authenticate : withPassword)(request, reply, done);
  };
  app.addHook("onSend", async (_request, reply) => {
    if (reply.statusCode === 401) reply.header("www-authenticate", 'Basic realm="key of an operator"');
  });
  return (access) => {
    const { config, schema } = unlistedRoute(access);
    return { schema, config: { ...config, authenticate } };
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
  app.setErrorHandler((error, { headers }, reply) => {
    const isKnown =
      error instanceof Problem || error instanceof RejectedError || error instanceof ContractError;
    if (!isKnown || headers.accept?.includes("text/html") !== true) throw error;
    const { status, detail } = toProblem(error, app.log);
    const body = html`<p role="alert">${detail}</p>
      <p><a href="${back}">Back</a></p>`;
    return sendPage(reply.code(status), "This did not work", body);
  });
}

/** Sends a page without scripts. */
export function sendPage(reply: FastifyReply, title: string, body: Html): FastifyReply {
  return reply
    .type("text/html; charset=utf-8")
    .header("cache-control", "no-store")
    .header(
      "content-security-policy",
      "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'; base-uri 'none'",
    )
    .send(
      html`<!doctype html>
        <html lang="en">
          <meta charset="utf-8" />
          <meta name="viewport" content="width=device-width, initial-scale=1" />
          <title>${title}</title>
          <style>
            body {
              font:
                1rem/1.5 system-ui,
                sans-serif;
              max-width: 50rem;
              margin: 2rem auto;
              padding: 0 1rem;
            }
            table {
              border-collapse: collapse;
            }
            th,
            td {
              padding: 0.25rem 1rem 0.25rem 0;
              text-align: start;
              vertical-align: top;
            }
            label {
              display: block;
              margin: 0.5rem 0;
            }
            iframe {
              width: 100%;
              height: 70vh;
              border: 1px solid #999;
            }
            pre,
            .lines {
              white-space: pre-wrap;
            }
            textarea {
              display: block;
              width: min(100%, 25rem);
            }
            .bill {
              break-inside: avoid;
            }
            .bill :is(th, td):last-child {
              text-align: end;
              white-space: nowrap;
            }
            @media print {
              nav {
                display: none;
              }
            }
          </style>
          <h1>${title}</h1>
          ${body}
        </html>`.text,
    );
}
