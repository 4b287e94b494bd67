import type { Api, ChannelPath, CommandPath, FieldsOf, QueryPath } from "./api.ts";
import { type ClientOptions, nodeUrls, retryDelayMs, TIMEOUT_MS } from "./client-options.ts";
import { Connection, type Link, type OpenLink, type ServerMessage } from "./requests/connection.ts";
import { Signer } from "./requests/credentials.ts";
import type { FeedListener, FeedSubscription } from "./feed-types.ts";
import type { FeedChannels, LockstepApi } from "./lockstep-api.ts";
import { isTransient, LockstepError } from "./lockstep-error.ts";
import type { CommandListener, CommandOptions, QueryOptions, Requester } from "./requests/requester.ts";
import { RequestsInFlight } from "./requests/requests-in-flight.ts";
import type { ChannelListener, ChannelSubscription, SubscriptionOptions } from "./requests/subscription.ts";
import { Subscriptions } from "./requests/subscriptions.ts";

export interface LockstepClientOptions extends ClientOptions {
  /**
   * Connects to the leader's node, which saves commands a hop. By default the client stays at its node, which passes
   * commands on:
   * so clients are spread over the nodes.
   */
  readonly followLeader?: boolean | undefined;
  /**
   * Address for which a gateway of another protocol connects. It counts for the key's limits if the node trusts the
   * gateway's own address. Browsers do not support it.
   */
  readonly forwardedFor?: string | undefined;
  /** Replaces the WebSocket, for a gateway of another protocol that runs in a node (`app.openLocalLink`). */
  readonly openLink?: OpenLink | undefined;
}

/** `online`: a node answers. `refused`: the key was not accepted, and the client has given up. */
export type ClientState = "connecting" | "online" | "refused" | "closed";

/**
 * Client of a cluster over one WebSocket. When its node fails, it connects to another one, repeats the open requests,
 * so that each command is applied once, continues subscriptions after the last event received, and renews
 * cancel on disconnect.
 */
export class LockstepClient<A extends Api = LockstepApi> implements Requester<A> {
  readonly #urls: readonly string[];
  readonly #signer: Signer;
  readonly #options: LockstepClientOptions;
  readonly #requests: RequestsInFlight;
  readonly #subscriptions: Subscriptions;
  readonly #stateListeners = new Set<(state: ClientState) => void>();
  #connection: Link | undefined;
  #state: ClientState = "connecting";
  /** Reason why the client has ended: its key was refused, or it was closed. */
  #end: LockstepError | undefined;
  #followsLeader: boolean;
  #leaderUrl: string | undefined;
  /** Number of nodes tried; a node that failed is tried last. */
  #turn = 0;
  #heartbeat = { timeUs: 0, atMs: 0 };
  /** Consecutive heartbeats, also from different nodes, that named no leader. */
  #leaderless = 0;

