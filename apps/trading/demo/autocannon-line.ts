/** Order that finds no offer at its price and is cancelled at once: the book does not fill, and money never runs out. */
const order = {
  accountId: 1,
  market: "BTC-USD",
  side: "buy",
  price: "1",
  quantity: "0.01",
  timeInForce: "immediateOrCancel",
};
/** Requests a second that three new nodes and autocannon reach on two cores, also through a follower. */
const RATE = 2_000;

/** Writes a command that places orders in the demo. autocannon follows no redirect, so the node passes them to the leader. */
export function autocannonLine(url: string, key: string): string {
  const headers = `-H 'X-Lockstep-Key: ${key}' -H 'Content-Type: application/json'`;
  const target = `'${url}/v1/exchange/place-order?forward=true'`;
  return `npx autocannon -c 64 -R ${RATE} -m POST ${headers} -b '${JSON.stringify(order)}' ${target}`;
}
