import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { EventsDigest, PositionRange } from "@lockstep/cluster/history/events-digest";
import { HISTORY_PATH } from "./rows/member-copy.ts";
import { MEMBER_HEADER, memberProof } from "./rows/member-proof.ts";

/** Route at which a gateway gives digests of its node's history to other members. */
export const DIGEST_PATH: string = `${HISTORY_PATH}/digest`;
export const DIGEST_MS_MAX = 60_000;

/**
 * Asks a member for the digest of as much of a range as its rows have.
 *
 * @returns undefined if it has none to give yet
 * @throws when the member is down, refuses the request, or has no such route
 */
export async function digestOfMember(
  gatewayUrl: string,
  secretPath: string,
  projections: string,
  { after, through }: PositionRange,
): Promise<EventsDigest | undefined> {
  const query = new URLSearchParams({ projections, after: `${after}`, through: `${through}` });
  const response = await fetch(`${gatewayUrl}${DIGEST_PATH}?${query.toString()}`, {
    headers: { [MEMBER_HEADER]: memberProof(readClientSecret(secretPath), Date.now()) },
    signal: AbortSignal.timeout(DIGEST_MS_MAX),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`it answers with status ${response.status}`);
  return response.status === 204 ? undefined : (JSON.parse(text) as EventsDigest);
}
