import type { IncomingMessage } from "node:http";

export const REQUEST_ID_HEADER = "x-request-id";

/** Characters of UUIDs, base64 and the ids of load balancers. None has a meaning in a header, in JSON or on a terminal. */
const SAFE_ID = /^[\w.:;=+/@|~-]{1,200}$/;

/** Returns the caller's id for a request; `undefined` if it has none, or one that is not safe to repeat. */
export function requestIdOf({ headers }: Pick<IncomingMessage, "headers">): string | undefined {
  const id = headers[REQUEST_ID_HEADER];
  return typeof id === "string" && SAFE_ID.test(id) ? id : undefined;
}
