import { accessService } from "@lockstep/domain/access/access-messages";
import { Access, accessLimits } from "@lockstep/domain/access/access-service";
import type { FundingLimits } from "@lockstep/domain/accounts/accounts-limits";
import { accountsService } from "@lockstep/domain/accounts/accounts-messages";
import { AccountsOffice } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import type { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import type { Application } from "@lockstep/host/application";
import { application as accountsOnly } from "../../application.ts";
import type { SystemScenario } from "../scenario.ts";
import { type AnyApi, SystemCluster } from "../system-cluster.ts";
import { trouble } from "../trouble.ts";

const TURNS = 10;
const PAUSE_MS = 200;
const KEYS_MAX = 4;
const FUNDING: FundingLimits = {
  referencesMax: 8,
  referenceKeptUs: 1_000_000,
  withdrawalsMax: 4,
  openWithdrawalsMax: 2,
};

const application: Application = {
  ...accountsOnly,
  services: () => [
    accountsService(new AccountsOffice(new Ledger(), undefined, FUNDING)),
    accessService(new Access({ ...accessLimits, apiKeysMax: KEYS_MAX, apiKeysPerPrincipalMax: KEYS_MAX })),
  ],
};

/** Deposits, withdrawals and key rotations turn small tables over ten times, while nodes fail and load snapshots. */
export const tablesScenario: SystemScenario = {
  name: "tables",
  async play(world) {
    const cluster = await SystemCluster.start(world, { application });
    const send = (path: string, fields: object): Promise<AnyApi["commands"][string]["reply"]> =>
      cluster.operator.command(path, fields).catch((error: LockstepError) => {
        const isForRoom = /^TOO_MANY_|_FULL$/.test(error.code);
        world.check("steady use fills no table", !isForRoom, () => `${path} was told ${error.code}`);
        throw error;
      });
    const { assetId } = await send("accounts.create-asset", { code: "EUR", decimals: 2 });
    const { accountId } = await send("accounts.open-account", { ownerPrincipalId: 101 });
    const money = { accountId, assetId, amount: 2 };
    await send("accounts.deposit", money);
    await send("accounts.set-withdrawal-limit", { assetId, amount: 1 });
    await send("access.create-principal", { principalId: 101, name: "bot", roles: ["trader"] });

    const random = world.newRandom();
    const deposits = new Use(FUNDING.referencesMax, PAUSE_MS, async (nth) => {
      await send("accounts.credit-deposit", { ...money, reference: `bank/${nth}` });
      const earlier = Math.max(1, nth - random.below(FUNDING.referencesMax));
      if (random.chance(0.3)) {
        await send("accounts.credit-deposit", { ...money, reference: `bank/${earlier}` });
      }
    });
    const withdrawals = new Use(FUNDING.withdrawalsMax, 2 * PAUSE_MS, async () => {
      const { withdrawalId } = await send("accounts.request-withdrawal", { ...money, destination: "DE02" });
      await send("accounts.cancel-withdrawal", { accountId, withdrawalId, note: "" });
    });
    const keys = new Use(KEYS_MAX, 2 * PAUSE_MS, async (nth) => {
      await send("access.create-api-key", { principalId: 101, keyId: `key-${nth}`, encryptedSecret: "AA==" });
      if (nth > 1) await send("access.revoke-api-key", { keyId: `key-${nth - 1}` });
    });
    const uses = [deposits, withdrawals, keys];
    await trouble([cluster], { seconds: 12, users: uses.map((use) => () => use.once()) });
    await Promise.all(uses.map((use) => use.finish()));

    const [{ free }] = (await cluster.operator.query("accounts.balances", { accountId })).balances;
    const paid = money.amount * (deposits.count + 1);
    world.check(
      "our books equal the provider's",
      free === paid,
      () => `${paid} were paid in, and ${free} credited`,
    );
    world.count("entries turned over", deposits.count + withdrawals.count + keys.count);
  },
};

/** Adds one entry after the other to a table of this size. */
class Use {
  count = 0;

  constructor(
    private readonly size: number,
    private readonly pauseMs: number,
    private readonly add: (nth: number) => Promise<void>,
  ) {}

  async once(): Promise<void> {
    await this.add(++this.count);
    await new Promise((resolve) => setTimeout(resolve, this.pauseMs));
  }

  async finish(): Promise<void> {
    while (this.count < (TURNS + 1) * this.size) await this.once();
  }
}
