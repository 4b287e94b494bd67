import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Application } from "@lockstep/host/application";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { withSignInMailer } from "@lockstep/host/node-features";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { takeSecrets } from "@lockstep/host/node/files/key-file";
import { readyText } from "@lockstep/host/node/local-cluster/ready";
import { parseOptions } from "@lockstep/host/node/options/option-parser";
import { startError } from "@lockstep/host/node/start-error";
import { releaseFirstVersions } from "@lockstep/host/node/versions/numbers-file";
import { until } from "../until.ts";
import { dropShellSettings, type Ended, nodesInProcess, Program } from "./program.ts";

/** No exit ends the node's threads, and the next node may use their files. */
const THREADS_STOP_MS_MAX = 240_000;

/**
 * A node in the test's process, with the arguments and the output of a `Program`. It starts in a fraction of the time,
 * because its modules are loaded already. It cannot be killed or paused, and runs none of the demo's bots.
 * `stopProcesses` stops it.
 */
export class InProcessNode {
  stdout = "";
  stderr = "";
  /** `code 0`, or `code 1` after a failed start; undefined while it runs. */
  ending: string | undefined;
  private readonly started: Promise<ApplicationNode | undefined>;
  private ended: Promise<Ended> | undefined;

  /** @param application or the path of its compiled `main.js`, which has `application.js` beside it */
  constructor(
    application: Application | string,
    readonly args: readonly string[],
  ) {
    dropShellSettings();
    nodesInProcess.add(this);
    this.started = this.start(application).catch((error: unknown) => {
      this.stderr = `${startError(error)}\n`;
      this.ending = "code 1";
      return undefined;
    });
  }

  get output(): string {
    return this.stdout + this.stderr;
  }

  /** Waits for this output. @throws Error with the actual output if the node ends or takes too long */
  async prints(pattern: RegExp, seconds?: number): Promise<void> {
    const isThere = (): boolean => this.ending !== undefined || pattern.test(this.output);
    await until(isThere, () => `the node prints ${pattern}; it printed:\n${this.output}`, seconds);
    if (!pattern.test(this.output)) throw new Error(`the node has ended; it printed:\n${this.output}`);
  }

  /** Stops it as SIGTERM stops a process. */
  terminate(): Promise<Ended> {
    return (this.ended ??= this.end());
  }

  async stop(): Promise<void> {
    await this.terminate();
  }

  private async start(given: Application | string): Promise<ApplicationNode> {
    const defined = typeof given === "string" ? await applicationBeside(given) : given;
    const application = withSignInMailer(defined);
    // On a machine with many processors, the default would start gateway processes.
    const { kind, options } = parseOptions(application, ["node", "main.js", "--gateways=0", ...this.args]);
    if (kind !== "node") throw new Error("a local cluster consists of processes: add --node or --nodes 1");
    if (!options.production) releaseFirstVersions(application);
    if (options.secrets !== undefined) takeSecrets(options.secrets, options.data);
    // Loaded late: load tests and the torture test start only processes.
    const { startApplicationNode } = await import("@lockstep/host/application-node");
    const running = await startApplicationNode(application, options, {
      logOutput: { write: (line) => void (this.stdout += line) },
      threadsStopMsMax: THREADS_STOP_MS_MAX,
    });
    const firstSteps = running.developmentKey === undefined ? await running.firstSteps() : [];
    const { nodeId, appliedPosition: position, halted } = running.node.status();
    this.stdout += readyText(application, [{ ...running, nodeId, firstSteps, position, halted }], options);
    return running;
  }

  private async end(): Promise<Ended> {
    const running = await this.started;
    try {
      await running?.stop();
    } finally {
      nodesInProcess.delete(this);
      this.ending ??= "code 0";
    }
    return { code: running === undefined ? 1 : 0, stdout: this.stdout, stderr: this.stderr };
  }
}

/** @throws TypeError if the node has no process that a test could signal */
export function processOf(node: Program | InProcessNode): Program {
  if (node instanceof Program) return node;
  throw new TypeError("this node runs in the test's process: start it without inProcess");
}

let loadCount = 0;

/** Loads the `application.js` beside a compiled `main.js`. One that a test has written is run again, because it reads its numbers. */
export async function applicationBeside(main: string): Promise<Application> {
  const path = resolve(repositoryRoot, main, "../application.js");
  const url = pathToFileURL(path).href + (path.startsWith(repositoryRoot) ? "" : `?load=${++loadCount}`);
  return ((await import(url)) as { application: Application }).application;
}
