import { describe, expect, test } from "vitest";
import type { Context, StateReader, StateWriter } from "@lockstep/domain/contract/context";
import { Activation } from "../members/activation.ts";
import { memberOf } from "../members/member-id.ts";
import type { ServiceBuild } from "../node/ports.ts";
import { MessageType } from "../raft/message.ts";
import { encodeActivateVersion } from "../state-machine/system-messages.ts";
import { VersionUnsupportedError } from "../state-machine/version-unsupported-error.ts";
import { Ear, Rig } from "./node-rig.ts";
import { BatchMaker } from "./state-machine-batches.ts";
import { machineWithSession, newMachine, Note, note, Notes } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
const patient = { timeoutMs: 60_000 };

/** Notes that write down, from version 2 on, when they became so. */
class NewNotes extends Notes {
  since = 0;

  onVersionActivated(context: Context): void {
    this.since = context.position;
    this.onSessionOpened(context); // An event.
  }

  override takeSnapshot(writer: StateWriter, version = 1): void {
    super.takeSnapshot(writer);
    if (version < 2) return;
    writer.entity("since", 0);
    writer.number("position", this.since);
  }

  override loadSnapshot(reader: StateReader, version = 1): void {
    super.loadSnapshot(reader);
    if (version < 2) return;
    reader.entity("since");
    this.since = reader.number("position");
  }
}

/** A note to write that came with this version. */
function newer(version: number): Uint8Array {
  const message = note(Note.Write, 1, 1);
  new DataView(message.buffer).setUint16(6, version, true);
  return message;
}

/** Three nodes with builds that support these versions, whose log has begun in version 1. */
function begin(versions: Record<number, number>, activate: "asked" | "auto" = "asked") {
  const builds: Record<number, number> = { 1: 1, 2: 1, 3: 1 };
  const rig = new Rig({
    nodes: 3,
    versionMax: (nodeId) => builds[nodeId]!,
    services: (nodeId) => [builds[nodeId]! > 1 ? new NewNotes() : new Notes()],
    snapshotPolicy: { commands: 10 },
    activate,
  });
  const client = rig.client();
  const ear = new Ear();
  let asked = 0;
  const write = (count: number): void => {
    for (let nth = 0; nth < count; nth++) {
      client.submit(caller, note(Note.Write, ++asked, asked * 3), patient, ear, asked);
      rig.runUntil(() => ear.answers.length === asked, `answer ${asked}`);
    }
    rig.run(50);
  };
  /** Another build is started on a node's disk. */
  const replace = (nodeId: number, version: number): void => {
    rig.crash(nodeId);
    for (const other of rig.nodes.keys()) if (other !== nodeId) rig.node(other).inbox.onClosed(nodeId);
    builds[nodeId] = version;
    rig.runUntil(() => rig.leader !== undefined, "a leader");
    rig.start(nodeId);
    rig.runUntil(
      () => rig.node(nodeId).nodeState.appliedIndex === rig.leader?.nodeState.appliedIndex,
      "it is caught up",
    );
  };
  write(5);
  for (const nodeId of [1, 2, 3]) if (versions[nodeId] !== 1) replace(nodeId, versions[nodeId]!);
  const activateVersion = (version: number) =>
    rig.resolve(client.ask({ ask: "activateVersion", version }, "leader"));
  const active = () => [1, 2, 3].map((nodeId) => rig.node(nodeId).applier.machine.version);
  return { rig, client, builds, write, replace, activateVersion, active };
}

test("a version is active when all voters support it and an operator asks for it, at one position everywhere", async () => {
  const { rig, write, activateVersion, active } = begin({ 1: 2, 2: 2, 3: 2 });
  write(7);
  rig.run(500);
  expect(active()).toEqual([1, 1, 1]);
  expect(await activateVersion(2)).toEqual({ done: true });
  write(12);
  expect(active()).toEqual([2, 2, 2]);
  const states = [1, 2, 3].map((nodeId) => {
    const { machine } = rig.node(nodeId).applier;
    return [machine.stateHash(), machine.outputs.digest, (machine.services.inOrder[0] as NewNotes).since];
  });
  expect(states[1]).toEqual(states[0]);
  expect(states[2]).toEqual(states[0]);
});

