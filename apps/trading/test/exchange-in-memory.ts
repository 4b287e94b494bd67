import type { Context, Service } from "@lockstep/domain/contract/context";
import { Role } from "@lockstep/domain/contract/context";
import { application as usual } from "../application.ts";
import { notationOf } from "@lockstep/host/node/notation/notation";
import { marketUnit } from "../markets/market-unit.ts";
import { createGateway, type Gateway, type GatewayOptions } from "@lockstep/gateway/gateway";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { allProtocolsOf, type Application, feedOf } from "@lockstep/host/application";
import { MachineRun } from "@lockstep/test-kit/machine/machine-run";
import type { Tested } from "@lockstep/test-kit/machine/tested";
import type { Step } from "@lockstep/test-kit/step";
import { Vocabulary } from "@lockstep/test-kit/drawing/vocabulary";
import { pino } from "pino";
import { MemoryCluster } from "../../../gateway/test/memory-cluster.ts";
import { DEVELOPMENT_KEY, TableOfKeys } from "../../../gateway/test/test-gateway.ts";

export const OPERATOR = { principalId: 1, roles: Role.Operator };
/** Principals with a key and an account each; the development key belongs to the operator. */
export const ALICE = { keyId: "alice", secret: "wonder", principalId: 11 };
export const BOB = { keyId: "bob", secret: "builder", principalId: 12 };

export interface ExchangeInMemory {
  readonly gateway: Gateway;
  /** Options for another gateway of the same cluster. */
  readonly options: GatewayOptions;
  /** Starts another gateway like the first. */
  startGateway(): Promise<Gateway>;
  readonly cluster: MemoryCluster;
  readonly run: MachineRun;
  /** Lets cluster time pass. */
  pass(timeUs: number): Promise<void>;
}

/**
 * Starts the exchange's services and its history on a state machine in memory, behind a gateway. The
 * market BTC-USD counts in dollars and hundredths of a bitcoin; Alice and Bob have accounts 2 and 3.
 */
export async function startExchangeInMemory(
  activeVersion = 2,
  plugins: readonly GatewayPlugin[] = [],
  application: Application & Tested = usual,
): Promise<ExchangeInMemory> {
  const protocols = allProtocolsOf(application);
  const run = new MachineRun({ ...application, activeVersion }, new Vocabulary(protocols));
  const cluster = new MemoryCluster(...protocols.map(({ contract }) => serviceOn(run, contract.schemaId)));
  cluster.statusChanges = { hasClientSessions: run.machine.hasShares };
  const keys = new TableOfKeys();
  for (const { keyId, secret, principalId } of [ALICE, BOB]) {
    keys.add(keyId, secret, principalId, Role.Trader);
  }
  const options: GatewayOptions = {
    protocols,
    port: cluster,
    keySource: () => keys,
    secretBox: keys.box,
    developmentKeys: [{ key: DEVELOPMENT_KEY, ...OPERATOR }],
    logger: pino({ level: "silent" }),
    plugins,
    now: () => run.nowUs / 1_000,
  };
  const startGateway = (): Promise<Gateway> =>
    createGateway({ forms: notationOf([marketUnit]), feed: feedOf(application), ...options });
  const gateway = await startGateway();
  await fill(gateway);
  const pass = async (timeUs: number): Promise<void> => {
    run.nowUs += timeUs;
    await gateway.app.cluster.send(OPERATOR, "exchange.cancel-all-orders", { accountId: 1 }); // Timers fire before a command.
  };
  return { gateway, options, startGateway, cluster, run, pass };
}

async function fill({ app }: Gateway): Promise<void> {
  const send = (name: string, body: object): Promise<unknown> => app.cluster.send(OPERATOR, name, body);
  await send("accounts.create-asset", { code: "USD", decimals: 2 });
  await send("accounts.create-asset", { code: "BTC", decimals: 8 });
  for (const principalId of [OPERATOR.principalId, ALICE.principalId, BOB.principalId]) {
    await send("accounts.open-account", { ownerPrincipalId: principalId });
  }
  for (const accountId of [2, 3]) {
    await send("accounts.deposit", { accountId, assetId: 1, amount: 1_000_000_00 });
    await send("accounts.deposit", { accountId, assetId: 2, amount: 10_00_000_000 });
  }
  await send("exchange.create-market", {
    symbol: "BTC-USD",
    baseAssetId: 2,
    quoteAssetId: 1,
    feeAccountId: 1,
    lotSize: 1_000_000,
    tickSize: 1,
    referencePriceTicks: 0,
    priceBandPpm: 0,
    minimumQuantityLots: 1,
    maximumQuantityLots: 100_000,
    minimumNotional: 10_00,
    maximumNotional: 100_000_000_00,
    openOrdersMax: 100,
    makerFeePpm: 200,
    takerFeePpm: 500,
  });
}

/** Plays the gateway's requests to a service as steps on the state machine. */
function serviceOn(run: MachineRun, schemaId: number): Service {
  const play = (
    view: DataView,
    offset: number,
    length: number,
    context: Context,
    kind: "command" | "query",
  ): void => {
    const message = new Uint8Array(view.buffer, view.byteOffset + offset, length).slice();
    const { principalId, roles } = context;
    const caller = { name: `principal ${principalId}`, principalId, roles };
    if (kind === "command" && !run.hasSession(caller)) run.play({ kind: "connect", caller });
    const step: Step = { kind, caller, message, words: () => `schema ${schemaId}` };
    const { reply, events } = run.play(step);
    for (const [output, bytes] of [
      [context.replies, reply!] as const,
      ...events.map((event) => [context.events, event] as const),
    ]) {
      const at = output.claim(bytes.length);
      new Uint8Array(output.view.buffer, output.view.byteOffset + at, bytes.length).set(bytes);
    }
  };
  return {
    schemaId,
    onCommand: (view, offset, length, context) => play(view, offset, length, context, "command"),
    onQuery: (view, offset, length, context) => play(view, offset, length, context, "query"),
  } as Service;
}
