import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { LeaderState } from "@lockstep/gateway/cluster-port";
import type { Consistency, Fields } from "@lockstep/gateway/http/field-forms";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import type { Awaitable } from "@lockstep/gateway/requests/awaitable";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { SharedLoads } from "./shared-loads.ts";

// A cached symbol cannot be trusted until an event reports its delisting: a follower that lags would use the old market, and
// every gateway would have to read all of the exchange's events.

interface CachedReply {
  readonly query: DataView;
  readonly bytes: Buffer;
  /** The same object while the bytes are the same, so that callers can keep what they derive from it. */
  readonly body: Fields | undefined;
  position: number;
}

const REPLIES_MAX = 2_000;

/**
 * A public query about one id, whose reply reflects every command that was answered before the call.
 *
 * The leader has applied whatever it has answered, so its gateway reads the state directly, once per id and position. A
 * follower may lag by any amount: it sends a linearizable query, once per id and turn.
 *
 * A leader that was replaced and does not know it yet may still read a removed id. The service then rejects that id.
 */
export class CurrentQuery {
  readonly #cluster: GatewayCluster;
  readonly #path: string;
  readonly #fieldsOf: (id: number) => Fields;
  /** Last replies of the leader's state. */
  readonly #replies = new Map<number, CachedReply>();
  readonly #loads: Readonly<Record<Consistency, SharedLoads<number, Fields | undefined>>> = {
    local: new SharedLoads(),
    linearizable: new SharedLoads(),
  };

  constructor(cluster: GatewayCluster, path: string, fieldsOf: (id: number) => Fields) {
    this.#cluster = cluster;
    this.#path = path;
    this.#fieldsOf = fieldsOf;
  }

  /**
   * @param wanted `local` for a request that accepts a stale answer itself
   * @returns undefined if the service rejects the query
   */
  reply(id: number, wanted: Consistency): Awaitable<Fields | undefined> {
    const state = this.#cluster.leaderState?.();
    if (state !== undefined) return this.#read(state, id);
    const { role } = this.#cluster.port.status();
    // A gateway process has no direct access, but its local queries reach its leading node.
    const isAtLeader = role === "leader" && this.#cluster.leaderState === undefined;
    const consistency = isAtLeader ? "local" : wanted;
    return this.#loads[consistency].get(id, () => this.#load(id, consistency));
  }

  #read(state: LeaderState, id: number): Fields | undefined {
    let cached = this.#replies.get(id);
    if (cached?.position === state.appliedPosition) return cached.body;
    const { catalog } = this.#cluster;
    const query =
      cached?.query ??
      viewOf(new Uint8Array(catalog.request("query", this.#path).encode(this.#fieldsOf(id))));
    const bytes = state.query(query, 0, query.byteLength, ANONYMOUS.principalId, ANONYMOUS.roles);
    if (cached?.bytes.equals(bytes) !== true) {
      const answer = catalog.answer(bytes);
      cached = {
        query,
        bytes: Buffer.from(bytes),
        body: answer.kind === "reply" ? answer.body : undefined,
        position: 0,
      };
      if (this.#replies.size >= REPLIES_MAX) this.#replies.clear();
      this.#replies.set(id, cached);
    }
    cached.position = state.appliedPosition;
    return cached.body;
  }

  async #load(id: number, consistency: Consistency): Promise<Fields | undefined> {
    try {
      return (await this.#cluster.query(ANONYMOUS, this.#path, this.#fieldsOf(id), { consistency })).body;
    } catch (error) {
      if (error instanceof RejectedError) return undefined;
      // The active version lacks one of the fields.
      if (error instanceof Problem && error.code === "INVALID_MESSAGE") return undefined;
      throw error;
    }
  }
}
