import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { VersionStep } from "../../state-machine/services/service-versions.ts";
import type { NodeCore, NodeParts } from "../node-parts.ts";
import type { AdminReply, AdminRequest, RetirementRequest } from "../../client/admin-messages.ts";
import { frames } from "../../client-protocol/frame-codec.ts";
import type { ServedClient } from "../../client-protocol/served-client.ts";
import {
  type EffectFilter,
  effectFigures,
  EFFECTS_LISTED_MAX,
  listed,
  selectEffects,
  withDocs,
} from "../../effects/effect-listing.ts";
import type { MembershipRequest } from "../../members/membership-plans.ts";
import type { SnapshotTasks } from "../../snapshots/snapshot-tasks.ts";
import { hashOfSmallState } from "../../state-machine/small-state-hash.ts";
import { skipFor } from "../../state-machine/state-machine-halt.ts";
import {
  encodeEffectReport,
  encodeResumeEffects,
  encodeSkipCommand,
  encodeTakeSnapshot,
  encodeVersionStep,
  reasonBytes,
  Verdict,
} from "../../state-machine/system-messages.ts";
import { parseAdminRequest } from "./admin-request.ts";
import { prepareRetirement } from "./retirement.ts";
import { versionReport } from "./version-report.ts";
import type { KeyringAnswer, KeyringRequests } from "../../personal/keyring-requests.ts";

interface AdminRequestsParts
  extends
    NodeCore,
    Pick<
      NodeParts,
      | "nodeState"
      | "report"
      | "members"
      | "activation"
      | "leadershipTransfer"
      | "snapshots"
      | "stages"
      | "effects"
    > {
  readonly keyring: KeyringRequests | undefined;
  readonly wake: () => void;
}

/** Most effects that one request retries or abandons. */
const EFFECTS_CHANGED_MAX = 2_000;

type Ask = AdminRequest["ask"];

interface RequestKind<Kind extends Ask> {
  /** Other nodes refuse the request, and name the leader. */
  readonly leaderOnly: boolean;
  readonly handle: (request: Extract<AdminRequest, { ask: Kind }>, caller: Caller) => void;
}

/** Answers the requests of administrators. Cold path. */
export class AdminRequests {
  /** Requests whose answers depend on what the log brings. Each function returns true once it has answered. */
  private pending: { readonly caller: Caller; readonly tryToAnswer: () => boolean }[] = [];

