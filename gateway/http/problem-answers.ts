import type { Socket } from "node:net";
import type { FastifyBaseLogger, FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { Problem, PROBLEM_MEDIA_TYPE, type ProblemBody } from "../problem.ts";
import { http } from "./node-http.ts";
import { fastifyProblem, toProblem } from "../requests/to-problem.ts";

declare module "fastify" {
  interface FastifyInstance {
    /** A public site sets `send`, to answer browsers that ask for an address which no route has. */
    errorPage: {
      send?: (request: FastifyRequest, reply: FastifyReply, problem: ProblemBody) => Promise<void>;
    };
  }
}

/** Answers every error, Fastify's own included, with application/problem+json and a stable code. */
export function answerErrorsWithProblems(app: FastifyInstance): void {
  app.setErrorHandler((error, request, reply) => sendError(error, reply, request.log));
  app.decorate("errorPage", {});
  const methodsByPath = new Map<string, string[]>();
  app.addHook("onRoute", ({ url, method }) => {
    methodsByPath.set(url, [...(methodsByPath.get(url) ?? []), ...[method].flat()]);
  });
  // Fastify closes the connection, and a client that is still sending then sees a reset instead of the answer. So Node.js
  // drops the rest of the body, as after any other early refusal. `requestArrivalMs` ends that.
  app.addHook("onError", (_request, reply, error, done) => {
    if (fastifyProblem(error) === "BODY_TOO_LARGE") reply.removeHeader("connection");
    done();
  });
  app.setNotFoundHandler((request, reply) => {
    sendUnrouted(app, request, reply, notFound(methodsByPath, request, reply).body());
  });
}

/** Answers a request that has reached no route: with the site's page for a browser, outside of the API. */
export function sendUnrouted(
  { errorPage }: FastifyInstance,
  request: FastifyRequest,
  reply: FastifyReply,
  problem: ProblemBody,
): void {
  const wantsPage = request.headers.accept?.includes("text/html") === true && !request.url.startsWith("/v1/");
  if (errorPage.send === undefined || !wantsPage) return sendProblemBody(reply, problem);
  errorPage.send(request, reply, problem).catch((error: unknown) => sendError(error, reply, request.log));
}

export function sendProblem(reply: FastifyReply, problem: Problem): void {
  sendProblemBody(reply, problem.body());
}

export function sendProblemBody(reply: FastifyReply, body: ProblemBody): void {
  const { observation } = reply.request;
  if (observation !== undefined) observation.code = body.code;
  if (body.status === 503) reply.header("retry-after", RETRY_AFTER_SECONDS);
  if (body.status === 401) reply.header("www-authenticate", CHALLENGE);
  reply.code(body.status).header("content-type", PROBLEM_MEDIA_TYPE).send(JSON.stringify(body));
}

export function sendError(error: unknown, reply: FastifyReply, logger: FastifyBaseLogger): void {
  if (fastifyProblem(error) !== "UNSUPPORTED_MEDIA_TYPE") {
    return sendProblemBody(reply, toProblem(withBodyLimit(error, reply.request), logger));
  }
  const { "content-type": type = "" } = reply.request.headers;
  const came = type === "" ? "without a type" : `as ${type.slice(0, 60)}`;
  const detail = `The body came ${came}; send it with Content-Type: application/json.`;
  sendProblem(reply, new Problem("UNSUPPORTED_MEDIA_TYPE", detail));
}

/** Replaces Fastify's error about a large body by one that names the route's limit. Other errors stay. */
export function withBodyLimit(error: unknown, request: FastifyRequest): unknown {
  if (fastifyProblem(error) !== "BODY_TOO_LARGE") return error;
  const bytesMax = request.routeOptions.bodyLimit;
  const limit = bytesMax % 1e6 === 0 ? `${bytesMax / 1e6} MB` : `${bytesMax} bytes`;
  return new Problem(
    "BODY_TOO_LARGE",
    `The request is larger than the limit of ${limit}. Send less at a time.`,
  );
}

/** @param methodsByPath methods of each route; the router itself would take the path for a pattern, and fail on some */
function notFound(
  methodsByPath: ReadonlyMap<string, readonly string[]>,
  request: FastifyRequest,
  reply: FastifyReply,
): Problem {
  const path = request.url.split("?", 1)[0];
  const allowed = methodsByPath.get(path) ?? [];
  if (allowed.length === 0) {
    return new Problem(
      "NOT_FOUND",
      `There is nothing at ${path.slice(0, 200)}; /docs lists the available routes.`,
    );
  }
  reply.header("allow", allowed.join(", "));
  return new Problem("METHOD_NOT_ALLOWED", `${path} takes ${allowed.join(" and ")}, not ${request.method}.`);
}

/** Answers errors for which Fastify has no request and no reply: bytes that are not HTTP, and half a request. */
export function answerMalformedHttp(error: Error & { code?: string }, socket: Socket): void {
  if (error.code === "ECONNRESET" || !socket.writable || socket.bytesRead === 0) {
    socket.destroy();
    return;
  }
  const problem = malformed(error.code);
  const status = problem.statusCode;
  const body = JSON.stringify(problem.body());
  socket.end(
    `HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\nContent-Type: ${PROBLEM_MEDIA_TYPE}\r\n` +
      `Content-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
  );
}

function malformed(code: string | undefined): Problem {
  switch (code) {
    case "HPE_HEADER_OVERFLOW":
      return new Problem("HEADERS_TOO_LARGE", `The headers have more than ${http.maxHeaderSize} bytes.`);
    case "ERR_HTTP_REQUEST_TIMEOUT":
      return new Problem(
        "REQUEST_TIMEOUT",
        "The rest of the request did not arrive in time. Nothing was applied.",
      );
    default:
      return new Problem("MALFORMED_REQUEST", "The request is not well-formed HTTP.");
  }
}

const RETRY_AFTER_SECONDS = 1;
/** Challenge that HTTP requires with every 401. A key is accepted as a bearer token too. */
const CHALLENGE = 'Bearer realm="lockstep"';
