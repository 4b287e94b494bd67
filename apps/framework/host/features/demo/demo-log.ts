import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import { type Application, hasKeys } from "../../application.ts";
import { accepted, ClusterRequestError } from "../../cluster-channel.ts";
import { holdsDemoData } from "./legacy/unmarked-demo.ts";
import type { Origin } from "../../node/files/origin-note.ts";

/** What a log records of its origin. The ledger has the mark, because only money makes a demo dangerous. */
export class DemoLog {
  readonly #accounts: AccountsClient;
  // @before accounts 9
  readonly #channel: ClientChannel;

  constructor(
    private readonly application: Application,
    channel: ClientChannel,
  ) {
    // @before accounts 9
    this.#channel = channel;
    this.#accounts = new AccountsClient(channel);
  }

  /** @returns undefined while the log could still become a demo @throws ClusterRequestError */
  async origin(): Promise<Origin | undefined> {
    const state = await this.#accounts.demo({});
    // @before accounts 9
    if (state.template === "Rejected" || !state.isDemo) {
      if (hasKeys(this.application) && (await holdsDemoData(this.#channel))) return "demo";
      if (state.template === "Rejected") {
        return accepted(await this.#accounts.assets({})).assets.length === 0 ? undefined : "real";
      }
    }
    const { isDemo, isEmpty } = accepted(state);
    if (isDemo) return "demo";
    return isEmpty ? undefined : "real";
  }

  /** Marks a log whose origin is open. @returns false if it has become a real one meanwhile */
  async begin(): Promise<boolean> {
    try {
      return (await this.#accounts.beginDemo({})).template !== "Rejected";
    } catch (error) {
      // An earlier version of the accounts is active, which has no mark. The demo's data then identifies the log.
      // @before accounts 9
      if (error instanceof ClusterRequestError && error.code === "Invalid") return true;
      throw error;
    }
  }
}
