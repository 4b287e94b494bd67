import { type ClusterStateWriter, StateHasher } from "./tables/digest.ts";
import { readEffects, writeEffects } from "../effects/effect-state.ts";
import { readLinks, writeLinks } from "../remote-services/link-state.ts";
import { readExactlyOnce, writeExactlyOnce } from "./exactly-once-state.ts";
import type { ServedService } from "./services/service-table.ts";
import { EACH_ITS_OWN, REMOVED } from "./services/service-versions.ts";
import type { StateMachine } from "./state-machine.ts";
import { StateBytesReader, StateBytesWriter, StateFormatError } from "./state-bytes.ts";
import { VersionUnsupportedError } from "./version-unsupported-error.ts";

const CLUSTER = "cluster";
/** 2: timers have payloads, and there are links. */
const CLUSTER_VERSION = 2;

/** Part of saved state that is written, checked and upgraded separately: the cluster's, or a service's. */
export interface StateSection {
  readonly name: string;
  /** Schema id of the service; 0 for the cluster. */
  readonly schemaId: number;
  /** Version of the content. */
  readonly version: number;
  readonly bytes: Uint8Array;
}

/** Hashes the replicated state to 64 bits: the cluster's part, then each service in schema order. */
export function stateHashOf(machine: StateMachine, hasher: StateHasher = new StateHasher()): string {
  writeClusterState(machine, hasher);
  for (const { service, version } of machine.services.served) {
    hasher.entity("service", service.schemaId);
    service.takeSnapshot(hasher, version);
  }
  return hasher.digest();
}

/**
 * Passes the state on in sections, with the log's place and the digests that continue from it.
 *
 * @param onPiece takes the first bytes of a large section; the section then has only the rest
 * @returns the state hash, computed on the way
 */
export function saveState(
  machine: StateMachine,
  onSection: (section: StateSection) => void,
  onPiece?: (bytes: Uint8Array) => void,
): string {
  const hasher = new StateHasher();
  const cluster = new StateBytesWriter(onPiece);
  cluster.entity("machine", machine.clusterId);
  cluster.number("appliedIndex", machine.appliedIndex);
  cluster.number("logBytes", machine.logBytes);
  cluster.number("repliesDigest", machine.outputs.repliesDigest);
  cluster.number("eventsDigest", machine.outputs.eventsDigest);
  writeClusterState(machine, new StateTee(hasher, cluster));
  onSection({ name: CLUSTER, schemaId: 0, version: CLUSTER_VERSION, bytes: cluster.toBytes() });
  for (const served of machine.services.served) onSection(saveService(machine, served, hasher, onPiece));
  return hasher.digest();
}

/**
 * @param savedBy cluster whose state it is, when that is another one (forced-recovery.ts)
 * @throws StateFormatError, VersionUnsupportedError
 */
export function loadState(
  machine: StateMachine,
  sections: readonly StateSection[],
  savedBy: number = machine.clusterId,
): void {
  const [cluster, ...rest] = sections;
  if (cluster?.name !== CLUSTER) throw new StateFormatError("the state has no cluster part");
  if (cluster.version !== CLUSTER_VERSION) {
    throw new StateFormatError(
      `the cluster's part of the state has version ${cluster.version}, this build reads version ${CLUSTER_VERSION}`,
    );
  }
  readSection(cluster, (reader) => {
    const clusterId = reader.entity("machine");
    if (clusterId !== savedBy) {
      throw new StateFormatError(`the state was saved by cluster ${clusterId}, this is cluster ${savedBy}`);
    }
    machine.appliedIndex = reader.number("appliedIndex");
    machine.logBytes = reader.number("logBytes");
    machine.outputs.repliesDigest = reader.number("repliesDigest");
    machine.outputs.eventsDigest = reader.number("eventsDigest");
    readCluster(machine, reader);
  });
  for (const served of machine.services.served) {
    loadService(served, rest.shift());
  }
  if (rest.length > 0) throw new StateFormatError("the state has services that this node does not run");
}

/** Loads a service's state. The machine knows its active version already. @throws StateFormatError */
export function loadService({ service, version }: ServedService, section: StateSection | undefined): void {
  if (section?.schemaId !== service.schemaId) {
    throw new StateFormatError(
      `the state has no service ${service.schemaId} (${service.name}) where it belongs`,
    );
  }
  readSection(section, (reader) => service.loadSnapshot(reader, version));
}

/** Makes the section of a service's state, as the service writes it. */
export function saveService(
  machine: StateMachine,
  { service, version }: ServedService,
  hasher?: StateHasher,
  onPiece?: (bytes: Uint8Array) => void,
): StateSection {
  const { name, schemaId } = service;
  const writer = new StateBytesWriter(onPiece);
  hasher?.entity("service", schemaId);
  service.takeSnapshot(hasher === undefined ? writer : new StateTee(hasher, writer), version);
  // While one number counts all services, earlier builds write the same snapshots, and they have that number.
  const counted = machine.version === EACH_ITS_OWN ? version : machine.version;
  return { name, schemaId, version: counted, bytes: writer.toBytes() };
}

