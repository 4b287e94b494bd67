import { ID_PAGE_ROWS } from "@lockstep/domain/contract/values/id-pages";
import type { Principal } from "@lockstep/gateway/access/authenticator";
import type { accounts } from "@lockstep/gateway/client";
import { allBalances } from "@lockstep/gateway/client/units/all-rows";
import type { FeedSetup } from "@lockstep/gateway/feed/feed";
import { Refresher } from "@lockstep/gateway/feed/refresher";
import type { ProblemBody } from "@lockstep/gateway/problem";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";

export type Balance = accounts.BalanceList["balances"][number];

export interface BalanceListener {
  /**
   * Gets all balances at first, and then those that have changed. If it throws, it gets them again.
   *
   * @param position of the state that has them
   */
  onBalances(changed: readonly Balance[], position: number, isFirst: boolean): Promise<void>;
  onFailed(problem: ProblemBody): void;
}

const PAUSE_MS = 5;
const SWEEP_MS_MIN = 100;
/** Most queries a second that a gateway spends on changes without an event. */
const SWEEPS_PER_SECOND_MAX = 1_000;

/** Number of watched accounts of each gateway. */
const counts = new WeakMap<GatewayCluster, number>();

/**
 * Reports each change of an account's balances, by querying them.
 *
 * The ledger publishes nothing, so that accounts without a subscriber cost nothing. Any event of the account triggers a query
 * at once. Money also moves without one, as a fee does, so the query is repeated at intervals while the log advances.
 */
export class BalanceWatch {
  readonly #cluster: GatewayCluster;
  readonly #refresher: Refresher;
  #sweep: NodeJS.Timeout | undefined;
  #known: ReadonlyMap<number, Balance> | undefined;
  /** Position of the last answer. */
  #position = 0;

  constructor(
    setup: FeedSetup,
    private readonly principal: Principal,
    private readonly accountId: number,
    private readonly listener: BalanceListener,
  ) {
    const { cluster } = setup;
    const { catalog } = cluster;
    this.#cluster = cluster;
    this.#refresher = new Refresher(setup, {
      channels: catalog.channelPaths
        .map((path) => catalog.channel(path)!)
        .filter(({ key }) => key === "accountId"),
      key: String(accountId),
      pauseMs: PAUSE_MS,
      refresh: (read) => this.#refresh(read),
      onFailed: (problem) => listener.onFailed(problem),
    });
    counts.set(cluster, (counts.get(cluster) ?? 0) + 1);
    this.#planSweep();
  }

  close(): void {
    if (this.#sweep === undefined) return;
    clearTimeout(this.#sweep);
    this.#sweep = undefined;
    counts.set(this.#cluster, counts.get(this.#cluster)! - 1);
    this.#refresher.close();
  }

  #planSweep(): void {
    const { port } = this.#cluster;
    const sweep = (): void => {
      // The status of several partitions has the position of only one.
      if (port.logsOf !== undefined || port.status().appliedPosition !== this.#position) {
        this.#refresher.wake();
      }
      this.#planSweep();
    };
    const intervalMs = Math.max(SWEEP_MS_MIN, (1_000 * counts.get(this.#cluster)!) / SWEEPS_PER_SECOND_MAX);
    const pageCount = 1 + Math.floor((this.#known?.size ?? 0) / ID_PAGE_ROWS);
    this.#sweep = setTimeout(sweep, pageCount * intervalMs).unref();
  }

  async #refresh(read: ReadOptions): Promise<void> {
    const { accountId, principal } = this;
    let position = 0;
    const balances = await allBalances(async (page) => {
      const reply = await this.#cluster.query(principal, "accounts.balances", { accountId, ...page }, read);
      position = reply.position;
      return reply.body as unknown as accounts.BalanceList;
    });
    if (this.#refresher.isClosed) return;
    const [before, now] = [this.#known, new Map(balances.map((balance) => [balance.assetId, balance]))];
    const changed = before === undefined ? balances : changesBetween(before, now);
    if (before === undefined || changed.length > 0) {
      await this.listener.onBalances(changed, position, before === undefined);
    }
    this.#known = now;
    this.#position = position;
  }
}

/** An asset that a list lacks has a balance of 0. */
function changesBetween(before: ReadonlyMap<number, Balance>, now: ReadonlyMap<number, Balance>): Balance[] {
  return [...new Set([...before.keys(), ...now.keys()])].flatMap((assetId) => {
    const none = { assetId, free: 0, held: 0 };
    const [earlier, later] = [before.get(assetId) ?? none, now.get(assetId) ?? none];
    return earlier.free === later.free && earlier.held === later.held ? [] : [later];
  });
}
