import { createHash } from "node:crypto";
import { PeerError } from "./peer-error.ts";
import {
  commonVersion,
  type PeerHello,
  type PeerIdentity,
  type PeerWelcome,
  type VersionRange,
} from "./peer-frame.ts";

/** A member as this node knows it. */
export interface KnownPeer {
  readonly nodeId: number;
  /** Highest incarnation that the member ever greeted with; 0 before the first greeting. */
  readonly incarnation: number;
}

/** The part of a node's identity that is the same for every peer. */
export type OwnIdentity = Pick<PeerIdentity, "clusterId" | "nodeId" | "versionMax" | "fingerprints" | "log">;

const ON_DISKS = "0".repeat(16);

/** @param sharedName name of the shared log; `undefined` if the members replicate the log on their own disks */
export function logFingerprintOf(sharedName: string | undefined): string {
  if (sharedName === undefined) return ON_DISKS;
  return createHash("sha256").update(sharedName).digest("hex").slice(0, 16);
}

/** Facts against which a node checks a greeting. */
export interface GreetingOptions {
  readonly own: OwnIdentity;
  readonly versions: VersionRange;
  readonly peerOf: (nodeId: number) => KnownPeer | undefined;
  /** Returns the numbers of the other members, for display. */
  readonly memberIds: () => readonly number[];
}

/** @returns the protocol version to use; @throws PeerError when the dialling node is no peer of this node */
export function acceptHello(options: GreetingOptions, hello: PeerHello): number {
  const { own, versions } = options;
  checkCluster(own, hello);
  checkLog(own, hello);
  if (hello.dialledNodeId !== own.nodeId) {
    throw new PeerError(
      "PEER_WRONG_NODE",
      `this is node ${own.nodeId}, and node ${hello.nodeId} dialled node ${hello.dialledNodeId} here: ` +
        `correct the address of node ${hello.dialledNodeId} on node ${hello.nodeId}`,
    );
  }
  checkMember(options, hello);
  const version = commonVersion(versions, hello.versions);
  if (version === undefined) throw noCommonVersion(hello.nodeId, own.nodeId, hello.versions, versions);
  return version;
}

/** @throws PeerError when the listening node is not the peer that was dialled */
export function acceptWelcome(options: GreetingOptions, dialledNodeId: number, welcome: PeerWelcome): void {
  const { own, versions } = options;
  checkCluster(own, welcome);
  checkLog(own, welcome);
  if (welcome.nodeId !== dialledNodeId) {
    throw new PeerError(
      "PEER_WRONG_NODE",
      `node ${welcome.nodeId} answered at the address that node ${own.nodeId} has for node ${dialledNodeId}: ` +
        `correct the address of node ${dialledNodeId} on node ${own.nodeId}`,
    );
  }
  checkMember(options, welcome);
  const { version } = welcome;
  if (version < versions.min || version > versions.max) {
    throw noCommonVersion(welcome.nodeId, own.nodeId, { min: version, max: version }, versions);
  }
}

function checkCluster(own: OwnIdentity, peer: PeerIdentity): void {
  if (peer.clusterId === own.clusterId) return;
  throw new PeerError(
    "PEER_WRONG_CLUSTER",
    `node ${peer.nodeId} belongs to cluster ${peer.clusterId}, and node ${own.nodeId} to cluster ${own.clusterId}: ` +
      `correct the addresses, or the --cluster or data directory that one of them was started with`,
  );
}

/** A member with another log would take this one's heartbeats for its own leader's, and never get a batch. */
function checkLog(own: OwnIdentity, peer: PeerIdentity): void {
  if (own.log === undefined || peer.log === undefined || own.log === peer.log) return;
  const [onDisks, onShared] = own.log === ON_DISKS ? [own, peer] : [peer, own];
  const difference =
    onDisks.log === ON_DISKS
      ? `node ${onShared.nodeId} was started with --log, and node ${onDisks.nodeId} without it`
      : `the --log of node ${peer.nodeId} has another name than that of node ${own.nodeId}`;
  throw new PeerError("PEER_OTHER_LOG", `${difference}: give all members the same log`);
}

function checkMember({ own, peerOf, memberIds }: GreetingOptions, peer: PeerIdentity): void {
  const known = peerOf(peer.nodeId);
  if (known === undefined) {
    throw new PeerError(
      "PEER_UNKNOWN_MEMBER",
      `node ${peer.nodeId} is not a member of cluster ${own.clusterId} as node ${own.nodeId} knows it ` +
        `(itself and ${memberIds().join(", ") || "no other"}): add it first`,
    );
  }
  // Incarnation 0 announces a disk that lost its past.
  if (peer.incarnation !== 0 && peer.incarnation < known.incarnation) {
    throw new PeerError(
      "PEER_OLD_INCARNATION",
      `node ${peer.nodeId} greeted with incarnation ${peer.incarnation}, and earlier with ${known.incarnation}: ` +
        `its data directory is an old copy; start it with an empty one`,
    );
  }
}

function noCommonVersion(peerId: number, ownId: number, theirs: VersionRange, ours: VersionRange): PeerError {
  return new PeerError(
    "PEER_NO_COMMON_VERSION",
    `node ${peerId} supports versions ${theirs.min} to ${theirs.max} of the peer protocol, node ${ownId} ` +
      `${ours.min} to ${ours.max}: upgrade through a build that supports one of each`,
  );
}
