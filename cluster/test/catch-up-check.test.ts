import { describe, expect, test } from "vitest";
import type { Context } from "@lockstep/domain/contract/context";
import { HistoryFeed } from "../history/history-feed.ts";
import { type Message, MessageType } from "../raft/message.ts";
import { Ear, EventEar, Rig } from "./node-rig.ts";
import { Note, note, Notes } from "./state-machine-notes.ts";

const caller = { principalId: 5, roles: 1 };
const patient = { timeoutMs: 60_000 };
const TRAP = 1_000;
const LATE = 3;

/** A build that stores and publishes the note under `TRAP` with its key and value raised by one. */
class WrongNotes extends Notes {
  override onCommand(view: DataView, offset: number, length: number, context: Context): void {
    if (view.getUint32(offset + 8, true) !== TRAP) return super.onCommand(view, offset, length, context);
    super.onCommand(new DataView(note(Note.Write, TRAP + 1, TRAP + 1).buffer), 0, length, context);
  }
}

interface Absence {
  readonly way: "a restart" | "a new disk" | "a snapshot";
  readonly nodes: number;
  readonly isBusy: boolean;
}

/** A cluster whose node `LATE` has missed more batches than a turn applies. The last one has the trap. */
class Cluster {
  readonly rig: Rig;
  readonly reads: Ear = new Ear();
  readonly events: EventEar = new EventEar();
  /** Last position whose events the history was given. */
  historyPosition = 0;
  readonly trapPosition: number;
  private readonly writes = new Ear();
  private readonly writer: ReturnType<Rig["client"]>;
  private isWrong = false;

  constructor(private readonly absence: Absence) {
    const { way, nodes } = absence;
    const rig = (this.rig = new Rig({
      nodes,
      services: (nodeId) => [nodeId === LATE && this.isWrong ? new WrongNotes() : new Notes()],
      ...(way === "a snapshot" && { snapshotPolicy: { commands: 10 } }),
    }));
    this.writer = rig.client({ endpoints: ["node-1", "node-2"] });
    this.write(1);
    rig.run(500);
    rig.crash(LATE);
    if (way !== "a restart") rig.wipe(LATE);
    for (let key = 2; key < 40; key++) this.write(key, 60_000);
    this.trapPosition = this.write(TRAP);
    rig.run(1_500);
  }

  /** Starts the node, and asks it for everything that it serves in each millisecond. */
  watchReturn(isWrong: boolean, isDone: () => boolean, maxMs: number): void {
    const { rig } = this;
    this.isWrong = isWrong;
    rig.start(LATE);
    const reader = rig.client({ endpoints: [`node-${LATE}`] });
    reader.subscribe(undefined, this.events);
    const feed = new HistoryFeed(rig.nodes.get(LATE)!.events);
    feed.beginAfter({ position: 0, step: 0 });
    for (let ms = 0; !isDone(); ms++) {
      expect(ms).toBeLessThan(maxMs);
      for (const consistency of ["local", "linearizable"] as const) {
        reader.query(caller, note(Note.Read, TRAP), { consistency, timeoutMs: 100 }, this.reads, 0);
      }
      if (this.absence.isBusy) this.writer.submit(caller, note(Note.Write, 2, 2), patient, new Ear(), 0);
      rig.run(1);
      const stretch = feed.next();
      if (stretch === "gone") feed.beginAfter({ position: feed.position, step: 65_535 });
      if (stretch !== "nothing") this.historyPosition = feed.position;
    }
  }

  /** Values that the node has given for the trap since it applied it. */
  get served(): (number | string)[] {
    const replies = this.reads.answers.filter(({ outcome }) => outcome === "Replied");
    return replies.filter(({ position }) => position >= this.trapPosition).map(({ value }) => value);
  }

  /** @returns the position of the note */
  private write(key: number, bytes: number = 24): number {
    const { writes } = this;
    const message = new Uint8Array(bytes);
    message.set(note(Note.Write, key, key));
    const wanted = writes.answers.length + 1;
    this.writer.submit(caller, message, patient, writes, key);
    this.rig.runUntil(() => writes.answers.length === wanted, "an answer");
    return writes.answers.at(-1)!.position;
  }
}

const ABSENCES = (["a restart", "a new disk", "a snapshot"] as const).flatMap((way) =>
  [3, 5].flatMap((nodes) => [false, true].map((isBusy): Absence => ({ way, nodes, isBusy }))),
);

describe.for(ABSENCES)("a node that catches up after $way, of $nodes, busy: $isBusy", (absence) => {
  test("serves no value, event or history that differs from the others'", () => {
    const cluster = new Cluster(absence);
    cluster.watchReturn(true, () => cluster.rig.node(LATE).nodeState.quarantine !== undefined, 3_000);
    expect(cluster.served).toEqual([]);
    expect(cluster.events.firstNumbers).not.toContain(TRAP + 1);
    expect(cluster.historyPosition).toBeLessThan(cluster.trapPosition);
  });

  test("serves all three within 300 ms if nothing differs", () => {
    const cluster = new Cluster(absence);
    const isServing = (): boolean =>
      cluster.served.includes(TRAP) &&
      cluster.events.firstNumbers.includes(TRAP) &&
      cluster.historyPosition >= cluster.trapPosition;
    cluster.watchReturn(false, isServing, 300);
    expect(new Set(cluster.served)).toEqual(new Set([TRAP]));
  });
});

const IDLE: Absence = { way: "a restart", nodes: 3, isBusy: false };

/** Sends the messages of a type to no node. */
const losing = (type: MessageType) => (message: Message) => {
  if (message.type === type) Object.assign(message, { to: 0 });
};

