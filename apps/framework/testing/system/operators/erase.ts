import { access } from "@lockstep/host/features";
import { type Actor, defineActor } from "../actor.ts";
import { REGULARS, Venue } from "../scenarios/erasure.ts";
import { guestList } from "../scenarios/guest-list.ts";

/** Time in which a node rewrites its keyring's file after an erasure or damage. */
const REWRITE_MS = 3_000;

/** Erases guests. They must be unreadable on every node and disk, and after every restore. */
export const erase: Actor = defineActor({
  name: "erase",
  isOperator: true,
  features: [access, guestList],
  mustSee: ["guests erased", "guests read"],
  async act(stage) {
    const cluster = await stage.start();
    const { world, nodes } = cluster;
    const [venue, random] = [new Venue(cluster), world.newRandom()];
    while (venue.count < REGULARS) await venue.register();
    stage.afterRestore.push((node) => venue.look(node, true));
    const users = [
      () => venue.turnOver().then(() => world.sleep(random.exponential(400))),
      () => venue.look(random.pick(nodes), false).then(() => world.sleep(1_000)),
    ];
    await stage.trouble({ users });
    await world.sleep(REWRITE_MS);
    for (const node of nodes) await venue.look(node, true);
  },
});
