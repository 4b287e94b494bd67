import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { syncDirectory, syncFile } from "@lockstep/cluster/log/disk/directory";
import { createWriteStream, rmSync } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import type { Application } from "../../application.ts";
import { emptyHistoryDirectory, projectionsNote } from "./history-directory.ts";
import { MEMBER_HEADER, memberProof } from "./member-proof.ts";
import { unsealed } from "./sealed-stream.ts";
import { verifyHistory } from "./verify-history.ts";

/** Route at which a gateway gives its node's rows to other members. */
export const HISTORY_PATH = "/v1/cluster/history";

export interface MemberCopyOptions {
  /** URLs of the members' gateways. */
  readonly members: readonly string[];
  readonly secretPath: string;
  readonly application: Application;
  /** Position from which this node's own rows would be complete. */
  readonly completeSince: number;
  /** Directory that receives the rows. */
  readonly directory: string;
  /** Checks the copy in that directory; a refused one is removed. */
  readonly accepts?: (directory: string) => Promise<boolean>;
  readonly notice: (text: string) => void;
}

/** Copies the rows of the first member with a longer history. @returns false if no member has one */
export async function copyFromMember(options: MemberCopyOptions): Promise<boolean> {
  const { members, secretPath, application, completeSince, directory, accepts, notice } = options;
  const query = new URLSearchParams({
    projections: projectionsNote(application),
    completeSince: `${completeSince}`,
  });
  for (const member of members) {
    try {
      const secret = readClientSecret(secretPath);
      const response = await outgoingFetch(`${member}${HISTORY_PATH}?${query.toString()}`, {
        headers: { [MEMBER_HEADER]: memberProof(secret, Date.now(), HISTORY_PATH) },
      });
      if (response.status !== 200 || response.body === null) {
        await response.body?.cancel();
        continue;
      }
      emptyHistoryDirectory(directory, application);
      const file = createWriteStream(join(directory, "data.mdb"));
      await pipeline(unsealed(secret, response.body), file);
      syncFile(join(directory, "data.mdb"));
      syncDirectory(directory);
      await verifyHistory(directory);
      if (accepts === undefined || (await accepts(directory))) {
        notice(`copied the rows of the history from ${member}, because the log no longer has their events`);
        return true;
      }
      notice(`the history of ${member} is no more complete than this node's`);
    } catch (error) {
      notice(`the rows of the history cannot be copied from ${member}: ${failureText(error)}`);
    }
    rmSync(directory, { recursive: true, force: true });
  }
  return false;
}

/** Describes a failed request to a member; `fetch` has the reason in the error's cause. */
export function failureText(error: unknown): string {
  const { cause = error } = error as Error;
  return cause instanceof Error ? cause.message : String(cause);
}
