import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, mkdtempSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { Client } from "pg";
import type { Server, Workplace } from "../../workplace.ts";

/** Debian keeps the server's programs off the PATH, in a folder for each version. */
const DEBIAN_VERSIONS = "/usr/lib/postgresql";

/**
 * All data fits in the buffers, and no checkpoint falls into a run. `fsync` and `synchronous_commit` keep their defaults: a commit
 * is on the disk before its reply, as in Lockstep.
 */
const SETTINGS = [
  "listen_addresses=127.0.0.1",
  "unix_socket_directories=",
  "shared_buffers=1GB",
  "max_wal_size=8GB",
  "checkpoint_timeout=1h",
  "jit=off",
];

/** PostgreSQL refuses to run as root. The capability lets it pass through root's private folders, such as `/root`. */
const AS_NOBODY =
  "setpriv --reuid=65534 --regid=65534 --clear-groups --inh-caps=+dac_override --ambient-caps=+dac_override".split(
    " ",
  );

/** Folder of `postgres` and `initdb`; undefined if they are not installed. */
export function postgresFolder(): string | undefined {
  const versions = existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS) : [];
  const debian = versions
    .toSorted((a, b) => Number(b) - Number(a))
    .map((each) => join(DEBIAN_VERSIONS, each, "bin"));
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), ...debian];
  return folders.find((folder) => ["postgres", "initdb"].every((name) => existsSync(join(folder, name))));
}

/** A new database in the workplace, on a free loopback port. */
export class PostgresServer {
  private constructor(
    private readonly server: Server,
    readonly url: string,
  ) {}

  static async start(folder: string, workplace: Workplace): Promise<PostgresServer> {
    const parent = mkdtempSync(join(workplace.directory, "postgres-"));
    const data = join(parent, "data");
    const isRoot = process.getuid?.() === 0;
    const asUser = isRoot ? AS_NOBODY : [];
    if (isRoot) chmodSync(parent, 0o777);
    const [initdb, ...initArgs] = [
      ...asUser,
      join(folder, "initdb"),
      "-D",
      data,
      "-U",
      "postgres",
      "-A",
      "trust",
    ];
    execFileSync(initdb, [...initArgs, "--no-sync", "--locale=C"], {
      cwd: parent,
      stdio: ["ignore", "ignore", "pipe"],
    });
    const [port] = await freePorts(1);
    const settings = [...SETTINGS, `port=${port}`].flatMap((setting) => ["-c", setting]);
    const [program, ...args] = [...asUser, join(folder, "postgres"), "-D", data, ...settings];
    const server = await workplace.start({
      script: "postgres",
      program,
      args,
      ready: /ready to accept connections/,
    });
    return new PostgresServer(server, `postgres://postgres@127.0.0.1:${port}/postgres`);
  }

  /** Runs statements on a connection of their own. @returns the first row of the last one */
  async run(statements: string): Promise<Readonly<Record<string, unknown>> | undefined> {
    const client = new Client(this.url);
    await client.connect();
    try {
      return [await client.query<Record<string, unknown>>(statements)].flat().at(-1)!.rows[0];
    } finally {
      await client.end();
    }
  }

  /** Call it after its clients have ended, because it waits for them. */
  stop(): Promise<void> {
    return this.server.stop();
  }
}
