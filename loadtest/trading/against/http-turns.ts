import { exchangeNodeOf, startCluster } from "../../bench/cluster-processes.ts";
import { openVenue } from "../gateway/http.ts";
import { posting, Target } from "../../bench/http-target.ts";
import { type Form, PLACE_ORDER_URL } from "../orders/place-order.ts";
import { Workplace } from "../../workplace.ts";
import { type Builds, byTurns, type Contestant, type Round } from "./turns.ts";

/** Longer than other loads' turns, because autocannon connects anew for each. */
const TURN_SECONDS = 1;
const WARMUP_TURNS = 8;
const CONNECTIONS = 64;

export interface HttpLoad {
  readonly form: Form;
  readonly seconds: number;
}

/** Compares the CPU time of a node under the load of `http`. */
export async function httpRound({ own, released }: Builds, { form, seconds }: HttpLoad): Promise<Round> {
  const workplace = new Workplace();
  try {
    const [first, second] = [await nodeOf(own, form, workplace), await nodeOf(released, form, workplace)];
    return await byTurns(first, second, Math.ceil(seconds / TURN_SECONDS), WARMUP_TURNS);
  } finally {
    for (const cluster of workplace.clusters) await cluster.kill(...cluster.runningIds);
    await workplace.close();
  }
}

async function nodeOf(build: string, form: Form, workplace: Workplace): Promise<Contestant> {
  const cluster = await startCluster(workplace, 1, [], exchangeNodeOf(build));
  const bodies = await openVenue(cluster.client(), CONNECTIONS, form);
  const target = new Target(
    build,
    cluster.programOf(1).pid,
    cluster.urlOf(1) + PLACE_ORDER_URL,
    posting(bodies),
  );
  return {
    async takeTurn() {
      target.reset();
      cluster.signal(1, "SIGCONT");
      await target.run(CONNECTIONS, TURN_SECONDS);
      cluster.signal(1, "SIGSTOP");
      const { requests, non2xx, errors, statuses, serverUsage, wallSeconds } =
        target.measurement(CONNECTIONS);
      if (non2xx + errors > 0) {
        throw new Error(`${build} has failed requests: ${JSON.stringify({ ...statuses, errors })}`);
      }
      return { commands: requests, costNs: 1e9 * (serverUsage.cpuSeconds || wallSeconds) };
    },
  };
}
