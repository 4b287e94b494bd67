import { expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import { Role } from "../../contract/context.ts";
import { partitionsContract } from "../partitions-contract.ts";
import { partitionsCodecs, partitionsService } from "../partitions-messages.ts";
import { Partitions } from "../partitions.ts";
import { Scenario } from "../../contract/test/scenario.ts";

function opened(): Scenario {
  const ledger = new Ledger();
  const service = partitionsService(new Partitions(ledger, []));
  return new Scenario({ service, contract: partitionsContract, codecs: partitionsCodecs }).as(
    1,
    Role.Gateway,
  );
}

const assetsNamed = (count: number): object[] =>
  Array.from({ length: count }, (_, nth) => ({ code: `A${nth}`, decimals: 2 }));

test("a register with 255 assets is copied and read in one page", () => {
  const scenario = opened();
  const copied = { firstAssetId: 1, firstAccountId: 1, assets: assetsNamed(255), accounts: [] };
  scenario.when("CopyRegister", copied).replies("PartitionState", { nextAssetId: 256 });
  const { reply } = scenario.ask("Register", { firstAssetId: 0, firstAccountId: 0 });
  expect(reply).toMatchObject({ template: "RegisterPage", firstAssetId: 1 });
  expect(reply!["assets"]).toHaveLength(255);
});

// @before partitions 2
test("version 1 refuses a register with more than 255 assets as a whole", () => {
  const scenario = opened();
  const copied = { firstAssetId: 1, firstAccountId: 1, assets: assetsNamed(256), accounts: [] };
  scenario.when("CopyRegister", copied).isRejected("UnknownAsset", 256);
  scenario.ask("Partition", {}).replies("PartitionState", { nextAssetId: 1 });
});

test("a larger register is copied and read in pages", () => {
  const scenario = opened();
  scenario.activate(2);
  const assets = assetsNamed(300);
  scenario.when("CopyRegister", {
    firstAssetId: 1,
    firstAccountId: 1,
    assets: assets.slice(0, 256),
    accounts: [],
  });
  scenario.when("CopyRegister", {
    firstAssetId: 257,
    firstAccountId: 1,
    assets: assets.slice(256),
    accounts: [],
  });
  const pages = [1, 257].map(
    (firstAssetId) => scenario.ask("Register", { firstAssetId, firstAccountId: 1 }).reply!,
  );
  expect(pages.flatMap((page) => page["assets"])).toEqual(assets);
});
