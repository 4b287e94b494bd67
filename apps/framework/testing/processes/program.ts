import { type ChildProcess, spawn } from "node:child_process";
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { PassThrough } from "node:stream";
import { text as readText } from "node:stream/consumers";
import { runCli } from "@lockstep/cli/run-cli";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { threadOptions } from "@lockstep/cluster/thread-options";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { until } from "../until.ts";
import type { CommandLine } from "./node-network.ts";
import { descendantsOf, killDescendant } from "./process-tree.ts";

/** Removes the settings of the developer's shell, which tests must not inherit. Node parses extra certificates at every start. */
const NO_SETTINGS = Object.fromEntries(
  Object.keys(process.env).flatMap((name) =>
    /^(DEBUG$|NODE_EXTRA_CA_CERTS$|LOCKSTEP_)/.test(name) ? [[name, undefined]] : [],
  ),
);
/** Source maps if this process has them, and the options that the test runner sets for short-lived programs. */
export const NODE_FLAGS: readonly string[] = [
  ...threadOptions(),
  ...(process.env["TEST_NODE_FLAGS"]?.split(" ") ?? []),
];
const TAIL_CHARACTERS = 2_000;
/** Time that a program gets for ending before it is killed. */
const STOP_SECONDS_MAX = 10;

/** End of a process, with its complete output. */
export interface Ended {
  /** Null if a signal ended it. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface ProgramOptions {
  /** Options for the runtime. */
  readonly nodeFlags?: readonly string[];
  /** Greatest number of open files; by default that of this process. */
  readonly openFilesMax?: number;
  /** Variables in addition to this process's own. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly workingDirectory?: string;
  /** File for its output. */
  readonly logPath?: string;
  /** Changes the command so that it runs elsewhere. */
  readonly at?: (line: CommandLine) => CommandLine;
  /** Protects the program from Ctrl-C in the terminal, so that this process can end it in good order. */
  readonly isDetached?: boolean;
}

const running = new Set<Program>();
let stoppedLast: readonly Program[] = [];
const directories: string[] = [];
process.once("exit", () => {
  for (const program of running) program.signal("SIGKILL");
});

/** A node that runs in this process (in-process-node.ts). */
interface HostedNode {
  readonly args: readonly string[];
  readonly output: string;
  stop(): Promise<void>;
}

/** Nodes that `stopProcesses` stops besides the programs. */
export const nodesInProcess: Set<HostedNode> = new Set();
let nodesStoppedLast: readonly HostedNode[] = [];

/** Lets all programs end by themselves, so that they write their final output. */
export async function endProcesses(): Promise<void> {
  await Promise.all([...running].map((program) => program.stop()));
}

/** Kills all programs of a test and removes their files, also after a failure; for `afterEach`. */
export async function stopProcesses(): Promise<void> {
  stoppedLast = [...running];
  nodesStoppedLast = [...nodesInProcess];
  // The nodes of a local cluster outlive their starter for a moment, and write to their directories as they stop.
  const descendants = stoppedLast.flatMap(({ child, pid }) =>
    child.exitCode === null && child.signalCode === null ? descendantsOf(pid) : [],
  );
  await Promise.all([...stoppedLast.map((program) => program.kill()), ...descendants.map(killDescendant)]);
  await Promise.all(nodesStoppedLast.map((node) => node.stop()));
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true, force: true });
}

/** Returns command line and last output of the programs and nodes that run, or else of those that `stopProcesses` has ended last. */
export function latestOutputs(): string[] {
  const isRunning = running.size + nodesInProcess.size > 0;
  const programs = isRunning ? [...running] : stoppedLast;
  const nodes = isRunning ? [...nodesInProcess] : nodesStoppedLast;
  return [
    ...programs.map(({ child, lastWords }) => `${child.spawnargs.join(" ")}\n${lastWords}`),
    ...nodes.map(
      ({ args, output }) => `in this process: ${args.join(" ")}\n${output.slice(-TAIL_CHARACTERS)}`,
    ),
  ];
}

/** Creates a directory that `stopProcesses` removes. */
export function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "lockstep-test-"));
  directories.push(directory);
  return directory;
}

/** A program in its own process, which ends with this one. */
export class Program {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  stdout = "";
  stderr = "";
  /** `code 1`, or the signal's name; undefined while it runs. */
  ending: string | undefined;
  /** True if its end is expected. */
  isToEnd = false;
  private readonly name: string;

