import type { LockstepClient } from "../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";

export type Member = Reply<"access.principals">["principals"][number];

/** Staff have the lowest ids, and a million customers may follow. */
const LISTED_MAX = 10_000;

/** People and programs of the venue. Only operators see them. */
export const staff: Signal<readonly Member[]> = signal([]);

export async function loadStaff(from: LockstepClient): Promise<void> {
  const list: Member[] = [];
  for (let isLast = false; !isLast && list.length < LISTED_MAX;) {
    const afterPrincipalId = list.at(-1)?.principalId;
    const page = await from.query(
      "access.principals",
      afterPrincipalId === undefined ? {} : { afterPrincipalId },
    );
    list.push(...page.principals);
    ({ isLast } = page);
  }
  staff.value = list;
}

/** Loads the staff for a form. For other people than operators, the list stays empty. */
export function useStaff(): readonly Member[] {
  useEffect(
    () => void (client.peek() && showingFailure("the staff", loadStaff(client.peek()!))),
    [isOnline.value],
  );
  return staff.value;
}
