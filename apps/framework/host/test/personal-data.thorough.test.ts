import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import type { AdminRequest } from "@lockstep/cluster/client/admin-messages";
import { backUp } from "@lockstep/cluster/maintenance/backup";
import { ForcedRecovery, type RecoveryReach } from "@lockstep/cluster/maintenance/forced-recovery";
import { Keyring, keyringPath } from "@lockstep/cluster/personal/keyring";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { Role } from "@lockstep/domain/contract/context";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { filesWith } from "@lockstep/test-kit/files-with";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { application } from "@lockstep/test-kit/club";
import type { ApplicationNode, NodeParts } from "../application-node.ts";
import { takeSecrets } from "../node/files/key-file.ts";
import { serviceVersionsOf } from "../node/versions/service-versions.ts";
import { openWebSocket, startNodeInProcess } from "./node-in-process.ts";

afterAll(stopProcesses);

const quirina = { fees: 30, email: "Zwetschge@example.org", name: "Quirina Zwetschge", url: "" };
const ben = { fees: 12, email: "ben@example.org", name: 'Bën "B" Okafor', url: "" };
const makeMachine = (clusterId: number) =>
  new StateMachine({
    services: () => application.services(),
    versions: serviceVersionsOf(application),
    seed: 1,
    clusterId,
  });

async function club(data = makeDirectory(), cluster = 1, machineLimits: NodeParts["machineLimits"] = {}) {
  const logFile = join(data, "node.log");
  const node = await startNodeInProcess(
    application,
    { data, cluster, logFile, logLevel: "info" },
    { machineLimits },
  );
  let stopped: Promise<void> | undefined;
  const stop = (): Promise<void> => (stopped ??= node.stop());
  onTestFinished(stop);
  const http = async (path: string, body?: object, more = {}): Promise<Record<string, unknown>> => {
    const headers = { "x-lockstep-key": "dev", "content-type": "application/json", ...more };
    const posted = body && { method: "POST", body: JSON.stringify(body) };
    return (await fetch(`${node.url}/v1/${path}`, { headers, ...posted })).json() as never;
  };
  const members = async (email = ""): Promise<unknown> =>
    (await http(`club/members?${new URLSearchParams({ email }).toString()}`))["members"];
  const past = async (): Promise<string> => {
    const positions = Array.from({ length: node.node.status().appliedPosition }, (_, at) => at + 1);
    const paths = positions.flatMap((position) => [
      `past/${position}`,
      `past/${position}/club/members?email=`,
    ]);
    const answers: unknown[] = [];
    for (const path of paths) answers.push(await http(path));
    return JSON.stringify(answers);
  };
  const directory = join(data, "node-1");
  const backup = async (): Promise<string> => {
    const into = join(makeDirectory(), "node-1");
    await expect.poll(() => node.node.node.log.highWater.index).toBe(node.node.status().appliedIndex);
    await stop();
    const { stateHash } = await backUp({ from: directory, into, makeMachine, notice: expect.unreachable });
    expect(stateHash).toBe(node.node.node.applier.machine.stateHash());
    takeSecrets(data, dirname(into));
    return into;
  };
  /** @returns the code of the rejection, or "ok" */
  const sendAs = (roles: number, principalId: number, path: string, fields: object): Promise<string> =>
    node.gateway.app.cluster.send({ principalId, roles }, path, fields).then(
      () => "ok",
      (error: { code: string }) => error.code,
    );
  const admin = async (request: AdminRequest): Promise<object> => {
    const client = node.node.connect({ owner: { principalId: 0, roles: 0 } });
    return client.ask(request, "near").finally(() => client.stop());
  };
  const keys = () => node.node.node.applier.machine.keys;
  return { sendAs, admin, keys, node, data, directory, http, members, past, stop, backup };
}

async function restored(backup: string, reach: RecoveryReach = {}) {
  const data = makeDirectory();
  const recovery = await ForcedRecovery.open(backup, reach);
  const clusterId = await recovery.run(join(data, "node-1"), () => 7, makeMachine);
  await recovery.close();
  takeSecrets(dirname(backup), data);
  return club(data, clusterId);
}

