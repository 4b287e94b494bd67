import type { Dialer } from "@lockstep/cluster/transport/connection";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { Role, type Service } from "@lockstep/domain/contract/context";
import { exchangeLimits } from "@lockstep/domain/exchange/exchange-limits";
import { exchangeService } from "@lockstep/domain/exchange/exchange-messages";
import { Exchange } from "@lockstep/domain/exchange/exchange-service";
import { partitionAccounts } from "@lockstep/domain/partitions/partition-accounts";
import { PartitionsClient, TransferStatus } from "@lockstep/domain/partitions/partitions-messages";
import { partitionedExchange } from "@lockstep/domain/exchange/exchange-partition";
import { partitionedTicketing } from "@lockstep/domain/ticketing/ticketing-partition";
import { Partitions } from "@lockstep/domain/partitions/partitions";
import { linkSchemaId, withPeers } from "@lockstep/domain/partitions/peer-partitions";
import { partitionsContract } from "@lockstep/domain/partitions/partitions-contract";
import { ticketingLimits } from "@lockstep/domain/ticketing/ticketing-limits";
import { ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { accepted, ClusterChannel } from "@lockstep/host/cluster-channel";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { Rig } from "../../../../cluster/test/node-rig.ts";
import { application } from "../application.ts";
import { Register } from "../register.ts";

const OPERATOR = { principalId: 1, roles: Role.Operator };
const USD = 1;
const DEPOSIT = 1_000_000;
/** Account with an owner in both partitions; the next one exists only in the first. */
const KNOWN = 1;
const UNKNOWN = 2;

test("money on its way while leaders die arrives once, or is back", async () => {
  const chance = new Random(24);
  const rigs: Rig[] = [];
  const linksTo = (partition: number) => {
    const dialer: Dialer = { dial: (...call) => rigs[partition - 1]!.dialer.dial(...call) };
    const endpoints = ["node-1", "node-2", "node-3"];
    const schemaIds = { schemaId: linkSchemaId(partition), remoteSchemaId: partitionsContract.schemaId };
    return {
      dialer,
      targets: [{ ...schemaIds, name: `partition-${partition}`, endpoints, secret: undefined }],
    };
  };
  const shared = { nodes: 3, services, versionMax: () => 2 };
  rigs.push(new Rig({ ...shared, clusterId: 81, links: linksTo(2) }));
  const time = new Rig({ ...shared, clusterId: 82, links: linksTo(1), beside: rigs[0]! });
  rigs.push(time);
  time.runUntil(() => rigs.every(({ leader }) => leader !== undefined), "leaders");

  const ports = rigs.map((rig) => rig.client());
  const register = new Register(ports);
  const { protocols } = application;
  const channels = ports.map((port) => new ClusterChannel({ port, caller: OPERATOR, protocols, timeoutMs: 600_000 })); // prettier-ignore
  const accounts = channels.map((channel) => new AccountsClient(channel));
  const partitions = channels.map((channel) => new PartitionsClient(channel));
  accepted(await time.resolve(accounts[0]!.createAsset({ code: "USD", decimals: 2 })));
  accepted(await time.resolve(accounts[0]!.openAccount({ ownerPrincipalId: 7 })));
  await time.resolve(register.found());
  register.stop();
  accepted(await time.resolve(accounts[0]!.openAccount({ ownerPrincipalId: 8 })));
  for (const [at, accountId] of [
    [0, KNOWN],
    [1, KNOWN],
    [0, UNKNOWN],
  ] as const) {
    accepted(await time.resolve(accounts[at]!.deposit({ accountId, assetId: USD, amount: DEPOSIT })));
  }

  const sent: Promise<unknown>[] = [];
  let down: (() => void) | undefined;
  for (let step = 0; step < 40; step++) {
    const from = chance.below(2);
    const accountId = from === 0 && chance.below(4) === 0 ? UNKNOWN : KNOWN;
    const places = { fromPartition: from + 1, toPartition: 2 - from };
    sent.push(partitions[from]!.sendMoney({ accountId, assetId: USD, amount: 1 + chance.below(1_000), ...places })); // prettier-ignore
    time.run(chance.below(40));
    if (step % 5 !== 0) continue;
    down?.();
    const rig = rigs[chance.below(2)]!;
    time.runUntil(() => rig.leader !== undefined, "a leader to be killed");
    const { nodeId } = rig.leader!;
    rig.crash(nodeId);
    down = () => rig.start(nodeId);
  }
  down?.();
  await time.resolve(Promise.all(sent));

  const transfersOf = async (accountId: number) => {
    const lists = partitions.map(async (client) => {
      const list = await client.transfers({ accountId });
      return list.template === "Rejected" ? [] : list.transfers;
    });
    return (await time.resolve(Promise.all(lists))).flat();
  };
  let known = await transfersOf(KNOWN);
  while (known.some(({ status }) => status === TransferStatus.Sent)) {
    time.run(100);
    known = await transfersOf(KNOWN);
  }
  const unknown = await transfersOf(UNKNOWN);
  expect(known.length + unknown.length).toBe(sent.length);
  expect(new Set(known.map(({ status }) => status))).toEqual(new Set([TransferStatus.Arrived]));
  expect(new Set(unknown.map(({ status }) => status))).toEqual(new Set([TransferStatus.Returned]));

  const freeOf = async (at: number, accountId: number) =>
    accepted(await time.resolve(accounts[at]!.balances({ accountId }))).balances[0]!.free;
  const came = (toPartition: number): number =>
    known.reduce((sum, each) => sum + (each.toPartition === toPartition ? each.amount : -each.amount), 0);
  expect(await freeOf(0, KNOWN)).toBe(DEPOSIT + came(1));
  expect(await freeOf(1, KNOWN)).toBe(DEPOSIT + came(2));
  expect(await freeOf(0, UNKNOWN)).toBe(DEPOSIT);
});

/** Creates services with little memory for state that is not moved here. */
function services(): Service[] {
  const ledger = new Ledger();
  const exchange = new Exchange(ledger, exchangeLimits);
  const ticketing = new Ticketing(ledger, { ...ticketingLimits, holdsMax: 64 });
  const partitions = new Partitions(ledger, [partitionedExchange(exchange), partitionedTicketing(ticketing)]);
  return [
    partitionAccounts(ledger, partitions),
    exchangeService(exchange),
    ticketingService(ticketing),
    withPeers(partitions),
  ];
}
