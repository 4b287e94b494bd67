import { Role } from "@lockstep/domain/contract/context";
import type { AnswerHandler } from "../requests/pending-answers.ts";
import type { Principal } from "../access/authenticator.ts";
import { ACCOUNT_FIELD } from "../access/request-rights.ts";
import type { Catalog, ChannelEntry, RequestEntry } from "../catalog.ts";
import type { GatewayCluster } from "../requests/gateway-cluster.ts";
import type { NamedKey } from "../http/field-forms.ts";
import { type Caller, type EventCursor, Outcome } from "../cluster-port.ts";
import { Problem } from "../problem.ts";
import { LINEARIZABLE } from "../requests/request-options.ts";
import { outcomeProblem, type ReadOptions } from "../requests/requests.ts";
import type { FetchSnapshot, FollowedLog } from "../events/channel-follower.ts";
import type { SubscriptionRequest } from "./json-message.ts";

/**
 * Finds a channel, and checks that the principal may listen to this key of it. For a private channel with a snapshot the
 * service itself decides, when it gets the query for the snapshot.
 *
 * @throws Problem
 */
export function channelOf(
  catalog: Catalog,
  { channel: path, key }: Pick<SubscriptionRequest, "channel" | "key">,
  principal: Principal,
): ChannelEntry {
  const channel = catalog.channel(path);
  if (channel === undefined) {
    throw new Problem(
      "UNKNOWN_CHANNEL",
      `There is no channel ${JSON.stringify(path.slice(0, 100))}; there are: ${catalog.channelPaths.join(", ")}.`,
    );
  }
  if (channel.key === undefined && key !== "") {
    throw new Problem("INVALID_PARAMETER", `Channel ${path} is one stream; it takes no key.`);
  }
  if (channel.key !== undefined && key === "") {
    throw new Problem(
      "INVALID_PARAMETER",
      `Channel ${path} is a stream per ${channel.key}; name one as key.`,
    );
  }
  if (!channel.accepts(key)) {
    const shown = JSON.stringify(key.slice(0, 60));
    throw new Problem("INVALID_PARAMETER", `No event of ${path} can have the ${channel.key} ${shown}.`);
  }
  const reason = reasonAgainst(channel, key, principal);
  if (reason !== undefined) throw new Problem("FORBIDDEN", reason);
  return channel;
}

/**
 * Sends the channel's snapshot query. For a channel without one, it sends a query that knows its keys: a subscription to
 * the trades of a market that does not exist is refused, instead of being silent for ever.
 *
 * @param query sends a query as the subscriber, so that the service refuses other principals' data
 */
export function fetchSnapshot(
  catalog: Catalog,
  query: (message: Uint8Array, read: ReadOptions, handler: AnswerHandler) => void,
): FetchSnapshot {
  return (channel, key, minPosition, onSnapshot, onProblem) => {
    const image = channel.image ?? snapshotOfKey(catalog, channel);
    if (image === undefined) {
      onSnapshot({}, minPosition);
      return;
    }
    let message: Uint8Array;
    try {
      // A copy: the next request reuses the bytes, and this one may be sent twice.
      message = new Uint8Array(
        image.encodeParameters(channel.key === undefined ? {} : { [channel.key]: key }),
      );
    } catch (error) {
      onProblem(
        new Problem("INVALID_PARAMETER", `key ${JSON.stringify(key)}: ${(error as Error).message}`).body(),
      );
      return;
    }
    const ask = (read: ReadOptions): void =>
      query(message, read, {
        onAnswer(outcome, bytes, position) {
          if (outcome !== Outcome.Replied) {
            onProblem(outcomeProblem(outcome, bytes, "query", false).body());
            return;
          }
          const answer = catalog.answer(bytes);
          if (answer.kind === "reply") onSnapshot(answer.body, position);
          // A rejection ends the subscription, so it must not come from a node that lags behind the key's creation.
          else if (read !== LINEARIZABLE) ask(LINEARIZABLE);
          else onProblem(answer.problem);
        },
      });
    ask({ consistency: "local", minPosition });
  };
}

/** True if the log shows that a key existed at a cursor. A name stays with its key, so it has meant the same since. */
export async function existedAt(
  cluster: Pick<GatewayCluster, "logsOf">,
  catalog: Catalog,
  channel: ChannelEntry,
  { key, addedBy }: NamedKey,
  from: EventCursor,
): Promise<boolean> {
  if (addedBy === undefined) return false;
  const [{ hub }] = cluster.logsOf(channel, key);
  if (hub.isAhead(from)) return true;
  let isNewer = false;
  return new Promise((resolve) => {
    hub.catchUp(catalog.channel(addedBy.channel)!, "", from, {
      lastPosition: Infinity,
      onEvent: ({ event, body }) =>
        (isNewer ||= event === addedBy.event && String(body[channel.key!]) === key),
      onGap: () => resolve(false),
      onCaughtUp: () => resolve(!isNewer),
    });
  });
}

/** Returns the logs with events of a key, for a follower whose snapshots this caller asks for. */
export function followedLogs(
  cluster: GatewayCluster,
  channel: ChannelEntry,
  key: string,
  caller: Caller,
): FollowedLog[] {
  return cluster.logsOf(channel, key).map(({ hub, requests }) => ({
    hub,
    fetchSnapshot: fetchSnapshot(cluster.catalog, (message, read, handler) =>
      requests.query(caller, message, read, handler),
    ),
  }));
}

/**
 * Finds the snapshot of another channel of the service that has the same key: `exchange.book` knows the markets of
 * `exchange.trades`.
 */
function snapshotOfKey(catalog: Catalog, { schemaId, key }: ChannelEntry): RequestEntry | undefined {
  const others = catalog.channelPaths.map((path) => catalog.channel(path)!);
  return others.find(
    (other) =>
      other.schemaId === schemaId && other.key === key && !other.isPrivate && other.image !== undefined,
  )?.image;
}

/** Applies the rules that the query for the snapshot cannot. They take no option of the request, so none can lift them. */
function reasonAgainst(channel: ChannelEntry, key: string, principal: Principal): string | undefined {
  const { limits, principalId, roles } = principal;
  const lack = limits?.lackOf("read");
  if (lack !== undefined || !channel.isPrivate) return lack;
  // The gateway takes other accounts out of a snapshot's lists, but not out of events.
  const lackOfAccount = isOfOneAccount(channel) ? undefined : limits?.lackOfAccount(undefined);
  if (lackOfAccount !== undefined || channel.image !== undefined) return lackOfAccount;
  const mayListen = key === String(principalId) || (roles & Role.Operator) !== 0;
  return mayListen ? undefined : `Channel ${channel.path} ${key} is for its owner and for operators.`;
}

function isOfOneAccount({ key, image }: ChannelEntry): boolean {
  if (image === undefined) return false;
  return key === ACCOUNT_FIELD || image.replies.every(({ definition }) => ACCOUNT_FIELD in definition.fields);
}
