import { exchangeNodeOf, startCluster } from "../../bench/cluster-processes.ts";
import { Workplace } from "../../workplace.ts";
import { run } from "./released-build.ts";
import { type Builds, byTurns, type Contestant, type Round, type Turn } from "./turns.ts";

const TURNS = 4;
const WARMUP_TURNS = 1;

/** Compares the time from the start of a single node, with its data from an earlier run, until it is ready. */
export async function startRound({ own, released }: Builds): Promise<Round> {
  const workplace = new Workplace();
  const nodeOf = async (build: string): Promise<Contestant> => {
    const cluster = await startCluster(workplace, 1, [], exchangeNodeOf(build));
    await cluster.kill(1);
    return {
      async takeTurn() {
        const turn = await timed(() => cluster.startNodes(1));
        await cluster.kill(1);
        return turn;
      },
    };
  };
  try {
    return await byTurns(await nodeOf(own), await nodeOf(released), TURNS, WARMUP_TURNS);
  } finally {
    await workplace.close();
  }
}

/** Compares the time of `lockstep --help`, from its second call on. */
export function helpRound({ own, released }: Builds): Promise<Round> {
  const cliOf = (build: string): Contestant => ({
    takeTurn: () => timed(() => run(build, process.execPath, ["apps/cli/dist/main.js", "--help"])),
  });
  return byTurns(cliOf(own), cliOf(released), TURNS, WARMUP_TURNS);
}

async function timed(work: () => Promise<unknown>): Promise<Turn> {
  const beganMs = performance.now();
  await work();
  return { commands: 1, costNs: 1e6 * (performance.now() - beganMs) };
}
