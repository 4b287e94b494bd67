import type { FastifyPluginAsync, FastifyReply } from "fastify";
import type { ClusterStatus } from "../cluster-port.ts";
import { LOG_HEADER, logIdOf } from "../requests/log-id.ts";
import { sharedPlugin } from "../shared-plugin.ts";

/** Headers with the answer's position in the log, the node that answered, and the leader. */
export const POSITION_HEADER = "x-log-position";
/** Position up to which the rows behind an answer are complete. */
export const HISTORY_HEADER = "x-history-position";
const NODE_HEADER = "x-cluster-node";
const LEADER_HEADER = "x-cluster-leader";

const POLICY_HEADER = "content-security-policy";
/** Policy for pages and files that set none of their own: a browser loads no other file for them. */
const STRICT_POLICY = "default-src 'none'; frame-ancestors 'none'";

/**
 * Adds the headers that every answer has. JSON has no content security policy: another header keeps browsers from
 * treating it as anything else. There is no `strict-transport-security`: the gateway speaks plain HTTP behind a proxy
 * that ends TLS.
 */
export const answerHeaders: FastifyPluginAsync = sharedPlugin(async (app) => {
  const { port } = app.cluster;
  // The replies of a batch leave in one call, during which the status cannot change.
  let known: NodeHeaders | undefined;
  const forget = (): void => (known = undefined);
  app.addHook("onSend", (_request, reply, _payload, done) => {
    if (known === undefined) {
      known = headersOf(port.status());
      queueMicrotask(forget);
    }
    if (!reply.hasHeader(POSITION_HEADER)) reply.header(POSITION_HEADER, port.status().appliedPosition);
    if (known.logId !== undefined) reply.header(LOG_HEADER, known.logId);
    reply.header(NODE_HEADER, known.nodeId);
    reply.header(LEADER_HEADER, known.leaderId);
    reply.header("x-content-type-options", "nosniff");
    if (!isJson(reply) && !reply.hasHeader(POLICY_HEADER)) reply.header(POLICY_HEADER, STRICT_POLICY);
    done();
  });
});

interface NodeHeaders {
  readonly logId: string | undefined;
  readonly nodeId: string;
  readonly leaderId: string;
}

function headersOf(status: ClusterStatus): NodeHeaders {
  return { logId: logIdOf(status), nodeId: String(status.nodeId), leaderId: String(status.leaderId) };
}

function isJson(reply: FastifyReply): boolean {
  const type = reply.getHeader("content-type");
  return typeof type === "string" && /^application\/(problem\+)?json\b/.test(type);
}
