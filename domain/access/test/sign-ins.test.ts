import { describe, expect, test } from "vitest";
import { accessContract } from "../access-contract.ts";
import { accessCodecs, accessService, IdentityKind, Roles } from "../access-messages.ts";
import { MILLION_CUSTOMERS, SHARES, SIGN_INS, SIGN_UPS } from "../access-versions.ts";
import { Access, type AccessLimits, accessLimits } from "../access-service.ts";
import { FIRST_SIGNED_UP_ID } from "../../contract/values/principal-ids.ts";
import { Role } from "../../contract/context.ts";
import { type Outcome, Scenario } from "../../contract/test/scenario.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";

const { Mail, Passkey, Provider } = IdentityKind;
const mail = { kind: Mail, identity: "ann@example.org" };
const publicKey = Uint8Array.of(1, 2, 255);
const passkey = { kind: Passkey, identity: "AbC_1", label: "Phone", publicKey };
const none = new Uint8Array(0);

/** Builds a scenario in which Ann, principal 7, is a clerk with a mail address. Its commands come from a gateway. */
function given(limits: Partial<AccessLimits> = {}): { scenario: Scenario; access: Access } {
  const access = new Access({ ...accessLimits, ...limits });
  const scenario = new Scenario({
    service: accessService(access),
    contract: accessContract,
    codecs: accessCodecs,
  });
  scenario.activate(SIGN_INS);
  scenario.as(1, Role.Operator);
  scenario.when("CreatePrincipal", { principalId: 7, roles: Roles.Clerk, name: "Ann", subject: "" });
  scenario.when("CreatePrincipal", { principalId: 8, roles: Roles.Trader, name: "Bo", subject: "" });
  link(scenario, mail);
  scenario.as(0, Role.Gateway);
  return { scenario, access };
}

function link(scenario: Scenario, identity: object, principalId = 7): Outcome {
  return scenario.when("LinkIdentity", { principalId, label: "", publicKey: none, ...identity });
}

function begin(scenario: Scenario, sessionId: string, identity: object = mail): Outcome {
  return scenario.when("BeginBrowserSession", { sessionId, lifetimeS: 60, ...identity });
}

function session(scenario: Scenario, sessionId: string): Outcome {
  return scenario.ask("BrowserSession", { sessionId });
}

describe("identities", () => {
  test("belong to one principal, and mail addresses are the same in capital letters", () => {
    const { scenario } = given();
    link(scenario, { ...mail, identity: " Ann@Example.org " }, 8).isRejected("IdentityTaken", 7);
    scenario
      .ask("Identity", { ...mail, identity: "ANN@example.org" })
      .replies("IdentityDetails", { principalId: 7, identity: "ann@example.org" });
  });

  test("without an address, a key or an issuer are rejected", () => {
    const { scenario } = given();
    link(scenario, { ...mail, identity: "ann" }).isRejected("IdentityInvalid");
    link(scenario, { ...passkey, publicKey: none }).isRejected("IdentityInvalid");
    link(scenario, { kind: Provider, identity: "ann" }).isRejected("IdentityInvalid");
    link(scenario, { kind: Provider, identity: "https://id.example 17" }).replies("IdentityStored");
    link(scenario, passkey, 99).isRejected("UnknownPrincipal", 99);
  });

  test("are listed for their owner and operators, several of a kind too", () => {
    const { scenario } = given();
    link(scenario, passkey);
    link(scenario, { ...passkey, identity: "second", label: "Laptop" });
    const identities = [
      { ...mail, label: "" },
      { kind: Passkey, identity: "AbC_1", label: "Phone" },
      { kind: Passkey, identity: "second", label: "Laptop" },
    ];
    scenario.as(7, Role.Clerk).ask("Identities", { principalId: 7 }).replies("IdentityList", { identities });
    scenario.ask("Identities", { principalId: 8 }).isRejected("Forbidden");
    link(scenario, { ...mail, identity: "other@example.org" }).isRejected("Forbidden");
  });

  test("have a bound in total and for each principal", () => {
    const { scenario } = given({ identitiesMax: 3, identitiesPerPrincipalMax: 2 });
    link(scenario, passkey).replies("IdentityStored");
    link(scenario, { ...passkey, identity: "second" }).isRejected("TooManyIdentities", 2);
    link(scenario, { ...passkey, label: "New name" }).replies("IdentityStored");
    link(scenario, { ...passkey, identity: "second" }, 8).replies("IdentityStored");
    link(scenario, { ...passkey, identity: "third" }, 8).isRejected("TooManyIdentities", 3);
  });
});

