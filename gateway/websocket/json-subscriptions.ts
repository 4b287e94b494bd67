import { type FeedRequest, isFeedRequest } from "../feed/feed-request.ts";
import { type CheckedRequest, FeedSubscriptions } from "../feed/feed-subscriptions.ts";
import { ChannelSubscriptions } from "./channel-subscriptions.ts";
import type { SessionSocket } from "./client-socket.ts";
import type { InFlightCount } from "./in-flight-count.ts";
import { parseSubscription, type RequestId } from "./json-message.ts";
import type { JsonOutput } from "./json-output.ts";
import type { RequestPipeline } from "./request-pipeline.ts";
import { StreamTurns } from "./stream-turns.ts";
import type { WebSocketPrincipal, WebSocketServices } from "./websocket-session.ts";

export interface JsonSubscriptionsOptions {
  readonly services: WebSocketServices;
  readonly socket: SessionSocket;
  readonly login: WebSocketPrincipal;
  readonly output: Pick<JsonOutput, "send">;
  readonly pipeline: Pick<RequestPipeline, "admit" | "hasWaiting" | "inTurn">;
  readonly inFlight: Pick<InFlightCount, "add">;
}

/**
 * Passes a connection's `subscribe` and `unsubscribe` to the channels of contracts or to the feed. Each takes effect in turn,
 * so that a subscription has the events of all commands that the client sends after it.
 */
export class JsonSubscriptions {
  readonly #options: JsonSubscriptionsOptions;
  readonly #turns: StreamTurns;
  readonly #channels: ChannelSubscriptions;
  /** Made for the first request that names a channel of the feed. */
  #streams: FeedSubscriptions | undefined;

  constructor(options: JsonSubscriptionsOptions) {
    const { services, socket, login, output, inFlight } = options;
    this.#options = options;
    this.#turns = new StreamTurns(socket);
    this.#channels = new ChannelSubscriptions(
      {
        services,
        socket,
        login,
        send: (message) => output.send(message),
        addInFlight: (change) => inFlight.add(change),
      },
      this.#turns,
    );
  }

  /** @throws Problem */
  subscribe(id: RequestId, request: unknown): void {
    if (this.#isOfFeed(request)) return this.#changeStreams(id, request, true);
    const { socket, login, pipeline } = this.#options;
    void login.principal;
    const asked = parseSubscription(request);
    const lookUp = this.#channels.lookUpOf(asked);
    pipeline.admit();
    pipeline.inTurn(id, undefined, lookUp, (resolved) => {
      if (!socket.isClosed) this.#channels.subscribe(id, asked, resolved);
    });
  }

  /** @throws Problem */
  unsubscribe(id: RequestId, request: unknown): void {
    if (this.#isOfFeed(request)) return this.#changeStreams(id, request, false);
    const { pipeline } = this.#options;
    if (pipeline.hasWaiting) pipeline.admit();
    pipeline.inTurn(id, undefined, undefined, () => this.#channels.unsubscribe(id, request));
  }

  /** Lists them for the heartbeat. */
  list(): { channels: object[]; streams: object[] | undefined } {
    return { channels: this.#channels.list(), streams: this.#streams?.list() };
  }

  /** Sends the events that waited for a slow reader or an interval. */
  flush(nowMs: number): void {
    this.#turns.flush(nowMs);
  }

  close(): void {
    this.#channels.close();
    this.#streams?.close();
  }

  #isOfFeed(request: unknown): request is FeedRequest {
    return this.#options.services.feed !== undefined && isFeedRequest(request);
  }

  #changeStreams(id: RequestId, request: FeedRequest, isSubscribe: boolean): void {
    const { services, socket, login, pipeline } = this.#options;
    const { feed, limits } = services;
    if (!feed!.isPublic(request.channel)) void login.principal;
    const streams = (this.#streams ??= new FeedSubscriptions(
      feed!,
      socket,
      login,
      limits.clientStreamsMax,
      this.#turns,
    ));
    pipeline.admit();
    const check = (): Promise<CheckedRequest> =>
      isSubscribe ? streams.checkSubscribe(request) : streams.checkUnsubscribe(request);
    pipeline.inTurn(id, undefined, check, (checked) => checked!.carryOut(id));
  }
}
