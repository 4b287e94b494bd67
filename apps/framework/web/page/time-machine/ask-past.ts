import type { LockstepApi, LockstepError } from "@lockstep/gateway/client";
import type { Reply } from "../session/reply.ts";
import { http } from "../session/http.ts";

const TRIES_MAX = 8;

/**
 * Queries `/v1/past`. The request is repeated, because a busy node may need longer for the first answer than the client
 * waits.
 *
 * @param path `past.64` for `/v1/past/64`
 */
export async function askPast<Answer>(path: string, fields: object = {}): Promise<Answer> {
  for (let tries = 1; ; tries++) {
    try {
      return (await http.peek()!.query(path, fields)) as Answer;
    } catch (error) {
      if ((error as LockstepError).code !== "TIMED_OUT" || tries === TRIES_MAX) throw error;
    }
  }
}

/** Sends any query to the state right after a command. */
export function queryPast<Path extends keyof LockstepApi["queries"]>(
  position: number,
  path: Path,
  fields: Readonly<Record<string, number>>,
): Promise<Reply<Path>> {
  return askPast(`past.${position}/${path.replace(".", "/")}`, fields);
}
