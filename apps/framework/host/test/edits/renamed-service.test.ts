import { readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import { type Application, historyOf } from "../../application.ts";
import { defineExtension, Role, u32 } from "../../extension.ts";
import { accounts, defineApplication } from "../../features.ts";
import { claimDirectory } from "../../node/files/data-owner.ts";
import { declaredServicesOf } from "../../node/versions/declared-services.ts";
import { releaseRefusal } from "../../node/versions/edit-check.ts";
import { keepNumbers, releaseFirstVersions } from "../../node/versions/numbers-file.ts";
import { defineService } from "../../service.ts";
import type { Source } from "./club.ts";
import { Deployment } from "./deployment.ts";
import { shop } from "./shop.ts";

interface Naming {
  readonly name: string;
  readonly renamedFrom?: string;
  readonly version?: number;
}

const hold = { accountId: 1, assetId: 1, amount: 5 };
const escrow: Source = {
  uses: ["accounts.hold-funds", "accounts.release-funds"],
  state: { count: u32("holds") },
  events: { Kept: {} },
  commands: {
    Keep: {
      handle(_: object, { state, send, publish }: Source) {
        send("accounts.hold-funds", hold);
        state.count++;
        publish("Kept");
      },
    },
    Free: { handle: (_: object, { send }: Source) => void send("accounts.release-funds", hold) },
  },
};

/** Makes the builds of an extension that holds money. */
function builds(folder: string): (naming: Naming) => Application {
  const module = pathToFileURL(join(folder, "venue.js")).href;
  return (naming) => {
    const extension = defineExtension(shop, { ...naming, doc: "Holds deposits.", module, ...escrow });
    return defineApplication({
      name: "venue",
      description: "",
      module,
      features: [accounts, shop, extension],
    });
  };
}

/** Returns a node on which the released extension `escrow` has two holds. */
async function running(build: (naming: Naming) => Application): Promise<Deployment> {
  const node = new Deployment();
  onTestFinished(() => node.stop());
  keepNumbers(build({ name: "escrow" }), false);
  await node.start(build({ name: "escrow" }));
  node.activate();
  request(node, "CreateAsset", { code: "EUR", decimals: 2 });
  request(node, "OpenAccount", { ownerPrincipalId: 1 });
  request(node, "Deposit", { ...hold, amount: 100 });
  request(node, "Keep");
  request(node, "Keep");
  return node;
}

function request(node: Deployment, name: string, fields: object = {}): void {
  const buffer = new MessageBuffer();
  node.application.protocols.flatMap((each) => each.named(name) ?? [])[0]!.fromJson(fields, buffer);
  node.command({ principalId: 1, roles: Role.Operator }, buffer.copy());
}

test("an extension keeps its state, its holds and its past events through two renames", async () => {
  const folder = makeDirectory();
  const [build, buildUnchanged] = [builds(folder), builds(makeDirectory())];
  const [node, unchanged] = [await running(build), await running(buildUnchanged)];
  for (const naming of [
    { name: "deposits", renamedFrom: "escrow", version: 2 },
    { name: "pledges", renamedFrom: "deposits", version: 3 },
  ]) {
    expect(releaseRefusal(declaredServicesOf(build(naming))[0]!)).toBeUndefined();
    keepNumbers(build(naming), false);
    expect(readdirSync(folder)).toEqual([`${naming.name}.numbers.json`]);
    expect(keepNumbers(build(naming), true)).toEqual([]);
    await node.start(build({ name: naming.name, version: naming.version }));
    for (const each of [node, unchanged]) request(each, "Free");
    expect(node.failures).toEqual([]);
    expect(node.machine.stateHash()).toBe(unchanged.machine.stateHash());
    expect(historyOf(node.application).kept.at(-1)).toMatchObject({
      channel: `${naming.name}.events`,
      storedAs: "escrow.events",
    });
  }
});

test("a rename can be rolled back", async () => {
  const build = builds(makeDirectory());
  const node = await running(build);
  await node.start(build({ name: "deposits", renamedFrom: "escrow", version: 2 }));
  request(node, "Keep");
  const hash = node.machine.stateHash();
  await node.start(build({ name: "escrow" }));
  expect(node.machine.stateHash()).toBe(hash);
});

test("a rename that is not declared is advised renamedFrom, which also works after the refused start", async () => {
  const build = builds(makeDirectory());
  const node = await running(build);
  const hash = node.machine.stateHash();
  releaseFirstVersions(build({ name: "deposits" }));
  await expect(node.start(build({ name: "deposits" }))).rejects.toThrow(/renamedFrom.*keeps its state/);
  await node.start(build({ name: "deposits", renamedFrom: "escrow", version: 2 }));
  expect(node.machine.stateHash()).toBe(hash);
});

test("renaming the numbers file alone is refused, because the holds have the old name", async () => {
  const folder = makeDirectory();
  const node = await running(builds(folder));
  renameSync(join(folder, "escrow.numbers.json"), join(folder, "deposits.numbers.json"));
  const renamed = builds(folder)({ name: "deposits", version: 2 });
  expect(releaseRefusal(declaredServicesOf(renamed)[0]!)?.message).toContain("declare renamedFrom");
  await expect(node.start(renamed)).rejects.toThrow('declare renamedFrom: "escrow"');
});

test("a one-file service keeps its directory and numbers through a rename", async () => {
  const [folder, data, node] = [makeDirectory(), makeDirectory(), new Deployment()];
  onTestFinished(() => node.stop());
  const build = (naming: Naming, file = naming.name): Application =>
    defineService({
      ...naming,
      doc: "Counts.",
      module: pathToFileURL(join(folder, `${file}.js`)).href,
      state: { count: u32("calls") },
      commands: { Count: { handle: (_, { state }) => void state.count++ } },
    });
  keepNumbers(build({ name: "tally" }), false);
  await claimDirectory(data, build({ name: "tally" }));
  await node.start(build({ name: "tally" }));
  request(node, "Count");
  const hash = node.machine.stateHash();

  await expect(claimDirectory(data, build({ name: "score" }))).rejects.toThrow(
    'declare renamedFrom: "tally"',
  );
  await expect(node.start(build({ name: "tally" }, "moved"))).rejects.toThrow("move its numbers file");
  keepNumbers(build({ name: "score", renamedFrom: "tally", version: 2 }), false);
  await claimDirectory(data, build({ name: "score", version: 2 }));
  await node.start(build({ name: "score", version: 2 }));
  expect(node.machine.stateHash()).toBe(hash);
});
