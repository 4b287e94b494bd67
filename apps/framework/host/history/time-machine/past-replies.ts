// The replies of `past-routes.ts` in OpenAPI.
import { listOf, objectOf, type RouteReply, valueOf } from "@lockstep/gateway/documentation/route-replies";

const range = {
  firstPosition: valueOf("integer", "oldest position whose state this node can show"),
  lastPosition: valueOf("integer", "newest such position"),
};
const message = objectOf({
  service: valueOf("string", "service whose contract has the message"),
  name: valueOf("string", "name of the message"),
  fields: { description: "its fields, as that contract declares them" },
});
const sent = {
  position: valueOf("integer", "position of the command in the log"),
  timeUs: valueOf("integer", "cluster time, in microseconds since 1970"),
  principalId: valueOf("integer", "the sender; 0 for the cluster itself"),
  command: message,
};
const action = objectOf(
  {
    ...sent,
    isRefused: valueOf("boolean", "true if the rights of the sender's key did not allow the command"),
    outcome: {
      enum: ["accepted", "rejected", "unknown"],
      description: "unknown if this node cannot replay it",
    },
  },
  {
    code: valueOf("string", "code of the rejection"),
    detail: valueOf("string", "reason why it was rejected, or is unknown"),
  },
);
const change = objectOf(
  {
    service: valueOf("string", "service that keeps the entity"),
    kind: valueOf("string", "kind of the entity"),
    id: valueOf("integer", "id of the entity"),
    change: valueOf("string", "what happened to it"),
    fields: listOf({ type: "object" }, "its fields before and after"),
  },
  { label: valueOf("string", "name of the entity") },
);

export const PAST_REPLIES: Readonly<Record<"range" | "actions" | "moment" | "query", RouteReply>> = {
  range: objectOf(
    {
      ...range,
      replay: valueOf("string", "command line that replays the log, without the position to stop at"),
    },
    { position: valueOf("integer", "last position up to the time `at`") },
  ),
  actions: objectOf(
    { actions: listOf(action, "commands of operators, newest first") },
    {
      next: valueOf("integer", "`before` of the next page; absent on the last"),
      firstPosition: valueOf(
        "integer",
        "on the last page, the log's first position if the node no longer has its start",
      ),
    },
  ),
  moment: objectOf(
    { ...range, ...sent, events: listOf(message, "events of the command") },
    {
      reply: message,
      rejection: valueOf("string", "sentence of a reply that is a rejection"),
      changes: listOf(change, "absent if the state is too large for a comparison"),
    },
  ),
  query: {
    type: "object",
    additionalProperties: true,
    description: "The reply of `GET /v1/{service}/{query}`.",
  },
};