test("a query that times out before the comparison says why, and a lost request is repeated", () => {
  const cluster = new Cluster(IDLE);
  cluster.rig.onSend = losing(MessageType.DigestAnswer);
  cluster.watchReturn(false, () => cluster.reads.answers.length > 600, 1_000);
  expect(cluster.reads.answers.at(-1)).toMatchObject({
    outcome: "Overloaded",
    value: "this node is catching up, and has not yet compared its state with the others'",
  });
  cluster.rig.onSend = () => {};
  cluster.rig.runUntil(() => cluster.served.includes(TRAP), "an answer", 100);
});

test("a node that was killed before its comparison answers no linearizable query with what it had made", () => {
  const cluster = new Cluster(IDLE);
  const { rig } = cluster;
  cluster.watchReturn(
    true,
    () => rig.nodes.get(LATE)!.log.highWater.index === rig.leader!.raft.lastIndex,
    500,
  );
  rig.crash(LATE);
  rig.onSend = losing(MessageType.Digest);
  rig.start(LATE);
  expect(rig.node(LATE).nodeState.appliedPosition).toBeGreaterThanOrEqual(cluster.trapPosition);
  expect(rig.node(LATE).nodeState.quarantine).toBeUndefined();
  const ear = new Ear();
  // It reaches no leader: a batch for its session would give the node something to catch up with.
  const reader = rig.client({ endpoints: ["node-9"], readEndpoints: [`node-${LATE}`, "node-1"] });
  reader.query(caller, note(Note.Read, TRAP), { consistency: "linearizable", ...patient }, ear, 0);
  rig.run(500);
  rig.onSend = () => {};
  rig.runUntil(() => ear.answers.length === 1, "an answer of another node");
  expect(ear.values).toEqual([TRAP]);
});

/** Starts the node, loses every comparison, and hands it the leadership as soon as it has the log. */
function electBeforeComparison(cluster: Cluster, isWrong: boolean): void {
  const { rig } = cluster;
  rig.onSend = (message) => {
    losing(MessageType.Digest)(message);
    losing(MessageType.DigestAnswer)(message);
  };
  cluster.watchReturn(isWrong, () => rig.node(LATE).report.status().role === "follower", 2_000);
  void rig.leader!.leadershipTransfer.handOver(LATE);
  rig.runUntil(() => rig.leader?.nodeId === LATE, "the election");
}

describe.for(ABSENCES)("a node that is elected after $way, of $nodes, busy: $isBusy", (absence) => {
  test("answers no command or query with what differs from the others'", () => {
    const cluster = new Cluster(absence);
    const { rig } = cluster;
    electBeforeComparison(cluster, true);
    const { lastPosition } = rig.node(LATE).sequencer;
    const ear = new Ear();
    const client = rig.client({ endpoints: [`node-${LATE}`, "node-1", "node-2"] });
    client.query(caller, note(Note.Read, TRAP), { consistency: "linearizable", ...patient }, ear, 0);
    client.submit(caller, note(Note.Write, 2, 2), patient, new Ear(), 0);
    rig.onSend = losing(MessageType.Digest);
    rig.run(5_000);
    expect(rig.node(LATE).sequencer.lastPosition).toBe(lastPosition);
    rig.onSend = () => {};
    rig.runUntil(() => ear.answers.length === 1, "an answer of another node");
    expect(ear.values).toEqual([TRAP]);
    expect(cluster.events.firstNumbers).not.toContain(TRAP + 1);
  });

  test("takes commands within 200 ms if nothing differs", () => {
    const cluster = new Cluster(absence);
    const { rig } = cluster;
    electBeforeComparison(cluster, false);
    rig.onSend = () => {};
    const ear = new Ear();
    rig.client({ endpoints: [`node-${LATE}`] }).submit(caller, note(Note.Write, 2, 2), patient, ear, 0);
    rig.runUntil(() => ear.answers.length === 1, "an answer", 200);
    expect(ear.outcomes).toEqual(["Replied"]);
  });
});

test("a new leader goes on without a comparison if its only follower is in quarantine", () => {
  const cluster = new Cluster(IDLE);
  const { rig } = cluster;
  cluster.watchReturn(true, () => rig.node(LATE).nodeState.quarantine !== undefined, 3_000);
  for (const nodeId of [1, 2, LATE]) rig.crash(nodeId);
  for (const nodeId of [1, LATE]) rig.start(nodeId);
  rig.run(4_000);
  const ear = new Ear();
  rig.client({ endpoints: ["node-1"] }).submit(caller, note(Note.Write, 2, 2), patient, ear, 0);
  rig.runUntil(() => ear.answers.length === 1, "an answer", 200);
  expect(ear.outcomes).toEqual(["Replied"]);
  expect(rig.node(1).nodeState.haltedReason).toBeUndefined();
});

test("a quarantined node gives its history no events after a restart", () => {
  const cluster = new Cluster(IDLE);
  const { rig } = cluster;
  cluster.watchReturn(true, () => rig.node(LATE).nodeState.quarantine !== undefined, 3_000);
  rig.crash(LATE);
  rig.start(LATE);
  rig.run(500);
  const feed = new HistoryFeed(rig.nodes.get(LATE)!.events);
  feed.beginAfter({ position: 1, step: 0 });
  expect(feed.next()).toBe("nothing");
});

test("a node that restarts without the others answers local queries from what it had", () => {
  const { rig } = new Cluster(IDLE);
  for (const nodeId of [1, 2]) rig.crash(nodeId);
  rig.start(LATE);
  const ear = new Ear();
  const reader = rig.client({ endpoints: [`node-${LATE}`] });
  reader.query(caller, note(Note.Read, 1), { consistency: "local", timeoutMs: 1_000 }, ear, 0);
  rig.runUntil(() => ear.answers.length === 1, "an answer");
  expect(ear.values).toEqual([1]);
});