/** A new node serves before it has applied the activation of its versions. */
async function activated({ node }: ApplicationNode): Promise<void> {
  await expect
    .poll(() => node.node.applier.machine.knowsRetries && node.status().hasClientSessions, {
      timeout: 30_000,
    })
    .toBe(true);
}

const keyIn = (directory: string, number: number): Buffer | undefined =>
  Keyring.open(directory, Keyring.idsIn(directory)[0]!)!.key(number);

it("clients send and read plain text, and no file of the node has it", async () => {
  const { node, data, http, members } = await club();
  const socket = await openWebSocket(node);
  await socket.ask({ id: 1, subscribe: { channel: "club.events" } });
  expect(await http("club/join", quirina)).toEqual({ memberId: 1, name: quirina.name });
  await http("club/join", ben);
  await http("club/annotate", {
    notes: [
      { memberId: 1, note: "sister of Hedwig Zwetschge" },
      { memberId: 2, note: "" },
    ],
  });
  expect(JSON.stringify(await socket.next())).toContain(quirina.name);
  expect(await members()).toEqual([
    { fees: 30, email: quirina.email, name: quirina.name, note: "sister of Hedwig Zwetschge" },
    { fees: 12, email: ben.email, name: ben.name, note: "" },
  ]);
  expect(filesWith(data, /zwetschge|okafor/i)).toEqual([]);
});

it("a query finds a person by the address in any case, and assigns no key to an unknown one", async () => {
  const { node, http, members } = await club();
  expect(await members("nobody@example.org")).toEqual([]);
  await Promise.all([http("club/join", quirina), http("club/join", quirina), http("club/join", ben)]);
  expect(await members(" zwetschge@EXAMPLE.org")).toMatchObject([{ fees: 30 }, { fees: 30 }]);
  expect(await members("nobody@example.org")).toEqual([]);
  expect(node.node.node.applier.machine.keys.count).toBe(2);
});

it("after an erasure the present and the past show everything but the person", async () => {
  const { directory, http, members, past, backup } = await club();
  await http("club/join", quirina);
  await http("club/join", ben);
  await http("club/annotate", { notes: [{ memberId: 1, note: "sister of Hedwig Zwetschge" }] });
  expect(await past()).toContain(quirina.name);
  const key = keyIn(directory, 1)!;

  await http("club/leave", { memberId: 1 });
  expect(keyIn(directory, 1)).toBeUndefined();
  expect(await members()).toEqual([
    { fees: 30, email: "", name: "", note: "" },
    { fees: 12, email: ben.email, name: ben.name, note: "" },
  ]);
  expect(await members(quirina.email)).toEqual([]);
  expect(await past()).toContain("Okafor");
  expect(await past()).not.toMatch(/zwetschge/i);
  const copy = await backup();
  expect([...filesWith(copy, key), ...filesWith(directory, key)]).toEqual([]);
  expect(await (await restored(copy)).members()).toMatchObject([{ name: "" }, { name: ben.name }]);
});

it("a person who comes back gets a new key, which does not open their past", async () => {
  const { http, members } = await club();
  await http("club/join", quirina);
  await http("club/leave", { memberId: 1 });
  await http("club/join", { ...quirina, fees: 5 });
  expect(await members()).toMatchObject([{ name: "" }, { name: quirina.name }]);
  expect(await members(quirina.email)).toMatchObject([{ fees: 5 }]);
});

it("a rejected command erases nothing", async () => {
  const { http, members } = await club();
  await http("club/join", { ...quirina, fees: 0 });
  expect(await http("club/leave", { memberId: 1 })).toMatchObject({ code: "OWING" });
  expect(await members()).toMatchObject([{ name: quirina.name }]);
});

it("a repeated command gets its first reply in plain text, and other content is a conflict", async () => {
  const { http, members } = await club();
  const key = { "idempotency-key": "one" };
  const first = await http("club/join", quirina, key);
  expect(await http("club/join", quirina, key)).toEqual(first);
  expect(await http("club/join", { ...quirina, name: "Q" }, key)).toMatchObject({ status: 422 });
  expect(await members()).toHaveLength(1);
});

