import { setTimeout as sleep } from "node:timers/promises";
import type { NodeAddress } from "@lockstep/cluster/client/admin-messages";
import { defaultStartCommand } from "@lockstep/host/node/options/command-lines";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";

/** No gateway answers, or none that can say which cluster it belongs to. */
export class NoGatewayError extends Error {
  override readonly name = "NoGatewayError";
  readonly code = "UNREACHABLE";
}

/** A gateway that answers, with the identity of its cluster. */
export interface FoundGateway {
  readonly origin: string;
  /** Absent while the node knows no leader or is about to stop. */
  readonly cluster?: ClusterIdentity;
}

/** Longest wait for any answer. */
const ANSWER_MS_MAX = 10_000;
/** Silence after which a gateway is asked again, because the first connection may be lost. */
const AGAIN_MS = 3_000;
/** Extra wait for a node that is ready, after the first answer came from one that is not. */
const READY_MS_MAX = 1_500;

/**
 * Asks all gateways at once: one that hangs costs no time while another one answers.
 *
 * @returns the first that is ready, or the first at all when none is
 * @throws NoGatewayError
 */
export async function findGateway(origins: readonly string[]): Promise<FoundGateway> {
  const hangUp = new AbortController();
  const timeout = setTimeout(() => hangUp.abort(new Error("silent")), ANSWER_MS_MAX);
  const { signal } = hangUp;
  const probes = origins.map((origin) =>
    Promise.race([
      probe(origin, signal),
      sleep(AGAIN_MS, origin, { signal }).then(() => probe(origin, signal)),
    ]),
  );
  // If none is ready, the first that answers is used. If none answers, the error below names each.
  const ready = Promise.any(probes.map(readyOne)).catch(() => undefined);
  try {
    const first = await Promise.any(probes);
    return (await Promise.race([ready, sleep(READY_MS_MAX, undefined, { ref: false })])) ?? first;
  } catch (error) {
    const silent = (error as AggregateError).errors as SilentGateway[];
    throw new NoGatewayError(
      `no gateway answers at ${silenceText(silent)}; is the node running? ${defaultStartCommand}`,
    );
  } finally {
    clearTimeout(timeout);
    hangUp.abort();
  }
}

async function readyOne(answer: Promise<FoundGateway>): Promise<FoundGateway> {
  const gateway = await answer;
  if (gateway.cluster === undefined) throw new Error(`${gateway.origin} is not ready`);
  return gateway;
}

/** No answer came from the address, or one that is not from a gateway. */
class SilentGateway extends Error {
  override readonly name = "SilentGateway";
  readonly origin: string;
  readonly reason: string;

  constructor(origin: string, reason: string, cause?: unknown) {
    super(`${origin} (${reason})`, { cause });
    this.origin = origin;
    this.reason = reason;
  }
}

/** Lists all addresses; a reason that several share is printed once, after them. */
function silenceText(silent: readonly SilentGateway[]): string {
  const reasons = [...new Set(silent.map(({ reason }) => reason))];
  return reasons
    .map((reason) => {
      const origins = silent.filter((each) => each.reason === reason).map(({ origin }) => origin);
      return `${origins.join(", ")} (${reason})`;
    })
    .join(", ");
}

/** @throws SilentGateway */
async function probe(origin: string, signal: AbortSignal): Promise<FoundGateway> {
  let answer: Partial<ClusterIdentity> & { readonly status?: unknown };
  try {
    const response = await outgoingFetch(`${origin}/readyz`, { signal });
    answer = (await response.json()) as typeof answer;
  } catch (error) {
    throw new SilentGateway(origin, reasonOf(error), error);
  }
  if (answer.status === undefined) throw new SilentGateway(origin, "it is not a Lockstep gateway");
  const { clusterId, members } = answer;
  // Through a proxy, a node in production leaves out the addresses.
  return clusterId === undefined || members?.[0]?.clientAddress === undefined
    ? { origin }
    : { origin, cluster: { clusterId, members } };
}

/**
 * Extracts the reason from the cause, because `fetch` only says that it failed. The address is omitted: the message has
 * it already.
 */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error instanceof SyntaxError) return "it is not a Lockstep gateway";
  const { message } = error.cause instanceof Error ? error.cause : error;
  return message.replace(/^(connect E\w+) \S+$/, "$1");
}

/** Identity of a cluster, as each member knows it. */
export interface ClusterIdentity {
  readonly clusterId: number;
  readonly members: readonly NodeAddress[];
}

/**
 * True if both have a member in common. The id alone is not enough: many clusters have the number 1, and members can
 * change.
 */
export function isSameCluster(one: ClusterIdentity, other: ClusterIdentity): boolean {
  const theirs = nativeAddressesOf(other);
  return one.clusterId === other.clusterId && nativeAddressesOf(one).some((each) => theirs.includes(each));
}

/** Addresses of all members' native ports, `host:port`. */
export function nativeAddressesOf({ members }: ClusterIdentity): string[] {
  return members.map(({ clientAddress }) => clientAddress);
}

/** URLs of the members' gateways, `http://host:port`, as far as they are known. */
export function gatewaysOf({ members }: ClusterIdentity): string[] {
  return members.flatMap(({ gatewayUrl }) => gatewayUrl ?? []);
}
