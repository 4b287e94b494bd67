import { LockstepClient, LockstepError } from "@lockstep/gateway/client";
import { Chance } from "./chance.ts";

/** Time between two refills of the bots' accounts. */
export const PURSES_MS = 60_000;

/** Connects a demo's program by `LOCKSTEP_URL` and `LOCKSTEP_KEY`. Another `LOCKSTEP_SEED` gives other bots. */
export function connectBots(): { readonly client: LockstepClient; readonly chance: Chance } {
  const { LOCKSTEP_URL = "http://127.0.0.1:8080", LOCKSTEP_KEY = "dev", LOCKSTEP_SEED = "1" } = process.env;
  const client = new LockstepClient({ urls: LOCKSTEP_URL, key: LOCKSTEP_KEY });
  return { client, chance: new Chance(Number(LOCKSTEP_SEED)) };
}

/** Repeats an action at random intervals until the client is closed. */
export async function keepActing(
  client: LockstepClient,
  chance: Chance,
  meanMs: number,
  act: () => Promise<void>,
): Promise<void> {
  while (client.state === "online" || client.state === "connecting") {
    await unlessRefused(act);
    await new Promise((resolve) => setTimeout(resolve, meanMs * (0.25 + 1.5 * chance.next())));
  }
}

/** Runs an action and ignores refusals and lost connections: a bot's next action reads the state again. */
export async function unlessRefused(act: () => Promise<void>): Promise<void> {
  try {
    await act();
  } catch (error) {
    if (!(error instanceof LockstepError)) throw error;
  }
}

/**
 * Refills accounts that have less than half of their target balance: fees and visitors take some.
 *
 * @param targets minor units by asset code
 */
export async function refill(
  client: LockstepClient,
  accountIds: readonly number[],
  targets: ReadonlyMap<string, number>,
): Promise<void> {
  const { assets } = await client.query("accounts.assets", {});
  const fill = async (accountId: number): Promise<void> => {
    const { balances } = await client.query("accounts.balances", { accountId });
    for (const { assetId, code } of assets) {
      const full = targets.get(code) ?? 0;
      const { free = 0, held = 0 } = balances.find((balance) => balance.assetId === assetId) ?? {};
      if (free + held >= full / 2) continue;
      await client.command("accounts.deposit", { accountId, assetId, amount: full - free - held });
    }
  };
  await Promise.all(accountIds.map(fill));
}