  private readonly kinds: { readonly [Kind in Ask]: RequestKind<Kind> } = {
    status: {
      leaderOnly: false,
      handle: (_, caller) => caller.reply({ status: this.parts.report.status() }),
    },
    stages: {
      leaderOnly: false,
      handle: (_, caller) => caller.reply({ stages: this.parts.stages.summary() }),
    },
    stagesAt: {
      leaderOnly: false,
      handle: ({ position }, caller) => caller.reply({ stagesAt: this.parts.stages.stagesAt(position) }),
    },
    stateHash: {
      leaderOnly: false,
      handle: ({ bytesMax }, caller) => this.hashState(bytesMax, caller),
    },
    members: {
      leaderOnly: false,
      handle: (_, caller) => {
        const { members, raft } = this.parts;
        caller.reply({ members: members.membership.status(), lastIndex: raft.lastIndex });
      },
    },
    snapshot: {
      leaderOnly: false, // Any node answers about its own snapshot at a position.
      handle: ({ position }, caller) => this.takeSnapshot(position, caller),
    },
    versions: {
      leaderOnly: true,
      handle: (_, caller) => caller.reply({ versions: versionReport(this.parts) }),
    },
    activateVersion: {
      leaderOnly: true,
      handle: ({ version, service }, caller) => this.activate(version, service, caller),
    },
    removeService: {
      leaderOnly: true,
      handle: ({ service }, caller) => {
        const removal = this.parts.activation.removal(service);
        if ("code" in removal) caller.refuse(removal.code, removal.message);
        else this.propose([removal], caller);
      },
    },
    retireVersion: {
      leaderOnly: false,
      handle: (request, caller) => void this.prepareRetirement(request, caller),
    },
    skip: {
      leaderOnly: true,
      handle: ({ position }, caller) => this.skip(position, caller),
    },
    effects: {
      leaderOnly: false,
      handle: ({ filter }, caller) => this.listEffects(filter, caller),
    },
    retryEffects: {
      leaderOnly: true,
      handle: ({ filter }, caller) => this.decideEffects(filter, Verdict.Retried, "", caller),
    },
    abandonEffects: {
      leaderOnly: true,
      handle: ({ filter, reason }, caller) =>
        this.decideEffects(filter, Verdict.Abandoned, reason || "abandoned by an operator", caller),
    },
    resumeEffects: {
      leaderOnly: true,
      handle: (_, caller) => {
        const { builder, logger, report } = this.parts;
        if (!report.isPaused) return caller.refuse("NOT_PAUSED", "effects are not paused");
        logger.info({}, "an operator declares this cluster the successor: effects run");
        builder.addOwn(encodeResumeEffects());
        this.answerWhen(() => !report.isPaused, "run lockstep status to see whether effects run", caller);
      },
    },
    fetchKeyring: {
      leaderOnly: false,
      handle: (request, caller) => this.withKeyring(caller, (keyring) => keyring.fetch(request)),
    },
    compareKeyring: {
      leaderOnly: false,
      handle: (request, caller) => this.withKeyring(caller, (keyring) => keyring.checksums(request)),
    },
    storeKeyring: {
      leaderOnly: false,
      handle: (request, caller) => this.withKeyring(caller, (keyring) => keyring.store(request)),
    },
    giveUpKeys: {
      leaderOnly: true,
      handle: (request, caller) => this.withKeyring(caller, (keyring) => keyring.giveUp(request)),
    },
    expireKeys: {
      leaderOnly: true,
      handle: (request, caller) => this.withKeyring(caller, (keyring) => keyring.expire(request)),
    },
    transferLeader: {
      leaderOnly: true,
      handle: ({ nodeId }, caller) => void this.transferLeader(nodeId, caller),
    },
    addMember: {
      leaderOnly: true,
      handle: ({ member }, caller) => {
        const { peers, nodeState } = this.parts;
        const addition = { kind: "add", member: { ...member, gatewayUrl: member.gatewayUrl } } as const;
        if (peers.setMembers !== undefined) return this.change(addition, caller);
        const advice = "start it with --members, which names its own addresses, and try again";
        caller.refuse("NO_PEER_PORT", `node ${nodeState.nodeId} does not listen for peers: ${advice}`);
      },
    },
    moveMember: {
      leaderOnly: true,
      handle: ({ member }, caller) => this.change({ kind: "move", member }, caller),
    },
    promoteMember: {
      leaderOnly: true,
      handle: ({ nodeId }, caller) => {
        if (!this.parts.activation.isTooOld(nodeId)) return this.change({ kind: "promote", nodeId }, caller);
        const advice = "start it with the build of the others, which supports the active versions";
        caller.refuse("MEMBER_OLD_BUILD", `node ${nodeId} could apply nothing: ${advice}`);
      },
    },
    removeMember: {
      leaderOnly: true,
      handle: ({ nodeId }, caller) => this.change({ kind: "remove", nodeId }, caller),
    },
  };

  constructor(private readonly parts: AdminRequestsParts) {}

  onRequest(client: ServedClient, requestId: number, json: string): void {
    const caller = new Caller(client, requestId);
    const request = parseAdminRequest(json);
    if (request === undefined) {
      return caller.refuse("BAD_REQUEST", `this node cannot answer ${json.slice(0, 200)}`);
    }
    const { leaderOnly, handle } = this.kinds[request.ask] as RequestKind<Ask>;
    if (leaderOnly && !this.parts.nodeState.isLeader) this.nameLeader(caller);
    else handle(request, caller);
  }

