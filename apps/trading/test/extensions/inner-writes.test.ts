import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { StateSection } from "@lockstep/cluster/state-machine/state-machine-snapshot";
import { encodeOpenSession, encodeVersionStep } from "@lockstep/cluster/state-machine/system-messages";
import { Role } from "@lockstep/domain/contract/context";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { defineExtension, u32 } from "@lockstep/host/extension";
import { access, accounts, defineApplication } from "@lockstep/host/features";
import { serviceVersionsOf } from "@lockstep/host/node/versions/service-versions";
import { BatchMaker, CLUSTER_ID } from "@lockstep/test-kit/drawing/batch-maker";
import { expect, test } from "vitest";
import { trading } from "../../feature.ts";
import { rules } from "../share-market.ts";
import { IDEMPOTENCY_RATE } from "@lockstep/domain/access/access-versions";

const module = import.meta.url;
const counter = defineExtension(trading, {
  name: "order-counter",
  doc: "Counts orders.",
  module,
  state: { orders: u32("so far") },
  beforeOrder: (_, { state }) => void state.orders++,
});
const application = defineApplication({
  name: "venue",
  description: "",
  module,
  features: [accounts, trading, access, counter],
});

const newMachine = (): StateMachine =>
  new StateMachine({
    services: () => application.services(),
    versions: serviceVersionsOf(application),
    clusterId: CLUSTER_ID,
    seed: 1,
  });

/** Places a quote, whose two orders run as inner commands. @param versionMax highest version to activate */
function afterQuote(versionMax: number): StateMachine {
  const [machine, maker, buffer] = [newMachine(), new BatchMaker(), new MessageBuffer()];
  const caller = { principalId: 1, roles: Role.Operator };
  const system = (message: Uint8Array): unknown =>
    machine.apply(maker.make([{ sessionId: 0, first: 1, commands: [{ message }] }]));
  let [sessionId, first] = [0, 1];
  const send = (name: string, json: object): void => {
    application.protocols.flatMap((each) => each.named(name) ?? [])[0]!.fromJson(json, buffer);
    machine.apply(
      maker.make([{ sessionId, first: first++, commands: [{ message: buffer.copy(), ...caller }] }]),
    );
  };
  for (const { service, version: from, supported } of machine.services.all) {
    system(
      encodeVersionStep({
        schemaId: service.schemaId,
        from,
        version: Math.min(supported.version, versionMax),
      }),
    );
  }
  system(
    encodeOpenSession({
      ...caller,
      nonce: new Uint8Array(16),
      timeoutMs: 1_000,
      replyRingBytes: 4_096,
      flags: 0,
    }),
  );
  sessionId = machine.appliedPosition;
  send("OpenAccount", { ownerPrincipalId: 1 });
  for (const assetId of [1, 2]) {
    send("CreateAsset", { code: `A${assetId}`, decimals: 0 });
    send("Deposit", { accountId: 1, assetId, amount: 10_000 });
  }
  send("CreateMarket", { ...rules, symbol: "A1-A2", baseAssetId: 1, quoteAssetId: 2 });
  send("PlaceQuote", {
    accountId: 1,
    marketId: 1,
    bidPriceTicks: 9,
    bidQuantityLots: 1,
    offerPriceTicks: 11,
    offerQuantityLots: 1,
  });
  return machine;
}

test.each([
  // @before access 8
  { versionMax: 7, noted: [] },
  { versionMax: IDEMPOTENCY_RATE, noted: ["order-counter.orders"] },
])(
  "in version $versionMax, what a hook writes within a quote is in the digest, and in the note as $noted",
  ({ versionMax, noted }) => {
    const machine = afterQuote(versionMax);
    const sections: StateSection[] = [];
    machine.save((section) => sections.push({ ...section, bytes: section.bytes.slice() }));
    const loaded = newMachine();
    loaded.load(sections);
    expect(machine.storedDigest).not.toBe(0);
    expect(loaded.storedDigest).toBe(machine.storedDigest);
    expect(machine.outputs.writes.written.map(({ path }) => path)).toEqual(noted);
  },
);
