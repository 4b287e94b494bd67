import { PartitionsClient } from "@lockstep/domain/partitions/partitions-messages";
import { accepted, ClusterChannel } from "@lockstep/host/cluster-channel";
import type { ClusterPort } from "@lockstep/domain/contract/cluster-port";
import { application } from "./application.ts";
import { GATEWAY } from "./partition-client.ts";

const TIMEOUT_MS = 5_000;
const LOOK_AGAIN_MS = 100;
/** A partition needs some time to elect its leader, so only every so many failures are logged. */
const QUIET_LOOKS = 100;
/** Interval of copies to partitions that were down when an account was opened. */
const COPY_EVERY_MS = 5_000;

/**
 * Assets and accounts, which the first partition creates and all others copy. Any number of gateways may copy them at
 * once.
 */
export class Register {
  readonly #first: PartitionsClient;
  readonly #others: readonly PartitionsClient[];
  #timer: NodeJS.Timeout | undefined;

  constructor(partitions: readonly ClusterPort[]) {
    const { protocols } = application;
    const [first, ...others] = partitions.map(
      (port) =>
        new PartitionsClient(new ClusterChannel({ port, caller: GATEWAY, protocols, timeoutMs: TIMEOUT_MS })),
    );
    this.#first = first!;
    this.#others = others;
  }

  /** Waits until all partitions have a leader, and tells new logs their partition's number. */
  async found(): Promise<void> {
    const all = [this.#first, ...this.#others];
    const partitionCount = all.length;
    await Promise.all(
      all.map(async (client, at) => {
        for (let count = 1; ; count++) {
          const answer = await client
            .foundPartition({ partition: at + 1, partitionCount })
            .catch((error: Error) => {
              if (count % QUIET_LOOKS === 0) {
                console.error(`still waiting for partition ${at + 1}: ${error.message}`);
              }
            });
          if (answer !== undefined) return accepted(answer);
          await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS));
        }
      }),
    );
    await this.copy();
    let isFailing = false;
    const onError = (error: Error): void => {
      if (!isFailing) {
        console.error(`new assets and accounts do not reach all partitions yet: ${error.message}`);
      }
      isFailing = true;
    };
    const copy = (): void => void this.copy().then(() => (isFailing = false), onError);
    this.#timer = setInterval(copy, COPY_EVERY_MS).unref();
  }

  async copy(): Promise<void> {
    await Promise.all(this.#others.map((client) => this.#copyTo(client)));
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  async #copyTo(client: PartitionsClient): Promise<void> {
    for (;;) {
      const { nextAssetId: firstAssetId, nextAccountId: firstAccountId } = accepted(
        await client.partition({}),
      );
      const page = accepted(await this.#first.register({ firstAssetId, firstAccountId }));
      if (page.assets.length + page.accounts.length === 0) return;
      const { assets, accounts } = page;
      accepted(await client.copyRegister({ firstAssetId, firstAccountId, assets, accounts }));
    }
  }
}
