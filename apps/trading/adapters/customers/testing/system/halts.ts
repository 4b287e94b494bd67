import type { Random } from "@lockstep/test-kit/drawing/random";
import { attempt } from "@lockstep/test-kit/system/checkers/money";
import type { SystemCluster } from "@lockstep/test-kit/system/system-cluster";

/** An operator halts a customer for a moment, while deposits, recalls, levels and exports go on. */
export async function haltForAMoment(
  { operator, world }: SystemCluster,
  customers: readonly { readonly accountId: number }[],
  random: Random,
): Promise<void> {
  const { accountId } = random.pick(customers);
  const withdrawals = async (): Promise<{ withdrawalId: string; status: string }[]> =>
    (await operator.query("accounts.withdrawals", { accountId })).withdrawals;
  await world.sleep(random.exponential(2_000));
  const queries = { command: (path: string, fields: object) => operator.query(path, fields) };
  // Before version 6 is activated, blocks have no owners.
  if ((await attempt(world, queries, "accounts.account-blocks", { accountId })) === undefined) return;
  await operator.command("exchange.halt-account", { accountId });
  const approved = (await withdrawals()).filter(({ status }) => status !== "awaitingApproval");
  await world.sleep(random.exponential(1_000));
  const { blocks }: { blocks: { reason: string }[] } = await operator.query("accounts.account-blocks", {
    accountId,
  });
  world.check(
    "a block ends only by its owner",
    blocks.some(({ reason }) => reason === "operator"),
    () => `the halt of account ${accountId} is gone`,
  );
  const late = (await withdrawals()).filter(
    ({ withdrawalId, status }) =>
      status !== "awaitingApproval" &&
      status !== "cancelled" &&
      !approved.some((each) => each.withdrawalId === withdrawalId),
  );
  world.check(
    "no withdrawal is paid that a new request would be refused",
    late.length === 0,
    () => `approved during a halt: ${JSON.stringify(late)}`,
  );
  await operator.command("accounts.suspend-account", { accountId, suspended: false });
  world.count("customers halted");
}
