import { batchesOf, listChunksFrom, readChunk } from "@lockstep/cluster/backup/log-chunks";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { application } from "../../application.ts";
import { MemoryObjectStore } from "../../memory/memory-object-store.ts";
import type { Invariant } from "../../simulator/history/violation.ts";
import type { Depositor } from "../checkers/depositor.ts";
import type { SimulatedStore } from "../simulated-store.ts";
import type { AnyApi, SystemCluster } from "../system-cluster.ts";
import type { SystemNode } from "../system-node.ts";
import { damaged } from "../trouble.ts";
import { UNTRUSTED } from "./damage.ts";
import { type Claim, verify } from "./restore.ts";

export const WHOLE = "the backup has each batch once";
/** Time in which all nodes notice a missing object. */
const SURVEY_MS = 65_000;
const REPAIR_MS_MAX = 180_000;

/** What happens to a backup in quiet times, and what its operator sees of it. */
export class WatchedBackup {
  #isDisturbed = false;

  constructor(
    private readonly cluster: SystemCluster,
    private readonly store: SimulatedStore,
    private readonly depositor: Depositor,
  ) {}

  /** Takes the word of the node that reports most. */
  claim(): Claim {
    const positions = this.cluster.nodes.map(({ status }) => status?.backup?.position ?? 0);
    return { objects: this.store.copy(), position: Math.max(...positions) };
  }

  /** Sends a command, and waits until the leader reports it as backed up. */
  async catchUp(
    invariant: Invariant = "a healed group makes progress",
    timeoutMs: number = REPAIR_MS_MAX,
  ): Promise<void> {
    const { cluster, depositor } = this;
    await depositor.deposit();
    const position = depositor.deposits.at(-1)!.position!;
    const figures = () => cluster.leader?.status?.backup;
    const hasIt = await cluster.world.within(timeoutMs, () => (figures()?.position ?? 0) >= position);
    cluster.world.check(
      invariant,
      hasIt,
      () => `the backup does not reach position ${position}: ${JSON.stringify(figures())}`,
    );
  }

  /** For three seconds, the nodes write to the empty directory under the volume. */
  async unmount(): Promise<void> {
    const {
      store,
      cluster: { world },
    } = this;
    const { volume } = store;
    world.note("the backup's volume is away");
    this.#isDisturbed = true;
    world.count("volumes unmounted");
    store.volume = new MemoryObjectStore();
    for (let count = 0; count < 6; count++) await this.depositor.deposit().then(() => world.sleep(500));
    store.volume = volume;
    await world.sleep(15_000);
  }

  /** Nodes must find a missing object themselves, and other damage after a verification. */
  async damageObject(): Promise<void> {
    const { store, cluster } = this;
    const [{ objects }, { world }] = [store.volume, cluster];
    const { random } = world;
    // Most objects are log, so the kind is drawn first.
    const folder = random.pick(["log", ...new Set([...objects.keys()].map((name) => name.split("/")[0]))]);
    const name = random.pick([...objects.keys()].filter((each) => each.startsWith(folder)));
    const { kind, bytes } = damaged(objects.get(name)!.slice(), random);
    world.note(`the object ${name} ${kind}`);
    this.#isDisturbed = true;
    world.count("objects damaged");
    if (bytes === undefined) {
      objects.delete(name);
      return world.sleep(SURVEY_MS);
    }
    objects.set(name, bytes);
    let failure: string | undefined;
    const isRepaired = await world.within(REPAIR_MS_MAX, async () => {
      failure = await verify(cluster, store);
      if (failure !== undefined) await world.sleep(20_000);
      return failure === undefined;
    });
    world.check(UNTRUSTED, isRepaired, () => `${name} ${kind}, and is not repaired: ${failure}`);
  }

  /** Runs another cluster with the same id, secrets and prefix, whose log is the longer one. */
  async meetIntruder(): Promise<void> {
    const { cluster, store } = this;
    const { world } = cluster;
    await this.catchUp();
    const other = cluster.newSingleNode("the intruder", "127.0.2.1", "--init 4711");
    const args = ["--snapshot-commands", "0", "--no-history"];
    const options = (parsed: NodeOptions): NodeOptions => ({
      ...parsed,
      publicUrl: undefined,
      production: false,
    });
    other.deployment = { application, args, options, hasFiles: true };
    other.start();
    const client = new HttpClient<AnyApi>({ urls: [other.url], key: "dev" });
    const lastIndexOf = (node: SystemNode | undefined): number => node?.running?.node.node.log.lastIndex ?? 0;
    for (const end = lastIndexOf(cluster.leader) + 30; lastIndexOf(other) < end;) {
      await client.command("accounts.open-account", { ownerPrincipalId: 1 });
    }
    await other.stop();
    other.deployment = { ...other.deployment, args: [...args, ...store.args] };
    other.start();
    await world.sleep(3_000);
    other.kill();
    await this.checkChunks();
    world.count("other clusters at the prefix");
  }

  /** Checks that no batch is there twice, or is another cluster's. Log may be missing only if a node has lost its own. */
  async checkChunks(): Promise<void> {
    const { world, nodes } = this.cluster;
    const hasLostLog = nodes.some(({ isDamaged, nodeId }) => isDamaged || nodeId > nodes.length);
    const breaks = await this.#breaks();
    const wrong = breaks.find(([before, after]) => after <= before + 1 || !hasLostLog);
    world.check(WHOLE, wrong === undefined, () => `batch ${wrong![1]} does not continue batch ${wrong![0]}`);
  }

  /** True if the store has the log from the first command on, and nothing has happened to it. */
  async hasAllLog(): Promise<boolean> {
    return !this.#isDisturbed && (await this.#breaks()).length === 0;
  }

  /** Lists the indexes of neighbouring batches that are not chained. */
  async #breaks(): Promise<[before: number, after: number][]> {
    const store = this.store.direct;
    const breaks: [number, number][] = [];
    let last = { index: 0, hash: 0 };
    for (const name of await listChunksFrom(store, 1)) {
      for (const batch of batchesOf(await readChunk(store, name))) {
        if (batch.index !== last.index + 1 || batch.previousHash !== last.hash) {
          breaks.push([last.index, batch.index]);
        }
        last = batch;
      }
    }
    return breaks;
  }
}
