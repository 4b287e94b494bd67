import type { MemberRole, QueryHeader } from "@lockstep/cluster/client-protocol/frame";
import type { Leader, Subscribe, Welcome } from "@lockstep/cluster/client-protocol/frame-codec";
import type { ServedClient } from "@lockstep/cluster/client-protocol/served-client";
import type { Quarantine } from "@lockstep/cluster/consistency/quarantine";
import type { Membership } from "@lockstep/cluster/members/membership";
import type { MembershipChanges } from "@lockstep/cluster/members/membership-changes";
import type { ContractFingerprint } from "@lockstep/cluster/node/ports";
import { JoinedParts } from "./node-parts.ts";
import type { IngressNode } from "./types.ts";

/** A node as clients and administrators see it. */
export abstract class ServedNode extends JoinedParts implements IngressNode {
  get nowMs(): number {
    return this.nodeState.nowMs;
  }

  set nowMs(nowMs: number) {
    this.nodeState.nowMs = nowMs;
  }

  get isStopping(): boolean {
    return this.nodeState.isStopping;
  }

  set isStopping(isStopping: boolean) {
    this.nodeState.isStopping = isStopping;
  }

  get isCutOff(): boolean {
    return this.peers.isCutOff ?? false;
  }

  set isCutOff(isCutOff: boolean) {
    this.peers.isCutOff = isCutOff;
  }

  get quarantine(): Quarantine | undefined {
    return this.nodeState.quarantine;
  }

  get isLeader(): boolean {
    return this.nodeState.isLeader;
  }

  get isUnfitToLead(): boolean {
    return this.nodeState.isUnfitToLead;
  }

  get clockOffsetMs(): number | undefined {
    return this.nodeState.clockOffsetMs;
  }

  get haltedReason(): string | undefined {
    return this.nodeState.haltedReason;
  }

  get shortage(): string | undefined {
    return this.nodeState.shortage;
  }

  get appliedIndex(): number {
    return this.nodeState.appliedIndex;
  }

  get appliedPosition(): number {
    return this.nodeState.appliedPosition;
  }

  get clusterTimeUs(): number {
    return this.nodeState.clusterTimeUs;
  }

  get memberRole(): MemberRole {
    return this.nodeState.role;
  }

  get membership(): Membership {
    return this.members.membership;
  }

  get changes(): MembershipChanges {
    return this.members.changes;
  }

  get contracts(): readonly ContractFingerprint[] {
    return this.options.contracts ?? [];
  }

  get canMeetOthers(): boolean {
    return this.peers.setMembers !== undefined;
  }

  get repairedBatches(): number {
    return this.options.repairedBatches ?? 0;
  }

  leader(): Leader {
    return this.nodeState.leader();
  }

  welcome(): Welcome {
    return this.nodeState.welcome();
  }

  protected standBack(error: Error, index: number): void {
    this.nodeState.standBack(error, index);
  }

  onQuery(client: ServedClient, query: QueryHeader, message: Uint8Array): void {
    this.queries.add(client, query, message);
  }

  onSubscribe(client: ServedClient, subscribe: Subscribe): void {
    this.egress.subscribe(client, subscribe);
  }

  onRequest(client: ServedClient, requestId: number, json: string): void {
    this.desk.onRequest(client, requestId, json);
  }

  onSessionActive(sessionId: number): void {
    if (this.isLeader) this.duties.onSessionActive(sessionId, this.nowMs);
  }

  readIndex(request: number): void {
    this.raft.readIndex(request);
  }

  runQuery(view: DataView, length: number, principalId: number, roles: number): Uint8Array {
    return this.applier.machine.query(view, 0, length, principalId, roles);
  }
}
