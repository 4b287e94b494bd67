import type { PeerMember, PeerTransport } from "@lockstep/cluster/node/ports";
import type { Message } from "@lockstep/cluster/raft/message";
import type { TransferMessage } from "@lockstep/cluster/snapshots/transfer/transfer-messages";
import type { TcpPeers } from "@lockstep/cluster/transport/peers/peer-tcp";
import type { FaultCounts } from "../faults/cluster-faults.ts";
import { MS, type SimulatedProcess } from "./simulated-process.ts";
import type { Random } from "../../drawing/random.ts";

const POISON = 0xa5;
const LATE_MEAN_US = 50 * MS;

/** Faults of messages that the port's contract allows. */
export interface MessageConditions {
  readonly messageLossRate: number;
  readonly duplicationRate: number;
  /** Share of messages that overtake earlier ones. */
  readonly reorderingRate: number;
  readonly isHealed: () => boolean;
}

interface UnreliablePeersOptions {
  readonly inner: TcpPeers;
  readonly process: SimulatedProcess;
  readonly random: Random;
  readonly conditions: MessageConditions;
  readonly counts: FaultCounts;
  /** Called with every message from the node, before any fault. */
  readonly onLeave: (message: Message) => void;
}

/** The real connections of a member, behind a port that loses, duplicates and delays messages. */
export class UnreliablePeers implements PeerTransport {
  constructor(private readonly options: UnreliablePeersOptions) {}

  send(message: Message, wallUs: number): void {
    const { inner, random, conditions, counts, process, onLeave } = this.options;
    onLeave(message);
    const { messageLossRate, duplicationRate, reorderingRate } = conditions;
    if (conditions.isHealed()) return inner.send(message, wallUs);
    if (messageLossRate > 0 && random.chance(messageLossRate)) {
      counts.messagesDropped++;
      return;
    }
    const isDoubled = duplicationRate > 0 && random.chance(duplicationRate);
    const isLate = reorderingRate > 0 && random.chance(reorderingRate);
    if (isDoubled || isLate) {
      if (isDoubled) counts.messagesDoubled++;
      else counts.messagesReordered++;
      const copy = copyOf(message);
      process.post(1 + Math.round(random.exponential(LATE_MEAN_US)), () => inner.send(copy, wallUs));
    }
    if (!isLate || isDoubled) inner.send(message, wallUs);
  }

  /** Overwrites the bytes, so that a late reader is detected. */
  recycle(data: Uint8Array): void {
    data.fill(POISON, 0, 64);
    this.options.inner.recycle(data);
  }

  /** Uses the real connections; a member that misses a message repeats its request. */
  transfer(nodeId: number, word: TransferMessage): void {
    const { inner, random, conditions, counts } = this.options;
    const { messageLossRate } = conditions;
    const isLost = !conditions.isHealed() && messageLossRate > 0 && random.chance(messageLossRate);
    if (isLost) counts.messagesDropped++;
    else inner.transfer(nodeId, word);
  }

  setMembers(members: readonly PeerMember[]): void {
    this.options.inner.setMembers(members);
  }

  reintroduce(nodeId: number): void {
    this.options.inner.reintroduce(nodeId);
  }
}

/** Copies a message, because the bytes of its entries are reused after it was sent. */
function copyOf(message: Message): Message {
  return { ...message, entries: message.entries.map((entry) => ({ ...entry, data: entry.data.slice() })) };
}
