import { type ChildProcess, spawn } from "node:child_process";
import type { Socket } from "node:net";
import { compiledBeside } from "../../compiled-beside.ts";
import type { SegmentVerdict, VerificationRequest } from "./segment-verification.ts";
import type { VerifierLine } from "./segment-verifier.ts";

export interface VerifierRun {
  /** Verdicts; fewer than segments were asked for if the process died. */
  verdicts: SegmentVerdict[];
  /** Place at which the process died, if it died. */
  key: number;
  reason: string;
}

/** Time that a verifier waits for the next request: its start costs 0.2 s, more than to verify a small log. */
const IDLE_MS = 5_000;
const idle: VerifierProcess[] = [];

/**
 * Verifies segments in another process, because reading them may kill it.
 *
 * @throws Error (as a rejection) when the process failed before it came to a segment
 */
export async function runVerifier(request: VerificationRequest): Promise<VerifierRun> {
  return verifiers.run(request);
}

/** A port: the simulator starts no process. */
export const verifiers: { run: typeof runVerifier } = {
  run: (request) => (idle.pop() ?? new VerifierProcess()).run(request),
};

/** Starts a verifier ahead of its request, so that it loads while this process does other work. */
export function prepareVerifier(): void {
  if (idle.length === 0) new VerifierProcess().becomeIdle();
}

/** Makes this process wait for its verifiers' end. In a container, orphans go to PID 1, a node, which never reaps them. */
export function endIdleVerifiers(): void {
  for (const verifier of idle.splice(0)) verifier.end();
}

class VerifierProcess {
  private readonly child: ChildProcess;
  private output = "";
  private errors = "";
  private onEnd: (died: string | undefined) => void = () => {};
  private idleTimer: NodeJS.Timeout | undefined;

  constructor() {
    this.child = spawn(process.execPath, [compiledBeside(import.meta.url, "segment-verifier.js")], {
      stdio: ["pipe", "pipe", "pipe"],
    });
    this.child.stdout!.setEncoding("utf8").on("data", (text: string) => {
      this.output += text;
      if (this.output.endsWith(`${DONE}\n`)) this.onEnd(undefined);
    });
    this.child.stderr!.setEncoding("utf8").on("data", (text: string) => (this.errors += text));
    this.child.stdin!.on("error", () => {}); // The process died: `close` follows.
    this.child.on("error", (error) => {
      this.leaveIdle();
      this.onEnd(error.message);
    });
    this.child.on("close", (code, signal) => {
      this.leaveIdle();
      this.onEnd(`${signal ?? `exit code ${code}`}`);
    });
  }

  run(request: VerificationRequest): Promise<VerifierRun> {
    this.leaveIdle();
    this.output = "";
    return new Promise((resolve, reject) => {
      this.onEnd = (died) => {
        this.onEnd = () => {};
        if (died === undefined) this.becomeIdle();
        const run = readRun(this.output, died);
        if (run !== undefined) resolve(run);
        else reject(new Error(`the process that verifies the log failed (${died}): ${this.errors.trim()}`));
      };
      this.child.stdin!.write(`${JSON.stringify(request)}\n`);
    });
  }

  /** Keeps the process for the next request. It does not keep this process alive, and ends with it. */
  becomeIdle(): void {
    idle.push(this);
    this.child.unref();
    for (const stream of this.streams) stream.unref();
    this.idleTimer = setTimeout(() => this.end(), IDLE_MS).unref();
  }

  end(): void {
    this.leaveIdle();
    this.child.stdin!.end();
  }

  private leaveIdle(): void {
    const at = idle.indexOf(this);
    if (at >= 0) idle.splice(at, 1);
    clearTimeout(this.idleTimer);
    this.child.ref();
    for (const stream of this.streams) stream.ref();
  }

  private get streams(): Socket[] {
    return [this.child.stdin, this.child.stdout, this.child.stderr] as unknown as Socket[];
  }
}

const DONE = JSON.stringify({ done: true } satisfies VerifierLine);

/** @returns `undefined` when the process did not get as far as a segment: the data is not to blame */
function readRun(output: string, died: string | undefined): VerifierRun | undefined {
  const run: VerifierRun = { verdicts: [], key: 0, reason: "" };
  let begun: { bytes: number; bytesNeeded: number } | undefined;
  // The last piece is empty, or the half line of a process that died.
  for (const text of output.split("\n").slice(0, -1)) {
    const line = JSON.parse(text) as VerifierLine;
    if ("verdict" in line) {
      run.verdicts.push(line.verdict);
      begun = undefined;
    } else if ("begin" in line) {
      begun = line;
      run.key = 0;
    } else if ("key" in line) run.key = line.key;
  }
  if (died === undefined) return run;
  if (begun === undefined) return undefined;
  run.reason =
    begun.bytes < begun.bytesNeeded
      ? `the file is truncated: it has ${begun.bytes} bytes and needs ${begun.bytesNeeded}`
      : `reading it killed the process that verifies the log (${died})`;
  return run;
}