  constructor(options: LockstepClientOptions) {
    this.#urls = nodeUrls(options.urls);
    this.#signer = new Signer(options);
    this.#options = options;
    this.#followsLeader = options.followLeader ?? false;
    this.#requests = new RequestsInFlight(options.timeoutMs ?? TIMEOUT_MS);
    this.#subscriptions = new Subscriptions((content) => {
      if (this.#connection === undefined) return undefined;
      const id = this.#requests.nextId();
      this.#connection.send({ ...content, id });
      return id;
    });
    void this.#findNode();
  }

  get state(): ClientState {
    return this.#state;
  }

  /** URL of the connected node. */
  get url(): string | undefined {
    return this.#connection?.url;
  }

  /** True if the connected node takes commands with sequence numbers, which need version 4 of the service access. */
  get hasSessions(): boolean {
    return this.#connection?.hasSessions === true;
  }

  /** The cluster's clock in microseconds since 1970, which decides on deadlines; 0 before the first heartbeat. */
  get clusterTimeUs(): number {
    const { timeUs, atMs } = this.#heartbeat;
    return timeUs === 0 ? 0 : timeUs + Math.round((performance.now() - atMs) * 1_000);
  }

  /** @returns a function that removes the listener */
  onState(listener: (state: ClientState) => void): () => void {
    this.#stateListeners.add(listener);
    return () => this.#stateListeners.delete(listener);
  }

  command<Path extends CommandPath<A>>(
    path: Path,
    fields: FieldsOf<A["commands"][Path]>,
    options?: CommandOptions,
  ): Promise<A["commands"][Path]["reply"]> {
    return this.#requests.command(path, fields, options);
  }

  /**
   * Sends a command like `command`, for a program that reads the results from events. It costs no promise, and in the
   * node's process no decoded reply. The listener is called after this has returned.
   */
  dispatch<Path extends CommandPath<A>>(
    path: Path,
    fields: FieldsOf<A["commands"][Path]>,
    options: CommandOptions | undefined,
    listener: CommandListener,
  ): void {
    this.#requests.dispatch(path, fields, options, listener);
  }

  query<Path extends QueryPath<A>>(
    path: Path,
    fields: FieldsOf<A["queries"][Path]>,
    { consistency = "linearizable", minPosition = 0 }: QueryOptions = {},
  ): Promise<A["queries"][Path]["reply"]> {
    // A linearizable answer includes this client's writes in any case.
    const written = consistency === "local" ? this.#requests.writtenPosition : 0;
    const position = Math.max(minPosition, written);
    return this.#requests.add({ query: path, body: fields, consistency }, position);
  }

  /** @returns the round trip to the node, in milliseconds */
  async ping(): Promise<number> {
    const sentMs = performance.now();
    await this.#requests.add({ ping: true });
    return performance.now() - sentMs;
  }

  /** Receives a channel's image, if it has one, and every later event, across reconnects. */
  subscribe<Path extends ChannelPath<A>>(
    options: SubscriptionOptions<Path, A["channels"][Path]["key"]>,
    listener: ChannelListener<A["channels"][Path]>,
  ): ChannelSubscription {
    const general = listener as unknown as ChannelListener;
    const end = this.#end;
    if (end === undefined) return this.#subscriptions.add(options, general);
    queueMicrotask(() => general.onError?.(end));
    return { refresh: () => undefined, close: () => undefined };
  }

  /**
   * Receives a channel of the feed, in decimals, across reconnects. `trades` and `orders` resume after their last cursor; the
   * other channels get a new snapshot.
   *
   * @throws RangeError if `from` names a symbol that `symbols` lacks
   */
  feed<Name extends keyof FeedChannels>(
    options: { readonly channel: Name } & FeedChannels[Name]["options"],
    listener: FeedListener<FeedChannels[Name]>,
  ): FeedSubscription {
    const end = this.#end;
    if (end === undefined) return this.#subscriptions.addFeed(options, listener as FeedListener);
    queueMicrotask(() => listener.onError?.(end));
    return { refresh: () => undefined, close: () => undefined };
  }

  /** Closes the connection. Open requests fail, and subscriptions end. */
  close(): void {
    this.#end = CLOSED;
    this.#enter("closed");
    this.#subscriptions.clear();
    this.#connection?.close("closed by the client");
    this.#requests.failAll(CLOSED);
  }

  async #findNode(): Promise<void> {
    for (let tries = 0; this.#state === "connecting"; tries++) {
      const url = this.#leaderUrl ?? this.#urls[this.#turn++ % this.#urls.length]!;
      if (tries >= this.#urls.length) await sleep(retryDelayMs(tries / this.#urls.length));
      if (this.#state !== "connecting") return;
      this.#requests.obstacle = `no answer yet from ${url}`;
      try {
        await this.#connect(url);
      } catch (error) {
        const failure = error as LockstepError;
        if (url === this.#leaderUrl) this.#followsLeader = false; // Only the other nodes can reach the leader.
        this.#requests.obstacle = failure.message;
        if (isTransient(failure.code) || this.#signer.canRetry(failure)) continue;
        this.#refuse(failure);
      } finally {
        this.#leaderUrl = undefined;
      }
    }
  }

  async #connect(url: string): Promise<void> {
    const listener = {
      onMessage: (message: ServerMessage) => this.#receive(message),
      onReply: (id: number, position: number, reply: object) => this.#requests.reply(id, position, reply),
      onFrameEnd: () => this.#requests.sendWaiting(),
      onBehind: () => this.#dropBacklog(),
      onClose: () => this.#lose(),
    };
    const { forwardedFor, openLink = Connection.open } = this.#options;
    const connection = await openLink(url, this.#signer, listener, forwardedFor);
    if (this.#state === "closed") {
      connection.close("closed by the client");
      return;
    }
    this.#connection = connection;
    this.#enter("online");
    this.#subscriptions.askForAll();
    this.#requests.use(this.#connection, !this.#followsLeader);
    this.#requests.watches.renew();
  }

  /**
   * Leaves a node that knows no leader: it may be cut off from the others. Each node is tried once until one has a
   * leader.
   */
  #leaveWithoutLeader(hasNone: boolean): void {
    this.#leaderless = hasNone ? this.#leaderless + 1 : 0;
    const tries = this.#leaderless / HEARTBEATS_WITHOUT_LEADER;
    if (Number.isInteger(tries) && tries > 0 && tries < this.#urls.length) {
      this.#connection?.close("the node knows no leader");
    }
  }

  /** Reconnects when a subscription for drawing falls behind: a new image is better than old events. */
  #dropBacklog(): void {
    if (this.#subscriptions.areDrawn) this.#connection?.close("too many messages wait to be read");
  }

  #lose(): void {
    this.#connection = undefined;
    this.#requests.use(undefined);
    this.#requests.watches.lose();
    if (this.#state !== "online") return;
    this.#enter("connecting");
    this.#subscriptions.interrupt();
    void this.#findNode();
  }

  #refuse(error: LockstepError): void {
    this.#end = error;
    this.#enter("refused");
    this.#requests.failAll(error);
    this.#subscriptions.failAll(error);
  }

  #receive(message: ServerMessage): void {
    switch (message.type) {
      case "reply":
      case "rejection":
      case "pong":
        this.#requests.answer(message);
        break;
      case "error": {
        const error = LockstepError.from(message["error"] as Record<string, unknown>);
        if (!this.#subscriptions.fail(message, error)) this.#requests.fail(message["id"], error);
        break;
      }
      case "subscribed":
        this.#subscriptions.confirm(message);
        break;
      case "heartbeat":
        this.#heartbeat = { timeUs: Number(message["timeUs"]), atMs: performance.now() };
        this.#subscriptions.noteCursors(message);
        // The cluster takes a node that it does not hear from for gone, with all its connections.
        if (message["leaderId"] === 0) this.#requests.watches.lose();
        else this.#requests.watches.renew();
        this.#leaveWithoutLeader(message["leaderId"] === 0);
        break;
      case "redirect":
        this.#leaderUrl = new URL(String(message["url"]).replace(/^ws/, "http")).origin;
        this.#connection?.close("the leader is elsewhere");
        break;
      case "serverShutdown":
        this.#connection?.close("the node shuts down");
        break;
      default:
        if (message["isOtherLog"] === true) this.#requests.forgetPositions();
        this.#subscriptions.receive(message);
    }
  }

  #enter(state: ClientState): void {
    if (this.#state === state) return;
    this.#state = state;
    for (const listener of this.#stateListeners) listener(state);
  }
}

function sleep(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** Heartbeats come every second; an election takes less time than two of them. */
const HEARTBEATS_WITHOUT_LEADER = 2;
const CLOSED: LockstepError = new LockstepError("CLOSED", "The client was closed.");
