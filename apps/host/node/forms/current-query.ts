import type { LeaderState } from "@lockstep/gateway/cluster-port";
import type { Consistency, Fields } from "@lockstep/gateway/http/field-forms";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import type { Awaitable } from "@lockstep/gateway/requests/awaitable";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { SharedLoads } from "./shared-loads.ts";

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
  /** Replies of the leader's state at `#position`. */
  readonly #replies = new Map<number, Fields | undefined>();
  #position = 0;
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
    if (state.appliedPosition !== this.#position) {
      this.#position = state.appliedPosition;
      this.#replies.clear();
    }
    if (!this.#replies.has(id)) {
      const { catalog } = this.#cluster;
      const query = catalog.request("query", this.#path).encode(this.#fieldsOf(id));
      const view = new DataView(query.buffer, query.byteOffset, query.length);
      const answer = catalog.answer(
        state.query(view, 0, query.length, ANONYMOUS.principalId, ANONYMOUS.roles),
      );
      this.#replies.set(id, answer.kind === "reply" ? answer.body : undefined);
    }
    return this.#replies.get(id);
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
