import type { Socket } from "node:net";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { StateSection } from "@lockstep/cluster/state-machine/state-machine-snapshot";
import { encodeActivateVersion, encodeOpenSession } from "@lockstep/cluster/state-machine/system-messages";
import {
  BatchMaker,
  CLUSTER_ID,
  framesOf,
  type TestCommand,
} from "@lockstep/cluster/test/state-machine-batches";
import { type ClusterPort, NO_STATUS, Outcome } from "@lockstep/domain/contract/cluster-port";
import { LockstepClient, type LockstepError } from "@lockstep/gateway/client";
import { application } from "@lockstep/test-kit/application";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, onTestFinished, test, vi } from "vitest";
import { DEVELOPMENT_KEY, startTestGateway } from "../../../../gateway/test/test-gateway.ts";

const VERSION = 4;
const SESSION_ID = 1;

/** The real state machine behind a port that loses, delays and refuses commands, as elections do. */
class TroubledCluster implements ClusterPort {
  machine: StateMachine;
  /** Share of the commands that have trouble, in per cent. */
  trouble = 0;
  /** Runs once, after the next command is applied; its answer is lost. */
  afterNext: (() => void) | undefined;
  /** Kinds of identities that commands had. */
  readonly seen = new Set<string>();
  private readonly maker = new BatchMaker();
  private readonly late: TestCommand[] = [];
  private logId = 1;

  constructor(
    private readonly random: Random,
    private readonly limits = {},
  ) {
    this.machine = this.newMachine();
    const open = {
      nonce: new Uint8Array(16),
      principalId: 0,
      roles: 0,
      timeoutMs: 1,
      replyRingBytes: 0,
      flags: 0,
    };
    this.machine.apply(this.maker.system([encodeOpenSession(open)]));
  }

  activate(afterUs = 0): void {
    this.machine.apply(this.maker.system([encodeActivateVersion(VERSION)], afterUs));
  }

  /** @returns a function that starts from this snapshot: a restart, or after further commands a restore */
  snapshot(): () => void {
    const sections: StateSection[] = [];
    this.machine.save((section) => sections.push({ ...section, bytes: section.bytes.slice() }));
    const { index, position } = this.maker;
    return () => {
      if (position !== this.maker.position) {
        this.logId++;
        this.late.length = 0;
      }
      Object.assign(this.maker, { index, position });
      this.machine = this.newMachine();
      this.machine.load(sections);
    };
  }

  submit: ClusterPort["submit"] = (caller, message, { idempotency, sequence }, listener, tag) => {
    const text = (hash: Uint8Array): string => Buffer.from(hash).toString("hex");
    const command: TestCommand = { ...caller, message: Uint8Array.from(message) };
    if (idempotency) {
      command.idempotency = { key: text(idempotency.keyHash), content: text(idempotency.contentHash) };
    }
    if (sequence) command.sequence = { ...sequence, session: text(sequence.sessionHash) };
    this.seen.add(sequence ? "sequence" : idempotency ? "key" : "none");
    const fail = (outcome: Outcome): void => listener.onAnswer(tag, outcome, new Uint8Array(0), 0);
    const { random, afterNext } = this;
    if (this.late.length > 0 && random.below(20) === 0) {
      this.apply(this.late.splice(random.below(this.late.length), 1)[0]!);
    }
    const trouble =
      random.below(100) < this.trouble ? random.pick(["refused", "late", "unanswered"]) : "none";
    if (trouble === "refused") return fail(Outcome.NoLeader);
    if (trouble === "late") this.late.push(command);
    const answer = trouble === "late" ? undefined : this.apply(command);
    this.afterNext = undefined;
    afterNext?.();
    if (answer === undefined || trouble === "unanswered" || afterNext) return fail(Outcome.Unknown);
    listener.onAnswer(tag, Outcome.Replied, answer.bytes, answer.position);
  };

  query: ClusterPort["query"] = ({ principalId, roles }, message, _options, listener, tag) => {
    const view = new DataView(message.buffer, message.byteOffset, message.length);
    listener.onAnswer(
      tag,
      Outcome.Replied,
      this.machine.query(view, 0, message.length, principalId, roles),
      0,
    );
  };

  subscribe: ClusterPort["subscribe"] = () => ({ close: () => {} });

  status: ClusterPort["status"] = () => ({
    ...NO_STATUS,
    role: "leader",
    leaderId: 1,
    clusterId: this.logId,
    hasClientSessions: this.machine.hasShares,
  });

  private apply(command: TestCommand): { bytes: Uint8Array; position: number } {
    const last = this.machine.sessions.get(SESSION_ID)!.lastCorrelationId;
    const run = { sessionId: SESSION_ID, first: last + 1, acknowledged: last, commands: [command] };
    const { message, position } = framesOf(this.machine.apply(this.maker.make([run], 1)))[0]!.records[0]!;
    return { bytes: new Uint8Array(message.buffer, message.byteOffset, message.byteLength), position };
  }

