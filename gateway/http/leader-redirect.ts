import type { FastifyReply, FastifyRequest } from "fastify";
import { Problem } from "../problem.ts";
import { isProxied } from "./proxied-request.ts";
import { sendProblem } from "./problem-answers.ts";
import { KEY_HEADER } from "../access/request-signature.ts";
import type { Requests } from "../requests/requests.ts";

/**
 * Makes an `onRequest` hook for writes: it redirects to the leader's gateway, unless this node takes them.
 *
 * @param isForwarded returns true if the client wants this node to pass the command on to the leader
 */
export function redirectToLeader(
  requests: Requests,
  isForwarded: (request: FastifyRequest) => boolean = () => false,
): (request: FastifyRequest, reply: FastifyReply, done: () => void) => void {
  return (request, reply, done) => {
    const isPassedOn = isForwarded(request) || hasOnlyLocalKey(request) || isOfPage(request);
    const url = requests.redirectUrl(isPassedOn);
    // A client behind a proxy cannot reach the leader's own address, and must not learn it.
    if (url === undefined || isProxied(request.raw)) {
      done();
      return;
    }
    const location = url + request.url;
    reply.header("location", location);
    sendProblem(reply, new Problem("NOT_LEADER", `Another node is the leader: ${location}`, { location }));
  };
}

/**
 * Returns true if the key is only in `Authorization` or a cookie, which clients leave out when they follow a redirect to
 * another host: the leader would get no key.
 */
function hasOnlyLocalKey({ headers }: FastifyRequest): boolean {
  return (headers.authorization ?? headers.cookie) !== undefined && headers[KEY_HEADER] === undefined;
}

/**
 * Returns true if a web page sent the request. A page's write cannot be redirected twice: at the third host the browser
 * sends no origin, and is refused.
 */
function isOfPage({ headers }: FastifyRequest): boolean {
  return headers.origin !== undefined;
}