  /** Answers the requests that are ready. Called once per turn. */
  answer(): void {
    if (this.pending.length === 0) return;
    this.pending = this.pending.filter(({ caller, tryToAnswer }) => !caller.hasLeft && !tryToAnswer());
  }

  private answerLater(caller: Caller, tryToAnswer: () => boolean): void {
    this.pending.push({ caller, tryToAnswer });
    this.parts.wake();
  }

  private withKeyring(caller: Caller, act: (keyring: KeyringRequests) => AdminReply | KeyringAnswer): void {
    const { keyring, nodeState } = this.parts;
    if (keyring === undefined) return caller.refuse("NO_KEYRING", "its services have no personal fields");
    const attempt = <Result>(work: () => Result): Result | AdminReply => {
      try {
        return work();
      } catch (error) {
        const code = error instanceof CodedError ? error.code : "NO_KEYRING";
        return { error: { code, message: (error as Error).message } };
      }
    };
    const answer = attempt(() => act(keyring));
    if (typeof answer !== "function") return caller.reply(answer);
    const leadLost = { code: "LEAD_LOST", message: "this node is no longer the leader: try again" };
    this.answerLater(caller, () => {
      const reply = nodeState.isLeader ? attempt(answer) : { error: leadLost };
      if (reply !== undefined) caller.reply(reply);
      return reply !== undefined;
    });
  }

  private nameLeader(caller: Caller): void {
    const { leaderId } = this.parts.nodeState.leader();
    const where = leaderId === 0 ? "none is known" : `node ${leaderId} leads`;
    caller.refuse("NOT_LEADER", `only the leader can do this; ${where}`);
  }

  private hashState(bytesMax: number = Infinity, caller: Caller): void {
    const { machine, haltedReason } = this.parts.applier;
    if (haltedReason !== undefined) {
      return caller.refuse("HALTED", `there is no whole state: ${haltedReason}`);
    }
    const stateHash = bytesMax < Infinity ? hashOfSmallState(machine, bytesMax) : machine.stateHash();
    if (stateHash === undefined) {
      return caller.refuse("STATE_LARGE", "commands would wait while the state is hashed");
    }
    const { appliedPosition: position, outputs } = machine;
    caller.reply({ position, stateHash, outputDigest: outputs.digest });
  }

  /** @param position undefined: take one on all members, and answer when this leader's own is verified */
  private takeSnapshot(position: number | undefined, caller: Caller): void {
    const { snapshots, nodeState, builder, sequencer } = this.parts;
    const { haltedReason } = nodeState;
    if (snapshots === undefined) {
      return caller.refuse("NO_SNAPSHOTS", "this node was started without snapshots");
    }
    if (haltedReason !== undefined) {
      return caller.refuse("HALTED", `there is no whole state: ${haltedReason}`);
    }
    if (position === undefined) {
      if (!nodeState.isLeader) return this.nameLeader(caller);
      builder.addOwn(encodeTakeSnapshot());
    }
    const afterPosition = sequencer.lastPosition;
    this.answerLater(caller, () => this.answerSnapshot(snapshots, position, afterPosition, caller));
  }