describe("browser sessions", () => {
  test("have the present roles of the identity's principal", () => {
    const { scenario } = given();
    begin(scenario, "s").replies("BrowserSessionDetails", {
      principalId: 7,
      roles: Roles.Clerk,
      name: "Ann",
    });
    const changed = { principalId: 7, isEnabled: true, name: "Ann", subject: "" };
    scenario.as(1, Role.Operator).when("ChangePrincipal", { ...changed, roles: Roles.Usher });
    scenario.as(0, Role.Gateway);
    session(scenario, "s").replies("BrowserSessionDetails", { roles: Roles.Usher });
    scenario
      .as(1, Role.Operator)
      .when("ChangePrincipal", { ...changed, roles: Roles.Usher, isEnabled: false });
    scenario.as(0, Role.Gateway);
    session(scenario, "s").replies("BrowserSessionDetails", { roles: 0 });
  });

  test("lose their principal with the identity that began them", () => {
    const { scenario } = given();
    begin(scenario, "s");
    scenario.as(8, Role.Trader).when("UnlinkIdentity", mail).isRejected("UnknownIdentity");
    scenario.as(7, Role.Clerk).when("UnlinkIdentity", mail).publishes("IdentityChanged", { principalId: 7 });
    scenario.as(0, Role.Gateway);
    session(scenario, "s").replies("BrowserSessionDetails", { principalId: 0, roles: 0, name: "" });
  });

  test("begin once for each proof, also after the user has signed out", () => {
    const { scenario } = given();
    begin(scenario, "s");
    begin(scenario, "s").isRejected("ProofUsed");
    scenario
      .when("EndBrowserSession", { sessionId: "s", isEverywhere: false })
      .replies("BrowserSessionsEnded", { sessionCount: 1 })
      .publishes("BrowserSessionEnded", { principalId: 7, sessionId: "s" });
    session(scenario, "s").isRejected("UnknownBrowserSession");
    begin(scenario, "s").isRejected("ProofUsed");
  });

  test("end after their lifetime", () => {
    const { scenario } = given();
    begin(scenario, "s");
    scenario.at(scenario.now + 59_000_000);
    session(scenario, "s").replies("BrowserSessionDetails");
    scenario.at(scenario.now + 1_000_000);
    session(scenario, "s").isRejected("UnknownBrowserSession");
  });

  test("end for one person at once: by the person, or by an operator", () => {
    const { scenario } = given();
    link(scenario, passkey);
    begin(scenario, "by mail");
    begin(scenario, "by passkey", { kind: Passkey, identity: "AbC_1" });
    begin(scenario, "a guest's", { kind: Mail, identity: "guest@example.org" });
    scenario
      .when("EndBrowserSession", { sessionId: "by mail", isEverywhere: true })
      .replies("BrowserSessionsEnded", { sessionCount: 2 });
    session(scenario, "by passkey").isRejected("UnknownBrowserSession");
    session(scenario, "a guest's").replies("BrowserSessionDetails", { principalId: 0 });
    begin(scenario, "again");
    scenario
      .as(1, Role.Operator)
      .when("EndBrowserSessions", { principalId: 7 })
      .replies("BrowserSessionsEnded", { sessionCount: 1 });
    scenario.as(0, Role.Gateway);
    session(scenario, "again").isRejected("UnknownBrowserSession");
  });

  // @before access 4
  test("beyond the bound end the oldest one", () => {
    const { scenario } = given({ browserSessionsMax: 2 });
    for (const sessionId of ["a", "b", "c"]) begin(scenario, sessionId);
    session(scenario, "a").isRejected("UnknownBrowserSession");
    session(scenario, "b").replies("BrowserSessionDetails");
  });

  test("are begun and read by gateways only", () => {
    const { scenario } = given();
    scenario.as(1, Role.Operator);
    begin(scenario, "s").isRejected("Forbidden");
    session(scenario, "s").isRejected("Forbidden");
  });
});

test("identities and sessions load as they were written", () => {
  const { scenario, access } = given();
  link(scenario, passkey);
  for (const sessionId of ["z", "a"]) begin(scenario, sessionId);
  scenario.when("EndBrowserSession", { sessionId: "z", isEverywhere: false });
  const state = recordState(access, SIGN_INS);
  expect(state.filter(({ kind }) => kind === "browserSession")).toHaveLength(2);
  expect(recordState(loadState(new Access(), state, SIGN_INS), SIGN_INS)).toEqual(state);
});