/** Reads a section from bytes of its own: no reader can read too far, or another one's names. */
function readSection(section: StateSection, read: (reader: StateBytesReader) => void): void {
  const reader = new StateBytesReader(section.bytes);
  try {
    read(reader);
  } catch (error) {
    if (error instanceof StateFormatError || error instanceof VersionUnsupportedError) throw error;
    throw new StateFormatError(`${section.name} cannot load its state: ${String(error)}`, { cause: error });
  }
  if (!reader.isAtEnd) throw new StateFormatError(`${section.name} did not read all of its state`);
}

/** Hashes the state while it is written, in one pass. */
class StateTee implements ClusterStateWriter {
  constructor(
    private readonly hasher: StateHasher,
    private readonly writer: StateBytesWriter,
  ) {}

  entity(kind: string, key: number): void {
    this.hasher.entity(kind, key);
    this.writer.entity(kind, key);
  }

  number(name: string, value: number): void {
    this.hasher.number(name, value);
    this.writer.number(name, value);
  }

  numbers(names: readonly string[], values: Float64Array): void {
    this.hasher.numbers(names, values);
    this.writer.numbers(names, values);
  }

  text(name: string, value: string): void {
    this.hasher.text(name, value);
    this.writer.text(name, value);
  }

  bytes(name: string, value: Uint8Array): void {
    this.hasher.bytes(name, value);
    this.writer.bytes(name, value);
  }
}

/** Writes sessions, timers and idempotency keys. */
export function writeClusterState(machine: StateMachine, writer: ClusterStateWriter): void {
  writer.entity("cluster", 0);
  writer.number("position", machine.appliedPosition);
  writer.number("timeUs", machine.clusterTimeUs);
  writer.number("version", machine.version);
  writer.number("lastId", machine.ids.lastId);
  if (machine.version === EACH_ITS_OWN) writeVersions(machine, writer);
  for (const session of machine.sessions) {
    writer.entity("session", session.id);
    writer.number("principalId", session.principalId);
    writer.number("roles", session.roles);
    writer.number("timeoutMs", session.timeoutMs);
    writer.bytes("nonce", session.nonce);
    writer.number("replyRingBytes", session.replies.limitBytes);
    writer.number("lastCorrelationId", session.lastCorrelationId);
    writer.number("firstReply", session.replies.firstCorrelationId);
    writer.number("replyCount", session.replies.count);
    writer.bytes("replies", session.replies.toBytes());
  }
  for (const timer of machine.timers.toSorted()) {
    writer.entity("timer", timer.key);
    writer.number("deadline", timer.deadline);
    writer.number("schemaId", timer.schemaId);
    writer.number("kind", timer.kind);
    writer.bytes("payload", timer.payload);
  }
  writeExactlyOnce(machine.once, writer, machine.hasShares);
  writeLinks(machine.links, writer);
  writeEffects(machine.effects, writer);
  machine.keys.write(writer);
}

function writeVersions({ services }: StateMachine, writer: ClusterStateWriter): void {
  for (const [schemaId, version] of services.versions) {
    writer.entity("service", schemaId);
    writer.number("version", version);
  }
}

/** @throws VersionUnsupportedError, StateFormatError */
function readVersions(machine: StateMachine, reader: StateBytesReader): void {
  const { services, appliedPosition } = machine;
  machine.version = EACH_ITS_OWN;
  for (let id = reader.entity("service"); id !== undefined; id = reader.entity("service")) {
    const served = services.find(id);
    const version = reader.number("version");
    if (version !== REMOVED) {
      if (served === undefined) throw VersionUnsupportedError.ofMissing(id, appliedPosition);
      const { supported, service } = served;
      if (version > supported.version) {
        throw new VersionUnsupportedError(version, supported.version, appliedPosition, service.name);
      }
    }
    services.setVersion(id, version);
  }
  services.refuseRetired(appliedPosition);
}

function readCluster(machine: StateMachine, reader: StateBytesReader): void {
  if (reader.entity("cluster") === undefined) throw new StateFormatError("the state has no cluster part");
  machine.appliedPosition = reader.number("position");
  machine.clusterTimeUs = reader.number("timeUs");
  const version = reader.number("version");
  machine.ids.lastId = reader.number("lastId");
  if (version === EACH_ITS_OWN) readVersions(machine, reader);
  else machine.countTogether(version, machine.appliedPosition);
  for (let id = reader.entity("session"); id !== undefined; id = reader.entity("session")) {
    const session = machine.sessions.open({
      id,
      principalId: reader.number("principalId"),
      roles: reader.number("roles"),
      timeoutMs: reader.number("timeoutMs"),
      nonce: reader.bytes("nonce"),
      replyRingBytes: reader.number("replyRingBytes"),
    });
    session.lastCorrelationId = reader.number("lastCorrelationId");
    const firstReply = reader.number("firstReply");
    const replyCount = reader.number("replyCount");
    session.replies.restore([reader.bytes("replies")], firstReply, replyCount);
  }
  for (let key = reader.entity("timer"); key !== undefined; key = reader.entity("timer")) {
    const deadline = reader.number("deadline");
    const schemaId = reader.number("schemaId");
    const kind = reader.number("kind");
    machine.timers.restore({ deadline, schemaId, kind, key, payload: reader.bytes("payload") });
  }
  readExactlyOnce(machine.once, reader, machine.hasShares);
  readLinks(machine.links, reader);
  readEffects(machine.effects, reader);
  machine.keys.read(reader);
}