test("an activation is refused with the names of the voters that do not support the version or are down", async () => {
  const { rig, replace, activateVersion, active } = begin({ 1: 2, 2: 2, 3: 1 });
  const refused = (code: string, message: RegExp) => ({
    error: { code, message: expect.stringMatching(message) as string },
  });
  expect(await activateVersion(2)).toEqual(
    refused("VERSION_UNSUPPORTED", /^node 3 supports versions up to 1/),
  );
  rig.crash(3);
  for (const other of [1, 2]) rig.node(other).inbox.onClosed(3);
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  expect(await activateVersion(2)).toEqual(refused("VOTER_SILENT", /^node 3 is not connected/));
  replace(3, 2);
  expect(await activateVersion(3)).toEqual(refused("VERSION_UNSUPPORTED", /support/));
  expect(await activateVersion(2)).toEqual({ done: true });
  expect(await activateVersion(2)).toEqual({ done: true });
  expect(await activateVersion(1)).toEqual(refused("VERSION_NOT_HIGHER", /version 2 is active/));
  rig.run(50);
  expect(active()).toEqual([2, 2, 2]);
});

test("the leader reports which versions each member supports", async () => {
  const { rig, client } = begin({ 1: 2, 2: 3, 3: 2 });
  const answer = await rig.resolve(client.ask({ ask: "versions" }, "leader"));
  expect(answer).toEqual({
    versions: {
      active: 1,
      possible: 2,
      members: [
        { nodeId: 1, isVoter: true, versionMax: 2 },
        { nodeId: 2, isVoter: true, versionMax: 3 },
        { nodeId: 3, isVoter: true, versionMax: 2 },
      ],
    },
  });
});

test("before it is activated, each node can go back to the older build, and all agree all the time", () => {
  const { rig, write, replace } = begin({ 1: 2, 2: 2, 3: 1 });
  write(20);
  replace(1, 1);
  write(20);
  replace(3, 2);
  write(20);
  rig.run(1_000);
  for (const nodeId of [1, 2, 3]) expect(rig.node(nodeId).nodeState.quarantine).toBeUndefined();
  const counted = [1, 2, 3].map((nodeId) => rig.nodes.get(nodeId)!.snapshots.list[0]!.stateHash);
  expect(new Set(counted).size).toBe(1);
});

test("a leader that may do so activates the version that all voters support", () => {
  const { rig, replace, active } = begin({ 1: 2, 2: 2, 3: 1 }, "auto");
  rig.run(1_000);
  expect(active()).toEqual([1, 1, 1]);
  replace(3, 2);
  rig.runUntil(() => active().join() === "2,2,2", "version 2 is active");
});

test("a new log begins with the highest version that all support", () => {
  const rig = new Rig({ nodes: 3, versionMax: (nodeId) => (nodeId === 2 ? 4 : 3), initToken: 9 });
  rig.runUntil(() => rig.leader !== undefined, "a leader");
  const ear = new Ear();
  rig.client().submit(caller, note(Note.Write, 1, 1), patient, ear, 1);
  rig.runUntil(() => ear.answers.length === 1, "an answer");
  expect(rig.leader!.applier.machine.version).toBe(3);
});

test("a new log begins with it also when a voter has gone since, and from the first command on", () => {
  const rig = new Rig({ nodes: 3, versionMax: () => 2 });
  rig.run(20); // All have met, and none is elected.
  expect(rig.leader).toBeUndefined();
  rig.crash(3);
  for (const other of [1, 2]) rig.node(other).inbox.onClosed(3);
  const ear = new Ear();
  const client = rig.client();
  client.submit(caller, newer(2), patient, ear, 1);
  rig.runUntil(() => ear.answers.length === 1, "an answer");
  expect(ear.outcomes).toEqual(["Replied"]);
  rig.start(3);
  rig.runUntil(() => rig.node(3).applier.machine.version === 2, "the third has it too");
});

