import type { GatewayLimits } from "../limits.ts";
import { Problem } from "../problem.ts";

/** Counts the requests of one connection that have no answer yet. Hot path. */
export class InFlightCount {
  readonly #limits: Pick<GatewayLimits, "clientRequestsInFlightMax">;
  #count = 0;

  constructor(limits: Pick<GatewayLimits, "clientRequestsInFlightMax">) {
    this.#limits = limits;
  }

  get count(): number {
    return this.#count;
  }

  add(change: 1 | -1): void {
    this.#count += change;
  }

  hasRoomFor(count: number): boolean {
    return this.#count + count <= this.#limits.clientRequestsInFlightMax;
  }

  /** Makes the error for a request that has no room. */
  tooMany(): Problem {
    return new Problem(
      "TOO_MANY_REQUESTS_IN_FLIGHT",
      `Wait for replies: ${this.#count} requests are in flight. Nothing was applied.`,
    );
  }
}
