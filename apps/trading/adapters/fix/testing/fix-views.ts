import type { View } from "@lockstep/test-kit/system/checkers/views";
import type { SignedKey, WatchTools } from "@lockstep/test-kit/torture/load/watchers";
import type { exchange } from "@lockstep/trading/client";
import { BUSY_SYMBOL } from "@lockstep/trading/testing/busy-market";
import { Acceptor } from "../acceptor.ts";
import { BID, FixSession, OFFER } from "./fix-session.ts";

const RECONNECT_MS = 300;

/** Keeps the book and an account's open orders from the messages of a FIX gateway in front of the cluster. */
export async function fixViews(
  { urls, operator, undo }: WatchTools,
  key: SignedKey,
  accountId: number,
  marketId: number,
): Promise<View[]> {
  const logger = { info: () => {}, warn: () => {} }; // It warns of the trouble that the run makes.
  const acceptor = await Acceptor.open({ urls, host: "127.0.0.1", port: 0, logger });
  let session: FixSession;
  let isClosed = false;
  const logOn = (): void => {
    session = new FixSession({ host: "127.0.0.1", port: acceptor.port }, key, BUSY_SYMBOL, () =>
      setTimeout(() => isClosed || logOn(), RECONNECT_MS).unref(),
    );
  };
  logOn();
  undo.add("the FIX gateway", () => {
    isClosed = true;
    session.close();
    return acceptor.close();
  });
  return sessionViews(operator, () => session, accountId, marketId);
}

/** Makes the views of a client's latest session. */
export function sessionViews(
  operator: WatchTools["operator"],
  session: () => FixSession,
  accountId: number,
  marketId: number,
): View[] {
  const shown = (entries: Iterable<readonly unknown[]>): string[] => Array.from(entries, String).toSorted();
  return [
    {
      name: "FIX's book",
      kept: () => shown(session().levels),
      async fresh() {
        const { bids, offers }: exchange.BookImage = await operator.query("exchange.book", { marketId });
        const levels = (type: string, side: typeof bids): unknown[][] =>
          side.map(({ priceTicks, quantityLots }) => [`${type} ${priceTicks}`, quantityLots]);
        return shown([...levels(BID, bids), ...levels(OFFER, offers)]);
      },
    },
    {
      name: "FIX's open orders",
      kept: () => shown(session().orders),
      async fresh() {
        const { orders }: exchange.OpenOrderList = await operator.query("exchange.open-orders", {
          accountId,
        });
        return shown(orders.map(({ orderId, remainingLots }) => [orderId, remainingLots]));
      },
    },
  ];
}
