import { type Actor, defineActor } from "../actor.ts";
import { Answers } from "../checkers/answers.ts";
import { BOOKKEEPING, Depositor } from "../checkers/depositor.ts";
import { SimulatedStore } from "../simulated-store.ts";
import { playTogether, type Stage } from "../stage.ts";
import { erase } from "./erase.ts";
import { restore, RESTORES, startRestored } from "./restore.ts";
import { WatchedBackup } from "./watched-backup.ts";

const LOSS_MS_MAX = 5_000;

const actor = defineActor({
  name: "backup",
  isOperator: true,
  features: BOOKKEEPING,
  builtIn: ["backup"],
  needsFiles: true,
  mustSee: ["restores", "answers compared"],
  act,
});

/** Backs up to a store that fails, and restores: as of an instant in the trouble, and at the end, where every query must agree. */
export const backup: Actor = {
  ...actor,
  play: (world) => playTogether(world, [erase, actor], { mode: "development" }),
};

async function act(stage: Stage): Promise<void> {
  const store = stage.shared(SimulatedStore.open);
  const cluster = await stage.start({ args: store.args });
  const { world, nodes } = cluster;
  const random = world.newRandom();
  const depositor = await Depositor.open(cluster, "ILS", RESTORES);
  const watched = new WatchedBackup(cluster, store, depositor);
  if (random.chance(0.2)) await watched.meetIntruder();
  let early = watched.claim();
  const disturb = async (): Promise<void> => {
    await world.sleep(random.exponential(3_000));
    const [name, fault] = random.pick(Object.entries(store.faults));
    world.note(`fault: ${name}`);
    world.count(name);
    await fault(cluster, random);
  };
  await stage.trouble({
    users: [...depositor.steps, disturb],
    tasks: [async () => void (early = watched.claim())],
  });
  await stage.quiet();
  if (early.position > 0) await restore(cluster, early);
  await watched.catchUp();
  await watched.checkChunks();
  await watched.catchUp("a restore loses five seconds at most", LOSS_MS_MAX);
  if (early.position > 0 && random.chance(0.3)) {
    const node = await restore(cluster, { ...early, objects: store.copy() }, true);
    await startRestored(cluster, node);
    for (const check of stage.afterRestore) await check(node);
    node.kill();
  }

  await random.pick([async () => {}, () => watched.unmount(), () => watched.damageObject()])();
  const original = nodes.find(({ isDamaged }) => !isDamaged)!;
  await depositor.checkStatement(original);
  const answers = await Answers.of(cluster, original);
  await watched.catchUp();
  const hasAllLog = await watched.hasAllLog();
  const node = await restore(cluster, watched.claim());
  await startRestored(cluster, node);
  await depositor.checkStatement(node);
  await answers.checkAt(node, RESTORES);
  await depositor.checkPast(node, hasAllLog);
  for (const check of stage.afterRestore) await check(node);
  node.kill();
}
