import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import { WELL_KNOWN_KEY } from "@lockstep/gateway/access/authenticator";
import type {} from "@lockstep/gateway/access/authentication-plugin"; // app.authenticator
import { KEY_HEADER } from "@lockstep/gateway/access/request-signature";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import { UNLISTED_ROUTE } from "@lockstep/web/unlisted-route";
import { type Html, html } from "../site/html.ts";

/**
 * Makes the options of pages for people with one of these roles. People without a session type their key as a password.
 *
 * @param refusal sentence for others
 */
export function staffOnly(app: FastifyInstance, roles: number, refusal: string): object {
  /** Only this machine reaches a node with the well-known key. Other browsers ask for a key as for a password. */
  const withPassword = app.authenticateWith((request) => {
    const { method, url: path, headers } = request;
    const [, login = ""] = /^Basic +(\S+)$/i.exec(headers.authorization ?? "") ?? [];
    const password = Buffer.from(login, "base64")
      .toString()
      .replace(/^[^:]*:/, "");
    const key = { [KEY_HEADER]: password === "" ? WELL_KNOWN_KEY : password };
    const given = headers[KEY_HEADER] === undefined ? key : headers;
    return app.authenticator.authenticate(
      given,
      { method, path, idempotencyKey: "", body: undefined },
      false,
    );
  });
  const authenticate: typeof withPassword = (request, reply, done) => {
    const isSignedIn = app.browserSessions?.idOf(request) !== undefined;
    (isSignedIn ? app.authenticate : withPassword)(request, reply, done);
  };
  const refuseOthers = async ({ principal }: FastifyRequest): Promise<void> => {
    if (((principal?.roles ?? 0) & roles) === 0) throw new Problem("FORBIDDEN", refusal);
  };
  app.addHook("onSend", async (_request, reply) => {
    if (reply.statusCode === 401) reply.header("www-authenticate", 'Basic realm="key of an operator"');
  });
  return { ...UNLISTED_ROUTE, preValidation: [authenticate, refuseOthers] };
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
