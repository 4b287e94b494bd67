// What no recorded log shows: a log of version 2 cannot fill the tables of version 3, and a small one fills no table.
import { expect, test } from "vitest";
import { accessContract } from "../access-contract.ts";
import { accessCodecs, accessService, IdentityKind, Roles } from "../access-messages.ts";
import { Access, accessLimits } from "../access-service.ts";
import {
  FIX_SESSIONS,
  MILLION_CUSTOMERS,
  RESERVED_PRINCIPALS,
  SIGN_INS,
  SIGN_UPS,
} from "../access-versions.ts";
import { Role } from "../../contract/context.ts";
import { principalOf } from "../../contract/services/extensions/extension-numbers.ts";
import { type Outcome, Scenario } from "../../contract/test/scenario.ts";
import { recordState } from "../../contract/test/state-record.ts";

const mail = { kind: IdentityKind.Mail, label: "", publicKey: new Uint8Array(0) };

function scenarioOf(access: Access, version: number): Scenario {
  const scenario = new Scenario({
    service: accessService(access),
    contract: accessContract,
    codecs: accessCodecs,
  });
  scenario.activate(version);
  return scenario.as(1, Role.Operator | Role.Gateway);
}

// @before access 3
test("a snapshot of version 2 has no table of sign-ins or FIX sessions", () => {
  const access = new Access();
  const scenario = scenarioOf(access, Math.max(SIGN_INS, FIX_SESSIONS));
  scenario.when("CreatePrincipal", { principalId: 1, roles: Roles.Trader, name: "Ann", subject: "" });
  const before = recordState(access, 2);
  scenario
    .when("LinkIdentity", { ...mail, principalId: 1, identity: "ann@example.org" })
    .replies("IdentityStored");
  scenario.when("OpenFixSession", { accountId: 1, name: "ANN", isReset: true });
  expect(recordState(access, 3)).toHaveLength(before.length + 2);
  expect(recordState(access, 2)).toEqual(before);
});

test("those who have signed up cannot take the last tenth of the API keys since version 6", () => {
  const tenthKeyIn = (version: number): Outcome => {
    const scenario = scenarioOf(new Access({ ...accessLimits, apiKeysMax: 10 }), version);
    const { principalId } = scenario.when("SignUp", {
      ...mail,
      name: "Ann",
      identity: "ann@example.org",
    }).reply!;
    const create = (nth: number): Outcome =>
      scenario.when("CreateApiKey", { principalId, keyId: `key-${nth}`, encryptedSecret: Uint8Array.of(1) });
    for (let nth = 1; nth < 10; nth++) create(nth).replies("ApiKeyStored");
    return create(10);
  };
  // @before access 6
  tenthKeyIn(SIGN_UPS).replies("ApiKeyStored");
  tenthKeyIn(MILLION_CUSTOMERS).isRejected("TooManyApiKeys", 9);
});

test("a principal cannot have the id of an extension since version 9", () => {
  const principal = {
    principalId: principalOf({ schemaId: 601 }),
    roles: Roles.Trader,
    name: "Ann",
    subject: "",
  };
  const createIn = (version: number): Outcome =>
    scenarioOf(new Access(), version).when("CreatePrincipal", principal);
  // @before access 9
  createIn(RESERVED_PRINCIPALS - 1).replies("PrincipalStored");
  createIn(RESERVED_PRINCIPALS).isRejected("PrincipalIdOutOfRange", principal.principalId);
});
