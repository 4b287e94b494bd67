import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Application } from "@lockstep/host/application";
import { PlayedCluster } from "./played-cluster.ts";
import { stopProcesses } from "../processes/program.ts";
import type { Play, Stage } from "./stage.ts";

/** One play of an example, on clusters with free loopback ports in a temporary directory. */
export class PlayRun {
  private readonly directory: string;
  private readonly clusters: PlayedCluster[] = [];
  private readonly args: readonly string[];
  private isRight = true;

  constructor(name: string, args: readonly string[]) {
    this.directory = mkdtempSync(join(tmpdir(), `lockstep-${name}-`));
    this.args = args;
  }

  /**
   * Runs the play, then checks what holds for all plays: all nodes, including those that were killed, reach the same
   * state.
   *
   * @returns true if all checks passed
   */
  async play(application: Application, play: Play): Promise<boolean> {
    const cluster = await this.start(application);
    const stage: Stage = {
      cluster,
      called: this.clusters.slice(0, -1),
      args: this.args,
      print: (line) => console.log(line),
      check: (isRight, what) => this.check(isRight, what),
      number: (name, fallback) => numberIn(this.args, name, fallback),
    };
    await play(stage);
    for (const each of this.clusters) await this.compareNodes(each);
    return this.isRight;
  }

  /** Ends all processes and removes their files. */
  async stop(): Promise<void> {
    for (const cluster of this.clusters) cluster.stopClients();
    await stopProcesses();
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** Starts the application's cluster, after those of the applications that it calls. */
  private async start(application: Application): Promise<PlayedCluster> {
    const calls: PlayedCluster[] = [];
    for (const called of application.calls ?? []) calls.push(await this.start(called));
    const cluster = await PlayedCluster.open(application, join(this.directory, application.name), calls);
    this.clusters.push(cluster);
    console.log(
      `${application.name}: nodes ${cluster.nodeIds.join(", ")}; node ${await cluster.leader()} leads`,
    );
    return cluster;
  }

  private async compareNodes(cluster: PlayedCluster): Promise<void> {
    await cluster.startNodes(...cluster.nodeIds);
    await cluster.leader();
    const digests = await cluster.digests();
    const { position } = digests[0]!;
    const hashes = [...new Set(digests.map(({ stateHash }) => stateHash))].join(", ");
    const what = `${cluster.application.name}: all nodes have one state at position ${position}: ${hashes}`;
    this.check(!hashes.includes(","), what);
  }

  private check(isRight: boolean, what: string): void {
    console.log(`${isRight ? "good " : "WRONG"}  ${what}`);
    this.isRight &&= isRight;
  }
}

function numberIn(args: readonly string[], name: string, fallback: number): number {
  const at = args.indexOf(`--${name}`);
  const value = at < 0 ? fallback : Number(args[at + 1]);
  if (Number.isSafeInteger(value) && value >= 0) return value;
  throw new RangeError(`--${name} is ${args[at + 1]}; it takes a whole number`);
}