test("a new log waits for a voter that its first leader has not met yet, but not for long", () => {
  const begun = [true, false].map((comes) => {
    const rig = new Rig({ nodes: 3, versionMax: () => 2 });
    for (const link of ["1-3", "3-1", "2-3", "3-2"]) rig.cut.add(link);
    const ear = new Ear();
    rig.client().submit(caller, note(Note.Write, 1, 1), patient, ear, 1);
    rig.runUntil(() => rig.leader !== undefined, "a leader");
    rig.run(500);
    expect(ear.answers).toEqual([]);
    if (comes) {
      rig.cut.clear();
      for (const other of [1, 2]) rig.introduce(other, 3);
    }
    rig.runUntil(() => ear.answers.length === 1, "an answer", comes ? 500 : 5_000);
    return rig.leader!.applier.machine.version;
  });
  expect(begun).toEqual([2, 1]);
});

test("a new leader takes messages of a version that is activated in its log, before it has applied that", async () => {
  const { rig, client, activateVersion } = begin({ 1: 2, 2: 2, 3: 2 });
  const [before, known] = [rig.leader!, rig.leader!.raft.commitIndex];
  // Commands reach the followers, and that they are committed does not; the next leader gets no acknowledgement.
  rig.onSend = (message) => {
    message.commit = Math.min(message.commit, known);
    const link = `${memberOf(message.from)}-${memberOf(message.to)}`;
    if (message.type === MessageType.AppendReply && rig.leader !== before) rig.cut.add(link);
    else rig.cut.delete(link);
  };
  expect(await activateVersion(2)).toEqual({ done: true });
  rig.crash(before.nodeId);
  const ear = new Ear();
  client.submit(caller, newer(2), patient, ear, 1);
  rig.runUntil(() => ear.answers.length > 0 || rig.leader?.builder.isEmpty === false, "it has the message");
  expect([ear.outcomes, rig.leader!.applier.machine.version]).toEqual([[], 1]);
  rig.onSend = () => {};
  rig.cut.clear();
  rig.runUntil(() => ear.answers.length === 1, "an answer");
  expect(ear.outcomes).toEqual(["Replied"]);
});

