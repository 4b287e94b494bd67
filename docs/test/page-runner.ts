import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { until } from "@lockstep/test-kit/until";
import type { WorkFolder } from "../../apps/framework/host/test/work-folder.ts";
import { type Snippet, snippetsOf } from "./page-snippets.ts";

/** Commands that run until Ctrl-C. */
const SERVER = /^(npm start|npm run saleroom|npx lockstep (start|dev)|npm run lockstep -- dev \S+)$/;
const OUTPUT_SECONDS_MAX = 120;
/** A first start compiles. */
const START_SECONDS_MAX = 500;

/**
 * Follows a page as a reader does. It runs each `sh` block, applies each `diff` block, writes each block that names its
 * file, and expects the lines of a `text` block from the step before it. Only the ports differ from the page.
 */
export class PageRunner {
  /** Output of all commands so far. */
  transcript = "";
  /** Output of the last step, with that of the running server. */
  private printed = "";
  private directories: readonly [previous: string, current: string];
  private alias = "lockstep";
  private server: ChildProcess | undefined;

  private constructor(
    private readonly folder: WorkFolder,
    private readonly address: string,
    private readonly portOptions: string,
  ) {
    this.directories = [folder.directory, folder.directory];
  }

  static async in(folder: WorkFolder): Promise<PageRunner> {
    const [port, clientPort, peerPort] = await firstOfFreePorts(3, 3);
    const each = (first: number, prefix: string): string =>
      [0, 1, 2].map((at) => `${prefix}127.0.0.1:${first + at}`).join(",");
    Object.assign(folder.env, {
      LOCKSTEP_URL: each(port!, "http://"),
      LOCKSTEP_CLIENT: each(clientPort!, ""),
    });
    folder.url = `http://127.0.0.1:${port}`;
    return new PageRunner(
      folder,
      `127.0.0.1:${port}`,
      `--port ${port} --client-port ${clientPort} --peer-port ${peerPort}`,
    );
  }

  /** @throws Error at the first command that fails, or output that is missing */
  async follow(page: string): Promise<void> {
    for (const snippet of snippetsOf(page)) {
      const { language, text, file } = snippet;
      if (language === "text") {
        await this.expectOutput(snippet);
        continue;
      }
      this.printed = "";
      if (language === "sh") {
        for (const line of text.replaceAll("\\\n", "").trim().split("\n")) await this.type(line);
      } else if (language === "diff") this.edit(snippet);
      else if (file !== undefined) writeFileSync(join(this.directories[1], file), text);
    }
  }

  /** Runs a command line. A server replaces the one before it, and keeps running. */
  async type(typed: string): Promise<void> {
    const line = typed.replace(/^lockstep(?= )/, this.alias).replaceAll("127.0.0.1:8080", this.address);
    const [, variable, value] = /^export (\w+)=(\S+)$/.exec(line) ?? [];
    const [, alias] = /^alias lockstep='(.*)'$/.exec(line) ?? [];
    this.transcript += `$ ${typed}\n`;
    if (variable !== undefined) this.folder.env[variable] = value;
    else if (alias !== undefined) this.alias = alias;
    else if (SERVER.test(line)) await this.serve(line);
    else await this.run(line);
  }

  /** Presses Ctrl-C in the server's terminal. */
  async stop(): Promise<void> {
    const { server } = this;
    this.server = undefined;
    if (server?.exitCode !== null) return;
    const closed = once(server, "close");
    process.kill(-server.pid!, "SIGINT");
    await closed;
  }

  private async run(line: string): Promise<void> {
    const script = `cd "$1" && cd "$2" && { ${line}; } && printf '\\0%s\\0%s\\0' "$OLDPWD" "$PWD"`;
    const [output, previous, current, errors] = (
      await this.folder.run("sh", "-c", script, "sh", ...this.directories)
    ).split("\0");
    this.directories = [previous!, current!];
    this.record(`${output}${errors}\n`);
  }

  private async serve(line: string): Promise<void> {
    await this.stop();
    const separator = line.startsWith("npm") && !line.includes(" -- ") ? " --" : "";
    const options = { cwd: this.directories[1], env: this.folder.env, detached: true };
    const server = spawn("sh", ["-c", `${line}${separator} ${this.portOptions}`], options);
    this.server = server;
    let output = "";
    for (const stream of [server.stdout, server.stderr]) {
      stream.setEncoding("utf8").on("data", (text: string) => {
        output += text;
        this.record(text);
      });
    }
    await until(
      () => /Ctrl-C|Save a change/.test(output) || server.exitCode !== null,
      () => `${line}:\n${output}`,
      START_SECONDS_MAX,
    );
    if (server.exitCode !== null) throw new Error(`${line} has ended:\n${output}`);
  }

  /** Replaces each `-` line by the `+` lines after it. Imports at the top of the block go to the top of the file. */
  private edit({ text, file, line }: Snippet): void {
    const path = join(this.directories[1], file!);
    const [imports] = /^(?:\+import .*\n)*/.exec(text)!;
    let source = imports.replaceAll("+import", "import") + readFileSync(path, "utf8");
    for (const [, before, after] of text.matchAll(/^- *(\S.*)\n\+ *(\S.*(?:\n\+.*)*)$/gm)) {
      if (!source.includes(before!)) throw new Error(`line ${line}: ${file} does not have ${before}`);
      source = source.replace(before!, () => after!.replaceAll("\n+", "\n"));
    }
    writeFileSync(path, source);
  }

  private async expectOutput({ text, line }: Snippet): Promise<void> {
    const expected = comparable(text).trim().split("\n");
    const missing = (): string[] => expected.filter((each) => !comparable(this.printed).includes(each));
    const describe = (): string => `line ${line}: ${missing().join("; ")} is not in\n${this.printed}`;
    await until(() => missing().length === 0, describe, OUTPUT_SECONDS_MAX);
  }

  private record(text: string): void {
    this.printed += text;
    this.transcript += text;
  }
}

/** Masks times, hashes, durations, order ids and positions, which differ from run to run. */
const comparable = (text: string): string =>
  text.replaceAll(/\d{10,20}|\b[0-9a-f]{16}\b|\([\d.]{1,8} s\)|\b(order|position|command) \d{1,20}/g, "…");