  private newMachine(): StateMachine {
    const services = application.services.bind(application);
    return new StateMachine({
      services,
      seed: 1,
      clusterId: CLUSTER_ID,
      versionMax: VERSION,
      limits: this.limits,
    });
  }
}

/** Starts two gateways and a client, which opens an account. */
async function clientOf(cluster: TroubledCluster): Promise<{
  deposit: () => Promise<unknown>;
  balance: () => Promise<number>;
  /** Breaks the client's connection, so that it goes on at the other gateway. */
  cut: () => void;
}> {
  const sockets: Socket[] = [];
  const urls: string[] = [];
  for (let nth = 0; nth < 2; nth++) {
    const { gateway } = await startTestGateway({
      port: cluster,
      protocols: application.protocols,
      documentation: false,
    });
    onTestFinished(() => gateway.close());
    gateway.app.server.on("connection", (socket: Socket) => sockets.push(socket));
    urls.push(await gateway.listen({ host: "127.0.0.1", port: 0 }));
  }
  const client = new LockstepClient({ urls, key: DEVELOPMENT_KEY, timeoutMs: 3_600_000 });
  onTestFinished(() => client.close());
  const { assetId } = await client.command("accounts.create-asset", { code: "USD", decimals: 2 });
  const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 5 });
  return {
    deposit: () => client.command("accounts.deposit", { accountId, assetId, amount: 1 }),
    balance: async () => (await client.query("accounts.balances", { accountId })).balances[0]?.free ?? 0,
    cut: () => sockets.splice(0).forEach((socket) => socket.destroy()),
  };
}

test.each([1, 2, 3, 4])(
  "seed %i: deposits count once across elections, reconnects, restarts and the activation",
  async (seed) => {
    const random = new Random(seed);
    const cluster = new TroubledCluster(random);
    const { deposit, balance, cut } = await clientOf(cluster);
    cluster.trouble = 3;
    let count = 0;
    const task = async (): Promise<void> => {
      while (count < 3_000) {
        if (++count === 400) cluster.activate();
        if (random.below(200) === 0) cluster.afterNext = cut;
        if (random.below(300) === 0) cluster.snapshot()();
        await deposit();
      }
    };
    await Promise.all(Array.from({ length: 200 }, task));
    expect(await balance()).toBe(3_000);
    expect([...cluster.seen]).toEqual(["key", "sequence"]);
    cluster.trouble = 0;
    await deposit();
    expect(cluster.machine.once.sessions.bytes).toBeLessThan(200);
  },
);

test("more commands than a connection may have under way wait in the client", async () => {
  const cluster = new TroubledCluster(new Random(1));
  cluster.activate();
  const { deposit, balance } = await clientOf(cluster);
  await Promise.all(Array.from({ length: 9_000 }, deposit));
  expect(await balance()).toBe(9_000);
});

test.each([
  ["has the command", 0, 3],
  ["has the session, and lacks the command", 1, 2],
  ["lacks the session", 2, 1],
])(
  "an unanswered command counts once in a cluster restored from a backup that %s",
  async (_, age, expected) => {
    const cluster = new TroubledCluster(new Random(1));
    const { deposit, balance, cut } = await clientOf(cluster);
    cluster.activate();
    cut();
    const backups = [cluster.snapshot()];
    await deposit();
    backups.unshift(cluster.snapshot());
    await deposit();
    cluster.afterNext = () => {
      [cluster.snapshot(), ...backups][age]!();
      cut();
    };
    await deposit();
    expect(await balance()).toBe(expected);
  },
);

test("a client goes on after its session has expired, and repeats no command that the cluster may have forgotten", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const cluster = new TroubledCluster(new Random(1));
  cluster.activate();
  const { deposit, balance } = await clientOf(cluster);
  cluster.afterNext = () => {
    vi.setSystemTime(Date.now() + 600_000);
    cluster.activate(600_000_000);
  };
  expect(await deposit().catch(({ code }: LockstepError) => code)).toBe("OUTCOME_UNKNOWN");
  expect(cluster.machine.once.sessions.count).toBe(0);
  await deposit();
  expect(await balance()).toBe(2);
});

test("a client for which the cluster has no session uses idempotency keys", async () => {
  const cluster = new TroubledCluster(new Random(1), { clientSessionsMax: 0 });
  cluster.activate();
  const { deposit, balance } = await clientOf(cluster);
  for (let nth = 0; nth < 36; nth++) await deposit();
  expect(await balance()).toBe(36);
});
