import { expect, test } from "vitest";
import { accessContract } from "../access-contract.ts";
import { accessCodecs, accessService, KeyRights, Roles } from "../access-messages.ts";
import { Access } from "../access-service.ts";
import { KEY_LIMITS, LASTING_KEY_LIMITS } from "../access-versions.ts";
import { isNetwork } from "../networks.ts";
import { Role } from "../../contract/context.ts";
import { Scenario, START_US } from "../../contract/test/scenario.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";

const HOUR_US = 3_600_000_000;
const KEY = { keyId: "bot", principalId: 7 };
const LIMITS = { rights: KeyRights.Read | KeyRights.Trade, accounts: "1 4", addresses: "10.0.0.0/8 ::1" };

function given(): { readonly scenario: Scenario; readonly access: Access } {
  const access = new Access();
  const hosted = { service: accessService(access), contract: accessContract, codecs: accessCodecs };
  const scenario = new Scenario(hosted);
  scenario.activate(KEY_LIMITS);
  scenario.as(1, Role.Operator);
  scenario.when("CreatePrincipal", { principalId: 7, roles: Roles.Trader, name: "Ann", subject: "" });
  scenario.when("CreateApiKey", { ...KEY, encryptedSecret: Uint8Array.of(1) }).replies("ApiKeyStored");
  return { scenario, access };
}

test("the limits of a key replace the earlier ones, and gateways load the key again", () => {
  const { scenario } = given();
  scenario
    .when("LimitApiKey", { keyId: "bot", ...LIMITS, accounts: "1, 4", addresses: " 10.0.0.0/8\n::1 " })
    .replies("ApiKeyStored", KEY)
    .publishes("ApiKeyChanged", { ...KEY, isRevoked: false });
  scenario.ask("ApiKeys", { principalId: 7 }).replies("ApiKeyList", { keys: [{ keyId: "bot", ...LIMITS }] });
  scenario.when("LimitApiKey", { keyId: "bot", rights: KeyRights.Read, accounts: "4", addresses: "::1" });
  scenario.as(0, Role.Gateway);
  const later = { rights: KeyRights.Read, accounts: "4", addresses: "::1", isRevoked: false };
  scenario.ask("ApiKey", { keyId: "bot" }).replies("ApiKeyDetails", later);
});

test.each([{ rights: 0 }, { accounts: " " }, { addresses: "" }, { expiresAtUs: undefined }])(
  "from version 9, a key does not lose a limit to an empty field: %o",
  (empty) => {
    const { scenario } = given();
    const limits = { keyId: "bot", ...LIMITS, expiresAtUs: START_US + HOUR_US };
    // @before access 9
    {
      scenario.activate(LASTING_KEY_LIMITS - 1);
      scenario.when("LimitApiKey", limits).replies("ApiKeyStored");
      scenario.when("LimitApiKey", { ...limits, ...empty }).replies("ApiKeyStored");
    }
    scenario.activate(LASTING_KEY_LIMITS);
    scenario.when("LimitApiKey", limits).replies("ApiKeyStored");
    scenario.when("LimitApiKey", { ...limits, ...empty }).isRejected("KeyLimitRemoved");
    scenario.when("LimitApiKey", { ...limits, accounts: "4" }).replies("ApiKeyStored");
  },
);

test("a key is revoked when its time is over, unless it got another time before", () => {
  const { scenario } = given();
  const limit = (expiresAtUs?: number): void => {
    scenario.when("LimitApiKey", { keyId: "bot", ...LIMITS, expiresAtUs }).replies("ApiKeyStored");
  };
  limit(START_US + HOUR_US);
  limit(START_US + 3 * HOUR_US);
  scenario.at(START_US + 2 * HOUR_US);
  scenario.ask("ApiKeys", { principalId: 7 }).replies("ApiKeyList", { keys: [{ isRevoked: false }] });
  const { events } = scenario.at(START_US + 4 * HOUR_US);
  expect(events).toMatchObject([{ template: "ApiKeyChanged", ...KEY, isRevoked: true }]);
  scenario.when("LimitApiKey", { keyId: "bot", ...LIMITS }).isRejected("ApiKeyRevoked", 7);
});

test("limits that no key can have are refused with their reason", () => {
  const { scenario } = given();
  const refuse = (wrong: object, reason: string): unknown =>
    scenario.when("LimitApiKey", { keyId: "bot", ...LIMITS, ...wrong }).isRejected(reason);
  refuse({ keyId: "other" }, "UnknownApiKey");
  refuse({ accounts: "1 savings" }, "BadKeyAccounts");
  refuse({ accounts: "0" }, "BadKeyAccounts");
  refuse({ addresses: "example.org" }, "BadKeyAddresses");
  refuse({ expiresAtUs: START_US }, "BadKeyExpiry");
  scenario.as(7, Role.Trader);
  refuse({}, "Forbidden");
});

test("networks are addresses of both families, with a prefix that the family has", () => {
  const good = ["192.0.2.7", "10.0.0.0/8", "0.0.0.0/0", "::", "::1", "2001:db8::/32", "1:2:3:4:5:6:7:8/128"];
  const bad = ["", "10", "10.0.0", "010.0.0.1", "256.1.1.1", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/08"];
  const badOfSix = [":::", "1::2::3", "1:2:3:4:5:6:7", "1:2:3:4:5:6:7:8::", "::/129", "::12345", "::1/1/1"];
  expect(good.filter((text) => !isNetwork(text))).toEqual([]);
  expect([...bad, ...badOfSix].filter(isNetwork)).toEqual([]);
});

test("snapshots have the limits of keys", () => {
  const { scenario, access } = given();
  scenario.when("LimitApiKey", { keyId: "bot", ...LIMITS, expiresAtUs: START_US + HOUR_US });
  expect(recordState(loadState(new Access(), recordState(access)))).toEqual(recordState(access));
});
