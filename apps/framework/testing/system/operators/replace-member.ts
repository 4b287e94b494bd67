import { type Actor, defineActor } from "../actor.ts";
import { Answers } from "../checkers/answers.ts";
import { BOOKKEEPING, Depositor } from "../checkers/depositor.ts";
import { insist } from "../tools.ts";

const NEW_ID = 4;

/** Replaces a member as the manual says, while users work. The new one must answer as the others do, also about the past. */
export const replaceMember: Actor = defineActor({
  name: "replace-member",
  isOperator: true,
  features: BOOKKEEPING,
  needsFiles: true,
  mustSee: ["members replaced", "answers compared"],
  async act(stage) {
    const cluster = await stage.start({ nodes: 3 });
    const { world, nodes } = cluster;
    const depositor = await Depositor.open(cluster, "DKK", "the history equals the replies");
    const [old, added] = [world.random.pick(nodes), cluster.newNode(NEW_ID)];
    const replace = async (): Promise<void> => {
      await insist(cluster, `members add ${NEW_ID}=${added.host}`, /already/);
      added.start();
      await insist(cluster, `members promote ${NEW_ID}`, /already/);
      nodes.push(added);
      await depositor.checkStatement(added); // The old member may have the only whole history.
      old.isRetired = true;
      await insist(cluster, `members remove ${old.nodeId}`, /not a member/);
      world.network.aliases.set(old.host, added.host);
      await old.stop();
      nodes.splice(nodes.indexOf(old), 1);
      world.count("members replaced");
    };
    await stage.trouble({ users: depositor.steps, tasks: [replace] });
    await stage.quiet();
    for (const node of nodes) await depositor.checkStatement(node);
    await (await Answers.of(cluster, nodes[0])).checkAt(added, "a view equals a fresh query");
  },
});