test("a person who signs in again and again ends no session of another, also after a restart", () => {
  const { scenario, access } = given({ browserSessionsMax: 96 });
  const bo = { kind: Mail, identity: "bo@example.org" };
  scenario.activate(SHARES);
  link(scenario, bo, 8);
  begin(scenario, "of-bo", bo);
  for (let nth = 0; nth < 80; nth++) begin(scenario, `of-ann-${nth}`);
  begin(scenario, "one more").isRejected("TooManyBrowserSessions", 80);
  scenario.ask("BrowserSession", { sessionId: "of-bo" }).replies("BrowserSessionDetails", { principalId: 8 });
  begin(scenario, "of-bo-2", bo).replies("BrowserSessionDetails", { principalId: 8 });
  const state = recordState(access, SHARES);
  expect(recordState(loadState(new Access(), state, SHARES), SHARES)).toEqual(state);
});

test("when the table of browser sessions is full, somebody who has none ends the oldest one", () => {
  const { scenario } = given({ browserSessionsMax: 2 });
  scenario.activate(SHARES);
  for (const name of ["a", "b", "c"]) begin(scenario, name, { kind: Mail, identity: `${name}@example.org` });
  scenario.ask("BrowserSession", { sessionId: "a" }).isRejected("UnknownBrowserSession");
  scenario.ask("BrowserSession", { sessionId: "b" }).replies("BrowserSessionDetails");
});

test("the tables have room for a million customers since version 6", () => {
  const { scenario, access } = given();
  const sizesOf = (service: Access): number[] => service.bounds().map(({ max }) => max);
  scenario.activate(SIGN_UPS);
  // @before access 6
  expect(sizesOf(access)).toEqual([100_000, 200_000, 300_000]);
  scenario.activate(MILLION_CUSTOMERS);
  const loaded = loadState(new Access(), recordState(access, MILLION_CUSTOMERS), MILLION_CUSTOMERS);
  for (const service of [access, loaded]) expect(sizesOf(service)).toEqual([1_500_000, 2_000_000, 4_000_000]);
});

test("those who sign up leave room for staff in every table", () => {
  const { scenario, access } = given({ principalsMax: 10, identitiesMax: 20, apiKeysMax: 10 });
  const addKey = (principalId: number, keyId: string): Outcome =>
    scenario.when("CreateApiKey", { principalId, keyId, encryptedSecret: publicKey });
  scenario.activate(MILLION_CUSTOMERS);
  scenario.as(1, Role.Operator | Role.Gateway);
  for (let nth = 0; nth < 20; nth++) {
    scenario.when("SignUp", { ...passkey, name: "Eve", identity: `first-${nth}` });
    link(scenario, { ...passkey, identity: `further-${nth}` }, FIRST_SIGNED_UP_ID);
    addKey(FIRST_SIGNED_UP_ID, `key-${nth}`);
  }
  expect(access.bounds().map(({ count, max }) => count / max)).toEqual([0.9, 0.9, 0.9]);
  scenario
    .when("AddUser", { isFirst: false, roles: Roles.Clerk, name: "Cy", mail: "cy@example.org" })
    .replies("PrincipalStored", { principalId: 9 });
  addKey(9, "of-cy").replies("ApiKeyStored");
});

test("the copy for a snapshot has the state of its beginning, whatever changes between its steps", () => {
  const { scenario, access } = given();
  scenario.activate(MILLION_CUSTOMERS);
  scenario.as(7, Role.Operator | Role.Gateway);
  for (let nth = 0; nth < 600; nth++) {
    scenario.when("SignUp", { ...passkey, name: 'Zoë "😀"', identity: `key-${nth}` });
  }
  begin(scenario, "session");
  scenario.when("CreateApiKey", { principalId: 7, keyId: "key", encryptedSecret: publicKey });
  scenario.when("OpenFixSession", { accountId: 2, name: "FUND", isReset: false });
  const before = recordState(access, MILLION_CUSTOMERS);
  expect(new Set(before.map(({ kind }) => kind)).size).toBe(5);

  const copied = access.copyState((array) => array);
  scenario.when("RevokeApiKey", { keyId: "key" });
  scenario.when("EndBrowserSessions", { principalId: 7 });
  scenario.when("UnlinkIdentity", mail);
  scenario.when("OpenFixSession", { accountId: 2, name: "FUND", isReset: true });
  const adopted = new Access();
  adopted.adoptState(copied);
  expect(recordState(adopted, MILLION_CUSTOMERS)).toEqual(before);
});
