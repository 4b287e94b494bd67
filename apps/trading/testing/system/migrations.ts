import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Acting } from "@lockstep/domain/contract/services/extensions/product-requests";
import type { ExchangeRequests } from "@lockstep/domain/exchange/extensions/exchange-hooks";
import type { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import type { Application } from "@lockstep/host/application";
import { defineExtension, table, u32, u53 } from "@lockstep/host/extension";
import { access, accounts, defineApplication } from "@lockstep/host/features";
import { releaseNumbers } from "@lockstep/host/node/versions/numbers-file";
import type { SystemMutant, SystemScenario } from "@lockstep/test-kit/system/scenario";
import { SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import { insist } from "@lockstep/test-kit/system/tools";
import { trouble } from "@lockstep/test-kit/system/trouble";
import type { World } from "@lockstep/test-kit/system/world";
import { trading } from "../../feature.ts";

const INVARIANT = "handlers see only rows that are migrated, once";
const [TREASURY, BONUSES, SHOP, EUR] = [1, 2, 3, 1];
const [FUNDS, FIRST_POINTS] = [1_000_000_000, 100];
/** Members above this number join after the activation. */
const MEMBERS = 3_000;
/** Its migration fails until version 4. */
const ODD_MEMBER = 2_222;
const [memberId, points] = [u32("the member"), u53("points")];

type Member = Record<"points" | "moved" | "passes", number>;
type Subject = { readonly key: number; readonly row: Member };

const MIGRATIONS = {
  Move: {
    table: "members",
    handle({ key, row }: Subject, { send, version }: Acting<ExchangeRequests> & { version: number }): void {
      send("accounts.transfer", { accountId: TREASURY, toAccountId: BONUSES, assetId: EUR, amount: 1 });
      if (key === ODD_MEMBER && version < 4) throw new Error("an odd member");
      row.moved = row.points;
      row.passes++;
    },
  },
  Tenths: { table: "members", handle: ({ row }: Subject): void => void [(row.moved *= 10), row.passes++] },
};

function award(member: Member, version: number): void {
  if (version === 1) member.points++;
  else member.moved += version === 2 ? 1 : 10;
}

/**
 * Releases a version of a club. Version 2 moves the points to a new column and pays a bonus for each member, version 3 counts
 * them in tenths, and version 4 has a fix.
 */
function release(build: number, directory: string): Application {
  const later = { moved: points, passes: u32("migrations that it has passed") };
  const club = defineExtension(trading, {
    name: "club",
    doc: "Awards points.",
    module: pathToFileURL(join(directory, "club.js")).href,
    version: build,
    uses: ["accounts.transfer"],
    state: { members: table(memberId, { points, ...((build >= 2 && later) as typeof later) }) },
    rejections: { Regretted: "The award is taken back." },
    migrations: Object.fromEntries(Object.entries(MIGRATIONS).slice(0, build - 1)) as {},
    commands: {
      Fill: {
        handle(_, { state }) {
          for (let id = 1; id <= MEMBERS; id++) state.members.set(id, { points: FIRST_POINTS });
        },
      },
      Award: {
        fields: { memberId, regrets: u32("1 to reject it") },
        handle({ memberId: id, regrets }, { state, version, reject }) {
          if (id > MEMBERS && version < 3) return reject("Regretted");
          award(state.members.get(id) ?? state.members.set(id, {}), version);
          return regrets === 1 ? reject("Regretted") : undefined;
        },
      },
    },
    queries: {
      Member: {
        fields: { memberId },
        reply: { ...later, version: u32("the active version") },
        handle({ memberId: id }, { state, version }) {
          const { moved = 0, passes = 0 } = state.members.get(id) ?? {};
          return { moved, passes, version };
        },
      },
    },
    // The amounts name the members.
    beforeTransfer({ amount }, { state, version }) {
      if (amount <= MEMBERS) award(state.members.get(amount)!, version);
    },
    afterFunding({ accountId, change }, { state, version }) {
      if (accountId === TREASURY && change <= MEMBERS) award(state.members.get(change)!, version);
    },
  });
  const features = [accounts, access, trading, club];
  const application = defineApplication({
    name: "exchange",
    description: "",
    module: import.meta.url,
    features,
  });
  const service = club.numbers!.service!;
  releaseNumbers(service, service.numbers, service.numbers.version);
  return application;
}

/** Two migrations of one table, of which one pays and fails for a row, run while users award points and nodes fail. */
async function play(world: World): Promise<void> {
  const cluster = await SystemCluster.start(world, { application: release(1, world.directory) });
  const { operator } = cluster;
  await operator.command("accounts.create-asset", { code: "EUR", decimals: 2 });
  for (const _ of [TREASURY, BONUSES, SHOP]) {
    await operator.command("accounts.open-account", { ownerPrincipalId: 1 });
  }
  await operator.command("accounts.deposit", { accountId: TREASURY, assetId: EUR, amount: FUNDS });
  await operator.command("club.fill", {});
  const builds = [2, 3, 4].map((build) => release(build, world.directory));
  await cluster.deploy({ application: builds.at(-1)! });
  await cluster.heal();

  const awards = new Map<number, number>();
  const user = (): (() => Promise<void>) => {
    const random = world.newRandom();
    return async () => {
      const id = random.pick([ODD_MEMBER, MEMBERS - random.below(40), 1 + random.below(MEMBERS + 300)]);
      const way = random.pick(["command", "regret", "deposit", "transfer", "query"]);
      const outcome = await reach(cluster, id, way).then(
        () => "applied",
        (error: LockstepError) => error.code,
      );
      const isExpected = ["applied", "REGRETTED"].includes(outcome) || id === ODD_MEMBER;
      world.check(INVARIANT, isExpected, () => `a ${way} for member ${id} was told ${outcome}`);
      const hasAwarded = way === "command" || (["deposit", "transfer"].includes(way) && id <= MEMBERS);
      if (outcome === "applied" && hasAwarded) awards.set(id, (awards.get(id) ?? 0) + 1);
      await world.sleep(random.exponential(isMigrating() ? 2 : 300));
    };
  };
  const isMigrating = (): boolean =>
    (cluster.leader?.running?.node.node.applier.machine.timers.count ?? 0) > 0;
  const activate = (version: number): Promise<unknown> => insist(cluster, `upgrade activate club ${version}`);
  const upgrade = async (): Promise<void> => {
    for (const version of world.random.pick([[2, 3], [3]])) await activate(version);
  };
  await trouble([cluster], { seconds: 8, users: Array.from({ length: 6 }, user), tasks: [upgrade] });

  const settled = async (): Promise<string> => {
    const ask = () => operator.query("club.pending-migrations", {});
    await world.within(30_000, async () => (await ask()).pending.length === 0);
    return (await ask()).failed.map(({ name, key }: Record<string, string>) => `${name} ${key}`).join();
  };
  const failed = await settled();
  world.check(INVARIANT, failed === `Move ${ODD_MEMBER}`, () => `the failed rows are [${failed}]`);
  await activate(4);
  world.check(INVARIANT, (await settled()) === "", () => "a row has failed after the fix");
  for (const [id, count] of awards) {
    const { moved } = await operator.query("club.member", { memberId: id });
    const due = 10 * (count + (id <= MEMBERS ? FIRST_POINTS : 0));
    world.check(INVARIANT, moved === due, () => `member ${id} has ${moved} tenths instead of ${due}`);
    world.count("awards beside migrations", count);
  }
  const { free } = await operator.query("accounts.balance", { accountId: BONUSES, assetId: EUR });
  world.check(INVARIANT, free === MEMBERS, () => `${MEMBERS} members got ${free} bonuses`);
}

async function reach({ operator, world }: SystemCluster, id: number, way: string): Promise<void> {
  const money = { accountId: TREASURY, assetId: EUR, amount: id };
  if (way === "deposit") await operator.command("accounts.deposit", money);
  else if (way === "transfer") {
    await operator.command("accounts.transfer", { ...money, toAccountId: SHOP });
  } else if (way === "query") {
    const { passes, version } = await operator.query("club.member", { memberId: id });
    const due = id > MEMBERS ? 0 : version - 1;
    world.check(INVARIANT, passes === due, () => `member ${id} has ${passes} passes in version ${version}`);
  } else await operator.command("club.award", { memberId: id, regrets: way === "regret" ? 1 : 0 });
}

export const migrationsScenario: SystemScenario = { name: "migrations", play };

export const MIGRATION_MUTANTS: readonly SystemMutant[] = [
  {
    name: "handlers that run between the slices of a migration, on rows as they are",
    scenario: "migrations",
    foundBy: 1,
    invariant: INVARIANT,
    edits: [{ module: "/declaration/migration-guard.js", from: "table.guard = guard", to: "void guard" }],
  },
  {
    name: "a command that waits for a migration, and whose retry gets the stored rejection",
    scenario: "migrations",
    foundBy: 3,
    invariant: INVARIANT,
    edits: [{ module: "/state-machine/state-machine.js", from: "return !isPostponed", to: "return true" }],
  },
];
