import { Workplace } from "../workplace.ts";
import { measureOne, type Recovery, recoveryTables } from "../recovery.ts";
import type { Builds, Round } from "./turns.ts";

/** Proportions of the venue, as in the manual's figures for ten million orders. */
const ORDERS_PER_MARKET = 10_000;
const ORDERS_PER_ACCOUNT = 100;
const ORDERS_PER_COMMAND = 5;
const MARKETS_MAX = 1_000;
const ACCOUNTS_MAX = 100_000;

/** Costs of a large book by name, in nanoseconds; memory in bytes. */
const costs: Readonly<Record<string, (recovery: Recovery) => number>> = {
  command: ({ commandsPerSecond }) => 1e9 / commandsPerSecond,
  "command, CPU": ({ commandCpuNs }) => commandCpuNs,
  pause: ({ due, onDemand }) => 1_000 * Math.max(due.pauseUs, onDemand.pauseUs),
  restart: ({ restart }) => 1e9 * restart.seconds,
  "restart, CPU": ({ restart }) => 1e9 * restart.cpuSeconds,
  "peak memory": ({ residentBytesMax }) => residentBytesMax,
};

/**
 * Runs `recovery` with one build after the other, because two such nodes might not fit into memory.
 *
 * @param round decides which build is first
 * @returns a round for each cost
 */
export async function largeBookRounds(
  builds: Builds,
  liveOrders: number,
  round: number,
  tell: (what: string) => void,
): Promise<Record<string, Round>> {
  const measure = (build: string): Promise<Recovery> => recoveryOf(build, liveOrders, tell);
  const earlier = round % 2 === 0 ? await measure(builds.released) : undefined;
  const own = await measure(builds.own);
  const released = earlier ?? (await measure(builds.released));
  return Object.fromEntries(
    Object.entries(costs).map(([name, costOf]) => [
      name,
      { thisNs: costOf(own), releasedNs: costOf(released) },
    ]),
  );
}

async function recoveryOf(
  build: string,
  liveOrders: number,
  tell: (what: string) => void,
): Promise<Recovery> {
  const options = {
    markets: Math.min(MARKETS_MAX, Math.ceil(liveOrders / ORDERS_PER_MARKET)),
    accounts: Math.min(ACCOUNTS_MAX, Math.ceil(liveOrders / ORDERS_PER_ACCOUNT)),
    commands: Math.ceil(liveOrders / ORDERS_PER_COMMAND),
    nodeFlags: [],
  };
  const workplace = new Workplace();
  try {
    const recovery = await measureOne(liveOrders, options, { workplace, tell }, build);
    tell(`${build}\n${recoveryTables([recovery])}`);
    return recovery;
  } finally {
    await workplace.close();
  }
}
