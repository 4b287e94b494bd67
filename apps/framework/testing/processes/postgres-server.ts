import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, mkdtempSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { Client } from "pg";
import { makeDirectory, Program } from "./program.ts";

/** Debian keeps the server's programs off the PATH, in a folder for each version. */
const DEBIAN_VERSIONS = "/usr/lib/postgresql";
const START_SECONDS_MAX = 30;

/** PostgreSQL refuses to run as root. The capability lets it pass through root's private folders, such as `/root`. */
const AS_USER =
  process.getuid?.() === 0
    ? "setpriv --reuid=65534 --regid=65534 --clear-groups --inh-caps=+dac_override --ambient-caps=+dac_override".split(
        " ",
      )
    : [];

/** Folder of `postgres` and `initdb`; undefined if they are not installed. */
export function postgresFolder(): string | undefined {
  const versions = existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS) : [];
  const debian = versions
    .toSorted((a, b) => Number(b) - Number(a))
    .map((each) => join(DEBIAN_VERSIONS, each, "bin"));
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), ...debian];
  return folders.find((folder) => ["postgres", "initdb"].every((name) => existsSync(join(folder, name))));
}

export interface PostgresOptions {
  /** Directory in which it makes one for its data; by default a new one. */
  readonly directory?: string;
  /** Such as `shared_buffers=1GB`. */
  readonly settings?: readonly string[];
}

/** A new database on a free loopback port. `stopProcesses` ends it. */
export class PostgresServer {
  readonly url: string;
  private program: Program | undefined;

  private constructor(
    /** The server's data directory. */
    readonly data: string,
    readonly port: number,
    private readonly settings: readonly string[],
  ) {
    this.url = `postgres://postgres@127.0.0.1:${port}/postgres`;
  }

  static async start({
    directory = makeDirectory(),
    settings = [],
  }: PostgresOptions = {}): Promise<PostgresServer> {
    const parent = mkdtempSync(join(directory, "postgres-"));
    if (AS_USER.length > 0) chmodSync(parent, 0o777);
    const data = join(parent, "data");
    const [initdb, ...args] = [...AS_USER, join(postgresFolder()!, "initdb"), "-D", data, "-U", "postgres"];
    execFileSync(initdb, [...args, "-A", "trust", "--no-sync", "--locale=C", "--encoding=UTF8"], {
      cwd: parent,
      stdio: ["ignore", "ignore", "pipe"],
    });
    const server = new PostgresServer(data, (await freePorts(1))[0], settings);
    await server.startAgain();
    return server;
  }

  get pid(): number {
    return this.program!.pid;
  }

  async startAgain(): Promise<void> {
    const settings = [
      "listen_addresses=127.0.0.1",
      "unix_socket_directories=",
      `port=${this.port}`,
      ...this.settings,
    ];
    const [program, ...args] = [...AS_USER, join(postgresFolder()!, "postgres"), "-D", this.data];
    this.program = new Program(program, [...args, ...settings.flatMap((setting) => ["-c", setting])], {
      workingDirectory: this.data,
    });
    await this.program.prints(/ready to accept connections/, START_SECONDS_MAX);
  }

  /** Runs statements on a connection of their own. @returns the rows of the last one */
  async rows<Row extends object = Readonly<Record<string, unknown>>>(statements: string): Promise<Row[]> {
    const client = new Client(this.url);
    await client.connect();
    try {
      return [await client.query<Row>(statements)].flat().at(-1)!.rows;
    } finally {
      await client.end();
    }
  }

  /** Returns the first of those rows. */
  async run(statements: string): Promise<Readonly<Record<string, unknown>> | undefined> {
    return (await this.rows(statements))[0];
  }

  /** Ends it in the middle of its transactions. It recovers at its next start. */
  async crash(): Promise<void> {
    this.program!.signal("SIGQUIT");
    await this.program!.ended;
  }

  /** Call it after its clients have ended, because it waits for them. */
  stop(): Promise<void> {
    return this.program!.stop();
  }
}
