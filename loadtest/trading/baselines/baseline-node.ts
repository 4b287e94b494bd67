import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { startNode } from "@lockstep/cluster/node/start-node";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { encoders, OrderStatus } from "@lockstep/domain/exchange/exchange-messages";
import { openNodeLog } from "@lockstep/host/features/jetstream/node-log";
import type { Service } from "@lockstep/domain/contract/context";
import { sayReady, stopOnSignal } from "../../bench/server-ready.ts";
import { bareExchange } from "./bare-exchange.ts";

/**
 * Process with a node without a gateway, for baselines. By default its one service answers every command of the exchange
 * with the same reply and does nothing else: this measures the cluster itself. With --exchange it is the exchange. With
 * --log its log is on NATS servers.
 *
 *     node baseline-node.js --node ID --members ID=HOST:GATEWAY:CLIENT:PEER,… --data DIRECTORY [--exchange]
 *     [--log URL]
 */
const { values } = parseArgs({
  options: {
    node: { type: "string" },
    members: { type: "string" },
    data: { type: "string" },
    exchange: { type: "boolean" },
    log: { type: "string" },
  },
});
const { node = "1", members = "", data = "." } = values;
const cluster = members.split(",").map((text) => {
  const [id, host, , client, peer] = text.split(/[=:]/);
  const clientAddress = `${host}:${client}`;
  return { nodeId: Number(id), clientAddress, gatewayUrl: undefined, peerAddress: `${host}:${peer}` };
});
const nodeId = Number(node);

const placed = new encoders.OrderPlaced();
const echo: Service = {
  name: "echo",
  schemaId: exchangeContract.schemaId,
  validate: () => undefined,
  onCommand(_view, _offset, _length, context) {
    const reply = placed.claim(context.replies);
    reply.orderId = context.position;
    reply.status = OrderStatus.Open;
  },
  onQuery: () => {},
  onTimer: () => {},
  onSessionOpened: () => {},
  onSessionClosed: () => {},
  takeSnapshot: () => {},
  loadSnapshot: () => {},
};

const dataDirectory = join(data, `node-${nodeId}`);
mkdirSync(dataDirectory, { recursive: true });
const silent = { info: () => {}, warn: () => {}, error: console.error };
const onServers = { name: "baseline", directory: dataDirectory, clusterId: 1, nodeId, logger: silent };
const log = values.log === undefined ? undefined : await openNodeLog({ ...onServers, address: values.log });
const running = await startNode({
  nodeId,
  clusterId: 1,
  dataDirectory,
  secretDirectory: data,
  listen: cluster.find((member) => member.nodeId === nodeId)!.clientAddress,
  members: cluster,
  initToken: 1,
  services: () => (values.exchange === true ? bareExchange.services() : [echo]),
  ...(values.exchange === true && { version: bareExchange.version, versions: bareExchange.versions ?? [] }),
  // A cluster refuses orders with terms of a version that it has not activated.
  ...(values.exchange !== true && {
    version: exchangeContract.version,
    versions: [{ schemaId: exchangeContract.schemaId, version: exchangeContract.version }],
  }),
  ...(log === undefined ? {} : { sharedLog: log.shared }),
});
sayReady({ address: running.address });
stopOnSignal(async () => {
  await running.stop();
  await log?.close();
});
