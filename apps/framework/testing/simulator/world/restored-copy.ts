import { MemoryLog } from "@lockstep/cluster/log/memory-log";
import { resealBatch } from "@lockstep/cluster/maintenance/forced-recovery";
import type { Node } from "@lockstep/cluster/node/node";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Service } from "@lockstep/domain/contract/context";
import { CLUSTER_ID } from "../../drawing/batch-maker.ts";
import type { Random } from "../../drawing/random.ts";
import { FAULTLESS, noFaultCounts } from "../faults/cluster-faults.ts";
import type { EventQueue } from "./event-queue.ts";
import { SimulatedDisk } from "./simulated-disk.ts";
import { SimulatedNetwork } from "./simulated-network.ts";
import { SimulatedNode } from "./simulated-node.ts";
import { peerAddressOf } from "./simulated-peer-wire.ts";
import { SimulatedProcess } from "./simulated-process.ts";
import { SimulatedSnapshotDisk } from "./simulated-snapshots.ts";

/** The applied part of a node's log, from its first batch. */
export interface Backup {
  readonly batches: readonly Uint8Array[];
  readonly position: number;
}

export function backupOf({ node, log }: SimulatedNode): Backup {
  const { appliedIndex, appliedPosition } = node.applier.machine;
  const batches: Uint8Array[] = [];
  for (let next = 1; next <= appliedIndex;) {
    next = log.read(next, 1_048_576, (bytes) => void batches.push(bytes.slice()));
  }
  return { batches: batches.slice(0, appliedIndex), position: appliedPosition };
}

/** A cluster of one real node that is made from a backup as `lockstep restore` does, on a network of its own. */
export class RestoredCopy {
  private readonly disk: SimulatedDisk;
  private running: SimulatedNode;

  /** @param onStart called with each run of the node, before it starts */
  constructor(
    private readonly backup: Backup,
    private readonly events: EventQueue,
    private readonly random: Random,
    private readonly services: () => Service[],
    private readonly onStart: (running: SimulatedNode) => void,
  ) {
    const conditions = { ...FAULTLESS, counts: noFaultCounts(), onAppend: () => {}, onDeath: () => {} };
    const noSnapshots = { policy: undefined, writeMeanMs: 1, rotRate: 0, pieceBytes: 4_096 };
    this.disk = new SimulatedDisk(
      1,
      conditions,
      random,
      new SimulatedSnapshotDisk({ ...conditions, conditions: noSnapshots, random }),
    );
    const listener = { onDurable: () => {}, onFatal: () => {} };
    const log = new MemoryLog({
      disk: this.disk.stored,
      clusterId: CLUSTER_ID,
      listener,
      completion: "manual",
    });
    for (const bytes of backup.batches) log.append(resealBatch(bytes, log, CLUSTER_ID));
    log.complete();
    log.saveHardState({ term: log.lastTerm, vote: 0 });
    log.saveIdentity({ incarnation: 1, founders: [1] });
    log.acknowledge(log.lastIndex);
    this.running = this.start();
  }

  get node(): Node {
    return this.running.node;
  }

  crashAndStart(): void {
    this.stop();
    this.disk.crash();
    this.running = this.start();
  }

  stop(): void {
    this.running.kill();
  }

  private start(): SimulatedNode {
    const { events, random, disk, services } = this;
    const nothing = (): void => {};
    const process = new SimulatedProcess({
      events,
      random,
      turnUs: 50,
      driftPpm: 0,
      wallOffsetUs: 0,
      onTurn: nothing,
      onDeath: nothing,
    });
    const running = new SimulatedNode(
      {
        nodeId: 1,
        members: [
          { nodeId: 1, clientAddress: "copy:8000", gatewayUrl: undefined, peerAddress: peerAddressOf(1) },
        ],
        isFounder: false,
        disk,
        restoredPosition: this.backup.position,
        network: new SimulatedNetwork(events, random, FAULTLESS),
        ports: new Map(),
        conditions: FAULTLESS,
        counts: noFaultCounts(),
        onLeave: nothing,
        random,
        makeMachine: () => new StateMachine({ services, seed: 1, clusterId: CLUSTER_ID }),
        onSnapshot: nothing,
      },
      process,
    );
    this.onStart(running);
    process.happen(() => running.start());
    return running;
  }
}
