import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { Webhook } from "standardwebhooks";
import type { Random } from "../drawing/random.ts";

export interface WebhookCall {
  readonly id: string;
  readonly atMs: number;
  /** Status of the answer; 0 if none was sent. */
  readonly status: number;
  /** Wait that the answer has asked for; 0 for none. */
  readonly waitMs: number;
}

/** Receiver of a webhook. It verifies signatures with the convention's own library, and ignores repeated ids. */
export class TestWebhookReceiver<Message = unknown> {
  /** Messages by id, in the order of their first acceptance. */
  readonly messages: Map<string, Message> = new Map();
  readonly calls: WebhookCall[] = [];
  /** The webhook's secret. Until it is set, the receiver is unavailable. */
  secret: string | undefined;
  status = 200;
  /** Seconds that each refusal asks to wait; 0 for none. */
  retryAfterS = 0;
  /** While set, it fails some requests, asks to wait, and accepts some without an answer. */
  faults: Random | undefined;
  readonly #server: Server = createServer((request, response) => void this.#serve(request, response));

  static async start<Message>(): Promise<TestWebhookReceiver<Message>> {
    const receiver = new TestWebhookReceiver<Message>();
    receiver.#server.listen(0, "127.0.0.1");
    await once(receiver.#server, "listening");
    return receiver;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/hook`;
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // The sender may go in the middle of its request.
    const body = await text(request).catch(() => undefined);
    if (body === undefined) return;
    const { secret, faults } = this;
    const headers = request.headers as Record<string, string>;
    const [id, atMs] = [headers["webhook-id"]!, Date.now()];
    let [status, waitS] = [secret === undefined ? 503 : this.status, this.retryAfterS];
    if (status === 200 && faults?.chance(0.15) === true) {
      [status, waitS] = faults.pick([
        [500, 0],
        [429, faults.between(2, 6)],
        [503, faults.between(2, 6)],
      ]);
    }
    if (status === 200) {
      this.messages.set(id, new Webhook(secret!).verify(body, headers) as Message);
      const isLost = faults?.chance(0.05) === true;
      this.calls.push({ id, atMs, status: isLost ? 0 : status, waitMs: 0 });
      return void (isLost ? response.destroy() : response.end());
    }
    this.calls.push({ id, atMs, status, waitMs: waitS * 1_000 });
    const date = (laterS: number): string => new Date(atMs + laterS * 1_000).toUTCString();
    const retryAfter = faults?.chance(0.5) === true ? date(waitS) : String(waitS);
    response.writeHead(status, {
      location: "/elsewhere",
      date: date(0),
      ...(waitS > 0 && { "retry-after": retryAfter }),
    });
    response.end();
  }
}
