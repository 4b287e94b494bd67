import type { Random } from "../../drawing/random.ts";

/** Values from which a seed draws the conditions of its run. Times are in milliseconds of the simulation. */
const CHOICES = {
  nodes: [1, 3, 3, 3, 5],
  clients: [1, 2, 3, 4],
  turnUs: [1, 50, 300],
  delayMeanMs: [0.2, 1, 5, 20, 50],
  /** Share of packets that are lost and arrive later. */
  lossRate: [0, 0, 0.01, 0.1, 0.3],
  /** Share of lost messages between members. */
  messageLossRate: [0, 0, 0.01, 0.1, 0.3],
  duplicationRate: [0, 0, 0.01, 0.1],
  reorderingRate: [0, 0, 0.01, 0.1],
  /** Mean time between connection resets, which lose the data on their way. 0 disables a fault, here and below. */
  resetEveryMeanMs: [0, 500, 2_000],
  partitionEveryMeanMs: [0, 2_000, 5_000],
  partitionMeanMs: [200, 1_000, 3_000],
  /** Mean time between clogs, during which a link delivers nothing. */
  clogEveryMeanMs: [0, 1_000, 4_000],
  clientCutEveryMeanMs: [0, 2_000, 8_000],
  writeDelayMeanUs: [200, 1_000, 8_000],
  slowDiskEveryMeanMs: [0, 3_000],
  diskErrorEveryMeanMs: [0, 20_000],
  diskFullEveryMeanMs: [0, 0, 15_000],
  /** Probability that a process dies in the middle of a call to its disk. */
  deathInWriteRate: [0, 0, 0.0005],
  crashEveryMeanMs: [0, 1_500, 4_000],
  downMeanMs: [50, 500, 3_000],
  /** Share of crashes that hit all nodes. */
  blackoutRate: [0, 0.1, 0.3],
  pauseEveryMeanMs: [0, 4_000],
  pauseMeanMs: [50, 700, 2_000],
  clockStepEveryMeanMs: [0, 8_000],
  freezeEveryMeanMs: [0, 0, 8_000],
  driftPpmMax: [0, 500, 20_000],
  transferEveryMeanMs: [0, 4_000],
  /** Number of nodes that are not members at the beginning. */
  spares: [0, 0, 1, 2],
  /** Mean time between requests to add, promote or remove a member. */
  membersEveryMeanMs: [0, 0, 1_000, 5_000],
  thinkMeanMs: [20, 60, 200],
  burstMax: [3, 20, 60],
  sessionTimeoutMs: [2_000, 30_000, 600_000],
  clientRestartEveryMeanMs: [0, 10_000],
  /** Mean time between losses of a whole disk, one disk at a time. */
  wipeEveryMeanMs: [0, 5_000],
  /** Mean time between restores of a disk from an older copy. */
  restoreEveryMeanMs: [0, 0, 5_000],
  /** Mean time between corruptions of a stored batch. */
  rotEveryMeanMs: [0, 4_000],
  /** Mean delay of founders during the bootstrap; 0 starts all at once. Recorded scripts have this name. */
  foundingHoldUpMeanMs: [0, 20, 200, 1_000],
  /** Mean time between orderly stops of nodes, while a client keeps a connection open. */
  stopEveryMeanMs: [0, 0, 3_000],
} as const;

/** Conditions of one simulated run of a cluster. */
export type ClusterFaults = { readonly [Name in keyof typeof CHOICES]: number };

export function drawClusterFaults(random: Random, nodes: number | undefined): ClusterFaults {
  const drawn = Object.entries(CHOICES).map(([name, values]) => {
    return [name, name === "nodes" && nodes !== undefined ? nodes : random.pick<number>(values)];
  });
  const faults = Object.fromEntries(drawn) as ClusterFaults;
  if (random.chance(0.1)) return { ...faults, ...CALM };
  if (random.chance(0.1)) return { ...faults, ...CALM, ...BACKUPS };
  return random.chance(0.3) ? { ...faults, ...CHURN } : faults;
}

