import { type Actor, defineActor } from "../actor.ts";
import { BOOKKEEPING, Depositor } from "../checkers/depositor.ts";

/** An accountant deposits money, and reads the statement and past balances at every node. */
export const statements: Actor = defineActor({
  name: "statements",
  features: BOOKKEEPING,
  builtIn: ["past"],
  needsFiles: true,
  mustSee: ["statements read", "past balances read"],
  async act(stage) {
    const cluster = await stage.start();
    const { world, nodes } = cluster;
    const depositor = await Depositor.open(cluster, "NOK", "the history equals the replies");
    await stage.trouble({ seconds: 12, users: depositor.steps });
    for (const node of nodes) await depositor.checkStatement(node);
    await depositor.checkPast(
      world.random.pick(nodes.filter(({ isDamaged }) => !isDamaged)),
      nodes.length === 1,
    );
  },
});