describe("a build that does not support the active version", () => {
  test("does not start", async () => {
    const { rig, builds, write, activateVersion } = begin({ 1: 2, 2: 2, 3: 2 });
    await activateVersion(2);
    write(3);
    rig.run(1_000);
    const nodeId = [1, 2, 3].find((id) => !rig.node(id).nodeState.isLeader)!;
    rig.crash(nodeId);
    builds[nodeId] = 1;
    expect(() => rig.start(nodeId)).toThrow(
      new VersionUnsupportedError(2, 1, rig.leader!.nodeState.appliedPosition), // Of its snapshot.
    );
  });

  test("that was put back before it heard of the activation stores, acknowledges and votes, and applies nothing more", async () => {
    const { rig, builds, write, activateVersion } = begin({ 1: 2, 2: 2, 3: 2 });
    const nodeId = [1, 2, 3].find((id) => !rig.node(id).nodeState.isLeader)!;
    for (const other of [1, 2, 3]) {
      rig.cut.add(`${other}-${nodeId}`);
      rig.cut.add(`${nodeId}-${other}`);
    }
    expect(await activateVersion(2)).toEqual({ done: true }); // It has announced it, and the loss of its connection was not noticed.
    write(3);
    rig.crash(nodeId);
    builds[nodeId] = 1;
    rig.cut.clear();
    rig.start(nodeId);
    write(3);
    const node = rig.node(nodeId);
    expect(node.nodeState.quarantine?.text).toMatch(
      /^OLD BUILD: version 2 .* start a build that supports version 2$/,
    );
    expect(node.applier.machine.version).toBe(1);
    expect(node.raft.lastIndex).toBe(rig.leader!.raft.lastIndex);
    expect(node.report.status().role).not.toBe("leader");
    const away = [1, 2, 3].find((id) => id !== nodeId && !rig.node(id).nodeState.isLeader)!;
    rig.crash(away);
    write(3); // Its acknowledgement is needed for this.
    rig.crash(nodeId);
    builds[nodeId] = 2;
    rig.start(nodeId);
    write(3);
    expect(rig.node(nodeId).applier.machine.stateHash()).toBe(rig.leader!.applier.machine.stateHash());
  });

  test("and needs a snapshot does not fetch it, says so, and is not promoted", async () => {
    const { rig, client, builds, write, activateVersion } = begin({ 1: 2, 2: 2, 3: 2 });
    await activateVersion(2);
    write(60);
    builds[4] = 1;
    rig.addNode(4);
    const member = { nodeId: 4, peerAddress: "node-4:1", clientAddress: "node-4:1" };
    expect(await rig.resolve(client.ask({ ask: "addMember", member }, "leader"))).toEqual({ done: true });
    rig.runUntil(() => rig.node(4).nodeState.quarantine !== undefined, "it knows that it is too old");
    expect(rig.node(4).nodeState.quarantine!.text).toMatch(/^OLD BUILD: version 2 /);
    const answer = await rig.resolve(client.ask({ ask: "promoteMember", nodeId: 4 }, "leader"));
    expect(answer).toMatchObject({ error: { code: "MEMBER_OLD_BUILD" } });
  });
});

