import type { Principal } from "@lockstep/gateway/access/authenticator";
import { type Asset, writeAmount } from "@lockstep/gateway/client";
import { Broadcast, type BroadcastState } from "@lockstep/gateway/feed/broadcast";
import {
  decimalSchema,
  type FeedChannel,
  type FeedSetup,
  type Fields,
  type MessageShape,
  messageText,
  type StreamAddress,
  TIME_SCHEMA,
} from "@lockstep/gateway/feed/feed";
import { assetUnit } from "../../node/notation/asset-unit.ts";
import type { UnitSource } from "../../node/notation/unit.ts";
import { type Balance, BalanceWatch } from "./balance-watch.ts";

const PROPERTIES: MessageShape["properties"] = {
  timeUs: TIME_SCHEMA,
  position: {
    type: "integer",
    description: "the balances include every command up to this position, as replies have it",
  },
  balances: {
    type: "array",
    items: {
      type: "object",
      properties: {
        asset: { type: "string", description: "code, such as USD" },
        assetId: { type: "integer" },
        free: decimalSchema("amount that the account may spend"),
        held: decimalSchema("amount held for orders, holds and withdrawals"),
      },
      required: ["asset", "assetId", "free", "held"],
    },
  },
};

/** The feed's channel `balances`. */
export function balancesChannel(setup: FeedSetup): FeedChannel {
  const assets = assetUnit.open(setup.cluster);
  return {
    name: "balances",
    doc: "Balances of an account after each change. Changes in quick succession come as one update.",
    subject: "accountId",
    messages: () => ({
      snapshot: {
        doc: "All balances. It replaces what you have; other assets have none.",
        properties: PROPERTIES,
      },
      update: { doc: "The balances that have changed.", properties: PROPERTIES },
    }),
    async open({ key, principal }) {
      const address = { channel: "balances", accountId: Number(key) };
      await setup.cluster.query(principal, "accounts.balances", { accountId: address.accountId });
      const open = (broadcast: Broadcast): BroadcastState =>
        new BalancesState(setup, assets, principal!, address, broadcast);
      // Each subscriber queries with its own rights, so none shares a broadcast.
      return { address, start: (reader) => new Broadcast(open).join(reader) };
    },
  };
}

class BalancesState implements BroadcastState {
  readonly #watch: BalanceWatch;
  /** Assets of the account. They are kept, because one that is retired has a last update. */
  readonly #assets = new Map<number, Asset>();
  readonly #rows = new Map<number, Fields>();
  #asOf: Fields | undefined;
  #isClosed = false;

  constructor(
    private readonly setup: FeedSetup,
    private readonly assets: UnitSource<Asset>,
    principal: Principal,
    private readonly address: StreamAddress & { readonly accountId: number },
    private readonly broadcast: Broadcast,
  ) {
    this.#watch = new BalanceWatch(setup, principal, address.accountId, {
      onBalances: (changed, position, isFirst) => this.#tell(changed, position, isFirst),
      onFailed: (problem) => broadcast.fail(problem),
    });
  }

  snapshotText(): string | undefined {
    return (
      this.#asOf &&
      messageText("snapshot", this.address, { ...this.#asOf, balances: [...this.#rows.values()] })
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#watch.close();
  }

  async #tell(changed: readonly Balance[], position: number, isFirst: boolean): Promise<void> {
    const timeUs = this.setup.cluster.port.status().clusterTimeUs;
    for (const { assetId } of changed) {
      if (this.#assets.has(assetId)) continue;
      // An asset's code and decimals never change, so only one that the cached list lacks needs a query.
      const listed = (await this.assets.list()).withId(assetId);
      this.#assets.set(assetId, listed ?? (await this.assets.named(assetId, "local")));
    }
    if (this.#isClosed) return;
    const balances = changed.map(({ assetId, free, held }) => {
      const asset = this.#assets.get(assetId)!;
      return { asset: asset.code, assetId, free: writeAmount(asset, free), held: writeAmount(asset, held) };
    });
    for (const row of balances) this.#rows.set(row.assetId, row);
    this.#asOf = { timeUs, position };
    if (isFirst) this.broadcast.restart();
    else this.broadcast.update(messageText("update", this.address, { ...this.#asOf, balances }));
  }
}
