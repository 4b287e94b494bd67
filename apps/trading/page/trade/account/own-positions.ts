import type { LockstepClient } from "../../../client/index.ts";
import { fullPage } from "@lockstep/gateway/client/requests/full-page";
import { computed, effect, type Signal, signal, untracked } from "@preact/signals";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { balances, fills } from "../../own-account.ts";

export type Position = Reply<"exchange.positions">["positions"][number];

export const positions: Signal<readonly Position[]> = signal([]);
/** Reason for which the positions could not be loaded, such as a cluster without history. */
export const positionsComplaint: Signal<string | undefined> = signal();

export const positionIn = (marketId: number): Position | undefined =>
  positions.value.find((position) => position.marketId === marketId);

let isLoading = false;
let isOutdated = false;

/** Keeps the selected account's positions up to date. */
export function followPositions(): void {
  // A bust changes the totals, but not the list of fills.
  const totals = computed(() => balances.value.map(({ free, held }) => free + held).join());
  effect(() => {
    void accountId.value;
    positions.value = [];
  });
  effect(() => {
    void [fills.value, totals.value];
    if (isOnline.value && accountId.value !== 0) untracked(() => void load());
  });
}

export async function allPositions(
  from: LockstepClient,
  account: number,
): Promise<Reply<"exchange.positions">["positions"]> {
  const list = await fullPage("positions", { pageSize: Infinity }, (part) =>
    from.query("exchange.positions", { accountId: account, ...part }),
  );
  return list.positions;
}

/** Sends one query at a time, however fast the fills arrive. */
async function load(): Promise<void> {
  isOutdated = true;
  if (isLoading) return;
  isLoading = true;
  while (isOutdated) {
    isOutdated = false;
    const account = accountId.peek();
    try {
      const from = client.peek();
      const all = from === undefined ? [] : await allPositions(from, account);
      if (accountId.peek() === account) positions.value = all;
      positionsComplaint.value = undefined;
    } catch (error) {
      positionsComplaint.value = (error as Error).message;
    }
  }
  isLoading = false;
}
