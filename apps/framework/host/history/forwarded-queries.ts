import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { type Caller, Outcome, type QueryOptions } from "@lockstep/domain/contract/cluster-port";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import { checkMember, FOR_MEMBERS, MEMBER_HEADER, memberProof } from "./rows/member-proof.ts";

const PATH = "/v1/cluster/query";
const CALLER_HEADER = "x-lockstep-caller";
/** Position that the answer must cover, or the word `local`; both with a comma between. Absent in earlier builds. */
const READ_HEADER = "x-lockstep-read";
const POSITION_HEADER = "x-log-position";
/** Outcome of a query that has no reply; absent in the answers of earlier builds. */
const OUTCOME_HEADER = "x-lockstep-outcome";
/** Time beyond a query's own limit in which the node can say why it has no answer. */
const REASON_MS = 1_000;
const MEDIA_TYPE = "application/octet-stream";

/**
 * Answers history queries of other gateways that have the cluster's secret, on behalf of the callers that they have
 * authenticated: the native protocol has no history queries.
 */
export function forwardedQueries(secretPath: string): GatewayPlugin {
  return async (app) => {
    app.addContentTypeParser(MEDIA_TYPE, { parseAs: "buffer" }, (_request, body, done) => done(null, body));
    app.post<{ Body: Buffer }>(PATH, FOR_MEMBERS, (request, reply) => {
      checkMember(readClientSecret(secretPath), request);
      const [principalId, roles] = String(request.headers[CALLER_HEADER]).split(".").map(Number);
      const { body } = request;
      const { catalog, requests } = app.cluster;
      catalog.check("query", new DataView(body.buffer, body.byteOffset, body.byteLength), 0, body.byteLength);
      const caller = { principalId: principalId!, roles: roles! };
      requests.query(caller, body, readOptionsOf(request.headers[READ_HEADER]), {
        onAnswer(outcome, bytes, position) {
          reply.code(outcome === Outcome.Replied ? 200 : 503).header(POSITION_HEADER, position);
          reply.header(OUTCOME_HEADER, outcome);
          reply.type(MEDIA_TYPE).send(Buffer.from(bytes));
        },
      });
      return reply;
    });
  };
}

function readOptionsOf(header: string | string[] = ""): Omit<QueryOptions, "timeoutMs"> {
  const [consistency, position] = String(header).split(",");
  return {
    consistency: consistency === "local" ? "local" : "linearizable",
    minPosition: Number(position ?? 0),
  };
}

/** Answer of another gateway. */
export interface ForwardedAnswer {
  readonly outcome: Outcome;
  /** The reply, or the reason of another outcome. */
  readonly bytes: Uint8Array;
  readonly position: number;
}

/** Sends a query to a node's gateway. @returns undefined if the gateway does not take it */
export async function forwardQuery(
  gatewayUrl: string,
  secret: Uint8Array,
  { principalId, roles }: Caller,
  message: Uint8Array,
  { consistency, minPosition = 0, timeoutMs }: QueryOptions,
): Promise<ForwardedAnswer | undefined> {
  const response = await outgoingFetch(gatewayUrl + PATH, {
    method: "POST",
    keepsConnection: true, // A gateway process sends all its history queries this way.
    headers: {
      "content-type": MEDIA_TYPE,
      [MEMBER_HEADER]: memberProof(secret, Date.now()),
      [CALLER_HEADER]: `${principalId}.${roles}`,
      [READ_HEADER]: `${consistency},${minPosition}`,
    },
    body: message,
    signal: AbortSignal.timeout(timeoutMs + REASON_MS),
  });
  const bytes = new Uint8Array(await response.arrayBuffer());
  const position = Number(response.headers.get(POSITION_HEADER));
  if (response.ok) return { outcome: Outcome.Replied, bytes, position };
  const outcome = response.headers.get(OUTCOME_HEADER);
  return outcome === null ? undefined : { outcome: Number(outcome) as Outcome, bytes, position };
}