  private answerSnapshot(
    snapshots: SnapshotTasks,
    position: number | undefined,
    afterPosition: number,
    caller: Caller,
  ): boolean {
    const { nodeState } = this.parts;
    const { haltedReason } = nodeState;
    const { wantedPosition } = snapshots;
    if (position === undefined && wantedPosition <= afterPosition) {
      if (nodeState.isLeader) return false;
      caller.refuse("NOT_LEADER", "this node is no longer the leader: retry on the leader");
      return true;
    }
    const outcome = snapshots.outcomeAt(position ?? wantedPosition, nodeState.appliedPosition);
    // One that was left out is refused only when the other has ended, so that asking again can succeed.
    const isLeftOut = outcome.state === "failed" && snapshots.store.isBusy;
    if ((outcome.state === "pending" || isLeftOut) && haltedReason === undefined) return false;
    // If the other began after the request, it will do.
    const { last } = snapshots;
    const isOtherRecent = position === undefined && last !== undefined && last.position > afterPosition;
    if (outcome.state === "counts") caller.reply({ snapshot: outcome.facts });
    else if (isOtherRecent) caller.reply({ snapshot: last });
    else caller.refuse("SNAPSHOT_FAILED", outcome.state === "failed" ? outcome.reason : haltedReason!);
    return true;
  }

  private activate(version: number, service: string | undefined, caller: Caller): void {
    const { activation } = this.parts;
    const asked = activation.counted.find(({ name }) => name === service);
    if (service !== undefined && asked === undefined) {
      return caller.refuse("NO_SERVICE", activation.whyUnknown(service));
    }
    const refusal = activation.refusal(version, asked?.schemaId);
    if (refusal !== undefined) return caller.refuse(refusal.code, refusal.message);
    this.propose(activation.steps(version, asked?.schemaId), caller);
  }

  private async prepareRetirement(request: RetirementRequest, caller: Caller): Promise<void> {
    const reply = await prepareRetirement(this.parts, request);
    if (!caller.hasLeft) caller.reply(reply);
  }

  private propose(steps: readonly VersionStep[], caller: Caller): void {
    const { activation, builder, applier } = this.parts;
    for (const step of steps) builder.addOwn(encodeVersionStep(step));
    activation.onProposed(steps);
    this.answerWhen(
      () => steps.every((step) => applier.machine.hasVersion(step)),
      "run lockstep upgrade to see whether the version is active",
      caller,
    );
  }

  private listEffects(filter: EffectFilter, caller: Caller): void {
    if (this.refusesKind(filter, caller)) return;
    const {
      applier: { machine },
      effects: runner,
      nodeState,
      report,
    } = this.parts;
    const selected = selectEffects(machine, filter, EFFECTS_LISTED_MAX + 1);
    caller.reply({
      effects: {
        isPaused: report.isPaused,
        kinds: withDocs(machine, effectFigures(machine, nodeState.clusterTimeUs)),
        effects: selected.slice(0, EFFECTS_LISTED_MAX).map((effect) => listed(machine, runner, effect)),
        hasMore: selected.length > EFFECTS_LISTED_MAX,
      },
    });
  }

  private decideEffects(filter: EffectFilter, verdict: Verdict, reason: string, caller: Caller): void {
    const { applier, effects: runner, logger, nodeState } = this.parts;
    if (nodeState.haltedReason !== undefined) return caller.refuse("HALTED", nodeState.haltedReason);
    if (this.refusesKind(filter, caller)) return;
    const selected = selectEffects(applier.machine, filter, EFFECTS_CHANGED_MAX);
    if (filter.id !== undefined && selected.length === 0) {
      return caller.refuse("NO_EFFECT", `no effect ${filter.id} is waiting: it may have ended`);
    }
    // A running attempt may yet succeed, and the service must not hear that it was abandoned.
    const idle = selected.filter((effect) => !runner.isRunning(effect));
    if (filter.id !== undefined && idle.length === 0) {
      return caller.refuse(
        "EFFECT_RUNNING",
        `effect ${filter.id} is running: try again when the attempt has ended`,
      );
    }
    const data = reasonBytes(reason);
    for (const effect of idle) {
      runner.decide(
        effect,
        encodeEffectReport({ effectId: effect.id, verdict, number: effect.reports, delayMs: 0, data }),
      );
    }
    const action = verdict === Verdict.Retried ? "retries" : "abandons";
    logger.info({ ...filter, count: idle.length, reason }, `an operator ${action} effects`);
    const more = selected.length === EFFECTS_CHANGED_MAX ? { lastId: selected.at(-1)!.id } : {};
    this.answerWhen(
      () => idle.every(({ id, reports }) => applier.machine.effects.get(id)?.reports !== reports),
      "lockstep effects shows what is waiting",
      caller,
      { changed: { count: idle.length, ...more } },
    );
  }

