import type { SystemCluster } from "../system-cluster.ts";
import type { World } from "../world.ts";

/**
 * Checks that each asset's balances add up to what has come from outside.
 *
 * @param expected net deposits of the assets that the scenario knows, by id
 * @returns the total of each asset
 */
export async function checkConservation(
  { operator, world }: SystemCluster,
  expected: Readonly<Record<number, number>>,
): Promise<Map<number, number>> {
  const totals = new Map<number, number>();
  for (const { assetId, deposited, free, held } of (await operator.query("accounts.conservation", {}))
    .assets) {
    const due = expected[assetId] ?? deposited;
    world.check(
      "money is conserved",
      free + held === due && deposited === due,
      () => `accounts have ${free + held} of asset ${assetId}, not ${due}`,
    );
    totals.set(assetId, deposited);
  }
  return totals;
}

/** Sends a command that a service may reject, but that no extension may fail on. @returns undefined after a rejection */
export async function attempt<Reply = Record<string, never>>(
  world: World,
  client: { command(path: string, fields: object): Promise<unknown> },
  path: string,
  fields: object,
): Promise<Reply | undefined> {
  try {
    const reply = (await client.command(path, fields)) as Reply;
    world.count(`${path} accepted`);
    return reply;
  } catch (error) {
    const { status = 0, code = "" } = error as { readonly status?: number; readonly code?: string };
    if (![404, 409, 422].includes(status)) throw error;
    world.check("no handler fails", !/_(FAILED|INCOMPLETE)$/.test(code), () => `${path}: ${code}`);
    return undefined;
  }
}
