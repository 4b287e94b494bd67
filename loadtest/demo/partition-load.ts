import { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { nodeWorld } from "@lockstep/cluster/client/node-world";
import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { TcpDialer } from "@lockstep/cluster/transport/tcp";
import { Role } from "@lockstep/domain/contract/context";
import { setUpVenue } from "../trading/orders/venue-setup.ts";
import { drawLap } from "../trading/orders/market-orders.ts";
import { OrderFlow } from "../trading/orders/order-flow.ts";
import { RunGenerator } from "../trading/orders/run-generator.ts";

/*
 * Orders for one partition, in a process of its own, until it is ended: the address of its node, and the file with the
 * cluster's secret.
 */
const [, , address, secretPath, markets, accounts] = process.argv;
const client = new ClusterClient({
  dialer: new TcpDialer(),
  endpoints: [address],
  secret: readClientSecret(secretPath),
  owner: { principalId: 0, roles: Role.Gateway },
  world: nodeWorld,
});
const venue = await setUpVenue(client, { markets: Number(markets), accounts: Number(accounts) });
const lap = drawLap(100, 2_000);
const flow = new OrderFlow(lap, venue);
const generator = new RunGenerator({ client, flow, runCommands: 512, window: 64_512, rate: undefined });
await generator.open();
generator.start();
console.log("the books are filled");
