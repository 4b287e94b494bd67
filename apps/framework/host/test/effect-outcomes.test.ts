import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { StateSection } from "@lockstep/cluster/state-machine/state-machine-snapshot";
import { encodeEffectReport, Verdict } from "@lockstep/cluster/state-machine/system-messages";
import { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import type { Fields } from "@lockstep/domain/contract/contract";
import { CLUSTER_ID } from "@lockstep/test-kit/drawing/batch-maker";
import { Vocabulary } from "@lockstep/test-kit/drawing/vocabulary";
import { MachineRun, newMachine } from "@lockstep/test-kit/machine/machine-run";
import { stateOf } from "@lockstep/test-kit/machine/services-state";
import { expect, test } from "vitest";
import type { Application } from "../application.ts";
import { defineService, u8, u32, u53 } from "../service.ts";

const caller = { principalId: 1, roles: 0 };

/** Makes builds of one service, which share a file of numbers. */
function builds(): (fields: Fields) => Application {
  const module = pathToFileURL(join(mkdtempSync(join(tmpdir(), "effects-")), "payer.ts")).href;
  return (fields) => {
    const application = defineService({
      name: "payer",
      doc: "Pays.",
      module,
      state: { paid: u53("sum") },
      commands: { Pay: { handle: (_, { start }) => start("Transfer", { amount: 7 }) } },
      effects: {
        Transfer: {
          fields: fields as { amount: ReturnType<typeof u32> },
          result: fields as { amount: ReturnType<typeof u32> },
          run: () => expect.unreachable("a replay runs no function"),
          handle(outcome, { state }) {
            if (outcome.status === "succeeded") {
              state.paid += outcome.fields.amount * 100 + outcome.result.amount;
            }
          },
        },
      },
    });
    writeFileSync(application.numbers!.path, application.numbers!.text);
    return application;
  };
}

/** Starts two transfers; `succeed` reports the older one. */
function paying(application: Application) {
  const vocabulary = new Vocabulary(application.protocols);
  const run = new MachineRun(application, vocabulary);
  const message = vocabulary.encode(vocabulary.term("Pay"), {});
  run.play({ kind: "connect", caller });
  for (let count = 0; count < 2; count++) run.play({ kind: "command", caller, message, words: () => "Pay" });
  const succeed = (): void => {
    const [{ service, version }] = run.machine.services.served;
    const data = service.effectKinds!.get("Transfer")!.encodeResult({ amount: 3 }, version);
    run.play({ kind: "effect", nth: 0, verdict: Verdict.Succeeded, data, words: () => "Transfer" });
  };
  return { run, vocabulary, succeed };
}

test("a build with other forms of the fields and the result replays old outcomes, and ends old effects", () => {
  const build = builds();
  const { run, succeed } = paying(build({ amount: u8("small") }));
  succeed();
  const sections: StateSection[] = [];
  run.machine.save((section) => sections.push({ ...section, bytes: section.bytes.slice() }));

  const next = build({ amount: u32("larger") });
  const machine = (): StateMachine =>
    newMachine({ ...next, activeVersion: 1 }, new Vocabulary(next.protocols));
  const [replayed, loaded] = [machine(), machine()];
  for (const batch of run.batches) replayed.apply(batch);
  expect(stateOf(replayed)).toContain("paid=703");
  loaded.load(sections);
  run.goOnWith(loaded);
  succeed();
  expect(stateOf(loaded)).toContain("paid=1406");
});

test("a skipped outcome ends its effect without the handler, so that it does not run again", () => {
  const application = builds()({ amount: u8("small") });
  const { run, vocabulary, succeed } = paying(application);
  succeed();
  const skips = new Skips();
  skips.add({ position: run.machine.appliedPosition, timer: undefined });
  const rebuilt = newMachine(application, vocabulary, skips);
  for (const batch of run.batches) rebuilt.apply(batch);
  expect([rebuilt.effects.count, stateOf(rebuilt)]).toEqual([1, expect.stringContaining("paid=0")]);
});

test("a client cannot send an outcome", () => {
  const application = builds()({ amount: u8("small") });
  const machine = new StateMachine({
    services: () => application.services(),
    seed: 1,
    clusterId: CLUSTER_ID,
  });
  const report = { effectId: 100, number: 0, delayMs: 0, verdict: Verdict.Failed, data: new Uint8Array(0) };
  const forged = encodeEffectReport(report);
  expect(machine.validate(new DataView(forged.buffer), 0, forged.length)).toContain("the cluster's own");
  expect(application.protocols[0]!.messages.map(({ name }) => name)).toEqual(["Pay", "PayReply", "Rejected"]);
});
