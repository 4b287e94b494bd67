import { rmSync } from "node:fs";
import { join } from "node:path";
import type { NodeStatus } from "@lockstep/cluster/client/admin-messages";
import { LogCorruptError } from "@lockstep/cluster/log/log-errors";
import { type Application, fingerprintsOf, versionOf } from "@lockstep/host/application";
import { type ApplicationNode, type NodeParts, startApplicationNode } from "@lockstep/host/application-node";
import { takeSecrets } from "@lockstep/host/node/files/key-file";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { parseOptions } from "@lockstep/host/node/options/option-parser";
import { noFaultCounts } from "../simulator/faults/cluster-faults.ts";
import { SimulatedDisk } from "../simulator/world/simulated-disk.ts";
import { SimulatedSnapshotDisk } from "../simulator/world/simulated-snapshots.ts";
import type { VirtualProcess } from "./runtime/event-loop.ts";
import type { World } from "./world.ts";

/** Less than the command line allows: 32 batches, so that a short run trims its log. */
const SEGMENT_MIB = 0.125;

export interface SystemNodeOptions {
  readonly name: string;
  readonly nodeId: number;
  readonly host: string;
  /** Directory with the secrets that all nodes share. */
  readonly secrets: string;
  /** Command line, without `--data`. */
  readonly args: () => readonly string[];
}

/** What an operator deploys: an application and further arguments. */
export interface Deployment {
  readonly application: Application;
  readonly args?: readonly string[];
  /** True to keep the log, the snapshots and a history in files, as tools and threads need them. That takes more CPU time. */
  readonly hasFiles?: boolean;
  /** Limits of the cluster's own tables. */
  readonly limits?: NodeParts["machineLimits"];
  /** Changes the parsed options, for those that no command line has. */
  readonly options?: (parsed: NodeOptions) => NodeOptions;
}

/**
 * A machine that runs the application as `npm start` does, in a real directory. Unless it `hasFiles`, its log and snapshots
 * are on the engine simulator's disk, and it keeps no history.
 */
export class SystemNode {
  readonly nodeId: number;
  readonly name: string;
  readonly host: string;
  readonly url: string;
  /** The value of `--data`. */
  readonly data: string;
  /** Lines of its log at `warn` and above, over all its runs. */
  readonly said: string[] = [];
  process: VirtualProcess | undefined;
  /** Undefined until its start is complete. Checkers judge by what users see, and not by this. */
  running: ApplicationNode | undefined;
  /** Error with which it refused its last start. */
  refusal: Error | undefined;
  /** True if its files were damaged, so that it may refuse to start or to serve. */
  isDamaged = false;
  /** True once it is being removed from its cluster. It is not started again. */
  isRetired = false;
  /** Name of its installed build. Under a new one, a node replays its log and compares the replies. */
  commit = "simulated";
  readonly #disk: SimulatedDisk;

