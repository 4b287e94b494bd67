import type { Principal } from "../access/authenticator.ts";
import { Problem, type ProblemBody } from "../problem.ts";
import type { GatewayCluster } from "../requests/gateway-cluster.ts";
import type { TextBytes } from "../websocket/text-frames.ts";

export type Fields = Readonly<Record<string, unknown>>;
export type JsonSchema = Readonly<Record<string, unknown>>;

/**
 * Channel of the feed: a view that is made for clients, such as a book in decimals. A contract's own channels have the
 * events as the log has them, and a point in their names: `exchange.book`.
 */
export interface FeedChannel {
  /** Name such as `book`. */
  readonly name: string;
  readonly doc: string;
  /** Member of a subscription that selects its streams. */
  readonly subject: "symbols" | "accountId";
  readonly options?: Readonly<Record<string, FeedOption>>;
  /** True if every message counts, and a client can resume after a cursor. Other channels are conflated. */
  readonly resumes?: true;
  /** Describes its messages by their types, without the members that all have. */
  messages(): Readonly<Record<string, MessageShape>>;
  /**
   * Checks a request for one stream. It changes nothing, and may be called again.
   *
   * @throws Problem or RejectedError
   */
  open(request: StreamRequest): Promise<StreamSource>;
}

export interface FeedOption {
  readonly doc: string;
  readonly values: readonly (number | string)[];
  readonly default: number | string;
  /** True if a connection can have a stream for each value. Otherwise a new subscription replaces the earlier one. */
  readonly selectsStream?: true;
}

export interface MessageShape {
  readonly doc: string;
  readonly properties: Readonly<Record<string, JsonSchema>>;
  /** Members that may be absent. */
  readonly optional?: readonly string[];
}

export interface StreamRequest {
  /** A symbol as the client wrote it, or an account's id. */
  readonly key: string;
  readonly options: Readonly<Record<string, number | string>>;
  readonly from: string | undefined;
  /** Undefined for a client without a key, which only a public channel admits. */
  readonly principal: Principal | undefined;
}

/** Members that name a stream in each of its messages. */
export type StreamAddress = Readonly<Record<string, number | string>> & { readonly channel: string };

export interface StreamSource {
  readonly address: StreamAddress;
  start(reader: StreamReader): FeedStream;
}

/** A client, as a stream sees it. */
export interface StreamReader {
  /** False while nothing may be sent. The stream tries again in `flush`. */
  readonly isReady: boolean;
  send(message: string | TextBytes): void;
  /** Ends the subscription. */
  fail(problem: ProblemBody): void;
}

export interface FeedStream {
  /** Cursor for the heartbeat, in a channel that resumes. */
  readonly cursor?: string | undefined;
  /** Sends what has waited for a slow reader. Called several times a second. */
  flush(nowMs: number): void;
  close(): void;
}

/** What the channels of one gateway work with. */
export interface FeedSetup {
  readonly cluster: GatewayCluster;
  readonly logger: { warn(details: object, message: string): void };
}

export type FeedLoader = (setup: FeedSetup) => Promise<readonly FeedChannel[]>;

export interface FeedOptions {
  readonly loaders: readonly FeedLoader[];
  /** Names of the channels that need no key. Only one by symbol can be public. */
  readonly publicChannels: readonly string[];
}

/** The channels of a gateway. Their code is loaded for the first subscriber. */
export class Feed {
  readonly #setup: FeedSetup;
  readonly #options: FeedOptions;
  #channels: Promise<readonly FeedChannel[]> | undefined;

  constructor(setup: FeedSetup, options: FeedOptions = { loaders: [], publicChannels: [] }) {
    this.#setup = setup;
    this.#options = options;
  }

  channels(): Promise<readonly FeedChannel[]> {
    const load = async (): Promise<readonly FeedChannel[]> =>
      (await Promise.all(this.#options.loaders.map((loader) => loader(this.#setup)))).flat();
    return (this.#channels ??= load());
  }

  /** @throws Problem with the names of all channels */
  async channel(name: string): Promise<FeedChannel> {
    const channels = await this.channels();
    const channel = channels.find((each) => each.name === name);
    if (channel !== undefined) return channel;
    const names = [...channels.map((each) => each.name), ...this.#setup.cluster.catalog.channelPaths].join(
      ", ",
    );
    throw new Problem(
      "UNKNOWN_CHANNEL",
      `There is no channel ${JSON.stringify(name.slice(0, 100))}; there are: ${names}.`,
    );
  }

  /** True if a channel of this name may be read without a key. */
  isPublic(name: string): boolean {
    return this.#options.publicChannels.includes(name);
  }
}

declare module "fastify" {
  interface FastifyInstance {
    feed: Feed;
  }
}

export function messageText(type: string, address: StreamAddress, members: Fields): string {
  return JSON.stringify({ type, ...address, ...members });
}

export const decimalSchema = (description: string): JsonSchema => ({
  type: "string",
  pattern: "^-?[0-9]+(\\.[0-9]+)?$",
  description,
});

export const TIME_SCHEMA: JsonSchema = {
  type: "integer",
  description: "cluster time, in microseconds since 1970",
};

/** Pause before a stream asks the cluster again after a transient error. */
export const RETRY_MS = 500;
