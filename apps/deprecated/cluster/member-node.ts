import { memberOf } from "@lockstep/cluster/members/member-id";
import type { MemberInbox } from "@lockstep/cluster/node/member-inbox";
import type { Introduction } from "@lockstep/cluster/node/ports";
import type { Message } from "@lockstep/cluster/raft/message";
import { ServedNode } from "./served-node.ts";

/** A node as the other members see it. */
export abstract class MemberNode extends ServedNode {
  onPeerMessage(...args: Parameters<MemberInbox["onMessage"]>): void {
    this.inbox.onMessage(...args);
  }

  onPeerClock(...args: Parameters<MemberInbox["onClock"]>): void {
    this.inbox.onClock(...args);
  }

  onSharedLogMessage(...args: Parameters<MemberInbox["onSharedLogMessage"]>): void {
    this.inbox.onSharedLogMessage(...args);
  }

  onPeerTransfer(...args: Parameters<MemberInbox["onTransfer"]>): void {
    this.inbox.onTransfer(...args);
  }

  onPeerIntroduced(...args: Parameters<MemberInbox["onIntroduced"]>): void {
    this.inbox.onIntroduced(...args);
  }

  onPeerOverheard(...args: Parameters<MemberInbox["onOverheard"]>): void {
    this.inbox.onOverheard(...args);
  }

  onPeerClosed(...args: Parameters<MemberInbox["onClosed"]>): void {
    this.inbox.onClosed(...args);
  }

  onPeerUnreachable(...args: Parameters<MemberInbox["onUnreachable"]>): void {
    this.inbox.onUnreachable(...args);
  }

  introductionTo(nodeId: number): Introduction {
    return this.members.introductionTo(nodeId);
  }

  protected receive(): void {
    this.inbox.receive();
  }

  protected deliver(message: Message): void {
    if (memberOf(message.to) === this.nodeId) {
      this.raft.step(message);
      return;
    }
    if (message.from !== this.raft.id) return; // The promise of an earlier incarnation.
    this.options.observe?.("3 acknowledge", { to: memberOf(message.to), index: message.index });
    this.options.peers.send(message, this.options.clock.wallUs());
  }
}
