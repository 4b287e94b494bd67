import type { ConnectionListener, ServerMessage } from "../client/requests/connection.ts";
import type { DecodedEvent } from "../events/decoded-event.ts";
import type { SessionSocket } from "../websocket/client-socket.ts";

type EventsMessage = ServerMessage & { readonly events: DecodedEvent[] };

/** Hands the gateway's messages to a client in this process: in order, and at the end of the turn, as a WebSocket would. */
export class LocalSocket implements SessionSocket {
  joinsTexts = false;
  /** The client takes all messages in each turn. */
  readonly isSlow: boolean = false;
  isClosed = false;
  readonly #listener: ConnectionListener;
  readonly #onClose: (reason: string) => void;
  #messages: ServerMessage[] = [];
  /** The last message, while further events can join it. */
  #events: EventsMessage | undefined;

  /** @param onClose called when the gateway ends the link */
  constructor(listener: ConnectionListener, onClose: (reason: string) => void) {
    this.#listener = listener;
    this.#onClose = onClose;
  }

  send(message: ServerMessage): void {
    this.#events = undefined;
    // A task for each client: it deals with all its messages, promises included, before the next one begins.
    if (this.#messages.push(message) === 1) setImmediate(() => this.#deliver());
  }

  sendText(message: string | Uint8Array): void {
    const text = typeof message === "string" ? message : Buffer.from(message).toString();
    this.send(JSON.parse(text) as ServerMessage);
  }

  sendBinary(): void {
    throw new Error("a local link asks for no binary replies");
  }

  sendEvents(channel: string, key: string, events: readonly DecodedEvent[]): void {
    if (this.#events?.["channel"] !== channel || this.#events["key"] !== key) {
      const message = { type: "events", channel, key, events: [] };
      this.send(message);
      this.#events = message;
    }
    for (const event of events) this.#events.events.push(event);
  }

  checkPace(): void {}

  close(_code: number, reason: string): void {
    this.#onClose(reason);
  }

  closed(): void {
    this.isClosed = true;
  }

  #deliver(): void {
    const messages = this.#messages;
    this.#messages = [];
    this.#events = undefined;
    for (const message of messages) if (!this.isClosed) this.#listener.onMessage(message);
    this.#listener.onFrameEnd?.();
  }
}