/** Conditions under which leaders change often, in the middle of their work. */
export const CHURN: Partial<ClusterFaults> = {
  delayMeanMs: 1,
  lossRate: 0,
  partitionEveryMeanMs: 700,
  partitionMeanMs: 1_300,
  crashEveryMeanMs: 1_500,
  downMeanMs: 300,
  writeDelayMeanUs: 8_000,
  thinkMeanMs: 20,
  burstMax: 3,
};

const CALM: Partial<ClusterFaults> = {
  lossRate: 0,
  messageLossRate: 0,
  resetEveryMeanMs: 0,
  partitionEveryMeanMs: 0,
  clogEveryMeanMs: 0,
  clientCutEveryMeanMs: 0,
  crashEveryMeanMs: 0,
  stopEveryMeanMs: 0,
  pauseEveryMeanMs: 0,
  freezeEveryMeanMs: 0,
  diskErrorEveryMeanMs: 0,
  diskFullEveryMeanMs: 0,
  wipeEveryMeanMs: 0,
  restoreEveryMeanMs: 0,
  rotEveryMeanMs: 0,
  deathInWriteRate: 0,
};

/** Conditions with restored backups and few other faults. */
const BACKUPS: Partial<ClusterFaults> = {
  delayMeanMs: 1,
  crashEveryMeanMs: 4_000,
  downMeanMs: 50,
  blackoutRate: 0,
  restoreEveryMeanMs: 3_000,
};

/** Events in a run, by kind. */
const COUNTED = {
  elections: 0,
  crashes: 0,
  /** Orderly stops. */
  stops: 0,
  /** Crashes that lost writes which were not synced. */
  crashesLosingWrites: 0,
  writesLost: 0,
  /** Crashes after which the last writes were only partly stored. */
  tornTails: 0,
  deathsInWrites: 0,
  partitions: 0,
  clogs: 0,
  resets: 0,
  messagesDropped: 0,
  messagesDoubled: 0,
  messagesReordered: 0,
  /** Number of notices to a node that a message to a member was lost. */
  messagesLost: 0,
  slowDisks: 0,
  diskErrors: 0,
  fullDisks: 0,
  wipedDisks: 0,
  restoredDisks: 0,
  rottenDisks: 0,
  /** Damaged disks that a node detected and repaired with the help of others. */
  repairedDisks: 0,
  pauses: 0,
  clockSteps: 0,
  clockFreezes: 0,
  clientRestarts: 0,
  /** Deployments of another build of the services, or of the same one. */
  deployments: 0,
  versionsActivated: 0,
  /** Nodes that got a newer build because theirs could not continue. */
  outdatedNodes: 0,
  membersChanged: 0,
  /** Commands whose outcome the client never learned. */
  unknownOutcomes: 0,
  snapshotsCounted: 0,
  /** Verified snapshots that came from another node. */
  snapshotsReceived: 0,
  snapshotsLost: 0,
  snapshotsRotten: 0,
};
export type FaultCounts = { [Kind in keyof typeof COUNTED]: number };

export function noFaultCounts(): FaultCounts {
  return { ...COUNTED };
}

/** Faults that each change the course of a run. */
export const DECISIVE_FAULTS: readonly (keyof FaultCounts)[] = [
  "elections",
  "crashesLosingWrites",
  "tornTails",
  "messagesDropped",
  "messagesDoubled",
  "messagesReordered",
  "messagesLost",
  "diskErrors",
  "fullDisks",
  "wipedDisks",
  "restoredDisks",
  "repairedDisks",
  "deathsInWrites",
  "membersChanged",
];

/** Conditions of disks and networks without faults. */
export const FAULTLESS = {
  writeDelayMeanUs: 200,
  deathInWriteRate: 0,
  delayMeanMs: 0.2,
  lossRate: 0,
  messageLossRate: 0,
  duplicationRate: 0,
  reorderingRate: 0,
  isHealed: (): boolean => true,
  mutant: undefined,
} as const;
