import type { VersionReport } from "@lockstep/cluster/client/admin-messages";
import { Activation } from "@lockstep/cluster/members/activation";
import { versionOf } from "@lockstep/host/application";
import { access, accounts } from "@lockstep/host/features";
import { type Actor, defineActor } from "../actor.ts";
import { isReady } from "../system-cluster.ts";
import { insist, lockstep } from "../tools.ts";
import type { World } from "../world.ts";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";

/** Format version of the last release, or the one with which a later fork begins. */
const RELEASED_VERSION = Math.max(8, accountsContract.oldestVersion ?? 0);

/** Begins the log at the last release's versions. While users work, it installs a new build node by node, and activates it. */
export const activate: Actor = defineActor({
  name: "activate",
  isOperator: true,
  features: [accounts, access],
  mustSee: ["upgrades"],
  async act(stage) {
    const { world } = stage;
    beginLogsAt(RELEASED_VERSION, world);
    world.isUpgrade = true;
    const cluster = await stage.start();
    const version = versionOf(cluster.deployment.application);
    const inactive = async (): Promise<string[]> => {
      const { services = [] } = JSON.parse(
        (await lockstep(cluster, "upgrade --json")).stdout,
      ) as VersionReport;
      return services
        .filter(({ active, supported }) => Object.values(supported).some((each) => each > active))
        .map(({ name }) => name);
    };
    const before = await inactive();
    const upgrade = async (): Promise<void> => {
      for (const node of cluster.nodes) {
        node.commit = "upgraded";
        await node.stop();
        node.start();
        await world.within(2_000, () => isReady(node));
      }
      await insist(cluster, `upgrade activate ${version}`);
    };
    await stage.trouble({ tasks: [upgrade] });
    const left = await inactive();
    world.check(
      "a version is active when all voters support it",
      left.length === 0,
      () => `${left.join()} stays behind`,
    );
    // A fork may have no service with a new version.
    if (before.length > 0 || version === RELEASED_VERSION) world.count("upgrades");
  },
});

/** Makes the new logs of this run begin as those of an earlier release did. */
function beginLogsAt(versionMax: number, { outside }: World): void {
  const { prototype } = Activation;
  const real = Object.getOwnPropertyDescriptor(prototype, "initialSteps")!;
  Object.defineProperty(prototype, "initialSteps", {
    get(this: Activation) {
      const steps = real.get!.call(this) as Activation["initialSteps"];
      return steps.length === 0 ? [] : this.steps(versionMax);
    },
  });
  outside.resources.add(() => Object.defineProperty(prototype, "initialSteps", real));
}
