import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { pause } from "@lockstep/test-kit/until";
import { noAnswers } from "../../bench/closed-loops.ts";
import { exchangeNode, exchangeNodeOf, startCluster } from "../../bench/cluster-processes.ts";
import { usageDuring } from "../../bench/process-usage.ts";
import { openSession, type SessionProtocol } from "../gateway/sessions.ts";
import type { Mix } from "../orders/order-mix.ts";
import type { Form } from "../orders/place-order.ts";
import { setUpVenue } from "../orders/venue-setup.ts";
import { Workplace } from "../../workplace.ts";
import { type Builds, byTurns, type Contestant, type Round } from "./turns.ts";

const TURN_SECONDS = 0.4;
const WARMUP_TURNS = 12;
const SESSIONS = 4;
/** Requests in flight of each session. */
const WINDOW = 125;

export interface SocketsLoad {
  readonly protocol: SessionProtocol;
  readonly form: Form;
  readonly mix: Mix;
  readonly markets: number;
  readonly seconds: number;
}

/** Compares the CPU time of a node that takes orders through FIX sessions or JSON WebSockets. */
export async function socketRound({ own, released }: Builds, load: SocketsLoad): Promise<Round> {
  const workplace = new Workplace();
  try {
    const [first, second] = [await nodeOf(own, load, workplace), await nodeOf(released, load, workplace)];
    return await byTurns(first, second, Math.ceil(load.seconds / TURN_SECONDS), WARMUP_TURNS);
  } finally {
    for (const cluster of workplace.clusters) await cluster.kill(...cluster.runningIds);
    await workplace.close();
  }
}

async function nodeOf(build: string, load: SocketsLoad, workplace: Workplace): Promise<Contestant> {
  const [port] = (await firstOfFreePorts(1, 1)) as [number];
  const cluster = await startCluster(workplace, 1, [], {
    ...exchangeNodeOf(build),
    args: [...exchangeNode.args, ...load.protocol.nodeFlags(port)],
  });
  const venue = await setUpVenue(cluster.client(), { markets: load.markets, accounts: SESSIONS });
  const answers = noAnswers();
  const { protocol, form, mix } = load;
  const target = { protocol, form, mix, url: cluster.urlOf(1), port, venue, window: WINDOW, answers };
  const sessions = await Promise.all(Array.from({ length: SESSIONS }, (_, nth) => openSession(target, nth)));
  const answered = (): number => sessions.reduce((sum, session) => sum + session.answered, 0);
  return {
    async takeTurn() {
      const before = answered();
      const { usages, wallSeconds } = await usageDuring([cluster.programOf(1).pid], async () => {
        cluster.signal(1, "SIGCONT");
        for (const session of sessions) session.start();
        await pause(TURN_SECONDS);
        await Promise.all(sessions.map((session) => session.rest()));
        cluster.signal(1, "SIGSTOP");
      });
      if (answers.refused.size > 0) {
        throw new Error(`${build} has rejected requests: ${JSON.stringify([...answers.refused])}`);
      }
      return { commands: answered() - before, costNs: 1e9 * (usages[0]?.cpuSeconds ?? wallSeconds) };
    },
  };
}