  constructor(
    private readonly world: World,
    private readonly options: SystemNodeOptions,
    public deployment: Deployment,
  ) {
    ({ nodeId: this.nodeId, name: this.name, host: this.host } = options);
    this.url = `http://${this.host}:8080`;
    this.data = join(world.directory, this.host);
    takeSecrets(options.secrets, this.data);
    const shared = { isHealed: () => false, mutant: undefined, counts: noFaultCounts() };
    const conditions = { policy: undefined, writeMeanMs: 50, rotRate: 0, pieceBytes: 0 };
    this.#disk = new SimulatedDisk(
      this.nodeId,
      { ...shared, writeDelayMeanUs: 500, deathInWriteRate: 0, onAppend: () => {}, onDeath: () => {} },
      world.newRandom(),
      new SimulatedSnapshotDisk({ ...shared, conditions, random: world.newRandom() }),
    );
  }

  /** The node's own directory, which has its keyring. */
  get directory(): string {
    return join(this.data, `node-${this.nodeId}`);
  }

  /** What it reports at this instant; undefined unless it runs. */
  get status(): NodeStatus | undefined {
    return this.running?.node.status();
  }

  /** Starts its process, unless it has one. */
  start(): void {
    if (this.process !== undefined || this.isRetired) return;
    const { world, name } = this;
    const process = (this.process = world.newProcess(name, this.host));
    const { onExit } = process;
    process.onExit = (cause): void => {
      // A node that cannot read its log ends on purpose, and repairs it at its next start.
      if (!this.isDamaged || !(cause instanceof LogCorruptError)) return onExit(cause);
      this.kill();
      world.outside.post(0, () => void this.#restartAfterDamage());
    };
    this.refusal = undefined;
    world.note(`${name} starts`);
    world.count("starts of nodes");
    world
      .runIn(process, () => this.#begin(process))
      .then(
        (running) => {
          if (this.process === process) this.running = running;
        },
        (error: unknown) => {
          if (this.process === process) this.#refuse(error as Error);
        },
      );
  }

  /** Ends its process at once. Writes that were not synced may be lost. */
  kill(): void {
    const { process } = this;
    if (process === undefined) return;
    this.world.note(`${this.name} ends`);
    process.kill();
    this.process = this.running = undefined;
  }

  /** Stops it as SIGTERM does. */
  async stop(): Promise<void> {
    const { process, running, world } = this;
    if (process === undefined || running === undefined || process.isPaused) return this.kill();
    let hasStopped = false;
    void world.runIn(process, () => running.stop()).then(() => (hasStopped = true));
    const hasEnded = await world.within(60_000, () => hasStopped || process.isDead);
    world.check("a healed group makes progress", hasEnded, () => `${this.name} does not stop`);
    if (this.process === process) this.kill();
  }

  /** Gives it an empty disk with the cluster's secrets, as the manual advises for a node that cannot start. */
  replaceDisk(): void {
    this.kill();
    this.world.note(`${this.name} gets an empty disk`);
    this.#disk.wipe();
    rmSync(this.data, { recursive: true });
    takeSecrets(this.options.secrets, this.data);
  }

  async #begin(process: VirtualProcess): Promise<ApplicationNode> {
    const {
      application,
      args = [],
      hasFiles,
      options: change = (same: NodeOptions) => same,
    } = this.deployment;
    const argv = ["node", "main.js", ...this.options.args(), "--data", this.data, ...args];
    if (!hasFiles) argv.push("--no-history");
    const options = change({
      ...(parseOptions(application, argv).options as NodeOptions),
      segmentMib: SEGMENT_MIB,
    });
    const disk = this.#disk;
    const version = versionOf(application);
    const inMemory: NodeParts = {
      openLog: (listener) => {
        disk.assess(options.cluster);
        process.resources.add(() => disk.crash());
        return disk.open(options.cluster, listener, process);
      },
      openSnapshots: (makeMachine, listener) => disk.snapshots.open(process, makeMachine, listener, () => {}),
    };
    const parts: NodeParts = {
      ...(!hasFiles && inMemory),
      build: { commit: this.commit, version, node: "", contracts: fingerprintsOf(application) },
      machineLimits: this.deployment.limits,
      logOutput: { write: (line) => this.#hear(line) },
    };
    return startApplicationNode(application, options, parts);
  }

  async #restartAfterDamage(): Promise<void> {
    this.world.count("nodes ended by damage");
    this.start();
    await this.world.sleep(1_000);
    if (this.refusal !== undefined) this.replaceDisk();
    this.start();
  }

  #hear(line: string): void {
    const {
      level: _level,
      time: _time,
      name: _name,
      msg,
      ...facts
    } = JSON.parse(line) as Record<string, unknown>;
    const isRepeated = this.said.at(-1)?.endsWith(line.slice(line.indexOf(',"name"'))) === true;
    this.said.push(line);
    if (!isRepeated) {
      this.world.note(`${this.name} logs: ${String(msg)} ${JSON.stringify(facts).slice(0, 400)}`);
    }
  }

  #refuse(error: Error): void {
    this.refusal = error;
    this.kill();
    this.world.note(`${this.name} refuses to start: ${error.message}`);
    const isExplained = this.isDamaged && "code" in error && !("syscall" in error);
    this.world.check("a node starts, or names the cause", isExplained, () => `${this.name}: ${error.stack}`);
  }
}
