import { BUSY_SHOW_ID } from "@lockstep/domain/ticketing/halls/demo-shows";
import { access, accounts, email } from "@lockstep/host/features";
import { Chance } from "@lockstep/host/features/demo/chance";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { checkConservation } from "@lockstep/test-kit/system/checkers/money";
import type { LockstepClient } from "../../client/index.ts";
import { startTheatregoers } from "../../demo/theatregoers.ts";
import { theatre } from "../../feature.ts";

/** The theatregoers that `npm start` runs. No error may end them. */
export const demoGuests: Actor = defineActor({
  name: "demo-guests",
  features: [accounts, email, theatre, access],
  builtIn: ["demo"],
  mode: "demo",
  mustSee: ["tickets of the demo"],
  async act(stage) {
    const cluster = await stage.start();
    const { world, operator } = cluster;
    const client: LockstepClient = cluster.connect(cluster.key);
    await startTheatregoers(client, new Chance(world.random.nextUint32()));
    await stage.trouble({ seconds: 8 });
    client.close();
    await checkConservation(cluster, {});
    world.count(
      "tickets of the demo",
      (await operator.query("ticketing.show", { showId: BUSY_SHOW_ID })).soldCount,
    );
  },
});
