import type { Server } from "../../workplace.ts";
import type { Bench } from "../bench.ts";
import { startCluster } from "../cluster-processes.ts";
import { type HttpMeasurement, type Requests, Target } from "../http-target.ts";
import { median } from "../median.ts";
import type { Peers, PeersOptions } from "../peers.ts";
import { milliseconds, thousands } from "../report.ts";
import type { Route } from "../route-load.ts";
import { READY, readyFacts } from "../server-ready.ts";
import { table } from "../table.ts";
import { postgresFolder, PostgresServer } from "@lockstep/test-kit/processes/postgres-server";

/** A route that runs one statement. Its parameters are the fields of the body, and then the idempotency key. */
export interface SqlRoute {
  readonly path: string;
  readonly fields: readonly string[];
  readonly text: string;
  readonly isKeyed: boolean;
}

/**
 * All data fits in the buffers, and no checkpoint falls into a run. `fsync` and `synchronous_commit` keep their defaults: a commit
 * is on the disk before its reply, as in Lockstep.
 */
const SETTINGS = ["shared_buffers=1GB", "max_wal_size=8GB", "checkpoint_timeout=1h", "jit=off"];

/** The same requests for Lockstep and for an application on PostgreSQL. */
export interface DatabaseLoad {
  readonly what: string;
  readonly route: Route;
  /** Statements that create and fill the tables. */
  readonly schema: string;
  readonly sqlRoutes: readonly SqlRoute[];
  /** Makes the requests for PostgreSQL. */
  requests(): Requests;
  /** Statements that remove what the interrupted requests of a run have left. */
  readonly cleanUp?: string;
  /** Query whose column `holds` is true if the tables are right after the load. */
  readonly invariant: string;
}

export interface DatabaseFigures {
  readonly version: string;
  /** Size of the pool with which PostgreSQL was fastest. */
  readonly poolSize: number;
  readonly lockstep: HttpMeasurement;
  readonly postgres: HttpMeasurement;
  /** Lockstep's rate, divided by PostgreSQL's in the same round: the median. */
  readonly ratio: number;
}

const CONNECTIONS = 64;
/** Small pools wait less for locks, and large ones share more syncs. */
const POOL_SIZES = [2, 4, 8, 16, 32];
const ROUNDS = 5;

/** Makes the comparison of one load, which says what to install if PostgreSQL is missing. */
export function besidePostgres(load: DatabaseLoad): Peers[string] {
  return async (options, bench) => {
    if (postgresFolder() === undefined) {
      return { figures: {}, text: `${load.what}: not run: apt-get install postgresql` };
    }
    const database = await PostgresServer.start({ directory: bench.workplace.directory, settings: SETTINGS });
    const figures = await compare(load, database, options, bench);
    await database.stop();
    return { figures, text: comparisonText(load, figures) };
  };
}

async function compare(
  load: DatabaseLoad,
  database: PostgresServer,
  { nodeFlags, seconds }: PeersOptions,
  { workplace, tell }: Bench,
): Promise<DatabaseFigures> {
  tell(load.what);
  await database.run(load.schema);
  await database.run("vacuum analyze");
  const requests = load.requests();
  const startApp = async (poolSize: number): Promise<{ server: Server; target: Target }> => {
    const script = "loadtest/dist/bench/postgres/postgres-app-process.js";
    const args = [database.url, `${poolSize}`, JSON.stringify(load.sqlRoutes)];
    const server = await workplace.start({ script, args, ready: READY });
    const target = new Target(
      "PostgreSQL",
      server.pid,
      readyFacts(server.greeting).url + load.route.path,
      requests,
    );
    await target.run(CONNECTIONS, seconds / 2);
    return { server, target };
  };
  const measureApp = async (target: Target, duration: number): Promise<HttpMeasurement> => {
    if (load.cleanUp !== undefined) await database.run(load.cleanUp);
    return measureTurn(target, duration);
  };
  const rates: number[] = [];
  for (const poolSize of POOL_SIZES) {
    const { server, target } = await startApp(poolSize);
    rates.push((await measureApp(target, seconds / 2)).requestsPerSecond);
    tell(`a pool of ${poolSize}: ${thousands(rates.at(-1)!)} a second`);
    await server.stop();
  }
  const poolSize = POOL_SIZES[rates.indexOf(Math.max(...rates))];
  const app = await startApp(poolSize);

  const cluster = await startCluster(workplace, 1, nodeFlags, load.route.node);
  const url = cluster.urlOf(1) + load.route.path;
  const node = new Target(
    "Lockstep",
    cluster.programOf(1).pid,
    url,
    await load.route.prepare(cluster, CONNECTIONS),
  );
  for (const target of [node, app.target]) await target.run(CONNECTIONS, 2 * seconds); // V8 compiles.
  const rounds: { lockstep: HttpMeasurement; postgres: HttpMeasurement; ratio: number }[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const [lockstep, postgres] = [await measureTurn(node, seconds), await measureApp(app.target, seconds)];
    rounds.push({ lockstep, postgres, ratio: lockstep.requestsPerSecond / postgres.requestsPerSecond });
  }
  await Promise.all([cluster.stop(), app.server.stop()]);
  if ((await database.run(load.invariant))?.["holds"] !== true) {
    throw new Error("PostgreSQL's tables are wrong");
  }
  const version = String((await database.run("show server_version"))?.["server_version"]).split(" ")[0];
  const ratio = median(rounds.map((round) => round.ratio));
  return { version, poolSize, ...rounds.find((round) => round.ratio === ratio)! };
}

/** @throws Error unless all requests succeed */
async function measureTurn(target: Target, seconds: number): Promise<HttpMeasurement> {
  target.reset();
  await target.run(CONNECTIONS, seconds);
  const measured = target.measurement(CONNECTIONS);
  const { errors, non2xx, statuses } = measured;
  if (non2xx + errors === 0) return measured;
  throw new Error(`${target.name} has failed requests: ${JSON.stringify({ ...statuses, errors })}`);
}

function comparisonText({ what }: DatabaseLoad, figures: DatabaseFigures): string {
  const { lockstep, poolSize, postgres, ratio, version } = figures;
  const row = (name: string, { latencyUs, requestsPerSecond }: HttpMeasurement): string[] => [
    name,
    thousands(requestsPerSecond),
    ...[latencyUs.p50, latencyUs.p99].map(milliseconds),
  ];
  return [
    `${what}: ${ratio.toFixed(1)} times PostgreSQL`,
    `autocannon with ${CONNECTIONS} connections; one server each, synced to disk; the median of ${ROUNDS} alternating rounds`,
    table(
      ["", "requests/s", "p50", "p99"],
      [row("Lockstep", lockstep), row(`Fastify and PostgreSQL ${version}, a pool of ${poolSize}`, postgres)],
    ),
  ].join("\n");
}