  /** @param program a compiled file of this repository, as `npm run build` made it, or a system command */
  constructor(program: string, args: readonly string[], options: ProgramOptions = {}) {
    const { openFilesMax, environment, workingDirectory, logPath, at, isDetached = false } = options;
    this.name = program;
    let line: CommandLine = { command: program, args };
    if (/\.m?js$/.test(program)) {
      const { nodeFlags = [] } = options;
      const script = resolve(repositoryRoot, program);
      line = { command: process.execPath, args: [...NODE_FLAGS, ...nodeFlags, script, ...args] };
    }
    if (openFilesMax !== undefined) {
      const limit = ["-c", 'ulimit -n "$0"; exec "$@"', `${openFilesMax}`];
      line = { command: "/bin/sh", args: [...limit, line.command, ...line.args] };
    }
    const { command, args: given } = at?.(line) ?? line;
    const child = spawn(command, given, {
      stdio: ["ignore", "pipe", "pipe"],
      env: { ...process.env, ...NO_SETTINGS, ...environment },
      cwd: workingDirectory,
      detached: isDetached,
    });
    this.child = child;
    running.add(this);
    const write = (text: string): void => {
      if (logPath !== undefined) appendFileSync(logPath, text);
    };
    write(`--- ${new Date().toISOString()} ${command} ${given.join(" ")}\n`);
    child.stdout!.setEncoding("utf8").on("data", (text: string) => write(((this.stdout += text), text)));
    child.stderr!.setEncoding("utf8").on("data", (text: string) => write(((this.stderr += text), text)));
    child.once("error", (error) => (this.stderr += error.message));
    this.ended = new Promise((done) => {
      child.once("close", (code, signal) => {
        running.delete(this);
        this.ending = signal ?? `code ${code}`;
        done({ code, stdout: this.stdout, stderr: this.stderr });
      });
    });
  }

  get pid(): number {
    return this.child.pid!;
  }

  get output(): string {
    return this.stdout + this.stderr;
  }

  /** The end of its output. */
  get lastWords(): string {
    return this.output.slice(-TAIL_CHARACTERS);
  }

  /** Waits for this output. @throws Error with the actual output if the program ends or takes too long */
  async prints(pattern: RegExp, seconds?: number): Promise<void> {
    const isThere = (): boolean => this.ending !== undefined || pattern.test(this.output);
    await until(isThere, () => `${this.name} prints ${pattern}; it printed:\n${this.lastWords}`, seconds);
    if (!pattern.test(this.output)) this.checkRunning();
  }

  /** @throws Error with the program's last output if it has ended */
  checkRunning(): void {
    if (this.ending === undefined) return;
    throw new Error(`${this.name} ended with ${this.ending}; it printed:\n${this.lastWords}`);
  }

  signal(signal: NodeJS.Signals): void {
    if (this.ending === undefined) this.child.kill(signal);
  }

  /** Kills it with kill -9, and waits for its end. */
  kill(): Promise<Ended> {
    this.isToEnd = true;
    this.signal("SIGKILL");
    return this.ended;
  }

  /** Asks it to end, and waits for that. */
  terminate(): Promise<Ended> {
    this.isToEnd = true;
    this.signal("SIGTERM");
    return this.ended;
  }

  /** Asks it to end, and kills it if it does not. */
  async stop(): Promise<void> {
    const timer = setTimeout(() => this.signal("SIGKILL"), STOP_SECONDS_MAX * 1_000);
    await this.terminate();
    clearTimeout(timer);
  }
}

/** Runs `npm run lockstep -- …`, without npm. */
export async function lockstep(...args: string[]): Promise<Ended> {
  dropShellSettings();
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const [printed, errors] = [readText(stdout), readText(stderr)];
  const code = await runCli(args, { stdout, stderr });
  stdout.end();
  stderr.end();
  return { code, stdout: await printed, stderr: await errors };
}

/** Runs the CLI in its own process, where `lockstep` runs it in this one. */
export function lockstepProcess(...args: string[]): Promise<Ended> {
  return new Program("apps/cli/dist/main.js", args).ended;
}

/** Keeps the developer's settings from programs that run in this process: LOCKSTEP_URL may name a real cluster. */
export function dropShellSettings(): void {
  for (const name of Object.keys(NO_SETTINGS)) if (name !== "NODE_EXTRA_CA_CERTS") delete process.env[name];
}
