import { join } from "node:path";
import { HistoryWriter } from "../../checkers/history-file.ts";
import type { Random } from "../../drawing/random.ts";
import { checkHistoryFile, describeReport } from "../../simulator/check-file.ts";
import type { Cluster } from "../cluster.ts";
import { productLoads } from "../tortured-products.ts";
import type { UndoList } from "../undo-list.ts";
import { Customer } from "./customer.ts";
import { DepositEvents, DepositLedger } from "../../processes/deposit-ledger.ts";
import { ACCOUNT, ASSET } from "./people.ts";
import { SavingsScript } from "./savings.ts";
import type { Script } from "./script.ts";
import { setUp } from "./setup.ts";
import { Tally } from "./tally.ts";
import { Watchers } from "./watchers.ts";

const CUSTOMERS_OF_PRODUCT = 3;
const CUSTOMERS_OF_ACCOUNT = 2;
/** Customers have the random streams from 1. */
const WATCHERS_STREAM = 0;

/** All clients of a run: a ledger of deposits, customers of each service whose history is recorded, and watchers. */
export class Load {
  readonly tally: Tally = new Tally();
  private readonly ledger: DepositLedger;
  /** Subscribes from the beginning, at any node that accepts it. */
  private readonly witness: DepositEvents;
  private readonly historyPath: string;
  private readonly history: HistoryWriter;
  private readonly customers: Pick<
    Customer<never, never>,
    "start" | "stop" | "complaint" | "acknowledgedMs"
  >[] = [];

  private constructor(
    private readonly cluster: Cluster,
    private readonly random: Random,
    readonly watchers: Watchers,
  ) {
    this.ledger = new DepositLedger(
      cluster.connect(1),
      { accountId: ACCOUNT.counted, assetId: ASSET.quote },
      { timeoutMs: 3_000, sendEveryMs: 10, tally: this.tally },
    );
    this.witness = new DepositEvents(cluster.connect(2), ACCOUNT.counted);
    const ofProducts = productLoads.map(({ newScript }) => newScript());
    const savings = ACCOUNT.savers.map((accountId) => new SavingsScript(accountId));
    const scripts = [...ofProducts, ...savings];
    this.historyPath = join(cluster.data, "history.jsonl");
    this.history = new HistoryWriter(this.historyPath, {
      isLogKnown: false,
      objects: Object.fromEntries(scripts.map(({ object, model }) => [object, model])),
    });
    for (const script of ofProducts) this.addCustomers(CUSTOMERS_OF_PRODUCT, script);
    for (const script of savings) this.addCustomers(CUSTOMERS_OF_ACCOUNT, script);
  }

  /** Creates the data that the customers need. */
  static async open(cluster: Cluster, random: Random, undo: UndoList): Promise<Load> {
    const client = cluster.connect(1);
    await setUp(client, productLoads);
    cluster.disconnect(client);
    return new Load(cluster, random, await Watchers.open(cluster, random.stream(WATCHERS_STREAM), undo));
  }

  start(): void {
    this.tally.begin();
    this.ledger.startSending();
    this.watchers.start();
    for (const customer of this.customers) customer.start();
  }

  /** Waits until every client has an answer. */
  async stop(): Promise<void> {
    this.tally.end();
    await Promise.all([
      this.ledger.stopSending(),
      this.watchers.stop(),
      ...this.customers.map((customer) => customer.stop()),
    ]);
    this.history.close();
  }

  /** Counts clients without an acknowledged command since then. @param sinceMs monotonic */
  silentSince(sinceMs: number): number {
    return [this.ledger, ...this.customers].filter((one) => one.acknowledgedMs < sinceMs).length;
  }

  /** Lists wrong answers to clients. @param nodeIds running nodes that have applied everything */
  async problems(nodeIds: readonly number[]): Promise<string[]> {
    const problems = await this.watchers.problems();
    for (const nodeId of nodeIds) {
      const reader = this.cluster.connect(nodeId, { readEndpoints: [this.cluster.addressOf(nodeId)] });
      const events = await this.ledger.recount(reader);
      this.cluster.disconnect(reader);
      if (!events.hasGap) problems.push(...this.ledger.compare(events, `node ${nodeId}`));
    }
    await this.ledger.complete(this.witness);
    if (!this.witness.hasGap) {
      problems.push(...this.ledger.compare(this.witness, "a subscriber from the beginning"));
    }
    for (const { complaint } of this.customers) {
      if (complaint !== undefined) problems.push(complaint.stack ?? complaint.message);
    }
    const report = checkHistoryFile(this.historyPath);
    if (report.verdict !== "linearizable") problems.push(describeReport(report));
    return problems;
  }

  private addCustomers<Input, Output>(count: number, script: Script<Input, Output>): void {
    for (let nth = 0; nth < count; nth++) {
      const id = this.customers.length + 1;
      const { members } = this.cluster;
      const client = this.cluster.connect(members[id % members.length]!);
      const random = this.random.stream(id);
      this.customers.push(new Customer(id, client, script, this.history, this.tally, random));
    }
  }
}