it("a command that is repeated after its person's erasure gets its first reply and no key, and other content is a conflict", async () => {
  const { node, http, members, keys } = await club();
  await activated(node);
  const [hers, his] = [{ "idempotency-key": "hers" }, { "idempotency-key": "his" }];
  await http("club/join", quirina, hers);
  await http("club/join", ben, his);
  await http("club/leave", { memberId: 1 });
  expect(await http("club/join", quirina, hers)).toEqual({ memberId: 1, name: "" });
  expect(keys().count).toBe(2);
  const conflict = { code: "IDEMPOTENCY_CONFLICT" };
  expect(await http("club/join", { ...quirina, fees: 1 }, hers)).toMatchObject(conflict);
  expect(await http("club/join", { ...ben, email: "new@example.org" }, his)).toMatchObject(conflict);
  expect(await members()).toHaveLength(2);
});

it("a numbered command of a session that is repeated after its person's erasure gets its first reply and no key", async () => {
  const { node, http, keys } = await club();
  await activated(node);
  const join = async (fields: object): Promise<unknown> => {
    const client = await openWebSocket(node);
    onTestFinished(() => client.webSocket.terminate());
    await client.ask({ id: 0, session: { name: "0123456789abcdef", acknowledged: 0 } });
    return client.ask({ id: 1, sequence: 1, command: "club.join", body: fields });
  };
  expect(await join(quirina)).toMatchObject({ reply: { memberId: 1, name: quirina.name } });
  await http("club/leave", { memberId: 1 });
  expect(await join(quirina)).toMatchObject({ reply: { memberId: 1, name: "" } });
  expect(keys().count).toBe(1);
  expect(JSON.stringify(await join({ ...quirina, fees: 1 }))).toContain("IDEMPOTENCY_CONFLICT");
});

it("a text that looks like a token stays text, and a native client cannot exceed the field's length", async () => {
  const { node, http } = await club();
  const token = `~pii:1:${"A".repeat(40)}`;
  await http("club/join", ben);
  await http("club/join", { ...ben, email: token });
  await http("club/leave", { memberId: 2 });
  expect((await http("club/members?email="))["members"]).toMatchObject([{ name: ben.name }, { name: "" }]);

  const output = new MessageBuffer();
  application.protocols[0]!.named("Join")!.encode({ ...ben, name: "x".repeat(21) }, output);
  const client = node.node.connect({ owner: { principalId: 0, roles: 0 } });
  const answer = await new Promise((resolve) => {
    const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void =>
      resolve([outcome, Buffer.from(bytes).toString()]);
    client.submit({ principalId: 1, roles: 255 }, output.message(), { timeoutMs: 5_000 }, { onAnswer }, 0);
  });
  client.stop();
  expect(answer).toEqual([Outcome.Invalid, "Join.name has 21 bytes, more than 20"]);
});

