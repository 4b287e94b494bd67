import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { EventsDigest, PositionRange } from "@lockstep/cluster/history/events-digest";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import { type Application, historyOf } from "../application.ts";
import { projectionsNote } from "./rows/history-directory.ts";
import { HISTORY_PATH } from "./rows/member-copy.ts";
import { MEMBER_HEADER, memberProof } from "./rows/member-proof.ts";

/** Route at which a gateway gives digests of its node's history to other members. */
export const DIGEST_PATH: string = `${HISTORY_PATH}/digest`;
export const DIGEST_MS_MAX = 60_000;

/** Two histories can be compared if they have the same contents. A build with an extension keeps further channels. */
export interface HistoryContents {
  readonly projections: string;
  /** Absent in the requests of earlier builds. */
  readonly channels?: string;
}

export function contentsOf(application: Application): Required<HistoryContents> {
  const channels = new Set(historyOf(application).kept.map(({ channel, storedAs = channel }) => storedAs));
  return { projections: projectionsNote(application), channels: [...channels].sort().join(",") };
}

/**
 * Asks a member for the digest of as much of a range as its rows have.
 *
 * @returns undefined if it has none to give yet
 * @throws when the member is down, refuses the request, or has no such route
 */
export async function digestOfMember(
  gatewayUrl: string,
  secretPath: string,
  contents: HistoryContents,
  { after, through }: PositionRange,
): Promise<EventsDigest | undefined> {
  const query = new URLSearchParams({ ...contents, after: `${after}`, through: `${through}` });
  const response = await outgoingFetch(`${gatewayUrl}${DIGEST_PATH}?${query.toString()}`, {
    headers: { [MEMBER_HEADER]: memberProof(readClientSecret(secretPath), Date.now(), DIGEST_PATH) },
    signal: AbortSignal.timeout(DIGEST_MS_MAX),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`it responded with status ${response.status}`);
  return response.status === 204 ? undefined : (JSON.parse(text) as EventsDigest);
}
