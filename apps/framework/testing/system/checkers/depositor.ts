import type { LockstepError } from "@lockstep/gateway/client";
import type { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import { access, accounts, defineFeature, type Feature } from "@lockstep/host/features";
import type { Random } from "../../drawing/random.ts";
import type { Invariant } from "../../simulator/history/violation.ts";
import type { AnyApi, SystemCluster } from "../system-cluster.ts";
import type { SystemNode } from "../system-node.ts";

/** Time in which a node repairs or fetches its history. */
const REPAIR_MS_MAX = 120_000;

/** Features of an application that has a statement. */
export const BOOKKEEPING: readonly Feature[] = [
  accounts,
  access,
  defineFeature({ name: "statements", projections: ({ statement }) => [statement] }),
];

interface Statement {
  readonly completeSinceUs?: number;
  readonly changes: readonly { readonly change: number; readonly balance?: number }[];
}

/** Makes deposits into one account, and so knows every line of its statement without trusting a node. */
export class Depositor {
  /** Oldest first. The position is known once the deposit is confirmed. */
  readonly deposits: { readonly amount: number; readonly balance: number; position?: number }[] = [];
  readonly #random: Random;
  readonly #client: HttpClient<AnyApi>;

  private constructor(
    private readonly cluster: SystemCluster,
    private readonly account: { readonly accountId: number; readonly assetId: number },
    private readonly invariant: Invariant,
  ) {
    this.#random = cluster.world.newRandom();
    this.#client = cluster.clientOf(cluster.urls);
  }

  /** @param code of a new asset @param invariant the one that a wrong statement breaks */
  static async open(cluster: SystemCluster, code: string, invariant: Invariant): Promise<Depositor> {
    const { assetId } = await cluster.operator.command("accounts.create-asset", { code, decimals: 2 });
    const { accountId } = await cluster.operator.command("accounts.open-account", { ownerPrincipalId: 1 });
    const depositor = new Depositor(cluster, { accountId, assetId }, invariant);
    await depositor.deposit();
    return depositor;
  }

  /** Steps for the time of the trouble. */
  get steps(): (() => Promise<void>)[] {
    const [random, { world, nodes }] = [this.#random, this.cluster];
    return [
      () => this.deposit().then(() => world.sleep(random.exponential(400))),
      () => this.#read(random.pick(nodes)).then(() => world.sleep(random.exponential(1_000))),
    ];
  }

  async deposit(): Promise<void> {
    const { deposits } = this;
    const amount = this.#random.between(2 ** 28, 2 ** 30);
    deposits.push({ amount, balance: amount + (deposits.at(-1)?.balance ?? 0) });
    await this.#client.command("accounts.deposit", { ...this.account, amount });
    deposits.at(-1)!.position = this.#client.lastPosition;
  }

  /** Checks that a node comes to answer with the whole statement. */
  async checkStatement(node: SystemNode): Promise<void> {
    const { world } = this.cluster;
    let obstacle: string | undefined;
    const isWhole = await world.within(
      REPAIR_MS_MAX,
      async () => (obstacle = await this.#read(node)) === undefined,
    );
    world.check(this.invariant, isWhole, () => `${node.name} has no whole statement: ${obstacle}`);
  }

  /**
   * Looks for one of the deposits in a node's time machine and its audit trail.
   *
   * @param hasAllLog false if its log may begin at a later snapshot
   */
  async checkPast({ url, name }: SystemNode, hasAllLog: boolean): Promise<void> {
    const {
      cluster,
      account: { accountId, assetId },
    } = this;
    const { position, balance } = this.#random.pick(this.deposits);
    const response = await cluster.fetch(
      `${url}/v1/past/${position}/accounts/balance?accountId=${accountId}&assetId=${assetId}`,
      60_000,
    );
    if (response.status === 404 && !hasAllLog) return;
    const answer = (await response.json()) as { free?: number };
    cluster.world.check(
      this.invariant,
      answer.free === balance,
      () => `${name} has ${JSON.stringify(answer)} at position ${position}, not ${balance}`,
    );
    if (hasAllLog) {
      const trail = await (
        await cluster.fetch(`${url}/v1/past/actions?before=${position! + 1}`, 60_000)
      ).text();
      cluster.world.check(
        this.invariant,
        trail.includes(`"position":${position},`),
        () => `the audit trail of ${name} lacks position ${position}`,
      );
    }
    cluster.world.count("past balances read");
  }

  /** Checks that an answer is right, says that it is incomplete, or is an error. @returns why it is not the whole statement */
  async #read({ url, name }: SystemNode): Promise<string | undefined> {
    const { cluster, deposits } = this;
    const confirmed = deposits.filter(({ position }) => position !== undefined).length;
    let statement: Statement;
    try {
      statement = await cluster
        .clientOf([url], 2_000)
        .query("accounts.statement", { ...this.account, pageSize: 500 });
    } catch (error) {
      return (error as LockstepError).message;
    }
    const lines = statement.changes.toReversed();
    const isWhole = !statement.completeSinceUs;
    const first = isWhole ? 0 : deposits.findIndex(({ amount }) => amount === lines[0]?.change);
    const wrong = lines.find(({ change, balance }, at) => {
      const deposit = deposits[first + at];
      return (
        change !== deposit?.amount || (balance !== deposit.balance && (isWhole || balance !== undefined))
      );
    });
    const { world } = cluster;
    world.check(
      this.invariant,
      wrong === undefined,
      () => `the statement of ${name} has the line ${JSON.stringify(wrong)}`,
    );
    if (!isWhole) return "it lacks the beginning";
    world.check(
      this.invariant,
      lines.length >= confirmed,
      () => `the statement of ${name} has ${lines.length} of ${confirmed} deposits`,
    );
    world.count("statements read");
    return undefined;
  }
}
