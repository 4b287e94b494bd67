import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Random } from "../../drawing/random.ts";
import { type Actor, defineActor } from "../actor.ts";
import { Answers } from "../checkers/answers.ts";
import { BOOKKEEPING, Depositor } from "../checkers/depositor.ts";
import { remap } from "../simulated-history.ts";
import type { SystemNode } from "../system-node.ts";
import { damageFile, isDispensable } from "../trouble.ts";

export const UNTRUSTED = "no stored byte is trusted";

/**
 * Damages a node's history, also a single node's: while users work, and again afterwards. Each answer must
 * be right or an error, until the node has repaired itself. Other files are damaged by the general faults.
 */
export const damage: Actor = defineActor({
  name: "damage",
  isOperator: true,
  features: BOOKKEEPING,
  needsFiles: true,
  mustSee: ["histories damaged"],
  async act(stage) {
    const cluster = await stage.start();
    const { world, nodes } = cluster;
    const [depositor, random] = [await Depositor.open(cluster, "SEK", UNTRUSTED), world.newRandom()];
    const strike = async (): Promise<SystemNode> => {
      // Of several nodes, always the same: the others have everything that it may lose.
      const node = nodes.find(({ isDamaged }) => isDamaged) ?? random.pick(nodes);
      if (!isDispensable(node, nodes)) return node;
      node.isDamaged = nodes.length > 1;
      if (random.chance(0.6)) await node.stop();
      const what = damageHistory(
        join(node.directory, "history"),
        random.pick(depositor.deposits).amount,
        random,
      );
      if (what !== undefined) {
        world.note(`${node.name}: in the history, ${what}`);
        world.count("histories damaged");
      }
      remap(join(node.directory, "history", "data.mdb"));
      node.start();
      return node;
    };
    await stage.trouble({
      seconds: 8,
      users: depositor.steps,
      faults: { "histories struck": async () => void (await strike()) },
    });
    await stage.quiet();
    for (const node of nodes) await depositor.checkStatement(node);
    const node = await strike();
    await cluster.heal();
    await depositor.checkStatement(node);
    const intact = nodes.find((other) => other !== node);
    if (intact !== undefined) await (await Answers.of(cluster, intact)).checkAt(node, UNTRUSTED);
  },
});

/** Most damage makes a file unreadable. So half of it aims at a stored amount, which stays a number. @returns what it has done */
function damageHistory(folder: string, amount: number, random: Random): string | undefined {
  const path = join(folder, "data.mdb");
  if (!existsSync(path)) return undefined;
  const [bytes, wanted] = [readFileSync(path), Buffer.from(Uint32Array.of(amount).buffer)];
  if (bytes.includes(wanted) && random.chance(0.5)) {
    for (let at = bytes.indexOf(wanted); at >= 0; at = bytes.indexOf(wanted, at)) bytes[at] ^= 1;
    writeFileSync(path, bytes);
    return `the amount ${amount} has a flipped bit`;
  }
  const name = random.pick(readdirSync(folder).toSorted());
  return `${name} ${damageFile(join(folder, name), random)}`;
}
