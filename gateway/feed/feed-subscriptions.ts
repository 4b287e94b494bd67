import { Problem, type ProblemBody } from "../problem.ts";
import type { SessionSocket } from "../websocket/client-socket.ts";
import type { RequestId } from "../websocket/json-message.ts";
import type { LookedUp } from "../websocket/request-queue.ts";
import type { StreamTurns, TurnTaker } from "../websocket/stream-turns.ts";
import type { WebSocketPrincipal } from "../websocket/websocket-session.ts";
import type { Feed, FeedChannel, FeedStream, Fields, StreamAddress, StreamSource } from "./feed.ts";
import { type FeedRequest, tooManyStreams, type WantedStream, wantedStreams } from "./feed-request.ts";

/** A request that has passed its checks. */
export interface CheckedRequest extends LookedUp {
  /** Changes the subscriptions, and answers. @throws Problem */
  carryOut(id: RequestId): void;
}

interface Running extends TurnTaker {
  readonly address: StreamAddress;
  stream: FeedStream | undefined;
}

/** The streams of the feed that one connection reads. A request takes effect for all of its symbols, or for none. */
export class FeedSubscriptions {
  /** Streams by their addresses as JSON. */
  readonly #running = new Map<string, Running>();
  /** Requests are checked one at a time, so that a connection has one query in flight, however many it sends. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly feed: Feed,
    private readonly socket: SessionSocket,
    private readonly login: WebSocketPrincipal,
    private readonly streamsMax: number,
    private readonly turns: StreamTurns,
  ) {}

  /** @throws Problem or RejectedError */
  checkSubscribe(request: FeedRequest): Promise<CheckedRequest> {
    const checked = this.#turn.then(async () => {
      const channel = await this.feed.channel(request.channel);
      const wanted = wantedStreams(channel, request, this.streamsMax);
      const isPublic = channel.subject === "symbols" && this.feed.isPublic(channel.name);
      const principal = isPublic ? undefined : this.login.principal;
      const lack = principal?.limits?.lackOf("read");
      if (lack !== undefined) throw new Problem("FORBIDDEN", lack);
      const sources = new Map<string, StreamSource>();
      for (const stream of wanted) {
        if (this.socket.isClosed) break;
        const source = await channel.open({ ...stream, principal });
        sources.set(JSON.stringify(source.address), source);
      }
      return { carryOut: (id: RequestId) => this.#subscribe(id, channel, sources) };
    });
    this.#turn = Promise.allSettled([checked]); // The caller gets the error.
    return checked;
  }

  /** @throws Problem */
  async checkUnsubscribe(request: FeedRequest): Promise<CheckedRequest> {
    const channel = await this.feed.channel(request.channel);
    const wanted = wantedStreams(channel, request, this.streamsMax);
    return { carryOut: (id) => this.#unsubscribe(id, channel, wanted) };
  }

  /** Lists the streams for the heartbeat. */
  list(): Fields[] {
    return Array.from(this.#running.values(), ({ address, stream }) => ({
      ...address,
      cursor: stream?.cursor,
    }));
  }

  close(): void {
    for (const name of this.#running.keys()) this.#end(name);
  }

  #subscribe(id: RequestId, channel: FeedChannel, sources: ReadonlyMap<string, StreamSource>): void {
    if (this.socket.isClosed) return;
    const addedCount = [...sources.keys()].filter((name) => !this.#running.has(name)).length;
    if (this.#running.size + addedCount > this.streamsMax) throw tooManyStreams(this.streamsMax);
    this.login.waiveLogin();
    for (const name of sources.keys()) this.#end(name);
    this.#answer(
      "subscribed",
      id,
      channel,
      Array.from(sources.values(), ({ address }) => address),
    );
    for (const [name, source] of sources) this.#start(id, name, source);
  }

  #start(id: RequestId, name: string, source: StreamSource): void {
    const { socket, login, turns } = this;
    const { address } = source;
    const running: Running = { address, stream: undefined, flush: (nowMs) => running.stream?.flush(nowMs) };
    turns.add(running);
    this.#running.set(name, running);
    const fail = (error: ProblemBody): void => {
      if (this.#running.get(name) !== running) return;
      this.#end(name);
      socket.sendText(JSON.stringify({ type: "error", id, ...address, error }));
    };
    running.stream = source.start({
      get isReady() {
        return turns.hasRoom && !login.isInDoubt;
      },
      send: (message) => socket.sendText(message),
      fail,
    });
    if (this.#running.get(name) !== running) running.stream.close(); // It has failed at once.
  }

  #unsubscribe(id: RequestId, channel: FeedChannel, wanted: readonly WantedStream[]): void {
    const addresses = wanted.map((stream) => this.#find(channel, stream));
    for (const address of addresses) this.#end(JSON.stringify(address));
    this.#answer("unsubscribed", id, channel, addresses);
  }

  /** Needs no look-up, so it finds a delisted symbol too. @throws Problem */
  #find({ name, options: declared = {} }: FeedChannel, { key, options }: WantedStream): StreamAddress {
    const selecting = Object.keys(declared).filter((option) => declared[option].selectsStream);
    const addresses = Array.from(this.#running.values(), ({ address }) => address).filter(
      (address) =>
        address.channel === name && selecting.every((option) => address[option] === options[option]),
    );
    const found =
      addresses.find((address) => keyOf(address) === key) ??
      addresses.find((address) => plain(keyOf(address)) === plain(key));
    if (found !== undefined) return found;
    throw new Problem("NOT_SUBSCRIBED", `There is no subscription to ${name} ${key}.`);
  }

  #end(name: string): void {
    const running = this.#running.get(name);
    if (running === undefined) return;
    this.#running.delete(name);
    this.turns.delete(running);
    running.stream?.close();
  }

  #answer(type: string, id: RequestId, { subject }: FeedChannel, addresses: readonly StreamAddress[]): void {
    const { symbol: _symbol, ...common } = addresses[0];
    const symbols = subject === "symbols" ? addresses.map(keyOf) : undefined;
    this.socket.sendText(JSON.stringify({ type, id, ...common, symbols }));
  }
}

const keyOf = ({ symbol, accountId }: StreamAddress): string => String(symbol ?? accountId);

const plain = (symbol: string): string => symbol.toUpperCase().replaceAll(/[^A-Z0-9]/g, "");
