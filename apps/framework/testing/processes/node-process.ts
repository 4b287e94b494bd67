import { join } from "node:path";
import type { Application } from "@lockstep/host/application";
import { application as accountsOnly } from "../application.ts";
import { mainOf } from "./node-program.ts";
import { command, type NodeAnswer, query, rawCommand, rawQuery, request } from "./node-request.ts";
import { untilReady } from "./node-start.ts";
import { type Ended, lockstep, makeDirectory, Program } from "./program.ts";
import { InProcessNode, processOf } from "./in-process-node.ts";

export interface StartOptions {
  /** Default: the application with accounts and access only. */
  readonly application?: Application | undefined;
  /** Data directory; a new one by default. */
  readonly data?: string;
  /** `host:port` of an earlier node; a free port by default. */
  readonly address?: string;
  readonly args?: readonly string[];
  readonly openFilesMax?: number;
}

/** A node with its gateway, as `npm start` runs it but without npm, with its log on the disk, on free ports. */
export class NodeProcess {
  /** URL of the gateway. */
  readonly url: string;
  /** Address of the native protocol. */
  readonly address: string;

  private constructor(
    private readonly program: Program | InProcessNode,
    readonly data: string,
    private readonly application: Application | undefined,
  ) {
    this.url = /HTTP and WebSocket +(\S+)\/v1/.exec(program.stdout)![1];
    this.address = /native protocol +(\S+)/.exec(program.stdout)![1];
  }

  /** @throws Error with its output if it ends before it is ready */
  static async start(options: StartOptions = {}): Promise<NodeProcess> {
    const data = options.data ?? makeDirectory();
    const program = run(data, options);
    await untilReady(program);
    return new NodeProcess(program, data, options.application);
  }

  /** Starts a node in the test's process, which is cheaper. It cannot be killed. */
  static async startInProcess(options: Omit<StartOptions, "openFilesMax"> = {}): Promise<NodeProcess> {
    const { application = accountsOnly, data = makeDirectory() } = options;
    const node = new InProcessNode(application, argumentsOf(data, options));
    await untilReady(node);
    return new NodeProcess(node, data, application);
  }

  /** Starts a node that is expected to fail. */
  static async startAndFail(options: StartOptions = {}): Promise<Ended> {
    return run(options.data ?? makeDirectory(), options).ended;
  }

  get directory(): string {
    return join(this.data, "node-1");
  }

  get pid(): number {
    return processOf(this.program).pid;
  }

  /** The complete output. */
  get output(): string {
    return this.program.stdout;
  }

  /** Options that connect the CLI to this node's native port. */
  get native(): string[] {
    return ["--client", this.address, "--data", this.directory];
  }

  /** Kills it with kill -9, and waits for its end. */
  async kill(): Promise<void> {
    await processOf(this.program).kill();
  }

  terminate(): Promise<Ended> {
    return this.program.terminate();
  }

  /** Starts a new process with the same data and the same native port. */
  startAgain(args: readonly string[] = []): Promise<NodeProcess> {
    return NodeProcess.start({ application: this.application, data: this.data, address: this.address, args });
  }

  startAgainInProcess(args: readonly string[] = []): Promise<NodeProcess> {
    const { application, data, address } = this;
    return NodeProcess.startInProcess({ application, data, address, args });
  }

  /** @param path such as "accounts/deposit" */
  command(path: string, body: object, headers: Record<string, string> = {}): Promise<NodeAnswer> {
    return command(this.url, path, body, headers);
  }

  query(path: string): Promise<NodeAnswer> {
    return query(this.url, path);
  }

  rawCommand(path: string, body: object): Promise<NodeAnswer> {
    return rawCommand(this.url, path, body);
  }

  rawQuery(path: string): Promise<NodeAnswer> {
    return rawQuery(this.url, path);
  }

  readiness(): Promise<NodeAnswer> {
    return request(`${this.url}/readyz`, {});
  }

  /** Returns the node's own status with its state hash. */
  async status(): Promise<NodeDigest> {
    const { code, stdout, stderr } = await lockstep("status", "--json", ...this.native);
    if (code !== 0) throw new Error(`status failed: ${stderr}`);
    return (JSON.parse(stdout) as NodeDigest[])[0];
  }
}

export interface NodeDigest {
  readonly position: number;
  readonly stateHash: string;
  readonly outputDigest: string;
}

/** Runs `lockstep replay` and returns the final state that it prints. */
export async function replayed(directory: string, ...args: string[]): Promise<NodeDigest> {
  const { code, stdout, stderr } = await lockstep("replay", "--data", directory, ...args);
  if (code !== 0) throw new Error(`replay failed: ${stdout}${stderr}`);
  const line = (name: string): string => new RegExp(`^${name} +(\\S+)`, "m").exec(stdout)![1];
  return {
    position: Number(line("position")),
    stateHash: line("state hash"),
    outputDigest: line("output digest"),
  };
}

function run(data: string, options: StartOptions): Program {
  const { application = accountsOnly, openFilesMax } = options;
  return new Program(
    mainOf(application),
    argumentsOf(data, options),
    openFilesMax === undefined ? {} : { openFilesMax },
  );
}

function argumentsOf(data: string, { address, args = [] }: StartOptions): string[] {
  const ports = ["--port", "0", "--client-port", address?.split(":").at(-1) ?? "0"];
  return ["--node", "1", "--data", data, ...ports, "--log-level", "warn", ...args];
}