  private refusesKind({ kind }: EffectFilter, caller: Caller): boolean {
    const kinds = effectFigures(this.parts.applier.machine).map((figures) => figures.kind);
    if (kind === undefined || kinds.some((each) => each === kind || each.endsWith(`.${kind}`))) return false;
    caller.refuse("NO_EFFECT", `no effect is called ${kind}; there are ${kinds.join(", ") || "none"}`);
    return true;
  }

  private skip(position: number, caller: Caller): void {
    const { applier, builder } = this.parts;
    const { halt } = applier.machine;
    if (halt === undefined || halt.position !== position || halt.kind === "version") {
      const state =
        halt === undefined
          ? "the state machine is not halted"
          : `the state machine is halted at ${halt.position}`;
      return caller.refuse("NOT_HALTED_THERE", `position ${position} is not skipped: ${state}`);
    }
    builder.addOwn(encodeSkipCommand(skipFor(halt)));
    const isRebuilding = (): boolean =>
      applier.haltedReason !== undefined && applier.machine.halt === undefined;
    this.answerWhen(
      () => (isRebuilding() ? undefined : applier.machine.appliedPosition >= position),
      "run lockstep status to see whether the position is skipped",
      caller,
    );
  }

  /**
   * Answers when the log has brought what this leader appended, or when the node leads no longer.
   *
   * @param isDone returns `undefined` while the state does not show it
   */
  private answerWhen(
    isDone: () => boolean | undefined,
    advice: string,
    caller: Caller,
    reply: AdminReply = { done: true },
  ): void {
    this.answerLater(caller, () => {
      const done = isDone();
      if (done === undefined) return false;
      if (done) caller.reply(reply);
      else if (this.parts.nodeState.isLeader) return false;
      else caller.refuse("LEAD_LOST", `this node is no longer the leader: ${advice}`);
      return true;
    });
  }

  /** Answers when the change is in force, or refused. */
  private change(request: MembershipRequest, caller: Caller): void {
    this.parts.members.changes.ask(request, (refusal) => {
      if (refusal === undefined) caller.reply({ done: true });
      else caller.refuse(refusal.code, refusal.message);
    });
    this.parts.wake();
  }

  private async transferLeader(nodeId: number | undefined, caller: Caller): Promise<void> {
    const { nodeState, members, leadershipTransfer } = this.parts;
    if (nodeId === nodeState.nodeId) return caller.reply({ done: true });
    const ids = members.membership.members.map((member) => member.nodeId);
    if (nodeId !== undefined && !ids.includes(nodeId)) {
      return caller.refuse("NO_MEMBER", `node ${nodeId} is not one of the members: ${ids.join(", ")}`);
    }
    if (await leadershipTransfer.handOver(nodeId)) return caller.reply({ done: true });
    const successor = nodeId === undefined ? "no other node has" : `node ${nodeId} has not`;
    const advice = "a successor must be up, caught up and not in quarantine";
    caller.refuse("NOT_TRANSFERRED", `${successor} taken over leadership: ${advice}`);
  }
}

/** The client that waits for the answer to one request. */
class Caller {
  constructor(
    private readonly client: ServedClient,
    private readonly requestId: number,
  ) {}

  get hasLeft(): boolean {
    return this.client.closed;
  }

  reply(answer: AdminReply): void {
    this.client.send(frames.Answer.encode({ requestId: this.requestId, text: JSON.stringify(answer) }));
  }

  refuse(code: string, message: string): void {
    this.reply({ error: { code, message } });
  }
}
