import type { LockstepError } from "./lockstep-error.ts";

/** Request and messages of a channel of the feed. A message that the channel lacks is `never`. */
export interface FeedChannelTypes {
  readonly options: object;
  readonly snapshot: object;
  readonly update: object;
  readonly delisted: object;
  readonly gap: object;
}

/** Listener of a channel of the feed; all members are optional. Prices, quantities and amounts are decimal strings. */
export interface FeedListener<Channel extends FeedChannelTypes = FeedChannelTypes> {
  /** Called with the state of one symbol or account; it replaces everything derived from earlier messages. */
  onSnapshot?(snapshot: Channel["snapshot"]): void;
  /** Called with each later change. */
  onUpdate?(update: Channel["update"]): void;
  /** Called in `trades` when an operator has reversed an earlier trade. */
  onBust?(bust: Channel extends { readonly bust: infer Bust } ? Bust : object): void;
  /** Called when a market is delisted. A snapshot follows if its symbol is listed again. */
  onDelisted?(delisted: Channel["delisted"]): void;
  /** Called when messages are missing, before a snapshot. Without it, `onError` gets EVENTS_MISSED, and the stream goes on. */
  onGap?(gap: Channel["gap"]): void;
  /** Called for each symbol or account when the connection is lost. */
  onInterrupted?(): void;
  /** Called for each after a reconnect; the missed updates, or a snapshot, follow. */
  onResumed?(): void;
  /** Called when the stream of a symbol or account was refused and has ended. Those of other symbols go on. */
  onError?(error: LockstepError): void;
}

export interface FeedSubscription {
  /** Requests new snapshots of a conflated channel. */
  refresh(): void;
  close(): void;
}

/** Names the messages that neither the node's memory nor its history has. */
export interface FeedGap {
  /** Cursor up to which the listener has everything. */
  readonly after: string;
  /** Cursor up to which messages are missing. */
  readonly upTo: string;
  /** True after a restore from a backup: earlier messages may be undone. */
  readonly isOtherLog: boolean;
  readonly detail: string;
}

/** All balances of an account in a snapshot; the changed ones in an update. */
export interface FeedBalances {
  readonly accountId: number;
  readonly timeUs: number;
  /** The balances include every command up to this position. */
  readonly position: number;
  readonly balances: readonly {
    /** Code, such as USD. */
    readonly asset: string;
    readonly assetId: number;
    readonly free: string;
    readonly held: string;
  }[];
}

/** The feed's channels of every application with accounts. */
export interface AccountChannels {
  readonly balances: {
    readonly options: { readonly accountId: number };
    readonly snapshot: FeedBalances;
    readonly update: FeedBalances;
    readonly delisted: never;
    readonly gap: never;
  };
}
