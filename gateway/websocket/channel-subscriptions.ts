import type { Principal } from "../access/authenticator.ts";
import type { NamedKey } from "../http/field-forms.ts";
import { Problem, type ProblemBody } from "../problem.ts";
import { channelOf, existedAt, fetchSnapshot } from "./channel-snapshot.ts";
import { ChannelSubscription } from "./channel-subscription.ts";
import type { SessionSocket } from "./client-socket.ts";
import { parseSubscription, type RequestId, type SubscriptionRequest } from "./json-message.ts";
import type { StreamTurns } from "./stream-turns.ts";
import type { WebSocketServices } from "./websocket-session.ts";

/** What the subscriptions need of their session. */
export interface SubscribingSession {
  readonly services: WebSocketServices;
  readonly socket: SessionSocket;
  readonly login: { readonly principal: Principal; readonly isInDoubt: boolean };
  send(message: object): void;
  /** Queries for snapshots count as requests of the client. */
  addInFlight(change: 1 | -1): void;
}

/** Key that a client has named by its symbol. */
export type ResolvedKey = NamedKey & { readonly wasSameKey: boolean };

/** Keys that are meant as an id, or are missing; all others may be names. */
const NUMBER = /^[-+\d.\s]*$/;

/** One connection's subscriptions to the channels of contracts. Those to the feed are in `FeedSubscriptions`. */
export class ChannelSubscriptions {
  readonly #session: SubscribingSession;
  readonly #turns: StreamTurns;
  readonly #subscriptions = new Map<string, ChannelSubscription>();

  constructor(session: SubscribingSession, turns: StreamTurns) {
    this.#session = session;
    this.#turns = turns;
  }

  /** Lists them for the heartbeat. */
  list(): object[] {
    return [...this.#subscriptions.values()].map(({ channel, shownKey, sequence }) => ({
      channel: channel.path,
      key: shownKey,
      sequence,
    }));
  }

  close(): void {
    for (const subscription of this.#subscriptions.values()) subscription.close();
    this.#subscriptions.clear();
  }

  /** @returns the lookup of a key that is a symbol; undefined if the key is an id */
  lookUpOf({ channel: path, key, from }: SubscriptionRequest): (() => Promise<ResolvedKey>) | undefined {
    const { catalog, cluster, forms } = this.#session.services;
    const channel = catalog.channel(path);
    if (channel?.key === undefined || NUMBER.test(key)) return undefined;
    const readKey = forms?.keyReader?.(channel.key);
    if (readKey === undefined) return undefined;
    return async () => {
      const named = await readKey(key);
      const resumes = from !== undefined && channel.identity === undefined;
      return { ...named, wasSameKey: resumes && (await existedAt(cluster, catalog, channel, named, from)) };
    };
  }

  /** @throws Problem */
  subscribe(id: RequestId, asked: SubscriptionRequest, resolved: ResolvedKey | undefined): void {
    const { services, socket, login } = this.#session;
    const { catalog, cluster, limits } = services;
    const { principal } = login;
    const { channel, key, from, logId, intervalMs } = asked;
    const eventKey = resolved?.key ?? key; // As events have it; messages show the client's own.
    const entry = channelOf(catalog, { ...asked, key: eventKey }, principal);
    const name = subscriptionName(channel, key);
    if (this.#subscriptions.size >= limits.clientSubscriptionsMax && !this.#subscriptions.has(name)) {
      throw new Problem(
        "TOO_MANY_SUBSCRIPTIONS",
        `A connection has at most ${limits.clientSubscriptionsMax} subscriptions.`,
      );
    }
    const replaced = this.#subscriptions.get(name);
    const renews = replaced?.key === eventKey ? replaced.reached : undefined;
    replaced?.sendWaiting(); // The renewal continues from that snapshot.
    replaced?.close();
    const options = {
      channel: entry,
      key: eventKey,
      shownKey: key,
      from,
      logId,
      wasSameKey: resolved?.wasSameKey,
      intervalMs,
      socket,
      login,
      turns: this.#turns,
      onFailed: (failed: ChannelSubscription, problem: ProblemBody) => {
        failed.close();
        this.#subscriptions.delete(name);
        this.#session.send({ type: "error", id, channel, key, error: problem });
      },
    };
    const logs = cluster.logsOf(entry, eventKey).map(({ hub, requests }) => ({
      hub,
      fetchSnapshot: fetchSnapshot(catalog, (message, read, handler) => {
        this.#session.addInFlight(1);
        requests.query(principal, message, read, {
          onAnswer: (outcome, bytes, position) => {
            this.#session.addInFlight(-1);
            handler.onAnswer(outcome, bytes, position);
          },
        });
      }),
    }));
    const { image } = entry;
    const join = image && cluster.port.joinOf?.(`${image.service}.${image.name}`);
    const subscription = new ChannelSubscription({ ...options, logs, join, renews });
    this.#subscriptions.set(name, subscription);
    const { hub } = logs[0];
    const { position, step } = hub.cursorOf(entry);
    // A cursor in several logs cannot be resumed from.
    this.#session.send({
      type: "subscribed",
      id,
      channel,
      key,
      position,
      // Neither a snapshot nor an event may come before the connection is lost, and the client needs a cursor then.
      place: image === undefined && from === undefined ? `${position}.${step}` : undefined,
      logId: logs.length === 1 ? hub.logId : undefined,
    });
    subscription.start();
  }

  /** @throws Problem */
  unsubscribe(id: RequestId, request: unknown): void {
    const { channel, key } = parseSubscription(request);
    const name = subscriptionName(channel, key);
    const subscription = this.#subscriptions.get(name);
    if (subscription === undefined) {
      throw new Problem("NOT_SUBSCRIBED", `There is no subscription to ${channel} ${key}.`);
    }
    subscription.close();
    this.#subscriptions.delete(name);
    this.#session.send({ type: "unsubscribed", id, channel, key });
  }
}

const subscriptionName = (channel: string, key: string): string => `${channel} ${key}`;
