import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { STANDARD_XML } from "../standard-xml.ts";

const HEADERS = "/usr/include/quickfix/Application.h";

/** Reason why tests with QuickFIX cannot run here; undefined if they can. */
export const withoutQuickfix: string | undefined = existsSync(HEADERS)
  ? undefined
  : `skipped: ${HEADERS} is missing (apt-get install libquickfix-dev g++)`;

/** Compiles the client. @returns its path */
export function compileClient(directory: string): string {
  const program = join(directory, "quickfix-client");
  const source = join(import.meta.dirname, "client.cpp");
  // QuickFIX 1.15 has exception specifications, which C++ 17 no longer knows.
  execFileSync("g++", ["-std=c++14", "-w", source, "-lquickfix", "-lpthread", "-o", program]);
  return program;
}

/** Report about an order, as the client printed it. */
export interface ClientReport {
  readonly id: string;
  readonly execType: string;
  readonly status: string;
  readonly executed: string;
  readonly execId: string;
  readonly account: string;
}

/** A program with QuickFIX, which checks every message by the standard dictionary, unless its session names another. */
export class QuickfixClient {
  readonly lines: string[] = [];
  readonly #child: ChildProcessWithoutNullStreams;

  /** @param ports of the gateways, which it tries in turn */
  constructor(program: string, directory: string, ports: readonly number[], session: readonly string[]) {
    mkdirSync(directory, { recursive: true });
    const settings = join(directory, "client.cfg");
    const addresses = ports.flatMap((port, at) => [
      `SocketConnectHost${at || ""}=127.0.0.1`,
      `SocketConnectPort${at || ""}=${port}`,
    ]);
    const lines = [
      "[DEFAULT]",
      "ConnectionType=initiator",
      "ReconnectInterval=1",
      "HeartBtInt=5",
      `FileStorePath=${join(directory, "store")}`,
      `DataDictionary=${STANDARD_XML}`,
      "StartTime=00:00:00",
      "EndTime=00:00:00",
      "[SESSION]",
      "BeginString=FIX.4.4",
      "TargetCompID=LOCKSTEP",
      ...addresses,
      ...session,
    ];
    writeFileSync(settings, `${lines.join("\n")}\n`);
    this.#child = spawn(program, [settings]);
    createInterface(this.#child.stdout).on("line", (line) => this.lines.push(line));
    this.#child.stderr.on("data", (data: Buffer) => this.lines.push(`error ${data.toString()}`));
  }

  /** Messages that the dictionary does not allow, and errors of the program. */
  get faults(): string[] {
    return this.lines.filter((line) => /^(invalid|refused|error)/.test(line));
  }

  get reports(): ClientReport[] {
    return this.lines.flatMap((line) => {
      const [kind, id, execType, status, executed, execId, account] = line.split(" ") as string[];
      return kind === "report" ? [{ id, execType, status, executed, execId, account } as ClientReport] : [];
    });
  }

  command(line: string): void {
    this.#child.stdin.write(`${line}\n`);
  }

  kill(): void {
    this.#child.kill("SIGKILL");
  }
}
