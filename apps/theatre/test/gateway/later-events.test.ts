import { expect, test } from "vitest";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { protocol } from "@lockstep/domain/contract/protocol";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { encoders, ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { Catalog } from "@lockstep/gateway/catalog";
import type { ClusterPort, EventListener, EventCursor } from "@lockstep/gateway/cluster-port";
import { EventHub } from "@lockstep/gateway/events/event-hub";
import { ChannelSubscription } from "@lockstep/gateway/websocket/channel-subscription";
import type { ClientSocket } from "@lockstep/gateway/websocket/client-socket";

const catalog = new Catalog([protocol(ticketingContract, ticketingCodecs)]);
const channel = catalog.channel("ticketing.customer")!;

/** A purchase as the service publishes it: an event that the channel began with, and one that was added in version 2. */
function publishPurchase(listener: EventListener): void {
  const message = new MessageBuffer();
  const send = (step: number): void =>
    listener.onEvent(message.view, 0, message.message().byteLength, 6, step);
  const purchase = { accountId: 7, showId: 1, amount: 500 };
  new encoders.TicketsIssued()
    .claim(message)
    .set({ ...purchase, holdId: 3, firstTicketId: 9, ticketCount: 2 });
  send(0);
  new encoders.TicketsPaid()
    .claim(message)
    .set({ ...purchase, payeeAccountId: 2, assetId: 1, isRefund: false, isOutside: false });
  send(1);
}

/** @param from the subscriber missed the purchase; without it, the subscriber is there when it comes */
function eventsHeard(from?: EventCursor): string[] {
  const heard: string[] = [];
  const listeners = new Set<EventListener>();
  const port = {
    status: () => ({ appliedPosition: from === undefined ? 5 : 6 }),
    subscribe: (_from: EventCursor, listener: EventListener) => {
      listeners.add(listener);
      return { close: () => listeners.delete(listener) };
    },
  } as unknown as ClusterPort;
  const sendText = (text: string | Uint8Array): void => {
    const { event } = JSON.parse(text.toString()) as { event?: string };
    if (event !== undefined) heard.push(event);
  };
  new ChannelSubscription({
    channel,
    key: "7",
    from,
    intervalMs: 0,
    hub: new EventHub(port, catalog, 10),
    socket: { sendText, isSlow: false } as unknown as ClientSocket,
    fetchSnapshot: (_channel, _key, position, onSnapshot) => onSnapshot({}, position),
    onFailed: () => expect.unreachable("nothing can fail"),
  }).start();
  const [live, catchUp] = listeners;
  publishPurchase(catchUp ?? live!);
  return heard;
}

test("a subscriber gets the events that later versions have added to its channel", () => {
  expect(eventsHeard()).toEqual(["tickets-issued", "tickets-paid"]);
  expect(eventsHeard({ position: 5, step: 0 })).toEqual(["tickets-issued", "tickets-paid"]);
});