describe("whether a version may be activated", () => {
  const other = (versionMax: number, fingerprint = "1".repeat(16)): ServiceBuild => ({
    versionMax,
    fingerprints: [{ schemaId: 1, fingerprint }],
  });
  const services = newMachine({ versionMax: 4 }).services.served;
  function asked({ isChanging = false } = {}): Activation {
    return new Activation({
      nodeId: 1,
      build: other(4),
      voters: () => [1, 2],
      isChanging: () => isChanging,
      activeVersion: () => 2,
      services: () => services,
    });
  }
  const possible = (activation: Activation): number => activation.possibleOf(activation.counted[0]!);

  test.each<[string, number, ServiceBuild | undefined, string | undefined]>([
    ["it is active", 2, other(4), undefined],
    ["it was active", 1, other(4), "VERSION_NOT_HIGHER"],
    ["a voter is silent", 3, undefined, "VOTER_SILENT"],
    ["a voter does not support it", 4, other(3), "VERSION_UNSUPPORTED"],
    ["the leader does not support it", 5, other(5), "VERSION_UNSUPPORTED"],
    ["contracts differ", 4, other(4, "2".repeat(16)), "CONTRACTS_DIFFER"],
    ["all support it", 4, other(4), undefined],
    ["a voter supports more", 3, other(9), undefined],
  ])("when %s", (_when, version, build, code) => {
    const activation = asked();
    if (build !== undefined) activation.onBuildAnnounced(2, build);
    expect(activation.refusal(version)?.code).toBe(code);
  });

  test("for all services, an extension that needs a later version is left out, and stops no other", () => {
    const served = (name: string, schemaId: number, version: number, needs?: object): unknown => ({
      version,
      service: { name, schemaId, optional: needs && { needs } },
    });
    const fingerprints = [4, 1, 1].map((version, at) => ({ schemaId: at + 1, fingerprint: "", version }));
    const activation = new Activation({
      nodeId: 1,
      build: { versionMax: 4, fingerprints },
      voters: () => [1],
      isChanging: () => false,
      activeVersion: () => 1,
      services: () =>
        [
          served("shop", 1, 1),
          served("gifts", 2, 0, { shop: 4 }),
          served("cards", 3, 0, { gifts: 1 }),
        ] as never,
    });
    const raisedBy = (version: number): unknown =>
      activation.refusal(version) ?? activation.steps(version).map(({ schemaId }) => schemaId);
    expect([2, 3, 4].map(raisedBy)).toEqual([[1], [1], [1, 2, 3]]);
    expect(activation.refusal(1, 2)?.message).toMatch(/^gifts needs a newer shop/);
  });

  test("an extension rises only to the version whose needs are met", () => {
    const optional = { needsIn: (version: number) => ({ shop: version + 2 }) };
    const fingerprints = [4, 2].map((version, at) => ({ schemaId: at + 1, fingerprint: "", version }));
    const activation = new Activation({
      nodeId: 1,
      build: { versionMax: 4, fingerprints },
      voters: () => [1],
      isChanging: () => false,
      activeVersion: () => 1,
      services: () =>
        [
          { version: 3, service: { name: "shop", schemaId: 1 } },
          { version: 0, service: { name: "gifts", schemaId: 2, optional } },
        ] as never,
    });
    expect([3, 4].map((goal) => activation.steps(goal).map(({ version }) => version))).toEqual([[1], [4, 2]]);
    expect(activation.refusal(1, 2)).toBeUndefined();
    expect(activation.refusal(2, 2)?.message).toMatch(/activate shop 4 first/);
  });

  test("when the members are changing, or a member came back with another build", () => {
    const changing = asked({ isChanging: true });
    changing.onBuildAnnounced(2, other(4));
    expect(changing.refusal(3)?.code).toBe("CHANGE_PENDING");
    const activation = asked();
    activation.onBuildAnnounced(2, other(4));
    expect(possible(activation)).toBe(4);
    activation.forget(2);
    expect(possible(activation)).toBe(2);
    activation.onBuildAnnounced(2, other(3));
    expect(possible(activation)).toBe(3);
  });

  test("a new log begins with the version that the voters announced last", () => {
    const activation = asked({ isChanging: true });
    const toThree = [{ schemaId: 0, from: 2, version: 3 }];
    expect(activation.initialSteps).toEqual([]);
    activation.onBuildAnnounced(2, other(3));
    expect(activation.initialSteps).toEqual(toThree);
    activation.forget(2);
    expect(activation.initialSteps).toEqual(toThree);
    activation.onBuildAnnounced(2, other(4, "2".repeat(16)));
    expect(activation.initialSteps).toEqual([]);
  });

  test("after an activation, only members that support the version are promoted", () => {
    const activation = asked();
    activation.onBuildAnnounced(3, other(2));
    expect(activation.isTooOld(3)).toBe(false);
    activation.onProposed([{ schemaId: 0, from: 2, version: 3 }]);
    expect(activation.isTooOld(3)).toBe(true);
  });
});

describe("a message of a version that is not active", () => {
  test("is refused by builds that know it and by those that do not, until it is", () => {
    const machine = newMachine({ versionMax: 2 });
    const check = (version: number) => {
      const message = newer(version);
      return machine.validate(new DataView(message.buffer), 0, message.byteLength);
    };
    expect(check(1)).toBeUndefined();
    expect(check(2)).toMatch(/^the message has version 2 of notes, and version 1 is active/);
    machine.apply(new BatchMaker().system([encodeActivateVersion(2)]));
    expect(check(2)).toBeUndefined();
    expect(check(3)).toMatch(/version 3/);
  });
});

test("a machine halts at a version that it does not support, and cannot be told to skip that", () => {
  const { machine, maker } = machineWithSession({ versionMax: 2 });
  machine.apply(maker.system([encodeActivateVersion(3)]));
  expect(machine.halt).toMatchObject({ kind: "version" });
  expect(machine.halt!.text).not.toMatch(/skip/);
  expect(machine.version).toBe(1);
});
