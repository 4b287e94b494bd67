import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { NODE_FLAGS } from "@lockstep/test-kit/processes/program";
import { setTimeout } from "node:timers/promises";
import { until } from "@lockstep/test-kit/until";
import { repositoryRoot } from "../node/application-folder.ts";

/** Settings of this test run and of the developer's shell, which the commands must not inherit. */
const OWN_SETTINGS = /^(VITEST|SLOW_TESTS|NODE_ENV|TEST|DEV|PROD|MODE|LOCKSTEP_|npm_|INIT_CWD)/;

/** An empty folder in which a newcomer's commands are run. */
export class WorkFolder {
  readonly directory: string = mkdtempSync(join(tmpdir(), "lockstep-folder-"));
  readonly env: Record<string, string | undefined> = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !OWN_SETTINGS.test(name))),
    npm_config_prefer_offline: "true",
    npm_config_audit: "false",
    npm_config_update_notifier: "false",
  };
  /** URL of node 1's gateway. */
  url = "";
  private launcher: ChildProcess | undefined;

  /**
   * Runs a command in the folder.
   *
   * @returns its standard output and error output; throws when it fails
   */
  async run(command: string, ...args: readonly string[]): Promise<string> {
    return this.runIn("", command, ...args);
  }

  async runIn(folder: string, command: string, ...args: readonly string[]): Promise<string> {
    const options = { cwd: join(this.directory, folder), env: this.env, maxBuffer: 2 ** 26 };
    const { stdout, stderr } = await promisify(execFile)(command, args, options).catch(
      (error: Error & { stdout?: string }) => {
        error.message += error.stdout?.slice(-4_000) ?? ""; // Compilers report their faults there.
        throw error;
      },
    );
    return stdout + stderr;
  }

  /**
   * Packs the clone, or one of its workspaces, into the folder. A run packs each once.
   * @returns the path of the package, relative to the folder
   */
  async pack(...workspace: readonly string[]): Promise<string> {
    const packed = await sharedFolder(`packed-${workspace[0] ?? "lockstep"}`, (to) => {
      const args = ["pack", ...workspace.flatMap((name) => ["-w", name]), "--pack-destination", to];
      return promisify(execFile)("npm", args, { cwd: repositoryRoot, env: this.env, maxBuffer: 2 ** 26 });
    });
    const [name] = readdirSync(packed);
    copyFileSync(join(packed, name!), join(this.directory, name!));
    return `./${name}`;
  }

  /**
   * Installs the packed clone. That takes most of a minute, so a run does it once, in an empty folder, and links the files.
   * @returns the path of the package, relative to the folder
   */
  async install(): Promise<string> {
    const packed = await this.pack();
    const installed = await sharedFolder("installed", (to) =>
      this.run("sh", "-c", `cp ${packed} '${to}' && cd '${to}' && npm init -y && npm install ${packed}`),
    );
    // npm writes its own files in place, so those must not be links.
    const link = `cp -al '${installed}/node_modules' . && rm node_modules/.package-lock.json`;
    await this.run("sh", "-c", `${link} && cp '${installed}'/package*.json .`);
    return packed;
  }

  /**
   * Starts three nodes on free ports, which the tools find in their environment.
   * @param program that `node` runs in the folder, or `npm` with its arguments
   * @returns its output
   */
  async startNodes(folder: string, ...program: readonly string[]): Promise<string> {
    // Partitions use the ports 10 and 20 above these.
    const [port, clientPort, peerPort] = await firstOfFreePorts(3, 30);
    const ports = ["--port", `${port}`, "--client-port", `${clientPort}`, "--peer-port", `${peerPort}`];
    const each = (first: number, prefix: string): string =>
      [0, 1, 2].map((at) => `${prefix}127.0.0.1:${first + at}`).join(",");
    this.url = `http://127.0.0.1:${port}`;
    this.env["LOCKSTEP_URL"] = each(port!, "http://");
    this.env["LOCKSTEP_CLIENT"] = each(clientPort!, "");
    const [command, ...args] = program[0] === "npm" ? program : [process.execPath, ...NODE_FLAGS, ...program];
    this.launcher = spawn(command!, [...args, ...ports], {
      cwd: join(this.directory, folder),
      env: this.env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    let printed = "";
    this.launcher.stdout!.setEncoding("utf8").on("data", (text: string) => (printed += text));
    const { launcher } = this;
    await until(() => printed.includes("Ctrl-C") || launcher.exitCode !== null, "the nodes");
    if (!printed.includes("Ctrl-C")) throw new Error(`the nodes did not start: ${printed}`);
    return printed;
  }

  /** Starts a single node, for a test that kills none: it takes a third of the CPU time. */
  startNode(folder: string, ...program: readonly string[]): Promise<string> {
    return this.startNodes(folder, ...program, "--nodes", "1");
  }

  async stopNodes(): Promise<void> {
    if (this.launcher?.exitCode !== null) return;
    const closed = once(this.launcher, "close");
    this.launcher.kill("SIGTERM"); // The nodes end with it.
    await closed;
  }

  async remove(): Promise<void> {
    await this.stopNodes();
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Returns a folder that a run fills once. Its tests take turns, because packing writes into the clone. */
export async function sharedFolder(
  name: string,
  fill: (folder: string) => Promise<unknown>,
): Promise<string> {
  const shared = join(tmpdir(), "packages");
  const [turn, folder] = [join(shared, "turn"), join(shared, name)];
  mkdirSync(folder, { recursive: true });
  while (mkdirSync(turn, { recursive: true }) === undefined) await setTimeout(100);
  try {
    if (!existsSync(`${folder}.done`)) await fill(folder);
    writeFileSync(`${folder}.done`, "");
    return folder;
  } finally {
    rmSync(turn, { recursive: true });
  }
}
