// The bust of a fill is the only event that can follow when the exchange has forgotten its order.
import { STATED_ORDERS } from "@lockstep/domain/exchange/exchange-versions";
import type { Principal } from "@lockstep/gateway/access/authenticator";
import { DecodedEvent } from "@lockstep/gateway/events/decoded-event";
import type { FeedSetup, Fields } from "@lockstep/gateway/feed/feed";
import { toProblem } from "@lockstep/gateway/requests/to-problem";

export function lacksOrder({ event, body, version }: DecodedEvent): boolean {
  return event === "fill-busted" && version >= STATED_ORDERS && body["status"] === undefined;
}

/** Adds the last state of its order to a bust. If the history does not have that either, the bust stays as it is. */
export async function completedBust(
  { cluster, logger }: FeedSetup,
  principal: Principal | undefined,
  bust: DecodedEvent,
): Promise<DecodedEvent> {
  const { accountId, orderId } = bust.body;
  const read = { consistency: "local", minPosition: bust.position } as const;
  const { clientOrderId, clientOrderName, status, executedLots, remainingLots } = await cluster
    .query(principal, "exchange.order", { accountId, orderId }, read)
    .then(
      ({ body }) => body,
      (error: unknown): Fields => {
        logger.warn(
          { code: toProblem(error, logger).code, orderId },
          "a bust goes out without its order's state",
        );
        return {};
      },
    );
  const body = { clientOrderId, clientOrderName, status, executedLots, remainingLots, ...bust.body };
  return new DecodedEvent(bust, undefined, undefined, bust.event, body, bust.timeUs, bust.version);
}
