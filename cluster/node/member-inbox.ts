import type { NodeCore, NodeParts } from "./node-parts.ts";
import type { AnnouncedSetting } from "../consistency/shared-settings.ts";
import { answerFetch, answerSnapshotFetch, fetchSource } from "../log/recovery/log-fetch.ts";
import { memberOf } from "../members/member-id.ts";
import { isForNode, type Message, MessageType } from "../raft/message.ts";
import type { Snapshot } from "../raft/storage.ts";
import { decodeOffer, describeSnapshot } from "../snapshots/transfer/snapshot-offer.ts";
import type { SnapshotStore } from "../snapshots/snapshot-store.ts";
import type { TransferMessage } from "../snapshots/transfer/transfer-messages.ts";
import { EACH_ITS_OWN } from "../state-machine/services/service-versions.ts";
import { VersionUnsupportedError } from "../state-machine/version-unsupported-error.ts";
import type { Introduction, ServiceBuild } from "./ports.ts";
import { isClockNote } from "./watches/clock-watch.ts";

/** Ticks after which a follower campaigns when its leader's connection closed, for each member before it. */
const TICKS_PER_RANK = 2;

interface MemberInboxParts
  extends
    NodeCore,
    Pick<NodeParts, "members" | "activation" | "consistency" | "nodeState" | "snapshotTransfer"> {
  readonly snapshots: SnapshotStore | undefined;
  /** Does what the Raft core asks for. */
  readonly agree: () => void;
  /** Handles the message at once. @returns false if it needs a whole turn */
  readonly tryShortTurn: (message: Message) => boolean;
  readonly wake: () => void;
}

/** Queues what the other members send, and hands it to the parts of this node once per turn. */
export class MemberInbox {
  private readonly messages: Message[] = [];
  /** Members whose connection closed. Handled after their last messages. */
  private readonly closed: number[] = [];

  constructor(private readonly parts: MemberInboxParts) {}

  onMessage(message: Message, wallUs: number): void {
    this.onClock(message.from, wallUs);
    if (isClockNote(message) || this.parts.tryShortTurn(message)) return;
    this.messages.push(message);
    this.parts.wake();
  }

  /** Notes the clock of a member, from a message that is not for the core. */
  onClock(raftId: number, wallUs: number): void {
    this.parts.time.observeWall(memberOf(raftId), wallUs, this.parts.clock.monotonicUs());
  }

  /** Takes a message that the shared log sends in a member's place: no clock comes with it. */
  onSharedLogMessage(message: Message): void {
    this.messages.push(message);
    this.parts.wake();
  }

  /** Takes a message about the bytes of a snapshot. */
  onTransfer(nodeId: number, message: TransferMessage): void {
    this.parts.snapshotTransfer?.onMessage(nodeId, message);
    this.parts.wake();
  }

  onIntroduced(
    nodeId: number,
    introduction: Introduction & Partial<ServiceBuild> & { readonly settings?: readonly AnnouncedSetting[] },
  ): void {
    const { versionMax = 1, fingerprints = [], settings = [] } = introduction;
    this.parts.nodeState.settings.onAnnounced(nodeId, settings);
    this.parts.nodeState.compareSettings();
    this.parts.activation.onBuildAnnounced(nodeId, { versionMax, fingerprints });
    this.parts.members.onMemberIntroduced(nodeId, introduction);
    this.parts.wake();
  }

  /** Takes the introduction of a node that is no member here, and may know the members better. */
  onOverheard(introduction: Introduction): void {
    this.parts.members.onStrangerIntroduced(introduction);
    this.parts.wake();
  }

  /** Notes that the connection to a member closed: its process may be dead. */
  onClosed(nodeId: number): void {
    this.parts.activation.forget(nodeId);
    this.parts.nodeState.settings.forget(nodeId);
    this.closed.push(nodeId);
    this.parts.wake();
  }

  /** Notes that a message to a member is lost, or could not be sent. */
  onUnreachable(nodeId: number): void {
    const { raft } = this.parts;
    for (const id of raft.memberIds) if (memberOf(id) === nodeId) raft.reportUnreachable(id);
  }

  /** Handles everything that has arrived since the last turn. */
  receive(): void {
    const { raft, members } = this.parts;
    members.handleIntroductions();
    if (this.messages.length + this.closed.length === 0) return;
    const messages = this.messages.splice(0);
    if (this.closed.length === 0) return this.handle(messages);
    // A follower ignores a request for its vote until it knows that the leader is gone.
    const closed = this.closed.splice(0);
    const isOfClosed = ({ from }: Message): boolean => closed.includes(memberOf(from));
    this.handle(messages.filter(isOfClosed));
    if (closed.includes(memberOf(raft.leader))) raft.leaderConnectionClosed(TICKS_PER_RANK);
    this.handle(messages.filter((message) => !isOfClosed(message)));
  }

  private handle(messages: readonly Message[]): void {
    const { raft, agree } = this.parts;
    for (const message of messages) {
      if (isForNode(message.type)) this.handOn(message);
      else if (this.isForCore(message)) {
        raft.step(message);
        // The log follows at once: the next sealed batch is chained to the received ones.
        if (message.entries.length > 0) agree();
      }
    }
  }

  private handOn(message: Message): void {
    if (message.type === MessageType.Fetch) this.onFetch(message);
    else this.parts.consistency.onMessage(message, this.parts.nodeState.nowMs);
  }

  /** Takes out messages for an earlier incarnation, and those that the core must not answer yet. */
  private isForCore(message: Message): boolean {
    const { raft, members, snapshotTransfer } = this.parts;
    if (message.to !== raft.id) return false;
    if (message.type === MessageType.Snapshot) {
      return !this.isBeyondThisBuild(message) && snapshotTransfer?.accept(message) !== true;
    }
    return (
      message.type !== MessageType.Heartbeat || members.checkAcknowledged(message.commit, message.logTerm)
    );
  }

  /** Stands back if a leader offers a snapshot whose version of the services this build does not support. */
  private isBeyondThisBuild({ snapshot }: Message): boolean {
    const offer = decodeOffer(snapshot!.data);
    const { versionMax } = this.parts.applier.machine;
    // Where each service has a version of its own, only the snapshot itself has them.
    if (offer === undefined || offer.version <= versionMax || offer.version === EACH_ITS_OWN) return false;
    const error = new VersionUnsupportedError(offer.version, versionMax, offer.position);
    this.parts.nodeState.standBack(error, snapshot!.index);
    return true;
  }

  /** Answers a member that has lost batches that it acknowledged, or its snapshots. */
  private onFetch(message: Message): void {
    const { log, raft, peers, clock } = this.parts;
    const isLed = raft.leader !== 0 && memberOf(raft.leader) !== memberOf(message.from);
    const answer =
      message.index === 0
        ? answerSnapshotFetch(this.offeredSnapshot, raft.id, message)
        : answerFetch(fetchSource(log, raft.commitIndex, isLed), raft.id, message);
    peers.send(answer, clock.wallUs());
  }

  /** Newest snapshot, for a member that has none; a node in quarantine may have written wrong ones. */
  private get offeredSnapshot(): Snapshot | undefined {
    const { nodeState, snapshots, log } = this.parts;
    const newest = nodeState.quarantine === undefined ? snapshots?.list[0] : undefined;
    return newest === undefined ? undefined : describeSnapshot(newest, log.firstIndex);
  }
}
