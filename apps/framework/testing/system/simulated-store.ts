import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { EncryptedStore } from "@lockstep/cluster/backup/encrypted-store";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import { ThreadedStore } from "@lockstep/host/features/backup/threaded-store";
import type { Random } from "../drawing/random.ts";
import { MemoryObjectStore } from "../memory/memory-object-store.ts";
import { current } from "./runtime/event-loop.ts";
import type { Fault } from "./trouble.ts";
import type { World } from "./world.ts";

const KEY = "0123456789abcdef".repeat(4);
const TIMEOUT_US = 2_000_000;

export type Objects = ReadonlyMap<string, Uint8Array>;

export const keyFileOf = ({ directory }: World): string => join(directory, "backup.key");

type Condition = "good" | "down" | "loses answers" | "slow";

/** The store of all nodes' backups, in place of their thread and S3. A request may take effect after its sender has given up, or died. */
export class SimulatedStore {
  static readonly open = (world: World): SimulatedStore => new SimulatedStore(world);

  /** The encrypted objects. */
  volume: MemoryObjectStore = new MemoryObjectStore();
  /** Options of the nodes. */
  readonly args: readonly string[];
  readonly faults: Readonly<Record<string, Fault>> = {
    "outages of the store": this.#fault("down"),
    "answers of the store lost": this.#fault("loses answers"),
    "requests to the store late": this.#fault("slow"),
  };
  #trouble: { readonly condition: Condition; readonly host?: string | undefined } = { condition: "good" };
  readonly #random: Random;

  constructor(private readonly world: World) {
    this.#random = world.newRandom();
    const keyFile = keyFileOf(world);
    writeFileSync(keyFile, KEY);
    this.args = ["--backup", "s3://simulated", "--backup-key-file", keyFile];
    Object.assign(ThreadedStore.prototype, { open: async () => {}, call: this.#call.bind(this) });
  }

  /** Reads and writes at once, without faults. */
  get direct(): ObjectStore {
    return new EncryptedStore(this.volume, KEY);
  }

  /** Returns what would be left if all nodes were lost at this instant. */
  copy(): Objects {
    return new Map(this.volume.objects);
  }

  /** @param host the only one that meets this condition */
  become(condition: Condition, host?: string): void {
    this.#trouble = { condition, host };
  }

  #call(method: keyof ObjectStore, given: readonly unknown[]): Promise<unknown> {
    // The thread encrypts the bytes before it sends them, so a late request has those of its call.
    const args = given.map((each) => (each instanceof Uint8Array ? new Uint8Array(each) : each));
    const caller = current!;
    const { host = caller.host } = this.#trouble;
    const condition = host === caller.host ? this.#trouble.condition : "good";
    // Most reads succeed, so that a node gets as far as its next write.
    const isHit = this.#random.chance(["get", "has", "list"].includes(method) ? 0.05 : 0.35);
    const delayUs = 1_000 + this.#random.below(condition === "slow" && isHit ? 5 * TIMEOUT_US : 50_000);
    this.world.count("requests to the store");
    return new Promise((resolve, reject) => {
      caller.post(condition === "down" ? delayUs : TIMEOUT_US, () =>
        reject(new Error("the store does not answer")),
      );
      if (condition === "down") return;
      this.world.outside.post(delayUs, () => {
        const outcome = (this.direct[method] as (...all: readonly unknown[]) => Promise<unknown>)(...args);
        outcome.catch(() => {}); // The caller gets the error later, unless the answer is lost.
        if (!(condition === "loses answers" && isHit)) caller.post(1_000, () => resolve(outcome));
      });
    });
  }

  #fault(condition: Condition): Fault {
    return async ({ leader, world }, random) => {
      this.become(condition, random.chance(0.3) ? leader?.host : undefined);
      await world.sleep(random.pick([1_500, 4_000, 12_000]));
      this.become("good");
    };
  }
}
