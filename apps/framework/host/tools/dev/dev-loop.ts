import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { existsSync, type FSWatcher, mkdirSync, watch } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { commitOfBuild } from "../../node/build.ts";
import { useCompileCache } from "../../node/loading/compile-cache.ts";
import type { DevReport, DevRequest } from "./dev-process.ts";
import type { Source } from "./source.ts";

/** Builds after which a process is replaced: Node never frees a module. */
const RELOADS_MAX = 20;
/** Editors write a file in several steps. */
const SETTLED_MS = 50;
const SOURCE_FILE = /\.(m?ts|tsx)$/;
/** Options that keep the log complete, so that each build can answer all commands. */
const NO_SNAPSHOTS = ["--snapshot-commands", "0", "--snapshot-bytes", "0", "--snapshot-minutes", "0"];

export interface DevOptions {
  /** Directory for the node's data. */
  readonly data: string;
  /** Further options of the node. */
  readonly options: readonly string[];
  readonly print: (line: string) => void;
  /**
   * Asks the developer, until the signal withdraws the question.
   *
   * @param isYes the answer if the developer gives none
   * @returns true for yes
   */
  readonly ask: (question: string, signal: AbortSignal, isYes: boolean) => Promise<boolean>;
}

/** Runs one node of an application, and answers all past commands again with each change of its source. */
export class DevLoop {
  private readonly recording: string;
  private node: ChildProcess | undefined;
  /** Process that has loaded everything but the developer's code. */
  private spare: ChildProcess | undefined;
  /** Builds that the node's process has loaded after its first. */
  private reloads = 0;
  /** Watchers by folder. */
  private readonly watchers = new Map<string, FSWatcher>();
  private settling: NodeJS.Timeout | undefined;
  /** Counts the saves of files other than screens, and those that the node has. Only a difference needs a new node. */
  private serverSaves = 0;
  private adoptedSaves = 0;
  private question = new AbortController();
  private work: Promise<void> = Promise.resolve();

  constructor(
    private readonly source: Source,
    private readonly options: DevOptions,
  ) {
    this.recording = join(options.data, "past.capture");
  }

  /** Watches the source, and starts the node. */
  async start(): Promise<void> {
    mkdirSync(this.options.data, { recursive: true });
    useCompileCache();
    this.spare = this.fork(); // It loads while the compiler runs.
    this.changed();
    await this.work;
  }

  /** Records the past for the next start, and stops the node. */
  async stop(): Promise<void> {
    for (const watcher of this.watchers.values()) watcher.close();
    clearTimeout(this.settling);
    this.question.abort();
    await this.work;
    if (this.node?.connected === true) await this.request(this.node, { record: this.recording });
    this.spare?.kill();
    await this.stopNode();
  }

  /** Watches the folders that the source has now: a change may import from another one. */
  private watch(): void {
    const onChange = (_event: string, file: string | null): void => {
      if (file === null || !SOURCE_FILE.test(file)) return;
      clearTimeout(this.settling);
      if (!file.endsWith(".tsx")) this.serverSaves++;
      this.settling = setTimeout(() => this.changed(), SETTLED_MS);
    };
    for (const folder of this.source.folders) {
      if (!this.watchers.has(folder)) this.watchers.set(folder, watch(folder, onChange));
    }
  }

  /** Tries the changed source after the running trial. */
  private changed(): void {
    this.question.abort();
    this.question = new AbortController();
    const { signal } = this.question;
    this.work = this.work
      .then(() => this.try(signal))
      .catch((error: Error) => this.options.print(error.message));
  }