it("an effect gets plain text, and the reason of its failure loses it", async () => {
  const bodies: string[] = [];
  const server = createServer((request, response) => {
    void request.toArray().then((chunks) => {
      bodies.push(chunks.join(""));
      response.end(`550 ${chunks.join("")} <${quirina.email}> is unknown`);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const { data, http, past } = await club();
  await http("club/join", { ...quirina, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` });
  await expect.poll(past).toContain("550 [personal] <[personal]> is unknown");
  expect(bodies).toEqual([quirina.name]);
  expect(filesWith(data, /zwetschge/i)).toEqual([]);
});

it("an older backup with the later log has the people who came since, and not those who left", async () => {
  const first = await club();
  await first.http("club/join", quirina);
  const old = await first.backup();
  const second = await club(first.data);
  await second.http("club/join", ben);
  await second.http("club/leave", { memberId: 1 });
  await second.stop();

  const copy = await restored(old, { archives: [first.directory] });
  expect(await copy.members()).toMatchObject([{ name: "" }, { name: ben.name }]);
  expect(keyIn(copy.directory, 1)).toBeUndefined();
  expect(await (await restored(old)).members()).toMatchObject([{ name: quirina.name }]);
});

it("a restore to before an erasure does not undo it, and later people get keys that work", async () => {
  const first = await club();
  await first.http("club/join", quirina);
  const position = first.node.node.status().appliedPosition;
  await first.http("club/join", ben);
  await first.http("club/leave", { memberId: 1 });
  await first.http("club/leave", { memberId: 2 });
  const copy = await restored(await first.backup(), { target: { position } });
  await copy.http("club/join", quirina);
  await copy.http("club/join", ben);
  expect(await copy.members()).toMatchObject([{ name: "" }, { name: quirina.name }, { name: ben.name }]);
});

it("a node that has lost its keyring says so, and takes an older copy without its erased keys", async () => {
  const first = await club();
  await first.http("club/join", quirina);
  await first.http("club/join", ben);
  const copy = join(makeDirectory(), "keyring");
  cpSync(join(first.directory, "keyring"), copy, { recursive: true });
  await first.http("club/leave", { memberId: 1 });
  await first.stop();
  rmSync(join(first.directory, "keyring"), { recursive: true });

  const { http, members, directory } = await club(first.data);
  const refusal = { code: "OVERLOADED", detail: expect.stringContaining("lacks the keyring") as string };
  expect(await Promise.all([http("club/join", ben), http("club/members?email=")])).toMatchObject([
    refusal,
    refusal,
  ]);
  cpSync(copy, join(directory, "keyring"), { recursive: true });
  await expect.poll(() => members()).toMatchObject([{ name: "" }, { name: ben.name }]);
  expect(keyIn(directory, 1)).toBeUndefined();
});

const person = (nth: number, fees = 1) => ({
  fees,
  email: `${nth}@example.org`,
  name: `Member ${nth}`,
  url: "",
});

it("staff sign in to a node that has lost its keyring", async () => {
  const before = await club();
  await before.http("access/add-user", { roles: ["operator"], name: "Olga", mail: "olga@example.org" });
  await before.http("club/join", ben);
  await before.stop();
  rmSync(join(before.directory, "keyring"), { recursive: true });
  const { node } = await club(before.data);
  const { cluster } = node.gateway.app;
  const [gateway, olga] = [
    { principalId: 0, roles: Role.Gateway },
    { kind: "mail", identity: "olga@example.org" },
  ];
  expect((await cluster.query(gateway, "access.identity", olga)).body).toMatchObject(olga);
  await cluster.send(gateway, "access.begin-browser-session", { ...olga, sessionId: "one", lifetimeS: 600 });
  const { body } = await cluster.query(gateway, "access.browser-session", { sessionId: "one" });
  expect(body).toMatchObject({ name: "Olga", roles: ["operator"] });
});

it("a forbidden command gets no key, and leaves its texts out of the log", async () => {
  const { data, keys, sendAs } = await club();
  const notes = [{ memberId: 1, note: "sister of Hedwig Zwetschge" }];
  expect(await sendAs(Role.Viewer, 7, "club.annotate", { notes })).toBe("FORBIDDEN");
  expect([keys().count, filesWith(data, /zwetschge|~pii/i)]).toEqual([0, []]);
});

it("the key of a rejected command comes back, unless an accepted one has it too", async () => {
  const { keys, members, sendAs } = await club(makeDirectory(), 1, { provisionalKeyKeptUs: 300_000 });
  const sent = [person(1, 5_000), person(2, 5_000), person(2)].map((each) =>
    sendAs(Role.Trader, 7, "club.join", each),
  );
  expect(await Promise.all(sent)).toEqual(["TOO_GENEROUS", "TOO_GENEROUS", "ok"]);
  await expect.poll(() => keys().owners.keys(), { timeout: 5_000 }).toEqual([2]);
  expect(await members()).toMatchObject([{ name: "Member 2" }]);
});

it("a customer gets few new keys a day and an operator a share, while others and known people still pass", async () => {
  const { sendAs } = await club(makeDirectory(), 1, { personalKeysMax: 20, personalKeysPerDayMax: 2 });
  const joinAll = (roles: number, principalId: number, ...people: number[]): Promise<string[]> =>
    Promise.all(people.map((nth) => sendAs(roles, principalId, "club.join", person(nth))));
  expect(await joinAll(Role.Trader, 7, 1, 2, 3, 1)).toEqual(["ok", "ok", "PERSONAL_KEYS_FULL", "ok"]);
  const answers = await joinAll(Role.Operator, 8, ...Array.from({ length: 20 }, (_, at) => 10 + at));
  expect([answers.indexOf("PERSONAL_KEYS_FULL"), await joinAll(Role.Trader, 9, 4)]).toEqual([16, ["ok"]]);
});

it("customers leave half of the keys to those who have few, and the last ones to staff", async () => {
  const { sendAs, keys } = await club(makeDirectory(), 1, { personalKeysMax: 32 });
  for (let nth = 1; nth <= 20; nth++) await sendAs(Role.Trader, 7, "club.join", person(nth));
  expect(keys().owners.size).toBe(16);
  for (let nth = 21; nth <= 40; nth++) await sendAs(Role.Trader, nth, "club.join", person(nth));
  expect(keys().owners.size).toBe(31);
  expect(await sendAs(Role.Operator, 8, "club.join", person(41))).toBe("ok");
});

it("an operator's expiry spares the keys of the retention period", async () => {
  const { admin, http, keys, node } = await club();
  await http("club/join", quirina);
  const request = { ask: "expireKeys", unusedDays: 30, isAccepted: true } as const;
  expect(await admin(request)).toEqual({ changed: { count: 0 } });
  await http("club/join", ben);
  const usedUs = node.node.status().clusterTimeUs - 32 * 86_400e6;
  keys().usedUs.set(1, usedUs);
  expect(await admin({ ...request, isAccepted: false })).toEqual({ changed: { count: 1 } });
  expect(keys().owners.size).toBe(2);
  expect(await admin(request)).toEqual({ changed: { count: 1 } });
  expect((await http("club/members?email="))["members"]).toMatchObject([{ name: "" }, { name: ben.name }]);
});

it.each([
  ["one key", (path: string) => writeFileSync(path, readFileSync(path).fill(0, 64, 96)), 1, ben.name],
  ["the file", (path: string) => rmSync(path), 2, ""],
])(
  "a node that has lost %s reports it, and serves again when an operator gives it up",
  async (_what, damage, count, kept) => {
    const first = await club();
    for (const member of [quirina, ben, person(3)]) await first.http("club/join", member);
    await first.http("club/leave", { memberId: 3 });
    await first.stop();
    damage(keyringPath(first.directory, first.keys().keyringId));
    const into = join(makeDirectory(), "node-1");
    await expect(backUp({ from: first.directory, into, makeMachine, notice: () => {} })).rejects.toThrow(
      /keyring .* is (missing|damaged)/,
    );

    const { node, admin, http, members, backup } = await club(first.data);
    expect(await http("club/join", person(4))).toMatchObject({ code: "OVERLOADED" });
    const text = async (path: string): Promise<string> => (await fetch(node.url + path)).text();
    await expect.poll(() => text("/readyz")).toContain("lockstep keyring give-up");
    expect(await text("/metrics")).toMatch(new RegExp(`^lockstep_keyring_lost_keys\\S* ${count}$`, "m"));
    expect(await admin({ ask: "giveUpKeys", isAccepted: false })).toEqual({ changed: { count } });
    expect(await admin({ ask: "giveUpKeys", isAccepted: true })).toEqual({ changed: { count } });
    await http("club/join", quirina);
    const expected = [{ name: "" }, { name: kept }, { name: "" }, { name: quirina.name }];
    expect(await members()).toMatchObject(expected);
    expect(await admin({ ask: "giveUpKeys", isAccepted: true })).toMatchObject({
      error: { code: "NO_KEYS_LOST" },
    });
    expect(await (await restored(await backup())).members()).toMatchObject(expected);
  },
);

it("a snapshot has the uses of the keys", async () => {
  const { node, http, sendAs } = await club();
  await http("club/join", quirina);
  await sendAs(Role.Trader, 7, "club.join", person(1, 5_000));
  const sections: Parameters<StateMachine["load"]>[0][number][] = [];
  const stateHash = node.node.node.applier.machine.save((section) => sections.push(section));
  const loaded = makeMachine(1);
  loaded.load(sections);
  expect([loaded.stateHash(), [...loaded.keys.provisional], loaded.keys.holdings.of(7)]).toEqual([
    stateHash,
    [2],
    1,
  ]);
});
