import type { LockstepClient } from "@lockstep/trading/client";

/** Time in which a gateway finds another node, or the client another gateway after its own has died. */
const GRACE_US = 5_000_000;

/** Lets the exchange cancel an account's orders when a session's connection ends, even if its gateway dies. */
export class CancelOnDisconnect {
  readonly #client: LockstepClient;
  readonly #accountId: number;

  private constructor(client: LockstepClient, accountId: number) {
    this.#client = client;
    this.#accountId = accountId;
  }

  /** The exchange watches the gateway's connection to a node, and the client library registers each new one. */
  static async begin(client: LockstepClient, accountId: number): Promise<CancelOnDisconnect> {
    const watch = new CancelOnDisconnect(client, accountId);
    await watch.#set(true, GRACE_US);
    return watch;
  }

  /** Makes the end of the gateway's connection cancel the orders at once, or not at all if the client is still there. */
  end(isContinued: boolean): Promise<void> {
    return this.#set(!isContinued, 0);
  }

  async #set(isWanted: boolean, graceUs: number): Promise<void> {
    await this.#client.command("exchange.cancel-on-disconnect", {
      accountId: this.#accountId,
      isWanted,
      graceUs,
    });
  }
}