  private async try(signal: AbortSignal): Promise<void> {
    const { source, recording } = this;
    const { print, ask } = this.options;
    if (signal.aborted) return; // The source has changed again.
    const startedMs = performance.now();
    this.watch();
    if (this.node?.connected === false) this.node = undefined;
    if (this.serverSaves === this.adoptedSaves && this.node !== undefined) {
      return print((await source.compile()) || "The screens are compiled; open pages reload.");
    }
    const saves = this.serverSaves;
    const [errors] = await Promise.all([
      source.compile(),
      this.node === undefined ? undefined : this.request(this.node, { record: recording }),
    ]);
    const isRunning = this.node !== undefined;
    const rest = isRunning ? "the last version keeps running" : "fix them and save";
    if (errors !== "") return print(`${errors}\n${source.name} has errors: ${rest}.`);
    const next = this.processForBuild();
    if (existsSync(recording)) {
      const report = await this.request(next, { compare: recording });
      if (!("answers" in report)) {
        this.replaceSpare(next);
        return print("failed" in report ? report.failed : "comparing the replies failed");
      }
      const {
        compared,
        count,
        changed,
        changedState = [],
        table = [],
        lost = [],
        isUndo = true,
      } = report.answers;
      const seconds = ((performance.now() - startedMs) / 1_000).toFixed(1);
      print(`${source.name} answers ${compared - count} of ${compared} commands as before (${seconds} s).`);
      for (const line of changed) print(`  ${line}`);
      if (count > changed.length) print(`  and ${count - changed.length} more`);
      if (changedState.length > 0) print(`  and would leave other values in ${changedState.join(", ")}`);
      for (const line of table) print(`  ${line}`);
      for (const line of [...report.backtests, ...report.drafts, ...lost]) print(line);
      const isLosing = lost.length > 0;
      if (!isUndo) {
        print("If you renamed it, declare that with renamedFrom. To give it up, list it in dropped.");
      }
      const question = isLosing
        ? "Use the state of the new code, without that data?"
        : "Use the state of the new code?";
      if (
        (count > 0 || changedState.length + table.length > 0 || isLosing) &&
        !(await ask(question, signal, isUndo))
      ) {
        this.replaceSpare(next);
        if (signal.aborted) return;
        return print(
          isRunning
            ? "The old code keeps running with its own state."
            : "No node runs: undo the change, and save.",
        );
      }
    }
    await this.adopt(next);
    this.adoptedSaves = saves;
  }

  /** Lets a process with the compiled code run the node. It answers the whole log again. */
  private async adopt(next: ChildProcess): Promise<void> {
    const { options, print } = this.options;
    if (next !== this.node) await this.stopNode();
    const run = [...NO_SNAPSHOTS, "--activate", "auto", "--log-level", "error", ...options];
    const report = await this.request(next, { run });
    this.node = next;
    if ("ready" in report) {
      this.replaceSpare(next);
      const { url, developmentKey, halted } = report.ready;
      if (halted !== undefined) print(halted);
      return print(
        `${this.source.name} runs at ${url}/ (key ${developmentKey}). Save a change to apply all past commands with it.`,
      );
    }
    await this.stopNode(); // Only the end of its process releases all that a failed start has opened.
    this.replaceSpare(next);
    print("failed" in report ? report.failed : "the node did not start");
  }

  /** Most of a start is loading and optimizing Lockstep's own code, which the running process has done. */
  private get mayReload(): boolean {
    return this.node !== undefined && this.source.isSelfContained === true && this.reloads < RELOADS_MAX;
  }

  private processForBuild(): ChildProcess {
    if (this.mayReload) {
      this.reloads++;
      return this.node!;
    }
    const { spare } = this;
    this.spare = undefined;
    return spare?.connected === true ? spare : this.fork();
  }

  /** Prepares for the next change. @param used process that has loaded the last build */
  private replaceSpare(used: ChildProcess): void {
    if (used !== this.node) used.kill();
    if (!this.mayReload) this.spare ??= this.fork();
  }

  private async stopNode(): Promise<void> {
    const { node } = this;
    this.node = undefined;
    this.reloads = 0;
    if (node === undefined || node.exitCode !== null || node.signalCode !== null) return;
    node.kill("SIGTERM");
    await once(node, "exit");
  }

  private request(node: ChildProcess, message: Omit<DevRequest, "module">): Promise<DevReport> {
    const query = node === this.node ? `?build=${this.reloads}` : "";
    return request(node, { ...message, module: this.source.module + query });
  }

  private fork(): ChildProcess {
    const program = fileURLToPath(new URL("./dev-process.js", import.meta.url));
    return fork(program, [this.options.data], {
      execArgv: ["--enable-source-maps"],
      env: { ...process.env, LOCKSTEP_DEV: "1", LOCKSTEP_BUILD: commitOfBuild() },
    });
  }
}

/** Sends a request, and waits for the next report of the process, or for its end. */
function request(node: ChildProcess, message: DevRequest): Promise<DevReport> {
  node.send(message);
  return new Promise((resolve) => {
    const ended = (): void => resolve({ failed: "the process exited" });
    node.once("exit", ended);
    node.once("message", (message: DevReport) => {
      node.off("exit", ended);
      resolve(message);
    });
  });
}
