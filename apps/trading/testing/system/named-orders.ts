import type { SystemCluster } from "@lockstep/test-kit/system/system-cluster";

/** Checks that the history has each order with a client order id at most once, and every confirmed one. */
export async function checkNamedOrders(
  { operator, world }: SystemCluster,
  account: { readonly accountId: number; readonly marketId: number },
  confirmed: readonly string[],
): Promise<void> {
  let names: string[] = [];
  // A node that has caught up from a snapshot says that its history is incomplete, until it has fetched the rest.
  await world.within(120_000, async () => {
    const { orders, completeSinceUs } = await operator.query("exchange.placed-orders", {
      ...account,
      pageSize: 500,
    });
    names = orders.flatMap(({ clientOrderId }: { clientOrderId?: string }) => clientOrderId || []);
    return !completeSinceUs;
  });
  const twice = names.find((name, at) => names.indexOf(name) < at);
  world.check("exactly once", twice === undefined, () => `order ${twice} was placed twice`);
  const lost = confirmed.find((name) => !names.includes(name));
  world.check(
    "the history equals the replies",
    lost === undefined,
    () => `order ${lost} is not among ${names.join()}`,
  );
}
